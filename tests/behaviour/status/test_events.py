"""Every action on the cloud has an Event with its values, and a healthy object has no Warning."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.edits import spare_objects
from tests.support.manifests import ref
from tests.support.system import ALL_EVENTS, System, running_system


async def events(system: System, kind: str, *reasons: str) -> list[str]:
    """Returns the texts of a kind's Events with these reasons, each with the type if it is a Warning."""
    found = await system.events(kind=kind)
    found = [e for e in found if not reasons or e["reason"] in reasons]
    return sorted(("Warning: " if e["type"] == "Warning" else "") + e["message"] for e in found)


@pytest.mark.quick
async def test_changes_have_their_values() -> None:
    """Two changes of one field within a few minutes are two Events."""
    async with running_system() as system:
        await kinds.create_subject(system, "BlockStorage")
        for size in (50, 80):
            await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": size}})
            await asyncio.sleep(20)
        assert await events(system, "BlockStorage", "Changing") == [
            "Sent the request to change spec.sizeGB 40 → 50",
            "Sent the request to change spec.sizeGB 50 → 80",
        ]


@pytest.mark.quick
@pytest.mark.kinds("VPC")
@pytest.mark.parametrize(
    ("environ", "more"), [({}, set()), (ALL_EVENTS, {"WaitingForReferences", "Active", "Deleted"})]
)
async def test_events_that_repeat_the_status_need_the_setting(environ: dict[str, str], more: set[str]) -> None:
    async with running_system(environ=environ) as system:
        await system.apply(kinds.subject("VPC"))
        await asyncio.sleep(5)
        await system.apply(*kinds.prerequisites("VPC"))
        await system.until(system.all_active)
        await system.delete("VPC", "shop")
        await asyncio.sleep(10)
        told = {event["reason"] for event in await system.events() if event["involvedObject"]["kind"] == "VPC"}
        assert told == {"Created", "Deleting", *more}


async def test_a_server_reports_what_it_attaches_and_detaches() -> None:
    """It also waits for a volume that grows. None of this is a Warning."""
    async with running_system() as system:
        server = kinds.subject("CloudServer", dataVolumeReferences=[ref("next")])
        await system.apply(
            *kinds.prerequisites("CloudServer"), *spare_objects("CloudServer", "dataVolumeReferences"), server
        )
        await system.until(system.all_active)
        await system.patch("BlockStorage", "next", {"spec": {"sizeGB": 80}})
        await asyncio.sleep(20)
        await system.patch("CloudServer", "shop", {"spec": {"dataVolumeReferences": [ref("third")]}})
        await asyncio.sleep(20)
        await system.delete("CloudServer", "shop")
        await asyncio.sleep(20)
        assert await events(system, "CloudServer", "Changing") == [
            "Sent the request to attach BlockStorage default/next",
            "Sent the request to attach BlockStorage default/third and detach BlockStorage default/next",
        ]
        assert len(await events(system, "CloudServer", "Created", "Deleting")) == 2
        assert [text for text in await events(system, "CloudServer") if text.startswith("Warning")] == []


@pytest.mark.parametrize(("status", "reason"), [(500, "CreateOutcomeUnknown"), (429, "Throttled")])
async def test_a_create_that_fails_for_minutes_has_one_event(status: int, reason: str) -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "VPC")
        match = {"method": "POST", "path": "vpcs$"}
        await system.inject_faults({"match": match, "times": None, "then": {"status": status}})
        await system.apply(kinds.subject("VPC"))
        await asyncio.sleep(900)
        assert len([call for call in await system.calls(method="POST") if call["status"] == status]) >= 3
        [text] = await events(system, "VPC", reason)
        assert text.startswith(f"Warning: Create failed: Unknown API error (HTTP {status})")


async def test_an_object_that_never_had_a_resource_reports_no_deleted_one() -> None:
    async with running_system(environ=ALL_EVENTS) as system:
        await system.apply(kinds.subject("VPC"))
        await asyncio.sleep(5)
        await system.delete("VPC", "shop")
        await system.until(system.all_gone)
        assert await events(system, "VPC", "Deleted", "Recovered") == ["There was no resource to delete"]


async def test_a_failed_object_that_is_deleted_has_not_recovered() -> None:
    """It failed because its name is invalid."""
    async with running_system(environ=ALL_EVENTS) as system:
        item = await kinds.create_prerequisites(system, "VPC")
        item["metadata"]["name"] = "db"
        await system.apply(item)
        await asyncio.sleep(5)
        await system.delete("VPC", "db")
        await asyncio.sleep(10)
        assert await system.get("VPC", "db") is None
        assert await events(system, "VPC", "Deleted", "Recovered") == ["There was no resource to delete"]
