"""Many Components at rest, in real time. Each has its own Blueprint, and each Namespace its own ServiceAccount."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from contextlib import AsyncExitStack

from benchmarks.component import start_component_operator, until_revision_ready
from benchmarks.figures import Figure
from benchmarks.process import Process, children, peak_memory
from hooks.manifests import RESYNC_PERIOD
from tests.support.component.app import deployment, manifest
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.rbac import bare_object, binding
from tests.support.types import Object

PER_NAMESPACE = 10
DEPENDENTS, KINDS = 10, 5  # the objects of each Component, and the number of their kinds
WINDOW = 1.06 * RESYNC_PERIOD
"""Seconds in which each Blueprint and each Component has a pass. The operator adds up to 5 % to an interval."""


async def many_components(count: int) -> list[Figure]:
    """Applies the Components, watches them for one interval, and changes one of them."""
    async with AsyncExitStack() as stack:
        user, hooks = await start_component_operator(stack)
        for first in range(0, count, PER_NAMESPACE):
            await _create_components(user, f"team-{first}" if first else "default", min(PER_NAMESPACE, count - first))
        resting = await _at_rest(hooks, count)
        began = time.monotonic()
        await user.apply(_blueprint("app-0", "second"))
        await until_revision_ready(user, "app-0", "default", revision=2)
        return [
            Figure("objects", count, "components"),
            *resting,
            Figure("change_to_ready", time.monotonic() - began, "seconds", limit=2),
            Figure("hooks_memory", peak_memory(hooks.child.pid), "megabytes", limit=200),
            Figure("workers_memory", sum(map(peak_memory, children(hooks.child.pid))), "megabytes"),
        ]


def _blueprint(name: str, text: str) -> Object:
    others = [
        deployment(name, ready_after="0s"),
        manifest("Service", name, spec={"ports": [{"port": 80}]}),
        manifest("ServiceAccount", name),
        manifest("Secret", name),
    ]
    return blueprint(name, *others, *(config_map(f"{name}-{n}", text=text) for n in range(DEPENDENTS - len(others))))


async def _create_components(user: User, namespace: str, count: int) -> None:
    """Creates `count` Components in a Namespace, and waits until they are Ready."""
    rights = binding(f"system:serviceaccounts:{namespace}", namespace, "edit", "Group")
    await user.apply(bare_object("Namespace", namespace), rights)
    names = [f"app-{number}" for number in range(count)]
    for name in names:
        both = (
            _blueprint(name, "first"),
            component(name, serviceAccountName="deployer", requeueInterval=f"{RESYNC_PERIOD}s"),
        )
        await user.apply(*(item | {"metadata": {"name": name, "namespace": namespace}} for item in both))
    for name in names:
        await until_revision_ready(user, name, namespace, revision=1)


async def _at_rest(hooks: Process, count: int) -> list[Figure]:
    before, cpu = await _requests(hooks), hooks.cpu()
    await asyncio.sleep(WINDOW)
    requests = await _requests(hooks) - before
    assert requests["GET"] >= count * KINDS, f"not all Components had a pass: {requests}"
    return [
        Figure("requests_at_rest", requests.total() / count / WINDOW, "per-component-and-second", limit=0.1),
        Figure("writes_at_rest", requests.total() - requests["GET"], "requests"),
        Figure("cpu_at_rest", 1000 * (hooks.cpu() - cpu) / WINDOW, "millicores"),
    ]


async def _requests(hooks: Process) -> Counter[str]:
    """Returns the number of requests to the Kubernetes API so far, by method."""
    counts: Counter[str] = Counter()
    for sample in await hooks.metrics():
        if sample.name == "component_kubernetes_request_duration_seconds_count":
            counts[sample.labels["verb"]] += int(sample.value)
    return counts
