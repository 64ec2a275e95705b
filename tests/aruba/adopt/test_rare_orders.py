"""Adopted and protected resources, and those of the Go operator, keep their owner in rare orders of events."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.adopt.lost_status import delete_crd, erase_status
from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    create_foreign_resource,
    create_orphaned_resources,
    create_resource_and_adopt_prerequisites,
    kind_and_name,
    with_annotations,
    with_resource_id,
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.faults import DelayedEvents
from tests.support.go_objects import ACTIVE, WITHOUT_ID, left_by_go, start_webhooks
from tests.support.kinds import (
    delete_subject,
    has_ready_reason,
    is_subject_gone,
    live_subject,
    subject_message,
    subject_status,
)
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.second_cluster import restore_status
from tests.support.shop import renamed, resource_ids
from tests.support.system import System, running_system
from tests.support.tenants import annotate_subject, in_namespace
from tests.support.types import Object

pytestmark = pytest.mark.kinds("Subnet", "BlockStorage")


async def create_in_adopted_project(system: System, *children: Object) -> int:
    """Adopts a Project and creates these objects in it. Returns the number of the last call to the cloud."""
    [project] = kinds.prerequisites("VPC")
    ids = await create_orphaned_resources(system, project)
    await system.apply_until_active(with_resource_id(project, ids[kind_and_name(project)]))
    await system.apply_until_active(*children)
    return await last_call_number(system)


@pytest.mark.parametrize("protected", [pytest.param("Project", marks=pytest.mark.quick), "Subnet"])
async def test_nothing_in_an_adopted_project_is_deleted_if_the_project_or_a_child_is_protected(protected: str) -> None:
    async with running_system() as system:
        since = await create_in_adopted_project(system, *map(kinds.subject, ("VPC", "Subnet", "BlockStorage")))
        await annotate_subject(system, protected, deletion_protection="true")
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.writes(since) == []


@pytest.mark.field_case(107)
async def test_deleting_the_crd_of_an_adopted_parent_keeps_its_children() -> None:
    async with running_system() as system:
        since = await create_in_adopted_project(system, kinds.subject("VPC"))
        await delete_crd(system, "projects")
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert not (await live_subject(system, "VPC"))["metadata"].get("deletionTimestamp")


@pytest.mark.quick
@pytest.mark.field_case(20)
async def test_an_object_that_was_refused_an_adoption_adopts_nothing_when_it_is_deleted() -> None:
    """The operator refuses the second object the resource of the first. Deleting both must keep the resource."""
    async with running_system() as system:
        resource = await adopt_subject(system, "VPC")
        await system.apply(
            renamed(kinds.subject("VPC"), "shop", "team-b", adoption_policy="if-unowned", delete_policy="delete")
        )
        await asyncio.sleep(10)
        assert (await subject_status(system, "VPC", namespace="team-b")).get("resourceID") is None
        since = await last_call_number(system)
        await system.delete("VPC", kinds.name("VPC"))
        await system.until(lambda: is_subject_gone(system, "VPC"), every=0.05)
        await delete_subject(system, "VPC", namespace="team-b")
        assert await system.writes(since) == []
        assert resource in await resource_ids(system)


@pytest.mark.quick
async def test_a_namespace_that_is_protected_one_second_before_a_deletion_blocks_it() -> None:
    """The cache does not show the protection yet. The operator reads the Namespace again before it deletes anything."""
    delayed_events = DelayedEvents(5, "namespaces", is_on=False)  # events come 5 s late
    async with running_system(delivery=delayed_events) as system:
        await kinds.create_subject(system, "VPC")
        since = await last_call_number(system)
        delayed_events.is_on = True
        await system.annotate("Namespace", "default", deletion_protection="true")
        await asyncio.sleep(1)
        await system.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(60)
        assert await system.writes(since) == []


@pytest.mark.core
async def test_a_child_that_is_protected_one_second_before_the_deletion_of_its_parent_blocks_it() -> None:
    """The cache does not show the protection yet. The operator lists all children again before it deletes anything."""
    delayed_events = DelayedEvents(5, "vpcs", is_on=False)  # events come 5 s late
    async with running_system(delivery=delayed_events) as system:
        await system.apply_until_active(
            *kinds.prerequisites("VPC"), kinds.subject("VPC"), kinds.subject("BlockStorage")
        )
        since = await last_call_number(system)
        delayed_events.is_on = True
        await annotate_subject(system, "VPC", deletion_protection="true")
        await asyncio.sleep(1)
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.writes(since) == []


@pytest.mark.parametrize("state", ["missing reference", "suspended", "another resource"])  # of the newer object
@pytest.mark.field_case(20)
async def test_a_newer_object_with_the_same_resource_id_does_not_block_the_owner(state: str) -> None:
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, "VPC")  # the VPC resource has no object yet
        resource = ids["VPC", kinds.name("VPC")]
        await system.apply(with_resource_id(kinds.subject("VPC"), resource, suspend="true"))
        await asyncio.sleep(5)
        other = in_namespace(kinds.subject("VPC"), "team-b")
        if state == "missing reference":
            other = with_resource_id(other, resource)
            other["spec"]["projectReference"] = {"name": "nope", "namespace": "team-b"}
        elif state == "suspended":
            other = with_resource_id(other, resource, suspend="true")
        else:
            other = with_annotations(other, resource_name="other")  # it creates a resource with this name
        await system.apply(other)
        await asyncio.sleep(10)
        if state == "another resource":
            await system.annotate("VPC", kinds.name("VPC"), namespace="team-b", resource_id=resource)
            await asyncio.sleep(5)
        await annotate_subject(system, "VPC", suspend=None)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert (await subject_status(system, "VPC"))["phase"] == "Active", await system.describe()


@pytest.mark.field_case(20)
async def test_the_owner_keeps_its_resource_when_its_status_is_lost() -> None:
    """Its annotations prove the ownership. An older object that also asks for the resource does not get it."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, "VPC")
        resource = ids["VPC", kinds.name("VPC")]
        await system.apply(renamed(kinds.subject("VPC"), "shop", namespace="team-b", suspend="true"))
        await asyncio.sleep(5)
        await system.apply(with_resource_id(kinds.subject("VPC"), resource))
        await asyncio.sleep(40)
        await system.annotate("VPC", kinds.name("VPC"), namespace="team-b", suspend=None, resource_id=resource)
        await asyncio.sleep(40)
        assert (await subject_status(system, "VPC"))["resourceID"] == resource
        await erase_status(system, "VPC")
        await asyncio.sleep(90)
        assert (await subject_status(system, "VPC")).get("resourceID") == resource


@pytest.mark.field_case(20)
async def test_an_object_that_was_refused_an_adoption_creates_a_resource_once_the_name_is_free() -> None:
    async with running_system() as system:
        await adopt_subject(system, "VPC")
        await system.apply(renamed(kinds.subject("VPC"), "shop", namespace="team-b", adoption_policy="if-unowned"))
        await asyncio.sleep(10)
        await annotate_subject(system, "VPC", delete_policy="delete")
        await delete_subject(system, "VPC")
        await asyncio.sleep(100)
        assert (await subject_status(system, "VPC", namespace="team-b"))["phase"] == "Active", await system.describe()


async def test_a_renamed_resource_of_the_go_operator_is_found_after_the_status_is_lost() -> None:
    """The Go operator left its object Active. An annotation also has the ID, so no second resource is created."""
    async with left_by_go("VPC", ACTIVE) as (system, resource, since):  # `resource` is the ID; no webhooks run yet
        start_webhooks(system)
        await asyncio.sleep(30)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"name": "renamed"}})
        await erase_status(system, "VPC")
        await asyncio.sleep(200)
        assert await system.writes(since) == []


async def test_kubectl_replace_does_not_start_drift_correction_after_a_takeover() -> None:
    """The Go operator's finalizer is gone, but the object still records the takeover, which prevents corrections."""
    async with left_by_go("VPC", ACTIVE, tags=["left", "over"]) as (system, _, since):  # the cloud has other tags
        start_webhooks(system)
        await system.until(lambda: has_ready_reason(system, "VPC", "Drifted"))
        await asyncio.sleep(30)
        assert await system.replace(kinds.subject("VPC", tags=["left", "over"])) == 200  # kubectl replace
        await asyncio.sleep(400)
        assert await system.writes(since) == []


async def test_another_object_does_not_adopt_a_resource_that_the_go_operator_was_creating() -> None:
    """The Go operator left its object in Creating without an ID. This object gets the resource, no other."""
    async with left_by_go("VPC", WITHOUT_ID["creating, Synchronizing"]) as (system, resource, _):  # phase, reason
        other = in_namespace(kinds.subject("VPC"), "team-b")
        other = with_annotations(other, adoption_policy="if-unowned")
        await annotate_subject(system, "VPC", suspend="true")
        start_webhooks(system)
        await asyncio.sleep(5)
        await system.apply(other)
        await asyncio.sleep(30)
        await annotate_subject(system, "VPC", suspend=None)
        await asyncio.sleep(60)
        assert (await subject_status(system, "VPC")).get("resourceID") == resource


async def test_an_object_adopts_another_id_after_its_adopted_resource_is_lost() -> None:
    async with running_system() as system:
        resource = await adopt_subject(system, "BlockStorage")
        await system.admin("DELETE", f"resources/{resource}")
        new = await create_foreign_resource(system, "BlockStorage", tags=[])
        await annotate_subject(system, "BlockStorage", resource_id=new)
        await asyncio.sleep(400)
        status = await subject_status(system, "BlockStorage")
        assert status.get("resourceID") == new, status["message"]


async def test_an_invalid_adoption_policy_is_reported() -> None:
    async with running_system() as system:
        await create_resource_and_adopt_prerequisites(system, "VPC")
        await system.apply(with_annotations(kinds.subject("VPC"), adoption_policy="Always"))  # wrong case
        await asyncio.sleep(60)
        assert "'Always'" in await subject_message(system, "VPC")


async def test_an_object_with_an_unknown_phase_can_be_suspended() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        kill_operator(system)
        await restore_status(kinds.subject("VPC") | {"status": {"phase": "Odd"}}, system)  # patches the status
        await annotate_subject(system, "VPC", suspend="true")
        restart_operator(system)
        await asyncio.sleep(60)
        assert condition(await live_subject(system, "VPC"), "Suspended").get("status") == "True"


async def test_a_protection_that_is_set_during_a_deletion_is_reported() -> None:
    """The children are already being deleted. Only the deletion of the object itself waits."""
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        await system.delete("Project", "shop")
        await system.until(lambda: kinds.deleted_paths(system, "VPC"))
        await system.annotate("Project", "shop", deletion_protection="true")
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system, "VPC")
        assert (await subject_message(system, "Project")).startswith(
            "The deletion is blocked: this object is protected"
        )
