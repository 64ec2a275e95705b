"""The output of `plan` matches what then happens: the same calls in the same order per object, and the same results.

Random sets of manifests are applied to random initial states: nothing exists, everything exists, a part exists, or only
the cloud resources exist. Calls that the cloud rejects for a short time, such as the create of a security group in a
busy VPC, are repeated, so only accepted calls are compared.
"""

from __future__ import annotations

import asyncio
import json
from collections import defaultdict
from copy import deepcopy
from typing import Any, NamedTuple

import pytest

from hooks.aruba.derived_settings import engine_settings
from hooks.aruba.kinds import discover
from hooks.aruba.manifests.samples import stack_samples  # a kind's objects in a consistent set of samples
from hooks.aruba.model.published import unpublished as fields_with_unpublished_values  # not in Aruba's catalog
from hooks.aruba.planning import FinalStatus, PlannedAction, ShadowCloud, simulate
from hooks.aruba.planning.simulation import ShadowClock
from hooks.aruba.settings import Settings
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.cloud import copy_objects
from hooks.cli.previews.cloud_report import build_report
from hooks.common.clock import Random, seeded_random
from hooks.common.http import AsyncClient
from hooks.common.times import format_time
from tests.aruba.kinds.data.kaas import JOBS_POOL, MAIN_POOL
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.console import last_call_number
from tests.support.manifests import spread_over_namespaces
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
EDITS: dict[str, list[Object]] = {
    "Project": [{"description": "edited"}, {"tags": ["edited"]}],
    "VPC": [{"tags": ["edited"]}],
    "Subnet": [{"tags": ["edited"]}, {"dhcp": {"enabled": False}}],
    "SecurityGroup": [{"tags": ["edited"]}],
    "SecurityRule": [{"tags": ["edited"]}],
    "ElasticIP": [{"tags": ["edited"]}],
    "BlockStorage": [{"sizeGB": 60}, {"tags": ["edited"]}],
    "CloudServer": [{"dataVolumeReferences": None}, {"elasticIPReference": None}],
    "KeyPair": [{}],
}


class Plan(NamedTuple):
    actions: list[PlannedAction]
    final_statuses: list[FinalStatus]
    ids: dict[tuple[str, str], str]
    """The ID that the plan found or assigned, by kind and namespace/name."""

    def report(self) -> str:
        return str(build_report(self.actions, self.final_statuses).data)


async def make_plan(system: System, manifests: list[Object]) -> Plan:
    catalog = discover()
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    objects = await copy_objects(catalog, CommandClient(system.kube, system.clock), manifests)
    time = ShadowClock(system.clock.now())  # the plan's own simulated time
    keys = [objects.apply(item, format_time(time.now())) for item in manifests]
    async with RetryingCloud(settings, AsyncClient(transport=system.net), system.clock, "", lambda text: None) as cloud:
        resources = ShadowCloud(catalog, cloud.for_tenant, time)  # reads the cloud, and only simulates writes
        affected = objects.with_referrers(keys)  # the applied objects, and those that refer to them
        planned, statuses = await simulate(catalog, objects, resources, time, engine_settings(settings), affected)
    found = [(objects.get(item) or {}) for item in affected]
    ids = {(item["kind"], namespaced_name(item)): (item.get("status") or {}).get("resourceID", "") for item in found}
    return Plan(planned, statuses, ids)


def namespaced_name(item: Object) -> str:
    return f"{item['metadata']['namespace']}/{item['metadata']['name']}"


def planned_calls(plan: Plan, real_ids: dict[tuple[str, str], str]) -> dict[str, list[str]]:
    """Returns the planned calls by collection and resource, with the IDs that the resources then got."""
    # A plan gives new resources the IDs `new-...`.
    id_map = {new: real_ids[key] for key, new in plan.ids.items() if new.startswith("new-") and real_ids.get(key)}
    calls = [(item.call.method, item.call.path, item.call.body) for item in plan.actions if item.call is not None]
    return _group_by_resource(calls, id_map)


def _group_by_resource(calls: list[tuple[str, str, Any]], id_map: dict[str, str]) -> dict[str, list[str]]:
    found: dict[str, list[str]] = defaultdict(list)
    for method, where, body in calls:
        text = json.dumps([method, where, _without_owner_tags(body)], sort_keys=True)
        for new in sorted(id_map, key=len, reverse=True):  # a short ID can be the start of a longer one
            text = text.replace(new, id_map[new])
        name = ((body or {}).get("metadata") or {}).get("name", "")
        real_path = json.loads(text)[1]
        found[f"{real_path} {name}" if method == "POST" else real_path].append(text)
    return dict(found)


def _without_owner_tags(body: Any) -> Any:
    """Removes the operator's tags: they depend on UIDs, which a plan cannot know."""
    body = deepcopy(body or {})
    tags = (body.get("metadata") or {}).get("tags")
    if tags:
        body["metadata"]["tags"] = [tag for tag in tags if not tag.startswith("k8s-")]
    return body


async def create_initial_state(system: System, rng: Random, items: list[Object]) -> list[Object]:
    """Creates a random initial state. Returns the manifests to apply then."""
    initial = rng.choice(["empty", "all", "all", "part", "orphaned"])
    if initial == "orphaned":
        ids = await create_orphaned_resources(system, *deepcopy(items))
        return [with_resource_id(item, ids[kind_and_name(item)]) for item in items]
    if initial != "empty":
        part = [item for item in items if initial == "all" or item["kind"] in ("Project", "VPC", "BlockStorage")]
        await system.apply_until_active(*map(with_last_applied, deepcopy(part)))
        await asyncio.sleep(5)
    return items


def with_last_applied(item: Object) -> Object:
    applied = json.dumps({"metadata": {}, "spec": item["spec"]})
    item["metadata"].setdefault("annotations", {})[LAST_APPLIED] = applied
    return item


def edit_randomly(rng: Random, items: list[Object]) -> list[Object]:
    """Returns some of the manifests in random order and with random changes. The project is always included."""
    chosen = [item for item in items if item["kind"] == "Project" or rng.random() < 0.8]
    for item in chosen:
        if rng.random() < 0.5:
            change = rng.choice(EDITS[item["kind"]])
            item["spec"] = {name: value for name, value in {**item["spec"], **change}.items() if value is not None}
    rng.shuffle(chosen)
    return chosen


@pytest.mark.sample(8)
@pytest.mark.parametrize("seed", range(30))
async def test_a_plan_matches_the_calls_and_results_that_follow(seed: int) -> None:
    rng = seeded_random(seed)
    items = stack_of(rng.choice(["full", "server", "network", "no-server"]))
    async with running_system(seed=seed) as system:
        if rng.random() < 0.3:
            spread_over_namespaces(items, ["default", "team-b"])
        manifests = edit_randomly(rng, await create_initial_state(system, rng, items))
        for item in manifests:
            await system.ensure_namespace(item["metadata"]["namespace"])
        since = await last_call_number(system)
        plan = await make_plan(system, deepcopy(manifests))
        assert await system.writes(since) == []
        await _apply(system, manifests)
        await asyncio.sleep(400)  # enough for all objects to settle
        real = {(i["kind"], namespaced_name(i)): i["status"].get("resourceID", "") for i in await system.objects()}
        accepted = [row for row in await system.writes(since) if row["status"] < 300]
        actual = [(row["method"], row["path"], row["requestBody"]) for row in accepted]
        assert _group_by_resource(actual, id_map={}) == planned_calls(plan, real), plan.report()
        for planned in plan.final_statuses:
            namespace, name = planned.path.split("/")
            status = await system.status(planned.kind, name, namespace)
            assert status["phase"] == planned.phase, (planned, status)


async def test_a_plan_resolves_references_without_a_namespace_and_hides_user_data() -> None:
    items = [item for kind in discover() for item in stack_samples(discover(), kind).values()]
    for item in items:
        item["metadata"]["namespace"] = "default"
        if item["kind"] == "SecurityRule":
            item["spec"]["target"] = {"type": "SecurityGroup", "securityGroupReference": {"name": "shop-web"}}
    async with running_system() as system:
        plan = await make_plan(system, items)
    assert [final.phase for final in plan.final_statuses] == ["Active"] * len(items), plan.final_statuses
    assert "nginx" in str(items)  # a word from the server's user data
    assert "nginx" not in plan.report()


@pytest.mark.kinds("DBaaS", "KaaS")
async def test_a_plan_matches_the_changes_of_a_cluster_and_a_database_server() -> None:
    items = [
        *kinds.prerequisites("DBaaS"),
        kinds.subject("DBaaS"),
        kinds.subject("KaaS", nodePools=[MAIN_POOL, JOBS_POOL]),
    ]
    async with running_system() as system:
        first = await make_plan(system, deepcopy(items))
        assert {final.phase for final in first.final_statuses} == {"Active"}
        assert "nodePools[jobs].flavorName" in first.report()
        assert [field for item in items for field in fields_with_unpublished_values(item["spec"])] == []
        await system.apply_until_active(*items)
        cluster = (await system.status("KaaS", "shop"))["resourceID"]
        await system.admin("POST", f"resources/{cluster}/pools", {"name": "theirs"})  # a pool from the console
        items[-2]["spec"] |= {"sizeGB": 60, "autoscaling": {"enabled": True, "freeGB": 2, "stepGB": 9}}  # the DBaaS
        items[-1]["spec"] |= {"nodePools": [MAIN_POOL | {"nodes": 3}], "kubernetesVersion": "1.33.2"}  # the KaaS
        plan, since = await make_plan(system, deepcopy(items)), await last_call_number(system)
        await _apply(system, items)
        await asyncio.sleep(60)
        actual = [(row["method"], row["path"], row["requestBody"]) for row in await system.writes(since)]
    assert (_group_by_resource(actual, {}), len(actual)) == (planned_calls(plan, {}), 2)  # one write for each
    assert "nodePools[main].nodes" in plan.report()
    assert "nodePools[jobs]" in plan.report()
    assert "nodePools[theirs]" not in plan.report()


async def _apply(system: System, manifests: list[Object]) -> None:
    """Applies the manifests like `kubectl apply`: existing objects are changed."""
    for item in manifests:
        meta = item["metadata"]
        if (live := await system.get(item["kind"], meta["name"], meta["namespace"])) is None:
            await system.apply(item)
        else:
            dropped = {name: None for name in _last_applied_spec(live) if name not in item["spec"]}
            body = {"metadata": {"annotations": meta.get("annotations", {})}, "spec": {**dropped, **item["spec"]}}
            await system.patch(item["kind"], meta["name"], body, meta["namespace"])


def _last_applied_spec(live: Object) -> Object:
    annotation = (live["metadata"].get("annotations") or {}).get(LAST_APPLIED, "{}")
    return dict(json.loads(annotation).get("spec", {}))
