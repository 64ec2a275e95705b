"""Tests that an edit of a server's spec does not detach a volume or address whose object is protected."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import (
    ACTION_BY_REFERENCE_FIELD,
    create_for_edits,
    edit,
    is_up_to_date,
    objects_for_edits,
    referenced_uris,
)
from tests.support.faults import forbid, matching
from tests.support.kinds import subject_message, until_message
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, ref
from tests.support.system import System, running_system

SERVER = "CloudServer"
DATA_VOLUMES = "dataVolumeReferences"
SINGLE_SERVER_FIELDS = (DATA_VOLUMES, "elasticIPReference")
"""The fields for resources that only one server can use."""
PROTECT_ALL = {"ARUBA_DELETION_PROTECTION": "true"}


def name_to_drop(field: str) -> str:
    """Returns the name of the object that the edits below remove from the spec."""
    return "next" if field == DATA_VOLUMES else "shop"


async def create_server(system: System, field: str) -> int:
    """Creates a server whose data volumes are `next` and `third`. Returns the number of the last call."""
    await create_for_edits(system, SERVER, field)
    if field == DATA_VOLUMES:
        await edit(system, SERVER, field, [ref("next"), ref("third")])
        await system.until(lambda: is_up_to_date(system, SERVER), within=30)
    await asyncio.sleep(5)
    return await last_call_number(system)


async def protect(system: System, where: str, field: str, value: str | None) -> None:
    """Sets deletion-protection on the object or its Namespace. `None` ends the protection, also of PROTECT_ALL."""
    if where == "namespace":
        await system.annotate("Namespace", "default", deletion_protection=value)
    elif where == "object" or value is None:
        await system.annotate(KIND_BY_REFERENCE_FIELD[field], name_to_drop(field), deletion_protection=value or "false")


@pytest.mark.sample(2)
@pytest.mark.parametrize("where", ["object", "namespace", "setting"])
@pytest.mark.parametrize("field", SINGLE_SERVER_FIELDS)
async def test_a_protected_resource_stays_attached(field: str, where: str) -> None:
    """The server keeps running and names the object. When the protection ends, the resource is detached."""
    async with running_system(environ=PROTECT_ALL if where == "setting" else {}) as system:
        since = await create_server(system, field)
        await protect(system, where, field, "true")
        await edit(system, SERVER, field, [ref("third")] if field == DATA_VOLUMES else None)
        expected = f"{KIND_BY_REFERENCE_FIELD[field]} default/{name_to_drop(field)} is protected, so it is not detached"
        await until_message(system, SERVER, expected, within=5)
        assert f"add it to spec.{field} again" in await subject_message(system, SERVER)
        await asyncio.sleep(660)  # longer than the phase timeout
        item = await system.get(SERVER, "shop") or {}
        ready = condition(item, "Ready")
        assert (item["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "False", "DetachBlocked")
        assert await system.writes(since) == []
        [event] = await system.events(reason="DetachBlocked")
        assert expected in event["message"]
        await protect(system, where, field, value=None)
        await system.until(lambda: is_up_to_date(system, SERVER), within=60)
        [call] = await system.writes(since)  # the request that detaches it
        assert call["path"].endswith(ACTION_BY_REFERENCE_FIELD[field].name)  # an action is a POST that changes a server


async def test_a_protected_volume_does_not_block_changes_of_other_volumes() -> None:
    """Of two volumes that an edit drops, only the protected volume is kept, and a new volume is attached."""
    async with running_system() as system:
        since = await create_server(system, DATA_VOLUMES)
        await system.annotate("BlockStorage", "next", deletion_protection="true")
        spare = objects_for_edits(SERVER, DATA_VOLUMES)[0]  # the manifest of the volume `next`
        spare["metadata"]["name"] = "fourth"
        await system.apply_until_active(spare)
        await edit(system, SERVER, DATA_VOLUMES, [ref("fourth")])
        await until_message(system, SERVER, "BlockStorage default/next is protected", within=30)
        [call] = [row for row in await system.writes(since) if "cloudServers" in row["path"]]
        action = ACTION_BY_REFERENCE_FIELD[DATA_VOLUMES]  # `add` and `remove` are the keys of its request body
        requested = {member: [item["uri"] for item in found] for member, found in call["requestBody"].items()}
        new, old = [await referenced_uris(system, DATA_VOLUMES, ref(name)) for name in ("fourth", "third")]
        assert requested == {action.add: new, action.remove: old}


async def test_a_protected_address_is_not_replaced() -> None:
    """A server has one address, so the new address is not attached while the old address is kept."""
    field = "elasticIPReference"
    async with running_system() as system:
        since = await create_server(system, field)
        await system.annotate("ElasticIP", "shop", deletion_protection="true")
        await edit(system, SERVER, field, ref("next"))
        await until_message(system, SERVER, "ElasticIP default/shop is protected", within=5)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        await edit(system, SERVER, field, ref("shop"))
        await system.until(lambda: is_up_to_date(system, SERVER), within=5)
        assert await system.writes(since) == []


@pytest.mark.core
async def test_nothing_is_detached_while_the_protection_is_unknown() -> None:
    """The operator may not read the Namespace, whose annotation could protect the volume."""
    async with running_system() as system:
        since = await create_server(system, DATA_VOLUMES)
        forbid(system, matching("GET", "/namespaces/[^/]+$"))
        await edit(system, SERVER, DATA_VOLUMES, None)
        await until_message(system, SERVER, "Kubernetes refused a request of the operator", within=5)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
