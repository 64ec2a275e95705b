"""What the Components of one Namespace can cost the others, in real time: endless templates, and input past limits."""

from __future__ import annotations

import asyncio
import json
import time
from contextlib import AsyncExitStack
from statistics import median

from benchmarks.component import TIMEOUT, start_component_operator, until_revision_ready
from benchmarks.figures import Figure
from benchmarks.process import Process, tree_cpu_seconds
from hooks.component.archive import MAX_ENTRIES
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.rbac import bare_object
from tests.support.types import Object

ENDLESS = "{{ range until 100000 }}{{ range until 100000 }}{{ end }}{{ end }}"
NOISY = 8  # the number of Components with the endless template
CHANGES = 15
CHANGE_INTERVAL = 2.0
"""Seconds between changes, so that they meet all stages of an endless render: RENDER_TIMEOUT + TRACE_TIMEOUT = 13 s."""


async def neighbours() -> list[Figure]:
    async with AsyncExitStack() as stack:
        user, hooks = await start_component_operator(stack)
        await user.apply(blueprint("app", config_map("a")), component("app"))
        await user.until_state("Ready", "app", within=TIMEOUT)
        refusals = [await _refusal(user, hooks, name, *case) for name, case in _inputs_beyond_limits().items()]
        baseline = median([await _change(user, pause=0.3) for _ in range(CHANGES)])
        source = {"blueprint": {"name": "endless"}}
        noisy = blueprint("endless", ENDLESS), *(component(f"endless-{n}", sourceRef=source) for n in range(NOISY))
        for item in noisy:
            item["metadata"]["namespace"] = "noisy"
        await user.apply(bare_object("Namespace", "noisy"), *noisy)
        beside_endless = [await _change(user, CHANGE_INTERVAL) for _ in range(CHANGES)]
        statuses = [(await user.live("Component", f"endless-{n}", "noisy")).get("status") for n in range(NOISY)]
        assert "rendering took longer" in json.dumps(statuses), statuses
        return [
            Figure("neighbours_usual_change", baseline, "seconds"),
            Figure("neighbours_change_beside_endless", median(beside_endless) / baseline, "times-usual", limit=2),
            Figure("neighbours_slowest_change_beside_endless", max(beside_endless) / baseline, "times-usual"),
            *refusals,
        ]


async def _change(user: User, pause: float) -> float:
    """Returns the seconds from an edit of the Blueprint until its Component is Ready."""
    await asyncio.sleep(pause)
    revision, began = (await user.live("Component", "app"))["status"]["revision"] + 1, time.monotonic()
    await user.apply(blueprint("app", config_map("a", text=str(revision))))

    await until_revision_ready(user, "app", "default", revision, every=0.01)
    return time.monotonic() - began


def _inputs_beyond_limits() -> dict[str, tuple[Object, Object, str]]:
    """Returns the files, the spec, and a part of the refusal."""

    def maps(count: int, prefix: str) -> Object:
        template = f"---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {prefix}-NUMBER\n"
        return {"a.yaml": "".join(template.replace("NUMBER", str(number)) for number in range(count))}

    return {
        "long_path": ({"a/" * 60_000 + "x.yaml": ""}, {}, "more than 1024 characters"),
        "many_files": (dict.fromkeys(map(str, range(MAX_ENTRIES + 1)), ""), {}, "more than 50000 files"),
        # The small Kubernetes API stores no values that are nested more deeply.
        "deep_values": ({}, {"values": {"a": json.loads("[" * 220 + "]" * 220)}}, "more than 200 levels"),
        "deep_manifest": ({"a.yaml": "a: " + "[" * 9000 + "]" * 9000}, {}, "more than 200 levels"),
        "many_objects": (maps(3501, "a"), {}, "3501 objects"),  # one more than MAX_OBJECTS
        # Few enough objects, but their long names overfill the inventory.
        "large_status": (maps(3300, "a" * 150), {}, "KiB in the status"),
    }


async def _refusal(user: User, hooks: Process, case: str, files: Object, spec: Object, message: str) -> Figure:
    """Returns the CPU time of the webhooks and their workers from the Component's creation until its refusal."""
    name = case.replace("_", "-")
    await user.apply(blueprint(name) | {"spec": {"files": files}})
    await asyncio.sleep(2)
    before = tree_cpu_seconds(hooks.child.pid)
    await user.apply(component(name, **spec))
    await user.until_state("Error", name, message, TIMEOUT)
    spent = tree_cpu_seconds(hooks.child.pid) - before
    for kind in ("Component", "Blueprint"):
        await user.delete(kind, name)
        await user.until_gone(kind, name)
    return Figure(f"neighbours_refusal_{case}", spent, "cpu-seconds", limit=1)
