"""The annotations `suspend` and `mode: observe` on an object, on its Namespace or in the settings (cases 59)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch, key, orphaned_resources, with_resource_id
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.house import House, running_house
from tests.support.kinds import absent, reason_is, shown

pytestmark = pytest.mark.every_kind("BlockStorage")
Object = dict[str, Any]
WAYS = ["object", "namespace", "everywhere"]


async def say(house: House, kind: str, way: str, **words: str | None) -> None:
    """Annotates the object or its Namespace."""
    if way == "object":
        await house.patch(kind, kinds.name(kind), annotations_patch(**words))
    else:
        answer = await house.kube.patch(
            "/api/v1/namespaces/default",
            json=annotations_patch(**words),
            headers={"Content-Type": "application/merge-patch+json"},
        )
        assert answer.status_code == 200, answer.text


# Suspended objects


@pytest.mark.parametrize("way", ["object", "namespace"])
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_59_a_suspended_object_sends_nothing_and_stays_ready(kind: str, way: str) -> None:
    """The operator does not even read its resource. Edits are applied after the object is resumed."""
    async with running_house() as house:
        await kinds.active(house, kind)
        ready = condition(await shown(house, kind), "Ready")
        await say(house, kind, way, suspend="true")
        await house.until(lambda: _suspended(house, kind, "True"), within=5)
        since = await last_call(house)
        if kind not in ("KeyPair", "CloudServer"):
            await house.patch(kind, kinds.name(kind), {"spec": {"tags": ["later"]}})
        await asyncio.sleep(700)
        item = await shown(house, kind)
        assert (item["status"]["phase"], condition(item, "Ready")) == ("Active", ready)
        assert "arubacloud.com/suspend" in item["status"]["message"]
        assert [row for row in await house.calls(since) if f"/{item['status']['resourceID']}" in row["path"]] == []
        assert await house.writes(since) == []
        await say(house, kind, way, suspend=None)
        await house.until(lambda: _suspended(house, kind, "False"), within=5)
        await house.until(lambda: _available(house, kind), within=60)
        methods = [row["method"] for row in await house.writes(since)]
        assert methods == ([] if kind in ("KeyPair", "CloudServer") else ["PUT"])


async def _suspended(house: House, kind: str, status: str) -> bool:
    return bool(condition(await shown(house, kind), "Suspended").get("status") == status)


async def _available(house: House, kind: str) -> bool:
    item = await shown(house, kind)
    ready = condition(item, "Ready")
    current = ready.get("observedGeneration") == item["metadata"]["generation"]
    return bool(ready.get("reason") == "Available" and current)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_59_an_object_is_suspended_before_its_create(kind: str) -> None:
    """The object is Pending and nothing is created until it is resumed."""
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        item["metadata"]["annotations"] = annotations_patch(suspend="true")["metadata"]["annotations"]
        await house.apply(item)
        await asyncio.sleep(60)
        assert (await shown(house, kind))["status"]["phase"] == "Pending"
        assert await kinds.posts(house, kind) == []
        await say(house, kind, "object", suspend=None)
        await house.until(house.all_active)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_59_a_suspended_object_is_deleted(kind: str) -> None:
    """The deletion waits and the message says so. With `delete-policy: orphan` the object is released."""
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await say(house, kind, "object", suspend="true")
        await house.until(lambda: _suspended(house, kind, "True"), within=5)
        since = await last_call(house)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(700)
        item = await shown(house, kind)
        assert item["status"]["phase"] == "Deleting"
        assert "The deletion waits" in item["status"]["message"]
        assert await house.writes(since) == []
        await say(house, kind, "object", delete_policy="orphan")
        await house.until(lambda: absent(house, kind), within=10)
        assert await house.writes(since) == []
        assert resource in {row["id"] for row in await house.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_59_a_deletion_continues_after_the_object_is_resumed(kind: str) -> None:
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await say(house, kind, "namespace", suspend="true")
        await house.until(lambda: _suspended(house, kind, "True"), within=5)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(60)
        await say(house, kind, "namespace", suspend=None)
        await house.until(lambda: absent(house, kind), within=60)
        assert resource not in {row["id"] for row in await house.resources()}


# Observed objects


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_observed_object_reports_its_create_without_sending_it(kind: str) -> None:
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        item["metadata"]["annotations"] = annotations_patch(mode="observe")["metadata"]["annotations"]
        since = (await last_call(house)) if kind != "Project" else 0
        await house.apply(item)
        await house.until(lambda: reason_is(house, kind, "Observing"))
        status = (await shown(house, kind))["status"]
        assert status["phase"] == "Pending"
        path = kinds.KINDS[kind].collection.name
        assert f"/{path} to create {kinds.name(kind)!r}. The operator sends nothing" in status["message"]
        await asyncio.sleep(120)
        assert await house.writes(since) == []
        annotations = (await shown(house, kind))["metadata"].get("annotations", {})
        assert "arubacloud.com/create-pending" not in annotations
        await say(house, kind, "object", mode="manage")
        await house.until(house.all_active)
        assert len(await kinds.posts(house, kind)) == 1


@pytest.mark.parametrize("kind", ["Project", "VPC", "SecurityRule", "BlockStorage"])
async def test_an_observed_object_reports_updates_and_deletes_without_sending_them(kind: str) -> None:
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await say(house, kind, "object", mode="observe")
        since = await last_call(house)
        await house.patch(kind, kinds.name(kind), {"spec": {"tags": ["other"]}})
        await house.until(lambda: reason_is(house, kind, "Observing"))
        status = (await shown(house, kind))["status"]
        assert status["phase"] == "Active"
        assert "Would send PUT " in status["message"]
        assert f"/{resource} to change spec.tags" in status["message"]
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: _told(house, kind, "Would send DELETE "))
        await asyncio.sleep(700)
        assert (await shown(house, kind))["status"]["phase"] == "Deleting"
        assert await house.writes(since) == []
        await say(house, kind, "object", mode=None)
        await house.until(lambda: absent(house, kind), within=60)


async def _told(house: House, kind: str, text: str) -> bool:
    return text in str((await shown(house, kind)).get("status", {}).get("message"))


@pytest.mark.sweep
@pytest.mark.parametrize("way", ["namespace", "everywhere"])
async def test_observe_mode_for_a_namespace_or_all_objects(way: str) -> None:
    """Existing resources are adopted by ID. No edit or deletion is sent."""
    environ = {"ARUBA_MODE": "observe"} if way == "everywhere" else {}
    async with running_house() as house:
        items = [*kinds.needs("CloudServer"), kinds.subject("CloudServer")]
        ids = await orphaned_resources(house, *items)
        if way == "namespace":
            await say(house, "Project", "namespace", mode="observe")
        house.environ.update(environ)
        house.operator = house.start_hooks()
        since = await last_call(house)
        await house.apply(*(with_resource_id(item, ids[key(item)]) for item in items))
        await house.until(house.all_active)
        await house.patch("VPC", kinds.name("VPC"), {"spec": {"tags": ["other"]}})
        await house.until(lambda: reason_is(house, "VPC", "Observing"))
        await house.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="delete"))
        await house.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(60)
        assert await house.writes(since) == []
        assert len(await house.objects()) == len(items)


# Policies on the object, its Namespace and in the settings


@pytest.mark.parametrize("way", WAYS)
async def test_a_policy_can_be_set_in_three_places(way: str) -> None:
    """The object has priority over its Namespace, and the Namespace over the settings."""
    environ = {"ARUBA_DRIFT_POLICY": "report"} if way == "everywhere" else {}
    async with running_house(environ={"ARUBA_LISTING_AGE": "10s", **environ}) as house:
        resource = await kinds.active(house, "VPC")
        if way != "everywhere":
            await say(house, "VPC", way, drift_policy="report")
        [row] = [row for row in await house.resources("VPC") if row["id"] == resource]
        tags = [tag for tag in row["tags"] if tag.startswith("k8s-")]
        since = await last_call(house)
        await house.admin("POST", f"resources/{resource}", {"metadata": {"tags": [*tags, "by-hand"]}})
        await house.until(lambda: reason_is(house, "VPC", "Drifted"))
        assert await house.writes(since) == []
        await say(house, "VPC", "object", drift_policy="correct")
        await house.until(lambda: _available(house, "VPC"))
        assert [row["method"] for row in await house.writes(since)] == ["PUT"]


async def test_an_invalid_policy_of_a_namespace_is_reported() -> None:
    async with running_house() as house:
        await kinds.active(house, "VPC")
        await say(house, "VPC", "namespace", drift_policy="perhaps")
        invalid = "arubacloud.com/drift-policy has the invalid value 'perhaps'"
        await house.until(lambda: _told(house, "VPC", f"annotation of the Namespace, {invalid}"))


@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
async def test_case_59_an_object_with_a_rejected_update_is_suspended_and_resumed(kind: str) -> None:
    """The message about the rejection appears again, and the pause before the next attempt continues."""
    bad = {"status": 400, "body": {"title": "Bad", "status": 400, "errors": [{"field": "Tags", "message": "no"}]}}
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await house.faults({"match": {"method": "PUT", "path": f"/{resource}$"}, "then": bad})
        await house.patch(kind, kinds.name(kind), {"spec": {"tags": ["refused"]}})
        await house.until(lambda: reason_is(house, kind, "ValidationFailed"))
        told = (await shown(house, kind))["status"]["message"]
        await say(house, kind, "object", suspend="true")
        await house.until(lambda: _suspended(house, kind, "True"), within=5)
        await say(house, kind, "object", suspend=None)
        await house.until(lambda: _suspended(house, kind, "False"), within=5)
        assert (await shown(house, kind))["status"]["message"] == told
