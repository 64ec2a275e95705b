"""Tests that a refused spec does not fail an existing resource, and that the objects that refer to it keep working."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.errors.stalled_states import phase_reason_and_stalled  # Stalled is a condition
from tests.support import kinds
from tests.support.checks import is_active_and_ready, whole_message
from tests.support.edits import is_up_to_date
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

INVALID_EDITS: dict[str, Object] = {
    "IntentionValidationFailed": {"tags": ["web"]},
    "TenantMismatch": {"tenant": "ARU-000009"},
}
"""For each reason of Ready, an edit: a tag that is too short, and a tenant that differs from the Project's."""
WRONG_TENANT_PATCH = {"spec": {"tenant": "ARU-000009"}}


async def until_status(system: System, kind: str, phase: str, reason: str, *, stalled: bool, within: float) -> None:
    async def has_status() -> bool:
        return await phase_reason_and_stalled(system, kind) == (phase, reason, str(stalled))

    await system.until(has_status, within=within)


@pytest.mark.sample(1)
@pytest.mark.parametrize("reason", INVALID_EDITS)
async def test_objects_that_refer_to_a_vpc_with_an_invalid_spec_keep_working(reason: str) -> None:
    """A new subnet is created, a server stays Ready, and the corrected VPC is Ready within seconds."""
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        before = await system.writes()
        valid_spec = kinds.subject("VPC")["spec"]
        await system.patch("VPC", "shop", {"spec": INVALID_EDITS[reason]})
        await until_status(system, "VPC", "Active", reason, stalled=True, within=3)
        new = kinds.subject("Subnet", cidr="192.168.77.0/24")
        new["metadata"]["name"] = "later"
        await system.apply(new)
        await asyncio.sleep(40)
        assert [item["kind"] for item in await system.objects() if not is_active_and_ready(item)] == ["VPC"]
        assert [call["path"].rpartition("/")[2] for call in (await system.writes())[len(before) :]] == ["subnets"]
        await system.patch("VPC", "shop", {"spec": {"tenant": valid_spec["tenant"], "tags": valid_spec.get("tags")}})
        await until_status(system, "VPC", "Active", "Available", stalled=False, within=5)


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_STATE if kind != "SecurityRule"])  # kinds with a state
async def test_the_phase_follows_the_resource_while_the_spec_is_refused(kind: str) -> None:
    """The cloud reports a failure, the provider repairs it, and later somebody deletes the resource."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        resource_id = await kinds.create_subject(system, kind)
        await system.patch(kind, kinds.name(kind), WRONG_TENANT_PATCH)
        await until_status(system, kind, "Active", "TenantMismatch", stalled=True, within=5)
        await system.admin("POST", f"resources/{resource_id}", {"state": "Failed", "failureReason": "no power"})
        await until_status(system, kind, "Failed", "CloudFailed", stalled=True, within=45)
        await system.admin("POST", f"resources/{resource_id}", {"state": kinds.final_state(kind)})  # ready again
        await until_status(system, kind, "Active", "TenantMismatch", stalled=True, within=45)
        await system.admin("DELETE", f"resources/{resource_id}")
        await until_status(system, kind, "Failed", "TenantMismatch", stalled=True, within=45)


async def test_a_server_names_the_key_pair_that_was_created_again() -> None:
    """The message has the object, both IDs and the choices. The server is not touched."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        await kinds.create_subject(system, "CloudServer")
        old = (await system.status("KeyPair", "shop"))["resourceID"]
        await asyncio.sleep(60)
        await system.admin("DELETE", f"resources/{old}")
        await until_status(system, "CloudServer", "Active", "ChangeRefused", stalled=True, within=120)
        new = (await system.status("KeyPair", "shop"))["resourceID"]
        assert whole_message(await system.status("CloudServer", "shop")) == (
            "The operator cannot change this: "
            f"spec.keyPairReference is {new} (KeyPair default/shop), the cloud has {old}"
            ". This CloudServer continues to use its current resource. Refer to the object that manages "
            "that resource, or remove the reference. To use the other resource, create another CloudServer"
        )
        await system.patch("CloudServer", "shop", {"spec": {"keyPairReference": None}})
        await until_status(system, "CloudServer", "Active", "Available", stalled=False, within=5)
        assert await system.calls(method="DELETE") == []


@pytest.mark.kinds("Backup")
async def test_a_volume_is_backed_up_although_the_cloud_ignores_its_growth() -> None:
    async with running_system() as system:
        await system.set_quirks(volumeGrowth="ignored")
        backup = await kinds.create_prerequisites(system, "Backup")
        await system.patch("BlockStorage", kinds.name("BlockStorage"), {"spec": {"sizeGB": 100}})
        await kinds.until_message(system, "BlockStorage", "took longer than", within=3600)
        await system.apply(backup)
        await system.until(lambda: is_up_to_date(system, "Backup"))


@pytest.mark.sample(1)
async def test_new_tags_of_a_key_pair_are_accepted_and_reported_as_missing() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "KeyPair")
        before = await system.writes()
        await system.patch("KeyPair", "shop", {"spec": {"tags": ["cost-centre-7"]}})

        async def is_reported() -> bool:
            return "lacks the tags cost-centre-7" in (await system.status("KeyPair", "shop")).get("message", "")

        await system.until(is_reported)
        assert all(map(is_active_and_ready, await system.objects()))
        assert await system.writes() == before
