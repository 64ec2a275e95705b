"""Tests deletion and validation. `go_scenario` names a scenario of Aruba's Go operator in scenarios.md."""

from __future__ import annotations

import asyncio
import re

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.go_operator import SHORT_LISTING_AGE, apply_with_rejected_create, match_item, until_phase
from tests.support.history import first_in_phase, phase_steps, recording
from tests.support.kinds import delete_subject, live_subject, subject_message
from tests.support.manifests import ref
from tests.support.system import System, running_system

pytestmark = [pytest.mark.every_kind, pytest.mark.sample(1)]

OTHER_TENANT = "ARU-000002"
TENANT_ERROR = f"[TenantMustMatchProject] spec.tenant is '{OTHER_TENANT}', but Project default/shop "


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)  # the kinds with an ID, except Project
@pytest.mark.go_scenario(9)
async def test_an_object_is_deleted_while_pending(kind: str) -> None:
    """A reference is missing, so nothing was created. The object is removed at once without a DELETE."""
    async with running_system() as system:
        item = kinds.subject(kind)
        if len(kinds.prerequisites(kind)) == 1:  # it needs only the Project, which is applied below
            item["spec"]["projectReference"] = ref("not-yet-made")
        await system.apply_until_active(*(other for other in kinds.prerequisites(kind) if other["kind"] == "Project"))
        await system.apply(item)
        await until_phase(system, kind, "Pending/Synchronized")  # the phase and its reason
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await delete_subject(system, kind, within=10)
        assert await system.writes(since) == []
        assert [row["kind"] for row in await system.resources(include_deleted=True)] == ["Project"]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.go_scenario(10)
async def test_an_object_is_deleted_while_active(kind: str) -> None:
    """The operator sends one DELETE and removes the object when a read shows that the resource is gone.

    A 404 to the DELETE is no proof, because the cloud may not know a new resource everywhere yet.
    """
    async with running_system(timings=REALISTIC) as system:
        await system.apply(*kinds.prerequisites(kind), kinds.subject(kind))
        await system.until(system.all_active, within=3000, every=2)
        resource_id = (await system.status(kind, kinds.name(kind)))["resourceID"]
        response = {"status": 404, "work": True, "body": {"title": "Not Found", "status": 404}}
        await system.inject_faults({"match": match_item(kind, "DELETE"), "times": 1, "then": response})
        async with recording(system) as history:
            await delete_subject(system, kind, within=800)
    assert [call["path"].rsplit("/", 1)[1] for call in history.sent("DELETE")] == [resource_id]
    [row] = [row for row in history.resources if row["id"] == resource_id]
    versions = history.of(kind, kinds.name(kind))
    assert phase_steps(versions)[-1] == "Deleted/Synchronized"  # the last phase and reason of the object
    assert row["deletedAt"].replace("Z", "+00:00") < first_in_phase(versions, "Deleted").at.isoformat()


async def apply_invalid_spec(system: System, kind: str) -> None:
    wrong = {"tags": ["no spaces, please"]} if kind == "Project" else {"tenant": OTHER_TENANT}
    await kinds.create_prerequisites(system, kind)
    await system.apply(kinds.subject(kind, **wrong))


async def move_resource_to_other_project(system: System, kind: str) -> None:
    resource_id = await kinds.create_subject(system, kind)
    await system.admin("POST", f"resources/{resource_id}", {"metadata": {"project": {"id": "0" * 24}}})


FAILURES = {
    "ValidationFailed": (apply_with_rejected_create, 0),
    "IntentionValidationFailed": (apply_invalid_spec, 0),
    "PostValidationFailed": (move_resource_to_other_project, 1),
}
"""For each reason: the function that causes it, and the number of DELETEs that the deletion must send."""
FAILURE_CASES = [
    (kind, reason)
    for kind in kinds.WITH_ID
    for reason in FAILURES
    if (kind, reason) != ("Project", "PostValidationFailed")
]
"""`PostValidationFailed` means that the cloud shows the resource in another project, which no Project can be in."""


@pytest.mark.sample(4)
@pytest.mark.parametrize(("kind", "reason"), FAILURE_CASES)
@pytest.mark.needs_tags_or_region  # leaves out the kinds whose API has no tags or region
@pytest.mark.go_scenario(11)
async def test_an_object_is_deleted_after_a_failed_validation(kind: str, reason: str) -> None:
    """The operator sends a DELETE only if there is a resource."""
    fail, deletes = FAILURES[reason]
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await fail(system, kind)
        await until_phase(system, kind, f"Failed/{reason}")
        await delete_subject(system, kind, within=30)
        assert len(await kinds.deleted_paths(system, kind)) == deletes
        assert [row for row in await system.resources(kind) if row["name"] == kinds.name(kind)] == []


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.go_scenario(13)
async def test_a_tenant_that_differs_from_that_of_the_parent_fails_the_validation(kind: str) -> None:
    """The object fails with the Go operator's message. After the correction, its resource is created once.

    The same edit of an existing object also sends nothing, and the object stays Active.
    """
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tenant=OTHER_TENANT))
        await until_phase(system, kind, "Failed/IntentionValidationFailed")
        message = condition(await live_subject(system, kind), "Failed")["message"]
        assert message.startswith("Failed IntentionValidationFailed - ERROR: validation failed: [TenantMustMatch")
        assert TENANT_ERROR in message
        await asyncio.sleep(60)
        assert await kinds.create_requests(system, kind) == []
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": "ARU-000001"}})
        await system.until(system.all_active, within=20)
        [row] = await kinds.resources_ever_created(system, kind)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER_TENANT}})
        await until_phase(system, kind, "Active/IntentionValidationFailed")
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": "ARU-000001"}})
        await until_phase(system, kind, "Active/Synchronized")
        assert (await live_subject(system, kind))["status"]["resourceID"] == row["id"]
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.needs_tags_or_region
@pytest.mark.go_scenario(14)
async def test_all_mistakes_are_listed_once(kind: str) -> None:
    """The message joins the spec's mistakes with `; `. A tenant that differs from every reference's counts once."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tenant=OTHER_TENANT, tags=["abc"]))  # a tag that is too short
        await until_phase(system, kind, "Failed/IntentionValidationFailed")
        message = await subject_message(system, kind)
        assert message.startswith("validation failed: [")
        assert "; [" in message
        rules = re.findall(r"\[(\w+)\] ", message)
        assert sorted(rules) == ["TagsFit", "TenantMustMatchProject"]  # the names of the failed checks


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.go_scenario(15)
async def test_a_child_without_a_tenant_does_not_fail(kind: str) -> None:
    """An omitted spec.tenant does not conflict with the Project's tenant. In the Go operator, it does."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await kinds.create_prerequisites(system, kind)
        item = kinds.subject(kind)
        del item["spec"]["tenant"]
        async with recording(system) as history:
            await system.apply_until_active(item)
            await asyncio.sleep(30)
    assert {version.phase for version in history.of(kind, kinds.name(kind))} & {"Failed"} == set()
    assert phase_steps(history.of(kind, kinds.name(kind)))[-1] == "Active/Synchronized"
    assert condition(history.of(kind, kinds.name(kind))[-1].object, "Ready")["status"] == "True"
