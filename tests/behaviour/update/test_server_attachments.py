"""Resources attached to a server, and changes to them in the console."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, is_settled
from tests.support.console import change_attachments, last_call_number
from tests.support.edits import ACTIONS, as_list, cloud_value, initial_value, referenced_uris, spare_objects
from tests.support.manifests import TARGETS, ref
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

SOON = {"ARUBA_LISTING_AGE": "10s"}
SERVER = "CloudServer"
ATTACHED = sorted(ACTIONS)
POLICY = "arubacloud.com/drift-policy"


async def up(system: System, field: str, annotations: dict[str, str] | None = None) -> str:
    """Creates a server with two entries in the list, if the field is one. Returns its resource ID."""
    server = kinds.subject(SERVER)
    if field in ("subnetReferences", "securityGroupReferences"):
        server["spec"][field] = [ref("shop"), ref("next")]
    if field == "dataVolumeReferences":
        server["spec"][field] = [ref("next"), ref("third")]
    server["metadata"]["annotations"] = annotations or {}
    await system.apply(*kinds.prerequisites(SERVER), *spare_objects(SERVER, field), server)
    await system.until(system.all_active)
    return str((await system.status(SERVER, "shop"))["resourceID"])


def victim(field: str) -> str:
    """Returns the name of the object whose resource is detached."""
    return "shop" if field == "elasticIPReference" else "next"


async def shown(system: System) -> Object:
    return await system.get(SERVER, "shop") or {}


async def ready(system: System) -> tuple[str, str]:
    found = condition(await shown(system), "Ready")
    return found["status"], found["reason"]


async def events(system: System, reason: str) -> list[Object]:
    """Returns the server's Events with this reason."""
    return [
        event
        for event in await system.events()
        if event["reason"] == reason and event["involvedObject"]["kind"] == SERVER
    ]


async def has_all(system: System, server: str, field: str) -> bool:
    wanted = (await shown(system))["spec"][field]
    return cloud_value(system, SERVER, server, field) == await referenced_uris(system, field, wanted)


@pytest.mark.parametrize("field", ATTACHED)
@pytest.mark.field_case(64)
async def test_a_detached_resource_is_attached_again(field: str) -> None:
    """One action attaches exactly what was detached in the console, and an Event reports it."""
    async with running_system(environ=SOON) as system:
        server = await up(system, field)
        [uri] = await referenced_uris(system, field, ref(victim(field)))
        await change_attachments(system, field, remove=(victim(field),))
        assert uri not in cloud_value(system, SERVER, server, field)
        since = await last_call_number(system)
        await system.until(lambda: has_all(system, server, field), within=20)
        await system.until(lambda: _settled(system), within=20)
        await asyncio.sleep(30)
        [call] = await system.writes(since)
        action = ACTIONS[field]
        assert (call["path"].rsplit("/", 2)[1:], call["status"]) == ([server, action.name], 202)
        assert call["requestBody"] == {action.add: [{"uri": uri}], action.remove: []}
        [event] = await events(system, "DriftCorrected")
        assert (event["type"], f"spec.{field}" in event["message"]) == ("Warning", True)


async def _settled(system: System) -> bool:
    return is_settled(await shown(system))


@pytest.mark.parametrize("field", ATTACHED)
@pytest.mark.field_case(64)
async def test_a_detached_resource_is_only_reported(field: str) -> None:
    """With `drift-policy: report` the message has the field and both values, and nothing is sent. Edits still apply."""
    async with running_system(environ=SOON) as system:
        server = await up(system, field, {POLICY: "report"})
        await change_attachments(system, field, remove=(victim(field),))
        since = await last_call_number(system)
        await system.until(lambda: _drifted(system), within=20)
        await asyncio.sleep(30)
        item = await shown(system)
        assert (item["status"]["phase"], *(await ready(system))) == ("Active", "False", "Drifted")
        wanted, has = await sides(system, server, field)
        assert f"spec.{field} is {wanted}, the cloud has {has}" in item["status"]["message"]
        assert f"{POLICY} is report" in item["status"]["message"]
        assert await system.writes(since) == []
        assert len(await events(system, "Drifted")) == 1
        left = [entry for entry in as_list(item["spec"][field]) if entry["name"] != victim(field)]
        value = left if isinstance(item["spec"][field], list) else None
        await system.patch(SERVER, "shop", {"spec": {field: value}})
        await system.until(lambda: _settled(system), within=20)
        assert await system.writes(since) == []


async def _drifted(system: System) -> bool:
    return (await ready(system))[1] == "Drifted"


async def sides(system: System, server: str, field: str) -> tuple[str, str]:
    """Returns the wanted and the actual IDs in the form of a message."""
    item = await shown(system)
    wanted = sorted(uri.rpartition("/")[2] for uri in await referenced_uris(system, field, item["spec"][field]))
    has = sorted(uri.rpartition("/")[2] for uri in cloud_value(system, SERVER, server, field))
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


@pytest.mark.parametrize("field", ATTACHED)
@pytest.mark.field_case(64)
async def test_an_additional_resource_is_reported_and_stays(field: str) -> None:
    """The server stays Ready. The message and one Event name the resource. Edits of the spec do not detach it."""
    extra, edited, value = EXTRA[field]
    async with running_system(environ=SOON) as system:
        group = kinds.subject("SecurityGroup")
        group["metadata"]["name"] = "also"
        await system.apply(*kinds.prerequisites(SERVER), group, *spare_objects(SERVER, field), lone(field))
        await system.until(system.all_active)
        server = str((await system.status(SERVER, "shop"))["resourceID"])
        [uri] = await referenced_uris(system, field, ref(extra))
        await change_attachments(system, field, add=(extra,))
        since = await last_call_number(system)
        await system.until(lambda: _message_has(system, uri), within=20)
        await asyncio.sleep(30)
        item = await shown(system)
        told = (
            f"The cloud also has {uri.rpartition('/')[2]} at spec.{field}, which the operator did not attach: add it "
        )
        told += "to the spec, or detach it in the cloud"
        message = item["status"]["message"]
        assert message.startswith(told)
        assert (item["status"]["phase"], *(await ready(system))) == ("Active", "True", "Available")
        assert [(event["type"], event["message"]) for event in await events(system, "Noticed")] == [
            ("Warning", message)
        ]
        assert await system.writes(since) == []
        await system.patch(SERVER, "shop", {"spec": {edited: value}})
        await system.until(lambda: _applied(system, edited, server, value), within=20)
        await asyncio.sleep(30)
        [call] = await system.writes(since)
        before = [] if edited == "dataVolumeReferences" else initial_value(SERVER, edited)
        new = sorted(
            set(await referenced_uris(system, edited, value)) - set(await referenced_uris(system, edited, before))
        )
        assert call["requestBody"] == {
            ACTIONS[edited].add: [{"uri": entry} for entry in new],
            ACTIONS[edited].remove: [],
        }
        assert uri in cloud_value(system, SERVER, server, field)
        await change_attachments(system, field, remove=(extra,))
        since = await last_call_number(system)
        await system.until(lambda: _message_is(system, ""), within=20)
        assert (*(await ready(system)), await system.writes(since)) == ("True", "Available", [])


async def _message_has(system: System, uri: str) -> bool:
    return uri.rpartition("/")[2] in (await shown(system))["status"].get("message", "")


async def _message_is(system: System, text: str) -> bool:
    return (await shown(system))["status"].get("message", "") == text


async def _applied(system: System, field: str, server: str, value: Any) -> bool:
    return set(await referenced_uris(system, field, value)) <= set(cloud_value(system, SERVER, server, field))


@pytest.mark.quick
@pytest.mark.field_case(64)
async def test_an_additional_volume_survives_the_deletion_of_the_server() -> None:
    """A volume that was attached in the console still exists and is free afterwards."""
    async with running_system(environ=SOON) as system:
        await system.apply(*kinds.prerequisites(SERVER), *spare_objects(SERVER, "dataVolumeReferences"), lone(""))
        await system.until(system.all_active)
        await change_attachments(system, "dataVolumeReferences", add=("next",))
        await system.delete(SERVER, "shop")
        await system.until(lambda: _gone(system), within=60)
        volume = (await system.status("BlockStorage", "next"))["resourceID"]
        assert {row["id"]: row["state"] for row in await system.resources(TARGETS["dataVolumeReferences"])}[
            volume
        ] == "NotUsed"


async def _gone(system: System) -> bool:
    return await system.get(SERVER, "shop") is None
