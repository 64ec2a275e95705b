"""Tests that what the cloud creates along with a resource is deleted with the object, or reported.

A part is such a resource, for example the security group of a cluster. A mirror is the counterpart of a peering in the
other VPC. A preset is the default network of a new project. With `partsWithoutUri`, a resource hides its parts' URIs.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.connectivity.peerings import peering
from tests.support import kinds
from tests.support.databases import until_reason_message
from tests.support.deletions import assert_nothing_is_deleted, delete, until_objects_are_gone
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.shop import resource_ids
from tests.support.stacks import stack_of
from tests.support.system import SERVER_KINDS, System, running_system

FOREVER = 1e6  # seconds for the quirk `partsLinger`, so that the cloud never deletes a part during a test


async def left_behind_messages(system: System) -> list[str]:
    return await system.event_messages(reason="LeftBehind")


@pytest.mark.kinds("SecurityRule", "Subnet")
@pytest.mark.parametrize("kind", ["KaaS", "VPNTunnel", "VPCPeeringRoute"])
async def test_parts_and_mirrors_are_deleted_also_after_a_restart_and_a_lost_response(kind: str) -> None:
    async with running_system() as system:
        await system.set_quirks(partsLinger=FOREVER, partsWithoutUri=True, mirrorStays=True)
        item = await kinds.create_prerequisites(system, kind)
        before = await resource_ids(system)
        await system.apply_until_active(item)
        for group in await system.resources("SecurityGroup"):
            rule = {"kind": "SecurityRule", "name": "nodes", "projectId": group["projectId"], "parentId": group["id"]}
            await system.admin("POST", "resources", rule)
        await delete(system, (kind, "shop"))
        await system.until(lambda: kinds.deleted_paths(system))
        kill_operator(system)
        await system.inject_faults({"match": {"method": "DELETE"}, "times": 1, "then": {"drop": "after"}})
        await asyncio.sleep(10)
        restart_operator(system)
        await until_objects_are_gone(system, (kind, "shop"), within=120)
        assert (await resource_ids(system), await left_behind_messages(system)) == (before, [])


@pytest.mark.kinds("VPNTunnel", "Subnet")
async def test_a_part_without_a_uri_does_not_block_the_project() -> None:
    async with running_system() as system:
        await system.set_quirks(partsLinger=20, partsWithoutUri=True)  # parts outlive their tunnel by 20 s
        await kinds.create_subject(system, "VPNTunnel")
        await delete(system, ("Project", "shop"))
        await system.until(system.all_gone)


@pytest.mark.kinds("KaaS", "SecurityGroup")
async def test_parts_are_kept_while_another_cluster_has_the_owner_tag() -> None:
    async with running_system() as system:
        await system.set_quirks(partsLinger=FOREVER)
        await kinds.create_subject(system, "KaaS")
        [cluster], [network] = await system.resources("KaaS"), await system.resources("VPC")
        references = {"vpc": {"uri": network["uri"]}, "subnet": {"uri": (await system.resources("Subnet"))[0]["uri"]}}
        duplicate = {"kind": "KaaS", "name": "twin", "projectId": cluster["projectId"], "tags": cluster["tags"]}
        await system.admin("POST", "resources", duplicate | {"properties": references})
        await delete(system, ("KaaS", "shop"))
        await asyncio.sleep(45)
        assert await kinds.deleted_paths(system) == [cluster["uri"]]


@pytest.mark.kinds("VPCPeering")
async def test_the_mirror_in_another_project_is_deleted() -> None:
    async with running_system() as system:
        await system.set_quirks(mirrorStays=True)  # the cloud keeps a mirror when its original is deleted
        await system.apply_until_active(*stack_of("vpc"), *stack_of("vpc", "tools"), peering("there", "shop", "tools"))
        await delete(system, ("VPCPeering", "there"))
        await until_objects_are_gone(system, ("VPCPeering", "there"))
        assert {row["kind"] for row in await system.resources()} == {"Project", "VPC"}


@pytest.mark.kinds("KaaS", *SERVER_KINDS)
async def test_a_clusters_volume_and_its_part_in_use_are_kept_and_named_in_an_event() -> None:
    async with running_system() as system:
        await system.set_quirks(partsLinger=FOREVER, clusterLeavesVolume=True)
        await kinds.create_subject(system, "KaaS")
        [group] = await system.resources("SecurityGroup")
        await system.apply(*(item for item in stack_of("server") if item["kind"] not in ("Project", "VPC", "Subnet")))
        await system.until(system.all_active)
        [server] = await system.resources("CloudServer")
        await system.admin("POST", f"resources/{server['id']}", {"uses": [group["id"]]})  # the server uses the group
        await delete(system, ("KaaS", "shop"))
        await until_objects_are_gone(system, ("KaaS", "shop"))
        [volume] = [row for row in await system.resources("BlockStorage") if row["name"].startswith("pvc-")]
        [message] = await left_behind_messages(system)
        named = {resource for resource in await resource_ids(system) if f"({resource})" in message}
        assert named == {volume["id"], group["id"]}
        assert len(await system.resources("Subnet")) == 1


@pytest.mark.parametrize(("stack", "lists_omit_tags"), [("project", True), ("subnet", False)])
async def test_the_presets_of_a_created_project_are_deleted(stack: str, lists_omit_tags: bool) -> None:
    async with running_system() as system:
        await system.set_quirks(projectPreset=True, listsOmitTags=lists_omit_tags)
        await system.apply_until_active(*stack_of(stack))
        await delete(system, ("Project", "shop"))
        await system.until(system.all_gone, within=200)
        assert await system.resources() == []


async def test_a_preset_that_a_person_has_tagged_is_kept_even_if_listings_omit_tags() -> None:
    async with running_system() as system:
        await system.set_quirks(projectPreset=True, listsOmitTags=True)
        await system.apply_until_active(*stack_of("address"))  # a Project and an ElasticIP, but no VPC
        [preset] = await system.resources("VPC")
        await system.admin("POST", f"resources/{preset['id']}", {"metadata": {"tags": ["mine"]}})
        await delete(system, ("Project", "shop"))
        assert preset["id"] in await until_reason_message(system, "Project", "DeletionBlocked")
        await assert_nothing_is_deleted(system)


async def test_a_preset_vpc_with_a_subnet_from_the_console_blocks_the_deletion_and_is_named() -> None:
    async with running_system() as system:
        await system.set_quirks(projectPreset=True)
        await system.apply_until_active(*stack_of("address"))
        await asyncio.sleep(60)
        [preset] = await system.resources("VPC")
        await system.admin("POST", "resources", {"kind": "Subnet", "name": "mine", "projectId": preset["projectId"]})
        await delete(system, ("Project", "shop"))
        assert preset["id"] in await until_reason_message(system, "Project", "DeletionBlocked")
        await assert_nothing_is_deleted(system)
