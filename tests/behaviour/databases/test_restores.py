"""A DBaaSRestore overwrites a database: only with its consent, and at most once, although the cloud keeps no record."""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud.timings import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.checks import assert_no_rejected_writes, condition
from tests.support.databases import allow_any_adoption, create_in_console, delete_in_console
from tests.support.manifests import cloud_object, ref
from tests.support.second_cluster import apply_backup, second_cluster
from tests.support.system import running_system
from tests.support.types import MERGE_PATCH_HEADERS
from tests.unit.cli.test_plan_report import exit_codes, plan

KIND, BACKUP, DATABASE = "DBaaSRestore", "DBaaSBackup", "DBaaSDatabase"
RESTORE = {"method": "POST", "path": "/restore$"}
SLOW = Timings({**FAST.durations, KIND: {"create": AfterSeconds(200)}})
LONG = 100
"""Seconds that are more than a create window."""

pytestmark = pytest.mark.kinds(KIND)


def restore(name="undo", database="shop", **annotations):
    return cloud_object(KIND, name, {"backupReference": ref("shop"), "databaseReference": ref(database)}, **annotations)


def database(name="shop", **annotations):
    return cloud_object(DATABASE, name, {"dbaasReference": ref("shop"), "name": name}, **annotations)


def stack(**annotations):
    return [*kinds.prerequisites(DATABASE), database(**annotations), kinds.subject(BACKUP)]


async def prepare(system, **annotations):
    await system.apply(*stack(**annotations))
    await system.until(system.all_active)


async def sent(system):
    return [call for call in await system.calls(method="POST") if call["path"].endswith("/restore")]


async def shows(system, reason, name="undo", kind=KIND):
    async def has():
        return condition(await system.get(kind, name), "Ready").get("reason") == reason

    await system.until(has, within=400)
    return (await system.status(kind, name)).get("message", "")


async def run(system):
    await prepare(system, allow_restore="undo")
    await system.apply(restore())
    await shows(system, "Available")


async def until_gone(system, kind=KIND, name="undo"):
    async def absent():
        return await system.get(kind, name) is None

    return await system.seconds_until(absent, within=400)


@pytest.mark.quick
async def test_it_waits_for_the_consent_and_holds_its_backup():
    async with running_system() as system:
        await prepare(system, allow_restore="other")
        await system.apply(restore())
        message = await shows(system, "ConsentMissing")
        assert message.endswith(
            "dbaasdatabase.arubacloud.com/shop -n default --overwrite arubacloud.com/allow-restore=undo`"
        )
        assert await sent(system) == []

        await system.patch(DATABASE, "shop", annotations_patch(allow_restore="undo"))
        assert "check the data" in await shows(system, "Available")
        [backup], [call] = await system.resources(BACKUP), await sent(system)
        assert (call["path"].endswith(f"/backups/{backup['id']}/restore"), call["status"]) == (True, 202)
        assert not call["requestBody"]

        await system.delete(BACKUP, "shop")
        assert "Still used by DBaaSRestore default/undo" in await shows(system, "InUse", "shop", BACKUP)
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=400)
        assert await system.resources() == []
        await assert_no_rejected_writes(system)


async def test_a_restore_that_waits_for_its_consent_holds_the_backup_too():
    async with running_system() as system:
        await prepare(system)
        await system.apply(restore("v1.2"))  # the cloud's rules for names do not apply
        await shows(system, "ConsentMissing", "v1.2")
        await system.delete(BACKUP, "shop")
        await shows(system, "InUse", "shop", BACKUP)
        await system.delete(KIND, "v1.2")
        assert await until_gone(system, BACKUP, "shop") < 20


@pytest.mark.quick
async def test_the_consent_of_another_database_does_not_count():
    """The request has no target, so it would overwrite the database that has not agreed."""
    async with running_system() as system:
        await system.apply(database("other", allow_restore="undo"))
        await prepare(system)
        await system.apply(restore(database="other"))
        message = await shows(system, "IntentionValidationFailed")
        assert "only into its own DBaaSDatabase, which is 'shop' in the cloud" in message
        assert await sent(system) == []


async def test_nor_does_that_of_a_namesake_on_another_server():
    async with running_system() as system:
        server = cloud_object("DBaaS", "second", kinds.subject("DBaaS", elasticIPReference=None)["spec"])
        namesake = cloud_object(
            DATABASE, "other", {"dbaasReference": ref("second"), "name": "shop"}, allow_restore="undo"
        )
        await system.apply(server, namesake)
        await prepare(system)
        await system.apply(restore(database="other"))
        assert "Dbaas" in await shows(system, "IntentionValidationFailed")
        assert await sent(system) == []


@pytest.mark.parametrize(
    "fault",
    [{"drop": "after"}, pytest.param({"status": 429, "work": True}, marks=pytest.mark.quick), {"status": 403}],
)
async def test_a_request_without_an_acceptance_is_never_repeated(fault):
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE, "times": 1, "then": fault})
        await system.apply(restore())
        message = await shows(system, "MayHaveRun")
        assert message.startswith("Create failed: ")
        assert "check the data of DBaaSDatabase default/shop" in message
        await system.patch(KIND, "undo", annotations_patch(reconcile_at="now", on_external_delete="recreate"))
        assert await system.replace(restore()) == 200
        await asyncio.sleep(LONG)
        await shows(system, "MayHaveRun")
        assert len(await sent(system)) == 1


async def test_nor_is_it_repeated_if_a_saved_manifest_says_that_it_never_left():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE, "times": 1, "then": {"drop": "after"}})
        await system.apply(restore())
        await shows(system, "MayHaveRun")
        meta = (await system.get(KIND, "undo"))["metadata"]
        mark = f"none {meta['creationTimestamp']} {meta['uid']}"
        await system.patch(KIND, "undo", annotations_patch(create_pending=mark))
        await asyncio.sleep(LONG)
        assert len(await sent(system)) == 1


async def test_it_sends_nothing_while_the_server_is_busy():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        [server] = await system.resources("DBaaS")
        system.simulator.world.store.find(server["id"]).state = "Updating"
        await system.apply(restore())
        await asyncio.sleep(10)
        assert await sent(system) == []
        system.simulator.world.store.find(server["id"]).state = "Active"
        await shows(system, "Available")
        await assert_no_rejected_writes(system)


async def test_a_running_restore_is_not_ready_and_its_deletion_waits_and_deletes_nothing():
    async with running_system(timings=SLOW) as system:
        await prepare(system, allow_restore="undo")
        await system.apply(restore())
        await asyncio.sleep(LONG)
        assert "may still be working" in await shows(system, "Provisioning")
        await system.delete(KIND, "undo")
        assert await until_gone(system) > 90
        assert await kinds.deleted_paths(system) == []


async def test_a_cloud_that_shows_no_work_gets_some_time():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.set_quirks(silentDatabaseRestore=True)
        await system.apply(restore())
        assert 15 <= await system.seconds_until(system.all_active) < 40


async def test_a_server_that_fails_meanwhile_is_no_success():
    async with running_system(timings=SLOW) as system:
        await prepare(system, allow_restore="undo")
        await system.apply(restore())
        await shows(system, "Provisioning")
        [server] = await system.resources("DBaaS")
        system.simulator.world.store.find(server["id"]).state = "Failed"
        assert "state of the DBaaS" in await shows(system, "CloudFailed")
        await system.delete(KIND, "undo")
        await until_gone(system)
        assert await kinds.deleted_paths(system) == []


async def test_a_database_that_was_lost_and_created_again_gets_its_data_back():
    async with running_system(environ={"ARUBA_LISTING_AGE": "30s"}) as system:
        await prepare(system, allow_restore="undo")
        [lost] = await system.resources(DATABASE)
        await system.admin("DELETE", f"resources/{lost['id']}")
        await shows(system, "ExternallyDeleted", "shop", DATABASE)
        await system.apply(restore())
        await shows(system, "DependencyFailed")
        await system.patch(DATABASE, "shop", annotations_patch(on_external_delete="recreate"))
        await shows(system, "Available")
        assert len(await sent(system)) == 1


async def test_neither_a_replace_nor_the_same_manifest_runs_it_again():
    async with running_system() as system:
        await run(system)
        assert await system.replace(restore()) == 200
        await asyncio.sleep(LONG)
        await shows(system, "Available")
        await system.delete(KIND, "undo")
        assert await until_gone(system) < 10
        await system.apply(restore())
        message = await shows(system, "ConsentMissing")
        assert len(await sent(system)) == 1
        await system.patch(DATABASE, "shop", annotations_patch(allow_restore=message.rpartition("=")[2].rstrip("`")))
        await shows(system, "Available")
        assert len(await sent(system)) == 2


@pytest.mark.parametrize(("pruned_first", "reason"), [(False, "Available"), (True, "ConsentMissing")])
async def test_a_rename_does_not_run_it_again_although_the_consent_is_renamed_too(pruned_first, reason):
    async with running_system() as system:
        await run(system)
        if pruned_first:
            await system.delete(KIND, "undo")
            await until_gone(system)
        await system.patch(DATABASE, "shop", annotations_patch(allow_restore="renamed"))
        await system.apply(restore("renamed", moved_from="undo"))
        await shows(system, reason, "renamed")
        if not pruned_first:
            await system.delete(KIND, "undo")
            await until_gone(system)
            await shows(system, reason, "renamed")
        assert len(await sent(system)) == 1


@pytest.mark.parametrize("source", ["git", "early backup", "late backup", "backup with status"])
@pytest.mark.sample(2)
async def test_a_restored_cluster_does_not_run_it_again(source):
    async with running_system() as first:
        await prepare(first, allow_restore="undo")
        saved = {"git": [*stack(allow_restore="undo"), restore()], "early backup": [*await first.objects(), restore()]}
        await first.apply(restore())
        await shows(first, "Available")
        objects = saved.get(source) or await first.objects()
        await asyncio.sleep(5)
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="always") as second:
            await allow_any_adoption(second)
            await apply_backup(objects, second)
            for item in objects if source == "backup with status" else ():
                url = f"{second.path(item)}/{item['metadata']['name']}/status"
                assert (
                    await second.kube.patch(url, json={"status": item["status"]}, headers=MERGE_PATCH_HEADERS)
                ).is_success
            await shows(second, "ConsentMissing")
            await asyncio.sleep(LONG)
            assert len(await sent(first)) == 1


async def test_with_the_restore_policy_a_finished_restore_is_ready_again():
    """The guide to restoring a cluster waits until all objects are Ready."""
    async with running_system() as first:
        await prepare(first, allow_restore="undo")
        await first.apply(restore())
        await shows(first, "Available")
        objects = await first.objects()
        await asyncio.sleep(5)
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="restore") as second:
            await allow_any_adoption(second)
            await apply_backup(objects, second)
            await shows(second, "Available")
            await asyncio.sleep(LONG)
            await second.delete("DBaaSRestore", "undo")
            await asyncio.sleep(60)
            assert await second.get("DBaaSRestore", "undo") is None
            assert (len(await sent(first)), await first.calls(method="DELETE")) == (1, [])


async def test_a_plan_marks_the_overwrite_and_foresees_a_missing_consent():
    async with running_system() as system:
        await prepare(system)
        made = await plan(system, restore())
        assert (exit_codes(made)[0], "does not allow this restore" in " ".join(map(str, made.lines))) == (1, True)
        made = await plan(system, *stack(allow_restore="undo"), restore())
        assert made.lines[:2] == [
            "+ DBaaSRestore default/undo  (overwrites all data of DBaaSDatabase default/shop)",
            "    this cannot be undone",
        ]
        assert exit_codes(made)[0] != 1
        assert await sent(system) == []


@pytest.mark.parametrize("by_restore", [True, False])
async def test_a_database_keeps_its_resource_if_a_restore_gives_it_a_new_creation_time(by_restore):
    async with running_system() as system:
        await system.set_quirks(restoreRecreatesDatabase=by_restore)
        await prepare(system, allow_restore="undo")
        await asyncio.sleep(LONG)
        await system.apply(restore())
        await shows(system, "Available")
        if not by_restore:  # a person replaces the database much later
            await asyncio.sleep(3700)
            await delete_in_console(system, DATABASE)
            await create_in_console(system, DATABASE)
        await asyncio.sleep(400)
        status = await system.status(DATABASE, "shop")
        assert (status["phase"], status["origin"]) == ("Active" if by_restore else "Failed", "Created")
        if by_restore:
            await system.delete("Project", "shop")
            await system.until(system.all_gone, within=400)
            assert await system.resources() == []
