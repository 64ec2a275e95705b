"""The annotations `suspend` and `mode: observe` on an object, on its Namespace or in the settings."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch, create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject
from tests.support.system import System, running_system
from tests.support.types import MERGE_PATCH_HEADERS

pytestmark = pytest.mark.every_kind("BlockStorage")
WAYS = ["object", "namespace", "everywhere"]


async def say(system: System, kind: str, way: str, **words: str | None) -> None:
    """Annotates the object or its Namespace."""
    if way == "object":
        await system.patch(kind, kinds.name(kind), annotations_patch(**words))
    else:
        answer = await system.kube.patch(
            "/api/v1/namespaces/default",
            json=annotations_patch(**words),
            headers=MERGE_PATCH_HEADERS,
        )
        assert answer.status_code == 200, answer.text


# Suspended objects


@pytest.mark.parametrize("way", ["object", "namespace"])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(59)
async def test_a_suspended_object_sends_nothing_and_stays_ready(kind: str, way: str) -> None:
    """The operator does not even read its resource. Edits are applied after the object is resumed."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        ready = condition(await live_subject(system, kind), "Ready")
        await say(system, kind, way, suspend="true")
        await system.until(lambda: _suspended(system, kind, "True"), within=5)
        since = await last_call_number(system)
        if kind in kinds.TAGGED:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["later"]}})
        await asyncio.sleep(700)
        item = await live_subject(system, kind)
        assert (item["status"]["phase"], condition(item, "Ready")) == ("Active", ready)
        assert "arubacloud.com/suspend" in item["status"]["message"]
        assert [row for row in await system.calls(since) if f"/{item['status']['resourceID']}" in row["path"]] == []
        assert await system.writes(since) == []
        await say(system, kind, way, suspend=None)
        await system.until(lambda: _suspended(system, kind, "False"), within=5)
        await system.until(lambda: _available(system, kind), within=60)
        methods = [row["method"] for row in await system.writes(since)]
        assert methods == (["PUT"] if kind in kinds.TAGGED else [])


async def _suspended(system: System, kind: str, status: str) -> bool:
    return bool(condition(await live_subject(system, kind), "Suspended").get("status") == status)


async def _available(system: System, kind: str) -> bool:
    item = await live_subject(system, kind)
    ready = condition(item, "Ready")
    current = ready.get("observedGeneration") == item["metadata"]["generation"]
    return bool(ready.get("reason") == "Available" and current)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(59)
async def test_an_object_is_suspended_before_its_create(kind: str) -> None:
    """The object is Pending and nothing is created until it is resumed."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        item["metadata"]["annotations"] = annotations_patch(suspend="true")["metadata"]["annotations"]
        await system.apply(item)
        await asyncio.sleep(60)
        assert (await live_subject(system, kind))["status"]["phase"] == "Pending"
        assert await kinds.create_requests(system, kind) == []
        await say(system, kind, "object", suspend=None)
        await system.until(system.all_active)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(59)
async def test_a_suspended_object_is_deleted(kind: str) -> None:
    """The deletion is blocked and the message says so. With `delete-policy: orphan` the object is released."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await say(system, kind, "object", suspend="true")
        await system.until(lambda: _suspended(system, kind, "True"), within=5)
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(700)
        item = await live_subject(system, kind)
        assert item["status"]["phase"] == "Deleting"
        assert "The deletion is blocked" in item["status"]["message"]
        assert await system.writes(since) == []
        await say(system, kind, "object", delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind), within=10)
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(59)
async def test_a_deletion_continues_after_the_object_is_resumed(kind: str) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await say(system, kind, "namespace", suspend="true")
        await system.until(lambda: _suspended(system, kind, "True"), within=5)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(60)
        await say(system, kind, "namespace", suspend=None)
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert resource not in {row["id"] for row in await system.resources()}


# Observed objects


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_observed_object_reports_its_create_without_sending_it(kind: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        item["metadata"]["annotations"] = annotations_patch(mode="observe")["metadata"]["annotations"]
        since = (await last_call_number(system)) if kind != "Project" else 0
        await system.apply(item)
        await system.until(lambda: has_ready_reason(system, kind, "Observing"))
        status = (await live_subject(system, kind))["status"]
        assert status["phase"] == "Pending"
        path = kinds.KINDS[kind].collection.name
        assert f"/{path} to create {kinds.name(kind)!r}. The operator sends nothing" in status["message"]
        await asyncio.sleep(120)
        assert await system.writes(since) == []
        annotations = (await live_subject(system, kind))["metadata"].get("annotations", {})
        assert "arubacloud.com/create-pending" not in annotations
        await say(system, kind, "object", mode="manage")
        await system.until(system.all_active)
        assert len(await kinds.create_requests(system, kind)) == 1


@pytest.mark.quick
@pytest.mark.parametrize("kind", ["Project", "VPC", "SecurityRule", "BlockStorage"])
async def test_an_observed_object_reports_updates_and_deletes_without_sending_them(kind: str) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await say(system, kind, "object", mode="observe")
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["other"]}})
        await system.until(lambda: has_ready_reason(system, kind, "Observing"))
        status = (await live_subject(system, kind))["status"]
        assert status["phase"] == "Active"
        assert "Would send PUT " in status["message"]
        assert f"/{resource} to change spec.tags" in status["message"]
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: _told(system, kind, "Would send DELETE "))
        await asyncio.sleep(700)
        assert (await live_subject(system, kind))["status"]["phase"] == "Deleting"
        assert await system.writes(since) == []
        await say(system, kind, "object", mode=None)
        await system.until(lambda: is_subject_gone(system, kind), within=60)


async def _told(system: System, kind: str, text: str) -> bool:
    return text in str((await live_subject(system, kind)).get("status", {}).get("message"))


@pytest.mark.parametrize("way", ["namespace", "everywhere"])
async def test_observe_mode_for_a_namespace_or_all_objects(way: str) -> None:
    """Existing resources are adopted by ID. No edit or deletion is sent."""
    environ = {"ARUBA_MODE": "observe"} if way == "everywhere" else {}
    async with running_system() as system:
        items = [*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer")]
        ids = await create_orphaned_resources(system, *items)
        if way == "namespace":
            await say(system, "Project", "namespace", mode="observe")
        system.environ.update(environ)
        system.operator = system.start_hooks()
        since = await last_call_number(system)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
        await system.until(system.all_active)
        await system.patch("VPC", kinds.name("VPC"), {"spec": {"tags": ["other"]}})
        await system.until(lambda: has_ready_reason(system, "VPC", "Observing"))
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="delete"))
        await system.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert len(await system.objects()) == len(items)


# Policies on the object, its Namespace and in the settings


@pytest.mark.parametrize("way", WAYS)
async def test_a_policy_can_be_set_in_three_places(way: str) -> None:
    """The object has priority over its Namespace, and the Namespace over the settings."""
    environ = {"ARUBA_DRIFT_POLICY": "report"} if way == "everywhere" else {}
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s", **environ}) as system:
        resource = await kinds.create_subject(system, "VPC")
        if way != "everywhere":
            await say(system, "VPC", way, drift_policy="report")
        [row] = [row for row in await system.resources("VPC") if row["id"] == resource]
        tags = [tag for tag in row["tags"] if tag.startswith("k8s-")]
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": [*tags, "by-hand"]}})
        await system.until(lambda: has_ready_reason(system, "VPC", "Drifted"))
        assert await system.writes(since) == []
        await say(system, "VPC", "object", drift_policy="correct")
        await system.until(lambda: _available(system, "VPC"))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


async def test_an_invalid_policy_of_a_namespace_is_reported() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await say(system, "VPC", "namespace", drift_policy="perhaps")
        invalid = "arubacloud.com/drift-policy has the invalid value 'perhaps'"
        await system.until(lambda: _told(system, "VPC", f"annotation of the Namespace, {invalid}"))


@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
@pytest.mark.field_case(59)
async def test_an_object_with_a_rejected_update_is_suspended_and_resumed(kind: str) -> None:
    """The message about the rejection appears again, and the pause before the next attempt continues."""
    bad = {"status": 400, "body": {"title": "Bad", "status": 400, "errors": [{"field": "Tags", "message": "no"}]}}
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.inject_faults({"match": {"method": "PUT", "path": f"/{resource}$"}, "then": bad})
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["refused"]}})
        await system.until(lambda: has_ready_reason(system, kind, "ValidationFailed"))
        told = (await live_subject(system, kind))["status"]["message"]
        await say(system, kind, "object", suspend="true")
        await system.until(lambda: _suspended(system, kind, "True"), within=5)
        await say(system, kind, "object", suspend=None)
        await system.until(lambda: _suspended(system, kind, "False"), within=5)
        assert (await live_subject(system, kind))["status"]["message"] == told
