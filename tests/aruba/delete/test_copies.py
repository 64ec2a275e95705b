"""Tests when the data of a copy (Snapshot or Backup) is kept, with the manifests of docs/cloud/backups.md."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.delete.copies import BACKUP, PROJECT, SNAPSHOT, VOLUME, create_volume_with_copies, delete_in_console
from tests.aruba.kinds.samples import sample, sample_with_dependencies
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.checks import whole_message
from tests.support.manifests import cloud_object, ref
from tests.support.second_cluster import apply_saved_objects, second_cluster
from tests.support.stacks import stack_of
from tests.support.system import SERVER_KINDS, System, running_system

pytestmark = pytest.mark.kinds("Snapshot", "Backup")

RECREATE_BY_DEFAULT = {"ARUBA_LISTING_AGE": "30s", "ARUBA_ON_EXTERNAL_DELETE": "recreate"}


async def until_object_has_reason(system: System, key: tuple[str, str], reason: str) -> str:
    """Waits until the condition Ready of the object has this reason. Returns the object's message."""
    return str(whole_message((await system.until_reason(*key, reason, within=400))["status"]))


async def test_copies_show_their_volume_and_are_not_listed_as_its_users() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await asyncio.sleep(5)
        volume, snapshot, backup = [await system.status(*key) for key in (VOLUME, SNAPSHOT, BACKUP)]
        assert snapshot["volumeName"] == backup["volumeName"] == "shop-web1-data"
        assert snapshot["sizeGB"] == volume["sizeGB"]
        assert backup["expiryTime"].endswith("Z")
        assert "usedBy" not in volume
        (post,) = await system.calls(method="POST", path="/backups")
        (row,) = await system.resources("BlockStorage")
        sent = {"type": "Full", "retentionDays": 30, "billingPeriod": "Hour", "sourceVolume": {"uri": row["uri"]}}
        assert post["requestBody"]["properties"] == sent


@pytest.mark.core
async def test_a_volume_deletion_waits_for_copies_and_needs_consent_if_an_orphaned_backup_remains() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.delete(*VOLUME)
        assert (await until_object_has_reason(system, VOLUME, "InUse")).startswith(
            "Still used by Backup default/year-end, Snapshot default/before-upgrade. "
            "Delete these first, if you no longer need their data. To delete the copies"
        )
        await system.delete(*SNAPSHOT)
        await asyncio.sleep(60)
        assert len(await kinds.deleted_paths(system)) == 1  # only the snapshot
        await system.annotate(*BACKUP, delete_policy="orphan")
        await system.delete(*BACKUP)
        assert "'year-end'" in await until_object_has_reason(system, VOLUME, "BackupsExist")
        await asyncio.sleep(60)
        assert len(await kinds.deleted_paths(system)) == 1
        await system.annotate(*VOLUME, allow_delete=VOLUME[1])  # the value is the name of the object
        await asyncio.sleep(10)
        assert {row["kind"] for row in await system.resources()} == {"Project", "Backup"}


async def test_a_project_deletion_deletes_copies_first_and_nothing_while_a_copy_is_protected() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.delete(*PROJECT)
        message = await until_object_has_reason(system, PROJECT, "DeletionBlocked")
        assert "Backup default/year-end is protected" in message
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system) == []
        await system.annotate(*BACKUP, deletion_protection=None)
        await system.until(system.all_gone)
        order = [path.split("/")[-2] for path in await kinds.deleted_paths(system)]
        assert (sorted(order[:2]), order[2:]) == (["backups", "snapshots"], ["blockStorages", "projects"])


async def test_a_lost_copy_is_recreated_only_with_an_annotation_on_its_own_object() -> None:
    async with running_system(environ=RECREATE_BY_DEFAULT) as system:
        await create_volume_with_copies(system)
        for key in (SNAPSHOT, BACKUP):
            await delete_in_console(system, key)
            message = await until_object_has_reason(system, key, "ExternallyDeleted")
            assert "it would contain the current data instead of the original data" in message
            assert await system.resources(key[0]) == []
            await system.annotate(*key, on_external_delete="recreate")
            await system.until(lambda: all_active_and_ready(system))


async def test_copies_are_kept_when_their_volume_is_replaced() -> None:
    async with running_system(environ=RECREATE_BY_DEFAULT) as system:
        await create_volume_with_copies(system)
        original = await delete_in_console(system, VOLUME)
        await asyncio.sleep(180)
        assert (await system.status(*VOLUME))["resourceID"] != original
        assert await all_active_and_ready(system), await system.describe()
        assert [(await system.status(*key))["volumeID"] for key in (SNAPSHOT, BACKUP)] == [original, original]


async def test_the_message_says_that_an_adopted_copy_belongs_to_another_volume() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        (volume,) = await system.resources("BlockStorage")
        older = await create_in_console(system, "Backup", "older", sourceVolume={"uri": volume["uri"]})
        spec = sample("Backup")["spec"] | {"volumeReference": ref("other")}  # `sample` is the kind's minimal example
        await system.apply(
            sample("BlockStorage", name="other"), cloud_object("Backup", "older", spec, resource_id=older)
        )
        await asyncio.sleep(60)
        status = await system.status("Backup", "older")
        assert (status["phase"], status["volumeID"]) == ("Active", volume["id"])
        message = status["message"]
        assert "copy of another or an earlier resource than the one that BlockStorage default/other" in message


async def test_copies_keep_working_after_the_object_of_their_volume_is_removed() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.annotate(*VOLUME, delete_policy="orphan")
        await system.delete(*VOLUME)
        await asyncio.sleep(60)
        assert await system.get(*VOLUME) is None
        assert await all_active_and_ready(system), await system.describe()
        await system.delete(*SNAPSHOT)
        await asyncio.sleep(60)
        assert {row["kind"] for row in await system.resources()} == {"Project", "BlockStorage", "Backup"}


async def create_in_console(system: System, kind: str, name: str, **properties: object) -> str:
    """Creates a resource that no object manages. Returns its ID."""
    new = {"kind": kind, "name": name, "properties": properties}
    row = await system.admin("POST", "resources", new | {"projectId": (await system.status(*PROJECT))["resourceID"]})
    return str(row["id"])


async def test_a_cluster_restore_creates_no_new_copy_under_an_old_name() -> None:
    async with running_system() as first:
        await create_volume_with_copies(first)
        saved = await first.objects()
        async with second_cluster(first) as second:
            for key in (SNAPSHOT, BACKUP):
                await delete_in_console(first, key)
            await apply_saved_objects(saved, second)  # with new UIDs, and without their status
            await second.annotate("Namespace", "default", adoption_policy="always")
            for key in (SNAPSHOT, BACKUP):
                message = await until_object_has_reason(second, key, "ExternallyDeleted")
                assert "it would not have the same data" in message
                assert await first.resources(key[0]) == []
            await second.annotate(*BACKUP, on_external_delete="recreate")
            await second.until(lambda: first.resources("Backup"))


@pytest.mark.quick
async def test_a_copy_of_another_volume_is_not_adopted_by_its_name() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        (volume,) = await system.resources("BlockStorage")
        foreign_id = await create_in_console(system, "Backup", "nightly", sourceVolume={"uri": volume["uri"]})
        spec = sample("Backup")["spec"] | {"volumeReference": ref("other")}
        nightly = cloud_object("Backup", "nightly", spec, adoption_policy="if-unowned", delete_policy="delete")
        await system.apply(sample("BlockStorage", name="other"), nightly)
        message = await until_object_has_reason(system, ("Backup", "nightly"), "AlreadyExists")
        assert "is not known to be a copy of this volume" in message
        assert "resource-id" not in message
        await system.delete("Backup", "nightly")
        await asyncio.sleep(60)
        assert foreign_id in [row["id"] for row in await system.resources("Backup")]


async def test_a_copy_in_another_namespace_blocks_the_deletion_of_its_project() -> None:
    async with running_system() as system:
        backup = cloud_object("Backup", "vault", sample("Backup")["spec"], namespace="safe")
        await system.apply(*sample_with_dependencies("BlockStorage", name=VOLUME[1]), backup)
        await system.until(lambda: all_active_and_ready(system))
        await system.delete(*PROJECT)
        message = await until_object_has_reason(system, PROJECT, "DeletionBlocked")
        assert "Backup safe/vault is a copy in another Namespace" in message
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system) == []
        await system.delete("Backup", "vault", namespace="safe")
        await system.until(system.all_gone)


async def test_a_project_keeps_its_copies_while_their_volume_cannot_be_deleted() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.annotate(*BACKUP, deletion_protection=None)
        (volume,) = await system.resources("BlockStorage")
        snapshot_id = await create_in_console(system, "Snapshot", "console", volume={"uri": volume["uri"]})
        await system.delete(*PROJECT)
        message = await until_object_has_reason(system, PROJECT, "DeletionBlocked")
        assert f"Snapshot 'console' ({snapshot_id}), which no object manages" in message
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system) == []
        await system.admin("DELETE", f"resources/{snapshot_id}")
        await system.until(system.all_gone, within=400)


async def test_copies_are_kept_while_the_list_of_snapshots_is_incomplete() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.annotate(*BACKUP, deletion_protection=None)
        incomplete_list = {"status": 200, "body": {"total": 2, "values": []}}
        await system.inject_faults({"match": {"method": "GET", "path": "snapshots$"}, "then": incomplete_list})
        await system.delete(*PROJECT)
        assert "is incomplete" in await until_object_has_reason(system, PROJECT, "DeletionBlocked")
        assert await kinds.deleted_paths(system) == []
        await system.admin("DELETE", "faults")
        await system.until(system.all_gone, within=600)


async def test_copies_are_kept_while_a_server_cannot_be_deleted() -> None:
    async with running_system(kinds=(*SERVER_KINDS, "Backup")) as system:
        await system.apply(*stack_of("server"), cloud_object("Backup", "boot", {"volumeReference": ref("shop")}))
        await system.until(lambda: all_active_and_ready(system))
        await system.inject_faults({"match": {"method": "DELETE", "path": "cloudServers"}, "then": {"status": 503}})
        await system.delete("Project", "shop")
        await asyncio.sleep(120)
        assert await system.resources("Backup")
        await system.admin("DELETE", "faults")
        await system.until(system.all_gone, within=600)


async def test_a_project_deletion_that_an_orphaned_backup_blocks_advises_the_delete_policy_orphan() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.annotate(*BACKUP, delete_policy="orphan")
        await system.annotate(*BACKUP, deletion_protection=None)
        for key in (BACKUP, SNAPSHOT, VOLUME, PROJECT):  # as the deletion of their Namespace does
            await system.delete(*key)
        message = await until_object_has_reason(system, PROJECT, "DeletionBlocked")
        assert "arubacloud.com/delete-policy=orphan" in message
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system) == []


async def test_a_backup_of_a_volume_that_is_being_deleted_reports_that_no_copy_is_created() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.delete(*VOLUME)
        await system.apply(cloud_object("Backup", "last", sample("Backup")["spec"]))
        message = await until_object_has_reason(system, ("Backup", "last"), "WaitingForReferences")
        assert message.startswith("No copy is created")
        assert message.endswith("undelete blockstorage.arubacloud.com/shop-web1-data -n default`")
