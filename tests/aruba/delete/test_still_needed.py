"""Tests that a server does not request a volume or address that another server uses, and waits for it instead."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.aruba.delete.first_server import (
    SECOND_SERVER,
    competing_servers,
    contested_name,
    create_first_server,
    referenced_objects,
)
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.manifests import ref
from tests.support.system import System, running_system

pytestmark = pytest.mark.field_case(45)

KIND_BY_FIELD = {
    "elasticIPReference": "ElasticIP",
    "bootVolumeReference": "BlockStorage",
    "dataVolumeReferences": "BlockStorage",
}
"""References to resources that only one server can use, with their kinds."""


async def ready_reason(system: System, name: str) -> str:
    return str(condition(await system.get("CloudServer", name) or {}, "Ready").get("reason"))


async def assert_waits_for_first_server(system: System, field: str, holder_id: str) -> None:
    """Checks that the second server has the reason `DependencyInUse`, names the first one, and is not Stalled."""
    await system.until_reason("CloudServer", SECOND_SERVER, "DependencyInUse", within=20)
    await asyncio.sleep(40)
    item = await system.get("CloudServer", SECOND_SERVER) or {}
    ready, stalled = condition(item, "Ready"), condition(item, "Stalled")
    assert (ready["status"], ready["reason"], stalled["status"]) == ("False", "DependencyInUse", "False")
    expected = f"{KIND_BY_FIELD[field]} default/{contested_name(field)} is in use by cloudServers 'shop' ({holder_id})"
    assert expected in whole_message(item["status"])


async def is_resource_free(system: System, field: str) -> bool:
    resource = (await system.status(KIND_BY_FIELD[field], contested_name(field)))["resourceID"]
    return {row["id"]: row["state"] for row in await system.resources(KIND_BY_FIELD[field])}[resource] == "NotUsed"


async def is_second_ready(system: System) -> bool:
    return condition(await system.get("CloudServer", SECOND_SERVER) or {}, "Ready").get("status") == "True"


async def assert_continues_when_free(system: System, field: str, since: int) -> None:
    """Checks that the operator sends one successful call within half a minute after the resource is free."""
    await system.until(lambda: is_resource_free(system, field), within=60, every=0.1)
    await system.until(lambda: system.calls(since, method="POST"), within=30)
    await system.until(lambda: is_second_ready(system), within=30)
    assert [row["status"] // 100 for row in await system.writes(since) if row["method"] == "POST"] == [2]  # one 2xx


@pytest.mark.sample(2)
@pytest.mark.parametrize("field", sorted(KIND_BY_FIELD))
async def test_a_server_waits_for_a_resource_that_another_server_uses(field: str) -> None:
    """The message names the other server and no call is sent. When that server is gone, the second continues.

    For a data volume, the second server is created first, and an edit then adds the reference.
    """
    async with running_system() as system:
        second, holder_id = await create_first_server(system, field)
        await asyncio.sleep(20)
        if field == "dataVolumeReferences":
            without_volume = deepcopy(second)
            without_volume["spec"].pop(field)
            await system.apply_until_active(without_volume)
            since = await last_call_number(system)
            await system.patch("CloudServer", SECOND_SERVER, {"spec": {field: second["spec"][field]}})
        else:
            since = await last_call_number(system)
            await system.apply(second)
        await assert_waits_for_first_server(system, field, holder_id)
        assert await system.writes(since) == []
        await system.delete("CloudServer", "shop")
        await assert_continues_when_free(system, field, since)


async def test_a_new_server_waits_for_a_data_volume_that_another_server_uses() -> None:
    """The server is created and has the phase `WaitingCondition` until the volume is free."""
    field = "dataVolumeReferences"
    async with running_system() as system:
        second, holder_id = await create_first_server(system, field)
        await asyncio.sleep(20)
        await system.apply(second)
        await assert_waits_for_first_server(system, field, holder_id)
        assert (await system.status("CloudServer", SECOND_SERVER))["phase"] == "WaitingCondition"
        since = await last_call_number(system)
        await system.delete("CloudServer", "shop")
        await assert_continues_when_free(system, field, since)


async def test_an_edit_waits_for_an_elastic_ip_that_another_server_uses() -> None:
    """The operator sends no request. When an edit of the first server releases the address, the second gets it."""
    field = "elasticIPReference"
    async with running_system() as system:
        second, holder_id = await create_first_server(system, field)
        second["spec"].pop(field)
        await system.apply_until_active(second)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await system.patch("CloudServer", SECOND_SERVER, {"spec": {field: ref("next")}})
        await assert_waits_for_first_server(system, field, holder_id)
        assert await system.writes(since) == []
        await system.patch("CloudServer", "shop", {"spec": {field: None}})
        await system.until(lambda: system.calls(since, method="POST"), within=5)
        await assert_continues_when_free(system, field, await last_call_number(system))
        assert await is_up_to_date(system, "CloudServer")


async def test_only_one_of_two_new_servers_gets_an_elastic_ip_that_both_want() -> None:
    """The cloud gives it to one of them. The other names the holder and does not repeat the request."""
    async with running_system() as system:
        first, second = competing_servers("elasticIPReference")
        await system.apply_until_active(*referenced_objects("elasticIPReference"))
        await system.apply(first, second)
        await asyncio.sleep(120)
        reasons = {await ready_reason(system, "shop"), await ready_reason(system, SECOND_SERVER)}
        assert reasons == {"Available", "DependencyInUse"}
        refused = [row for row in await system.calls(method="POST", path="/cloudServers") if row["status"] >= 400]
        assert len(refused) <= 1
        [holder] = [name for name in ("shop", SECOND_SERVER) if await ready_reason(system, name) == "Available"]
        await system.delete("CloudServer", holder)
        await system.until(lambda: is_one_server_left_and_active(system), within=60)


async def is_one_server_left_and_active(system: System) -> bool:
    return len(await system.list("CloudServer")) == 1 and await system.all_active()
