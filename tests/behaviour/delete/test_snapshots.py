"""A volume with snapshots is not deleted, since its snapshots could never be deleted afterwards."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.databases import until_reason
from tests.support.manifests import cloud_object
from tests.support.system import System, running_system
from tests.support.types import Object

RETRY = ". The operator retries at"
"""What follows is the time of the next attempt."""
LISTS: dict[str, Object] = {
    "500": {"status": 500, "body": {"title": "Internal Server Error"}},
    "403": {"status": 403, "body": {"title": "Forbidden"}},
    "html 404": {"status": 404, "text": "<html><body>Not found</body></html>"},
    "429": {"status": 429, "headers": {"retry-after": "20"}},
    "not JSON": {"status": 200, "text": "yes"},
    "empty page, another total": {"status": 200, "body": {"total": 3, "values": []}},
    "cut": {"drop": "before"},
    "slow": {"delay": 40},
}
"""Ways in which the list of snapshots can fail."""


def data_volume(name: str) -> Object:
    return cloud_object(
        "BlockStorage", name, {**kinds.subject("BlockStorage")["spec"], "bootable": False, "image": None}
    )


async def up(system: System, *volumes: str) -> str:
    """Creates the subject and these volumes. Returns the ID of the subject's resource."""
    items = [data_volume(name) for name in volumes]
    for item in items:
        del item["spec"]["image"]
    await system.apply(*items)
    return await kinds.create_subject(system, "BlockStorage")


async def snapshot(system: System, name: str, of: str = "shop") -> str:
    """Creates a snapshot in the console. Returns its ID."""
    volume = (await system.status("BlockStorage", of))["resourceID"]
    [row] = [row for row in await system.resources("BlockStorage") if row["id"] == volume]
    body = {
        "kind": "Snapshot",
        "projectId": row["projectId"],
        "name": name,
        "properties": {"volume": {"uri": row["uri"]}},
    }
    return str((await system.admin("POST", "resources", body))["id"])


async def reason_is(system: System, reason: str) -> bool:
    return condition(await system.get("BlockStorage", "shop") or {}, "Ready").get("reason") == reason


async def absent(system: System) -> bool:
    return await system.get("BlockStorage", "shop") is None


@pytest.mark.quick
@pytest.mark.field_case(31)
async def test_snapshots_on_the_second_page() -> None:
    """The volume's snapshots are on later pages, after those of another volume.

    The operator sends no DELETE and names them. The deletion finishes when a person has deleted all of them.
    """
    async with running_system() as system:
        volume = await up(system, "other-volume")
        for number in range(4):
            await snapshot(system, f"of-another-{number}", of="other-volume")
        ours = {name: await snapshot(system, name) for name in ("before-upgrade", "after-upgrade")}
        await system.set_quirks(pageLimit=2)
        since = await last_call_number(system)
        await system.delete("BlockStorage", "shop")
        await system.until(lambda: reason_is(system, "SnapshotsExist"), within=7)
        first = await system.status("BlockStorage", "shop")
        await asyncio.sleep(400)
        shown = await system.get("BlockStorage", "shop") or {}
        assert shown["status"]["message"].partition(RETRY)[0] == first["message"].partition(RETRY)[0]
        assert (shown["status"]["phase"], shown["status"]["resourceID"]) == ("Deleting", volume)
        assert (await reason_is(system, "SnapshotsExist"), condition(shown, "Stalled")["status"]) == (True, "True")
        named = ", ".join(f"{name!r} ({ours[name]})" for name in sorted(ours, reverse=True))
        assert f"it still has snapshots: {named}. Delete these first" in first["message"]
        told = await system.events(reason="SnapshotsExist")
        assert [event["type"] for event in told] == ["Warning"]
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{ours['before-upgrade']}")
        await asyncio.sleep(400)
        shown = await system.get("BlockStorage", "shop") or {}
        assert (condition(shown, "Ready")["reason"], condition(shown, "Stalled")["status"]) == ("Timeout", "True")
        assert f"it still has snapshots: 'after-upgrade' ({ours['after-upgrade']})" in shown["status"]["message"]
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{ours['after-upgrade']}")
        await system.until(lambda: absent(system), within=400)
        assert [row["status"] for row in await system.writes(since)] == [202]
        assert len(await system.resources("Snapshot")) == 4


@pytest.mark.parametrize("failure", sorted(LISTS))
@pytest.mark.field_case(31)
async def test_the_snapshots_cannot_be_listed(failure: str) -> None:
    """The operator sends no DELETE until it knows whether there are snapshots."""
    async with running_system() as system:
        await up(system)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await system.inject_faults({"match": {"method": "GET", "path": "/snapshots$"}, "then": LISTS[failure]})
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(300)
        assert await system.writes(since) == []
        assert (await system.status("BlockStorage", "shop"))["phase"] in ("Deleting", "Failed")
        assert len(await system.calls(since, path="/snapshots")) > 2
        await system.admin("DELETE", "faults")
        await system.until(lambda: absent(system), within=400)
        assert [row["status"] for row in await system.writes(since)] == [202]


@pytest.mark.quick
@pytest.mark.field_case(31)
async def test_the_list_of_snapshots_changes_between_its_pages() -> None:
    """The only snapshot moves to another page while the operator reads. It sends no DELETE until two reads agree."""
    async with running_system() as system:
        await up(system, "other-volume")
        await snapshot(system, "first-of-another", of="other-volume")
        await snapshot(system, "second-of-another", of="other-volume")
        made = await snapshot(system, "first-of-third-page")
        await system.set_quirks(pageLimit=2, skipOnPaging=True)
        since = await last_call_number(system)
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(120)
        assert len(await system.calls(since, path="/snapshots")) >= 4
        assert await system.writes(since) == []
        await system.set_quirks(skipOnPaging=False)
        await system.until(lambda: reason_is(system, "SnapshotsExist"), within=150)
        await system.admin("DELETE", f"resources/{made}")
        await system.until(lambda: absent(system), within=400)


@pytest.mark.field_case(31)
async def test_a_404_for_an_empty_list_of_snapshots() -> None:
    """Some lists answer 404 when they are empty. The volume is deleted."""
    async with running_system() as system:
        await up(system)
        await system.set_quirks(emptyListIs404=True)
        await system.delete("BlockStorage", "shop")
        await system.until(lambda: absent(system), within=30)


@pytest.mark.quick
@pytest.mark.field_case(31)
async def test_a_project_waits_for_a_volume_with_snapshots() -> None:
    """The project names the snapshot and is deleted when that is gone."""
    async with running_system() as system:
        await up(system)
        made = await snapshot(system, "kept-for-audit")
        await system.delete("Project", "shop")
        assert f"Snapshot 'kept-for-audit' ({made})" in await until_reason(system, "Project", "DeletionBlocked")
        assert await kinds.deleted_paths(system) == []
        await system.admin("DELETE", f"resources/{made}")
        await system.until(system.all_gone, within=400)
        assert await system.resources() == []
