"""The output of `plan` matches what then happens: the same calls in the same order per object, and the same results.

Random sets of manifests are applied to random initial states: nothing exists, everything exists, or resources of others
exist. The names of the tests have the seeds. Calls that the cloud rejects for a short time, such as a group in a VPC
that is being changed, are repeated, so only accepted calls are compared.
"""

from __future__ import annotations

import asyncio
import json
from collections import defaultdict
from copy import deepcopy
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.samples import stack_samples
from hooks.aruba.model.published import unpublished
from hooks.aruba.operator import engine_settings
from hooks.aruba.planning import FinalStatus, PlannedAction, ShadowCloud, simulate
from hooks.aruba.planning.simulation import ShadowClock
from hooks.aruba.settings import Settings
from hooks.cli.plan.aruba import build_report
from hooks.cli.plan.cloud import copy_objects
from hooks.cli.shared.cloud import RetryingCloud
from hooks.cli.shared.cluster import ApiClient
from hooks.common.clock import Random, seeded_random
from hooks.common.http import AsyncClient
from hooks.common.times import format_time
from tests.kinds.data.kaas import JOBS, MAIN
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.console import last_call_number
from tests.support.manifests import spread_over_namespaces
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

SEEDS = range(30)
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


class Plan:
    """A plan for the current state of a system."""

    def __init__(self, planned: list[PlannedAction], ends: list[FinalStatus], ids: dict[tuple[str, str], str]) -> None:
        self.planned = planned
        self.ends = ends
        self.ids = ids
        """The ID that the plan found or assigned, by kind and namespace/name."""


async def plan(system: System, manifests: list[Object]) -> Plan:
    catalog = discover()
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    objects = await copy_objects(catalog, ApiClient(system.kube, system.clock), manifests)
    time = ShadowClock(system.clock.now())
    keys = [objects.apply(item, format_time(time.now())) for item in manifests]
    async with RetryingCloud(settings, AsyncClient(transport=system.net), system.clock, "", lambda text: None) as cloud:
        resources = ShadowCloud(catalog, cloud.for_tenant, time)
        concerned = objects.with_referrers(keys)
        planned, ends = await simulate(catalog, objects, resources, time, engine_settings(settings), concerned)
    found = [(objects.get(item) or {}) for item in concerned]
    ids = {(item["kind"], path(item)): (item.get("status") or {}).get("resourceID", "") for item in found}
    return Plan(planned, ends, ids)


def path(item: Object) -> str:
    return f"{item['metadata']['namespace']}/{item['metadata']['name']}"


def said(made: Plan, real: dict[tuple[str, str], str]) -> dict[str, list[str]]:
    """Returns the planned calls by collection and resource, with the IDs that the resources then got."""
    names = {one: real[where] for where, one in made.ids.items() if one.startswith("new-") and real.get(where)}
    calls = [(item.call.method, item.call.path, item.call.body) for item in made.planned if item.call is not None]
    return _grouped(calls, names)


def _grouped(calls: list[tuple[str, str, Any]], names: dict[str, str]) -> dict[str, list[str]]:
    found: dict[str, list[str]] = defaultdict(list)
    for method, where, body in calls:
        text = json.dumps([method, where, _plain(body)], sort_keys=True)
        for new in sorted(names, key=len, reverse=True):
            text = text.replace(new, names[new])
        name = ((body or {}).get("metadata") or {}).get("name", "")
        at = json.loads(text)[1]
        found[f"{at} {name}" if method == "POST" else at].append(text)
    return dict(found)


def _plain(body: Any) -> Any:
    """Removes the operator's tags: they depend on UIDs, which a plan cannot know."""
    body = deepcopy(body or {})
    tags = (body.get("metadata") or {}).get("tags")
    if tags:
        body["metadata"]["tags"] = [tag for tag in tags if not tag.startswith("k8s-")]
    return body


async def beginning(system: System, rng: Random, items: list[Object]) -> list[Object]:
    """Creates a random initial state. Returns the manifests to apply then."""
    way = rng.choice(["empty", "all", "all", "part", "left by somebody"])
    if way == "left by somebody":
        ids = await create_orphaned_resources(system, *deepcopy(items))
        return [with_resource_id(item, ids[kind_and_name(item)]) for item in items]
    if way != "empty":
        part = items if way == "all" else [item for item in items if item["kind"] in ("Project", "VPC", "BlockStorage")]
        await system.apply(*map(noted_down, deepcopy(part)))
        await system.until(system.all_active)
        await asyncio.sleep(5)
    return items


def noted_down(item: Object) -> Object:
    """Adds the annotation that `kubectl apply` writes."""
    said = json.dumps({"metadata": {}, "spec": item["spec"]})
    item["metadata"].setdefault("annotations", {})["kubectl.kubernetes.io/last-applied-configuration"] = said
    return item


def edited(rng: Random, items: list[Object]) -> list[Object]:
    """Returns some of the manifests in random order and with random changes. The project is always included."""
    chosen = [item for item in items if item["kind"] == "Project" or rng.random() < 0.8]
    for item in chosen:
        if rng.random() < 0.5:
            change = rng.choice(EDITS[item["kind"]])
            item["spec"] = {name: value for name, value in {**item["spec"], **change}.items() if value is not None}
    rng.shuffle(chosen)
    return chosen


@pytest.mark.parametrize("seed", SEEDS)
async def test_a_plan_matches_the_calls_and_results_that_follow(seed: int) -> None:
    rng = seeded_random(seed)
    items = stack_of(rng.choice(["full", "server", "network", "no-server"]))
    async with running_system(seed=seed) as system:
        if rng.random() < 0.3:
            spread_over_namespaces(items, ["default", "team-b"])
        manifests = edited(rng, await beginning(system, rng, items))
        for item in manifests:
            await system.ensure_namespace(item["metadata"]["namespace"])
        since = int(next(iter((await system.calls())[-1:]), {"n": 0})["n"])
        made = await plan(system, deepcopy(manifests))
        assert await system.writes(since) == []
        await _apply(system, manifests)
        await asyncio.sleep(400)
        real = {(i["kind"], path(i)): i["status"].get("resourceID", "") for i in await system.objects()}
        taken = [row for row in await system.writes(since) if row["status"] < 300]
        happened = [(row["method"], row["path"], row["requestBody"]) for row in taken]
        assert _grouped(happened, {}) == said(made, real), build_report(made.planned, made.ends).data
        print(f"seed {seed}: {len(made.planned)} steps planned for {len(manifests)} manifests")  # noqa: T201 - shown with -s
        for end in made.ends:
            status = await system.status(end.kind, end.path.split("/")[1], end.path.split("/")[0])
            assert status["phase"] == end.phase, (end, status)


async def test_a_plan_follows_short_references_and_hides_user_data() -> None:
    items = [item for kind in discover() for item in stack_samples(discover(), kind).values()]
    for item in items:
        item["metadata"]["namespace"] = "default"
        if item["kind"] == "SecurityRule":
            item["spec"]["target"] = {"type": "SecurityGroup", "securityGroupReference": {"name": "shop-web"}}
    async with running_system() as system:
        made = await plan(system, items)
    assert [end.phase for end in made.ends] == ["Active"] * len(items), made.ends
    assert "nginx" in str(items)
    assert "nginx" not in str(build_report(made.planned, made.ends).data)


@pytest.mark.kinds("DBaaS", "KaaS")
async def test_a_plan_of_clusters_and_database_servers() -> None:
    items = [*kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"), kinds.subject("KaaS", nodePools=[MAIN, JOBS])]
    async with running_system() as system:
        first = await plan(system, deepcopy(items))
        assert {end.phase for end in first.ends} == {"Active"}
        assert "nodePools[jobs].flavorName" in str(build_report(first.planned, first.ends).data)
        assert [doubt for item in items for doubt in unpublished(item["spec"])] == []
        await system.apply(*items)
        await system.until(system.all_active)
        cluster = (await system.status("KaaS", "shop"))["resourceID"]
        await system.admin("POST", f"resources/{cluster}/pools", {"name": "theirs"})
        items[-2]["spec"] |= {"sizeGB": 60, "autoscaling": {"enabled": True, "freeGB": 2, "stepGB": 9}}
        items[-1]["spec"] |= {"nodePools": [MAIN | {"nodes": 3}], "kubernetesVersion": "1.33.2"}
        made, since = await plan(system, deepcopy(items)), await last_call_number(system)
        await _apply(system, items)
        await asyncio.sleep(60)
        happened = [(row["method"], row["path"], row["requestBody"]) for row in await system.writes(since)]
    assert (_grouped(happened, {}), len(happened)) == (said(made, {}), 2)
    shown = str(build_report(made.planned, made.ends).data)
    assert [name in shown for name in ("nodePools[main].nodes", "nodePools[jobs]", "nodePools[theirs]")] == [
        True,
        True,
        False,
    ]


async def _apply(system: System, manifests: list[Object]) -> None:
    """Applies the manifests like `kubectl apply`: existing objects are changed."""
    for item in manifests:
        meta = item["metadata"]
        if await system.get(item["kind"], meta["name"], meta["namespace"]) is None:
            await system.apply(item)
        else:
            live = await system.get(item["kind"], meta["name"], meta["namespace"]) or {}
            dropped = {name: None for name in _noted(live) if name not in item["spec"]}
            body = {"metadata": {"annotations": meta.get("annotations", {})}, "spec": {**dropped, **item["spec"]}}
            await system.patch(item["kind"], meta["name"], body, meta["namespace"])


def _noted(live: Object) -> Object:
    noted = (live["metadata"].get("annotations") or {}).get("kubectl.kubernetes.io/last-applied-configuration", "{}")
    return dict(json.loads(noted).get("spec", {}))
