"""Regressions: adopted, protected and taken-over resources must stay what they are."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.behaviour.adopt.test_contested import (
    absent,
    attach_by_hand,
    elsewhere,
    forget_status,
    ground,
    message,
    shown,
    undefine,
)
from tests.behaviour.go_operator.test_takeover import ACTIVE, FOUND, begin, left_by_go
from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    annotations_patch,
    create_foreign_resource,
    create_orphaned_resources,
    kind_and_name,
    with_resource_id,
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.kinds import has_ready_reason
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.stacks import stack_of
from tests.support.system import API, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object

BLIND = {"status": 404, "body": {"title": "Not Found", "status": 404}}
EMPTY = {"status": 200, "body": {"total": 0, "values": []}}


async def _adopted_project(system: System, *inside: Object) -> int:
    [project] = kinds.prerequisites("VPC")
    ids = await create_orphaned_resources(system, project)
    await system.apply(with_resource_id(project, ids[kind_and_name(project)]))
    await system.until(system.all_active)
    await system.apply(*inside)
    await system.until(system.all_active)
    return await last_call_number(system)


@pytest.mark.quick
async def test_a_protected_adopted_project_keeps_its_children() -> None:
    """An adopted and protected Project also keeps the resources that were created in it."""
    async with running_system() as system:
        since = await _adopted_project(system, kinds.subject("VPC"))
        await system.patch("Project", "shop", annotations_patch(deletion_protection="true"))
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.writes(since) == []


async def test_a_protected_subnet_blocks_the_deletion_of_its_project() -> None:
    """Nothing else in the Project is deleted either."""
    async with running_system() as system:
        since = await _adopted_project(
            system, kinds.subject("VPC"), kinds.subject("Subnet"), kinds.subject("BlockStorage")
        )
        await system.patch("Subnet", kinds.name("Subnet"), annotations_patch(deletion_protection="true"))
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.writes(since) == []


@pytest.mark.field_case(107)
async def test_the_crd_of_an_adopted_parent_is_deleted() -> None:
    """The parent is released at once, and its children are not deleted."""
    async with running_system() as system:
        since = await _adopted_project(system, kinds.subject("VPC"))
        await undefine(system, "projects")
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert not (await shown(system, "VPC"))["metadata"].get("deletionTimestamp")


@pytest.mark.field_case(107)
async def test_all_crds_of_adopted_objects_are_deleted() -> None:
    """A cache may still show children that are already gone. They must not block their parents."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in stack_of("full")))
        await system.until(system.all_active)
        since = await last_call_number(system)
        for plural in system.plurals.values():
            await undefine(system, plural)
        await system.until(system.all_gone)
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.field_case(20)
async def test_a_rejected_object_adopts_nothing_when_it_is_deleted() -> None:
    """The owner released the resource. A rejected object with `delete-policy: delete` must not delete it."""
    async with running_system() as system:
        resource = await adopt_subject(system, "VPC")
        await system.ensure_namespace("team-b")
        other = elsewhere(kinds.subject("VPC"))
        words = annotations_patch(adoption_policy="if-unowned", delete_policy="delete")
        other["metadata"]["annotations"] = words["metadata"]["annotations"]
        await system.apply(other)
        await asyncio.sleep(10)
        assert (await shown(system, "VPC", "team-b"))["status"].get("resourceID") is None
        since = await last_call_number(system)
        await system.delete("VPC", kinds.name("VPC"))
        await system.until(lambda: absent(system, "VPC"), every=0.05)
        await system.delete("VPC", kinds.name("VPC"), "team-b")
        await system.until(lambda: absent(system, "VPC", "team-b"))
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


@pytest.mark.field_case(64)
async def test_volumes_attached_by_others_stay_after_an_adoption_by_name() -> None:
    """The operator detaches only what it attached itself."""
    async with running_system() as system:
        items = [*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer")]
        ids = await create_orphaned_resources(system, *items)
        await attach_by_hand(system, ids)
        since = await last_call_number(system)
        for item in items:
            item["metadata"]["annotations"] = annotations_patch(adoption_policy="if-unowned")["metadata"]["annotations"]
        await system.apply(*items)
        await system.until(system.all_active)
        await asyncio.sleep(400)
        assert await system.writes(since) == []


class Lag:
    """Delays the events of one kind on their way to Metacontroller."""

    def __init__(self, plural: str) -> None:
        self.plural, self.on = plural, False

    async def deliver(self, resource: Any, event: Object) -> None:
        if self.on and resource.plural == self.plural:
            await asyncio.sleep(5)


@pytest.mark.quick
async def test_the_namespace_is_protected_one_second_before_a_deletion() -> None:
    """The cache does not show the protection yet. The operator reads the Namespace again before it deletes anything."""
    lag = Lag("namespaces")
    async with running_system(delivery=lag) as system:
        await kinds.create_subject(system, "VPC")
        since = await last_call_number(system)
        lag.on = True
        merge = MERGE_PATCH_HEADERS
        body = annotations_patch(deletion_protection="true")
        await system.kube.patch("/api/v1/namespaces/default", json=body, headers=merge)
        await asyncio.sleep(1)
        await system.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(60)
        assert await system.writes(since) == []


@pytest.mark.quick
async def test_a_child_is_protected_one_second_before_its_parent_is_deleted() -> None:
    """The cache does not show the protection yet. The operator lists all children again before it deletes anything."""
    lag = Lag("vpcs")
    async with running_system(delivery=lag) as system:
        await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"), kinds.subject("BlockStorage"))
        await system.until(system.all_active)
        since = await last_call_number(system)
        lag.on = True
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(deletion_protection="true"))
        await asyncio.sleep(1)
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.writes(since) == []


@pytest.mark.parametrize("how", ["dangling", "suspended", "edited"])
@pytest.mark.field_case(20)
async def test_a_younger_object_that_names_the_resource_does_not_block_the_owner(how: str) -> None:
    """The younger object has missing references, is suspended, or has another resource."""
    async with running_system() as system:
        ids = await ground(system, "VPC")
        resource = ids["VPC", kinds.name("VPC")]
        await system.apply(with_resource_id(kinds.subject("VPC"), resource, suspend="true"))
        await asyncio.sleep(5)
        await system.ensure_namespace("team-b")
        other = elsewhere(kinds.subject("VPC"))
        if how == "dangling":
            other = with_resource_id(other, resource)
            other["spec"]["projectReference"] = {"name": "nope", "namespace": "team-b"}
        elif how == "suspended":
            other = with_resource_id(other, resource, suspend="true")
        else:
            other["metadata"]["annotations"] = annotations_patch(resource_name="other")["metadata"]["annotations"]
        await system.apply(other)
        await asyncio.sleep(10)
        if how == "edited":
            await system.patch("VPC", kinds.name("VPC"), annotations_patch(resource_id=resource), "team-b")
            await asyncio.sleep(5)
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(suspend=None))
        await asyncio.sleep(400)
        assert (await shown(system, "VPC"))["status"]["phase"] == "Active", await message(system, "VPC")


@pytest.mark.field_case(20)
async def test_the_owner_keeps_its_resource_when_its_status_is_lost() -> None:
    """Its annotations prove the ownership. An older object that was rejected before does not get the resource."""
    async with running_system() as system:
        ids = await ground(system, "VPC")
        resource = ids["VPC", kinds.name("VPC")]
        await system.ensure_namespace("team-b")
        older = elsewhere(kinds.subject("VPC"))
        older["metadata"]["annotations"] = annotations_patch(suspend="true")["metadata"]["annotations"]
        await system.apply(older)
        await asyncio.sleep(5)
        await system.apply(with_resource_id(kinds.subject("VPC"), resource))
        await asyncio.sleep(40)
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(suspend=None, resource_id=resource), "team-b")
        await asyncio.sleep(40)
        assert (await shown(system, "VPC"))["status"]["resourceID"] == resource
        await forget_status(system, "VPC")
        await asyncio.sleep(90)
        assert (await shown(system, "VPC"))["status"].get("resourceID") == resource


@pytest.mark.field_case(20)
async def test_a_rejected_object_creates_its_own_resource_later() -> None:
    """When the resource of the same name is gone, the object creates its own."""
    async with running_system() as system:
        await adopt_subject(system, "VPC")
        await system.ensure_namespace("team-b")
        other = elsewhere(kinds.subject("VPC"))
        other["metadata"]["annotations"] = annotations_patch(adoption_policy="if-unowned")["metadata"]["annotations"]
        await system.apply(other)
        await asyncio.sleep(10)
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="delete"))
        await system.delete("VPC", kinds.name("VPC"))
        await system.until(lambda: absent(system, "VPC"))
        await asyncio.sleep(100)
        assert (await shown(system, "VPC", "team-b"))["status"]["phase"] == "Active", await message(
            system, "VPC", "team-b"
        )


async def test_a_resource_of_the_go_operator_is_found_without_status_and_name() -> None:
    """An annotation also has the ID, so no second resource is created."""
    async with left_by_go("VPC", ACTIVE) as (system, resource, since):
        begin(system)
        await asyncio.sleep(30)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"name": "renamed"}})
        await forget_status(system, "VPC")
        await asyncio.sleep(200)
        assert await system.writes(since) == []


async def test_kubectl_replace_does_not_start_drift_correction_after_a_takeover() -> None:
    """The Go operator's finalizer is gone, but the recorded origin still prevents corrections."""
    async with left_by_go("VPC", ACTIVE, tags=["left", "over"]) as (system, _, since):
        begin(system)
        await system.until(lambda: has_ready_reason(system, "VPC", "Drifted"))
        await asyncio.sleep(30)
        assert await system.replace(kinds.subject("VPC", tags=["left", "over"])) == 200
        await asyncio.sleep(400)
        assert await system.writes(since) == []


async def test_another_object_does_not_adopt_a_resource_that_the_go_operator_was_creating() -> None:
    """The Go operator left its object in Creating without an ID. This object gets the resource, no other."""
    async with left_by_go("VPC", FOUND["creating, Synchronizing"]) as (system, resource, _):
        await system.ensure_namespace("team-b")
        other = elsewhere(kinds.subject("VPC"))
        other["metadata"]["annotations"] = annotations_patch(adoption_policy="if-unowned")["metadata"]["annotations"]
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(suspend="true"))
        begin(system)
        await asyncio.sleep(5)
        await system.apply(other)
        await asyncio.sleep(30)
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(suspend=None))
        await asyncio.sleep(60)
        assert (await shown(system, "VPC"))["status"].get("resourceID") == resource


async def test_a_lost_adopted_resource_is_replaced_by_another_id() -> None:
    """The old resource is gone and the annotation names a new one. The operator adopts the new one."""
    async with running_system() as system:
        resource = await adopt_subject(system, "BlockStorage")
        await system.admin("DELETE", f"resources/{resource}")
        new = await create_foreign_resource(system, "BlockStorage", [])
        await system.patch("BlockStorage", kinds.name("BlockStorage"), annotations_patch(resource_id=new))
        await asyncio.sleep(400)
        status = (await shown(system, "BlockStorage"))["status"]
        assert status.get("resourceID") == new, status["message"]


async def test_an_invalid_adoption_policy_is_reported() -> None:
    """The message of the rejection names the invalid value."""
    async with running_system() as system:
        await ground(system, "VPC")
        item = kinds.subject("VPC")
        item["metadata"]["annotations"] = annotations_patch(adoption_policy="Always")["metadata"]["annotations"]
        await system.apply(item)
        await asyncio.sleep(60)
        assert "'Always'" in await message(system, "VPC")


async def test_a_suspended_object_with_an_unknown_phase() -> None:
    """Somebody wrote an unknown phase into the status. Reconciling must not fail."""
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        kill_operator(system)
        live = await shown(system, "VPC")
        url = f"{API}/namespaces/default/vpcs/shop/status"
        answer = await system.kube.put(url, json={**live, "status": {**live["status"], "phase": "Odd"}})
        assert answer.status_code == 200, answer.text
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(suspend="true"))
        restart_operator(system)
        await asyncio.sleep(60)
        assert condition(await shown(system, "VPC"), "Suspended").get("status") == "True"


async def test_protection_during_a_deletion_is_reported() -> None:
    """The children are already being deleted. Only the deletion of the object itself waits."""
    async with running_system() as system:
        await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
        await system.until(system.all_active)
        await system.set_quirks(neverSettle="VPC")
        await system.delete("Project", "shop")
        await system.until(lambda: kinds.deleted_paths(system, "VPC"))
        await system.patch("Project", "shop", annotations_patch(deletion_protection="true"))
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system, "VPC")
        assert (await message(system, "Project")).startswith("The deletion is blocked: this object is protected")


async def test_released_after_the_delete_was_sent() -> None:
    """The Event must not say that the resource stays in the cloud."""
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await system.set_quirks(neverSettle="VPC")
        await system.delete("VPC", kinds.name("VPC"))
        await system.until(lambda: kinds.deleted_paths(system, "VPC"))
        await asyncio.sleep(1)
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="orphan"))
        await system.until(lambda: absent(system, "VPC"))
        told = await system.event_messages(reason="Released")
        assert not any("is kept in the cloud" in text for text in told), told
