"""Tests objects that the Go operator left behind, in every phase (go-operator.md §2.2).

The webhooks take them over without a write to the cloud. They remove its finalizer together with Metacontroller's.
An object's `status.origin` is then `TakenOver`, as opposed to `Created` or `Adopted`.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import create_foreign_resource, with_annotations
from tests.support.checks import condition
from tests.support.go_objects import (
    ACTIVE,
    CREATED_PHASES,
    WITHOUT_ID,
    GoState,
    go_operator_finalizer,
    go_status,
    left_by_go,
    start_webhooks,
)
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject, subject_message
from tests.support.shop import resource_ids
from tests.support.system import API

pytestmark = pytest.mark.every_kind("SecurityRule")


STATES_WITH_ID = {
    "active": ACTIVE,
    **{
        f"updating, {reason}": GoState((*CREATED_PHASES, ("Active", "Synchronized"), ("Updating", reason)))
        for reason in ("ShallSynchronize", "Synchronizing", "Synchronized", "Failed")
    },
    "failed in the cloud once": GoState((*CREATED_PHASES, ("Active", "Synchronized"), ("Failed", "Synchronized"))),
    "timed out while updating": GoState(
        (*CREATED_PHASES, ("Active", "Synchronized"), ("Updating", "Failed"), ("Failed", "Failed"))
    ),
    # The Go operator fails a child without a tenant after its create, if the parent has one (W16 in ./scenarios.md).
    "failed for an empty tenant": GoState((*CREATED_PHASES, ("Failed", "PostValidationFailed"))),
    "refused an update": GoState((*CREATED_PHASES, ("Active", "Synchronized"), ("Failed", "ValidationFailed"))),
}


@pytest.mark.sample(5)
@pytest.mark.parametrize("go_state", STATES_WITH_ID)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_an_object_with_an_id_is_taken_over(kind: str, go_state: str) -> None:
    async with left_by_go(kind, STATES_WITH_ID[go_state]) as (system, resource, since):
        start_webhooks(system)
        await system.until(system.all_active)
        await asyncio.sleep(330)  # until the next periodic read of the cloud
        item = await live_subject(system, kind)
        assert condition(item, "Ready")["status"] == "True", item["status"]["message"]
        assert (item["status"]["resourceID"], item["status"]["origin"]) == (resource, "TakenOver")
        assert await system.writes(since) == []


@pytest.mark.sample(4)
@pytest.mark.parametrize("go_state", WITHOUT_ID)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_kinds_named_by_cloud
async def test_an_object_without_an_id_gets_the_resource_of_its_name(kind: str, go_state: str) -> None:
    async with left_by_go(kind, WITHOUT_ID[go_state]) as (system, resource, since):
        start_webhooks(system)
        await system.until(system.all_active, within=30)
        item = await live_subject(system, kind)
        assert (item["status"]["resourceID"], item["status"]["origin"]) == (resource, "TakenOver")
        assert await system.writes(since) == []


@pytest.mark.core
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_kinds_named_by_cloud
async def test_an_object_without_an_id_fails_if_two_resources_have_its_name(kind: str) -> None:
    async with left_by_go(kind, WITHOUT_ID["creating, Synchronizing"]) as (system, resource, since):
        duplicate = await create_foreign_resource(system, kind, tags=[])
        start_webhooks(system)
        await asyncio.sleep(60)
        status = (await live_subject(system, kind))["status"]
        assert (status["phase"], status.get("resourceID")) == ("Failed", None)
        assert resource in status["message"]
        assert duplicate in status["message"]
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # VolumeRestore and DBaaSRestore, which need a new consent to run again
async def test_an_object_without_a_resource_creates_one(kind: str) -> None:
    """The Go operator may have sent a POST just before it stopped, so the webhooks wait until lists have caught up."""
    state = WITHOUT_ID["creating, Synchronizing"]._replace(has_resource=False)
    async with left_by_go(kind, state) as (system, _, since):
        start_webhooks(system)
        await asyncio.sleep(50)  # less than the setting propagation-window (60 s)
        assert await system.writes(since) == []
        await system.until(system.all_active, within=120)
        assert [row["method"] for row in await system.writes(since)] == ["POST"]


@pytest.mark.core
# `rotation` excludes the VPN tunnel: its PUT also sends the tunnel's key, and so needs a confirmation first.
@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_EDITABLE_TAGS if kinds.KINDS[kind].rotation is None])
async def test_drift_from_the_go_operator_is_reported_and_edits_are_applied(kind: str) -> None:
    """The operator does not correct this drift by default. The user's next edit is sent as usual."""
    async with left_by_go(kind, ACTIVE, tags=["left", "over"]) as (system, _, since):  # the cloud has other tags
        start_webhooks(system)
        await system.until(lambda: has_ready_reason(system, kind, "Drifted"))
        await asyncio.sleep(330)  # until the next periodic read of the cloud
        assert await system.writes(since) == []
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["edited"]}})
        await system.until(lambda: has_ready_reason(system, kind, "Available"))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
async def test_drift_from_the_go_operator_is_corrected_if_the_policy_says_so(kind: str) -> None:
    async with left_by_go(kind, ACTIVE, tags=["left", "over"]) as (system, _, since):
        start_webhooks(system)
        await system.until(lambda: has_ready_reason(system, kind, "Drifted"))
        await system.annotate(kind, kinds.name(kind), drift_policy="correct")
        await system.until(lambda: has_ready_reason(system, kind, "Available"))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


STATES_AT_DELETION = {
    "active": ACTIVE,
    **{
        f"deleting, {reason}": GoState((*CREATED_PHASES, ("Active", "Synchronized"), ("Deleting", reason)))
        for reason in ("ShallSynchronize", "Synchronizing", "Synchronized")
    },
    "timed out while deleting": GoState(
        (*CREATED_PHASES, ("Active", "Synchronized"), ("Deleting", "Failed"), ("Failed", "Failed"))
    ),
    **WITHOUT_ID,
}


@pytest.mark.sample(5)
@pytest.mark.parametrize("go_state", STATES_AT_DELETION)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_kinds_named_by_cloud
async def test_an_object_in_deletion_is_removed_with_its_resource(kind: str, go_state: str) -> None:
    async with left_by_go(kind, STATES_AT_DELETION[go_state]) as (system, resource, since):
        await system.delete(kind, kinds.name(kind))
        start_webhooks(system)
        await system.until(lambda: is_subject_gone(system, kind), within=400)
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]
        assert resource not in await resource_ids(system)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_an_object_in_deletion_without_a_resource_is_removed(kind: str) -> None:
    for go_state in (
        GoState((("Pending", "Synchronized"),), has_id=False, has_resource=False),
        GoState((*CREATED_PHASES, ("Deleted", "Synchronized")), has_resource=False),
    ):
        async with left_by_go(kind, go_state) as (system, _, since):
            await system.delete(kind, kinds.name(kind))
            start_webhooks(system)
            await system.until(lambda system=system: is_subject_gone(system, kind), within=200)  # type: ignore[misc]
            assert await system.writes(since) == []


@pytest.mark.core
async def test_only_one_of_two_objects_keeps_a_resource_that_they_shared() -> None:
    """The second object never had an ID. The first object keeps the resource, and the second names the first."""
    async with left_by_go("VPC", ACTIVE) as (system, resource, since):
        ids = {("Project", "shop"): (await system.status("Project", "shop"))["resourceID"]}
        second = kinds.subject("VPC")
        second["metadata"]["namespace"] = "team-b"
        second["metadata"]["finalizers"] = [go_operator_finalizer("VPC")]
        await system.apply(second)
        url = f"{API}/namespaces/team-b/vpcs/{kinds.name('VPC')}"
        live = (await system.kube.get(url)).json()
        status = go_status(WITHOUT_ID["creating, Synchronizing"], second, ids)
        assert (await system.kube.put(f"{url}/status", json={**live, "status": status})).status_code == 200
        start_webhooks(system)
        await asyncio.sleep(60)
        status = await system.status("VPC", kinds.name("VPC"), namespace="team-b")
        assert status["phase"] == "Failed"
        assert f"The resource {resource} belongs to VPC default/{kinds.name('VPC')}" in status["message"]
        await system.delete("VPC", kinds.name("VPC"), namespace="team-b")
        await asyncio.sleep(120)
        assert await system.get("VPC", kinds.name("VPC"), namespace="team-b") is None
        assert (await system.status("VPC", kinds.name("VPC")))["resourceID"] == resource
        assert await system.writes(since) == []


async def test_a_deletion_waits_for_another_object_that_is_adopting_the_resource() -> None:
    """The message names the other object. When its claim is removed, the resource is deleted."""
    async with left_by_go("VPC", WITHOUT_ID["creating, Synchronizing"]) as (system, resource, _):
        await asyncio.sleep(2)
        younger = kinds.subject("VPC")
        younger["metadata"] = {"name": "younger", "namespace": "default"}
        await system.apply(with_annotations(younger, suspend="true"))
        uid = (await system.get("VPC", "younger") or {})["metadata"]["uid"]
        # The operator sets `adopting` during an adoption. Its value is the resource's ID and the object's UID.
        await system.annotate("VPC", "younger", adopting=f"{resource} {uid}")
        await system.delete("VPC", kinds.name("VPC"))
        start_webhooks(system)
        await asyncio.sleep(60)
        message = await subject_message(system, "VPC")
        assert message.startswith("VPC default/younger also claims this resource, but is newer and will release it")
        assert resource in await resource_ids(system)
        await system.annotate("VPC", "younger", adopting=None)
        await system.until(lambda: is_subject_gone(system, "VPC"), within=60)
        assert resource not in await resource_ids(system)
