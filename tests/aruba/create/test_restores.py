"""A VolumeRestore overwrites a volume only with the volume's consent, and at most once (protocol §18).

The consent is the annotation allow-restore on the volume. The cloud keeps a record of each restore for some time.
If a request's result is unclear, the reason is `CreateOutcomeUnknown` while the operator looks for the record, and
`MayHaveRun` after it has given up.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import (
    assert_no_rejected_writes,  # rejected by the cloud
    whole_message,
)
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.faults import DelayedEvents
from tests.support.manifests import cloud_object, ref
from tests.support.second_cluster import apply_saved_objects, restore_etcd_snapshot, second_cluster
from tests.support.system import running_system

KIND, VOLUME = "VolumeRestore", "BlockStorage"
RESTORE_REQUESTS = {"method": "POST", "path": "/restores$"}
FREQUENT_READS = {"ARUBA_LISTING_AGE": "30s"}  # how often the operator reads the cloud
LONG_WAIT = 400
"""Seconds; more than the setting propagation-window (60 s) and the longest pause after a temporary error (300 s)."""

pytestmark = pytest.mark.kinds(KIND)


def restore(name="undo", namespace="default"):
    return cloud_object(KIND, name, {"backupReference": ref("shop"), "volumeReference": ref("scratch")}, namespace)


def backup_and_target(**annotations):
    """Returns a Backup with all that it needs, and the target volume with these annotations."""
    volume = cloud_object(VOLUME, "scratch", {"projectReference": ref("shop")}, **annotations)
    return [*kinds.prerequisites("Backup"), kinds.subject("Backup"), volume]


async def create_backup_and_target(system, **annotations):
    await system.apply_until_active(*backup_and_target(**annotations))


async def restore_requests(system):
    return await system.calls(**RESTORE_REQUESTS)


async def until_restore_has_reason(system, reason, name="undo", namespace="default"):
    """Waits until the restore has this reason, and returns its message."""
    return whole_message((await system.until_reason(KIND, name, reason, namespace, within=LONG_WAIT))["status"])


async def run_restore(system):
    await create_backup_and_target(system, allow_restore="undo")
    await system.apply(restore())
    await until_restore_has_reason(system, "Available")  # the restore has finished


async def give_consent(system, message):
    """Sets the annotation on the volume to the value that the message advises."""
    await system.annotate(VOLUME, "scratch", allow_restore=message.rpartition("=")[2].rstrip("`"))


async def delete_record_in_cloud(system):
    [record] = await system.resources(KIND)
    await system.admin("DELETE", f"resources/{record['id']}")


@pytest.mark.parametrize(
    "annotations",
    [{}, {"allow_restore": "other"}, pytest.param({"allow_restore": "team/undo"}, marks=pytest.mark.core)],
)
@pytest.mark.sample(1)
async def test_a_restore_waits_until_the_volume_names_it(annotations):
    async with running_system() as system:
        await create_backup_and_target(system, **annotations)
        await system.apply(restore())
        message = await until_restore_has_reason(system, "ConsentMissing")
        assert message.endswith(
            "blockstorage.arubacloud.com/scratch -n default --overwrite arubacloud.com/allow-restore=undo`"
        )
        assert await restore_requests(system) == []
        await give_consent(system, message)
        await until_restore_has_reason(system, "Available")
        assert len(await restore_requests(system)) == 1
        assert "usedBy" not in await system.status(VOLUME, "scratch")
        await system.delete("Project", "shop")
        await until_all_deleted(system)
        await assert_no_rejected_writes(system)


async def test_a_restore_of_the_same_name_in_another_namespace_has_no_consent():
    async with running_system() as system:
        await create_backup_and_target(system, allow_restore="undo")
        await system.apply(restore(namespace="team"))
        message = await until_restore_has_reason(system, "ConsentMissing", namespace="team")
        assert (await restore_requests(system), message.rpartition("=")[2].rstrip("`")) == ([], "team/undo")
        await give_consent(system, message)
        await until_restore_has_reason(system, "Available", namespace="team")


@pytest.mark.parametrize(
    "fault",
    [{"drop": "before"}, pytest.param({"status": 500}, marks=pytest.mark.core), {"status": 400}, {"status": 409}],
)
@pytest.mark.sample(2)
async def test_a_request_with_an_unclear_result_is_never_repeated(fault):
    async with running_system() as system:
        await create_backup_and_target(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE_REQUESTS, "times": 1, "then": fault})
        await system.apply(restore())
        assert "gives up at" in await until_restore_has_reason(system, "CreateOutcomeUnknown")
        message = await until_restore_has_reason(system, "MayHaveRun")
        assert (message.startswith("Create failed: "), "BlockStorage default/scratch" in message) == (True, True)
        await system.annotate(KIND, "undo", reconcile_at="now", on_external_delete="recreate")
        await asyncio.sleep(LONG_WAIT)
        assert (len(await restore_requests(system)), await system.resources(KIND, include_deleted=True)) == (1, [])
        await system.delete_and_wait(KIND, "undo", within=LONG_WAIT)


async def test_an_unclear_request_is_not_repeated_if_the_volume_is_replaced_and_consents_again():
    async with running_system() as system:
        await create_backup_and_target(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE_REQUESTS, "times": 1, "then": {"drop": "before"}})
        await system.apply(restore())
        await until_restore_has_reason(system, "CreateOutcomeUnknown")
        uid = (await system.get(KIND, "undo"))["metadata"]["uid"]
        assert await system.replace(backup_and_target(allow_restore=uid)[-1]) == 200  # the volume
        await until_restore_has_reason(system, "MayHaveRun")
        assert len(await restore_requests(system)) == 1


@pytest.mark.parametrize("status", [403, 429])
async def test_a_request_that_was_clearly_refused_is_repeated(status):
    async with running_system() as system:
        await create_backup_and_target(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORE_REQUESTS, "times": 1, "then": {"status": status}})
        await system.apply(restore())
        await until_restore_has_reason(system, "Available")
        assert len(await system.resources(KIND, include_deleted=True)) == 1


async def test_a_restore_waits_while_a_server_uses_the_volume():
    async with running_system(kinds=[KIND, "CloudServer"]) as system:
        server = kinds.subject("CloudServer", dataVolumeReferences=[ref("scratch")])
        *_, backup, volume = backup_and_target(allow_restore="undo")
        await system.apply_until_active(*kinds.prerequisites("CloudServer"), server, backup, volume)
        await system.apply(restore())
        assert "in use by cloudServers 'shop'" in await until_restore_has_reason(system, "DependencyInUse")
        await system.patch("CloudServer", "shop", {"spec": {"dataVolumeReferences": []}})
        await until_restore_has_reason(system, "Available")
        await assert_no_rejected_writes(system)


async def test_a_finished_restore_stays_ready_without_its_record_in_the_cloud():
    async with running_system(environ=FREQUENT_READS) as system:
        await run_restore(system)
        await system.annotate(KIND, "undo", on_external_delete="recreate")
        await delete_record_in_cloud(system)
        await asyncio.sleep(LONG_WAIT)
        assert "no longer has a record" in await until_restore_has_reason(system, "Available")
        assert len(await restore_requests(system)) == 1
        await system.delete_and_wait(KIND, "undo", within=LONG_WAIT)


async def test_a_restore_whose_record_disappears_while_it_runs_is_reported_as_may_have_run():
    async with running_system() as system:
        await create_backup_and_target(system, allow_restore="undo")
        await system.set_quirks(neverSettle=KIND)  # its operations never finish
        await system.apply(restore())
        await until_restore_has_reason(system, "Provisioning")
        await delete_record_in_cloud(system)
        await until_restore_has_reason(system, "MayHaveRun")
        assert len(await restore_requests(system)) == 1


@pytest.mark.core
@pytest.mark.parametrize("volume_replaced", [False, True])
async def test_a_restore_that_is_deleted_and_applied_again_needs_a_new_consent(volume_replaced):
    """A GitOps tool creates a deleted object again, and keeps the annotation on the volume."""
    async with running_system() as system:
        await run_restore(system)
        await system.delete_and_wait(KIND, "undo", within=LONG_WAIT)
        if volume_replaced:
            assert await system.replace(backup_and_target(allow_restore="undo")[-1]) == 200  # the volume
        await system.apply(restore())
        message = await until_restore_has_reason(system, "ConsentMissing")
        assert len(await restore_requests(system)) == 1
        assert message.endswith((await system.get(KIND, "undo"))["metadata"]["uid"] + "`")
        await give_consent(system, message)
        await until_restore_has_reason(system, "Available")
        assert len(await restore_requests(system)) == 2


@pytest.mark.core
async def test_an_undeleted_volume_mentions_a_consent_by_name_only_if_it_has_one():
    async with running_system() as system:
        await create_backup_and_target(system, deletion_protection="true")
        await system.delete(VOLUME, "scratch")
        await system.until_reason(VOLUME, "scratch", "DeletionBlocked")
        assert await run_command(system, "undelete blockstorage/scratch") == 0
        await system.apply(restore())
        message = await until_restore_has_reason(system, "ConsentMissing")
        assert "which does not allow this restore. Nothing was sent" in message
        await system.annotate(VOLUME, "scratch", allow_restore="undo")
        await asyncio.sleep(LONG_WAIT)
        message = await until_restore_has_reason(system, "ConsentMissing")
        assert "must have the UID of this object instead of its name" in message
        assert await restore_requests(system) == []
        await give_consent(system, message)
        await until_restore_has_reason(system, "Available")


async def test_a_copy_of_a_finished_restore_does_not_run_on_a_new_volume():
    async with running_system() as system:
        await run_restore(system)
        copy = await system.get(KIND, "undo")
        copy["metadata"]["name"], copy["spec"]["volumeReference"] = "again", ref("second")
        await system.apply(cloud_object(VOLUME, "second", {"projectReference": ref("shop")}, allow_restore="again"))
        await apply_saved_objects([copy], system)  # keeps the annotations, but not the UID and the status
        await until_restore_has_reason(system, "ConsentMissing", name="again")
        assert len(await restore_requests(system)) == 1


async def test_an_object_that_loses_status_and_annotations_does_not_run_again():
    async with running_system() as system:
        await run_restore(system)
        await delete_record_in_cloud(system)
        live = await system.get(KIND, "undo")
        blank = {**live, "metadata": live["metadata"] | {"annotations": {}}, "status": {}}
        system.kubernetes._store.put("volumerestores.arubacloud.com", blank)  # bypasses the API: one write erases both
        await until_restore_has_reason(system, "MayHaveRun")
        assert len(await restore_requests(system)) == 1


@pytest.mark.parametrize("reason", ["Available", "ConsentMissing"], ids=["with record", "without"])
@pytest.mark.parametrize("source", ["git", "early backup", "late backup"])
@pytest.mark.sample(3)
async def test_a_restored_cluster_does_not_repeat_the_restore(source, reason):
    async with running_system() as first:
        await create_backup_and_target(first, allow_restore="undo")
        in_git = [*backup_and_target(allow_restore="undo"), restore()]
        saved = {"git": in_git, "early backup": [*await first.objects(), restore()]}
        await first.apply(restore())
        await until_restore_has_reason(first, "Available")
        saved["late backup"] = await first.objects()  # from after the restore; the early one is from before it
        if reason != "Available":
            await delete_record_in_cloud(first)
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="always") as second:
            await apply_saved_objects(saved[source], second)
            await until_restore_has_reason(second, reason)
            await asyncio.sleep(LONG_WAIT)
            assert len(await restore_requests(first)) == 1


async def test_a_restore_is_not_repeated_after_etcd_is_reset_to_before_its_request():
    async with running_system(environ={"ARUBA_CLUSTER_NAME": "prod"}) as first:
        await create_backup_and_target(first, allow_restore="undo")
        await first.apply(restore())
        before = await first.objects()
        assert await restore_requests(first) == []
        await until_restore_has_reason(first, "Available")
        async with second_cluster(first, ARUBA_CLUSTER_NAME="prod") as second:
            await restore_etcd_snapshot(first, second, before)
            await until_restore_has_reason(second, "Ambiguous")  # the record may belong to this object, or not
            assert len(await restore_requests(first)) == 1


async def test_a_consent_that_was_just_withdrawn_does_not_count():
    async with running_system(delivery=(cache := DelayedEvents(5, "blockstorages", is_on=False))) as system:
        await create_backup_and_target(system, allow_restore="undo")
        cache.is_on = True  # from now on, Metacontroller sees changes of volumes 5 s late
        await system.annotate(VOLUME, "scratch", allow_restore=None)
        await system.apply(restore())
        await until_restore_has_reason(system, "ConsentMissing")
        assert await restore_requests(system) == []


async def test_a_plan_marks_the_overwrite_and_predicts_a_missing_consent():
    async with running_system() as system:
        await create_backup_and_target(system)
        report = await plan_report(system, restore())
        assert exit_codes(report)[0] == 1  # a failure; index 0 is the code without --detailed-exitcode
        assert "does not allow this restore" in " ".join(map(str, report.lines))
        report = await plan_report(system, *backup_and_target(allow_restore="undo"), restore())
        assert report.lines[:2] == [
            "+ VolumeRestore default/undo  (overwrites all data of BlockStorage default/scratch)",
            "    this cannot be undone",
        ]
        assert "overwritten-by" not in str(await system.get(VOLUME, "scratch"))  # the plan has not used up the consent


async def test_a_missing_backup_is_reported_before_the_missing_consent():
    async with running_system() as system:
        await create_backup_and_target(system)
        misspelled = restore()
        misspelled["spec"]["backupReference"] = ref("shpo")
        await system.apply(misspelled)
        message = await until_restore_has_reason(system, "WaitingForReferences")
        assert "Backup default/shpo does not exist" in message
        assert "allow-restore" not in message
