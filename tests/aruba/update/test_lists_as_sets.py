"""Tests lists of references in another order, and lists that name an object twice."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.kinds import live_subject
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, cloud_object, ref
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.field_case(68)

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "10s"}  # how often the operator reads the cloud
LIST_FIELDS = ["dataVolumeReferences", "securityGroupReferences", "subnetReferences"]
SERVER_NAME = kinds.name("CloudServer")


def data_volume_spec() -> Object:
    spec = {**kinds.subject("BlockStorage")["spec"], "bootable": False}
    spec.pop("image")
    return spec


def two_targets(field: str) -> list[Object]:
    """Returns two objects that the server's list `field` can refer to."""
    kind = KIND_BY_REFERENCE_FIELD[field]
    specs = [data_volume_spec() if kind == "BlockStorage" else kinds.subject(kind)["spec"] for _ in range(2)]
    if kind == "Subnet":
        specs = [{**spec, "cidr": f"192.168.{at}.0/24"} for at, spec in enumerate(specs, start=20)]
    return [cloud_object(kind, name, dict(spec)) for name, spec in zip(("one-more", "two-more"), specs, strict=True)]


async def create_server_with_two_targets(system: System, field: str, **spec: Any) -> str:
    """Creates the server with both objects of `two_targets` in its list. Returns its resource ID."""
    await system.apply_until_active(*kinds.prerequisites("CloudServer"), *two_targets(field))
    await system.apply_until_active(kinds.subject("CloudServer", **{field: [ref("one-more"), ref("two-more")], **spec}))
    return str((await system.status("CloudServer", SERVER_NAME))["resourceID"])


def reversed_with_duplicates(system: System, resource_id: str) -> Object:
    """Returns the server's lists in reverse order and with every entry twice, as the cloud could show them."""
    server = system.simulator.world.store.find(resource_id)
    assert server is not None
    links = [
        {"uri": item.uri} for kind in ("SecurityGroup", "ElasticIP", "BlockStorage") for item in server.linked(kind)
    ]
    interfaces = [{"subnet": item.uri, "ips": []} for item in server.linked("Subnet")]
    return {
        "linkedResources": [link for link in reversed(links) for _ in range(2)],
        "networkInterfaces": [interface for interface in reversed(interfaces) for _ in range(2)],
    }


@pytest.mark.sample(1)
@pytest.mark.parametrize("field", LIST_FIELDS)
async def test_another_order_is_no_difference(field: str) -> None:
    """The order of a list changes in the cloud and in the spec. The operator sends no write to the cloud."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource_id = await create_server_with_two_targets(system, field)
        since = await last_call_number(system)
        await system.admin(
            "POST", f"resources/{resource_id}", {"properties": reversed_with_duplicates(system, resource_id)}
        )
        await asyncio.sleep(30)
        assert is_active_and_ready(await live_subject(system, "CloudServer"))
        await system.patch("CloudServer", SERVER_NAME, {"spec": {field: [ref("two-more"), ref("one-more")]}})
        await asyncio.sleep(30)
        item = await live_subject(system, "CloudServer")
        assert (is_active_and_ready(item), item["status"]["observedGeneration"]) == (True, 2)
        assert await system.writes(since) == []


@pytest.mark.sample(1)
@pytest.mark.parametrize("field", LIST_FIELDS)
async def test_a_duplicate_in_a_list_is_rejected(field: str) -> None:
    """The message names the duplicate and no server is created. Such an edit of an existing server is not sent."""
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("CloudServer"), *two_targets(field))
        await system.apply(kinds.subject("CloudServer", **{field: [ref("one-more"), ref("one-more")]}))
        await system.until(lambda: is_stalled(system), within=10)
        item = await live_subject(system, "CloudServer")
        assert condition(item, "Failed")["reason"] == "IntentionValidationFailed"
        assert f"[NoDuplicates] spec.{field} names default/one-more more than once" in item["status"]["message"]
        assert await kinds.create_requests(system, "CloudServer") == []
        await system.patch("CloudServer", SERVER_NAME, {"spec": {field: [ref("one-more")]}})
        await system.until(system.all_active, within=30)
        since = await last_call_number(system)
        await system.patch("CloudServer", SERVER_NAME, {"spec": {field: [ref("one-more")] * 2 + [ref("two-more")]}})
        await system.until(lambda: is_stalled(system), within=10)
        assert (await system.status("CloudServer", SERVER_NAME))["phase"] == "Active"
        # A duplicate that needs no request is tolerated.
        await system.patch("CloudServer", SERVER_NAME, {"spec": {field: [ref("one-more")] * 2}})
        await system.until(lambda: is_up_to_date(system, "CloudServer"), within=10)
        assert await system.writes(since) == []


async def is_stalled(system: System) -> bool:
    return condition(await live_subject(system, "CloudServer"), "Stalled").get("status") == "True"
