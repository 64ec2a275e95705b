"""The operator leaves no dangerous default to the cloud: it sends every flag that the API declares (api §8.10).

In these tests the simulated cloud takes an omitted flag for true (quirk `unsafeDefaults`).
"""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.console import last_call
from tests.support.declared_flags import declared_flags
from tests.support.running_system import running_system

pytestmark = pytest.mark.every_kind

CHOSEN = {"BlockStorage": {"bootable"}}
"""Flags that a field of the spec sets."""


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_create_and_delete_contain_every_flag_that_the_api_declares(kind: str) -> None:
    async with running_system() as system:
        since = await last_call(system)
        await kinds.active(system, kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.absent(system, kind))
        posts = await kinds.posts(system, kind)
        ends = [call for call in await system.writes(since) if call["method"] == "DELETE"]
        assert (len(posts), len(ends)) == (1, 1)
        for call in (*posts, *ends):
            members, query = declared_flags(call["method"], call["path"])
            sent = (call["requestBody"] or {}).get("properties", {})
            assert {name: sent.get(name) for name in members - CHOSEN.get(kind, set())} == dict.fromkeys(
                members - CHOSEN.get(kind, set()), False
            )
            assert {name: call["query"].get(name) for name in query} == dict.fromkeys(query, "false")


async def test_a_new_network_is_neither_the_default_nor_filled_by_the_platform() -> None:
    async with running_system() as system:
        await kinds.active(system, "CloudServer")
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


async def test_the_boot_volume_stays_when_its_server_is_deleted() -> None:
    """It has an object of its own, with its own policies."""
    async with running_system() as system:
        await kinds.active(system, "CloudServer")
        before = [row["id"] for row in await system.resources("BlockStorage")]
        await system.delete("CloudServer", "shop")
        await system.until(lambda: kinds.absent(system, "CloudServer"))
        assert [row["id"] for row in await system.resources("BlockStorage")] == before
        assert {row["state"] for row in await system.resources("BlockStorage")} == {"NotUsed"}
