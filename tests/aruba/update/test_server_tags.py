"""Tests that an edit changes a server's tags in place, and that tags from the console are kept."""

from __future__ import annotations

import asyncio

from tests.support import console
from tests.support.checks import owner_tags
from tests.support.resizing import SERVER, running_server, until_server_has_reason
from tests.support.system import System


async def tags_in_cloud(system: System) -> set[str]:
    await until_server_has_reason(system)
    stored = await console.stored_resource(system, *SERVER)
    assert len(owner_tags(stored)) == 1
    return set(stored["tags"]) - owner_tags(stored)


async def test_an_edit_adds_and_removes_only_the_tags_of_the_spec() -> None:
    async with running_server({"ARUBA_LISTING_AGE": "20s"}) as (system, server_id):
        await system.patch(*SERVER, {"spec": {"tags": ["team-shop", "cost-4711"]}})
        assert await tags_in_cloud(system) == {"team-shop", "cost-4711"}
        await console.set_in_cloud(system, "CloudServer", "tags", ["team-shop", "cost-4711", "from-console"])
        since = await console.last_call_number(system)
        await asyncio.sleep(90)
        assert await system.writes(since) == []
        await system.patch(*SERVER, {"spec": {"tags": ["team-shop", "cost-4712"]}})
        assert await tags_in_cloud(system) == {"team-shop", "cost-4712", "from-console"}
        await system.patch(*SERVER, {"spec": {"tags": []}})
        assert await tags_in_cloud(system) == {"from-console"}
        assert [call["method"] for call in await system.writes(since)] == ["PATCH", "PATCH"]
        assert (await system.status(*SERVER))["resourceID"] == server_id
