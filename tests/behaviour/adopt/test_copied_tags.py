"""Resources that somebody copied, retagged or replaced in the console (protocol §3).

The owner tag can be copied and computed, so it does not make a resource the object's.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.support import kinds
from tests.support.adoption import adopt_subject, annotations_patch, create_foreign_resource
from tests.support.checks import condition
from tests.support.console import last_call_number, stored_resource
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject
from tests.support.manifests import cloud_object
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("VPC")


async def copied(system: System, kind: str, name: str = "") -> str:
    """Makes a resource in the console with the tags of the subject's resource. Returns its ID."""
    tags = (await stored_resource(system, kind, kinds.name(kind)))["tags"]
    copy = await create_foreign_resource(system, kind, tags)
    if name:
        await system.admin("POST", f"resources/{copy}", {"metadata": {"name": name}})
    return copy


async def remains(system: System, resource: str) -> bool:
    return resource in {item["id"] for item in await system.resources()}


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_copy_outlives_the_object_of_the_original(kind: str) -> None:
    async with running_system() as system:
        original = await kinds.create_subject(system, kind)
        copy = await copied(system, kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await remains(system, copy)
        assert not await remains(system, original)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.own_names
async def test_a_copy_with_another_name_replaces_nothing(kind: str) -> None:
    """The original is deleted in the console. The object does not take the copy, and does not delete it."""
    async with running_system() as system:
        original = await kinds.create_subject(system, kind)
        copy = await copied(system, kind, "made-by-hand")
        await system.admin("DELETE", f"resources/{original}")
        await system.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await system.until(lambda: _left(system, kind, original))
        assert (await live_subject(system, kind))["status"].get("resourceID") != copy
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await remains(system, copy)


async def _left(system: System, kind: str, original: str) -> bool:
    """Whether the object knows that its resource is gone."""
    status = (await live_subject(system, kind))["status"]
    gone = condition({"status": status}, "Ready").get("reason") == "ExternallyDeleted"
    return gone or status.get("resourceID") not in (None, original)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_copy_with_the_same_name_is_a_question(kind: str) -> None:
    """It could be the original's successor. The operator asks, and a deletion waits for the answer."""
    async with running_system() as system:
        original = await kinds.create_subject(system, kind)
        copy = await copied(system, kind)
        await system.admin("DELETE", f"resources/{original}")
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await system.until(lambda: has_ready_reason(system, kind, "Ambiguous"), within=60)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(6)  # the setting deletion-delay
        await system.until(lambda: _waits(system, kind), within=60)
        assert await system.writes(since) == []
        message = (await live_subject(system, kind))["status"]["message"]
        assert copy in message
        await system.patch(kind, kinds.name(kind), annotations_patch(delete_policy="orphan"))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await remains(system, copy)


async def _waits(system: System, kind: str) -> bool:
    status = (await live_subject(system, kind))["status"]
    return bool(status["phase"] == "Deleting" and "The deletion is blocked" in status["message"])


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_resource_with_a_computed_tag_is_not_taken(kind: str) -> None:
    """Somebody made it before the object could create its own. The operator neither uses nor deletes it."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        item["metadata"].setdefault("annotations", {})["arubacloud.com/suspend"] = "true"
        await system.apply(item)
        uid = (await live_subject(system, kind))["metadata"]["uid"]
        theirs = await create_foreign_resource(system, kind, [owner_tag(uid)])
        await system.patch(kind, kinds.name(kind), annotations_patch(suspend=None))
        await system.until(lambda: has_ready_reason(system, kind, "Ambiguous"), within=60)
        assert await kinds.create_requests(system, kind) == []
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: _waits(system, kind), within=60)
        assert await remains(system, theirs)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.usual_bodies
async def test_tags_of_the_operators_form_are_refused(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tags=["k8s-abcdefghijklmnop"]))
        await system.until(lambda: has_ready_reason(system, kind, "IntentionValidationFailed"), within=20)
        assert "reserved for the operator" in (await live_subject(system, kind))["status"]["message"]
        assert await kinds.create_requests(system, kind) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_the_tag_is_replaced_just_before_the_deletion(kind: str) -> None:
    """The last lookup is minutes old. The resource belongs to another object now and stays."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": [owner_tag("another")]}})
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await remains(system, resource)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
async def test_an_older_id_comes_back_with_a_restored_status(kind: str) -> None:
    """The resource was created again since the backup. The object keeps the present one, and deletes it with itself."""
    async with running_system() as system:
        await system.apply(*kinds.prerequisites(kind), _recreated(kind))
        await system.until(system.all_active)
        first = (await system.status(kind, kinds.name(kind)))["resourceID"]
        await system.admin("DELETE", f"resources/{first}")
        await system.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await system.until(lambda: _renewed(system, kind, first), within=100)
        second = (await live_subject(system, kind))["status"]["resourceID"]
        await restore_id(system, kind, first)
        await system.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="2"))
        await system.until(lambda: _has(system, kind, second), within=100)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert not await remains(system, second)


async def restore_id(system: System, kind: str, resource: str) -> None:
    live = await live_subject(system, kind)
    url = f"{system.path(live)}/{kinds.name(kind)}/status"
    answer = await system.kube.put(url, json={**live, "status": {**live["status"], "resourceID": resource}})
    assert answer.status_code == 200, answer.text


def _recreated(kind: str) -> Object:
    item = kinds.subject(kind)
    item["metadata"]["annotations"] = {"arubacloud.com/on-external-delete": "recreate"}
    return item


async def _renewed(system: System, kind: str, first: str) -> bool:
    status = (await live_subject(system, kind))["status"]
    return status["phase"] == "Active" and status.get("resourceID") != first


async def _has(system: System, kind: str, resource: str) -> bool:
    return bool((await live_subject(system, kind))["status"].get("resourceID") == resource)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.TAGGED)
@pytest.mark.without_grants
async def test_the_records_of_another_object_are_copied(kind: str) -> None:
    """Somebody writes the ID and the tag of the subject's resource on another object. It can neither change nor delete
    the resource, and its message names the subject.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        resource = await kinds.create_subject(system, kind)
        tag = owner_tag((await live_subject(system, kind))["metadata"]["uid"])
        other = kinds.subject(kind, tags=["from-other"])
        other["metadata"] = {"name": "other", "annotations": {"arubacloud.com/suspend": "true"}}
        await system.apply(other)
        uid = (await system.get(kind, "other") or {})["metadata"]["uid"]
        since = await last_call_number(system)
        records = annotations_patch(suspend=None, created_id=f"{resource} {uid}", owner_tag=f"{tag} {uid}")
        await system.patch(kind, "other", records)
        await asyncio.sleep(30)
        await system.delete(kind, "other")
        await asyncio.sleep(30)
        assert await system.writes(since) == []
        assert (
            f"{kind} default/{kinds.name(kind)} manages the same resource"
            in (await system.status(kind, "other"))["message"]
        )
        await system.patch(kind, "other", annotations_patch(delete_policy="orphan"))
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert not await remains(system, resource)


async def test_a_strangers_records_do_not_hold_the_deletion_of_an_adopted_resource() -> None:
    async with running_system() as system:
        resource = await adopt_subject(system, "VPC")
        await system.apply(cloud_object("VPC", "other", kinds.subject("VPC")["spec"], "evil", suspend="true"))
        await asyncio.sleep(5)
        uid = (await system.get("VPC", "other", "evil") or {})["metadata"]["uid"]
        await system.patch("VPC", "other", annotations_patch(resource_id=resource, resource_path=f"/x {uid}"), "evil")
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="delete"))
        await system.delete("VPC", kinds.name("VPC"))
        await system.until(lambda: is_subject_gone(system, "VPC"), within=30)
        assert not await remains(system, resource)


async def test_a_created_resource_does_not_become_an_adopted_one_before_the_first_lookup() -> None:
    """Tags and annotations are both lost. As an adopted resource, it would silently stay when its object is deleted."""
    async with running_system() as system:
        await system.apply(await kinds.create_prerequisites(system, "VPC"))
        await system.until(lambda: system.resources("VPC"), every=0.05)
        (made,) = await system.resources("VPC")
        await system.admin("POST", f"resources/{made['id']}", {"metadata": {"tags": []}})
        assert await system.replace(kinds.subject("VPC")) == 200
        await system.until(system.all_active)
        assert (await live_subject(system, "VPC"))["status"]["origin"] == "Created"
