"""Tests deletions when the whole project is lost, or when the cloud hides the result with a 403."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject, subject_message
from tests.support.system import ALL_EVENTS, System, running_system

pytestmark = [pytest.mark.every_kind, pytest.mark.sample(1)]

FORBIDDEN = {"status": 403, "body": {"title": "Forbidden", "status": 403}}
WINDOW = 60
"""The default `propagation-window`: how long reads may lag. After two windows, a project counts as lost."""
ORPHAN_ADVICE = "arubacloud.com/delete-policy=orphan"
"""The annotation that lets the object be removed without deleting its resource. The message must name it."""


async def delete_project_in_console(system: System, has_other_project: bool) -> str:
    """Deletes the project and its contents in the console. With `has_other_project`, another project remains."""
    project_id = str((await system.status("Project", kinds.name("Project")))["resourceID"])
    if has_other_project:
        await system.admin("POST", "resources", {"kind": "Project", "name": "other"})
    await system.admin("DELETE", f"resources/{project_id}")
    return project_id


async def assert_one_deleted_event(system: System, uid: str) -> None:
    await asyncio.sleep(5)
    events = [event["reason"] for event in await system.events() if event["involvedObject"]["uid"] == uid]
    assert events.count("Deleted") == 1


LOST_PROJECT_CASES = [(kind, has_other_project) for has_other_project in (True, False) for kind in kinds.IN_A_PROJECT]
"""Each kind, with and without another project in the account."""


@pytest.mark.sample(2)
@pytest.mark.parametrize(("kind", "has_other_project"), LOST_PROJECT_CASES)
@pytest.mark.field_case(55)
async def test_an_object_is_removed_after_its_project_was_deleted_in_the_console(
    kind: str, has_other_project: bool
) -> None:
    """The operator must see the loss for two propagation windows before it removes the object.

    The API key or the API's URL could be wrong for a moment, whether other projects are visible or not.
    """
    async with running_system(environ=ALL_EVENTS) as system:  # also writes the Events of routine steps
        await kinds.create_subject(system, kind)
        uid = (await live_subject(system, kind))["metadata"]["uid"]
        await asyncio.sleep(120)  # until the resource is no longer new: two windows
        project_id, since = await delete_project_in_console(system, has_other_project), await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(2 * WINDOW - 5)
        item = await live_subject(system, kind)
        assert (item["status"]["phase"], item["metadata"]["uid"]) == ("Deleting", uid)
        assert condition(item, "Ready")["reason"] == "TenantUnreadable"  # the API does not show the project
        await system.until(lambda: is_subject_gone(system, kind), within=100, every=1)
        assert [row["status"] for row in await system.writes(since)] in ([], [404])  # at most one DELETE
        await assert_one_deleted_event(system, uid)
        responses = [(row["path"], row["status"]) for row in await system.calls(since)]
        assert responses.count((f"/projects/{project_id}", 404)) >= 2  # the loss was confirmed


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(55)
async def test_a_deletion_waits_while_the_project_responds_with_403_and_the_resource_with_404(kind: str) -> None:
    """The 404 does not prove that the resource is gone. The object is kept, and advises the delete policy orphan."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(120)
        project_id = await delete_project_in_console(system, has_other_project=True)
        await system.inject_faults({"match": {"path": f"/projects/{project_id}$"}, "then": FORBIDDEN})
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: has_ready_reason(system, kind, "Forbidden"), within=60)
        since = await last_call_number(system)
        await asyncio.sleep(300)
        assert await has_ready_reason(system, kind, "Forbidden")
        await asyncio.sleep(600)
        item = await live_subject(system, kind)
        assert item["status"]["resourceID"]
        assert ORPHAN_ADVICE in whole_message(item["status"])
        reads = [row for row in await system.calls(since) if kinds.KINDS[kind].collection.name in row["path"]]
        assert 3 <= len(reads) <= 75  # 60 polls in 15 minutes, and a few listings and resyncs
        assert await system.writes(since) == []
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=5)


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(55)
async def test_a_deletion_waits_while_everything_in_the_project_responds_with_403(kind: str) -> None:
    """The resource still exists. The object is kept, and the resource is deleted when access is back."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(120)
        project_id = (await system.status("Project", kinds.name("Project")))["resourceID"]
        await system.inject_faults({"match": {"path": f"/projects/{project_id}"}, "then": FORBIDDEN})
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(400)
        item = await live_subject(system, kind)
        assert (condition(item, "Ready")["reason"], item["status"]["resourceID"]) == ("Forbidden", resource)
        assert [row["deletedAt"] for row in await kinds.resources_ever_created(system, kind)] == [None]
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=5)
        assert [bool(row["deletedAt"]) for row in await kinds.resources_ever_created(system, kind)] == [True]


async def delete_and_forbid_reads(system: System, kind: str) -> str:
    """Creates and deletes the subject. The DELETE succeeds, but every later GET gets a 403, also that of the list."""
    resource = await kinds.create_subject(system, kind)
    await system.delete(kind, kinds.name(kind))
    await system.until(lambda: kinds.deleted_paths(system, kind), every=0.05)  # until the DELETE was sent
    hidden = f"/{system.catalog[kind].collection.name}(/{resource})?$"  # such as "vpcs"
    await system.inject_faults({"match": {"method": "GET", "path": hidden}, "then": FORBIDDEN})
    return resource


@pytest.mark.parametrize("kind", kinds.WITH_STATE)  # the kinds whose resources report a state
@pytest.mark.field_case(56)
async def test_a_deletion_waits_while_reads_get_a_403_after_the_delete(kind: str) -> None:
    """The operator sends no second DELETE and removes the object soon after a 404.

    Projects and key pairs are gone immediately, so there is nothing to test.
    """
    async with running_system() as system:
        await delete_and_forbid_reads(system, kind)
        await asyncio.sleep(180)
        assert await has_ready_reason(system, kind, "Forbidden")
        assert (await live_subject(system, kind))["status"]["phase"] == "Deleting"
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=40)
        assert len(await kinds.deleted_paths(system)) == 1


@pytest.mark.parametrize("kind", kinds.WITH_STATE)
@pytest.mark.field_case(56)
async def test_the_policy_orphan_releases_an_object_whose_reads_get_a_403_after_the_delete(kind: str) -> None:
    """The message names the annotation that releases the object. It works at once, without a call to the cloud."""
    async with running_system() as system:
        await delete_and_forbid_reads(system, kind)
        await asyncio.sleep(1200)
        assert ORPHAN_ADVICE in await subject_message(system, kind)
        assert len(await kinds.deleted_paths(system)) == 1
        since = await last_call_number(system)
        await system.annotate(kind, kinds.name(kind), delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind), within=5)
        calls = await system.calls(since)
        # When a rule's object is gone, its SecurityGroup looks for rules that no object manages.
        assert [call for call in calls if not (call["method"] == "GET" and call["path"].endswith("Rules"))] == []
