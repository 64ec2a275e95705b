"""Lists in another order, and lists that name something twice (cases 68)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, settled
from tests.support.house import House
from tests.support.manifests import TARGETS, make, ref
from tests.support.running_house import running_house

Object = dict[str, Any]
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
    return [make(kind, name, dict(spec)) for name, spec in zip(("one-more", "two-more"), specs, strict=True)]


async def both(house: House, field: str, **spec: Any) -> str:
    """Creates the server with both in its list. Returns its resource ID."""
    await house.apply(*kinds.needs("CloudServer"), *two(field))
    await house.until(house.all_active)
    await house.apply(kinds.subject("CloudServer", **{field: [ref("one-more"), ref("two-more")], **spec}))
    await house.until(house.all_active)
    return str((await house.status("CloudServer", SERVER))["resourceID"])


def shown_round(house: House, made: str) -> Object:
    """Returns the server's lists in reverse order and with every entry twice, as the cloud could show them."""
    server = house.simulator.world.store.find(made)
    assert server is not None
    links = [{"uri": one.uri} for kind in ("SecurityGroup", "ElasticIP", "BlockStorage") for one in server.bound(kind)]
    cards = [{"subnet": one.uri, "ips": []} for one in server.bound("Subnet")]
    return {
        "linkedResources": [link for link in reversed(links) for _ in range(2)],
        "networkInterfaces": [card for card in reversed(cards) for _ in range(2)],
    }


@pytest.mark.sweep
@pytest.mark.parametrize("field", LISTS)
async def test_case_68_another_order_is_no_difference(field: str) -> None:
    """The order changes in the cloud and in the spec. Nothing is sent."""
    async with running_house(environ=SOON) as house:
        made = await both(house, field)
        since = (await house.calls())[-1]["n"]
        await house.admin("POST", f"resources/{made}", {"properties": shown_round(house, made)})
        await asyncio.sleep(30)
        assert settled(await house.get("CloudServer", SERVER) or {})
        await house.patch("CloudServer", SERVER, {"spec": {field: [ref("two-more"), ref("one-more")]}})
        await asyncio.sleep(30)
        item = await house.get("CloudServer", SERVER) or {}
        assert (settled(item), item["status"]["observedGeneration"]) == (True, 2)
        assert await house.writes(since) == []


@pytest.mark.sweep
@pytest.mark.parametrize("field", LISTS)
async def test_case_68_a_duplicate_in_a_list_is_rejected(field: str) -> None:
    """The message names it and nothing is created. An existing server does not get the edit either."""
    async with running_house() as house:
        await house.apply(*kinds.needs("CloudServer"), *two(field))
        await house.until(house.all_active)
        await house.apply(kinds.subject("CloudServer", **{field: [ref("one-more"), ref("one-more")]}))
        await house.until(lambda: _refused(house), within=10)
        item = await house.get("CloudServer", SERVER) or {}
        assert condition(item, "Failed")["reason"] == "IntentionValidationFailed"
        assert f"[NoDuplicates] spec.{field} names default/one-more more than once" in item["status"]["message"]
        assert await kinds.posts(house, "CloudServer") == []
        await house.patch("CloudServer", SERVER, {"spec": {field: [ref("one-more")]}})
        await house.until(house.all_active, within=30)
        since = (await house.calls())[-1]["n"]
        await house.patch("CloudServer", SERVER, {"spec": {field: [ref("one-more")] * 2 + [ref("two-more")]}})
        await house.until(lambda: _refused(house), within=10)
        assert (await house.status("CloudServer", SERVER))["phase"] == "Active"
        await house.patch("CloudServer", SERVER, {"spec": {field: [ref("one-more")] * 2}})
        await house.until(lambda: _settled(house), within=10)
        assert await house.writes(since) == []


async def _refused(house: House) -> bool:
    return condition(await house.get("CloudServer", SERVER) or {}, "Stalled").get("status") == "True"


async def _settled(house: House) -> bool:
    return settled(await house.get("CloudServer", SERVER) or {})
