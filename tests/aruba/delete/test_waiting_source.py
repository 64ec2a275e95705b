"""Tests that backups are not deleted while the deletion of their volume or database waits.

A *copy* is a backup or a snapshot, and its *source* is the volume or database from which it was made.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import databases, kinds, shop
from tests.support.databases import until_reason_message
from tests.support.deletions import assert_nothing_is_deleted, delete, until_objects_are_gone
from tests.support.manifests import cloud_object, ref
from tests.support.system import System, running_system

pytestmark = pytest.mark.kinds("DBaaSGrant", "DBaaSBackup", "Backup", "Snapshot", "CloudServer", "ContainerRegistry")
VOLUME, BACKUP = ("BlockStorage", "shop"), ("Backup", "shop")  # kind and name
PROJECT, *NETWORK = shop.network()  # manifests


def database_backup(name: str = "shop", **annotations: str) -> dict[str, Any]:
    return cloud_object("DBaaSBackup", name, {"databaseReference": ref("shop")}, **annotations)


async def adopted_project(system: System) -> dict[str, Any]:
    """Creates a project in the console, and returns a manifest that adopts it."""
    await system.ensure_namespace("default")
    row = await system.admin("POST", "resources", {"kind": "Project", "name": "shop"})
    return cloud_object("Project", "shop", {}, resource_id=row["id"], adoption_policy="always")


@pytest.mark.core
async def test_a_protected_volume_keeps_its_backup_until_the_protection_ends() -> None:
    async with running_system() as system:
        await shop.apply_and_wait(system, PROJECT, *shop.volume_and_backup())
        await system.annotate(*VOLUME, deletion_protection="true")
        await delete(system, BACKUP, VOLUME)
        await assert_nothing_is_deleted(system)  # waits 45 s, then checks that no DELETE was sent to the cloud
        await system.annotate(*VOLUME, deletion_protection=None)
        await until_objects_are_gone(system, BACKUP, VOLUME)


async def test_a_volume_in_use_keeps_its_backup_unless_the_backup_has_allow_delete() -> None:
    async with running_system() as system:
        _, backup = shop.volume_and_backup()  # the server's boot volume has the same name as this volume
        await shop.apply_and_wait(system, *kinds.prerequisites("CloudServer"), kinds.subject("CloudServer"), backup)
        await delete(system, VOLUME, BACKUP)
        await assert_nothing_is_deleted(system)
        message = await until_reason_message(system, "Backup", "WaitingForSource")
        assert "still used by CloudServer default/shop" in message
        await system.annotate(*BACKUP, allow_delete="shop")  # the consent; its value is the name of the object
        await until_objects_are_gone(system, BACKUP)


async def test_a_protected_backup_blocks_the_deletion_of_the_other_backups_of_its_source() -> None:
    async with running_system() as system:
        manifests = [*shop.database_server(), database_backup(), database_backup("year", deletion_protection="true")]
        await shop.apply_and_wait(system, *shop.network(), *manifests)
        await shop.delete_objects(system, manifests)
        await assert_nothing_is_deleted(system)
        await system.annotate("DBaaSBackup", "year", deletion_protection=None)
        await until_objects_are_gone(system, ("DBaaS", "shop"), within=180)


@pytest.mark.sample(1)
@pytest.mark.parametrize("deleted", ["all manifests", "adopted Project"])
async def test_a_database_without_an_object_blocks_the_deletion_of_dbaas_and_backups(deleted: str) -> None:
    async with running_system() as system:
        manifests, project = [*shop.database_server(), database_backup()], await adopted_project(system)
        await shop.apply_and_wait(system, project, *NETWORK, *manifests)
        await databases.create_in_console(system, "DBaaSDatabase", name="console")
        await shop.delete_objects(system, manifests if deleted == "all manifests" else [project])
        await assert_nothing_is_deleted(system)
        await until_reason_message(system, "DBaaS" if deleted == "all manifests" else "Project", "DatabasesExist")


@pytest.mark.sample(2)
@pytest.mark.parametrize("deleted", ["all manifests", "adopted Project"])
@pytest.mark.parametrize("kind", ["Snapshot", "Backup"])
async def test_a_copy_without_an_object_blocks_the_deletion_of_its_volume_and_the_other_copies(
    kind: str, deleted: str
) -> None:
    async with running_system() as system:
        project, other = await adopted_project(system), cloud_object(kind, "console", {"volumeReference": ref("shop")})
        await shop.apply_and_wait(system, project, *shop.volume_and_backup(), other)
        await system.annotate(kind, "console", delete_policy="orphan")
        await delete(system, (kind, "console"))
        await until_objects_are_gone(system, (kind, "console"))
        await shop.delete_objects(system, shop.volume_and_backup() if deleted == "all manifests" else [project])
        await assert_nothing_is_deleted(system)
        blocked_kind = "BlockStorage" if deleted == "all manifests" else "Project"
        assert "'console'" in await until_reason_message(system, blocked_kind, f"{kind}sExist")


@pytest.mark.parametrize("annotation", [{"delete_policy": "orphan"}, {"suspend": "true"}])
async def test_a_backup_to_be_kept_blocks_the_deletion_of_the_other_backups(annotation: dict[str, str]) -> None:
    async with running_system() as system:
        manifests = [*shop.volume_and_backup(), cloud_object("Backup", "year", {"volumeReference": ref("shop")})]
        await shop.apply_and_wait(system, PROJECT, *manifests)
        await system.annotate("Backup", "year", **annotation)
        await shop.delete_objects(system, manifests)
        await assert_nothing_is_deleted(system)


@pytest.mark.parametrize("when_orphaned", ["before", "while it waits"])
async def test_the_advice_to_orphan_a_blocked_volume_does_not_delete_its_backup(when_orphaned: str) -> None:
    """If the volume had the policy `orphan` from the start, nothing was blocked, and the backup is deleted."""
    async with running_system() as system:
        await shop.apply_and_wait(system, PROJECT, *shop.volume_and_backup())
        policy = {"delete_policy": "orphan"} if when_orphaned == "before" else {"deletion_protection": "true"}
        await system.annotate(*VOLUME, **policy)
        await delete(system, BACKUP, VOLUME)
        if when_orphaned == "while it waits":
            await until_reason_message(system, "Backup", "WaitingForSource")
            await system.annotate(*VOLUME, delete_policy="orphan")
            await until_objects_are_gone(system, VOLUME)
            await asyncio.sleep(2000)  # several times the setting phase-timeout (600 s)
            await assert_nothing_is_deleted(system)
            await system.annotate(*BACKUP, allow_delete="shop")
        await until_objects_are_gone(system, BACKUP, VOLUME)


async def test_the_deletion_of_a_backup_waits_for_its_protected_volume_after_the_volume_is_renamed() -> None:
    async with running_system() as system:
        await shop.apply_and_wait(system, PROJECT, *shop.volume_and_backup())
        await system.apply(cloud_object("BlockStorage", "disk", shop.volume_and_backup()[0]["spec"], moved_from="shop"))
        await delete(system, VOLUME)
        await until_objects_are_gone(system, VOLUME)
        await system.annotate("BlockStorage", "disk", moved_from=None, resource_name="shop", deletion_protection="true")
        await delete(system, BACKUP, ("BlockStorage", "disk"))
        await assert_nothing_is_deleted(system)
        await system.annotate("BlockStorage", "disk", deletion_protection=None)
        await until_objects_are_gone(system, BACKUP, ("BlockStorage", "disk"))


async def test_a_database_with_the_orphan_policy_blocks_the_deletion_of_an_adopted_project() -> None:
    async with running_system() as system:
        await shop.apply_and_wait(
            system,
            await adopted_project(system),
            *NETWORK,
            *shop.database_server(),
            *shop.volume_and_backup(),
        )
        await system.annotate("DBaaSDatabase", "shop", delete_policy="orphan")
        await system.delete("Project", "shop")
        await assert_nothing_is_deleted(system)
        message = await until_reason_message(system, "Project", "DeletionBlocked")
        assert "DBaaSDatabase default/shop must be kept" in message


async def test_a_namespace_that_is_deleted_after_its_blocked_project_destroys_nothing() -> None:
    async with running_system() as system:
        await system.ensure_namespace("team")
        project, spec = cloud_object("Project", "shop", {}, namespace="team"), {"projectReference": ref("shop", "team")}
        kept = cloud_object("BlockStorage", "kept", spec, namespace="team", deletion_protection="true")
        await shop.apply_and_wait(system, project, kept, cloud_object("BlockStorage", "shop", spec, namespace="team"))
        await system.delete("Project", "shop", namespace="team")
        await asyncio.sleep(60)
        (await system.kube.delete("/api/v1/namespaces/team")).raise_for_status()
        await assert_nothing_is_deleted(system)
        await until_reason_message(system, "BlockStorage", "WaitingForOwner", name="shop", namespace="team")


async def test_a_project_deletes_the_snapshot_of_a_registry_before_the_registry() -> None:
    async with running_system() as system:
        await system.set_quirks(registryTakesVolume=True)  # the volume is deleted with its registry
        snapshot = cloud_object("Snapshot", "shop", {"volumeReference": ref("registry")})
        await shop.apply_and_wait(
            system, *kinds.prerequisites("ContainerRegistry"), kinds.subject("ContainerRegistry"), snapshot
        )
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []
