"""Resources that another server uses are not requested, and the object waits for them (cases 45)."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.edits import spares, up_to_date
from tests.support.house import House
from tests.support.manifests import ref
from tests.support.running_house import running_house

Object = dict[str, Any]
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
    more = [] if field == "bootVolumeReference" else spares("CloudServer", field)
    return [*kinds.needs("CloudServer"), boot, *more]


async def first_has_it(house: House, field: str) -> tuple[Object, str]:
    """Creates everything but the second server. Returns the second server and the ID of the first."""
    first, second = servers(field)
    await house.apply(*everything(field), first)
    await house.until(house.all_active)
    return second, str((await house.status("CloudServer", "shop"))["resourceID"])


async def ready_reason(house: House, name: str) -> str:
    return str(condition(await house.get("CloudServer", name) or {}, "Ready").get("reason"))


async def in_use(house: House, name: str) -> bool:
    return await ready_reason(house, name) == "DependencyInUse"


async def says_who(house: House, field: str, holder: str) -> None:
    """Checks that the object shows `DependencyInUse` and names the other server, and that nobody must act."""
    await house.until(lambda: in_use(house, SECOND), within=20)
    await asyncio.sleep(100)
    shown = await house.get("CloudServer", SECOND) or {}
    stalled = condition(shown, "Stalled")["status"]
    assert (condition(shown, "Ready")["status"], await ready_reason(house, SECOND), stalled) == (
        "False",
        "DependencyInUse",
        "False",
    )
    told = f"{KINDS[field]} default/{contested(field)} is in use by cloudServers 'shop' ({holder})"
    assert told in shown["status"]["message"]


async def freed(house: House, field: str) -> bool:
    resource = (await house.status(KINDS[field], contested(field)))["resourceID"]
    return {row["id"]: row["state"] for row in await house.resources(KINDS[field])}[resource] == "NotUsed"


async def called(house: House, since: int) -> bool:
    return any(row["method"] == "POST" for row in await house.writes(since))


async def second_is_up(house: House) -> bool:
    return condition(await house.get("CloudServer", SECOND) or {}, "Ready").get("status") == "True"


async def continues_when_free(house: House, field: str, since: int) -> None:
    """Checks that the operator sends one successful call within half a minute after the resource is free."""
    await house.until(lambda: freed(house, field), within=60, every=0.1)
    await house.until(lambda: called(house, since), within=30)
    await house.until(lambda: second_is_up(house), within=30)
    assert [row["status"] // 100 for row in await house.writes(since) if row["method"] == "POST"] == [2]


@pytest.mark.sweep
@pytest.mark.parametrize("field", sorted(KINDS))
async def test_case_45_another_server_uses_the_referenced_resource(field: str) -> None:
    """The message names the other server and no call is sent. When that server is gone, the second continues.

    Data volumes are attached to an existing server.
    """
    async with running_house() as house:
        second, holder = await first_has_it(house, field)
        await asyncio.sleep(20)
        if field == "dataVolumeReferences":
            bare = deepcopy(second)
            bare["spec"].pop(field)
            await house.apply(bare)
            await house.until(house.all_active)
            since = await last_call(house)
            await house.patch("CloudServer", SECOND, {"spec": {field: second["spec"][field]}})
        else:
            since = await last_call(house)
            await house.apply(second)
        await says_who(house, field, holder)
        assert await house.writes(since) == []
        await house.delete("CloudServer", "shop")
        await continues_when_free(house, field, since)


async def test_case_45_another_server_uses_the_data_volume_of_a_new_server() -> None:
    """The server is created and shows `WaitingCondition` until the volume is free."""
    field = "dataVolumeReferences"
    async with running_house() as house:
        second, holder = await first_has_it(house, field)
        await asyncio.sleep(20)
        await house.apply(second)
        await says_who(house, field, holder)
        assert (await house.status("CloudServer", SECOND))["phase"] == "WaitingCondition"
        since = await last_call(house)
        await house.delete("CloudServer", "shop")
        await continues_when_free(house, field, since)


async def test_case_45_another_server_uses_the_elastic_ip_that_an_edit_adds() -> None:
    """The operator sends no request. When an edit of the first server releases the address, the second gets it."""
    field = "elasticIPReference"
    async with running_house() as house:
        second, holder = await first_has_it(house, field)
        second["spec"].pop(field)
        await house.apply(second)
        await house.until(house.all_active)
        await asyncio.sleep(20)
        since = await last_call(house)
        await house.patch("CloudServer", SECOND, {"spec": {field: ref("next")}})
        await says_who(house, field, holder)
        assert await house.writes(since) == []
        await house.patch("CloudServer", "shop", {"spec": {field: None}})
        await house.until(lambda: called(house, since), within=5)
        await continues_when_free(house, field, await last_call(house))
        assert await up_to_date(house, "CloudServer")


async def test_case_45_two_new_servers_want_one_elastic_ip() -> None:
    """The cloud gives it to one of them. The other names the holder and does not repeat the request."""
    async with running_house() as house:
        first, second = servers("elasticIPReference")
        await house.apply(*everything("elasticIPReference"))
        await house.until(house.all_active)
        await house.apply(first, second)
        await asyncio.sleep(120)
        reasons = {await ready_reason(house, "shop"), await ready_reason(house, SECOND)}
        assert reasons == {"Available", "DependencyInUse"}
        refused = [row for row in await house.calls(method="POST", path="/cloudServers") if row["status"] >= 400]
        assert len(refused) <= 1
        [holder] = [name for name in ("shop", SECOND) if await ready_reason(house, name) == "Available"]
        await house.delete("CloudServer", holder)
        await house.until(lambda: left_alone(house), within=60)


async def left_alone(house: House) -> bool:
    return len(await house.list("CloudServer")) == 1 and await house.all_active()
