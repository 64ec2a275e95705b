"""The operator leaves no dangerous default to the cloud (docs/background/aruba-api.md, section 8.10).

In these tests the simulated cloud takes an omitted flag for true (quirk `unsafeDefaults`).
"""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.kinds import delete_subject
from tests.support.system import running_system


async def test_a_new_network_is_neither_the_default_nor_filled_by_the_platform() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        found = {kind: await system.resources(kind) for kind in ("VPC", "Subnet", "SecurityGroup", "SecurityRule")}
        assert [len(rows) for rows in found.values()] == [1, 1, 1, 0]
        for row in (row for rows in found.values() for row in rows):
            assert system.simulator.world.store.find(row["id"]).properties["default"] is False


@pytest.mark.quick
async def test_the_boot_volume_stays_when_its_server_is_deleted() -> None:
    """It has an object of its own, with its own policies."""
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        before = [row["id"] for row in await system.resources("BlockStorage")]
        await delete_subject(system, "CloudServer")
        assert [row["id"] for row in await system.resources("BlockStorage")] == before
        assert {row["state"] for row in await system.resources("BlockStorage")} == {"NotUsed"}
