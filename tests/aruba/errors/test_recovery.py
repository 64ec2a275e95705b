"""Tests that a failed object recovers automatically or after an edit, and can always be deleted."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.errors.stalled_states import phase_reason_and_stalled
from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.kinds import delete_subject, is_subject_gone, live_subject, subject_message
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = [pytest.mark.every_kind, pytest.mark.sample(1), pytest.mark.field_case(8)]

FORBIDDEN = {"status": 403, "body": {"title": "Forbidden"}}
SECONDS_UNTIL_FAILED = 640
"""For an object without progress: the setting phase-timeout (600 s), and one more pass."""


async def fail_creates_until_timeout(system: System, kind: str, then: Object) -> None:
    """Applies the subject, and treats each of its creates as the fault rule `then` says until the phase times out."""
    await kinds.apply_with_create_fault(system, kind, then)
    await asyncio.sleep(SECONDS_UNTIL_FAILED)
    assert await phase_reason_and_stalled(system, kind) == ("Failed", "Timeout", "False")
    assert "resourceID" not in (await live_subject(system, kind))["status"]


@pytest.mark.sample(2)
@pytest.mark.parametrize("edited", [False, True], ids=["untouched", "edited"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.needs_tags_or_region
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_failed_create_recovers(kind: str, edited: bool) -> None:
    """The cloud allows the create again. The operator retries after its backoff, or at once if the spec is edited."""
    async with running_system() as system:
        await fail_creates_until_timeout(system, kind, FORBIDDEN)
        assert "Forbidden" in await subject_message(system, kind)
        await system.admin("DELETE", "faults")
        tries = len(await kinds.create_requests(system, kind))
        if edited:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["edited"]}})
        await system.until(system.all_active, within=12 if edited else 370, every=1)  # the backoff is up to 360 s
        assert len(await kinds.create_requests(system, kind)) == tries + 1
        assert len(await kinds.resources_ever_created(system, kind)) == 1  # includes deleted resources


@pytest.mark.core
@pytest.mark.parametrize("kind", ["ElasticIP"])
@pytest.mark.parametrize("is_ready", [False, True], ids=["in-creation", "ready"])
async def test_a_late_create_ends_the_failure_although_its_status_was_overwritten(kind: str, is_ready: bool) -> None:
    """With two replicas, a call that still has the status from before the create can overwrite the create's status."""
    async with running_system() as system:
        await fail_creates_until_timeout(system, kind, FORBIDDEN)
        failed = (await live_subject(system, kind))["status"]
        await system.set_quirks(neverSettle=None if is_ready else kind)
        await system.admin("DELETE", "faults")
        await system.until(lambda: kinds.resources_ever_created(system, kind), within=370)
        await asyncio.sleep(10)

        item = await live_subject(system, kind)
        url = f"{system.path(item)}/{kinds.name(kind)}/status"
        assert (await system.kube.put(url, json={**item, "status": failed})).status_code == 200
        await asyncio.sleep(10)

        status = (await live_subject(system, kind))["status"]
        assert status["phase"] == ("Active" if is_ready else "Provisioning")
        assert "lastError" not in status


@pytest.mark.core
async def test_the_revert_of_an_edit_that_timed_out_removes_its_error() -> None:
    kind = "ElasticIP"
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        tags = (await live_subject(system, kind))["spec"].get("tags")
        await system.inject_faults({"match": {"method": "PUT"}, "then": FORBIDDEN})
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["edited"]}})
        await asyncio.sleep(SECONDS_UNTIL_FAILED)
        assert await phase_reason_and_stalled(system, kind) == ("Failed", "Timeout", "False")
        assert "Forbidden" in (await live_subject(system, kind))["status"]["lastError"]

        await system.patch(kind, kinds.name(kind), {"spec": {"tags": tags}})
        await system.until(system.all_active, within=30)
        assert "lastError" not in (await live_subject(system, kind))["status"]


@pytest.mark.parametrize("kind", kinds.WITH_STATE)  # the kinds whose resources report a state
@pytest.mark.needs_tags_or_region
async def test_an_object_with_a_failed_resource_is_deleted(kind: str) -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        resource = await kinds.create_subject(system, kind)
        await system.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "out of luck"})
        await asyncio.sleep(15)
        assert await phase_reason_and_stalled(system, kind) == ("Failed", "CloudFailed", "True")
        assert "out of luck" in await subject_message(system, kind)
        await delete_subject(system, kind, within=20)
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system)] == [resource]


@pytest.mark.parametrize("kind", kinds.WITH_STATE)
async def test_an_object_that_timed_out_is_deleted(kind: str) -> None:
    """The resource was created but never became ready. The deletion sends a DELETE."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.set_quirks(neverSettle=kind)  # its operations never finish
        await system.apply(item)
        job_seconds = kinds.KINDS[kind].max_job_duration.total_seconds()  # extra time for a running cloud job
        await asyncio.sleep(SECONDS_UNTIL_FAILED + job_seconds)
        assert await phase_reason_and_stalled(system, kind) == ("Failed", "Timeout", "False")
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(30)
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_subject_gone(system, kind), within=120)
        assert [bool(row["deletedAt"]) for row in await kinds.resources_ever_created(system, kind)] == [True]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore repeats its create only with new consent from the user
async def test_a_failed_object_without_a_resource_is_deleted(kind: str) -> None:
    """The operator searches the cloud for the owner tag, finds nothing, and sends no DELETE."""
    async with running_system() as system:
        await fail_creates_until_timeout(system, kind, {"drop": "before"})  # the request never reaches the cloud
        since = await last_call_number(system)
        await delete_subject(system, kind, within=100)
        reads = await system.calls(since, method="GET")
        assert [row["path"].rpartition("/")[2] for row in reads].count(kinds.KINDS[kind].collection.name) >= 1
        assert await kinds.deleted_paths(system) == []
        assert await kinds.resources_ever_created(system, kind) == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_failed_object_with_an_unknown_resource_is_deleted(kind: str) -> None:
    """The create's response is lost and lists fail. The object is kept until its resource is found and deleted."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        lists = {"method": "GET", "path": kinds.collection_pattern(kind)}
        # The first list, before the create, succeeds.
        await system.inject_faults({"match": lists, "after": 1, "then": {"status": 500, "body": {}}})
        await kinds.inject_create_fault(system, kind, {"drop": "after"})  # the response is lost
        await system.apply(kinds.subject(kind))
        await asyncio.sleep(SECONDS_UNTIL_FAILED)
        assert (await live_subject(system, kind))["status"]["phase"] == "Failed"
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(200)
        assert (await phase_reason_and_stalled(system, kind))[0] in ("Deleting", "Failed")
        assert await kinds.deleted_paths(system) == []
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=100)
        [row] = await kinds.resources_ever_created(system, kind)
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system, kind)] == [row["id"]]
        assert row["deletedAt"] is not None
        assert len(await kinds.create_requests(system, kind)) == 1
