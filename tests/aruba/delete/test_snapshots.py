"""Tests that a volume with snapshots is not deleted, since its snapshots could never be deleted afterwards."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.delete.snapshots import create_snapshot
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.field_case(31)

RETRIES_AT = ". The operator retries at"  # begins the part of a message that changes with each attempt
LIST_FAILURES: dict[str, Object] = {
    "500": {"status": 500, "body": {"title": "Internal Server Error"}},
    "403": {"status": 403, "body": {"title": "Forbidden"}},
    "html 404": {"status": 404, "text": "<html><body>Not found</body></html>"},
    "429": {"status": 429, "headers": {"retry-after": "20"}},
    "not JSON": {"status": 200, "text": "yes"},
    "empty page, but a total of 3": {"status": 200, "body": {"total": 3, "values": []}},
    "request lost": {"drop": "before"},
    "slow": {"delay": 40},
}


async def create_volumes(system: System, *volumes: str) -> str:
    """Creates the volume `shop`, and non-bootable volumes with these names. Returns the resource ID of `shop`."""
    spec = kinds.subject("BlockStorage", bootable=False)["spec"]
    del spec["image"]
    await system.apply(*(cloud_object("BlockStorage", name, spec) for name in volumes))
    return await kinds.create_subject(system, "BlockStorage")


async def test_snapshots_on_a_later_page_block_the_deletion() -> None:
    """Another volume's snapshots fill the first pages. The DELETE waits until a person deletes those of `shop`."""
    async with running_system() as system:
        volume = await create_volumes(system, "other-volume")
        for number in range(4):
            await create_snapshot(system, f"of-another-{number}", volume_name="other-volume")
        snapshot_ids = {name: await create_snapshot(system, name) for name in ("before-upgrade", "after-upgrade")}
        await system.set_quirks(pageLimit=2)  # items on a page
        since = await last_call_number(system)
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", "SnapshotsExist", within=7)  # just after deletion-delay (5 s)
        first = await system.status("BlockStorage", "shop")
        await asyncio.sleep(400)  # longer than the longest pause between two attempts (300 s)
        item = await system.get("BlockStorage", "shop") or {}
        assert item["status"]["message"].partition(RETRIES_AT)[0] == first["message"].partition(RETRIES_AT)[0]
        assert (item["status"]["phase"], item["status"]["resourceID"]) == ("Deleting", volume)
        assert condition(item, "Ready")["reason"] == "SnapshotsExist"
        assert condition(item, "Stalled")["status"] == "True"
        named = ", ".join(f"{name!r} ({snapshot_ids[name]})" for name in sorted(snapshot_ids, reverse=True))
        assert f"it still has snapshots: {named}." in first["message"]
        assert "Delete the listed resources first" in first["message"]
        events = await system.events(reason="SnapshotsExist")
        assert [event["type"] for event in events] == ["Warning"]
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{snapshot_ids['before-upgrade']}")
        await asyncio.sleep(400)  # the setting phase-timeout (600 s) is over now
        item = await system.get("BlockStorage", "shop") or {}
        assert (condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]) == ("Timeout", "True")
        assert f"it still has snapshots: 'after-upgrade' ({snapshot_ids['after-upgrade']})" in item["status"]["message"]
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{snapshot_ids['after-upgrade']}")
        await system.until_gone("BlockStorage", "shop", within=400)
        assert [row["status"] for row in await system.writes(since)] == [202]
        assert len(await system.resources("Snapshot")) == 4  # those of the other volume


@pytest.mark.parametrize("failure", sorted(LIST_FAILURES))
async def test_the_deletion_waits_while_the_snapshots_cannot_be_listed(failure: str) -> None:
    async with running_system() as system:
        await create_volumes(system)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await system.inject_faults({"match": {"method": "GET", "path": "/snapshots$"}, "then": LIST_FAILURES[failure]})
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(150)
        assert await system.writes(since) == []
        assert (await system.status("BlockStorage", "shop"))["phase"] in ("Deleting", "Failed")
        assert len(await system.calls(since, path="/snapshots")) > 2
        await system.admin("DELETE", "faults")
        await system.until_gone("BlockStorage", "shop", within=400)
        assert [row["status"] for row in await system.writes(since)] == [202]


@pytest.mark.core
async def test_the_deletion_waits_while_the_list_of_snapshots_changes_between_its_pages() -> None:
    """The only snapshot moves to another page while the operator reads. It sends no DELETE until two reads agree."""
    async with running_system() as system:
        await create_volumes(system, "other-volume")
        await create_snapshot(system, "first-of-another", volume_name="other-volume")
        await create_snapshot(system, "second-of-another", volume_name="other-volume")
        snapshot_id = await create_snapshot(system, "first-of-second-page")
        await system.set_quirks(pageLimit=2, skipOnPaging=True)  # the first item of each later page is missing
        since = await last_call_number(system)
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(120)
        assert len(await system.calls(since, path="/snapshots")) >= 4  # two pages, at least twice
        assert await system.writes(since) == []
        await system.set_quirks(skipOnPaging=False)
        await system.until_reason("BlockStorage", "shop", "SnapshotsExist", within=150)
        await system.admin("DELETE", f"resources/{snapshot_id}")
        await system.until_gone("BlockStorage", "shop", within=400)


async def test_a_404_for_an_empty_list_of_snapshots_does_not_block_the_deletion() -> None:
    async with running_system() as system:
        await create_volumes(system)
        await system.set_quirks(emptyListIs404=True)
        await system.delete("BlockStorage", "shop")
        await system.until_gone("BlockStorage", "shop", within=30)
