"""A DBaaSRestore overwrites a database at most once, and only with consent: the database's annotation allow-restore."""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud.timings import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.aruba.databases.restores import (
    BACKUP,
    DATABASE,
    KIND,
    RESTORE_REQUESTS,
    create_stack,
    database,
    restore,
    restore_requests,
    stack,
    until_object_has_reason,
)
from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import assert_no_rejected_writes  # rejected by the cloud
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.databases import create_in_console, delete_in_console
from tests.support.manifests import cloud_object, ref
from tests.support.second_cluster import apply_saved_objects, restore_status, second_cluster
from tests.support.system import running_system

SLOW_RESTORE = Timings({**FAST.durations, KIND: {"create": AfterSeconds(200)}})
LONG_WAIT = 100
"""Seconds; more than the setting propagation-window (60 s)."""

pytestmark = pytest.mark.kinds(KIND)


async def run_restore(system):
    await create_stack(system, allow_restore="undo")
    await system.apply(restore())
    await until_object_has_reason(system, "Available")  # the reason of a finished restore


async def test_the_server_of_another_namespace_must_consent_for_its_databases_without_an_object():
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites(DATABASE))
        await create_in_console(system, DATABASE, "ledger")
        own = {"dbaasReference": {"name": "shop", "namespace": "default"}, "name": "shop"}
        target = {"databaseReference": {"name": "shop"}}
        await system.apply(
            cloud_object(DATABASE, "shop", own, "team", allow_restore="undo"),
            cloud_object(BACKUP, "shop", target, "team"),
            cloud_object(KIND, "undo", target | {"backupReference": {"name": "shop"}}, "team"),
        )
        waiting = await system.until_reason(KIND, "undo", "ConsentMissing", namespace="team", within=400)
        assert "DBaaS default/shop is in another Namespace" in waiting["status"]["message"]
        assert await restore_requests(system) == []
        await system.annotate("DBaaS", "shop", allow_restore=waiting["metadata"]["uid"])
        await system.until_reason(KIND, "undo", "Available", namespace="team", within=400)


@pytest.mark.core
async def test_a_restore_waits_for_the_consent_and_blocks_the_deletion_of_its_backup():
    async with running_system() as system:
        await create_stack(system, allow_restore="other")  # consents only to a DBaaSRestore named `other`
        await system.apply(restore())
        message = await until_object_has_reason(system, "ConsentMissing")
        assert message.endswith(
            "dbaasdatabase.arubacloud.com/shop -n default --overwrite arubacloud.com/allow-restore=undo`"
        )
        assert await restore_requests(system) == []

        await system.annotate(DATABASE, "shop", allow_restore="undo")
        assert "check the data" in await until_object_has_reason(system, "Available")
        [backup], [call] = await system.resources(BACKUP), await restore_requests(system)
        assert (call["path"].endswith(f"/backups/{backup['id']}/restore"), call["status"]) == (True, 202)
        assert not call["requestBody"]

        await system.delete(BACKUP, "shop")
        message = await until_object_has_reason(system, "InUse", name="shop", kind=BACKUP)
        assert "Still used by DBaaSRestore default/undo" in message
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=400)
        await assert_no_rejected_writes(system)


async def test_a_restore_without_consent_blocks_the_deletion_of_its_backup_too():
    async with running_system() as system:
        await create_stack(system)
        await system.apply(restore("v1.2"))  # the cloud's rules for names do not apply
        await until_object_has_reason(system, "ConsentMissing", name="v1.2")
        await system.delete(BACKUP, "shop")
        await until_object_has_reason(system, "InUse", name="shop", kind=BACKUP)
        await system.delete(KIND, "v1.2")
        await system.until_gone(BACKUP, "shop", within=19)  # sooner than its next periodic pass, after 30 s


@pytest.mark.core
async def test_the_consent_of_another_database_does_not_count():
    """The request names only the backup, so it would overwrite the backup's own database, which has not agreed."""
    async with running_system() as system:
        await system.apply(database("other", allow_restore="undo"))
        await create_stack(system)
        await system.apply(restore(database="other"))
        message = await until_object_has_reason(system, "IntentionValidationFailed")
        assert "only into its own DBaaSDatabase, which is 'shop' in the cloud" in message
        assert await restore_requests(system) == []


async def test_the_consent_of_a_database_of_the_same_name_on_another_dbaas_does_not_count():
    async with running_system() as system:
        server = cloud_object("DBaaS", "second", kinds.subject("DBaaS", elasticIPReference=None)["spec"])
        namesake = cloud_object(
            DATABASE, "other", {"dbaasReference": ref("second"), "name": "shop"}, allow_restore="undo"
        )
        await system.apply(server, namesake)
        await create_stack(system)
        await system.apply(restore(database="other"))
        assert "DbaasMustMatch" in await until_object_has_reason(system, "IntentionValidationFailed")
        assert await restore_requests(system) == []


@pytest.mark.parametrize(
    "fault",
    [{"drop": "after"}, pytest.param({"status": 429, "work": True}, marks=pytest.mark.core), {"status": 403}],
)
async def test_a_restore_request_with_an_unclear_result_is_never_repeated(fault):
    async with running_system() as system:
        await create_stack(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE_REQUESTS, "times": 1, "then": fault})
        await system.apply(restore())
        message = await until_object_has_reason(system, "MayHaveRun")
        assert message.startswith("Create failed: ")
        assert "check the data of DBaaSDatabase default/shop" in message
        await system.annotate(KIND, "undo", reconcile_at="now", on_external_delete="recreate")
        assert await system.replace(restore()) == 200  # kubectl replace
        await asyncio.sleep(LONG_WAIT)
        await until_object_has_reason(system, "MayHaveRun")
        assert len(await restore_requests(system)) == 1


async def test_a_request_is_not_repeated_if_a_saved_manifest_says_that_it_was_never_sent():
    async with running_system() as system:
        await create_stack(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE_REQUESTS, "times": 1, "then": {"drop": "after"}})
        await system.apply(restore())
        await until_object_has_reason(system, "MayHaveRun")
        meta = (await system.get(KIND, "undo"))["metadata"]
        not_sent_yet = f"none {meta['creationTimestamp']} {meta['uid']}"  # a create mark that says "not sent"
        await system.annotate(KIND, "undo", create_pending=not_sent_yet)
        await asyncio.sleep(LONG_WAIT)
        assert len(await restore_requests(system)) == 1


async def test_a_restore_sends_nothing_while_the_dbaas_is_busy():
    async with running_system() as system:
        await create_stack(system, allow_restore="undo")
        [server] = await system.resources("DBaaS")
        system.simulator.world.store.find(server["id"]).state = "Updating"  # directly in the simulated cloud
        await system.apply(restore())
        await asyncio.sleep(10)
        assert await restore_requests(system) == []
        system.simulator.world.store.find(server["id"]).state = "Active"
        await until_object_has_reason(system, "Available")
        await assert_no_rejected_writes(system)


async def test_a_running_restore_is_not_ready_and_its_deletion_waits_and_deletes_nothing():
    async with running_system(timings=SLOW_RESTORE) as system:
        await create_stack(system, allow_restore="undo")
        await system.apply(restore())
        await asyncio.sleep(LONG_WAIT)
        assert "may still be working" in await until_object_has_reason(system, "Provisioning")
        await system.delete(KIND, "undo")
        await asyncio.sleep(90)  # the restore takes 200 s
        assert await system.get(KIND, "undo")
        await system.until_gone(KIND, "undo")
        assert await kinds.deleted_paths(system) == []


async def test_a_restore_waits_some_seconds_if_the_cloud_shows_no_progress():
    async with running_system() as system:
        await create_stack(system, allow_restore="undo")
        await system.set_quirks(silentDatabaseRestore=True)  # the DBaaS stays Active
        await system.apply(restore())
        assert 15 <= await system.seconds_until(system.all_active) < 40  # it waits 15 s for the DBaaS to become busy


async def test_a_restore_fails_if_its_dbaas_fails_while_it_runs():
    async with running_system(timings=SLOW_RESTORE) as system:
        await create_stack(system, allow_restore="undo")
        await system.apply(restore())
        await until_object_has_reason(system, "Provisioning")
        [server] = await system.resources("DBaaS")
        system.simulator.world.store.find(server["id"]).state = "Failed"
        assert "state of the DBaaS" in await until_object_has_reason(system, "CloudFailed")
        await system.delete_and_wait(KIND, "undo")
        assert await kinds.deleted_paths(system) == []


async def test_a_database_that_was_lost_and_created_again_gets_its_data_back():
    async with running_system(environ={"ARUBA_LISTING_AGE": "30s"}) as system:  # frequent reads of the cloud
        await create_stack(system, allow_restore="undo")
        [lost] = await system.resources(DATABASE)
        await system.admin("DELETE", f"resources/{lost['id']}")
        await until_object_has_reason(system, "ExternallyDeleted", name="shop", kind=DATABASE)
        await system.apply(restore())
        await until_object_has_reason(system, "DependencyFailed")
        await system.annotate(DATABASE, "shop", on_external_delete="recreate")
        await until_object_has_reason(system, "Available")
        assert len(await restore_requests(system)) == 1


async def test_neither_kubectl_replace_nor_the_same_manifest_repeats_the_restore():
    async with running_system() as system:
        await run_restore(system)
        assert await system.replace(restore()) == 200
        await asyncio.sleep(LONG_WAIT)
        await until_object_has_reason(system, "Available")
        await system.delete_and_wait(KIND, "undo", within=9)
        await system.apply(restore())
        message = await until_object_has_reason(system, "ConsentMissing")
        assert len(await restore_requests(system)) == 1
        await system.annotate(DATABASE, "shop", allow_restore=message.rpartition("=")[2].rstrip("`"))  # as advised
        await until_object_has_reason(system, "Available")
        assert len(await restore_requests(system)) == 2


@pytest.mark.parametrize(("pruned_first", "reason"), [(False, "Available"), (True, "ConsentMissing")])
async def test_a_rename_does_not_repeat_the_restore_although_the_consent_is_renamed_too(pruned_first, reason):
    async with running_system() as system:
        await run_restore(system)
        if pruned_first:
            await system.delete_and_wait(KIND, "undo")
        await system.annotate(DATABASE, "shop", allow_restore="renamed")
        await system.apply(restore("renamed", moved_from="undo"))
        await until_object_has_reason(system, reason, name="renamed")
        if not pruned_first:
            await system.delete_and_wait(KIND, "undo")
            await until_object_has_reason(system, reason, name="renamed")
        assert len(await restore_requests(system)) == 1


@pytest.mark.parametrize("source", ["git", "backup before run", "backup after run", "backup with status"])
@pytest.mark.sample(2)
async def test_a_restored_cluster_does_not_repeat_the_restore(source):
    async with running_system() as first:
        await create_stack(first, allow_restore="undo")
        saved = {"git": stack(allow_restore="undo"), "backup before run": await first.objects()}
        await first.apply(restore())
        await until_object_has_reason(first, "Available")
        objects = [*saved[source], restore()] if source in saved else await first.objects()
        await asyncio.sleep(5)
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="always") as second:
            await apply_saved_objects(objects, second)  # with new UIDs, and without their status
            for item in objects if source == "backup with status" else ():
                await restore_status(item, second)
            await until_object_has_reason(second, "ConsentMissing")
            await asyncio.sleep(LONG_WAIT)
            assert len(await restore_requests(first)) == 1


async def test_with_the_adoption_policy_restore_a_finished_restore_is_ready_in_a_new_cluster():
    """The guide to restoring a cluster waits until all objects are Ready."""
    async with running_system() as first:
        await run_restore(first)
        objects = await first.objects()
        await asyncio.sleep(5)
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="restore") as second:
            await apply_saved_objects(objects, second)
            await until_object_has_reason(second, "Available")
            await asyncio.sleep(LONG_WAIT)
            await second.delete("DBaaSRestore", "undo")
            await asyncio.sleep(60)
            assert await second.get("DBaaSRestore", "undo") is None
            assert (len(await restore_requests(first)), await first.calls(method="DELETE")) == (1, [])


async def test_a_plan_marks_the_overwrite_and_predicts_a_missing_consent():
    async with running_system() as system:
        await create_stack(system)
        report = await plan_report(system, restore())
        assert exit_codes(report)[0] == 1  # a failure; [0] is the exit code without --detailed-exitcode
        assert "does not allow this restore" in " ".join(map(str, report.lines))
        report = await plan_report(system, *stack(allow_restore="undo"), restore())
        assert report.lines[:2] == [
            "+ DBaaSRestore default/undo  (overwrites all data of DBaaSDatabase default/shop)",
            "    this cannot be undone",
        ]
        assert exit_codes(report)[0] != 1
        assert await restore_requests(system) == []


@pytest.mark.parametrize("by_restore", [True, False])
async def test_a_database_keeps_its_resource_if_a_restore_gives_it_a_new_creation_time(by_restore):
    async with running_system() as system:
        await system.set_quirks(restoreRecreatesDatabase=by_restore)
        await create_stack(system, allow_restore="undo")
        await asyncio.sleep(LONG_WAIT)
        await system.apply(restore())
        await until_object_has_reason(system, "Available")
        if not by_restore:  # a person replaces the database much later
            await asyncio.sleep(3700)  # longer than the hour in which a new date counts as the work of the restore
            await delete_in_console(system, DATABASE)
            await create_in_console(system, DATABASE)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        status = await system.status(DATABASE, "shop")
        assert (status["phase"], status["origin"]) == ("Active" if by_restore else "Failed", "Created")
        if by_restore:
            await system.delete("Project", "shop")
            await until_all_deleted(system, within=400)
