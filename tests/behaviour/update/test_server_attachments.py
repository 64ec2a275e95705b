"""Resources attached to a server, and changes to them in the console (cases 64)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, settled
from tests.support.console import last_call, move
from tests.support.edits import ACTIONS, as_list, cloud_has, present, spares, uris
from tests.support.house import House
from tests.support.manifests import TARGETS, ref
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
SOON = {"ARUBA_LISTING_AGE": "10s"}
SERVER = "CloudServer"
ATTACHED = sorted(ACTIONS)
POLICY = "arubacloud.com/drift-policy"


async def up(house: House, field: str, annotations: dict[str, str] | None = None) -> str:
    """Creates a server with two entries in the list, if the field is one. Returns its resource ID."""
    server = kinds.subject(SERVER)
    if field in ("subnetReferences", "securityGroupReferences"):
        server["spec"][field] = [ref("shop"), ref("next")]
    if field == "dataVolumeReferences":
        server["spec"][field] = [ref("next"), ref("third")]
    server["metadata"]["annotations"] = annotations or {}
    await house.apply(*kinds.needs(SERVER), *spares(SERVER, field), server)
    await house.until(house.all_active)
    return str((await house.status(SERVER, "shop"))["resourceID"])


def victim(field: str) -> str:
    """Returns the name of the object whose resource is detached."""
    return "shop" if field == "elasticIPReference" else "next"


async def shown(house: House) -> Object:
    return await house.get(SERVER, "shop") or {}


async def ready(house: House) -> tuple[str, str]:
    found = condition(await shown(house), "Ready")
    return found["status"], found["reason"]


async def events(house: House, reason: str) -> list[Object]:
    """Returns the server's Events with this reason."""
    return [
        event
        for event in await house.events()
        if event["reason"] == reason and event["involvedObject"]["kind"] == SERVER
    ]


async def has_all(house: House, server: str, field: str) -> bool:
    wanted = (await shown(house))["spec"][field]
    return cloud_has(house, SERVER, server, field) == await uris(house, field, wanted)


@pytest.mark.sweep
@pytest.mark.parametrize("field", ATTACHED)
async def test_case_64_a_detached_resource_is_attached_again(field: str) -> None:
    """One action attaches exactly what was detached in the console, and an Event reports it."""
    async with running_house(environ=SOON) as house:
        server = await up(house, field)
        [uri] = await uris(house, field, ref(victim(field)))
        await move(house, field, remove=(victim(field),))
        assert uri not in cloud_has(house, SERVER, server, field)
        since = await last_call(house)
        await house.until(lambda: has_all(house, server, field), within=20)
        await house.until(lambda: _settled(house), within=20)
        await asyncio.sleep(30)
        [call] = await house.writes(since)
        action = ACTIONS[field]
        assert (call["path"].rsplit("/", 2)[1:], call["status"]) == ([server, action.name], 202)
        assert call["requestBody"] == {action.add: [{"uri": uri}], action.remove: []}
        [event] = await events(house, "DriftCorrected")
        assert (event["type"], f"spec.{field}" in event["message"]) == ("Warning", True)


async def _settled(house: House) -> bool:
    return settled(await shown(house))


@pytest.mark.sweep
@pytest.mark.parametrize("field", ATTACHED)
async def test_case_64_a_detached_resource_is_only_reported(field: str) -> None:
    """With `drift-policy: report` the message has the field and both values, and nothing is sent. Edits still apply."""
    async with running_house(environ=SOON) as house:
        server = await up(house, field, {POLICY: "report"})
        await move(house, field, remove=(victim(field),))
        since = await last_call(house)
        await house.until(lambda: _drifted(house), within=20)
        await asyncio.sleep(30)
        item = await shown(house)
        assert (item["status"]["phase"], *(await ready(house))) == ("Active", "False", "Drifted")
        wanted, has = await sides(house, server, field)
        assert f"spec.{field} is {wanted}, the cloud has {has}" in item["status"]["message"]
        assert f"{POLICY} is report" in item["status"]["message"]
        assert await house.writes(since) == []
        assert len(await events(house, "Drifted")) == 1
        left = [one for one in as_list(item["spec"][field]) if one["name"] != victim(field)]
        value = left if isinstance(item["spec"][field], list) else None
        await house.patch(SERVER, "shop", {"spec": {field: value}})
        await house.until(lambda: _settled(house), within=20)
        assert await house.writes(since) == []


async def _drifted(house: House) -> bool:
    return (await ready(house))[1] == "Drifted"


async def sides(house: House, server: str, field: str) -> tuple[str, str]:
    """Returns the wanted and the actual IDs in the form of a message."""
    item = await shown(house)
    wanted = sorted(uri.rpartition("/")[2] for uri in await uris(house, field, item["spec"][field]))
    has = sorted(uri.rpartition("/")[2] for uri in cloud_has(house, SERVER, server, field))
    many = isinstance(item["spec"][field], list)
    return (f"[{', '.join(wanted)}]", f"[{', '.join(has)}]") if many else (wanted[0], has[0] if has else "none")


def lone(field: str) -> Object:
    """Returns a server without an elastic IP."""
    server = kinds.subject(SERVER)
    server["spec"].pop("elasticIPReference")
    return server


EXTRA = {
    "subnetReferences": ("next", "securityGroupReferences", [ref("shop"), ref("also")]),
    "securityGroupReferences": ("next", "securityGroupReferences", [ref("shop"), ref("also")]),
    "elasticIPReference": ("next", "securityGroupReferences", [ref("shop"), ref("also")]),
    "dataVolumeReferences": ("next", "dataVolumeReferences", [ref("third")]),
}
"""What is attached in the console, and an edit that must not detach it."""


@pytest.mark.sweep
@pytest.mark.parametrize("field", ATTACHED)
async def test_case_64_an_additional_resource_is_reported_and_stays(field: str) -> None:
    """The server stays Ready. The message and one Event name the resource. Edits of the spec do not detach it."""
    extra, edited, value = EXTRA[field]
    async with running_house(environ=SOON) as house:
        group = kinds.subject("SecurityGroup")
        group["metadata"]["name"] = "also"
        await house.apply(*kinds.needs(SERVER), group, *spares(SERVER, field), lone(field))
        await house.until(house.all_active)
        server = str((await house.status(SERVER, "shop"))["resourceID"])
        [uri] = await uris(house, field, ref(extra))
        await move(house, field, add=(extra,))
        since = await last_call(house)
        await house.until(lambda: _message_has(house, uri), within=20)
        await asyncio.sleep(30)
        item = await shown(house)
        told = (
            f"The cloud also has {uri.rpartition('/')[2]} at spec.{field}, which the operator did not attach: add it "
        )
        told += "to the spec, or detach it in the cloud"
        message = item["status"]["message"]
        assert message.startswith(told)
        assert (item["status"]["phase"], *(await ready(house))) == ("Active", "True", "Available")
        assert [(event["type"], event["message"]) for event in await events(house, "Noticed")] == [("Warning", message)]
        assert await house.writes(since) == []
        await house.patch(SERVER, "shop", {"spec": {edited: value}})
        await house.until(lambda: _applied(house, edited, server, value), within=20)
        await asyncio.sleep(30)
        [call] = await house.writes(since)
        before = [] if edited == "dataVolumeReferences" else present(SERVER, edited)
        new = sorted(set(await uris(house, edited, value)) - set(await uris(house, edited, before)))
        assert call["requestBody"] == {ACTIONS[edited].add: [{"uri": one} for one in new], ACTIONS[edited].remove: []}
        assert uri in cloud_has(house, SERVER, server, field)
        await move(house, field, remove=(extra,))
        since = await last_call(house)
        await house.until(lambda: _message_is(house, ""), within=20)
        assert (*(await ready(house)), await house.writes(since)) == ("True", "Available", [])


async def _message_has(house: House, uri: str) -> bool:
    return uri.rpartition("/")[2] in (await shown(house))["status"].get("message", "")


async def _message_is(house: House, text: str) -> bool:
    return (await shown(house))["status"].get("message", "") == text


async def _applied(house: House, field: str, server: str, value: Any) -> bool:
    return set(await uris(house, field, value)) <= set(cloud_has(house, SERVER, server, field))


async def test_case_64_an_additional_volume_survives_the_deletion_of_the_server() -> None:
    """A volume that was attached in the console still exists and is free afterwards."""
    async with running_house(environ=SOON) as house:
        await house.apply(*kinds.needs(SERVER), *spares(SERVER, "dataVolumeReferences"), lone(""))
        await house.until(house.all_active)
        await move(house, "dataVolumeReferences", add=("next",))
        await house.delete(SERVER, "shop")
        await house.until(lambda: _gone(house), within=60)
        volume = (await house.status("BlockStorage", "next"))["resourceID"]
        assert {row["id"]: row["state"] for row in await house.resources(TARGETS["dataVolumeReferences"])}[
            volume
        ] == "NotUsed"


async def _gone(house: House) -> bool:
    return await house.get(SERVER, "shop") is None
