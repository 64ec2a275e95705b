"""Every action on the cloud has an Event with its values, and a healthy object has no Warning."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.edits import create_for_edits, edit, is_up_to_date, objects_for_edits
from tests.support.kinds import apply_with_create_fault
from tests.support.manifests import ref
from tests.support.shop import renamed
from tests.support.system import ALL_EVENTS, System, running_system


async def event_texts(system: System, kind: str, *reasons: str) -> list[str]:
    """Returns the texts of a kind's Events with these reasons, each with the type if it is a Warning."""
    found = await system.events(kind=kind)
    found = [event for event in found if not reasons or event["reason"] in reasons]
    return sorted(("Warning: " if event["type"] == "Warning" else "") + event["message"] for event in found)


@pytest.mark.core
async def test_the_event_of_a_change_has_the_old_and_the_new_value() -> None:
    """Two changes of one field within a few minutes are two Events."""
    async with running_system() as system:
        await kinds.create_subject(system, "BlockStorage")
        for size in (50, 80):  # the subject has 40 GB
            await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": size}})
            await asyncio.sleep(20)
        assert await event_texts(system, "BlockStorage", "Changing") == [
            "Sent the request to change spec.sizeGB 40 → 50",
            "Sent the request to change spec.sizeGB 50 → 80",
        ]


@pytest.mark.core
@pytest.mark.kinds("VPC")
@pytest.mark.parametrize(
    ("environ", "extra_reasons"), [({}, set()), (ALL_EVENTS, {"WaitingForReferences", "Active", "Deleted"})]
)
async def test_events_that_repeat_the_status_are_opt_in(environ: dict[str, str], extra_reasons: set[str]) -> None:
    async with running_system(environ=environ) as system:  # ALL_EVENTS adds the Events of routine steps
        await system.apply(kinds.subject("VPC"))
        await asyncio.sleep(5)
        await system.apply_until_active(*kinds.prerequisites("VPC"))
        await system.delete("VPC", "shop")
        await asyncio.sleep(10)
        reasons = {event["reason"] for event in await system.events(kind="VPC")}
        assert reasons == {"Created", "Deleting", *extra_reasons}


async def test_a_server_reports_what_it_attaches_and_detaches() -> None:
    """It also waits for a volume that grows. None of this is a Warning."""
    async with running_system() as system:
        # `objects_for_edits` returns the volumes `next` and `third`.
        server = kinds.subject("CloudServer", dataVolumeReferences=[ref("next")])
        await system.apply_until_active(
            *kinds.prerequisites("CloudServer"), *objects_for_edits("CloudServer", "dataVolumeReferences"), server
        )
        await system.patch("BlockStorage", "next", {"spec": {"sizeGB": 80}})
        await asyncio.sleep(20)
        await system.patch("CloudServer", "shop", {"spec": {"dataVolumeReferences": [ref("third")]}})
        await asyncio.sleep(20)
        await system.delete("CloudServer", "shop")
        await asyncio.sleep(20)
        assert await event_texts(system, "CloudServer", "Changing") == [
            "Sent the request to attach BlockStorage default/next",
            "Sent the request to attach BlockStorage default/third and detach BlockStorage default/next",
        ]
        assert len(await event_texts(system, "CloudServer", "Created", "Deleting")) == 2
        assert [text for text in await event_texts(system, "CloudServer") if text.startswith("Warning")] == []


@pytest.mark.parametrize(("status", "reason"), [(500, "CreateOutcomeUnknown"), (429, "Throttled")])
async def test_a_create_that_fails_for_minutes_has_one_event(status: int, reason: str) -> None:
    async with running_system() as system:
        await apply_with_create_fault(system, "VPC", {"status": status})  # every create of a VPC gets this status
        await asyncio.sleep(900)
        assert len([call for call in await system.calls(method="POST") if call["status"] == status]) >= 3
        [text] = await event_texts(system, "VPC", reason)
        assert text.startswith(f"Warning: Create failed: Unknown API error (HTTP {status})")


@pytest.mark.parametrize("name", ["shop", "db"], ids=["waits for its Project", "failed with an invalid name"])
async def test_an_object_that_never_had_a_resource_reports_no_deletion_and_no_recovery(name: str) -> None:
    async with running_system(environ=ALL_EVENTS) as system:
        if name == "db":  # too short for the cloud
            await kinds.create_prerequisites(system, "VPC")
        await system.apply(renamed(kinds.subject("VPC"), name))
        await asyncio.sleep(5)
        await system.delete_and_wait("VPC", name, within=10)
        await asyncio.sleep(1)
        assert await event_texts(system, "VPC", "Deleted", "Recovered") == ["There was no resource to delete"]


async def test_a_second_detach_of_the_same_volume_gets_an_event() -> None:
    async with running_system() as system:
        await create_for_edits(system, "CloudServer", "dataVolumeReferences")  # also creates the volume `next`
        for volumes in ([ref("next")], [], [ref("next")], []):
            await edit(system, "CloudServer", "dataVolumeReferences", volumes)
            await system.until(lambda: is_up_to_date(system, "CloudServer"))
        await asyncio.sleep(5)
        detaches = [event for event in await system.events() if "detach BlockStorage default/next" in event["message"]]
        assert [event["count"] for event in detaches] == [1, 1]  # two Events, not one with the count 2


@pytest.mark.kinds("SecurityRule")
async def test_a_rule_that_is_created_again_or_stays_without_its_object_gives_a_warning() -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        old = await kinds.create_subject(system, "SecurityRule")
        assert await event_texts(system, "SecurityRule", "Recreating") == []
        await system.admin("DELETE", f"resources/{old}")
        await asyncio.sleep(200)
        assert await event_texts(system, "SecurityRule", "Recreating") == [
            f"Warning: The resource {old} was deleted outside the operator, which now creates this SecurityRule again"
        ]
        await system.annotate("SecurityRule", kinds.name("SecurityRule"), delete_policy="orphan")
        await system.delete_and_wait("SecurityRule", kinds.name("SecurityRule"))
        await asyncio.sleep(1)
        [released] = await event_texts(system, "SecurityRule", "Released")
        assert released.startswith("Warning: ")
        assert "still allows its traffic" in released
