"""A PUT of a cluster has all its pools. It must undo neither the autoscaler nor a person."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.kinds.data.kaas import JOBS, MAIN
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.console import last_call_number
from tests.support.edits import create_for_edits, edit, is_up_to_date, prepare_for_edits, try_patch
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object
from tests.unit.cli.test_plan_report import plan

pytestmark = pytest.mark.kinds("KaaS")

KAAS = "KaaS"
SOON = {"ARUBA_LISTING_AGE": "10s"}
SCALING = MAIN | {"autoscaling": {"min": 1, "max": 6}}
REFUSAL = {"status": 400, "body": {"title": "Bad Request", "errors": [{"field": "Quota", "message": "exceeded"}]}}


async def pools(system: System, made: str) -> dict[str, int]:
    return {pool["name"]: pool["nodes"] for pool in await system.admin("GET", f"resources/{made}/pools")}


async def sent_pools(system: System) -> list[list[str]]:
    bodies = (call["requestBody"] for call in await system.calls(method="PUT"))
    return [[pool["name"] for pool in body["properties"]["nodePools"]] for body in bodies]


async def at_console(system: System, made: str, name: str, nodes: int) -> None:
    await system.admin("POST", f"resources/{made}/pools", {"name": name, "nodes": nodes})


async def change(system: System, field: str, value: Any) -> None:
    await edit(system, KAAS, field, value)
    await system.until(lambda: is_up_to_date(system, KAAS))


async def told(system: System, text: str) -> None:
    async def says() -> bool:
        return text in (await system.status(KAAS, "shop")).get("message", "")

    await system.until(says)


async def omit(system: System, *members: str) -> None:
    await system.set_quirks(omitted=[{"kind": KAAS, "member": member} for member in members])


async def next_put(system: System, then: Object) -> None:
    await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": then})


@pytest.mark.quick
async def test_neither_the_autoscaler_nor_a_person_is_undone() -> None:
    """The operator's last reading is older than both changes."""
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        await change(system, "nodePools", [SCALING, JOBS])
        await at_console(system, made, "main", 5)
        await at_console(system, made, "theirs", 3)
        await change(system, "nodePools", [SCALING])
        assert await pools(system, made) == {"main": 5, "theirs": 3}
        await told(system, "also has theirs at spec.nodePools, which the operator did not create")
        await at_console(system, made, "main", 6)
        await change(system, "tags", ["other-tag"])
        await change(system, "kubernetesVersion", "1.33.2")
        assert await pools(system, made) == {"main": 6, "theirs": 3}
        status = await system.status(KAAS, "shop")
        assert (status["nodes"], status["kubernetesVersion"]) == (9, "1.33.2")


async def test_the_count_of_a_scaling_pool_is_no_difference_and_follows_new_bounds() -> None:
    async with running_system(environ=SOON) as system:
        made = await create_for_edits(system, KAAS)
        await change(system, "nodePools", [SCALING])
        since = await last_call_number(system)
        await at_console(system, made, "main", 6)
        await change(system, "nodePools", [SCALING | {"nodes": 3}])
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        for pool, nodes in (
            (SCALING | {"autoscaling": {"min": 1, "max": 7}}, 6),
            (SCALING | {"autoscaling": {"min": 1, "max": 4}}, 4),
            (MAIN, 2),
        ):
            await change(system, "nodePools", [pool])
            assert await pools(system, made) == {"main": nodes}


async def test_no_put_for_what_somebody_has_done_meanwhile() -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        await asyncio.sleep(30)
        since = await last_call_number(system)
        await at_console(system, made, "main", 3)
        await change(system, "nodePools", [MAIN | {"nodes": 3}])
        assert await system.writes(since) == []


@pytest.mark.parametrize("killed", [False, True])
async def test_a_pool_is_ours_although_the_reply_was_lost(killed: bool) -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        await system.set_quirks(neverSettle=KAAS)
        await next_put(system, {"drop": "after", "delay": 1})
        await edit(system, KAAS, "nodePools", [MAIN, JOBS])
        await system.until(lambda: system.calls(method="PUT"), every=0.01)
        if killed:
            system.net.cut(HOOKS)
        await asyncio.sleep(3)
        assert "jobs" in await pools(system, made)
        await edit(system, KAAS, "nodePools", [MAIN])
        if killed:
            system.operator.limiter.cancel_all()
            system.start_hooks()
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_up_to_date(system, KAAS), within=400)
        await asyncio.sleep(400)
        assert await pools(system, made) == {"main": 2}


async def test_a_pool_of_the_create_is_ours_although_the_spec_dropped_it_at_once() -> None:
    async with running_system() as system:
        await prepare_for_edits(system, KAAS)
        await system.inject_faults(
            {"match": {"method": "POST", "path": "kaas$"}, "times": 1, "then": {"drop": "after"}}
        )
        await system.apply(kinds.subject(KAAS, nodePools=[MAIN, JOBS]))
        await system.until(lambda: kinds.was_create_sent(system, KAAS), every=0.01)
        await change(system, "nodePools", [MAIN])
        assert await pools(system, (await system.status(KAAS, "shop"))["resourceID"]) == {"main": 2}


@pytest.mark.parametrize("history", ["replaced", "removed", "lost", "refused", "named"])
async def test_a_persons_pool_stays_whatever_its_name_once_meant(history: str) -> None:
    async with running_system(environ=SOON) as system:
        made = await create_for_edits(system, KAAS)
        if history in ("replaced", "removed"):
            await change(system, "nodePools", [MAIN, JOBS])
        if history in ("lost", "refused"):
            await system.inject_faults(
                {"match": {"method": "PUT"}, "then": {"drop": "before"} if history == "lost" else REFUSAL}
            )
            await edit(system, KAAS, "nodePools", [MAIN, JOBS])
            await told(system, "Change failed")
        if history in ("removed", "lost"):
            await change(system, "nodePools", [MAIN])
        await system.admin("DELETE", "faults")
        await system.admin("DELETE", f"resources/{made}/pools/jobs")
        theirs = {"name": "jobs", "nodes": 1, "instance": "K4A8", "dataCenter": "ITBG-2"}
        await system.admin("POST", f"resources/{made}/pools", theirs)
        if history == "named":
            await change(system, "nodePools", [MAIN, JOBS])
        await change(system, "nodePools", [MAIN | {"nodes": 3}])
        assert await pools(system, made) == {"main": 3, "jobs": 1}


async def test_no_pool_of_an_adopted_cluster_is_ours_also_after_a_create_that_failed() -> None:
    async with running_system() as system:
        items = [*kinds.prerequisites(KAAS), kinds.subject(KAAS, nodePools=[MAIN, JOBS])]
        ids = await create_orphaned_resources(system, *items)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items[:-1]))
        items[-1]["metadata"]["annotations"] = {"arubacloud.com/resource-name": "another"}
        await system.apply(items[-1])
        await told(system, "Set spec.nodeCIDR")
        named = {"arubacloud.com/resource-id": ids[KAAS, "shop"], "arubacloud.com/adoption-policy": "always"}
        await system.patch(KAAS, "shop", {"metadata": {"annotations": named | {"arubacloud.com/resource-name": None}}})
        await change(system, "nodePools", [MAIN | {"nodes": 3}])
        assert await pools(system, ids[KAAS, "shop"]) == {"main": 3, "jobs": 1}
        assert (await system.status(KAAS, "shop"))["origin"] == "Adopted"


async def test_the_pools_of_a_confirmed_create_are_ours_without_tags_and_dates() -> None:
    async with running_system() as system:
        await omit(system, "metadata.tags", "metadata.creationDate", "properties.nodePools.creationDate")
        made = await create_for_edits(system, KAAS)
        await at_console(system, made, "theirs", 3)
        await change(system, "nodePools", [JOBS])
        assert await pools(system, made) == {"theirs": 3, "jobs": 1}


@pytest.mark.parametrize("evidence", ["uid", "metadata.name", "metadata.creationDate", "nodePools.creationDate"])
async def test_a_written_created_id_does_not_make_the_pools_of_an_older_cluster_ours(evidence: str) -> None:
    """A refused create has announced both pools. Only `evidence` shows that it did not create the cluster."""
    async with running_system() as system:
        items = [*kinds.prerequisites(KAAS), kinds.subject(KAAS, nodePools=[MAIN, JOBS])]
        ids = await create_orphaned_resources(system, *items)
        made = ids[KAAS, "shop"]
        members = ("metadata.tags", "metadata.name", "metadata.creationDate", "properties.nodePools.creationDate")
        await omit(system, *(member for member in members if not member.endswith(evidence)))
        await asyncio.sleep(300)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items[:-1]))
        items[-1]["metadata"]["annotations"] = {"arubacloud.com/resource-name": "another"}
        await system.apply(items[-1])
        await told(system, "Set spec.nodeCIDR")
        named = {"arubacloud.com/resource-id": made, "arubacloud.com/adoption-policy": "always"}
        await system.patch(KAAS, "shop", {"metadata": {"annotations": named}})
        await system.until(lambda: is_up_to_date(system, KAAS))
        uid = "copied" if evidence == "uid" else (await system.get(KAAS, "shop"))["metadata"]["uid"]
        await system.patch(KAAS, "shop", {"metadata": {"annotations": {"arubacloud.com/created-id": f"{made} {uid}"}}})
        await change(system, "nodePools", [MAIN | {"nodes": 3}])
        assert await pools(system, made) == {"main": 3, "jobs": 1}


@pytest.mark.parametrize("shown", [None, [], [{"name": "main", "nodes": 2}]])
async def test_nothing_is_sent_while_the_cloud_hides_pools(shown: Any) -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{made}", {"properties": {"nodePools": shown}})
        await edit(system, KAAS, "tags", ["other-tag"])
        await told(system, "does not show all of spec.nodePools")
        assert await system.writes(since) == []


@pytest.mark.parametrize("member", ["autoscaling", "minCount"])
async def test_a_cluster_is_ready_without_the_autoscaling_of_a_pool_and_an_edit_names_the_member(member: str) -> None:
    async with running_system() as system:
        await prepare_for_edits(system, KAAS)
        await omit(system, f"properties.nodePools.{member}")
        await system.apply(kinds.subject(KAAS, nodePools=[SCALING, JOBS]))
        await system.until(lambda: is_up_to_date(system, KAAS))
        status = await system.status(KAAS, "shop")
        theirs = {"name": "theirs", "nodes": 3, "autoscaling": True, "minCount": 0, "maxCount": 9}
        await system.admin("POST", f"resources/{status['resourceID']}/pools", theirs)
        await edit(system, KAAS, "nodePools", [MAIN])
        await told(system, f"(properties.nodePools.{member} missing)")
        assert (status["nodes"], await sent_pools(system)) == (3, [])
        await omit(system)
        await system.until(lambda: is_up_to_date(system, KAAS), within=400)
        shown = await system.admin("GET", f"resources/{status['resourceID']}/pools")
        assert {pool["name"]: pool["autoscaling"] for pool in shown} == {"main": False, "theirs": True}


async def test_no_put_clears_a_hidden_allow_list_that_the_spec_has() -> None:
    async with running_system(environ=SOON) as system:
        await omit(system, "properties.apiServerAccessProfile.authorizedIpRanges")
        made = await create_for_edits(system, KAAS)
        await at_console(system, made, "main", 4)
        await system.until(lambda: system.calls(method="PUT"))
        await change(system, "tags", ["other-tag"])
        bodies = [call["requestBody"]["properties"] for call in await system.calls(method="PUT")]
        assert {tuple(body["apiServerAccessProfile"]["authorizedIpRanges"]) for body in bodies} == {("192.0.2.0/24",)}


async def test_other_shapes_of_a_cluster() -> None:
    async with running_system() as system:
        await system.set_quirks(thinCluster=True, poolsMisnamed=True, putResetsOmitted=True)
        made = await create_for_edits(system, KAAS)
        await change(system, "nodePools", [JOBS])
        await asyncio.sleep(400)
        assert (await pools(system, made), len(await system.calls(method="PUT"))) == ({"jobs": 1}, 2)


async def test_a_removal_that_the_cloud_ignores_is_sent_once() -> None:
    async with running_system() as system:
        await system.set_quirks(putKeepsPools=True)
        await create_for_edits(system, KAAS)
        await edit(system, KAAS, "nodePools", [JOBS])
        await system.until(lambda: kinds.has_ready_reason(system, KAAS, "Timeout"), within=900, every=10)
        assert await sent_pools(system) == [["main", "jobs"], ["jobs"]]


async def test_a_pool_is_removed_only_when_the_cluster_is_ready_with_the_new_one() -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        await system.set_quirks(neverSettle=KAAS)
        await edit(system, KAAS, "nodePools", [JOBS])
        await told(system, "Only then does the operator remove nodePools[main]")
        await asyncio.sleep(200)
        assert await pools(system, made) == {"main": 2, "jobs": 1}
        [event] = await system.event_messages(reason="Changing")
        assert ("nodePools[jobs]" in event, "nodePools[main]" in event) == (True, False)
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_up_to_date(system, KAAS))
        assert await sent_pools(system) == [["main", "jobs"], ["jobs"]]


@pytest.mark.parametrize("then", [REFUSAL, {"status": 200, "body": {}}], ids=["refused", "ignored"])
async def test_the_old_pool_is_kept_if_the_cloud_does_not_add_the_new_one(then: Object) -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        await system.inject_faults({"match": {"method": "PUT"}, "then": then})
        await edit(system, KAAS, "nodePools", [JOBS])
        await asyncio.sleep(700)
        assert {tuple(names) for names in await sent_pools(system)} == {("main", "jobs")}
        await change(system, "nodePools", [MAIN])
        assert await pools(system, made) == {"main": 2}


async def test_plan_says_what_happens_to_a_pool() -> None:
    async with running_system() as system:
        await create_for_edits(system, KAAS)
        renamed = await plan(system, kinds.subject(KAAS, nodePools=[JOBS]))
        assert "- nodePools[main] of KaaS default/shop" in renamed.lines
        assert renamed.summary.startswith("Plan: 0 to add, 1 to change, 1 to destroy. 1 of 1")
        assert [entry.get("item") for entry in renamed.data["changes"]] == [None, "nodePools[main]"]
        larger = await plan(system, kinds.subject(KAAS, nodePools=[MAIN | {"flavorName": "K4A8"}]))
        assert "for nodePools[main].flavorName, the cloud may rebuild" in larger.data["changes"][0]["warnings"][0]
        moved = await plan(system, kinds.subject(KAAS, nodePools=[MAIN | {"zone": "ITBG-2"}]))
        assert (moved.data["changes"], "give that entry a new name" in str(moved.lines[1])) == ([], True)


async def test_drift_names_the_pool_and_the_field() -> None:
    async with running_system(environ=SOON) as system:
        made = await create_for_edits(system, KAAS)
        await system.patch(KAAS, "shop", {"metadata": {"annotations": {"arubacloud.com/drift-policy": "report"}}})
        await at_console(system, made, "main", 4)
        await told(system, "Drift: spec.nodePools[main].nodes is 2, the cloud has 4. ")


async def test_bad_input_names_the_field_and_the_next_edit_mends_it() -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        for field, value, text in (
            ("nodePools", [MAIN | {"nodes": 0}], "spec.nodePools[main] needs at least 1 node"),
            ("nodePools", [MAIN | {"autoscaling": {"min": 3, "max": 2}}], "autoscaling.min is above max"),
            ("nodePools", [MAIN | {"flavorName": "K9A9"}], "flavorName of spec.nodePools (K9A9)"),
            ("nodePools", [MAIN | {"zone": "ITBG-2"}], "spec.nodePools[main].zone cannot change from ITBG-1 to"),
            ("kubernetesVersion", "1.99.0", "does not offer spec.kubernetesVersion 1.99.0"),
        ):
            await edit(system, KAAS, field, value)
            await told(system, text)
            await change(system, field, kinds.subject(KAAS)["spec"][field])
        assert await pools(system, made) == {"main": 2}
        for wrong in ([], [MAIN, MAIN]):
            assert (await try_patch(system, KAAS, {"nodePools": wrong})).status_code == 422


async def test_versions_and_redundancy_only_go_up() -> None:
    async with running_system(environ=SOON) as system:
        made = await create_for_edits(system, KAAS)
        await change(system, "highAvailability", True)
        for spec in ({"kubernetesVersion": "1.9.9"}, {"kubernetesVersion": "1.32.2"}, {"highAvailability": False}):
            refusal = await try_patch(system, KAAS, spec)
            assert (refusal.status_code, f"{next(iter(spec))} can only" in refusal.text) == (422, True)
        await change(system, "highAvailability", None)
        await system.admin("POST", f"resources/{made}", {"properties": {"kubernetesVersion": {"value": "1.34.1"}}})
        await told(system, "set spec.kubernetesVersion to 1.34.1")
        await change(system, "tags", ["other-tag"])
        sent = (await system.calls(method="PUT"))[-1]["requestBody"]["properties"]
        assert (sent["kubernetesVersion"], sent["ha"]) == ({"value": "1.34.1"}, True)


@pytest.mark.parametrize("asked", [False, True])
async def test_the_addresses_of_load_balancers_go_only_on_request(asked: bool) -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        project = (await system.status("Project", "shop"))["resourceID"]
        address = await system.admin("POST", "resources", {"kind": "ElasticIP", "projectId": project, "name": "front"})
        await system.admin("POST", f"resources/{made}", {"uses": [address["id"]]})
        await change(system, "deleteLoadBalancerIPs", asked)
        await system.delete(KAAS, "shop")
        await system.until(lambda: kinds.is_subject_gone(system, KAAS))
        assert (len(await system.resources("ElasticIP")), await system.calls(method="PUT")) == (0 if asked else 1, [])


async def test_an_edit_keeps_an_upgrade_that_was_scheduled_in_the_console() -> None:
    async with running_system() as system:
        made = await create_for_edits(system, KAAS)
        running = (await system.status(KAAS, "shop"))["kubernetesVersion"]
        scheduled = {"value": running, "upgradeTo": {"value": "1.34.1", "scheduledAt": "2040-01-01T03:00:00Z"}}
        await system.admin("POST", f"resources/{made}", {"properties": {"kubernetesVersion": scheduled}})
        planned = "\n".join(map(str, (await plan(system, kinds.subject(KAAS, tags=["other-tag"]))).lines))
        assert ("other-tag" in planned, "kubernetesVersion" in planned) == (True, False), planned
        await change(system, "tags", ["other-tag"])
        in_cloud = system.simulator.world.store.find(made).properties
        assert (in_cloud["kubernetesVersion"], len(await system.calls(method="PUT"))) == (scheduled, 1)
        await change(system, "kubernetesVersion", "1.34.1")
        assert in_cloud["kubernetesVersion"] == {"value": "1.34.1"}
