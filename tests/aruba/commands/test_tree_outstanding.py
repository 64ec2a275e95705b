"""`tree` does not present a value that the cloud does not have as a fact."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.support.component.cloud_objects import NETWORK, dbaas, running_both_operators
from tests.support.component.commands import Commands


@pytest.mark.parametrize(("flavor", "is_suspended"), [("DBO9A99", False), ("DBO2A4", True)])
async def test_a_refused_or_suspended_flavor_is_not_billable(flavor, is_suspended):
    async with running_both_operators() as platform:
        run = Commands(platform.user)
        await platform.user.apply(*NETWORK, dbaas())
        await asyncio.sleep(900)
        if is_suspended:
            await run("aruba suspend dbaas/shop")
        assert "1 database server (1 DBO1A2" in await run("aruba tree")

        await platform.user.apply(dbaas(flavor=flavor))
        await asyncio.sleep(60)
        assert "1 database server (1 of unknown flavor" in await run("aruba tree")
        objects = json.loads(await run("aruba tree -o json"))["objects"]
        assert [obj["facts"].get("mayDiffer") for obj in objects if obj["kind"] == "DBaaS"] == ["flavorName"]

        await platform.user.apply(dbaas())
        await run("aruba resume dbaas/shop")
        await asyncio.sleep(60)
        assert "1 database server (1 DBO1A2" in await run("aruba tree")
