"""Scenarios S9 to S15 of the Go operator (go §4.3). Docstrings name the faults that these webhooks do not copy."""

from __future__ import annotations

import asyncio
import re

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.go_operator import (
    SHORT_LISTING_AGE,
    apply_with_rejected_create,
    match_item,
    phase_and_reason,
    until_phase,
)
from tests.support.history import first_in_phase, phase_steps, recording
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.manifests import ref
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

OTHER = "ARU-000002"
PROJECT_RULE = f"[TenantMustMatchProject] spec.tenant is '{OTHER}', but Project default/shop "


async def message(system: System, kind: str) -> str:
    return str((await live_subject(system, kind))["status"]["message"])


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.go_scenario(9)
async def test_an_object_is_deleted_while_pending(kind: str) -> None:
    """A reference is missing, so nothing was created. The object is removed at once without a DELETE."""
    async with running_system() as system:
        item = kinds.subject(kind)
        if len(kinds.prerequisites(kind)) == 1:
            item["spec"]["projectReference"] = ref("not-yet-made")
        await system.apply(*(need for need in kinds.prerequisites(kind) if need["kind"] == "Project"))
        await system.until(system.all_active)
        await system.apply(item)
        await until_phase(system, kind, "Pending/Synchronized")
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=10)
        assert await system.writes(since) == []
        assert [row["kind"] for row in await system.resources(everything=True)] == ["Project"]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.go_scenario(10)
async def test_an_object_is_deleted_while_active(kind: str) -> None:
    """The operator sends one DELETE and removes the object when a read shows that the resource is gone.

    A 404 to the DELETE does not prove it, for a new resource least of all.
    """
    async with running_system(timings=REALISTIC) as system:
        await system.apply(*kinds.prerequisites(kind), kinds.subject(kind))
        await system.until(system.all_active, within=3000, every=2)
        made = (await system.status(kind, kinds.name(kind)))["resourceID"]
        answer = {"status": 404, "work": True, "body": {"title": "Not Found", "status": 404}}
        await system.inject_faults({"match": match_item(kind, "DELETE"), "times": 1, "then": answer})
        async with recording(system) as history:
            await system.delete(kind, kinds.name(kind))
            await system.until(lambda: is_subject_gone(system, kind), within=800)
    assert [call["path"].rsplit("/", 1)[1] for call in history.sent("DELETE")] == [made]
    [row] = [row for row in history.resources if row["id"] == made]
    frames = history.of(kind, kinds.name(kind))
    assert phase_steps(frames)[-1] == "Deleted/Synchronized"
    assert row["deletedAt"].replace("Z", "+00:00") < first_in_phase(frames, "Deleted").at.isoformat()


async def fail_intention(system: System, kind: str) -> None:
    wrong = {"tags": ["no spaces, please"]} if kind == "Project" else {"tenant": OTHER}
    await kinds.create_prerequisites(system, kind)
    await system.apply(kinds.subject(kind, **wrong))


async def fail_post_validation(system: System, kind: str) -> None:
    made = await kinds.create_subject(system, kind)
    await system.admin("POST", f"resources/{made}", {"metadata": {"project": {"id": "0" * 24}}})


FAILURES = {
    "ValidationFailed": (apply_with_rejected_create, 0),
    "IntentionValidationFailed": (fail_intention, 0),
    "PostValidationFailed": (fail_post_validation, 1),
}
FAILED = [(kind, reason) for kind in kinds.ALL for reason in FAILURES if (kind, reason[0]) != ("Project", "P")]
"""A Project is in no other project, so this validation does not apply to it."""


@pytest.mark.parametrize(("kind", "reason"), FAILED)
@pytest.mark.usual_bodies
@pytest.mark.go_scenario(11)
async def test_an_object_is_deleted_after_a_failed_validation(kind: str, reason: str) -> None:
    """The operator sends a DELETE only if there is a resource."""
    fail, deletes = FAILURES[reason]
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await fail(system, kind)
        await until_phase(system, kind, f"Failed/{reason}")
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=30)
        assert len(await kinds.deleted_paths(system, kind)) == deletes
        assert [row for row in await system.resources(kind) if row["name"] == kinds.name(kind)] == []


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.go_scenario(12)
async def test_the_delete_is_rejected_twice(kind: str) -> None:
    """The object shows the cloud's message and `DeleteRefused`. The operator retries after a pause."""
    body = {"title": "Bad Request", "status": 400, "errors": [{"field": "Children", "message": "still inside"}]}
    async with running_system() as system:
        made = await kinds.create_subject(system, kind)
        await system.inject_faults(
            {"match": match_item(kind, "DELETE"), "times": 2, "then": {"status": 400, "body": body}}
        )
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.deleted_paths(system, kind), within=5)
        await asyncio.sleep(1)
        assert await phase_and_reason(system, kind) == "Deleting/ShallSynchronize"
        item = await live_subject(system, kind)
        told = "Deleting ShallSynchronize - ERROR [semantic]: Bad Request (status: 400, detail: Validation: Children: "
        assert condition(item, "Deleting")["message"] == f"{told}still inside)"
        assert condition(item, "Ready")["reason"] == "DeleteRefused"
        assert "Children: still inside" in item["status"]["message"]
        await system.until(lambda: is_subject_gone(system, kind), within=600, every=1)
        assert [path.rsplit("/", 1)[1] for path in await kinds.deleted_paths(system, kind)] == [made] * 3
        assert [row for row in await system.resources() if row["id"] == made] == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.go_scenario(13)
async def test_the_tenant_differs_from_the_parents(kind: str) -> None:
    """The object fails with the Go operator's message and without a call. After the correction its resource is created
    once.

    The same edit of an existing object also sends nothing, and the object stays Active.
    """
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tenant=OTHER))
        await until_phase(system, kind, "Failed/IntentionValidationFailed")
        told = condition(await live_subject(system, kind), "Failed")["message"]
        assert told.startswith("Failed IntentionValidationFailed - ERROR: validation failed: [TenantMustMatch")
        assert PROJECT_RULE in told
        await asyncio.sleep(60)
        assert await kinds.create_requests(system, kind) == []
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": "ARU-000001"}})
        await system.until(system.all_active, within=20)
        [row] = await kinds.resources_ever_created(system, kind)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER}})
        await until_phase(system, kind, "Active/IntentionValidationFailed")
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": "ARU-000001"}})
        await until_phase(system, kind, "Active/Synchronized")
        assert (await live_subject(system, kind))["status"]["resourceID"] == row["id"]
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.usual_bodies
@pytest.mark.go_scenario(14)
async def test_all_mistakes_are_listed_once(kind: str) -> None:
    """They are separated by `; `. The wrong tenant is one mistake, although it differs from every reference's."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tenant=OTHER, tags=["abc"]))
        await until_phase(system, kind, "Failed/IntentionValidationFailed")
        told = await message(system, kind)
        assert told.startswith("validation failed: [")
        assert "; [" in told
        rules = re.findall(r"\[(\w+)\] ", told)
        assert sorted(rules) == ["TagsFit", "TenantMustMatchProject"]


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.go_scenario(15)
async def test_a_child_without_a_tenant_does_not_fail(kind: str) -> None:
    """A missing tenant is no contradiction, before or after the create (W16)."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await kinds.create_prerequisites(system, kind)
        item = kinds.subject(kind)
        del item["spec"]["tenant"]
        async with recording(system) as history:
            await system.apply(item)
            await system.until(system.all_active)
            await asyncio.sleep(30)
    assert {frame.phase for frame in history.of(kind, kinds.name(kind))} & {"Failed"} == set()
    assert phase_steps(history.of(kind, kinds.name(kind)))[-1] == "Active/Synchronized"
    assert condition(history.of(kind, kinds.name(kind))[-1].object, "Ready")["status"] == "True"
