"""Tests that an object in another Namespace affects a resource only if it refers to it and has a resource itself."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import user_label
from hooks.common.times import format_time
from tests.support import kinds, schedules
from tests.support.adoption import annotations_patch, create_orphaned_resources, with_annotations, with_resource_id
from tests.support.faults import WRITES, inject, matching, respond_with_status
from tests.support.kinds import delete_subject
from tests.support.manifests import cloud_object, ref
from tests.support.system import KUBE, System, running_system
from tests.support.tenants import OTHER_TENANT, annotate_subject, in_namespace, until_subject_has_reason

UNTRUSTED = "evil"  # a Namespace


async def forged_labels(system: System, kind: str) -> dict[str, str]:
    """Returns the labels that mark an object as a child and as a user of this kind's subject."""
    uid = (await kinds.live_subject(system, kind))["metadata"]["uid"]
    return {f"arubacloud.com/owner-{kind.lower()}": uid, user_label(uid): "true"}


async def apply_forged_dependent(system: System, kind: str, target_kind: str, **annotations: str) -> None:
    """Creates an object of `kind` whose labels make it a child and a user of the subject of `target_kind`.

    It has the annotations of a created object, but never gets a resource and is never removed.
    """
    item = in_namespace(kinds.subject(kind), UNTRUSTED)
    item["metadata"] |= annotations_patch(suspend="true", **annotations)["metadata"]
    item["metadata"] |= {"labels": await forged_labels(system, target_kind), "finalizers": ["example.com/stay"]}
    await system.apply(item)
    uid = (await until_subject_has_reason(system, kind, "Suspended", UNTRUSTED))["metadata"]["uid"]
    # The values of the operator's own annotations end with the object's UID.
    forged = annotations_patch(create_pending=f"{format_time(system.clock.now())} {uid}", created_id=f"abc {uid}")
    await system.patch(kind, kinds.name(kind), forged, UNTRUSTED)
    await asyncio.sleep(2)


@pytest.mark.parametrize(("protected", "deleted"), [("true", False), ("false", True)])
async def test_descendants_without_a_resource_block_no_deletion(protected: str, deleted: bool) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await apply_forged_dependent(system, "VPC", "Project", deletion_protection=protected, delete_policy="orphan")
        await apply_forged_dependent(system, "Subnet", "VPC", deletion_protection=protected)
        await delete_subject(system, "Project")
        assert await system.resources() == []
        assert ["deletionTimestamp" in item["metadata"] for item in await system.objects()] == [deleted] * 2


async def test_a_server_that_was_never_created_does_not_use_an_elastic_ip() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "ElasticIP")
        await apply_forged_dependent(system, "CloudServer", "ElasticIP")
        await assert_unused(system)


async def assert_unused(system: System) -> None:
    assert "arubacloud.com/used-by" not in (await kinds.live_subject(system, "ElasticIP"))["metadata"]["annotations"]
    await delete_subject(system, "ElasticIP")


async def test_an_invalid_protection_value_protects_a_child_in_another_namespace() -> None:
    async with running_system() as system:
        await system.apply_until_active(in_namespace(await kinds.create_prerequisites(system, "VPC"), "guest"))
        await system.annotate("VPC", "shop", namespace="guest", deletion_protection="nope")
        await system.delete("Project", "shop")
        message = (await until_subject_has_reason(system, "Project", "DeletionBlocked"))["status"]["message"]
        assert "VPC guest/shop is protected" in message
        assert "invalid value 'nope'" in message


async def test_the_status_names_the_project_in_which_the_resource_was_seen() -> None:
    """Otherwise a forged path would leave an ID in the status that makes the object count as another's child."""
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        before = await kinds.live_subject(system, "VPC")
        own, path = before["status"]["projectID"], before["metadata"]["annotations"]["arubacloud.com/resource-path"]
        other = (await system.admin("POST", "resources", {"kind": "Project", "name": "payments"}))["id"]
        await asyncio.sleep(70)
        await annotate_subject(system, "VPC", resource_path=path.replace(own, other), on_external_delete="report")
        assert (await until_subject_has_reason(system, "VPC", "ExternallyDeleted"))["status"]["projectID"] == other
        await system.patch("VPC", "shop", annotations_patch(resource_path=path) | {"spec": {"tenant": OTHER_TENANT}})
        await asyncio.sleep(5)
        assert (await system.status("VPC", "shop"))["projectID"] == own


async def test_large_objects_with_the_label_of_an_address_do_not_stop_its_updates() -> None:
    async with running_system(environ={"ARUBA_BODY_LIMIT": str(2**20)}) as system:  # eight objects exceed it
        await kinds.create_subject(system, "ElasticIP")
        item = in_namespace(kinds.subject("CloudServer"), UNTRUSTED)
        item["metadata"] |= annotations_patch(suspend="true", padding="x" * 200_000)["metadata"]
        item["metadata"]["labels"] = await forged_labels(system, "ElasticIP")
        await system.apply(*({**item, "metadata": {**item["metadata"], "name": f"large-{n}"}} for n in range(8)))
        await asyncio.sleep(5)
        await system.patch("ElasticIP", "shop", {"spec": {"tags": ["edited"]}})
        await asyncio.sleep(10)
        assert "edited" in (await system.resources("ElasticIP"))[0]["tags"]


async def test_untrusted_objects_do_not_displace_the_real_user_of_an_address_from_the_webhook_call() -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "CloudServer")
        item, labels = in_namespace(kinds.subject("CloudServer"), UNTRUSTED), await forged_labels(system, "ElasticIP")
        # Sizes of the annotations, which fill a webhook call to its limit.
        for number, size in enumerate((120_000, 120_000, 8000, 4000, 2000, *[0] * 20)):
            named = {"name": f"large-{number}", "labels": labels}
            padding = annotations_patch(suspend="true", padding="x" * size)["metadata"]
            await system.apply({**item, "metadata": item["metadata"] | padding | named})
        await system.apply(in_namespace(kinds.subject("CloudServer"), "team"))
        await until_subject_has_reason(system, "CloudServer", "Available", namespace="team")
        await asyncio.sleep(5)
        address = await system.get("ElasticIP", "shop")
        assert address["metadata"]["annotations"].get("arubacloud.com/used-by") == "CloudServer team/shop"


async def test_an_object_without_a_status_keeps_the_resource_that_it_has_adopted() -> None:
    """The object in the other Namespace is too large for a webhook call, so only its annotations name the resource."""
    async with running_system(environ={"ARUBA_BODY_LIMIT": str(2**16)}) as system:
        [project] = (await create_orphaned_resources(system, kinds.subject("Project"))).values()
        await system.apply_until_active(with_resource_id(kinds.subject("Project"), project, delete_policy="delete"))
        await system.apply(
            with_resource_id(in_namespace(kinds.subject("Project"), UNTRUSTED), project, padding="x" * 2**16)
        )
        uid = (await system.get("Project", "shop", UNTRUSTED))["metadata"]["uid"]
        await system.annotate("Project", "shop", UNTRUSTED, resource_path=f"/projects {uid}")
        await system.delete("Project", "shop")
        await asyncio.sleep(20)
        assert "phase" not in await system.status("Project", "shop", UNTRUSTED)
        assert await system.resources()


@pytest.mark.kinds(*schedules.KINDS)
async def test_a_forged_user_label_does_not_stop_a_schedule_from_deleting_an_old_copy() -> None:
    async with running_system() as system:
        await schedules.create_schedule(system, schedules.schedule(kind="Snapshot", keep=1))
        await schedules.run_on_july_days(system, 2)  # the nightly run of 2 July
        [old] = await system.list("Snapshot")
        untrusted_volume = with_annotations(in_namespace(kinds.subject("BlockStorage"), UNTRUSTED), suspend="true")
        untrusted_volume["metadata"]["labels"] = {user_label(old["metadata"]["uid"]): "true"}
        await system.apply(untrusted_volume)
        await schedules.run_on_july_days(system, 3)
        assert await schedules.copy_names(system, "Snapshot") == schedules.copy_names_of_days(3)


async def test_a_rename_does_not_write_to_an_object_that_only_has_forged_labels() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "ElasticIP")
        await apply_forged_dependent(system, "CloudServer", "ElasticIP")
        before = (await system.get("CloudServer", "shop", UNTRUSTED))["metadata"]["labels"]
        await system.apply(cloud_object("ElasticIP", "new", kinds.subject("ElasticIP")["spec"], moved_from="shop"))
        await delete_subject(system, "ElasticIP")
        assert (await system.get("CloudServer", "shop", UNTRUSTED))["metadata"]["labels"] == before


async def test_a_child_in_another_namespace_that_cannot_be_written_does_not_stop_a_rename() -> None:
    too_large = respond_with_status(413, "RequestEntityTooLarge", WRITES)

    async with running_system() as system:
        await kinds.create_subject(system, "Project")
        await system.apply_until_active(cloud_object("VPC", "theirs", {"projectReference": ref("shop")}, UNTRUSTED))
        inject(system.net, KUBE, too_large, matching(path=f"/namespaces/{UNTRUSTED}/"))
        await system.apply(cloud_object("Project", "renamed", kinds.subject("Project")["spec"], moved_from="shop"))
        await delete_subject(system, "Project")
