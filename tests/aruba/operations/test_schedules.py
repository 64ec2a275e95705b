"""A BackupSchedule makes a copy (a backup or snapshot) each night, and deletes only the copies beyond `keep`.

`copy_name` and `copy_names_of_days` take days of July 2026. `schedule()` is named `nightly`, copies the volume or
database `shop` (its source) at 02:30, and keeps two copies. Within `RESYNC_SECONDS`, every object gets a pass.
`copy_names` lists the copies in Kubernetes, and `cloud_names` those in the cloud. `run_on_july_days` sets the clock to
just before 02:30 of each day, and waits for that run. tests/properties/campaign/schedules.py adds random faults.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import SCHEDULE_LABEL
from hooks.aruba.model.copy_record import namespace_digest
from tests.support import kinds
from tests.support.checks import condition
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import plan_report
from tests.support.faults import forbid, inject, matching, pass_through, respond_with_status
from tests.support.manifests import cloud_object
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
from tests.support.second_cluster import apply_saved_objects, restore_status
from tests.support.system import HOOKS, KUBE, running_system

pytestmark = pytest.mark.kinds(*KINDS)  # VolumeRestore and Snapshot, which bring BackupSchedule with them
REFUSE_BACKUPS = {"match": {"method": "POST", "path": "/backups$"}, "then": {"status": 503}}


async def cloud_names(system, kind="Backup"):
    return sorted(row["name"] for row in await system.resources(kind))


async def edit_and_wait(system, name="nightly", **spec):
    await system.patch(SCHEDULE, name, {"spec": spec})
    await asyncio.sleep(60)


@pytest.mark.parametrize("kind", [pytest.param("Backup", marks=pytest.mark.quick), "Snapshot", "DBaaSBackup"])
@pytest.mark.sample(1)
async def test_each_night_makes_one_copy_and_the_oldest_is_deleted(kind):
    async with running_system(kinds=(*KINDS, kind)) as system:
        await create_schedule(system, schedule(kind=kind))
        assert (await reason_and_message(system), await copy_names(system, kind)) == (("Available", ""), [])
        await run_on_july_days(system, 2, 3, 4)
        assert await copy_names(system, kind) == copy_names_of_days(3, 4)
        assert len(await system.resources(kind)) == 2
        assert (await system.get(kind, copy_name(4)))["metadata"]["creationTimestamp"] < "2026-07-04T02:30:03Z"
        status = await system.status(SCHEDULE, "nightly")
        # Month, day and time. A run is overdue two hours after its start.
        times = [status[f"{name}Time"][5:16] for name in ("lastSuccess", "nextSchedule", "overdue")]
        assert (status["copies"], times) == (2, ["07-04T02:30", "07-05T02:30", "07-05T04:30"])


@pytest.mark.parametrize("fault", ["refused", "failed"])
@pytest.mark.sample(1)
async def test_failing_runs_neither_use_up_the_good_copies_nor_pile_up(fault, capsys):
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        # With `copyFails`, the cloud accepts a new backup, which then ends in the state Failed.
        await (system.inject_faults(REFUSE_BACKUPS) if fault == "refused" else system.set_quirks(copyFails=True))
        await run_on_july_days(system, 4, 5, 6)
        assert await copy_names(system) == copy_names_of_days(2, 3, 6)
        live = await system.get(SCHEDULE, "nightly")
        assert (condition(live, "Ready")["status"], condition(live, "LastRunFailed")["status"]) == ("True", "True")
        assert [live["status"]["lastCopy"], live["status"]["lastCompleteCopy"]] == [copy_name(6), copy_name(3)]
        await run_command(system, "why backupschedule/nightly")
        assert f"because Backup default/{copy_name(6)}" in (output := capsys.readouterr().out)
        assert "arubacloud.com/run-at=" in output

        # Copies that were made now for the missed nights would have today's data, and would replace all older data.
        await system.admin("DELETE", "faults")
        await system.set_quirks(copyFails=False)
        await run_on_july_days(system, 7)
        days = (6, 7) if fault == "refused" else (3, 7)  # a refused create is repeated, but a failed copy is not
        assert await cloud_names(system) == await copy_names(system) == copy_names_of_days(*days)
        assert await reason_and_message(system) == ("Available", "")


@pytest.mark.parametrize("operator_is_down", [pytest.param(False, marks=pytest.mark.core), True])
async def test_a_protected_copy_and_one_that_a_restore_uses_are_kept(operator_is_down):
    async with running_system() as system:
        await create_schedule(system, schedule(keep=3))
        await run_on_july_days(system, 2, 3, 4)
        await system.annotate("Backup", copy_name(2), deletion_protection="true")
        references = {"backupReference": {"name": copy_name(3)}, "volumeReference": {"name": "shop"}}
        # If the webhooks fail for the restore, it does not get the label that names its backup.
        fault = respond_with_status(503, "ServiceUnavailable") if operator_is_down else pass_through
        injection = inject(system.net, HOOKS, fault, matching(path="/volumerestores/"))
        await system.apply(cloud_object("VolumeRestore", "undo", references))
        await edit_and_wait(system, keep=3)
        await edit_and_wait(system, keep=1)
        injection.remove()
        assert not any("deletionTimestamp" in item["metadata"] for item in await system.list("Backup"))
        reason, message = await reason_and_message(system)
        assert (reason, await cloud_names(system)) == ("Available", copy_names_of_days(2, 3, 4))
        assert f"{copy_name(2)} (arubacloud.com/deletion-protection)" in message
        assert f"{copy_name(3)} (used by VolumeRestore default/undo)" in message

        await system.delete("VolumeRestore", "undo")
        await asyncio.sleep(2 * RESYNC_SECONDS)
        assert await cloud_names(system) == copy_names_of_days(2, 4)


async def test_nothing_is_deleted_while_the_users_of_a_copy_cannot_be_listed():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        forbid(system, lambda scope: scope["path"].endswith("/volumerestores"))  # Kubernetes responds with 403
        await edit_and_wait(system, keep=1)
        assert not any("deletionTimestamp" in item["metadata"] for item in await system.list("Backup"))
        assert await copy_names(system) == copy_names_of_days(2, 3)


async def test_a_schedule_keeps_an_old_copy_whose_delete_policy_is_orphan():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await system.annotate("Namespace", "default", delete_policy="orphan")
        await run_on_july_days(system, 2, 3)
        assert await copy_names(system) == copy_names_of_days(2, 3)
        assert "delete-policy is not delete" in (await reason_and_message(system))[1]


@pytest.mark.core
async def test_copies_of_an_earlier_volume_are_not_replaced_by_copies_of_a_new_one():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await run_on_july_days(system, 2)
        [volume] = await system.resources("BlockStorage")
        await system.admin("DELETE", f"resources/{volume['id']}")
        await run_on_july_days(system, 3)
        assert (await reason_and_message(system))[0] == "WaitingForReferences"
        await system.annotate("BlockStorage", "shop", on_external_delete="recreate")
        await run_on_july_days(system, 4, 5)
        assert await cloud_names(system) == copy_names_of_days(2, 5)
        _, message = await reason_and_message(system)
        assert f"earlier source, and are kept until you delete them: {copy_name(2)}" in message


async def test_deleting_renaming_or_suspending_a_schedule_keeps_its_copies():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        assert await run_command(system, "suspend arusched/nightly") == 0  # arusched is short for BackupSchedule
        await edit_and_wait(system, keep=1)
        await run_on_july_days(system, 4, 5)
        assert await cloud_names(system) == copy_names_of_days(2, 3)
        status = await system.status(SCHEDULE, "nightly")
        assert status.get("nextScheduleTime") is None
        assert status["overdueTime"] == "2026-07-11T04:30:00Z"  # a suspension delays it by seven days
        await edit_and_wait(system, keep=3)
        assert await run_command(system, "resume arusched/nightly") == 0
        await asyncio.sleep(60)
        assert await cloud_names(system) == copy_names_of_days(2, 3, 5)

        await system.delete(SCHEDULE, "nightly")
        assert await system.get(SCHEDULE, "nightly") is None
        await system.apply(schedule("daily"))
        await run_on_july_days(system, 6)
        assert await cloud_names(system) == copy_names_of_days(6, stem="daily") + copy_names_of_days(2, 3, 5)
        await system.annotate(SCHEDULE, "daily", moved_from="nightly")  # the old copies now count towards its `keep`
        await asyncio.sleep(60)
        assert await cloud_names(system) == copy_names_of_days(6, stem="daily") + copy_names_of_days(5)


async def test_a_schedule_follows_its_renamed_volume():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await run_on_july_days(system, 2)
        await system.apply(
            cloud_object("BlockStorage", "data", kinds.subject("BlockStorage")["spec"], moved_from="shop")
        )
        await system.delete("BlockStorage", "shop")
        await run_on_july_days(system, 3)
        assert await cloud_names(system) == copy_names_of_days(3)
        assert await reason_and_message(system) == ("Available", "")
        assert not [text for text in await system.event_messages(event_type="Warning") if "old name" in text]


async def test_a_schedule_neither_makes_nor_deletes_copies_while_its_volume_is_being_deleted():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        await system.delete("BlockStorage", "shop")
        await edit_and_wait(system, keep=1)
        await run_on_july_days(system, 4)
        assert await copy_names(system) == copy_names_of_days(2, 3)


@pytest.mark.parametrize("with_status", [False, True])
@pytest.mark.sample(1)
async def test_after_a_restore_of_the_cluster_the_schedule_continues(with_status):
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        saved = [item for kind in (SCHEDULE, "Backup", "BlockStorage", "Project") for item in await system.list(kind)]
        await system.annotate("Namespace", "default", delete_policy="orphan")
        for item in saved:
            await system.delete(item["kind"], item["metadata"]["name"])
        await system.until(system.all_gone)
        await system.annotate("Namespace", "default", delete_policy=None)
        await system.annotate("Namespace", "default", adoption_policy="restore")  # adopts as after a lost cluster
        for item in reversed(saved):
            await apply_saved_objects([item], system)  # with a new UID and without a status
            if with_status:
                await restore_status(item, system)
        await asyncio.sleep(RESYNC_SECONDS)
        assert await copy_names(system) == await cloud_names(system) == copy_names_of_days(2, 3)
        await system.annotate("Namespace", "default", adoption_policy=None)
        await run_on_july_days(system, 4)
        assert await copy_names(system) == await cloud_names(system) == copy_names_of_days(3, 4)


@pytest.mark.parametrize("missing_annotation", ["", "arubacloud.com/created-id"])
async def test_a_restored_copy_that_has_not_adopted_its_resource_yet_is_kept(missing_annotation):
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        old = await system.get("Backup", copy_name(2))
        old["metadata"]["annotations"].pop(missing_annotation, None)  # saved while its create was under way
        await system.annotate("Backup", copy_name(2), delete_policy="orphan")
        await system.delete("Backup", copy_name(2))
        await asyncio.sleep(60)
        await apply_saved_objects([old], system)
        await asyncio.sleep(RESYNC_SECONDS)
        assert await copy_names(system) == copy_names_of_days(2, 3)


async def test_an_outage_is_followed_by_one_run_and_a_deleted_copy_is_not_made_again():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=9))
        set_clock(system, "2026-07-09T11:00:00Z")
        await asyncio.sleep(RESYNC_SECONDS)
        assert await cloud_names(system) == copy_names_of_days(9)
        await system.delete("Backup", copy_name(9))
        await asyncio.sleep(2 * RESYNC_SECONDS)
        assert await copy_names(system) == []


async def test_each_new_value_of_the_annotation_run_at_starts_one_run():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=9))
        # The number of copies after each value of the annotation.
        for count, value in ((1, "a"), (1, "a"), (2, "b"), (3, "a"), (4, "b"), (4, None), (5, "b"), (6, "$(b) / é")):
            await system.annotate(SCHEDULE, "nightly", run_at=value)
            await asyncio.sleep(60)
            assert len(await cloud_names(system)) == count
        status = await system.status(SCHEDULE, "nightly")
        await system.delete("Backup", status["lastCopy"])
        await asyncio.sleep(2 * RESYNC_SECONDS)
        assert (len(await copy_names(system)), status["lastHandledRunAt"]) == (5, value)


async def test_of_several_runs_within_a_second_the_last_one_counts_as_the_newest():
    async def is_handled() -> bool:
        return (await system.status(SCHEDULE, "nightly")).get("lastHandledRunAt") == value

    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        for value in "abcd":
            earlier = await copy_names(system)
            await system.annotate(SCHEDULE, "nightly", run_at=value)
            await system.until(is_handled, every=0.01)
        [newest] = set(await copy_names(system)) - set(earlier)
        await asyncio.sleep(2 * RESYNC_SECONDS)
        assert ((await system.status(SCHEDULE, "nightly"))["lastCopy"], await copy_names(system)) == (newest, [newest])


async def test_copies_that_the_cloud_lets_expire_do_not_count_towards_keep():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2)
        # The default: the 3 days that two daily copies need, and 30 spare days.
        assert (await system.get("Backup", copy_name(2)))["spec"]["retentionDays"] == 33
        await edit_and_wait(system, template={"spec": {"retentionDays": 1}})
        reason, message = await reason_and_message(system)
        assert (reason, "2 copies need 3 days" in message) == ("RetentionTooShort", True)
        await run_on_july_days(system, 3, 4)
        assert await cloud_names(system) == copy_names_of_days(2, 3, 4)
        expired = await system.status("Backup", copy_name(3))
        await system.admin("DELETE", f"resources/{expired['resourceID']}")
        await asyncio.sleep(3 * RESYNC_SECONDS)
        await run_on_july_days(system, 5)
        assert await copy_names(system) == copy_names_of_days(2, 4, 5)


@pytest.mark.core
@pytest.mark.parametrize("nights", [(), (4,)], ids=["between two runs", "until after the next run"])
async def test_a_wrong_404_deletes_no_copy_in_the_cloud(nights):
    """The cloud shows the copies again just when the schedule deletes their objects."""
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)

        async def end_faults_and_forward(app, *request):
            await system.admin("DELETE", "faults")
            await app(*request)

        await system.inject_faults(
            {"match": {"method": "GET", "path": "/backups|/resources$"}, "then": {"status": 404}}
        )
        with inject(system.net, KUBE, end_faults_and_forward, matching("DELETE", "/backups/")) as deletions:
            await system.until_reason("Backup", copy_name(2), "ExternallyDeleted", within=900)
            await asyncio.sleep(RESYNC_SECONDS)
            await run_on_july_days(system, *nights)
        assert bool(deletions.requests) == bool(nights)
        await system.admin("DELETE", "faults")
        await asyncio.sleep(RESYNC_SECONDS)
        assert await system.calls(method="DELETE") == []


async def test_a_suspended_schedule_is_overdue_before_its_copies_expire():
    async with running_system() as system:
        await create_schedule(system, schedule(copy={"retentionDays": 4}))  # `copy` is the spec of each copy
        await run_on_july_days(system, 2)
        await system.annotate(SCHEDULE, "nightly", suspend="true")
        await asyncio.sleep(30)
        status = await system.status(SCHEDULE, "nightly")
        assert (status["overdueTime"], "expire at 2026-07-06" in status["message"]) == ("2026-07-03T04:30:00Z", True)


async def test_a_copy_that_is_dated_in_the_future_does_not_count_as_the_newest():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 20, 2)  # the clock is set back
        status = await system.status(SCHEDULE, "nightly")
        assert [status["lastCopy"], status["lastCompleteCopy"]] == copy_names_of_days(2, 2)


async def test_a_schedule_does_not_delete_a_users_backup_that_has_the_schedules_label():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        own = kinds.subject("Backup")
        await system.apply(own | {"metadata": own["metadata"] | {"labels": {SCHEDULE_LABEL: "nightly"}}})
        await run_on_july_days(system, 2, 3)
        assert await copy_names(system) == [*copy_names_of_days(3), "shop"]


async def test_the_api_server_refuses_an_invalid_schedule():
    async with running_system() as system:
        for item, text in (
            (schedule(schedule="* * * * *"), "at most once an hour"),
            (schedule(schedule="0,30 2 * * *"), "at most once an hour"),
            (schedule(schedule="0 0 2 * * *"), "five fields"),
            (schedule(keep=0), "greater than or equal to 1"),
            (schedule("a" * 37), "at most 36 characters"),
            (schedule("a.b"), "no dots"),
            (schedule(copy={"databaseReference": {"name": "shop"}}), "set only spec.volumeReference"),
            (schedule(template={"kind": "Backup", "spec": {}}), "set only spec.volumeReference"),
        ):
            response = await system.kube.post(system.path(item), json=item)
            assert (response.status_code, text in response.text) == (422, True), response.text


async def test_invalid_values_that_the_api_server_accepts_are_reported_and_delete_no_copy():
    async with running_system() as system:
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        adopting = {"metadata": {"annotations": {"arubacloud.com/resource-id": "abc"}}}
        for change, text in (
            ({"timeZone": "europe/roma"}, "such as Europe/Rome"),
            ({"timeZone": "../../etc/passwd"}, "is unknown"),
            ({"schedule": "30 25 * * *"}, "invalid hour"),
            ({"schedule": "0 0 31 2 *"}, "invalid day-of-month"),
            ({"template": schedule(kind="Snapshot", copy={"retentionDays": 3})["spec"]["template"]}, "has no field"),
            ({"template": schedule(kind="DBaaSBackup")["spec"]["template"]}, "enableGroups.databases=true"),
            ({"template": schedule()["spec"]["template"] | adopting}, "cannot share arubacloud.com/resource-id"),
            (
                {"template": schedule(copy={"volumeReference": {"name": "shp"}})["spec"]["template"]},
                "shp does not exist",
            ),
        ):
            assert await system.replace(schedule(keep=1, **change)) == 200  # kubectl replace
            await asyncio.sleep(30)
            assert text in (await reason_and_message(system))[1]
            assert "overdueTime" in await system.status(SCHEDULE, "nightly")
        await run_on_july_days(system, 4)
        assert await copy_names(system) == copy_names_of_days(2, 3)


async def test_plan_and_tree_show_schedules(capsys):
    async with running_system() as system:
        report = await plan_report(system, *kinds.prerequisites("Backup"), schedule())
        assert "+ BackupSchedule default/nightly  (next run at 2026-07-02T02:30:00Z)" in report.lines
        assert "3 of 3 objects would be Ready" in report.summary
        await create_schedule(system)
        await run_on_july_days(system, 2, 3)
        prune_all = {"prune": ""}  # an empty label selector selects all objects
        report = await plan_report(system, *kinds.prerequisites("Backup"), schedule(), **prune_all)
        assert report.summary.startswith("No changes")

        text = "\n".join(map(str, (await plan_report(system, schedule(keep=1))).lines))
        assert f"- Backup default/{copy_name(2)}" in text
        assert ("keep: 2 → 1" in text, copy_name(3) in text) == (True, False)
        for options, items in (({"delete": True}, [schedule()]), (prune_all, kinds.prerequisites("Backup"))):
            lines = (await plan_report(system, *items, **options)).lines
            assert lines == ["= BackupSchedule default/nightly  (this deletes no copy)", ""]
        for wrong in (schedule(timeZone="Rome"), schedule(keep=0), schedule(copy={"volumeReference": {"name": "x"}})):
            *_, headline, _message, _blank_line = (await plan_report(system, wrong)).lines
            assert headline.startswith("! BackupSchedule default/nightly would be")

        await edit_and_wait(system, template={"spec": {"volumeReference": {"name": "shp"}}})
        await run_command(system, "tree")
        await run_command(system, "why nightly")
        output = " ".join(capsys.readouterr().out.split())
        assert "BackupSchedule/nightly Pending False WaitingForReferences" in output
        assert "correct spec.template.spec.volumeReference of BackupSchedule default/nightly. Did you mean" in output


@pytest.mark.core
async def test_no_complete_copy_is_deleted_while_the_source_is_suspended():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await run_on_july_days(system, 2)
        await system.annotate("BlockStorage", "shop", suspend="true")
        await run_on_july_days(system, 3)
        assert await cloud_names(system) == copy_names_of_days(2, 3)
        assert "its source is suspended" in (await reason_and_message(system))[1]
        await system.annotate("BlockStorage", "shop", suspend=None)
        await asyncio.sleep(2 * RESYNC_SECONDS)
        assert await cloud_names(system) == copy_names_of_days(3)


async def test_schedules_of_two_namespaces_can_have_the_same_name_in_one_project():
    async with running_system() as system:
        await system.set_quirks(uniqueNames=True)  # the cloud refuses a create with a name that is taken
        await create_schedule(system)
        volume, second = kinds.subject("BlockStorage"), schedule()
        volume["metadata"] |= {"namespace": "dev", "annotations": {"arubacloud.com/resource-name": "dev-data"}}
        second["metadata"]["namespace"] = "dev"
        await system.apply(volume, second)
        await asyncio.sleep(60)
        await run_on_july_days(system, 2)
        prefix = namespace_digest("dev")  # for a copy whose Project is in another Namespace
        assert await cloud_names(system) == [f"{prefix}-{copy_name(2)}", copy_name(2)]


@pytest.mark.core
async def test_the_retention_continues_in_a_protected_project():
    async with running_system() as system:
        await create_schedule(system, schedule(keep=1))
        await system.annotate("Project", "shop", deletion_protection="true")
        await run_on_july_days(system, 2, 3)
        await system.until_gone("Backup", copy_name(2))
        assert await cloud_names(system) == copy_names_of_days(3)
