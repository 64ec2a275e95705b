"""A Basic subnet, for which the platform may choose another range than `spec.cidr` (api §8.3)."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support import kinds
from tests.support.adoption import with_resource_id
from tests.support.checks import condition
from tests.support.kinds import shown
from tests.support.running_system import running_system
from tests.support.system import System

pytestmark = pytest.mark.every_kind("Subnet")

SOON = {"ARUBA_LISTING_AGE": "10s"}
CHOSEN = {"network": {"address": "192.168.0.0/24", "gateway": "192.168.0.1"}, "dhcp": {"enabled": True}}
"""The platform's choice in the simulated cloud."""


async def created(system: System, subnet: dict[str, Any]) -> None:
    await system.apply(subnet)
    await system.until(system.all_active)
    resource = (await shown(system, "Subnet"))["status"]["resourceID"]
    await system.admin("POST", f"resources/{resource}", {"properties": CHOSEN})


async def adopted(system: System, subnet: dict[str, Any]) -> None:
    vpc = (await system.status("VPC", "shop"))["resourceID"]
    project = (await system.status("Project", "shop"))["resourceID"]
    row = {"kind": "Subnet", "projectId": project, "parentId": vpc, "name": "shop", "properties": {"type": "Basic"}}
    made = await system.admin("POST", "resources", row)
    await system.apply(with_resource_id(subnet, made["id"], delete_policy="delete"))


@pytest.mark.parametrize("start", [created, adopted])
async def test_another_range_than_the_spec_asks_for_is_reported(start: Any) -> None:
    """The object stays Active, so that servers can use the subnet, and can be deleted."""
    async with running_system(environ=SOON) as system:
        subnet = await kinds.prepared(system, "Subnet")
        subnet["spec"]["type"] = "Basic"
        await start(system, subnet)
        await system.until(lambda: kinds.reason_is(system, "Subnet", "ChangeRefused"), within=30)
        item = await shown(system, "Subnet")
        assert (item["status"]["phase"], condition(item, "Ready")["status"]) == ("Active", "False")
        assert "spec.cidr is 192.168.1.0/24, the cloud has 192.168.0.0/24" in item["status"]["message"]
        await system.delete("Subnet", "shop")
        await system.until(lambda: kinds.absent(system, "Subnet"))
        assert await system.resources("Subnet") == []
