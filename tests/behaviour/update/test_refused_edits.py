"""A spec that the operator refuses does not fail an existing resource, and everything that refers to it continues."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, settled
from tests.support.house import House
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
WRONG: dict[str, Object] = {"IntentionValidationFailed": {"tags": ["web"]}, "TenantMismatch": {"tenant": "ARU-000009"}}
"""A tag that is too short, and a tenant that differs from the Project's: each with the reason of Ready."""
TENANT = {"spec": {"tenant": "ARU-000009"}}


async def told(house: House, kind: str) -> tuple[str, str, str]:
    """Returns the phase, the reason of Ready, and whether a person must act."""
    item = await kinds.shown(house, kind)
    return item["status"]["phase"], condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]


async def until_told(house: House, kind: str, *wanted: str, within: float) -> None:
    async def is_so() -> bool:
        return await told(house, kind) == wanted

    await house.until(is_so, within=within)


@pytest.mark.parametrize("reason", WRONG)
async def test_what_refers_to_a_network_with_a_refused_edit_continues(reason: str) -> None:
    """A new subnet is created, a server stays Ready, and the corrected VPC is Ready within seconds."""
    async with running_house() as house:
        await kinds.active(house, "CloudServer")
        before = await house.writes()
        right = kinds.subject("VPC")["spec"]
        await house.patch("VPC", "shop", {"spec": WRONG[reason]})
        await until_told(house, "VPC", "Active", reason, "True", within=3)
        new = kinds.subject("Subnet", cidr="192.168.77.0/24")
        new["metadata"]["name"] = "later"
        await house.apply(new)
        await asyncio.sleep(40)
        assert [item["metadata"]["name"] for item in await house.objects() if not settled(item)] == ["shop"]
        assert [call["path"].rpartition("/")[2] for call in (await house.writes())[len(before) :]] == ["subnets"]
        await house.patch("VPC", "shop", {"spec": {"tenant": right["tenant"], "tags": right.get("tags")}})
        await until_told(house, "VPC", "Active", "Available", "False", within=5)


@pytest.mark.parametrize("kind", [kind for kind in kinds.STATEFUL if kind != "SecurityRule"])
async def test_the_phase_follows_the_resource_while_the_spec_is_refused(kind: str) -> None:
    """The cloud reports a failure, the provider repairs it, and later somebody deletes the resource."""
    async with running_house(environ={"ARUBA_LISTING_AGE": "10s"}) as house:
        resource = await kinds.active(house, kind)
        await house.patch(kind, kinds.name(kind), TENANT)
        await until_told(house, kind, "Active", "TenantMismatch", "True", within=5)
        await house.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "no power"})
        await until_told(house, kind, "Failed", "CloudFailed", "True", within=45)
        await house.admin("POST", f"resources/{resource}", {"state": kinds.rest(kind)})
        await until_told(house, kind, "Active", "TenantMismatch", "True", within=45)
        await house.admin("DELETE", f"resources/{resource}")
        await until_told(house, kind, "Failed", "TenantMismatch", "True", within=45)


async def test_a_server_names_the_key_pair_that_was_created_again() -> None:
    """The message has the object, both IDs and the choices. The server is not touched."""
    async with running_house(environ={"ARUBA_LISTING_AGE": "10s"}) as house:
        await kinds.active(house, "CloudServer")
        old = (await house.status("KeyPair", "shop"))["resourceID"]
        await asyncio.sleep(60)
        await house.admin("DELETE", f"resources/{old}")
        await until_told(house, "CloudServer", "Active", "ChangeRefused", "True", within=120)
        new = (await house.status("KeyPair", "shop"))["resourceID"]
        assert (await house.status("CloudServer", "shop"))["message"] == (
            f"The cloud cannot change this: spec.keyPairReference is {new} (KeyPair default/shop), the cloud has {old}"
            ". This CloudServer keeps the resource that it was created with. Refer to that one again, or delete "
            "this object and create it again to use the new one"
        )
        assert await house.calls(method="DELETE") == []
