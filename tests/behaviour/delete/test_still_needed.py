"""Resources that another server uses are not requested, and the object waits for them."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date, spare_objects
from tests.support.manifests import ref
from tests.support.system import System, running_system
from tests.support.types import Object

SECOND = "second-server"
KINDS = {
    "elasticIPReference": "ElasticIP",
    "bootVolumeReference": "BlockStorage",
    "dataVolumeReferences": "BlockStorage",
}
"""References to resources that only one server can use, with their kinds."""


def contested(field: str) -> str:
    """Returns the name of the object that both servers refer to."""
    return "shop" if field == "bootVolumeReference" else "next"


def servers(field: str) -> tuple[Object, Object]:
    """Returns two servers that refer to the same object and share nothing else."""
    first = kinds.subject("CloudServer")
    first["spec"].pop("elasticIPReference")
    second = deepcopy(first)
    second["metadata"]["name"] = SECOND
    second["spec"]["bootVolumeReference"] = ref("second-boot")
    for server in (first, second):
        server["spec"][field] = wish(field)
    return first, second


def wish(field: str) -> Any:
    return [ref("next")] if field == "dataVolumeReferences" else ref(contested(field))


def everything(field: str) -> list[Object]:
    """Returns everything that both servers refer to."""
    boot = kinds.subject("BlockStorage")
    boot["metadata"]["name"] = "second-boot"
    more = [] if field == "bootVolumeReference" else spare_objects("CloudServer", field)
    return [*kinds.prerequisites("CloudServer"), boot, *more]


async def first_has_it(system: System, field: str) -> tuple[Object, str]:
    """Creates everything but the second server. Returns the second server and the ID of the first."""
    first, second = servers(field)
    await system.apply(*everything(field), first)
    await system.until(system.all_active)
    return second, str((await system.status("CloudServer", "shop"))["resourceID"])


async def ready_reason(system: System, name: str) -> str:
    return str(condition(await system.get("CloudServer", name) or {}, "Ready").get("reason"))


async def in_use(system: System, name: str) -> bool:
    return await ready_reason(system, name) == "DependencyInUse"


async def says_who(system: System, field: str, holder: str) -> None:
    """Checks that the object shows `DependencyInUse` and names the other server, and that nobody must act."""
    await system.until(lambda: in_use(system, SECOND), within=20)
    await asyncio.sleep(100)
    shown = await system.get("CloudServer", SECOND) or {}
    stalled = condition(shown, "Stalled")["status"]
    assert (condition(shown, "Ready")["status"], await ready_reason(system, SECOND), stalled) == (
        "False",
        "DependencyInUse",
        "False",
    )
    told = f"{KINDS[field]} default/{contested(field)} is in use by cloudServers 'shop' ({holder})"
    assert told in shown["status"]["message"]


async def freed(system: System, field: str) -> bool:
    resource = (await system.status(KINDS[field], contested(field)))["resourceID"]
    return {row["id"]: row["state"] for row in await system.resources(KINDS[field])}[resource] == "NotUsed"


async def called(system: System, since: int) -> bool:
    return any(row["method"] == "POST" for row in await system.writes(since))


async def second_is_up(system: System) -> bool:
    return condition(await system.get("CloudServer", SECOND) or {}, "Ready").get("status") == "True"


async def continues_when_free(system: System, field: str, since: int) -> None:
    """Checks that the operator sends one successful call within half a minute after the resource is free."""
    await system.until(lambda: freed(system, field), within=60, every=0.1)
    await system.until(lambda: called(system, since), within=30)
    await system.until(lambda: second_is_up(system), within=30)
    assert [row["status"] // 100 for row in await system.writes(since) if row["method"] == "POST"] == [2]


@pytest.mark.parametrize("field", sorted(KINDS))
@pytest.mark.field_case(45)
async def test_another_server_uses_the_referenced_resource(field: str) -> None:
    """The message names the other server and no call is sent. When that server is gone, the second continues.

    Data volumes are attached to an existing server.
    """
    async with running_system() as system:
        second, holder = await first_has_it(system, field)
        await asyncio.sleep(20)
        if field == "dataVolumeReferences":
            bare = deepcopy(second)
            bare["spec"].pop(field)
            await system.apply(bare)
            await system.until(system.all_active)
            since = await last_call_number(system)
            await system.patch("CloudServer", SECOND, {"spec": {field: second["spec"][field]}})
        else:
            since = await last_call_number(system)
            await system.apply(second)
        await says_who(system, field, holder)
        assert await system.writes(since) == []
        await system.delete("CloudServer", "shop")
        await continues_when_free(system, field, since)


@pytest.mark.field_case(45)
async def test_another_server_uses_the_data_volume_of_a_new_server() -> None:
    """The server is created and shows `WaitingCondition` until the volume is free."""
    field = "dataVolumeReferences"
    async with running_system() as system:
        second, holder = await first_has_it(system, field)
        await asyncio.sleep(20)
        await system.apply(second)
        await says_who(system, field, holder)
        assert (await system.status("CloudServer", SECOND))["phase"] == "WaitingCondition"
        since = await last_call_number(system)
        await system.delete("CloudServer", "shop")
        await continues_when_free(system, field, since)


@pytest.mark.field_case(45)
async def test_another_server_uses_the_elastic_ip_that_an_edit_adds() -> None:
    """The operator sends no request. When an edit of the first server releases the address, the second gets it."""
    field = "elasticIPReference"
    async with running_system() as system:
        second, holder = await first_has_it(system, field)
        second["spec"].pop(field)
        await system.apply(second)
        await system.until(system.all_active)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await system.patch("CloudServer", SECOND, {"spec": {field: ref("next")}})
        await says_who(system, field, holder)
        assert await system.writes(since) == []
        await system.patch("CloudServer", "shop", {"spec": {field: None}})
        await system.until(lambda: called(system, since), within=5)
        await continues_when_free(system, field, await last_call_number(system))
        assert await is_up_to_date(system, "CloudServer")


@pytest.mark.field_case(45)
async def test_two_new_servers_want_one_elastic_ip() -> None:
    """The cloud gives it to one of them. The other names the holder and does not repeat the request."""
    async with running_system() as system:
        first, second = servers("elasticIPReference")
        await system.apply(*everything("elasticIPReference"))
        await system.until(system.all_active)
        await system.apply(first, second)
        await asyncio.sleep(120)
        reasons = {await ready_reason(system, "shop"), await ready_reason(system, SECOND)}
        assert reasons == {"Available", "DependencyInUse"}
        refused = [row for row in await system.calls(method="POST", path="/cloudServers") if row["status"] >= 400]
        assert len(refused) <= 1
        [holder] = [name for name in ("shop", SECOND) if await ready_reason(system, name) == "Available"]
        await system.delete("CloudServer", holder)
        await system.until(lambda: left_alone(system), within=60)


async def left_alone(system: System) -> bool:
    return len(await system.list("CloudServer")) == 1 and await system.all_active()
