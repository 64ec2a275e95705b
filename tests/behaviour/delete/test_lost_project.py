"""Deletion when the whole project is lost, or when the cloud hides the result with a 403 (cases 55, 56)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.house import House
from tests.support.kinds import absent, reason_is, shown
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
FORBIDDEN = {"status": 403, "body": {"title": "Forbidden", "status": 403}}
WINDOW = 60
"""Seconds of one propagation window. After two of them the loss of a project is believed."""
RELEASE = "arubacloud.com/delete-policy: orphan"
"""The way out that the message must name."""


async def ready(house: House, kind: str) -> Object:
    return condition(await shown(house, kind), "Ready")


async def lose_the_project(house: House, company: bool) -> str:
    """Deletes the project and its contents in the console. With `company`, another project remains."""
    lost = str((await house.status("Project", kinds.name("Project")))["resourceID"])
    if company:
        await house.admin("POST", "resources", {"kind": "Project", "name": "other"})
    await house.admin("DELETE", f"resources/{lost}")
    return lost


async def has_deleted_event(house: House, uid: str) -> None:
    await asyncio.sleep(5)
    events = [event["reason"] for event in await house.events() if event["involvedObject"]["uid"] == uid]
    assert events.count("Deleted") == 1


LOSSES = [(kind, company) for company in (True, False) for kind in kinds.CHILDREN]
"""Each kind, with and without another project in the account."""


@pytest.mark.parametrize(("kind", "company"), LOSSES)
async def test_case_55_the_project_was_deleted_in_the_console(kind: str, company: bool) -> None:
    """The operator must see the loss for two propagation windows before it removes the object.

    The key or the gateway could be wrong for a moment (cases 14), whether other projects are visible or not.
    """
    async with running_house() as house:
        await kinds.active(house, kind)
        uid = (await shown(house, kind))["metadata"]["uid"]
        await asyncio.sleep(120)
        lost, since = await lose_the_project(house, company), await last_call(house)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(2 * WINDOW - 5)
        item = await shown(house, kind)
        assert (item["status"]["phase"], item["metadata"]["uid"]) == ("Deleting", uid)
        assert condition(item, "Ready")["reason"] == "TenantUnreadable"
        await house.until(lambda: absent(house, kind), within=100, every=1)
        assert [row["status"] for row in await house.writes(since)] in ([], [404])
        await has_deleted_event(house, uid)
        looks = [row for row in await house.calls(since) if row["path"] == f"/projects/{lost}" and row["status"] == 404]
        assert len(looks) >= 2


async def test_case_55_the_only_project_of_an_account_was_deleted() -> None:
    """An empty account looks like a wrong API key, so the operator waits before it removes the object."""
    async with running_house() as house:
        await kinds.active(house, "Project")
        uid = (await shown(house, "Project"))["metadata"]["uid"]
        await lose_the_project(house, company=False)
        await house.delete("Project", kinds.name("Project"))
        await house.until(lambda: absent(house, "Project"), within=200)
        await has_deleted_event(house, uid)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_55_the_project_answers_403_and_the_resource_404(kind: str) -> None:
    """This does not prove that the resource is gone. The object stays and its message names the way out."""
    async with running_house() as house:
        await kinds.active(house, kind)
        await asyncio.sleep(120)
        lost = await lose_the_project(house, company=True)
        await house.faults({"match": {"path": f"/projects/{lost}$"}, "then": FORBIDDEN})
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: reason_is(house, kind, "Forbidden"), within=60)
        since = await last_call(house)
        await asyncio.sleep(300)
        assert await reason_is(house, kind, "Forbidden")
        await asyncio.sleep(600)
        item = await shown(house, kind)
        assert item["status"]["resourceID"]
        assert RELEASE in item["status"]["message"]
        looks = [row for row in await house.calls(since) if kinds.KINDS[kind].collection.name in row["path"]]
        assert 3 <= len(looks) <= 65
        assert await house.writes(since) == []
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=400, every=5)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_55_everything_in_the_project_answers_403(kind: str) -> None:
    """The resource still exists. The object stays, and the resource is deleted when access is back."""
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await asyncio.sleep(120)
        place = (await house.status("Project", kinds.name("Project")))["resourceID"]
        await house.faults({"match": {"path": f"/projects/{place}"}, "then": FORBIDDEN})
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(400)
        item = await shown(house, kind)
        assert (condition(item, "Ready")["reason"], item["status"]["resourceID"]) == ("Forbidden", resource)
        assert [row["deletedAt"] for row in await kinds.ever(house, kind)] == [None]
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=400, every=5)
        assert [row["deletedAt"] is None for row in await kinds.ever(house, kind)] == [False]


async def deleted_and_hidden(house: House, kind: str) -> str:
    """The DELETE succeeds, but every later GET gets a 403."""
    resource = await kinds.active(house, kind)
    await house.delete(kind, kinds.name(kind))
    await house.until(lambda: _asked(house, kind), every=0.05)
    await house.faults({"match": {"method": "GET", "path": f"/{resource}$"}, "then": FORBIDDEN})
    return resource


async def _asked(house: House, kind: str) -> bool:
    return bool(await kinds.deletes(house, kind))


@pytest.mark.parametrize("kind", kinds.STATEFUL)
async def test_case_56_a_403_follows_the_successful_delete(kind: str) -> None:
    """The operator sends no second DELETE and removes the object soon after a 404.

    Projects and key pairs are gone immediately, so there is nothing to test.
    """
    async with running_house() as house:
        await deleted_and_hidden(house, kind)
        await asyncio.sleep(180)
        assert await reason_is(house, kind, "Forbidden")
        assert (await shown(house, kind))["status"]["phase"] == "Deleting"
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=40)
        assert len(await kinds.deletes(house)) == 1


@pytest.mark.parametrize("kind", kinds.STATEFUL)
async def test_case_56_the_403_after_the_delete_never_ends(kind: str) -> None:
    """The message names the annotation that releases the object. It works at once and without a call."""
    async with running_house() as house:
        await deleted_and_hidden(house, kind)
        await asyncio.sleep(1200)
        assert RELEASE in (await shown(house, kind))["status"]["message"]
        assert len(await kinds.deletes(house)) == 1
        since = await last_call(house)
        name, _, value = RELEASE.partition(": ")
        await house.patch(kind, kinds.name(kind), {"metadata": {"annotations": {name: value}}})
        await house.until(lambda: absent(house, kind), within=5)
        assert await house.calls(since) == []
