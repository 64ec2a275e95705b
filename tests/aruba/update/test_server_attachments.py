"""Tests the resources that are attached to a server, and changes to them in the console."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.console import change_attachments, last_call_number
from tests.support.edits import (
    ACTION_BY_REFERENCE_FIELD,
    as_list,
    cloud_value,  # a field's value in the simulated cloud; for references, a sorted list
    initial_value,  # a field's value in the manifest of the subject
    is_up_to_date,
    objects_for_edits,
    referenced_uris,
)
from tests.support.kinds import delete_subject, live_subject, subject_message, until_message
from tests.support.manifests import ref
from tests.support.resizing import running_server
from tests.support.system import System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import Object

pytestmark = [pytest.mark.every_kind, pytest.mark.field_case(64)]

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "10s"}  # how often the operator reads the cloud
SERVER = "CloudServer"
ATTACHMENT_FIELDS = sorted(ACTION_BY_REFERENCE_FIELD)  # the fields of a server's spec that refer to attachments
DRIFT_POLICY = "arubacloud.com/drift-policy"


async def create_server(system: System, field: str, annotations: dict[str, str] | None = None) -> str:
    """Creates a server and returns its resource ID. If `field` is a list, it gets two references."""
    server = kinds.subject(SERVER)
    if field in ("subnetReferences", "securityGroupReferences"):
        server["spec"][field] = [ref("shop"), ref("next")]  # `objects_for_edits` has the objects `next` and `third`
    if field == "dataVolumeReferences":
        server["spec"][field] = [ref("next"), ref("third")]
    server["metadata"]["annotations"] = annotations or {}
    await system.apply_until_active(*kinds.prerequisites(SERVER), *objects_for_edits(SERVER, field), server)
    return str((await system.status(SERVER, "shop"))["resourceID"])


def detached_name(field: str) -> str:
    """Returns the name of the object whose resource is detached."""
    return "shop" if field == "elasticIPReference" else "next"


async def ready_status_and_reason(system: System) -> tuple[str, str]:
    found = condition(await live_subject(system, SERVER), "Ready")
    return found["status"], found["reason"]


async def is_attached_as_specified(system: System, server: str, field: str) -> bool:
    wanted = (await live_subject(system, SERVER))["spec"][field]
    return cloud_value(system, SERVER, server, field) == await referenced_uris(system, field, wanted)


@pytest.mark.sample(2)
@pytest.mark.parametrize("field", ATTACHMENT_FIELDS)
async def test_a_detached_resource_is_attached_again(field: str) -> None:
    """One action attaches exactly what was detached in the console, and an Event reports it."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        server = await create_server(system, field)
        [uri] = await referenced_uris(system, field, ref(detached_name(field)))
        await change_attachments(system, field, remove=(detached_name(field),))
        assert uri not in cloud_value(system, SERVER, server, field)
        since = await last_call_number(system)
        await system.until(lambda: is_attached_as_specified(system, server, field), within=20)
        await system.until(lambda: is_up_to_date(system, SERVER), within=20)
        await asyncio.sleep(30)
        [call] = await system.writes(since)
        action = ACTION_BY_REFERENCE_FIELD[field]  # `name` ends the path; `add` and `remove` are keys of the body
        assert (call["path"].rsplit("/", 2)[1:], call["status"]) == ([server, action.name], 202)
        assert call["requestBody"] == {action.add: [{"uri": uri}], action.remove: []}
        [event] = await system.events(kind=SERVER, reason="DriftCorrected")
        assert (event["type"], f"spec.{field}" in event["message"]) == ("Warning", True)


@pytest.mark.sample(2)
@pytest.mark.parametrize("field", ATTACHMENT_FIELDS)
async def test_a_detached_resource_is_only_reported(field: str) -> None:
    """With `drift-policy: report` the message has the field and both values, and nothing is sent. Edits still apply."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        server = await create_server(system, field, {DRIFT_POLICY: "report"})
        await change_attachments(system, field, remove=(detached_name(field),))
        since = await last_call_number(system)
        await until_subject_has_reason(system, SERVER, "Drifted", within=40)  # the volume may show it first
        await asyncio.sleep(30)
        item = await live_subject(system, SERVER)
        assert (item["status"]["phase"], *(await ready_status_and_reason(system))) == ("Active", "False", "Drifted")
        wanted, actual = await wanted_and_actual(system, server, field)
        assert f"spec.{field} is {wanted}, the cloud has {actual}" in item["status"]["message"]
        assert f"{DRIFT_POLICY} is report" in item["status"]["message"]
        assert await system.writes(since) == []
        assert len(await system.events(kind=SERVER, reason="Drifted")) == 1
        remaining = [entry for entry in as_list(item["spec"][field]) if entry["name"] != detached_name(field)]
        value = remaining if isinstance(item["spec"][field], list) else None
        await system.patch(SERVER, "shop", {"spec": {field: value}})
        await system.until(lambda: is_up_to_date(system, SERVER), within=20)
        assert await system.writes(since) == []


async def wanted_and_actual(system: System, server: str, field: str) -> tuple[str, str]:
    """Returns the resource IDs that `field` refers to and those that are attached, as the status message shows them."""
    item = await live_subject(system, SERVER)
    wanted = sorted(uri.rpartition("/")[2] for uri in await referenced_uris(system, field, item["spec"][field]))
    actual = sorted(uri.rpartition("/")[2] for uri in cloud_value(system, SERVER, server, field))
    many = isinstance(item["spec"][field], list)
    return (
        (f"[{', '.join(wanted)}]", f"[{', '.join(actual)}]") if many else (wanted[0], actual[0] if actual else "none")
    )


def server_without_elastic_ip() -> Object:
    server = kinds.subject(SERVER)
    server["spec"].pop("elasticIPReference")
    return server


ATTACHMENT_AND_EDIT = {
    "subnetReferences": ("next", "securityGroupReferences", [ref("shop"), ref("also")]),
    "securityGroupReferences": ("next", "securityGroupReferences", [ref("shop"), ref("also")]),
    "elasticIPReference": ("next", "securityGroupReferences", [ref("shop"), ref("also")]),
    "dataVolumeReferences": ("next", "dataVolumeReferences", [ref("third")]),
}
"""By field: the object that is attached in the console, and the field and value of an edit that must not detach it."""


@pytest.mark.sample(2)
@pytest.mark.parametrize("field", ATTACHMENT_FIELDS)
async def test_an_additional_resource_is_reported_and_stays(field: str) -> None:
    """The server stays Ready. The message and one Event (`Noticed`) name the resource. Edits do not detach it."""
    extra, edited, value = ATTACHMENT_AND_EDIT[field]
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        group = kinds.subject("SecurityGroup")
        group["metadata"]["name"] = "also"
        await system.apply_until_active(
            *kinds.prerequisites(SERVER), group, *objects_for_edits(SERVER, field), server_without_elastic_ip()
        )
        server = str((await system.status(SERVER, "shop"))["resourceID"])
        [uri] = await referenced_uris(system, field, ref(extra))
        await change_attachments(system, field, add=(extra,))
        since = await last_call_number(system)
        await until_message(system, SERVER, uri.rpartition("/")[2], within=20)
        await asyncio.sleep(30)
        item = await live_subject(system, SERVER)
        message = whole_message(item["status"])
        assert message.startswith(
            f"The cloud also has {uri.rpartition('/')[2]} at spec.{field}, which the operator did not attach: "
            "add it to the spec, or detach it in the cloud"
        )
        assert (item["status"]["phase"], *(await ready_status_and_reason(system))) == ("Active", "True", "Available")
        assert [(event["type"], event["message"]) for event in await system.events(kind=SERVER, reason="Noticed")] == [
            ("Warning", message)
        ]
        assert await system.writes(since) == []
        await system.patch(SERVER, "shop", {"spec": {edited: value}})
        await system.until(lambda: is_attached(system, edited, server, value), within=20)
        await asyncio.sleep(30)
        [call] = await system.writes(since)
        before = [] if edited == "dataVolumeReferences" else initial_value(SERVER, edited)
        new = sorted(
            set(await referenced_uris(system, edited, value)) - set(await referenced_uris(system, edited, before))
        )
        action = ACTION_BY_REFERENCE_FIELD[edited]
        assert call["requestBody"] == {action.add: [{"uri": entry} for entry in new], action.remove: []}
        assert uri in cloud_value(system, SERVER, server, field)
        await change_attachments(system, field, remove=(extra,))
        since = await last_call_number(system)
        await system.until(lambda: has_no_message(system), within=20)
        assert (*(await ready_status_and_reason(system)), await system.writes(since)) == ("True", "Available", [])


async def has_no_message(system: System) -> bool:
    return not await subject_message(system, SERVER)


async def is_attached(system: System, field: str, server: str, value: Any) -> bool:
    return set(await referenced_uris(system, field, value)) <= set(cloud_value(system, SERVER, server, field))


@pytest.mark.core
async def test_an_additional_volume_survives_the_deletion_of_the_server() -> None:
    """A volume that was attached in the console still exists and is free afterwards."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await system.apply(
            *kinds.prerequisites(SERVER),
            *objects_for_edits(SERVER, "dataVolumeReferences"),
            server_without_elastic_ip(),
        )
        await system.until(system.all_active)
        await change_attachments(system, "dataVolumeReferences", add=("next",))
        await delete_subject(system, SERVER, within=60)
        volume = (await system.status("BlockStorage", "next"))["resourceID"]
        assert [row["state"] for row in await system.resources("BlockStorage") if row["id"] == volume] == ["NotUsed"]


async def test_an_edit_is_not_called_drift_while_a_new_volume_has_no_id_yet() -> None:
    async with running_server() as (system, _):
        await system.patch(SERVER, "shop", {"spec": {"powerState": "Off", "dataVolumeReferences": [ref("shop-next")]}})
        await system.until(lambda: system.calls(path="poweroff"))
        await asyncio.sleep(10)
        assert await system.event_messages(event_type="Warning") == []
