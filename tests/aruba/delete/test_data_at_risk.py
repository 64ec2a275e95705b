"""Tests that the operator waits for a person's consent where nothing confirms that data survives a request."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.databases import restores
from tests.support import kinds, schedules
from tests.support.databases import create_dbaas, database, dbaas_user, grant, until_reason_message
from tests.support.deletions import assert_nothing_is_deleted, delete, until_objects_are_gone
from tests.support.manifests import cloud_object, ref
from tests.support.system import System, running_system
from tests.support.types import Object

VOLUME, REGISTRY = ("BlockStorage", "shop"), ("ContainerRegistry", "shop")  # kind and name


def backup(name: str, type_: str = "Full", **annotations: str) -> Object:
    return cloud_object("Backup", name, {"volumeReference": ref("shop"), "type": type_}, **annotations)


async def backup_names_in_cloud(system: System) -> list[str]:
    return sorted(row["name"] for row in await system.resources("Backup"))


@pytest.mark.kinds("Backup")
async def test_the_deletion_of_a_volume_waits_while_backups_cannot_be_listed() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "BlockStorage")
        await system.inject_faults({"match": {"method": "GET", "path": "/backups$"}, "then": {"status": 503}})
        await delete(system, VOLUME)
        await assert_nothing_is_deleted(system)  # the cloud has received no DELETE after 45 s
        await system.admin("DELETE", "faults")
        await until_objects_are_gone(system, VOLUME)


@pytest.mark.kinds("Backup")
async def test_a_volume_with_a_blocked_deletion_and_an_invalid_policy_has_a_stable_status() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("Backup"), backup("kept", delete_policy="orphan"))
        await system.annotate(*VOLUME, on_external_delete="misspelt")
        await delete(system, ("Backup", "kept"), VOLUME)
        await until_reason_message(system, "BlockStorage", "BackupsExist")  # backups may be lost with the volume
        await asyncio.sleep(10)
        before = await system.get(*VOLUME)
        await asyncio.sleep(120)
        assert (await system.get(*VOLUME))["status"] == before["status"]


@pytest.mark.kinds("DBaaSGrant", "DBaaSBackup")
@pytest.mark.parametrize("kind", ["DBaaS", "DBaaSDatabase"])
async def test_an_orphaned_backup_blocks_the_deletion_of_its_database_and_the_grants(kind: str) -> None:
    async with running_system() as system:
        other = database("other")
        other["spec"]["name"] = "other"
        kept = cloud_object("DBaaSBackup", "kept", {"databaseReference": ref("shop")}, delete_policy="orphan")
        await create_dbaas(system, database(), other, dbaas_user(), grant(), kept)
        [row] = await system.resources("DBaaSBackup")
        await delete(system, ("DBaaSBackup", "kept"), ("DBaaSGrant", "shop"), (kind, "shop"))
        assert row["id"] in await until_reason_message(system, kind, "BackupsExist")
        await assert_nothing_is_deleted(system)
        await delete(system, ("DBaaSDatabase", "other"))
        await until_objects_are_gone(system, ("DBaaSDatabase", "other"))
        await system.annotate(kind, "shop", allow_delete="shop")  # the consent; its value is the name of the object
        await until_objects_are_gone(system, (kind, "shop"))


@pytest.mark.kinds("Backup")
async def test_the_deletion_of_a_backup_waits_for_the_later_incremental_backups() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites("Backup"))
        for name in ("full-1", "incremental-1", "incremental-2", "full-2", "incremental-3", "full-3"):
            await system.apply_until_active(backup(name, name.partition("-")[0].capitalize()))
            await asyncio.sleep(1)
        await delete(system, *(("Backup", name) for name in ("full-1", "incremental-1", "full-3")))
        message = await until_reason_message(system, "Backup", "BackupsExist", name="full-1")
        assert ("'incremental-2'" in message, "'incremental-3'" in message) == (True, False)
        await asyncio.sleep(45)
        expected = ["full-1", "full-2", "incremental-1", "incremental-2", "incremental-3"]
        assert await backup_names_in_cloud(system) == expected
        await delete(system, ("Project", "shop"))
        await system.until(system.all_gone, within=90)


@pytest.mark.kinds(*schedules.KINDS)
async def test_a_schedule_keeps_the_backup_that_an_incremental_backup_builds_on() -> None:
    async with running_system() as system:
        await schedules.create_schedule(system, schedules.schedule(keep=1))
        await schedules.run_on_july_days(system, 2)  # the nightly backup of 2 July
        await system.apply_until_active(backup("changes", type_="Incremental"))
        await schedules.run_on_july_days(system, 3, 4)
        expected = ["changes", *schedules.copy_names_of_days(2, 4)]  # the Backups of 2 and 4 July
        assert await schedules.copy_names(system) == await backup_names_in_cloud(system) == expected
        assert "used by Backup default/changes" in (await schedules.reason_and_message(system))[1]
        assert await system.all_active()


@pytest.mark.kinds(REGISTRY[0], "Snapshot")
async def test_the_deletion_of_a_registry_waits_while_its_volume_has_a_protected_snapshot() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, REGISTRY[0])
        spec = {"volumeReference": ref("registry")}  # the volume of the registry
        await system.apply_until_active(cloud_object("Snapshot", "shop", spec, deletion_protection="true"))
        await system.delete(*REGISTRY)
        message = await until_reason_message(system, REGISTRY[0], "DeletionBlocked")
        assert "Snapshot default/shop is protected" in message


@pytest.mark.kinds(REGISTRY[0])
@pytest.mark.parametrize("policy", [{"deletion_protection": "true"}, {"delete_policy": "orphan"}], ids=str)
async def test_the_deletion_of_a_registry_waits_while_its_volume_is_to_be_kept(policy: dict[str, str]) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, REGISTRY[0])
        await system.annotate("BlockStorage", "registry", **policy)
        await delete(system, ("BlockStorage", "registry"), REGISTRY)
        assert "BlockStorage default/registry" in await until_reason_message(system, REGISTRY[0], "DeletionBlocked")
        await assert_nothing_is_deleted(system)
        await system.annotate(*REGISTRY, allow_delete="shop")
        await until_objects_are_gone(system, REGISTRY)


@pytest.mark.kinds("DBaaSRestore")
@pytest.mark.parametrize("policy", [{"deletion_protection": "true"}, {"delete_policy": "orphan"}], ids=str)
async def test_a_restore_names_the_other_databases_and_needs_the_consent_of_those_to_be_kept(policy: dict) -> None:
    async with running_system() as system:
        await system.apply(restores.database("ledger", **policy), restores.database("scratch"))
        await restores.create_stack(system)  # the database shop and its backup
        await system.apply(restores.restore())  # the DBaaSRestore "undo"
        message = await restores.until_object_has_reason(system, "ConsentMissing")
        assert "other databases untouched: 'ledger', 'scratch'" in message
        for name in ("shop", "ledger"):
            await system.annotate("DBaaSDatabase", name, allow_restore="undo")  # consent to that restore, by its name
        await asyncio.sleep(45)
        message = await restores.until_object_has_reason(system, "ConsentMissing")
        uid = (await system.get("DBaaSRestore", "undo"))["metadata"]["uid"]
        assert message.endswith(f"/ledger -n default --overwrite arubacloud.com/allow-restore={uid}`")
        assert await restores.restore_requests(system) == []
        await system.annotate("DBaaSDatabase", "ledger", allow_restore=uid)
        await restores.until_object_has_reason(system, "Available")


@pytest.mark.kinds("DBaaSRestore")
@pytest.mark.parametrize("cause", ["must be kept with DBaaS default/shop", "is in another Namespace"])
async def test_a_restore_needs_the_consent_of_a_database_of_a_protected_server_or_another_team(cause: str) -> None:
    async with running_system() as system:
        await restores.create_stack(system)
        ledger = restores.database("ledger")
        if "Namespace" in cause:
            await system.ensure_namespace("team")
            ledger["metadata"]["namespace"], ledger["spec"]["dbaasReference"] = "team", ref("shop")
        else:
            await system.annotate("DBaaS", "shop", deletion_protection="true")
        await system.apply_until_active(ledger)
        await system.annotate("DBaaSDatabase", "shop", allow_restore="undo")
        await system.apply(restores.restore())
        assert f"/ledger {cause}" in await restores.until_object_has_reason(system, "ConsentMissing")
        assert await restores.restore_requests(system) == []
