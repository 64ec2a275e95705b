"""The operator does not take resources that somebody copied or retagged in the console (protocol §3).

The owner tag can be copied and computed, so it does not make a resource the object's.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    annotations_patch,
    create_foreign_resource,
    has_another_resource,
    with_annotations,
)
from tests.support.checks import condition
from tests.support.console import last_call_number, stored_resource
from tests.support.kinds import (
    delete_subject,
    is_subject_gone,
    live_subject,
    subject_message,
    subject_status,
    until_message,
)
from tests.support.manifests import cloud_object
from tests.support.second_cluster import restore_status
from tests.support.shop import resource_ids  # the IDs of all resources in the simulated cloud
from tests.support.system import System, running_system
from tests.support.tenants import annotate_subject, until_subject_has_reason

pytestmark = pytest.mark.every_kind("VPC")


async def copy_in_console(system: System, kind: str, name: str = "") -> str:
    """Makes a resource in the console with the tags of the subject's resource. Returns its ID."""
    tags = (await stored_resource(system, kind, kinds.name(kind)))["tags"]
    copy = await create_foreign_resource(system, kind, tags)
    if name:
        await system.admin("POST", f"resources/{copy}", {"metadata": {"name": name}})
    return copy


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_copy_outlives_the_object_of_the_original(kind: str) -> None:
    async with running_system() as system:
        original = await kinds.create_subject(system, kind)
        copy = await copy_in_console(system, kind)
        await delete_subject(system, kind, within=60)
        assert copy in await resource_ids(system)
        assert original not in await resource_ids(system)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a kind that restores data needs a new consent to create twice
@pytest.mark.not_for_kinds_named_by_cloud
async def test_a_copy_with_another_name_does_not_replace_a_deleted_original(kind: str) -> None:
    """The original is deleted in the console. The object does not take the copy, and does not delete it."""
    async with running_system() as system:
        original = await kinds.create_subject(system, kind)
        copy = await copy_in_console(system, kind, name="made-by-hand")
        await system.admin("DELETE", f"resources/{original}")
        await annotate_subject(system, kind, reconcile_at="1")  # any new value makes it read the cloud
        await system.until(lambda: has_noticed_loss(system, kind, original))
        assert (await subject_status(system, kind)).get("resourceID") != copy
        await delete_subject(system, kind, within=60)
        assert copy in await resource_ids(system)


async def has_noticed_loss(system: System, kind: str, original: str) -> bool:
    """Whether the object knows that its resource is gone."""
    status = await subject_status(system, kind)
    gone = condition({"status": status}, "Ready").get("reason") == "ExternallyDeleted"
    return gone or status.get("resourceID") not in (None, original)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.cloud_keeps_tags
async def test_a_copy_with_the_same_name_makes_the_object_ambiguous(kind: str) -> None:
    """`Ambiguous`: the operator neither uses nor deletes the copy, which could be its own. A person must decide."""
    async with running_system() as system:
        original = await kinds.create_subject(system, kind)
        copy = await copy_in_console(system, kind)
        await system.admin("DELETE", f"resources/{original}")
        since = await last_call_number(system)
        await annotate_subject(system, kind, reconcile_at="1")
        await until_subject_has_reason(system, kind, "Ambiguous", within=60)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(6)  # longer than the setting deletion-delay (5 s)
        await until_message(system, kind, "The deletion is blocked", within=60)
        assert (await subject_status(system, kind))["phase"] == "Deleting"
        assert await system.writes(since) == []
        message = await subject_message(system, kind)
        assert copy in message
        await annotate_subject(system, kind, delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert copy in await resource_ids(system)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_foreign_resource_with_the_objects_owner_tag_is_not_adopted(kind: str) -> None:
    """Somebody computed the tag before the object created its resource. The foreign resource is not deleted either."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.apply(with_annotations(item, suspend="true"))
        uid = (await live_subject(system, kind))["metadata"]["uid"]
        foreign_id = await create_foreign_resource(system, kind, [owner_tag(uid)])
        await annotate_subject(system, kind, suspend=None)
        await until_subject_has_reason(system, kind, "Ambiguous", within=60)
        assert await kinds.create_requests(system, kind) == []
        await system.delete(kind, kinds.name(kind))
        await until_message(system, kind, "The deletion is blocked", within=60)
        assert (await subject_status(system, kind))["phase"] == "Deleting"
        assert foreign_id in await resource_ids(system)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.needs_tags_or_region
async def test_a_spec_tag_that_looks_like_an_owner_tag_is_refused(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tags=["k8s-abcdefghijklmnop"]))
        await until_subject_has_reason(system, kind, "IntentionValidationFailed", within=20)
        assert "reserved for the operator" in await subject_message(system, kind)
        assert await kinds.create_requests(system, kind) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_resource_whose_owner_tag_was_replaced_just_before_the_deletion_is_kept(kind: str) -> None:
    """The operator last read the resource before the change. It now belongs to another object."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)  # longer than the setting propagation-window (60 s)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": [owner_tag("another")]}})
        await delete_subject(system, kind, within=60)
        assert resource in await resource_ids(system)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.sample(1)
async def test_an_object_keeps_its_present_resource_if_a_restored_status_has_an_older_id(kind: str) -> None:
    """The resource was created again since the backup. The object keeps the present one, and deletes it with itself."""
    async with running_system() as system:
        await system.apply_until_active(
            *kinds.prerequisites(kind), with_annotations(kinds.subject(kind), on_external_delete="recreate")
        )
        first = (await subject_status(system, kind))["resourceID"]
        await system.admin("DELETE", f"resources/{first}")
        await annotate_subject(system, kind, reconcile_at="1")
        await system.until(lambda: has_another_resource(system, kind, first), within=100)  # Active with another ID
        second = (await subject_status(system, kind))["resourceID"]
        await restore_status(kinds.subject(kind) | {"status": {"resourceID": first}}, system)
        await annotate_subject(system, kind, reconcile_at="2")
        await system.until(lambda: has_another_resource(system, kind, first), within=100)
        assert (await subject_status(system, kind))["resourceID"] == second
        await delete_subject(system, kind, within=60)
        assert second not in await resource_ids(system)


@pytest.mark.core
@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
async def test_copied_annotations_give_another_object_no_control_over_the_resource(kind: str) -> None:
    """Somebody writes the ID and the tag of the subject's resource on another object. It can neither change nor delete
    the resource, and its message names the subject.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        resource = await kinds.create_subject(system, kind)
        tag = owner_tag((await live_subject(system, kind))["metadata"]["uid"])
        other = kinds.subject(kind, tags=["from-other"])
        other["metadata"] = {"name": "other", "annotations": {"arubacloud.com/suspend": "true"}}
        await system.apply(other)
        uid = (await system.get(kind, "other") or {})["metadata"]["uid"]
        since = await last_call_number(system)
        # The annotations that the operator writes end with the object's UID.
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
        await system.annotate(kind, "other", delete_policy="orphan")
        await delete_subject(system, kind, within=60)
        assert resource not in await resource_ids(system)


async def test_copied_annotations_in_another_namespace_do_not_block_the_deletion_of_an_adopted_resource() -> None:
    async with running_system() as system:
        resource = await adopt_subject(system, "VPC")
        await system.apply(cloud_object("VPC", "other", kinds.subject("VPC")["spec"], namespace="evil", suspend="true"))
        await asyncio.sleep(5)
        uid = (await system.get("VPC", "other", namespace="evil") or {})["metadata"]["uid"]
        await system.annotate("VPC", "other", namespace="evil", resource_id=resource, resource_path=f"/x {uid}")
        await annotate_subject(system, "VPC", delete_policy="delete")
        await delete_subject(system, "VPC", within=30)
        assert resource not in await resource_ids(system)


async def test_a_created_resource_does_not_become_an_adopted_one_before_the_first_lookup() -> None:
    """Tags and annotations are both lost. As an adopted resource, it would silently stay when its object is deleted."""
    async with running_system() as system:
        await system.apply(await kinds.create_prerequisites(system, "VPC"))
        await system.until(lambda: system.resources("VPC"), every=0.05)
        (resource,) = await system.resources("VPC")
        await system.admin("POST", f"resources/{resource['id']}", {"metadata": {"tags": []}})
        assert await system.replace(kinds.subject("VPC")) == 200  # kubectl replace
        await system.until(system.all_active)
        assert (await subject_status(system, "VPC"))["origin"] == "Created"  # as opposed to adopted
