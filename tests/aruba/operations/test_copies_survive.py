"""A copy (a backup or snapshot) of a BackupSchedule outlives its source, its schedule, its Namespace and its cluster.

Runs and copies are numbered by their day in July 2026. `schedule()` is named `nightly` and keeps two copies. `stem` is
the schedule's name in the names of its copies. Within `RESYNC_SECONDS` seconds, every object gets a pass.
`reason_and_message` reads a schedule's Ready reason and status message. *Saved objects* are a backup of the cluster.
`create_schedule` first creates the *source*: the volume or database that is copied.
"""

from __future__ import annotations

import asyncio
from contextlib import asynccontextmanager
from copy import deepcopy
from itertools import product

import pytest

from hooks.aruba.model.annotations import SCHEDULE_LABEL
from tests.aruba.adopt.lost_cluster import lose_cluster
from tests.support import databases, kinds
from tests.support.checks import condition, whole_message
from tests.support.importing import run_import
from tests.support.kinds import delete_subject
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.schedules import (
    KINDS,
    RESYNC_SECONDS,
    SCHEDULE,
    copy_name,
    copy_names,
    copy_names_of_days,
    create_schedule,
    reason_and_message,
    run_on_july_days,
    schedule,
    set_clock,
)
from tests.support.second_cluster import apply_saved_objects, second_cluster
from tests.support.shop import renamed, resource_ids, until_all_ready
from tests.support.system import running_system

pytestmark = pytest.mark.kinds(*KINDS, "DBaaSBackup")  # with `KINDS`, BackupSchedule and Snapshot are started


async def has_no_resources(system, *of_kinds):
    return not await resource_ids(system, *of_kinds)


@asynccontextmanager
async def new_cluster(first):
    """Starts a second cluster with the cloud account and the date of the first."""
    async with second_cluster(first) as second:
        second.clock.skipped = first.clock.skipped  # the time that `set_clock` has added
        yield second


async def restore(system, *manifests, saved=()):
    """Follows the guide to restoring a cluster: allows the adoption, and applies manifests and saved objects."""
    await system.annotate("Namespace", "default", adoption_policy="restore")
    await system.apply(*deepcopy(manifests))
    await apply_saved_objects(list(saved), system)
    await asyncio.sleep(90)


async def end_restore(system):
    await system.annotate("Namespace", "default", adoption_policy=None)


async def run_second_on_days(first, second, *days):
    """Runs the second cluster's schedules on these days. The cloud has the clock of the first cluster."""
    for day in days:
        set_clock(first, f"2026-07-{day:02}T02:24:00Z")
        await run_on_july_days(second, day)


async def ready_reasons(system, kind):
    return {name_of(item): condition(item, "Ready").get("reason") for item in await system.list(kind)}


@pytest.mark.parametrize("way", ["git", "saved"])
@pytest.mark.sample(1)
async def test_the_data_comes_back_after_the_loss_of_volume_database_server_and_cluster(way):
    """The objects come from the manifests in Git, or from saved objects that lack the last copies."""
    objects = [*kinds.prerequisites("DBaaSBackup"), kinds.subject("BlockStorage")]
    schedules = [schedule(), schedule("dumps", "DBaaSBackup")]
    async with running_system() as first:
        await first.apply(*deepcopy(objects))
        await until_all_ready(first)
        await first.apply(*deepcopy(schedules))
        await run_on_july_days(first, 2, 3)
        saved = deepcopy(await first.objects())
        await run_on_july_days(first, 4)
        await lose_cluster(first)  # stops its operator
        await databases.delete_in_console(first, "BlockStorage")
        await databases.delete_in_console(first, "DBaaS")
        backups, dumps = await resource_ids(first, "Backup"), await resource_ids(first, "DBaaSBackup")

        async with new_cluster(first) as second:
            await (restore(second, *objects, *schedules) if way == "git" else restore(second, *schedules, saved=saved))
            for kind, schedule_name in (("Backup", "nightly"), ("DBaaSBackup", "dumps")):
                usable = [name for name, reason in (await ready_reasons(second, kind)).items() if reason == "Available"]
                assert usable == copy_names_of_days(3, 4, stem=schedule_name)
                assert ", ".join(reversed(usable)) in (await reason_and_message(second, schedule_name))[1]
            assert "spec.backupReference" in whole_message(await second.status("BlockStorage", "shop"))

            await second.patch("BlockStorage", "shop", {"spec": {"backupReference": ref(copy_name(4)), "image": None}})
            await end_restore(second)
            for kind in ("DBaaS", "DBaaSDatabase") if way == "saved" else ():  # as their messages advise
                await second.annotate(kind, "shop", on_external_delete="recreate")
            await run_second_on_days(first, second, 5, 6, 7)
            await until_all_ready(second)
            *_, create = await first.calls(method="POST", path="blockStorages")
            assert (await second.status("Backup", copy_name(4)))["resourceID"] in str(create["requestBody"])
            assert await copy_names(second) == copy_names_of_days(3, 4, 6, 7)
            assert await copy_names(second, "DBaaSBackup") == copy_names_of_days(3, 4, 6, 7, stem="dumps")
            assert backups | dumps < await resource_ids(first, "Backup") | await resource_ids(first, "DBaaSBackup")
            assert "of an earlier source" in (await reason_and_message(second, name="dumps"))[1]
            # The cloud itself deletes a Backup 30 days later than the schedule's retention needs it.
            assert "deletes the first of these copies at 2026-08-05" in (await reason_and_message(second))[1]


@pytest.mark.parametrize("kind", [pytest.param("Backup", marks=pytest.mark.quick), "Snapshot", "DBaaSBackup"])
@pytest.mark.sample(1)
async def test_a_schedule_restored_from_git_applies_retention_to_its_copies_except_a_protected_one(kind):
    async with running_system() as first:
        await create_schedule(first, schedule(kind=kind))
        await run_on_july_days(first, 2)
        await first.annotate(kind, copy_name(2), deletion_protection="true")
        await run_on_july_days(first, 3, 4)
        await lose_cluster(first)
        await first.set_quirks(omitted=[{"kind": "DBaaSBackup", "member": "metadata.tags", "responses": ["list"]}])
        async with new_cluster(first) as second:
            # The manifest in Git still has an old request to run now.
            requested = cloud_object(SCHEDULE, "nightly", schedule(kind=kind)["spec"], run_at="long ago")
            await restore(second, *kinds.prerequisites(kind), requested)
            status = await second.status(SCHEDULE, "nightly")
            assert (status["copies"], status["lastCompleteCopy"]) == (2, copy_name(4))
            await run_second_on_days(first, second, 5)  # a copy that retention deletes during the restore stays deleted
            assert await copy_names(second, kind) == copy_names_of_days(2, 4, 5)
            assert len(await resource_ids(first, kind)) == 3
            assert f"outside the retention, and are kept until you delete them: {kind} {copy_name(2)}" in str(
                await reason_and_message(second)
            )
            await second.delete("Project", "shop")
            await second.until(lambda: has_no_resources(first), within=900, every=5)


@pytest.mark.parametrize("origin", ["Git", "older objects", "older objects without a listing"])
async def test_a_restore_keeps_a_copy_whose_protection_is_lost(origin, monkeypatch):
    monkeypatch.setattr("hooks.aruba.schedules.cloud_copies.BATCH_SIZE", 2)  # the oldest copy is in the second batch
    async with running_system() as first:
        await create_schedule(first)
        await run_on_july_days(first, 2)
        saved = await first.list("Backup")
        await first.annotate("Backup", copy_name(2), deletion_protection="true")
        await run_on_july_days(first, 3, 4)
        saved += [await first.get("Backup", copy_name(day)) for day in (3, 4)]
        await lose_cluster(first)
        async with new_cluster(first) as second:
            if "listing" in origin:  # a schedule also lists the copies of the other kind
                await first.inject_faults({"match": {"method": "GET", "path": "/snapshots"}, "then": {"status": 500}})
            await restore(second, *kinds.prerequisites("Backup"), schedule(), saved=() if origin == "Git" else saved)
            await first.admin("DELETE", "faults")
            await run_second_on_days(first, second, 5, 6)
            assert await copy_names(second) == copy_names_of_days(2, 5, 6)


async def test_a_schedule_finds_its_copies_although_its_source_has_the_old_name_of_the_project():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2)
        await system.apply_until_active(renamed(kinds.subject("Project"), "store", moved_from="shop"))
        await system.delete_and_wait("Project", "shop")
        await system.annotate("Backup", copy_name(2), delete_policy="orphan")
        await system.delete_and_wait("Backup", copy_name(2))
        await restore(system)
        await asyncio.sleep(RESYNC_SECONDS)
        assert await copy_names(system) == copy_names_of_days(2)


async def test_a_restored_schedule_is_not_ready_until_it_has_found_its_copies_in_the_cloud():
    async with running_system() as first:
        await create_schedule(first)
        await run_on_july_days(first, 2)
        await lose_cluster(first)
        async with new_cluster(first) as second:
            await first.inject_faults({"match": {"method": "GET", "path": "/backups"}, "then": {"status": 500}})
            await restore(second, *kinds.prerequisites("Backup"), schedule())
            reason, message = await reason_and_message(second)
            assert (reason, "cloud cannot be read" in message) == ("Recovering", True)
            await first.admin("DELETE", "faults")
            await asyncio.sleep(RESYNC_SECONDS)
            assert await reason_and_message(second) == ("Available", "")
            assert await copy_names(second) == copy_names_of_days(2)


async def test_saved_copies_that_are_applied_after_their_schedule_keep_their_protection():
    async with running_system() as first:
        await create_schedule(first)
        await run_on_july_days(first, 2)
        await first.annotate("Backup", copy_name(2), deletion_protection="true")
        saved = await first.list("Backup")
        await lose_cluster(first)
        async with new_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="restore")
            await second.apply(*kinds.prerequisites("Backup"), schedule())
            await asyncio.sleep(12)  # less than the 15 s that a schedule waits for saved copies
            await apply_saved_objects(saved, second)  # fails if the name is taken
            await asyncio.sleep(RESYNC_SECONDS)
            await second.delete("Backup", copy_name(2))
            await databases.until_reason_message(second, "Backup", "DeletionBlocked", copy_name(2))


async def test_copies_without_the_tags_of_a_schedule_are_found_by_name_or_listed_in_its_message():
    """An earlier release wrote no such tags, and the cloud may drop those of a database backup."""
    async with running_system() as first:
        await first.set_quirks(databaseBackupDropsTags=True)
        await create_schedule(first, schedule("dumps", "DBaaSBackup"))
        await first.apply(kinds.subject("BlockStorage"), schedule())
        await run_on_july_days(first, 2)
        await first.patch("Backup", copy_name(2), {"spec": {"tags": []}})
        await asyncio.sleep(60)
        await lose_cluster(first)
        async with new_cluster(first) as second:
            sources = (*kinds.prerequisites("DBaaSBackup"), kinds.subject("BlockStorage"))
            await restore(second, *sources, schedule(), schedule("dumps", "DBaaSBackup"))
            assert (await second.status(SCHEDULE, "nightly"))["lastCompleteCopy"] == copy_name(2)
            [dump] = await resource_ids(first, "DBaaSBackup")
            assert dump in (await reason_and_message(second, name="dumps"))[1]
            assert await copy_names(second, "DBaaSBackup") == []


async def test_an_orphaned_copy_is_not_adopted_again_and_is_reported():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await system.apply(
            cloud_object("BlockStorage", "shop", {"projectReference": ref("shop")}, "other", resource_name="theirs")
        )
        await run_on_july_days(system, 2)
        await system.annotate("Backup", copy_name(2), delete_policy="orphan")
        await system.delete("Backup", copy_name(2))
        await system.apply(cloud_object(SCHEDULE, "nightly", schedule(schedule="0 9 1 1 *")["spec"], namespace="other"))
        await system.annotate("Namespace", "other", adoption_policy="restore")
        await run_on_july_days(system, 3)
        assert (await copy_names(system), len(await resource_ids(system, "Backup"))) == (copy_names_of_days(3), 2)
        assert f"have no object, and they are billed: {copy_name(2)}" in (await reason_and_message(system))[1]
        await system.patch(SCHEDULE, "nightly", {"spec": {"template": {"kind": "Snapshot"}}})
        await asyncio.sleep(30)
        _, message = await reason_and_message(system)
        assert [name for name in copy_names_of_days(2, 3) if name in message] == copy_names_of_days(2, 3)


@pytest.mark.parametrize("cloud_shows_dates", [True, False])
async def test_after_a_restore_copies_of_an_empty_database_do_not_replace_those_of_the_lost_one(cloud_shows_dates):
    async with running_system() as first:
        await create_schedule(first, schedule(kind="DBaaSBackup", keep=1))
        await run_on_july_days(first, 2)
        await databases.delete_in_console(first, "DBaaSDatabase")
        # A new value of `reconcile_at` makes the operator read the cloud at once.
        await first.annotate("DBaaSDatabase", "shop", on_external_delete="recreate", reconcile_at="1")
        await run_on_july_days(first, 3)
        saved = await lose_cluster(first)
        if not cloud_shows_dates:
            await first.set_quirks(omitted=[{"kind": "DBaaSBackup", "member": "metadata.creationDate"}])
        async with new_cluster(first) as second:
            await restore(second, schedule(kind="DBaaSBackup", keep=1), saved=saved)
            await end_restore(second)
            await run_second_on_days(first, second, 4)
            days = (2, 4) if cloud_shows_dates else (2, 3, 4)
            assert await copy_names(second, "DBaaSBackup") == copy_names_of_days(*days)
            _, message = await reason_and_message(second)
            assert ("outside the retention" if cloud_shows_dates else "may be of an earlier") in message


async def test_a_copy_belongs_to_the_resource_of_its_source_and_not_to_the_name():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await run_on_july_days(system, 2)
        spec = kinds.subject("BlockStorage")["spec"]
        await system.apply(cloud_object("BlockStorage", "data", spec, moved_from="shop", deletion_protection="true"))
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(RESYNC_SECONDS)
        await system.annotate("BlockStorage", "data", moved_from=None, resource_name="shop")
        await system.patch(SCHEDULE, "nightly", {"spec": {"template": {"spec": {"volumeReference": {"name": "data"}}}}})
        await asyncio.sleep(RESYNC_SECONDS)
        assert await ready_reasons(system, "Backup") == {copy_name(2): "Available"}

        await system.apply(cloud_object("BlockStorage", "shop", spec, resource_name="unrelated"))
        await asyncio.sleep(RESYNC_SECONDS)
        assert await ready_reasons(system, "Backup") == {copy_name(2): "Available"}
        assert "copy of another or an earlier resource" in (await system.status("Backup", copy_name(2)))["message"]
        await delete_subject(system, "BlockStorage")
        await system.delete("Backup", copy_name(2))
        message = await databases.until_reason_message(system, "Backup", "DeletionBlocked", copy_name(2))
        assert "BlockStorage default/data" in message


@pytest.mark.parametrize("protected", [pytest.param("BlockStorage", marks=pytest.mark.core), "Namespace", "DBaaS"])
@pytest.mark.sample(1)
async def test_copies_inherit_deletion_protection_but_retention_still_deletes_them(protected):
    kind = "DBaaSBackup" if protected == "DBaaS" else "Backup"
    async with running_system() as system:
        await create_schedule(system, schedule(kind=kind, keep=1))
        await system.annotate(protected, "default" if protected == "Namespace" else "shop", deletion_protection="true")
        await run_on_july_days(system, 2, 3)
        assert await copy_names(system, kind) == copy_names_of_days(3)
        assert await reason_and_message(system) == ("Available", "")
        await system.delete(kind, copy_name(3))
        await databases.until_reason_message(system, kind, "DeletionBlocked", copy_name(3))
        assert len(await resource_ids(system, kind)) == 1
        await system.annotate(kind, copy_name(3), deletion_protection="false")
        await system.until(lambda: has_no_resources(system, kind))


async def test_the_protection_of_a_recreated_volume_also_covers_the_copies_of_the_lost_volume():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2)
        await databases.delete_in_console(system, "BlockStorage")
        await system.annotate("BlockStorage", "shop", deletion_protection="true", on_external_delete="recreate")
        await system.until(lambda: resource_ids(system, "BlockStorage"), within=900, every=5)
        await asyncio.sleep(30)
        await system.delete("Backup", copy_name(2))
        await databases.until_reason_message(system, "Backup", "DeletionBlocked", copy_name(2))


@pytest.mark.parametrize("project_namespace", ["team", "default"])
async def test_deleting_a_namespace_deletes_the_copies_only_together_with_their_project(project_namespace):
    async with running_system() as system:
        volume = cloud_object("BlockStorage", "shop", {"projectReference": ref("shop", project_namespace)}, "team")
        await system.apply(cloud_object("Project", "shop", {}, project_namespace), volume)
        await until_all_ready(system)
        await system.apply(cloud_object(SCHEDULE, "nightly", schedule()["spec"], namespace="team"))
        await run_on_july_days(system, 2)
        await system.kube.delete("/api/v1/namespaces/team")
        if project_namespace == "default":
            await asyncio.sleep(RESYNC_SECONDS)
            assert len(await resource_ids(system, "Backup")) == 1
            assert len(await resource_ids(system, "BlockStorage")) == 1
            await system.annotate("BlockStorage", "shop", namespace="team", allow_delete="shop")  # a confirmation
        await system.until(lambda: has_no_resources(system, "BlockStorage"), within=900)


async def test_deleting_an_adopted_project_does_not_delete_the_copies_of_a_volume_that_is_kept():
    async with running_system() as first:
        await create_schedule(first)
        await lose_cluster(first)
        async with new_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="always")
            await create_schedule(second)
            await run_on_july_days(second, 2)
            await second.delete("Project", "shop")
            assert copy_name(2) in await databases.until_reason_message(second, "Project", "DeletionBlocked")
            assert len(await resource_ids(first, "Backup")) == 1


@pytest.mark.parametrize(
    ("kind", "way"), [("Backup", "name"), *product(("Backup", "DBaaSBackup"), ("saved", "import", "rename"))]
)
@pytest.mark.sample(4)
async def test_an_existing_copy_needs_no_source(kind, way):
    """The new object finds the copy by its name, as a saved object, through `import`, or by ID before a rename."""
    async with running_system() as first:
        copy_id = await kinds.create_subject(first, kind)
        saved = [item for item in deepcopy(await first.objects()) if item["kind"] in ("Project", kind)]
        [project] = await resource_ids(first, "Project")
        await lose_cluster(first)
        await databases.delete_in_console(first, "BlockStorage" if kind == "Backup" else "DBaaS")
        field = "volumeReference" if kind == "Backup" else "databaseReference"
        spec = {field: ref("gone"), "projectReference": ref("shop")}
        async with new_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="always")
            if way == "import":
                await second.apply(*(await run_import(first, project, take_over=True))[1])
            elif way == "saved":
                saved[-1]["spec"] = {field: ref("gone")}  # the copy
                await apply_saved_objects(saved, second)
            else:
                annotations = {} if way == "name" else {"resource_id": copy_id}
                await second.apply(kinds.subject("Project"), cloud_object(kind, "shop", spec, **annotations))
            await until_all_ready(second)
            if way == "rename":
                await second.apply(cloud_object(kind, "later", spec, moved_from="shop"))
                await second.delete(kind, "shop")
                await until_all_ready(second)
            assert [item["status"]["resourceID"] for item in await second.list(kind)] == [copy_id]


@pytest.mark.parametrize("way", ["restore", "rename"])
async def test_an_existing_volume_is_renamed_or_restored_although_its_source_backup_is_gone(way):
    async with running_system() as first:
        volume_id = await kinds.create_subject(first, "BlockStorage")
        spec = kinds.subject("BlockStorage", backupReference=ref("expired"))["spec"]
        if way == "rename":
            await first.apply(cloud_object("BlockStorage", "data", spec, moved_from="shop"))
            await databases.until_reason_message(first, "BlockStorage", "Available", name="data")
            return
        await lose_cluster(first)
        async with new_cluster(first) as second:
            lost = cloud_object("BlockStorage", "lost", kinds.subject("BlockStorage")["spec"], moved_from="earlier")
            await restore(
                second, kinds.subject("Project"), cloud_object("BlockStorage", "data", spec, moved_from="shop"), lost
            )
            # NotRestored: the cloud has no resource to adopt, and the policy `restore` forbids an empty new one.
            assert await ready_reasons(second, "BlockStorage") == {"data": "Available", "lost": "NotRestored"}
            assert (await second.status("BlockStorage", "data"))["resourceID"] == volume_id


async def schedule_labels(system):
    return {name_of(item): item["metadata"]["labels"][SCHEDULE_LABEL] for item in await system.list("Backup")}


async def rename_schedule(system, old, new, **spec):
    await system.apply(cloud_object(SCHEDULE, new, schedule(**spec)["spec"], moved_from=old))
    await asyncio.sleep(30)


async def test_a_renamed_schedule_takes_over_the_copies_of_the_old_schedule_only_once():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2)
        await rename_schedule(system, "nightly", "daily")
        await run_on_july_days(system, 3)
        assert (await reason_and_message(system))[0] == "Moved"  # the new schedule has taken over
        assert await schedule_labels(system) == dict.fromkeys(
            copy_names_of_days(3, stem="daily") + copy_names_of_days(2), "daily"
        )

        await system.delete(SCHEDULE, "nightly")
        await system.apply(schedule(keep=30))
        await run_on_july_days(system, 4, 5, 6)
        await system.delete(SCHEDULE, "nightly")
        await run_on_july_days(system, 7)
        assert await copy_names(system) == copy_names_of_days(6, 7, stem="daily") + copy_names_of_days(4, 5, 6)
        assert f"of the deleted schedule nightly, and are kept until you delete them: {copy_name(4)}" in str(
            await reason_and_message(system, name="daily")
        )

        await system.delete(SCHEDULE, "daily")
        await rename_schedule(system, "daily", "shop-daily", keep=1)
        await asyncio.sleep(60)
        assert await copy_names(system) == copy_names_of_days(7, stem="daily") + copy_names_of_days(4, 5, 6)


async def test_moved_from_ignores_a_newer_schedule_and_the_old_one_resumes_if_its_successor_is_deleted():
    async with running_system() as system:
        await create_schedule(system)
        await system.apply(schedule("weekly"))
        await system.annotate(SCHEDULE, "nightly", moved_from="weekly")
        await asyncio.sleep(30)
        assert (await reason_and_message(system, name="weekly"))[0] == "Available"
        await rename_schedule(system, "weekly", "sunday")
        assert (await reason_and_message(system, name="weekly"))[0] == "Moved"
        await system.delete(SCHEDULE, "sunday")
        await run_on_july_days(system, 2)
        assert await copy_names(system) == copy_names_of_days(2) + copy_names_of_days(2, stem="weekly")


async def test_a_restore_does_not_repeat_a_rename_whose_old_name_is_in_use_again():
    async with running_system() as system:
        await system.annotate("Namespace", "default", adoption_policy="restore")
        await system.apply(schedule())
        await asyncio.sleep(5)
        await rename_schedule(system, "nightly", "daily")
        await end_restore(system)
        set_clock(system, "2026-07-02T01:00:00Z")
        await asyncio.sleep(RESYNC_SECONDS)
        assert (await reason_and_message(system))[0] != "Moved"
        await system.annotate("Namespace", "default", adoption_policy="restore")  # the policy was not removed
        await rename_schedule(system, "nightly", "later")
        assert (await reason_and_message(system))[0] == "Moved"


async def test_a_single_backup_from_git_does_not_adopt_the_copy_of_a_schedule():
    async with running_system() as first:
        await create_schedule(first, schedule(kind="DBaaSBackup"))
        await run_on_july_days(first, 2)
        await lose_cluster(first)
        async with new_cluster(first) as second:
            await restore(second, *kinds.prerequisites("DBaaSBackup"), kinds.subject("DBaaSBackup"))
            await second.until_reason("DBaaSBackup", "shop", "NotRestored")


async def test_a_schedule_stops_when_its_source_moves_to_another_namespace():
    async with running_system() as system:
        await create_schedule(system)
        [volume] = await system.list("BlockStorage")
        await system.annotate("BlockStorage", name_of(volume), moved_to="team/files")
        moved_from = f"default/{name_of(volume)}"
        await system.apply_until_active(
            cloud_object("BlockStorage", "files", volume["spec"], "team", moved_from=moved_from)
        )
        await run_on_july_days(system, 2)
        assert await copy_names(system) == []
        assert "has handed its resource over" in (await reason_and_message(system))[1]


async def test_a_schedule_continues_when_the_project_of_its_source_moves_to_another_namespace():
    async with running_system() as system:
        await create_schedule(system)
        await system.annotate("Project", "shop", moved_to="team/store")
        await system.apply_until_active(renamed(kinds.subject("Project"), "store", "team", moved_from="default/shop"))
        await system.delete_and_wait("Project", "shop")
        await run_on_july_days(system, 2)
        await system.until_reason("Backup", copy_name(2), "Available")
