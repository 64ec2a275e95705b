"""The cloud chooses the name of a database backup, and the operator protects the backup like that of a volume.

An object is `Ambiguous` if a cloud resource may belong to it, but the operator cannot be sure.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.checks import assert_no_rejected_writes  # no write to the cloud has failed
from tests.support.cloud_plans import plan_report
from tests.support.databases import create_dbaas, create_in_console, database, delete_in_console, until_reason_message
from tests.support.history import phase_sequence, recording
from tests.support.manifests import cloud_object, ref
from tests.support.second_cluster import apply_saved_objects, second_cluster
from tests.support.system import System, running_system
from tests.support.types import Object

BACKUP = "DBaaSBackup"
LOST_RESPONSE = {"match": {"method": "POST", "path": "/backups$"}, "times": 1, "then": {"drop": "after"}}
pytestmark = pytest.mark.kinds(BACKUP)


def backup(name: str = "shop", database_name: str = "shop") -> Object:
    return cloud_object(BACKUP, name, {"databaseReference": ref(database_name)})


async def create_foreign_backup(system: System, database_name: str) -> None:
    [dbaas] = await system.resources("DBaaS")
    await create_in_console(
        system, BACKUP, "theirs", dataCenter="ITBG-1", dbaas={"uri": dbaas["uri"]}, database={"name": database_name}
    )


async def test_a_late_prune_after_the_revert_of_a_rename_does_not_delete_the_backup() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await system.apply_until_active(backup("first"))
        [original] = await system.resources(BACKUP)
        await system.apply_until_active(cloud_object(BACKUP, "shop", backup()["spec"], moved_from="first"))
        await system.delete(BACKUP, "first")
        await system.until_gone(BACKUP, "first")
        await system.apply_until_active(backup("first"))  # it has stopped waiting, and has made a new backup
        await system.delete(BACKUP, "shop")
        await asyncio.sleep(300)
        assert "exists again, but does not get its data" in await until_reason_message(
            system, BACKUP, "DeletionBlocked"
        )
        await system.delete(BACKUP, "first")
        await asyncio.sleep(300)
        assert original["id"] in [row["id"] for row in await system.resources(BACKUP)]


async def test_a_backup_waits_without_failing_until_the_cloud_can_back_up_its_new_database() -> None:
    async with running_system() as system:
        await system.set_quirks(databaseLag=1500.0)  # seconds in which a new database gets no backup
        await create_dbaas(system, database())
        async with recording(system) as history:
            await system.apply(backup())
            assert "can take 30 minutes" in await until_reason_message(system, BACKUP, "DependencyNotReady")
            await system.until(system.all_active, within=1900, every=20)
        assert "Failed" not in phase_sequence(history.of(BACKUP, "shop"))
        status = await system.status(BACKUP, "shop")
        assert status["cloudName"].startswith("mysql_shop_2026")  # the engine, the database and the date
        assert status["databaseID"] == (await system.status("DBaaSDatabase", "shop"))["resourceID"]
        assert len(await kinds.create_requests(system, BACKUP)) < 50  # the retries have pauses


@pytest.mark.core
async def test_without_tags_a_lost_response_makes_the_object_ambiguous_and_causes_no_second_backup() -> None:
    async with running_system() as system:
        await system.set_quirks(databaseBackupDropsTags=True)  # so the backup has no owner tag
        await create_dbaas(system, database(), kinds.subject(BACKUP) | {"metadata": {"name": "first"}})
        await create_in_console(system, "DBaaSDatabase", name="blog")
        await asyncio.sleep(70)  # longer than the setting propagation-window (60 s)
        await create_foreign_backup(system, "blog")
        await system.inject_faults(LOST_RESPONSE)
        await system.apply(backup())
        message = await until_reason_message(system, BACKUP, "Ambiguous")
        await asyncio.sleep(120)
        *_, resource = await system.resources(BACKUP)
        assert f"resource-id={resource['id']}" in message
        assert len(await kinds.create_requests(system, BACKUP)) == 1
        await system.annotate(BACKUP, "shop", resource_id=resource["id"])
        await system.until(lambda: all_active_and_ready(system))


async def test_without_tags_a_refused_request_that_had_an_effect_makes_the_object_ambiguous() -> None:
    async with running_system() as system:
        await system.set_quirks(databaseBackupDropsTags=True)
        await create_dbaas(system, database())
        await system.inject_faults(LOST_RESPONSE | {"then": {"status": 403, "work": True}})
        await system.apply(backup())
        await until_reason_message(system, BACKUP, "Ambiguous")
        assert len(await system.resources(BACKUP)) == 1


async def test_a_lost_reply_is_resolved_if_only_a_get_shows_the_tags() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await system.set_quirks(listsOmitTags=True)  # so a listing does not show the owner tag
        await system.inject_faults(LOST_RESPONSE)
        await system.apply(backup())
        await system.until(lambda: all_active_and_ready(system), within=200)
        assert len(await system.resources(BACKUP)) == 1


@pytest.mark.parametrize("source", ["DBaaS", "DBaaSDatabase"])
async def test_the_deletion_of_the_source_of_a_backup_waits_for_that_backup(source: str) -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), backup())
        await system.delete(source, "shop")
        message = await until_reason_message(system, source, "InUse")
        assert "DBaaSBackup default/shop. Delete these first, if you no longer need their data" in message
        await asyncio.sleep(60)
        assert await kinds.deleted_paths(system) == []
        await system.delete(BACKUP, "shop")
        await system.until(lambda: kinds.is_subject_gone(system, source))
        await assert_no_rejected_writes(system)


@pytest.mark.parametrize("remedy", [pytest.param("drop", marks=pytest.mark.core), "consent"])
async def test_a_project_keeps_its_backups_while_their_dbaas_cannot_be_deleted(remedy: str) -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), backup())
        blog = await create_in_console(system, "DBaaSDatabase", name="blog")
        await system.delete("Project", "shop")
        await asyncio.sleep(20)
        message = (await system.status("Project", "shop"))["message"]
        assert "DBaaS default/shop has databases that no object manages ('blog')" in message
        assert await kinds.deleted_paths(system) == []
        if remedy == "drop":  # the person drops the database
            await system.admin("DELETE", f"resources/{blog['id']}")
        else:  # the user consents to deleting the DBaaS with that database
            await system.annotate("DBaaS", "shop", delete_policy="delete")
        await until_all_deleted(system, within=400)  # all objects and their cloud resources
        await assert_no_rejected_writes(system)


async def test_a_backup_stays_ready_when_its_lost_database_is_created_again() -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "30s"}) as system:  # frequent reads of the cloud
        await create_dbaas(system, database(), backup())
        [dbaas] = await system.resources("DBaaS")
        await system.admin("DELETE", f"resources/{dbaas['id']}")
        await until_reason_message(system, "DBaaS", "ExternallyDeleted")
        await system.annotate("DBaaS", "shop", on_external_delete="recreate")
        await system.until(lambda: system.resources("DBaaS"))
        await asyncio.sleep(70)
        assert await kinds.has_ready_reason(system, BACKUP, "Available")
        assert len(await kinds.create_requests(system, BACKUP)) == 1


@pytest.mark.parametrize("replaced", [False, True])  # whether `kubectl replace` has overwritten the object
@pytest.mark.parametrize("reason", ["Available", "ExternallyDeleted"])
@pytest.mark.sample(2)
async def test_a_restored_cluster_finds_its_backup_and_makes_no_other(reason: str, replaced: bool) -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), backup())
        if replaced:
            assert await system.replace(backup()) == 200
            await asyncio.sleep(5)
        saved = await system.objects()
        if reason != "Available":
            await delete_in_console(system, BACKUP)
        async with second_cluster(system, ARUBA_ADOPTION_POLICY="always") as second:
            await apply_saved_objects(saved, second)
            await until_reason_message(second, BACKUP, reason)
        assert len(await kinds.create_requests(system, BACKUP)) == 1


async def test_a_plan_marks_the_deletion_of_a_backup_as_irreversible() -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), backup())
        report = await plan_report(system, backup(), delete=True)
        assert [(change["kind"], change.get("irreversible")) for change in report.data["changes"]] == [(BACKUP, True)]


async def test_no_backup_is_made_of_a_namesake_that_has_just_replaced_the_database() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await asyncio.sleep(100)  # longer than the setting propagation-window (60 s)
        await delete_in_console(system, "DBaaSDatabase")
        await create_in_console(system, "DBaaSDatabase")
        await system.apply(backup())
        await until_reason_message(system, "DBaaSDatabase", "Ambiguous")
        assert await kinds.create_requests(system, BACKUP) == []
