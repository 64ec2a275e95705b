"""The annotation reconcile-at triggers a new read of the cloud."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import assert_no_duplicates, condition, is_active_and_ready
from tests.support.console import last_call_number, set_in_cloud
from tests.support.edits import cloud_value, initial_value, is_up_to_date
from tests.support.kinds import apply_with_create_fault, live_subject, subject_status
from tests.support.system import CLOUD, running_system
from tests.support.tenants import annotate_subject

pytestmark = [pytest.mark.every_kind, pytest.mark.field_case(67)]

VALIDATION_ERROR = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked"}]}


FURTHER_READS = {"CloudServer": "/subnets", "ScheduledJob": "/executions", "VPNTunnel": "/connectionState"}
"""What the operator also reads for a server's attachments, a job's last result and a tunnel's state."""


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_new_value_triggers_one_read(kind: str) -> None:
    """Any new value triggers one read within a second and is recorded in the status. The same value triggers none.

    Nothing else in the status changes.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "1h"}) as system:  # no periodic read during the test
        await kinds.create_subject(system, kind)
        await asyncio.sleep(120)
        before, since = await subject_status(system, kind), await last_call_number(system)
        assert "lastHandledReconcileAt" not in before
        for text in ("2026-07-01T10:00:00Z", "now, please", "x" * 300):
            since = await last_call_number(system)
            await annotate_subject(system, kind, reconcile_at=text)
            await asyncio.sleep(1)
            calls = await system.calls(since)
            own = [row for row in calls if not row["path"].endswith(FURTHER_READS.get(kind, ()))]
            assert [row["method"] for row in own] == ["GET"], [row["path"] for row in own]
            # The status keeps the first 128 characters of the value.
            assert await subject_status(system, kind) == {**before, "lastHandledReconcileAt": text[:128]}
            await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": {"other": text[:20]}}})
            await asyncio.sleep(30)
            assert len(await system.calls(since)) == len(calls)


@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
@pytest.mark.cloud_keeps_tags
async def test_a_change_in_the_cloud_is_found_at_once(kind: str) -> None:
    """The operator would notice the change within an hour. With the annotation it corrects it within seconds."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "1h"}) as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(60)
        since = await last_call_number(system)
        await set_in_cloud(system, kind, "tags", ["from-console"])
        await asyncio.sleep(300)
        assert await system.writes(since) == []
        await annotate_subject(system, kind, reconcile_at="incident-12")
        await asyncio.sleep(4)
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]
        assert cloud_value(system, kind, resource, "tags") == sorted(initial_value(kind, "tags") or [])
        await asyncio.sleep(5)
        assert is_active_and_ready(await live_subject(system, kind))


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(1)
async def test_a_rejected_request_is_repeated_at_once(kind: str) -> None:
    """Each new value of the annotation repeats a create that the cloud has refused, once and before the retry."""
    async with running_system() as system:
        await apply_with_create_fault(system, kind, {"status": 400, "body": VALIDATION_ERROR})
        await asyncio.sleep(700)
        assert len(await kinds.create_requests(system, kind)) == 10  # the attempts of the backoff in 700 s
        await annotate_subject(system, kind, reconcile_at="try-again")
        await asyncio.sleep(300)
        assert len(await kinds.create_requests(system, kind)) == 11
        assert (await subject_status(system, kind))["lastHandledReconcileAt"] == "try-again"
        live = await live_subject(system, kind)
        assert condition(live, "Ready")["reason"] == "ValidationFailed"
        await system.admin("DELETE", "faults")
        await annotate_subject(system, kind, reconcile_at="once-more")
        await system.until(system.all_active, within=10)
        assert len(await kinds.create_requests(system, kind)) == 12
        await assert_no_duplicates(system)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_the_value_is_recorded_after_the_read(kind: str) -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "1h"}) as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(60)
        system.net.cut(CLOUD)  # makes the cloud unreachable
        await annotate_subject(system, kind, reconcile_at="incident-13")
        await asyncio.sleep(60)
        live = await live_subject(system, kind)
        assert "lastHandledReconcileAt" not in live["status"]
        ready = condition(live, "Ready")
        assert (live["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "Unknown", "ApiUnreachable")
        system.net.hosts[CLOUD] = system.simulator.app  # undoes `cut`: the cloud is reachable again
        await system.until(lambda: is_up_to_date(system, kind), within=40)
        assert (await subject_status(system, kind))["lastHandledReconcileAt"] == "incident-13"
