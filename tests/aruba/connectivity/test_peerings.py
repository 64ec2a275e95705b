"""The operator manages VPC peerings and their routes, and ignores their mirrors.

A mirror is the read-only counterpart of a peering that the cloud creates in the remote VPC.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.connectivity.peerings import create_foreign_mirror, peering, vpc
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, with_resource_id
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import assert_no_rejected_writes
from tests.support.databases import until_reason_message
from tests.support.importing import run_import
from tests.support.manifests import cloud_object, ref
from tests.support.system import running_system

pytestmark = pytest.mark.kinds("VPCPeeringRoute")
ROUTE = "VPCPeeringRoute"


@pytest.mark.quick
@pytest.mark.parametrize("request_lost", [False, True], ids=["by name", "after a lost request"])
async def test_a_mirror_is_not_mistaken_for_the_peering_of_the_object(request_lost: bool) -> None:
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("VPCPeering"), vpc("third"))
        if request_lost:
            await system.inject_faults({"match": {"method": "POST"}, "times": 1, "then": {"status": 504}})
        else:
            await create_foreign_mirror(system)
        await system.apply(peering("shop", "shop", "third", adoption_policy="always"))
        if request_lost:
            await system.until(lambda: kinds.was_create_sent(system, "VPCPeering"))
            await create_foreign_mirror(system)
        await system.until(system.all_active, within=200)
        status = await system.status("VPCPeering", "shop")
        assert status["origin"] == "Created"
        assert status["resourceID"] in [row["id"] for row in await system.resources("VPCPeering")]


async def test_a_mirror_is_not_adopted_by_its_id() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("VPCPeering"))
        await system.apply(with_resource_id(kinds.subject("VPCPeering"), (await create_foreign_mirror(system))["id"]))
        assert "names the mirror" in await until_reason_message(system, "VPCPeering", "IntentionValidationFailed")


async def test_a_peering_with_the_owner_tag_is_found_even_if_the_cloud_calls_it_a_mirror() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("VPCPeering"))
        await system.inject_faults({"match": {"method": "POST"}, "times": 1, "then": {"drop": "after"}})
        await system.apply(kinds.subject("VPCPeering"))
        await system.until(lambda: system.resources("VPCPeering"), every=0.01)
        [row] = await system.resources("VPCPeering")
        system.simulator.world.store.find(row["id"]).hidden["mirror"] = True  # the cloud now calls it a mirror
        await system.until(system.all_active, within=200)
        assert len(await kinds.create_requests(system, "VPCPeering")) == 1


@pytest.mark.parametrize("deleted_first", ["shop", "other"])
async def test_two_peered_projects_are_deleted_without_leftovers_in_either_order(deleted_first: str) -> None:
    """The second Project is deleted a minute after the first."""
    async with running_system() as system:
        await system.set_quirks(mirrorsHaveTags=True)  # a mirror gets the owner tag of its original
        local = [item for item in kinds.prerequisites(ROUTE) if item["metadata"]["name"] == "shop"]
        subnet = cloud_object("Subnet", "remote", {"vpcReference": ref("remote"), "cidr": "10.30.1.0/24"})
        await system.apply_until_active(
            *local, cloud_object("Project", "other", {"tenant": "ARU-000001"}), vpc("remote", project="other"), subnet
        )
        await system.set_quirks(thinCreate="noBody")  # the response to a create has no body
        await system.apply_until_active(kinds.subject(ROUTE))
        assert len(await system.resources("VPCPeeringRouteMirror")) == 1
        await system.delete("Project", deleted_first)
        await asyncio.sleep(60)
        assert len(await system.resources(ROUTE)) == (1 if deleted_first == "other" else 0)
        await system.delete("Project", "other" if deleted_first == "shop" else "shop")
        await system.until(system.all_gone, within=60)
        assert await system.resources() == []
        await assert_no_rejected_writes(system)  # the cloud has accepted every write


async def test_vpcs_that_are_peered_in_a_circle_can_be_deleted() -> None:
    names = ["north", "east", "west"]
    async with running_system() as system:
        peerings = [peering(name, name, names[index - 1]) for index, name in enumerate(names)]
        await system.apply_until_active(kinds.subject("Project"), *map(vpc, names), *peerings)
        for name in names:
            await system.delete("VPC", name)
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=60)  # also checks the cloud for leftovers and duplicates
        await assert_no_rejected_writes(system)


async def test_a_subnet_of_the_wrong_vpc_is_named() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites(ROUTE))
        await system.apply(kinds.subject(ROUTE, remoteSubnetReference=ref("shop")))
        message = await until_reason_message(system, ROUTE, "IntentionValidationFailed")
        assert "spec.remoteSubnetReference names Subnet default/shop" in message
        assert "needs one of VPC 'default/remote'" in message
        assert await kinds.create_requests(system, ROUTE) == []


async def test_an_import_has_no_mirror_and_refers_to_the_right_subnets() -> None:
    """A third VPC has the same range as the remote subnet."""
    same_range = cloud_object("Subnet", "twin", {"vpcReference": ref("third"), "cidr": "10.30.1.0/24"})
    async with running_system() as system:
        ids = await create_orphaned_resources(
            system, *kinds.prerequisites(ROUTE), kinds.subject(ROUTE), vpc("third"), same_range
        )
        result, items = await run_import(system, ids["Project", "shop"])
        assert (result.skipped, len(items)) == ((), len(ids))
        [spec] = [item["spec"] for item in items if item["kind"] == ROUTE]
        assert [spec[f"{side}SubnetReference"]["name"] for side in ("local", "remote")] == ["shop", "remote"]


async def test_a_vpc_is_not_peered_with_itself() -> None:
    """One reference is short, so the warning at apply does not see that both name the same VPC."""
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("VPCPeering"))
        await system.apply(kinds.subject("VPCPeering", remoteVpcReference={"name": "shop"}))
        assert "names the same VPC" in await until_reason_message(system, "VPCPeering", "IntentionValidationFailed")
