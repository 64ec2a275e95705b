"""Tests both operators in one cluster, with a Component that has cloud resources and an application."""

from __future__ import annotations

import asyncio

from hooks.cli.commands.demo.both import (  # the demo's Component `shop`, and its cloud resources
    MANIFESTS,
    RESOURCE_COUNT,
)
from tests.support.checks import assert_no_leftovers, rejected_writes
from tests.support.component.cloud_objects import both_operators

USES = {  # for each kind, the kinds that must be deleted after it
    "CloudServer": ("BlockStorage", "ElasticIP", "KeyPair", "Subnet", "SecurityGroup"),
    "SecurityRule": ("SecurityGroup",),
    **dict.fromkeys(("SecurityGroup", "Subnet"), ("VPC",)),
    **dict.fromkeys(("VPC", "BlockStorage", "ElasticIP", "KeyPair"), ("Project",)),
}


async def test_a_component_is_ready_after_its_cloud_resources_and_deletes_them_in_order_after_the_application() -> None:
    async with both_operators() as (user, system):
        await system.inject_faults(
            {"match": {"method": "POST", "path": "cloudServers"}, "times": 1, "then": {"status": 503}}
        )
        await user.apply(MANIFESTS.read_text())
        await user.until_state("Processing", "shop", "CloudServer default/shop")

        async def cloud_is_active() -> bool:
            state = (await user.live("Component", "shop"))["status"]["state"]
            application = await user.get("Deployment", "shop")
            if await system.all_active():
                return True
            assert (state, application) == ("Processing", None)
            return False

        assert await system.seconds_until(cloud_is_active, within=600, every=1) > 10  # the cloud is not instant
        await user.until_state("Ready", "shop")
        assert len(await system.resources()) == RESOURCE_COUNT
        (container,) = (await user.live("Deployment", "shop"))["spec"]["template"]["spec"]["containers"]
        assert container["env"][0]["value"] == (await system.status("ElasticIP", "shop"))["address"]

        await user.patch("Deployment", "shop", {"metadata": {"finalizers": ["example.com/slow"]}})
        await user.delete("Component", "shop")
        await asyncio.sleep(5)
        assert await system.calls(method="DELETE") == []
        await user.patch("Deployment", "shop", {"metadata": {"finalizers": None}})
        await user.until_gone("Component", "shop")

        await assert_no_leftovers(system)
        assert [call["status"] for call in await rejected_writes(system)] == [503], "only the injected fault"
        kinds = {row["id"]: row["kind"] for row in await system.resources(include_deleted=True)}
        order = [kinds[call["path"].rpartition("/")[2]] for call in await system.calls(method="DELETE")]
        assert len(order) == len(kinds) == RESOURCE_COUNT
        assert all(order.index(kind) < order.index(used) for kind in USES for used in USES[kind]), order
