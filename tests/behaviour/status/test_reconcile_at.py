"""The annotation reconcile-at triggers a new read of the cloud."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import assert_no_duplicates, condition, is_settled
from tests.support.console import last_call_number, set_in_cloud
from tests.support.edits import cloud_value, initial_value
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

RECONCILE_AT = "arubacloud.com/reconcile-at"
INVALID = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked"}]}
RETAGGED = [kind for kind in kinds.ALL if "tags" in kinds.KINDS[kind].mutable]


async def ask(system: System, kind: str, text: str) -> None:
    await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": {RECONCILE_AT: text}}})


async def status(system: System, kind: str) -> Object:
    return await system.status(kind, kinds.name(kind))


async def handled(system: System, kind: str) -> Any:
    return (await status(system, kind)).get("lastHandledReconcileAt")


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(67)
async def test_a_new_value_triggers_one_read(kind: str) -> None:
    """Any new value triggers one read within a second and is recorded in the status. The same value triggers none.

    Nothing else in the status changes.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "1h"}) as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(120)
        before, since = await status(system, kind), await last_call_number(system)
        assert "lastHandledReconcileAt" not in before
        for text in ("2026-07-01T10:00:00Z", "now, please", "x" * 300):
            since = await last_call_number(system)
            await ask(system, kind, text)
            await asyncio.sleep(1)
            reads = [row["method"] for row in await system.calls(since)]
            assert reads == ["GET"]
            assert await status(system, kind) == {**before, "lastHandledReconcileAt": text[:128]}
            await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": {"other": text[:20]}}})
            await asyncio.sleep(30)
            assert len(await system.calls(since)) == 1


@pytest.mark.parametrize("kind", RETAGGED)
@pytest.mark.field_case(67)
async def test_a_change_in_the_cloud_is_found_at_once(kind: str) -> None:
    """The operator would notice the change within an hour. With the annotation it corrects it within seconds."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "1h"}) as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(60)
        since = await last_call_number(system)
        await set_in_cloud(system, kind, "tags", ["from-console"])
        await asyncio.sleep(300)
        assert await system.writes(since) == []
        await ask(system, kind, "incident-12")
        await asyncio.sleep(4)
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]
        assert cloud_value(system, kind, resource, "tags") == sorted(initial_value(kind, "tags") or [])
        await asyncio.sleep(5)
        assert is_settled(await system.get(kind, kinds.name(kind)) or {})


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(67)
async def test_a_rejected_request_is_repeated_at_once(kind: str) -> None:
    """Each new value of the annotation repeats an invalid request once, long before its next attempt is due."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        fault = {"method": "POST", "path": kinds.collection_pattern(kind)}
        await system.inject_faults({"match": fault, "then": {"status": 400, "body": INVALID}})
        await system.apply(item)
        await asyncio.sleep(700)
        assert len(await kinds.create_requests(system, kind)) == 10
        await ask(system, kind, "try-again")
        await asyncio.sleep(300)
        assert (len(await kinds.create_requests(system, kind)), await handled(system, kind)) == (11, "try-again")
        shown = await system.get(kind, kinds.name(kind)) or {}
        assert condition(shown, "Ready")["reason"] == "ValidationFailed"
        await system.admin("DELETE", "faults")
        await ask(system, kind, "once-more")
        await system.until(system.all_active, within=10)
        assert len(await kinds.create_requests(system, kind)) == 12
        await assert_no_duplicates(system)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(67)
async def test_the_value_is_recorded_after_the_read(kind: str) -> None:
    """While the cloud cannot be reached, the status does not show the value."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "1h"}) as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(60)
        system.net.cut(CLOUD)
        await ask(system, kind, "incident-13")
        await asyncio.sleep(60)
        shown = await system.get(kind, kinds.name(kind)) or {}
        assert await handled(system, kind) is None
        ready = condition(shown, "Ready")
        assert (shown["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "Unknown", "ApiUnreachable")
        system.net.hosts[CLOUD] = system.simulator.app
        await system.until(lambda: _settled(system, kind), within=40)
        assert await handled(system, kind) == "incident-13"


async def _settled(system: System, kind: str) -> bool:
    return is_settled(await system.get(kind, kinds.name(kind)) or {})
