"""The annotation reconcile-at triggers a new read of the cloud (cases 67)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, no_duplicates, settled
from tests.support.console import last_call, set_to
from tests.support.edits import cloud_has, present
from tests.support.house import CLOUD, House
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
RECONCILE_AT = "arubacloud.com/reconcile-at"
INVALID = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked"}]}
RETAGGED = [kind for kind in kinds.ALL if "tags" in kinds.KINDS[kind].mutable]


async def ask(house: House, kind: str, text: str) -> None:
    await house.patch(kind, kinds.name(kind), {"metadata": {"annotations": {RECONCILE_AT: text}}})


async def status(house: House, kind: str) -> Object:
    return await house.status(kind, kinds.name(kind))


async def handled(house: House, kind: str) -> Any:
    return (await status(house, kind)).get("lastHandledReconcileAt")


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_67_a_new_value_triggers_one_read(kind: str) -> None:
    """Any new value triggers one read within a second and is recorded in the status. The same value triggers none.

    Nothing else in the status changes.
    """
    async with running_house(environ={"ARUBA_LISTING_AGE": "1h"}) as house:
        await kinds.active(house, kind)
        await asyncio.sleep(120)
        before, since = await status(house, kind), await last_call(house)
        assert "lastHandledReconcileAt" not in before
        for text in ("2026-07-01T10:00:00Z", "now, please", "x" * 300):
            since = await last_call(house)
            await ask(house, kind, text)
            await asyncio.sleep(1)
            reads = [row["method"] for row in await house.calls(since)]
            assert reads == ["GET"]
            assert await status(house, kind) == {**before, "lastHandledReconcileAt": text[:128]}
            await house.patch(kind, kinds.name(kind), {"metadata": {"annotations": {"other": text[:20]}}})
            await asyncio.sleep(30)
            assert len(await house.calls(since)) == 1


@pytest.mark.parametrize("kind", RETAGGED)
async def test_case_67_a_change_in_the_cloud_is_found_at_once(kind: str) -> None:
    """The operator would notice the change within an hour. With the annotation it corrects it within seconds."""
    async with running_house(environ={"ARUBA_LISTING_AGE": "1h"}) as house:
        resource = await kinds.active(house, kind)
        await asyncio.sleep(60)
        since = await last_call(house)
        await set_to(house, kind, "tags", ["from-console"])
        await asyncio.sleep(300)
        assert await house.writes(since) == []
        await ask(house, kind, "incident-12")
        await asyncio.sleep(4)
        assert [row["method"] for row in await house.writes(since)] == ["PUT"]
        assert cloud_has(house, kind, resource, "tags") == sorted(present(kind, "tags") or [])
        await asyncio.sleep(5)
        assert settled(await house.get(kind, kinds.name(kind)) or {})


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_67_a_rejected_request_is_repeated_at_once(kind: str) -> None:
    """An invalid request is normally repeated every hour. Each new value of the annotation repeats it once."""
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        fault = {"method": "POST", "path": kinds.collection(kind)}
        await house.faults({"match": fault, "then": {"status": 400, "body": INVALID}})
        await house.apply(item)
        await asyncio.sleep(300)
        assert len(await kinds.posts(house, kind)) == 1
        await ask(house, kind, "try-again")
        await asyncio.sleep(300)
        assert (len(await kinds.posts(house, kind)), await handled(house, kind)) == (2, "try-again")
        shown = await house.get(kind, kinds.name(kind)) or {}
        assert condition(shown, "Ready")["reason"] == "ValidationFailed"
        await house.admin("DELETE", "faults")
        await ask(house, kind, "once-more")
        await house.until(house.all_active, within=10)
        assert len(await kinds.posts(house, kind)) == 3
        await no_duplicates(house)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_67_the_value_is_recorded_after_the_read(kind: str) -> None:
    """While the cloud cannot be reached, the status does not show the value."""
    async with running_house(environ={"ARUBA_LISTING_AGE": "1h"}) as house:
        await kinds.active(house, kind)
        await asyncio.sleep(60)
        house.net.cut(CLOUD)
        await ask(house, kind, "incident-13")
        await asyncio.sleep(60)
        shown = await house.get(kind, kinds.name(kind)) or {}
        assert await handled(house, kind) is None
        ready = condition(shown, "Ready")
        assert (shown["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "Unknown", "ApiUnreachable")
        house.net.hosts[CLOUD] = house.simulator.app
        await house.until(lambda: _settled(house, kind), within=40)
        assert await handled(house, kind) == "incident-13"


async def _settled(house: House, kind: str) -> bool:
    return settled(await house.get(kind, kinds.name(kind)) or {})
