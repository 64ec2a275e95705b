"""An edit of a server's spec does not detach a volume or address whose object is protected."""

from __future__ import annotations

import asyncio

import pytest

from tests.behaviour.delete.test_protection import refuse
from tests.support.adoption import annotations_patch
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import ACTIONS, create_for_edits, edit, is_up_to_date, referenced_uris, spare_objects
from tests.support.manifests import TARGETS, ref
from tests.support.system import System, running_system
from tests.support.types import MERGE_PATCH_HEADERS

SERVER = "CloudServer"
DATA = "dataVolumeReferences"
EXCLUSIVE = (DATA, "elasticIPReference")
EVERYWHERE = {"ARUBA_DELETION_PROTECTION": "true"}


def dropped(field: str) -> str:
    """Returns the name of the object that the edits below remove from the spec."""
    return "next" if field == DATA else "shop"


async def running(system: System, field: str) -> int:
    """Creates a server whose data volumes are `next` and `third`. Returns the number of the last call."""
    await create_for_edits(system, SERVER, field)
    if field == DATA:
        await edit(system, SERVER, field, [ref("next"), ref("third")])
        await system.until(lambda: is_up_to_date(system, SERVER), within=30)
    await asyncio.sleep(5)
    return await last_call_number(system)


async def protect(system: System, where: str, field: str, value: str | None) -> None:
    """Sets the annotation on the object or on its Namespace. A setting is lifted by the object's own annotation."""
    patch = annotations_patch(deletion_protection=value)
    if where == "namespace":
        await system.kube.patch("/api/v1/namespaces/default", json=patch, headers=MERGE_PATCH_HEADERS)
    elif where == "object" or value is None:
        own = annotations_patch(deletion_protection=value or "false")
        await system.patch(TARGETS[field], dropped(field), own)


async def says(system: System, *words: str) -> bool:
    message = (await system.status(SERVER, "shop")).get("message", "")
    return all(word in message for word in words)


@pytest.mark.parametrize("where", ["object", "namespace", "setting"])
@pytest.mark.parametrize("field", EXCLUSIVE)
async def test_a_protected_resource_stays_attached(field: str, where: str) -> None:
    """The server keeps running and names the object. When the protection ends, the resource is detached."""
    async with running_system(environ=EVERYWHERE if where == "setting" else {}) as system:
        since = await running(system, field)
        await protect(system, where, field, "true")
        await edit(system, SERVER, field, [ref("third")] if field == DATA else None)
        named = f"{TARGETS[field]} default/{dropped(field)} is protected, so it is not detached"
        await system.until(lambda: says(system, named, f"add it to spec.{field} again"), within=5)
        await asyncio.sleep(700)
        item = await system.get(SERVER, "shop") or {}
        ready = condition(item, "Ready")
        assert (item["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "False", "DetachBlocked")
        assert await system.writes(since) == []
        [event] = await system.events(reason="DetachBlocked")
        assert named in event["message"]
        await protect(system, where, field, None)
        await system.until(lambda: is_up_to_date(system, SERVER), within=60)
        [call] = await system.writes(since)
        assert call["path"].endswith(ACTIONS[field].name)


@pytest.mark.quick
async def test_a_protected_volume_does_not_hold_up_others() -> None:
    """Of two volumes that an edit drops, only the protected one stays, and a new one is attached."""
    async with running_system() as system:
        since = await running(system, DATA)
        await system.patch("BlockStorage", "next", annotations_patch(deletion_protection="true"))
        spare = spare_objects(SERVER, DATA)[0]
        spare["metadata"]["name"] = "fourth"
        await system.apply(spare)
        await system.until(system.all_active)
        await edit(system, SERVER, DATA, [ref("fourth")])
        await system.until(lambda: says(system, "BlockStorage default/next is protected"), within=30)
        [call] = [row for row in await system.writes(since) if "cloudServers" in row["path"]]
        action = ACTIONS[DATA]
        sides = {side: [item["uri"] for item in found] for side, found in call["requestBody"].items()}
        new, old = [await referenced_uris(system, DATA, ref(name)) for name in ("fourth", "third")]
        assert sides == {action.add: new, action.remove: old}


async def test_a_protected_address_is_not_replaced() -> None:
    """A server has one address: the new one is not attached while the old one stays."""
    field = "elasticIPReference"
    async with running_system() as system:
        since = await running(system, field)
        await system.patch("ElasticIP", "shop", annotations_patch(deletion_protection="true"))
        await edit(system, SERVER, field, ref("next"))
        await system.until(lambda: says(system, "ElasticIP default/shop is protected"), within=5)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        await edit(system, SERVER, field, ref("shop"))
        await system.until(lambda: is_up_to_date(system, SERVER), within=5)
        assert await system.writes(since) == []


@pytest.mark.quick
async def test_nothing_is_detached_while_the_protection_is_unknown() -> None:
    """An old role lacks the right to read the Namespace, which may protect the volume."""
    async with running_system() as system:
        since = await running(system, DATA)
        refuse(system, "namespaces")
        await edit(system, SERVER, DATA, None)
        await system.until(lambda: says(system, "Kubernetes refused a request of the operator"), within=5)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
