"""The operator leaves no dangerous default to the cloud (api §8.10).

In these tests the simulated cloud takes an omitted flag for true (quirk `unsafeDefaults`).
"""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.system import running_system


async def test_a_new_network_is_neither_the_default_nor_filled_by_the_platform() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        found = {kind: await system.resources(kind) for kind in ("VPC", "Subnet", "SecurityGroup", "SecurityRule")}
        assert {kind: len(rows) for kind, rows in found.items()} == {
            "VPC": 1,
            "Subnet": 1,
            "SecurityGroup": 1,
            "SecurityRule": 0,
        }
        for row in (row for rows in found.values() for row in rows):
            one = system.simulator.world.store.find(row["id"])
            assert one is not None
            assert one.properties["default"] is False


@pytest.mark.quick
async def test_the_boot_volume_stays_when_its_server_is_deleted() -> None:
    """It has an object of its own, with its own policies."""
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        before = [row["id"] for row in await system.resources("BlockStorage")]
        await system.delete("CloudServer", "shop")
        await system.until(lambda: kinds.is_subject_gone(system, "CloudServer"))
        assert [row["id"] for row in await system.resources("BlockStorage")] == before
        assert {row["state"] for row in await system.resources("BlockStorage")} == {"NotUsed"}
