"""Makes plans, and compares them with what the operator then does, on any API server."""

from __future__ import annotations

import re
from contextlib import aclosing
from copy import deepcopy
from typing import Any, NamedTuple

import yaml

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.component_report import build_report
from hooks.cli.previews.components import find_planned_edits
from hooks.cli.previews.output import as_json, as_text, exit_code
from hooks.common.advice.details import read_message
from hooks.common.http import AsyncClient
from hooks.common.kube_types.keys import Key
from hooks.component.engine.read.manifest import read_manifest
from hooks.component.model.diff import comparable_content
from hooks.component.model.names import OWNER_ID
from hooks.component.planning.changes import ObjectChange
from hooks.component.planning.local_files import LocalFiles
from hooks.component.planning.planner import ComponentPlanner
from hooks.component.render.pool import WorkerPool
from hooks.fakes.loopback import Loopback
from tests.support.component.app import AppUser, manifest
from tests.support.component.running import settings_of
from tests.support.component.user import blueprint, component, config_map, crd_manifest, custom_object
from tests.support.rendering import InProcessWorker
from tests.support.types import Object

GROUP, NAMESPACE = "plans.example", "planned"
_LIST_PATHS = (
    *(f"/api/v1/{plural}" for plural in ("configmaps", "secrets", "services", "namespaces")),
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    f"/apis/{GROUP}/v1/gadgets",
)


class PlanOutput(NamedTuple):
    """The exit code, the text, the changes and the JSON of a plan."""

    code: int
    text: str
    changes: list[ObjectChange]
    json: str

    @property
    def verbs(self) -> dict[str, str]:
        """Returns the planned action, such as `create`, by the name of each object."""
        return {change.key.name: change.verb for change in self.changes}

    def says(self, words: str) -> bool:
        """Whether the plan's text has these words, ignoring line breaks and the punctuation around advice."""
        printed, wanted = (re.sub(r"`|[.:](?=\s|$)", "", text) for text in (self.text, words))
        return wanted in " ".join(printed.split())


async def plan(user: AppUser, *objects: Object, net: Any = None, files: Any = None, **settings: Any) -> PlanOutput:
    """Returns what the command `plan` shows for these objects. `files` replaces their source, as `--files` does."""
    net = net or Loopback({})
    planner = ComponentPlanner(
        settings_of(settings),
        user.client,
        AsyncClient(transport=net),
        lambda access: AsyncClient(transport=net, base_url=access.server),
        WorkerPool([InProcessWorker()]),
        user.clock,
    )
    manifests: list[Any] = [read_manifest(deepcopy(obj), 0) for obj in objects]
    async with aclosing(planner):
        plans = await planner.plan(manifests, "default", None if files is None else LocalFiles(files))
    edits = await find_planned_edits(CommandClient(user.client, user.clock), plans)
    report = build_report(plans, planner.notes, planner.redactor, edits, planner.direct_changes)
    lines = as_text(report).splitlines()
    assert all(len(line) <= 120 or line.lstrip().startswith("kubectl ") for line in lines)
    changes = [change for item in plans for change in item.changes]
    has_drift = any(edit.is_drift for found in edits.values() for edit in found.edits)
    has_unknown = any(item.unknown for item in plans)
    assert report.has_changes == bool(changes or planner.direct_changes or has_drift or has_unknown)
    return PlanOutput(exit_code([report], detailed=False), "\n".join(lines), changes, as_json({"component": report}))


async def _snapshot(user: AppUser) -> dict[Key, Object]:
    """Returns the objects of these scenarios, whose names mostly begin with `p-`. Other tests may share the cluster."""
    found = {}
    for path in _LIST_PATHS:
        response = await user.client.get(path)
        page = response.json() if response.is_success else {}
        for item in page.get("items", ()):
            obj = item | {"apiVersion": page["apiVersion"], "kind": page["kind"].removesuffix("List")}
            found[Key.of(obj)] = obj
    return {key: obj for key, obj in found.items() if key.name.startswith(("p-", NAMESPACE, "gadgets."))}


async def _inventory(user: AppUser) -> set[str]:
    status = (await user.get("Component", "app") or {}).get("status", {})
    return {item["name"] for item in status.get("inventory", ())}


def _actual_verb(old: Object | None, new: Object | None, released: bool) -> str:
    """Returns what has happened to an object, in the words of a plan. `released` means no longer in the inventory."""
    if old is None or new is None:
        return "delete" if old else "create"
    if old["metadata"]["uid"] != new["metadata"]["uid"]:
        return "re-create"
    if len({item["metadata"].get("labels", {}).get(OWNER_ID) for item in (old, new)}) > 1:
        return "adopt"
    return "orphan" if released else "change" if comparable_content(old) != comparable_content(new) else ""


async def assert_plan_matches_apply(user: AppUser, manifests: list[str], revision: int, fails: str = "") -> PlanOutput:
    """Plans a revision, applies it, and checks that the same objects changed in the same way."""
    objects = blueprint("app", *manifests), component("app")
    before, listed = await _snapshot(user), await _inventory(user)
    output = await plan(user, *objects)
    assert await _snapshot(user) == before
    await user.apply(*objects)
    if fails:
        await user.until_status("Error", fails)
        status = (await user.get("Component", "app"))["status"]
        message = read_message(status, status["conditions"][0]["message"])
        assert output.says(f"Would stop in the state Error: {message.cause}")
        assert all(output.says(advice.action) for advice in message.advice)
    else:
        await user.until_ready(revision)
    assert output.code == bool(fails)
    after, released = await _snapshot(user), listed - await _inventory(user)
    happened = {key.name: _actual_verb(before.get(key), after.get(key), key.name in released) for key in before | after}
    assert output.verbs == {name: verb for name, verb in happened.items() if verb}
    for change in output.changes:
        if change.before and change.after:
            assert comparable_content(change.after) == comparable_content(after[change.key])
    return output


def _service(*ports: int) -> str:
    return manifest("Service", "p-web", spec={"ports": [{"name": f"n{port}", "port": port} for port in ports]})


def _immutable_config_map(name: str, text: str, **annotations: Any) -> str:
    return config_map(name, text=text, **annotations) + "immutable: true\n"


async def check_plans_of_a_lifecycle(user: AppUser, real: bool = False) -> None:
    """Checks the plans of a rollout, an update, a refused update and a pruning. `real` means a real API server."""
    by_hand = await user.client.post(
        "/api/v1/namespaces/default/services?fieldManager=kubectl-create", json=yaml.safe_load(_service(80, 81))
    )
    assert by_hand.is_success, by_hand.text
    same = [
        crd_manifest(GROUP, "Gadget", apply_order=-1),
        custom_object(GROUP, "p-gadget", "Gadget"),
        config_map("p-far", NAMESPACE),
    ]
    first = [config_map("p-old"), config_map("p-kept", delete_policy="orphan", delete_order=2), config_map("p-text")]
    first += [config_map("p-put", update_policy="replace"), config_map("p-once", reconcile_policy="once")]
    output = await assert_plan_matches_apply(
        user, [*same, *first, _immutable_config_map("p-frozen", "a", update_policy="recreate")], revision=1
    )
    assert output.says("Gadget default/p-gadget (not checked: its kind does not exist yet)")
    assert output.says("ConfigMap planned/p-far (not checked: Namespace planned does not exist yet)")
    assert (await plan(user, component("app"))).says("no changes; 1 of 1 Components would be Ready")

    same += [config_map("p-text", text="bye"), _service(80), config_map("p-new", apply_order=5)]
    same += [
        config_map("p-put", text="b", update_policy="replace"),
        config_map("p-once", text="b", reconcile_policy="once"),
    ]
    output = await assert_plan_matches_apply(
        user, [*same, _immutable_config_map("p-frozen", "b", update_policy="recreate")], revision=2
    )
    assert set(output.verbs.values()) == {"create", "change", "re-create", "adopt", "delete", "orphan"}
    assert output.says("- spec.ports[n81].port: 81")
    assert output.says("Wave 5 create ConfigMap default/p-new Delete wave 0 delete ConfigMap default/p-old")

    earlier_and_later_wave = [config_map("p-early", apply_order=-1), config_map("p-late", apply_order=1)]
    # The small API has no immutable ConfigMaps, so there an invalid name causes the refusal.
    refused = _immutable_config_map("p-frozen" if real else "p-Invalid", "c")
    output = await assert_plan_matches_apply(
        user, [*same, *earlier_and_later_wave, refused], revision=3, fails="immutable" if real else "422"
    )
    assert output.verbs == {"p-early": "create"}
    await assert_plan_matches_apply(user, [config_map("p-new")], revision=4)
