"""A Basic subnet, for which the platform may choose another range than `spec.cidr` (api §8.3)."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support import kinds
from tests.support.adoption import with_resource_id
from tests.support.checks import condition
from tests.support.house import House
from tests.support.kinds import shown
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind("Subnet")

SOON = {"ARUBA_LISTING_AGE": "10s"}
CHOSEN = {"network": {"address": "192.168.0.0/24", "gateway": "192.168.0.1"}, "dhcp": {"enabled": True}}
"""The platform's choice in the simulated cloud."""


async def created(house: House, subnet: dict[str, Any]) -> None:
    await house.apply(subnet)
    await house.until(house.all_active)
    resource = (await shown(house, "Subnet"))["status"]["resourceID"]
    await house.admin("POST", f"resources/{resource}", {"properties": CHOSEN})


async def adopted(house: House, subnet: dict[str, Any]) -> None:
    vpc = (await house.status("VPC", "shop"))["resourceID"]
    project = (await house.status("Project", "shop"))["resourceID"]
    row = {"kind": "Subnet", "projectId": project, "parentId": vpc, "name": "shop", "properties": {"type": "Basic"}}
    made = await house.admin("POST", "resources", row)
    await house.apply(with_resource_id(subnet, made["id"], delete_policy="delete"))


@pytest.mark.parametrize("start", [created, adopted])
async def test_another_range_than_the_spec_asks_for_is_reported(start: Any) -> None:
    """The object stays Active, so that servers can use the subnet, and can be deleted."""
    async with running_house(environ=SOON) as house:
        subnet = await kinds.prepared(house, "Subnet")
        subnet["spec"]["type"] = "Basic"
        await start(house, subnet)
        await house.until(lambda: kinds.reason_is(house, "Subnet", "ChangeRefused"), within=30)
        item = await shown(house, "Subnet")
        assert (item["status"]["phase"], condition(item, "Ready")["status"]) == ("Active", "False")
        assert "spec.cidr is 192.168.1.0/24, the cloud has 192.168.0.0/24" in item["status"]["message"]
        await house.delete("Subnet", "shop")
        await house.until(lambda: kinds.absent(house, "Subnet"))
        assert await house.resources("Subnet") == []
