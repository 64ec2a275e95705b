"""A volume with snapshots is not deleted, since its snapshots could never be deleted afterwards (cases 31)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.house import House
from tests.support.manifests import make
from tests.support.running_house import running_house

Object = dict[str, Any]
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
    return make("BlockStorage", name, {**kinds.subject("BlockStorage")["spec"], "bootable": False, "image": None})


async def up(house: House, *volumes: str) -> str:
    """Creates the subject and these volumes. Returns the ID of the subject's resource."""
    items = [data_volume(name) for name in volumes]
    for item in items:
        del item["spec"]["image"]
    await house.apply(*items)
    return await kinds.active(house, "BlockStorage")


async def snapshot(house: House, name: str, of: str = "shop") -> str:
    """Creates a snapshot in the console. Returns its ID."""
    volume = (await house.status("BlockStorage", of))["resourceID"]
    [row] = [row for row in await house.resources("BlockStorage") if row["id"] == volume]
    body = {
        "kind": "Snapshot",
        "projectId": row["projectId"],
        "name": name,
        "properties": {"volume": {"uri": row["uri"]}},
    }
    return str((await house.admin("POST", "resources", body))["id"])


async def reason_is(house: House, reason: str) -> bool:
    return condition(await house.get("BlockStorage", "shop") or {}, "Ready").get("reason") == reason


async def absent(house: House) -> bool:
    return await house.get("BlockStorage", "shop") is None


async def test_case_31_snapshots_on_the_second_page() -> None:
    """The volume's snapshots are on later pages, after those of another volume.

    The operator sends no DELETE and names them. The deletion finishes when a person has deleted all of them.
    """
    async with running_house() as house:
        volume = await up(house, "other-volume")
        for number in range(4):
            await snapshot(house, f"of-another-{number}", of="other-volume")
        ours = {name: await snapshot(house, name) for name in ("before-upgrade", "after-upgrade")}
        await house.quirks(pageLimit=2)
        since = await last_call(house)
        await house.delete("BlockStorage", "shop")
        await house.until(lambda: reason_is(house, "SnapshotsExist"), within=2)
        first = await house.status("BlockStorage", "shop")
        await asyncio.sleep(400)
        shown = await house.get("BlockStorage", "shop") or {}
        assert shown["status"]["message"].partition(RETRY)[0] == first["message"].partition(RETRY)[0]
        assert (shown["status"]["phase"], shown["status"]["resourceID"]) == ("Deleting", volume)
        assert (await reason_is(house, "SnapshotsExist"), condition(shown, "Stalled")["status"]) == (True, "True")
        named = ", ".join(f"{name!r} ({ours[name]})" for name in sorted(ours, reverse=True))
        assert f"it still has snapshots: {named}. Delete these first" in first["message"]
        told = [event for event in await house.events() if event["reason"] == "SnapshotsExist"]
        assert [event["type"] for event in told] == ["Warning"]
        assert await house.writes(since) == []
        await house.admin("DELETE", f"resources/{ours['before-upgrade']}")
        await asyncio.sleep(400)
        shown = await house.get("BlockStorage", "shop") or {}
        assert (condition(shown, "Ready")["reason"], condition(shown, "Stalled")["status"]) == ("Timeout", "True")
        assert f"it still has snapshots: 'after-upgrade' ({ours['after-upgrade']})" in shown["status"]["message"]
        assert await house.writes(since) == []
        await house.admin("DELETE", f"resources/{ours['after-upgrade']}")
        await house.until(lambda: absent(house), within=400)
        assert [row["status"] for row in await house.writes(since)] == [202]
        assert len(await house.resources("Snapshot")) == 4


@pytest.mark.parametrize("failure", sorted(LISTS))
async def test_case_31_the_snapshots_cannot_be_listed(failure: str) -> None:
    """The operator sends no DELETE until it knows whether there are snapshots."""
    async with running_house() as house:
        await up(house)
        await asyncio.sleep(20)
        since = await last_call(house)
        await house.faults({"match": {"method": "GET", "path": "/snapshots$"}, "then": LISTS[failure]})
        await house.delete("BlockStorage", "shop")
        await asyncio.sleep(300)
        assert await house.writes(since) == []
        assert (await house.status("BlockStorage", "shop"))["phase"] in ("Deleting", "Failed")
        assert len(await house.calls(since, path="/snapshots")) > 2
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house), within=400)
        assert [row["status"] for row in await house.writes(since)] == [202]


async def test_case_31_the_list_of_snapshots_changes_between_its_pages() -> None:
    """The only snapshot moves to another page while the operator reads. It sends no DELETE until two reads agree."""
    async with running_house() as house:
        await up(house, "other-volume")
        await snapshot(house, "first-of-another", of="other-volume")
        await snapshot(house, "second-of-another", of="other-volume")
        made = await snapshot(house, "first-of-third-page")
        await house.quirks(pageLimit=2, skipOnPaging=True)
        since = await last_call(house)
        await house.delete("BlockStorage", "shop")
        await asyncio.sleep(120)
        assert len(await house.calls(since, path="/snapshots")) >= 4
        assert await house.writes(since) == []
        await house.quirks(skipOnPaging=False)
        await house.until(lambda: reason_is(house, "SnapshotsExist"), within=150)
        await house.admin("DELETE", f"resources/{made}")
        await house.until(lambda: absent(house), within=400)


async def test_case_31_a_404_for_an_empty_list_of_snapshots() -> None:
    """Some lists answer 404 when they are empty. The volume is deleted."""
    async with running_house() as house:
        await up(house)
        await house.quirks(emptyListIs404=True)
        await house.delete("BlockStorage", "shop")
        await house.until(lambda: absent(house), within=30)


async def test_case_31_a_project_waits_for_a_volume_with_snapshots() -> None:
    """The project names the volume and is deleted when the snapshot is gone."""
    async with running_house() as house:
        await up(house)
        made = await snapshot(house, "kept-for-audit")
        await house.delete("Project", "shop")
        await house.until(lambda: reason_is(house, "SnapshotsExist"), within=60)
        project = await house.get("Project", "shop") or {}
        assert condition(project, "Ready")["reason"] == "ChildrenExist"
        assert "BlockStorage default/shop" in project["status"]["message"]
        assert await kinds.deletes(house) == []
        await house.admin("DELETE", f"resources/{made}")
        await house.until(house.all_gone, within=400)
        assert await house.resources() == []
