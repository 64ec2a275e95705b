"""Lists in another order, and lists that name something twice."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, is_settled
from tests.support.manifests import TARGETS, cloud_object, ref
from tests.support.system import System, running_system
from tests.support.types import Object

SOON = {"ARUBA_LISTING_AGE": "10s"}
LISTS = ["dataVolumeReferences", "securityGroupReferences", "subnetReferences"]
SERVER = kinds.name("CloudServer")


def volume() -> Object:
    spec = {**kinds.subject("BlockStorage")["spec"], "bootable": False}
    spec.pop("image")
    return spec


def two(field: str) -> list[Object]:
    """Returns two objects that the list can name."""
    kind = TARGETS[field]
    specs = [volume(), volume()] if kind == "BlockStorage" else [kinds.subject(kind)["spec"] for _ in range(2)]
    if kind == "Subnet":
        specs = [{**spec, "cidr": f"192.168.{at}.0/24"} for at, spec in enumerate(specs, start=20)]
    return [cloud_object(kind, name, dict(spec)) for name, spec in zip(("one-more", "two-more"), specs, strict=True)]


async def both(system: System, field: str, **spec: Any) -> str:
    """Creates the server with both in its list. Returns its resource ID."""
    await system.apply(*kinds.prerequisites("CloudServer"), *two(field))
    await system.until(system.all_active)
    await system.apply(kinds.subject("CloudServer", **{field: [ref("one-more"), ref("two-more")], **spec}))
    await system.until(system.all_active)
    return str((await system.status("CloudServer", SERVER))["resourceID"])


def shown_round(system: System, made: str) -> Object:
    """Returns the server's lists in reverse order and with every entry twice, as the cloud could show them."""
    server = system.simulator.world.store.find(made)
    assert server is not None
    links = [
        {"uri": item.uri} for kind in ("SecurityGroup", "ElasticIP", "BlockStorage") for item in server.linked(kind)
    ]
    cards = [{"subnet": item.uri, "ips": []} for item in server.linked("Subnet")]
    return {
        "linkedResources": [link for link in reversed(links) for _ in range(2)],
        "networkInterfaces": [card for card in reversed(cards) for _ in range(2)],
    }


@pytest.mark.parametrize("field", LISTS)
@pytest.mark.field_case(68)
async def test_another_order_is_no_difference(field: str) -> None:
    """The order changes in the cloud and in the spec. Nothing is sent."""
    async with running_system(environ=SOON) as system:
        made = await both(system, field)
        since = (await system.calls())[-1]["n"]
        await system.admin("POST", f"resources/{made}", {"properties": shown_round(system, made)})
        await asyncio.sleep(30)
        assert is_settled(await system.get("CloudServer", SERVER) or {})
        await system.patch("CloudServer", SERVER, {"spec": {field: [ref("two-more"), ref("one-more")]}})
        await asyncio.sleep(30)
        item = await system.get("CloudServer", SERVER) or {}
        assert (is_settled(item), item["status"]["observedGeneration"]) == (True, 2)
        assert await system.writes(since) == []


@pytest.mark.parametrize("field", LISTS)
@pytest.mark.field_case(68)
async def test_a_duplicate_in_a_list_is_rejected(field: str) -> None:
    """The message names it and nothing is created. An existing server does not get the edit either."""
    async with running_system() as system:
        await system.apply(*kinds.prerequisites("CloudServer"), *two(field))
        await system.until(system.all_active)
        await system.apply(kinds.subject("CloudServer", **{field: [ref("one-more"), ref("one-more")]}))
        await system.until(lambda: _refused(system), within=10)
        item = await system.get("CloudServer", SERVER) or {}
        assert condition(item, "Failed")["reason"] == "IntentionValidationFailed"
        assert f"[NoDuplicates] spec.{field} names default/one-more more than once" in item["status"]["message"]
        assert await kinds.create_requests(system, "CloudServer") == []
        await system.patch("CloudServer", SERVER, {"spec": {field: [ref("one-more")]}})
        await system.until(system.all_active, within=30)
        since = (await system.calls())[-1]["n"]
        await system.patch("CloudServer", SERVER, {"spec": {field: [ref("one-more")] * 2 + [ref("two-more")]}})
        await system.until(lambda: _refused(system), within=10)
        assert (await system.status("CloudServer", SERVER))["phase"] == "Active"
        await system.patch("CloudServer", SERVER, {"spec": {field: [ref("one-more")] * 2}})
        await system.until(lambda: _settled(system), within=10)
        assert await system.writes(since) == []


async def _refused(system: System) -> bool:
    return condition(await system.get("CloudServer", SERVER) or {}, "Stalled").get("status") == "True"


async def _settled(system: System) -> bool:
    return is_settled(await system.get("CloudServer", SERVER) or {})
