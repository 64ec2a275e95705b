"""Tests that a PUT of a KaaS cluster, which lists all node pools, undoes no change by the autoscaler or a person.

The operator owns, and may remove, only the pools that it has created. `MAIN_POOL` is the subject's pool `main`, with
two nodes. `JOBS_POOL` is named `jobs` and has one node.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.fields import without_none
from hooks.aruba.model.keyed import postponed_removals
from hooks.aruba.model.live import Live
from tests.aruba.kinds.data.kaas import JOBS_POOL, MAIN_POOL
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_annotations, with_resource_id
from tests.support.backoff import times_of
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import plan_report
from tests.support.console import last_call_number
from tests.support.edits import create_for_edits, edit, is_up_to_date, prepare_for_edits, try_patch
from tests.support.kinds import delete_subject, until_message
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.kinds("KaaS")

KAAS = "KaaS"
SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "10s"}  # how often the operator reads the cloud
AUTOSCALED_MAIN = MAIN_POOL | {"autoscaling": {"min": 1, "max": 6}}
QUOTA_ERROR = {"status": 400, "body": {"title": "Bad Request", "errors": [{"field": "Quota", "message": "exceeded"}]}}


async def node_counts(system: System, resource_id: str) -> dict[str, int]:
    return {pool["name"]: pool["nodes"] for pool in await system.admin("GET", f"resources/{resource_id}/pools")}


async def pools_by_put(system: System) -> list[list[str]]:
    bodies = (call["requestBody"] for call in await system.calls(method="PUT"))
    return [[pool["name"] for pool in body["properties"]["nodePools"]] for body in bodies]


async def set_pool_in_console(system: System, resource_id: str, name: str, nodes: int) -> None:
    await system.admin("POST", f"resources/{resource_id}/pools", {"name": name, "nodes": nodes})


async def edit_and_wait(system: System, field: str, value: Any) -> None:
    await edit(system, KAAS, field, value)
    await system.until(lambda: is_up_to_date(system, KAAS))


async def hide_members(system: System, *members: str) -> None:
    await system.set_quirks(omitted=[{"kind": KAAS, "member": member} for member in members])


@pytest.mark.quick
async def test_an_update_keeps_the_changes_of_the_autoscaler_and_those_from_the_console() -> None:
    """The operator's last reading is older than both changes."""
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN, JOBS_POOL])
        await set_pool_in_console(system, resource_id, "main", nodes=5)
        await set_pool_in_console(system, resource_id, "theirs", nodes=3)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN])
        assert await node_counts(system, resource_id) == {"main": 5, "theirs": 3}
        await until_message(system, KAAS, "also has theirs at spec.nodePools, which the operator did not create")
        await set_pool_in_console(system, resource_id, "main", nodes=6)
        await edit_and_wait(system, "tags", ["other-tag"])
        await edit_and_wait(system, "kubernetesVersion", "1.33.2")
        assert await node_counts(system, resource_id) == {"main": 6, "theirs": 3}
        status = await system.status(KAAS, "shop")
        assert (status["nodes"], status["kubernetesVersion"]) == (9, "1.33.2")  # 6 + 3 nodes


async def test_the_node_count_of_an_autoscaled_pool_is_no_drift_and_follows_new_bounds() -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN])
        since = await last_call_number(system)
        await set_pool_in_console(system, resource_id, "main", nodes=6)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN | {"nodes": 3}])
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        for pool, nodes in (
            (AUTOSCALED_MAIN | {"autoscaling": {"min": 1, "max": 7}}, 6),
            (AUTOSCALED_MAIN | {"autoscaling": {"min": 1, "max": 4}}, 4),
            (MAIN_POOL, 2),
        ):
            await edit_and_wait(system, "nodePools", [pool])
            assert await node_counts(system, resource_id) == {"main": nodes}


async def test_no_put_is_sent_if_the_same_change_was_already_made_in_the_console() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await asyncio.sleep(30)
        since = await last_call_number(system)
        await set_pool_in_console(system, resource_id, "main", nodes=3)
        await edit_and_wait(system, "nodePools", [MAIN_POOL | {"nodes": 3}])
        assert await system.writes(since) == []


@pytest.mark.parametrize("hooks_killed", [False, True])
async def test_the_operator_owns_a_pool_although_the_response_was_lost(hooks_killed: bool) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await system.set_quirks(neverSettle=KAAS)  # its operations never finish
        await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": {"drop": "after", "delay": 1}})
        await edit(system, KAAS, "nodePools", [MAIN_POOL, JOBS_POOL])
        await system.until(lambda: system.calls(method="PUT"), every=0.01)
        if hooks_killed:
            system.net.cut(HOOKS)  # the webhooks become unreachable
        await asyncio.sleep(3)
        assert "jobs" in await node_counts(system, resource_id)
        await edit(system, KAAS, "nodePools", [MAIN_POOL])
        if hooks_killed:
            system.operator.limiter.cancel_all()  # ends the running passes
            system.start_hooks()
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_up_to_date(system, KAAS), within=400)
        await asyncio.sleep(330)  # until the next periodic read of the cloud
        assert await node_counts(system, resource_id) == {"main": 2}


async def test_the_operator_owns_a_pool_from_its_create_request_although_the_spec_dropped_it_at_once() -> None:
    async with running_system() as system:
        await prepare_for_edits(system, KAAS)
        await kinds.inject_create_fault(system, KAAS, {"drop": "after"}, times=1)  # the response is lost
        await system.apply(kinds.subject(KAAS, nodePools=[MAIN_POOL, JOBS_POOL]))
        await system.until(lambda: kinds.was_create_sent(system, KAAS), every=0.01)
        await edit_and_wait(system, "nodePools", [MAIN_POOL])
        assert await node_counts(system, (await system.status(KAAS, "shop"))["resourceID"]) == {"main": 2}


@pytest.mark.parametrize("history", ["replaced", "removed", "lost", "refused", "named"])
async def test_a_pool_from_the_console_is_kept_even_if_the_operator_once_used_its_name(history: str) -> None:
    """The operator created `jobs` (replaced, removed), tried to (lost, refused), or found it in the spec (named)."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource_id = await create_for_edits(system, KAAS)
        if history in ("replaced", "removed"):
            await edit_and_wait(system, "nodePools", [MAIN_POOL, JOBS_POOL])
        if history in ("lost", "refused"):
            await system.inject_faults(
                {"match": {"method": "PUT"}, "then": {"drop": "before"} if history == "lost" else QUOTA_ERROR}
            )
            await edit(system, KAAS, "nodePools", [MAIN_POOL, JOBS_POOL])
            await until_message(system, KAAS, "Change failed")
        if history in ("removed", "lost"):
            await edit_and_wait(system, "nodePools", [MAIN_POOL])
        await system.admin("DELETE", "faults")
        await system.admin("DELETE", f"resources/{resource_id}/pools/jobs")
        foreign_pool = {"name": "jobs", "nodes": 1, "instance": "K4A8", "dataCenter": "ITBG-2"}
        await system.admin("POST", f"resources/{resource_id}/pools", foreign_pool)
        if history == "named":
            await edit_and_wait(system, "nodePools", [MAIN_POOL, JOBS_POOL])
        await edit_and_wait(system, "nodePools", [MAIN_POOL | {"nodes": 3}])
        assert await node_counts(system, resource_id) == {"main": 3, "jobs": 1}


async def fail_create_beside_older_cluster(system: System, *hidden_members: str) -> str:
    """Creates a cluster without an object, and an object whose own create is refused. Returns the cluster's ID."""
    *others, cluster = items = [*kinds.prerequisites(KAAS), kinds.subject(KAAS, nodePools=[MAIN_POOL, JOBS_POOL])]
    ids = await create_orphaned_resources(system, *items)
    if hidden_members:
        await hide_members(system, *hidden_members)
        await asyncio.sleep(300)  # the cluster must be clearly older than the object
    await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in others))
    await system.apply(with_annotations(cluster, resource_name="another"))
    await until_message(system, KAAS, "Set spec.nodeCIDR")  # the older cluster has the same range
    return ids[KAAS, "shop"]


async def test_the_operator_owns_no_pool_of_an_adopted_cluster_even_after_a_failed_create() -> None:
    async with running_system() as system:
        resource_id = await fail_create_beside_older_cluster(system)
        await system.annotate(KAAS, "shop", resource_id=resource_id, adoption_policy="always", resource_name=None)
        await edit_and_wait(system, "nodePools", [MAIN_POOL | {"nodes": 3}])
        assert await node_counts(system, resource_id) == {"main": 3, "jobs": 1}
        assert (await system.status(KAAS, "shop"))["origin"] == "Adopted"


async def test_the_operator_owns_the_pools_of_a_confirmed_create_without_tags_and_dates() -> None:
    async with running_system() as system:
        await hide_members(system, "metadata.tags", "metadata.creationDate", "properties.nodePools.creationDate")
        resource_id = await create_for_edits(system, KAAS)
        await set_pool_in_console(system, resource_id, "theirs", nodes=3)
        await edit_and_wait(system, "nodePools", [JOBS_POOL])
        assert await node_counts(system, resource_id) == {"theirs": 3, "jobs": 1}


@pytest.mark.parametrize("evidence", ["uid", "metadata.name", "metadata.creationDate", "nodePools.creationDate"])
async def test_a_forged_created_id_gives_the_operator_no_pool_of_an_older_cluster(evidence: str) -> None:
    """The operator recorded both pools for a refused create. Only `evidence` shows that it made no such cluster."""
    async with running_system() as system:
        members = ("metadata.tags", "metadata.name", "metadata.creationDate", "properties.nodePools.creationDate")
        hidden = [member for member in members if not member.endswith(evidence)]
        resource_id = await fail_create_beside_older_cluster(system, *hidden)
        await system.annotate(KAAS, "shop", resource_id=resource_id, adoption_policy="always")
        await system.until(lambda: is_up_to_date(system, KAAS))
        uid = "copied" if evidence == "uid" else (await system.get(KAAS, "shop"))["metadata"]["uid"]
        # The operator writes the annotation created-id as the resource's ID and the object's UID.
        await system.annotate(KAAS, "shop", created_id=f"{resource_id} {uid}")
        await edit_and_wait(system, "nodePools", [MAIN_POOL | {"nodes": 3}])
        assert await node_counts(system, resource_id) == {"main": 3, "jobs": 1}


@pytest.mark.parametrize("cloud_pools", [None, [], [{"name": "main", "nodes": 2}]])
async def test_nothing_is_sent_while_the_cloud_hides_pools(cloud_pools: Any) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{resource_id}", {"properties": {"nodePools": cloud_pools}})
        await edit(system, KAAS, "tags", ["other-tag"])
        await until_message(system, KAAS, "does not show all of spec.nodePools")
        assert await system.writes(since) == []


@pytest.mark.parametrize("member", ["autoscaling", "minCount"])
async def test_hidden_autoscaling_fields_leave_a_cluster_ready_but_block_an_edit_of_its_pools(member: str) -> None:
    async with running_system() as system:
        await prepare_for_edits(system, KAAS)
        await hide_members(system, f"properties.nodePools.{member}")
        await system.apply(kinds.subject(KAAS, nodePools=[AUTOSCALED_MAIN, JOBS_POOL]))
        await system.until(lambda: is_up_to_date(system, KAAS))
        status = await system.status(KAAS, "shop")
        foreign_pool = {"name": "theirs", "nodes": 3, "autoscaling": True, "minCount": 0, "maxCount": 9}
        await system.admin("POST", f"resources/{status['resourceID']}/pools", foreign_pool)
        await edit(system, KAAS, "nodePools", [MAIN_POOL])
        await until_message(system, KAAS, f"(properties.nodePools.{member} missing)")
        assert (status["nodes"], await pools_by_put(system)) == (3, [])
        await hide_members(system)  # hides nothing any more
        await system.until(lambda: is_up_to_date(system, KAAS), within=400)
        cloud_pools = await system.admin("GET", f"resources/{status['resourceID']}/pools")
        assert {pool["name"]: pool["autoscaling"] for pool in cloud_pools} == {"main": False, "theirs": True}


async def test_no_put_clears_the_authorized_ip_ranges_of_the_spec_if_the_cloud_hides_them() -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await hide_members(system, "properties.apiServerAccessProfile.authorizedIpRanges")
        resource_id = await create_for_edits(system, KAAS)
        await set_pool_in_console(system, resource_id, "main", nodes=4)
        await system.until(lambda: system.calls(method="PUT"))
        await edit_and_wait(system, "tags", ["other-tag"])
        bodies = [call["requestBody"]["properties"] for call in await system.calls(method="PUT")]
        assert {tuple(body["apiServerAccessProfile"]["authorizedIpRanges"]) for body in bodies} == {("192.0.2.0/24",)}


async def test_pools_are_replaced_although_responses_lack_details_and_misname_the_pool_list() -> None:
    async with running_system() as system:
        # Responses lack some details and have the pools in `nodesPool`. A PUT resets what it omits.
        await system.set_quirks(thinCluster=True, poolsMisnamed=True, putResetsOmitted=True)
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "nodePools", [JOBS_POOL])
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert (await node_counts(system, resource_id), len(await system.calls(method="PUT"))) == ({"jobs": 1}, 2)


async def test_a_pool_removal_that_the_cloud_ignores_is_sent_once() -> None:
    async with running_system() as system:
        await system.set_quirks(putKeepsPools=True)  # a PUT removes no pool
        await create_for_edits(system, KAAS)
        await edit(system, KAAS, "nodePools", [JOBS_POOL])
        await system.until(lambda: kinds.has_ready_reason(system, KAAS, "Timeout"), within=900, every=10)
        assert await pools_by_put(system) == [["main", "jobs"], ["jobs"]]
        await until_message(system, KAAS, "accepted the change of spec.nodePools, but has not applied it")


async def test_a_change_that_the_cloud_rolls_back_is_sent_again_only_on_request() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": {"status": 202, "body": {}}})
        await system.admin("POST", f"resources/{resource_id}", {"state": "Active", "failureReason": "no capacity"})
        await edit(system, KAAS, "kubernetesVersion", "1.33.2")
        await asyncio.sleep(400)
        await until_message(system, KAAS, "has not applied it (no capacity)")
        assert len(await system.calls(method="PUT")) == 1
        await system.annotate(KAAS, "shop", reconcile_at="now")  # triggers a read of the cloud
        await system.until(lambda: is_up_to_date(system, KAAS))


async def test_a_change_that_is_rolled_back_without_a_reason_is_repeated_with_growing_pauses() -> None:
    async with running_system() as system:
        await create_for_edits(system, KAAS)
        await system.inject_faults({"match": {"method": "PUT"}, "then": {"status": 202, "body": {}}})
        await edit(system, KAAS, "kubernetesVersion", "1.33.2")
        await asyncio.sleep(2 * 3600)
        await until_message(system, KAAS, "accepted the change of spec.kubernetesVersion, but has not applied it")
        *_, previous, last = times_of(await system.calls(method="PUT"))
        assert last - previous > 20 * 60  # half the time since the first request
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_up_to_date(system, KAAS), within=4000, every=60)  # a pause is at most 1 h


async def test_an_old_pool_is_kept_until_the_new_pool_is_known_to_have_nodes() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": {"status": 202, "body": {}}})
        await edit(system, KAAS, "nodePools", [MAIN_POOL | {"name": "jobs", "nodes": 1}])
        await system.until(lambda: system.calls(method="PUT"))
        await set_pool_in_console(system, resource_id, "jobs", nodes=1)  # it is listed, and the state is still Active
        await asyncio.sleep(40)
        assert len(await system.calls(method="PUT")) == 1
        await system.until(lambda: is_up_to_date(system, KAAS))
        assert await node_counts(system, resource_id) == {"jobs": 1}


@pytest.mark.parametrize(
    ("wanted", "is_postponed"), [({"nodes": 1}, True), ({"autoscaling.min": 1}, True), ({"autoscaling.min": 0}, False)]
)
def test_the_removal_of_a_pool_is_postponed_while_the_new_pool_lacks_its_nodes(wanted, is_postponed) -> None:
    live = Live({"properties": {"nodePools": [{"name": "main", "nodes": 2}, {"name": "jobs", "nodes": 0}]}})
    field, present = discover()[KAAS].by_name["nodePools"], {"main": {}, "jobs": {}}
    assert ("nodePools[main]" in postponed_removals(field, {"jobs": wanted}, present, live)) == is_postponed


@pytest.mark.parametrize(("nodes", "maximum", "expected"), [(None, 6, 5), (None, 4, 4), (2, 6, 2)])
async def test_an_autoscaled_replacement_starts_as_large_as_the_old_pool(nodes, maximum, expected) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN])
        await set_pool_in_console(system, resource_id, "main", nodes=5)
        new = MAIN_POOL | {"name": "large", "nodes": nodes, "autoscaling": {"min": 1, "max": maximum}}
        await edit_and_wait(system, "nodePools", [without_none(new)])
        assert await node_counts(system, resource_id) == {"large": expected}


async def test_a_pool_is_removed_only_when_the_cluster_is_ready_with_the_new_one() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await system.set_quirks(neverSettle=KAAS)
        await edit(system, KAAS, "nodePools", [JOBS_POOL])
        await until_message(system, KAAS, "Only then does the operator remove nodePools[main]")
        await asyncio.sleep(200)
        assert await node_counts(system, resource_id) == {"main": 2, "jobs": 1}
        [event] = await system.event_messages(reason="Changing")
        assert ("nodePools[jobs]" in event, "nodePools[main]" in event) == (True, False)
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_up_to_date(system, KAAS))
        assert await pools_by_put(system) == [["main", "jobs"], ["jobs"]]


@pytest.mark.parametrize("then", [QUOTA_ERROR, {"status": 200, "body": {}}], ids=["refused", "ignored"])
async def test_the_old_pool_is_kept_if_the_cloud_does_not_add_the_new_one(then: Object) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await system.inject_faults({"match": {"method": "PUT"}, "then": then})
        await edit(system, KAAS, "nodePools", [JOBS_POOL])
        await asyncio.sleep(700)  # longer than the setting phase-timeout (600 s)
        assert {tuple(names) for names in await pools_by_put(system)} == {("main", "jobs")}
        await edit_and_wait(system, "nodePools", [MAIN_POOL])
        assert await node_counts(system, resource_id) == {"main": 2}


async def test_plan_says_what_happens_to_a_pool() -> None:
    async with running_system() as system:
        await create_for_edits(system, KAAS)
        renamed = await plan_report(system, kinds.subject(KAAS, nodePools=[JOBS_POOL]))  # the result of `plan`
        assert "- nodePools[main] of KaaS default/shop" in renamed.lines
        assert renamed.summary.startswith("Plan: 0 to add, 1 to change, 1 to destroy. 1 of 1")
        assert [entry.get("item") for entry in renamed.data["changes"]] == [None, "nodePools[main]"]
        larger = await plan_report(system, kinds.subject(KAAS, nodePools=[MAIN_POOL | {"flavorName": "K4A8"}]))
        assert "for nodePools[main].flavorName, the cloud may rebuild" in larger.data["changes"][0]["warnings"][0]
        moved = await plan_report(system, kinds.subject(KAAS, nodePools=[MAIN_POOL | {"zone": "ITBG-2"}]))
        assert (moved.data["changes"], "give that entry a new name" in str(moved.lines[1])) == ([], True)


async def test_plan_lists_a_pool_as_replaced_only_if_another_is_added() -> None:
    async with running_system() as system:
        await create_for_edits(system, KAAS)
        renamed = await plan_report(system, kinds.subject(KAAS, nodePools=[JOBS_POOL]))
        assert renamed.highlights == [("Replaces", "nodePools[main] of KaaS default/shop")]
        await edit_and_wait(system, "nodePools", [MAIN_POOL, JOBS_POOL])
        removed = await plan_report(system, kinds.subject(KAAS, nodePools=[MAIN_POOL | {"nodes": 3}]))
        assert "- nodePools[jobs] of KaaS default/shop" in removed.lines
        assert removed.highlights == []


async def test_drift_names_the_pool_and_the_field() -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource_id = await create_for_edits(system, KAAS)
        await system.annotate(KAAS, "shop", drift_policy="report")
        await set_pool_in_console(system, resource_id, "main", nodes=4)
        await until_message(system, KAAS, "Drift: spec.nodePools[main].nodes is 2, the cloud has 4. ")


async def test_bad_input_names_the_field_and_the_next_edit_corrects_it() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        for field, value, text in (
            ("nodePools", [MAIN_POOL | {"nodes": 0}], "spec.nodePools[main] needs at least 1 node"),
            ("nodePools", [MAIN_POOL | {"autoscaling": {"min": 3, "max": 2}}], "autoscaling.min is above max"),
            ("nodePools", [MAIN_POOL | {"flavorName": "K9A9"}], "flavorName of spec.nodePools (K9A9)"),
            ("nodePools", [MAIN_POOL | {"zone": "ITBG-2"}], "does not change spec.nodePools[main].zone from ITBG-1 to"),
            ("kubernetesVersion", "1.99.0", "does not offer spec.kubernetesVersion 1.99.0"),
        ):
            await edit(system, KAAS, field, value)
            await until_message(system, KAAS, text)
            await edit_and_wait(system, field, kinds.subject(KAAS)["spec"][field])
        assert await node_counts(system, resource_id) == {"main": 2}
        for wrong in ([], [MAIN_POOL, MAIN_POOL]):
            assert (await try_patch(system, KAAS, {"nodePools": wrong})).status_code == 422


async def test_the_kubernetes_version_cannot_be_lowered_nor_high_availability_turned_off() -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "highAvailability", True)
        for spec in ({"kubernetesVersion": "1.9.9"}, {"kubernetesVersion": "1.32.2"}, {"highAvailability": False}):
            refusal = await try_patch(system, KAAS, spec)
            assert (refusal.status_code, f"{next(iter(spec))} can only" in refusal.text) == (422, True)
        await edit_and_wait(system, "highAvailability", None)
        await system.admin(
            "POST", f"resources/{resource_id}", {"properties": {"kubernetesVersion": {"value": "1.34.1"}}}
        )
        await until_message(system, KAAS, "set spec.kubernetesVersion to 1.34.1")
        await edit_and_wait(system, "tags", ["other-tag"])
        sent = (await system.calls(method="PUT"))[-1]["requestBody"]["properties"]
        assert (sent["kubernetesVersion"], sent["ha"]) == ({"value": "1.34.1"}, True)


@pytest.mark.parametrize("is_requested", [False, True])
async def test_the_addresses_of_load_balancers_are_deleted_only_on_request(is_requested: bool) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        project = (await system.status("Project", "shop"))["resourceID"]
        address = await system.admin("POST", "resources", {"kind": "ElasticIP", "projectId": project, "name": "front"})
        await system.admin("POST", f"resources/{resource_id}", {"uses": [address["id"]]})  # as a load balancer does
        await edit_and_wait(system, "deleteLoadBalancerIPs", is_requested)
        await delete_subject(system, KAAS)
        assert len(await system.resources("ElasticIP")) == (0 if is_requested else 1)
        assert await system.calls(method="PUT") == []


async def test_an_edit_keeps_an_upgrade_that_was_scheduled_in_the_console() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        running = (await system.status(KAAS, "shop"))["kubernetesVersion"]
        scheduled = {"value": running, "upgradeTo": {"value": "1.34.1", "scheduledAt": "2040-01-01T03:00:00Z"}}
        await system.admin("POST", f"resources/{resource_id}", {"properties": {"kubernetesVersion": scheduled}})
        planned = "\n".join(map(str, (await plan_report(system, kinds.subject(KAAS, tags=["other-tag"]))).lines))
        assert ("other-tag" in planned, "kubernetesVersion" in planned) == (True, False), planned
        await edit_and_wait(system, "tags", ["other-tag"])
        in_cloud = system.simulator.world.store.find(resource_id).properties
        assert (in_cloud["kubernetesVersion"], len(await system.calls(method="PUT"))) == (scheduled, 1)
        await edit_and_wait(system, "kubernetesVersion", "1.34.1")
        assert in_cloud["kubernetesVersion"] == {"value": "1.34.1"}


@pytest.mark.parametrize("expected", [{"main2": 2, "jobs2": 1}, {"jobs2": 1, "main2": 2}, {"merged": 3}], ids="+".join)
async def test_autoscaled_pools_that_are_replaced_together_keep_their_nodes(expected) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN, JOBS_POOL])
        pools = [without_none(AUTOSCALED_MAIN | {"name": name, "nodes": None}) for name in expected]
        await edit_and_wait(system, "nodePools", pools)
        assert await node_counts(system, resource_id) == expected


@pytest.mark.parametrize(
    ("maxima", "expected"),
    [
        pytest.param({"main2": 1, "jobs2": 5}, {"main2": 1, "jobs2": 2}, id="the most similar pool is too small"),
        pytest.param({"main2": 6, "jobs2": 6, "spare": 6}, {"main2": 2, "jobs2": 1, "spare": 1}, id="one more pool"),
    ],
)
async def test_new_pools_share_the_nodes_of_the_pools_that_they_replace(maxima, expected) -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, KAAS)
        await edit_and_wait(system, "nodePools", [AUTOSCALED_MAIN, JOBS_POOL])
        changes = [{"name": name, "nodes": None, "autoscaling": {"min": 1, "max": top}} for name, top in maxima.items()]
        await edit_and_wait(system, "nodePools", [without_none(MAIN_POOL | change) for change in changes])
        assert await node_counts(system, resource_id) == expected


async def test_after_undelete_a_dropped_pool_is_still_removed(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))  # where `undelete` saves objects
    later = JOBS_POOL | {"name": "later"}
    async with running_system() as system:
        resource_id = await kinds.create_subject(system, KAAS)
        await edit_and_wait(system, "nodePools", [MAIN_POOL, later])
        await system.annotate(KAAS, "shop", deletion_protection="true")
        await system.delete(KAAS, "shop")
        await asyncio.sleep(2)
        assert await run_command(system, "undelete kaas/shop") == 0
        await edit_and_wait(system, "nodePools", [later])
        assert list(await node_counts(system, resource_id)) == ["later"]
