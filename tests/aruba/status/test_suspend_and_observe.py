"""The annotations `suspend` and `mode: observe` stop all writes for an object, for a Namespace, or everywhere."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import (
    create_orphaned_resources,
    kind_and_name,
    with_annotations,
    with_resource_id,  # adds the annotation that adopts the resource with this ID
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.kinds import (
    has_ready_reason,  # whether the subject's condition Ready has this reason
    is_subject_gone,
    live_subject,
    subject_message,
    subject_status,
    until_message,
)
from tests.support.shop import resource_ids
from tests.support.system import System, running_system
from tests.support.tenants import annotate_subject

pytestmark = pytest.mark.every_kind("BlockStorage")
LEVELS = ["object", "namespace", "everywhere"]  # "everywhere" is a setting of the operator


async def annotate_at(system: System, kind: str, level: str, **annotations: str | None) -> None:
    """Annotates the object or its Namespace."""
    target = (kind, kinds.name(kind)) if level == "object" else ("Namespace", "default")
    await system.annotate(*target, **annotations)


# Suspended objects


@pytest.mark.parametrize("level", ["object", "namespace"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(59)
@pytest.mark.sample(3)
async def test_a_suspended_object_sends_nothing_and_stays_ready(kind: str, level: str) -> None:
    """The operator does not even read its resource. Edits are applied after the object is resumed."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        ready = condition(await live_subject(system, kind), "Ready")
        await set_suspended(system, kind, level, suspend=True)
        since = await last_call_number(system)
        if kind in kinds.WITH_EDITABLE_TAGS:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["later"]}})
        await asyncio.sleep(700)  # more than twice the setting listing-age (300 s)
        item = await live_subject(system, kind)
        assert (item["status"]["phase"], condition(item, "Ready")) == ("Active", ready)
        assert "arubacloud.com/suspend" in item["status"]["message"]
        assert [row for row in await system.calls(since) if f"/{item['status']['resourceID']}" in row["path"]] == []
        assert await system.writes(since) == []
        await set_suspended(system, kind, level, suspend=False)
        await system.until(lambda: is_up_to_date(system, kind), within=60)
        methods = [row["method"] for row in await system.writes(since)]
        assert methods == (["PUT"] if kind in kinds.WITH_EDITABLE_TAGS else [])


async def set_suspended(system: System, kind: str, level: str, *, suspend: bool) -> None:
    """Sets or removes the annotation, and waits until the condition Suspended follows it."""

    async def condition_matches() -> bool:
        return condition(await live_subject(system, kind), "Suspended").get("status") == str(suspend)

    await annotate_at(system, kind, level, suspend="true" if suspend else None)
    await system.until(condition_matches, within=5)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(59)
@pytest.mark.sample(1)
async def test_an_object_that_is_suspended_before_its_create_stays_pending(kind: str) -> None:
    async with running_system() as system:
        await system.apply(with_annotations(await kinds.create_prerequisites(system, kind), suspend="true"))
        await asyncio.sleep(60)
        assert (await subject_status(system, kind))["phase"] == "Pending"
        assert await kinds.create_requests(system, kind) == []
        await annotate_subject(system, kind, suspend=None)
        await system.until(system.all_active)


@pytest.mark.quick
@pytest.mark.parametrize("remedy", ["orphan", "resume"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(59)
@pytest.mark.sample(2)
async def test_the_deletion_of_a_suspended_object_is_blocked(kind: str, remedy: str) -> None:
    """The message says so. `delete-policy: orphan` releases the object, and resuming it continues the deletion."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        level = "object" if remedy == "orphan" else "namespace"
        await set_suspended(system, kind, level, suspend=True)
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(700)  # longer than the setting phase-timeout (600 s)
        item = await live_subject(system, kind)
        assert item["status"]["phase"] == "Deleting"
        assert "The deletion is blocked" in item["status"]["message"]
        assert await system.writes(since) == []
        await annotate_at(
            system, kind, level, **({"delete_policy": "orphan"} if remedy == "orphan" else {"suspend": None})
        )
        await system.until(lambda: is_subject_gone(system, kind), within=10 if remedy == "orphan" else 60)
        assert [row["method"] for row in await system.writes(since)] == ([] if remedy == "orphan" else ["DELETE"])
        assert (resource in await resource_ids(system)) == (remedy == "orphan")


# Objects with `mode: observe`


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_an_observed_object_reports_its_create_without_sending_it(kind: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        item = with_annotations(item, mode="observe")
        since = await last_call_number(system)
        await system.apply(item)
        await system.until(lambda: has_ready_reason(system, kind, "Observing"))
        status = await subject_status(system, kind)
        assert status["phase"] == "Pending"
        path = kinds.KINDS[kind].collection.name  # such as "vpcs"
        assert f"/{path} to create {kinds.name(kind)!r}. The operator sends nothing" in status["message"]
        await asyncio.sleep(120)
        assert await system.writes(since) == []
        annotations = (await live_subject(system, kind))["metadata"].get("annotations", {})
        assert "arubacloud.com/create-pending" not in annotations
        await annotate_subject(system, kind, mode="manage")
        await system.until(system.all_active)
        assert len(await kinds.create_requests(system, kind)) == 1


@pytest.mark.quick
@pytest.mark.parametrize("kind", ["Project", "VPC", "SecurityRule", "BlockStorage"])
@pytest.mark.sample(1)
async def test_an_observed_object_reports_updates_and_deletes_without_sending_them(kind: str) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await annotate_subject(system, kind, mode="observe")
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["other"]}})
        await system.until(lambda: has_ready_reason(system, kind, "Observing"))
        status = await subject_status(system, kind)
        assert status["phase"] == "Active"
        assert "Would send PUT " in status["message"]
        assert f"/{resource} to change spec.tags" in status["message"]
        await system.delete(kind, kinds.name(kind))
        await until_message(system, kind, "Would send DELETE ")
        await asyncio.sleep(700)
        assert (await subject_status(system, kind))["phase"] == "Deleting"
        assert await system.writes(since) == []
        await annotate_subject(system, kind, mode=None)
        await system.until(lambda: is_subject_gone(system, kind), within=60)


@pytest.mark.parametrize("level", ["namespace", "everywhere"])
@pytest.mark.sample(1)
async def test_observe_mode_applies_to_a_namespace_or_to_all_objects(level: str) -> None:
    """Existing resources are adopted by ID. No edit or deletion is sent."""
    environ = {"ARUBA_MODE": "observe"} if level == "everywhere" else {}
    async with running_system() as system:
        items = [*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer")]
        ids = await create_orphaned_resources(system, *items)
        if level == "namespace":
            await system.annotate("Namespace", "default", mode="observe")
        system.environ.update(environ)
        system.operator = system.start_hooks()  # a new replica, which reads the changed settings
        since = await last_call_number(system)
        await system.apply_until_active(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
        await system.patch("VPC", kinds.name("VPC"), {"spec": {"tags": ["other"]}})
        await system.until(lambda: has_ready_reason(system, "VPC", "Observing"))
        await annotate_subject(system, "VPC", delete_policy="delete")
        await system.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert len(await system.objects()) == len(items)


# Policies on the object, its Namespace and in the settings


@pytest.mark.parametrize("level", LEVELS)
async def test_a_policy_can_be_set_on_the_object_on_its_namespace_or_in_the_settings(level: str) -> None:
    """The annotation of the object has priority over its Namespace and over the settings."""
    environ = {"ARUBA_DRIFT_POLICY": "report"} if level == "everywhere" else {}
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s", **environ}) as system:  # frequent reads of the cloud
        resource = await kinds.create_subject(system, "VPC")
        if level != "everywhere":
            await annotate_at(system, "VPC", level, drift_policy="report")
        [row] = [row for row in await system.resources("VPC") if row["id"] == resource]
        tags = [tag for tag in row["tags"] if tag.startswith("k8s-")]  # the owner tag
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": [*tags, "by-hand"]}})
        await system.until(lambda: has_ready_reason(system, "VPC", "Drifted"))
        assert await system.writes(since) == []
        await annotate_subject(system, "VPC", drift_policy="correct")
        await system.until(lambda: is_up_to_date(system, "VPC"))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


async def test_an_invalid_policy_of_a_namespace_is_reported() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await system.annotate("Namespace", "default", drift_policy="perhaps")
        invalid = "arubacloud.com/drift-policy has the invalid value 'perhaps'"
        await until_message(system, "VPC", f"annotation of the Namespace, {invalid}")


@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
@pytest.mark.field_case(59)
async def test_a_rejected_update_is_reported_again_after_suspend_and_resume(kind: str) -> None:
    """The message about the cloud's rejection appears again, and the backoff before the next attempt continues."""
    rejection = {"status": 400, "body": {"title": "Bad", "status": 400, "errors": [{"field": "Tags", "message": "no"}]}}
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.inject_faults({"match": {"method": "PUT", "path": f"/{resource}$"}, "then": rejection})
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["refused"]}})
        await system.until(lambda: has_ready_reason(system, kind, "ValidationFailed"))
        message = await subject_message(system, kind)
        await set_suspended(system, kind, "object", suspend=True)
        await set_suspended(system, kind, "object", suspend=False)
        assert await subject_message(system, kind) == message


@pytest.mark.core
@pytest.mark.kinds("BlockStorage")
async def test_a_suspension_records_no_warning() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "BlockStorage")
        for suspend in (True, False):
            await set_suspended(system, "BlockStorage", "object", suspend=suspend)
        await asyncio.sleep(5)
        assert await system.events(kind="BlockStorage", reason="Noticed") == []
