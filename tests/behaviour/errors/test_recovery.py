"""A failed object recovers automatically or after an edit, and can always be deleted (cases 8)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.house import House
from tests.support.kinds import absent, shown
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
FORBIDDEN = {"status": 403, "body": {"title": "Forbidden"}}
TIMEOUT = 640
"""Seconds after which an object without progress is Failed."""


async def told(house: House, kind: str) -> tuple[str, str, str]:
    """Returns phase, reason of Ready, and Stalled."""
    item = await shown(house, kind)
    return item["status"]["phase"], condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]


async def timed_out(house: House, kind: str, then: Object) -> None:
    """Answers every POST of the subject like this until the phase has timed out."""
    item = await kinds.prepared(house, kind)
    await house.faults({"match": {"method": "POST", "path": kinds.collection(kind)}, "then": then})
    await house.apply(item)
    await asyncio.sleep(TIMEOUT)
    assert await told(house, kind) == ("Failed", "Timeout", "False")
    assert "resourceID" not in (await shown(house, kind))["status"]


@pytest.mark.parametrize("edited", [False, True], ids=["untouched", "edited"])
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_08_a_failed_create_recovers(kind: str, edited: bool) -> None:
    """The cloud allows the create again. The operator retries after its pause, or at once if the spec is edited."""
    async with running_house() as house:
        await timed_out(house, kind, FORBIDDEN)
        assert "Forbidden" in (await shown(house, kind))["status"]["message"]
        await house.admin("DELETE", "faults")
        tries = len(await kinds.posts(house, kind))
        if edited:
            await house.patch(kind, kinds.name(kind), {"spec": {"tags": ["edited"]}})
        await house.until(house.all_active, within=12 if edited else 370, every=1)
        assert len(await kinds.posts(house, kind)) == tries + 1
        assert len(await kinds.ever(house, kind)) == 1


@pytest.mark.parametrize("kind", kinds.STATEFUL)
async def test_case_08_an_object_with_a_failed_resource_is_deleted(kind: str) -> None:
    """The platform reports the resource as Failed. The deletion sends one DELETE."""
    async with running_house(environ={"ARUBA_LISTING_AGE": "10s"}) as house:
        resource = await kinds.active(house, kind)
        await house.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "out of luck"})
        await asyncio.sleep(15)
        assert await told(house, kind) == ("Failed", "CloudFailed", "True")
        assert "out of luck" in (await shown(house, kind))["status"]["message"]
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=20)
        assert [path.rpartition("/")[2] for path in await kinds.deletes(house)] == [resource]


@pytest.mark.parametrize("kind", kinds.STATEFUL)
async def test_case_08_an_object_that_timed_out_is_deleted(kind: str) -> None:
    """The resource was created but never became ready. The deletion sends a DELETE."""
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        await house.quirks(neverSettle=kind)
        await house.apply(item)
        await asyncio.sleep(TIMEOUT)
        assert await told(house, kind) == ("Failed", "Timeout", "False")
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(30)
        await house.quirks(neverSettle=None)
        await house.until(lambda: absent(house, kind), within=120)
        assert [row["deletedAt"] is None for row in await kinds.ever(house, kind)] == [False]


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_08_a_failed_object_without_a_resource_is_deleted(kind: str) -> None:
    """The operator searches the cloud for the owner tag, finds nothing, and sends no DELETE."""
    async with running_house() as house:
        await timed_out(house, kind, {"drop": "before"})
        since = (await house.calls())[-1]["n"]
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=100)
        looks = await house.calls(since, method="GET")
        assert [row["path"].rpartition("/")[2] for row in looks].count(kinds.KINDS[kind].collection.name) >= 1
        assert await kinds.deletes(house) == []
        assert await kinds.ever(house, kind) == []


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_08_a_failed_object_with_an_unknown_resource_is_deleted(kind: str) -> None:
    """The create succeeded, but no list is available. The object stays until its resource is found and deleted."""
    async with running_house() as house:
        await kinds.prepared(house, kind)
        lists = {"match": {"method": "GET", "path": kinds.collection(kind)}, "then": {"status": 500, "body": {}}}
        await house.faults({**lists, "after": 1})
        await house.faults({"match": {"method": "POST", "path": kinds.collection(kind)}, "then": {"drop": "after"}})
        await house.apply(kinds.subject(kind))
        await asyncio.sleep(TIMEOUT)
        assert (await shown(house, kind))["status"]["phase"] == "Failed"
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(200)
        assert (await told(house, kind))[0] in ("Deleting", "Failed")
        assert await kinds.deletes(house) == []
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=100)
        [made] = await kinds.ever(house, kind)
        assert [path.rpartition("/")[2] for path in await kinds.deletes(house, kind)] == [made["id"]]
        assert made["deletedAt"] is not None
        assert len(await kinds.posts(house, kind)) == 1
