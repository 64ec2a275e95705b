"""Which copies the retention of a BackupSchedule deletes. The schedule runs each hour and keeps two copies."""

from datetime import timedelta

import pytest

from hooks.aruba.engine.read.other_object import wrap_object
from hooks.aruba.engine.read.policies import Policies, read_policies
from hooks.aruba.model.annotations import DELETE_POLICY, PROTECTION, RUN_AT
from hooks.aruba.schedules.decide import (
    due_run,
    outlived_copies,
    reason_to_keep,
    recovered_objects,
    release_annotations,
    surplus_copies,
)
from hooks.aruba.schedules.observe import CloudCopies, CloudCopy, CopyState, ScheduledCopy, ScheduleFacts, _state_of
from hooks.aruba.schedules.schedule import read_schedule
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent
from tests.unit.aruba.engine.builders import CATALOG, NOW
from tests.unit.aruba.engine.deletions import OBSERVED, ORPHANED, PROTECTED, SUSPENDED, deleted, obj, path, row

TEMPLATE = {"kind": "Backup", "spec": {"volumeReference": {"name": "blockstorage"}}}
MANIFEST = {
    "apiVersion": "arubacloud.com/v1alpha1",
    "kind": "BackupSchedule",
    "metadata": {"name": "hourly", "namespace": "default", "uid": "hourly-uid"},
    "spec": {"schedule": "0 * * * *", "keep": 2, "template": TEMPLATE},
}
SCHEDULE = read_schedule(Parent.model_validate(MANIFEST), CATALOG)
NEXT_COPY_DUE = SCHEDULE.timetable.next_after(NOW) + SCHEDULE.grace
HOUR = timedelta(hours=1)


def copy(age, annotations=None, state=CopyState.COMPLETE, of_source=True, restored=False, **more):
    """Returns the copy of the run `age` hours ago. The object of a restored copy has just been created."""
    time = NOW - age * HOUR
    raw = obj("Backup", annotations, name=f"copy-{age}", **more)
    raw["metadata"]["creationTimestamp"] = format_time(NOW if restored else time)
    wrapped = wrap_object(CATALOG["Backup"], raw)
    return ScheduledCopy(wrapped, time, state, read_policies(wrapped.meta, {}, {}), of_source)


def cloud_copy(age, volume="blockstorage", state="Active"):
    source = {"sourceVolume": {"uri": f"{path('BlockStorage')}/{volume}-id"}}
    return CloudCopy(row(f"copy-{age}", source, state=state), NOW - age * HOUR)


def facts(*copies, source=None, **changes):
    volume = wrap_object(CATALOG["BlockStorage"], source or obj("BlockStorage"))
    return ScheduleFacts(Policies(), volume, "", copies, None, (), (), ())._replace(**changes)


def surplus_ages(*copies, **changes):
    return [(NOW - found.time) / HOUR for found in surplus_copies(SCHEDULE, facts(*copies, **changes), NOW)]


def test_the_newest_copies_are_kept_and_the_oldest_is_deleted_first():
    assert surplus_ages(copy(1)) == []
    assert surplus_ages(copy(1), copy(2)) == []
    assert surplus_ages(copy(1), copy(2), copy(3), copy(4), copy(5, deleted_ago=1)) == [4, 3]


@pytest.mark.parametrize(
    "newest",
    [
        *(copy(1, state=state) for state in CopyState if state is not CopyState.COMPLETE),
        copy(1, of_source=False),
        copy(1, of_source=None),
        copy(1, deleted_ago=1),
        copy(1, expiryTime=format_time(NEXT_COPY_DUE)),
        copy(-1),
    ],
)
def test_only_a_complete_and_lasting_copy_of_the_source_replaces_an_older_copy(newest):
    assert surplus_ages(newest, copy(2), copy(3)) == []


def test_a_copy_that_outlasts_the_next_run_replaces_an_older_copy():
    assert surplus_ages(copy(1, expiryTime=format_time(NEXT_COPY_DUE + HOUR)), copy(2), copy(3)) == [3]


@pytest.mark.parametrize("of_source", [False, None])
def test_a_copy_that_may_be_of_an_earlier_resource_is_never_deleted(of_source):
    assert surplus_ages(copy(1), copy(2), copy(3, of_source=of_source)) == []


@pytest.mark.parametrize("state", [CopyState.NOT_STARTED, CopyState.FAILED, CopyState.GONE])
def test_a_copy_without_data_is_deleted_once_a_run_is_half_an_hour_newer(state):
    assert surplus_ages(copy(1), copy(1.4, state=state), copy(1.5, state=state)) == [1.5]


def test_a_copy_that_may_have_data_is_kept_like_a_complete_copy():
    assert surplus_ages(copy(1), copy(2, state=CopyState.UNKNOWN)) == []


def test_a_copy_that_has_just_disappeared_is_kept_until_a_later_run():
    lost = copy(2, state=CopyState.GONE, conditions={"Failed": "ExternallyDeleted"})
    lost.object.status["conditions"][0]["lastTransitionTime"] = format_time(NOW)
    assert surplus_ages(copy(1), lost) == []


@pytest.mark.parametrize(
    "changes",
    [
        {"policies": Policies(suspended=True)},
        {"policies": Policies(observing=True)},
        {"source": deleted("BlockStorage")},
        {"source": obj("BlockStorage", conditions={"Ready": "ExternallyDeleted"})},
    ],
)
def test_nothing_is_deleted_while_the_schedule_is_paused_or_has_no_source(changes):
    assert surplus_ages(copy(1), copy(2), copy(3), **changes) == []


@pytest.mark.parametrize(
    ("surplus", "is_kept"),
    [
        *((copy(3, policy), True) for policy in (PROTECTED, SUSPENDED, OBSERVED, ORPHANED)),
        (copy(3, origin="Adopted"), True),
        (copy(3, ORPHANED, CopyState.FAILED), True),
        (copy(3, ORPHANED, CopyState.GONE), False),
        (copy(3, ORPHANED, CopyState.NOT_STARTED), False),
        (copy(3, {"deletion-protection": "false"}), False),
        (copy(3)._replace(policies=Policies(protected=True)), False),  # inherited from its Namespace
    ],
)
def test_the_own_policies_of_a_copy_override_the_retention(surplus, is_kept):
    assert bool(reason_to_keep(surplus, facts(surplus))) is is_kept


def test_a_complete_copy_is_kept_while_the_status_of_its_source_may_be_outdated():
    outdated = facts(source=obj("BlockStorage", conditions={"Suspended": "Suspended"}))
    assert reason_to_keep(copy(3), outdated)
    assert not reason_to_keep(copy(3, state=CopyState.FAILED), outdated)


@pytest.mark.parametrize(
    ("restored", "is_unread", "is_kept"), [(True, True, True), (True, False, False), (False, True, False)]
)
def test_a_restored_copy_is_kept_while_the_cloud_cannot_be_listed(restored, is_unread, is_kept):
    old = copy(3, restored=restored)
    assert bool(reason_to_keep(old, facts(copy(1), old, cloud=CloudCopies(is_unread=is_unread)))) is is_kept


def test_a_copy_that_has_disappeared_is_orphaned_in_case_it_returns():
    assert release_annotations(copy(3)) == {PROTECTION: "false"}
    assert release_annotations(copy(3, state=CopyState.GONE)) == {PROTECTION: "false", DELETE_POLICY: "orphan"}


@pytest.mark.parametrize(
    ("old", "newest", "has_outlived"),
    [
        (copy(3, restored=True), cloud_copy(1), True),
        (copy(3, {"resource-id": "copy-3-id"}, restored=True, resourceID=""), cloud_copy(1), True),
        (copy(3), cloud_copy(1), False),
        (copy(3, PROTECTED, restored=True), cloud_copy(1), False),
        (copy(3, restored=True, deleted_ago=1), cloud_copy(1), False),
        (copy(3, restored=True), cloud_copy(1, volume="another"), False),
        (copy(3, restored=True), cloud_copy(1, state="Failed"), False),
    ],
)
def test_a_restored_copy_that_had_outlived_the_retention_is_found(old, newest, has_outlived):
    found = facts(old, cloud=CloudCopies(own=(newest, cloud_copy(2), cloud_copy(3))))
    assert (old in outlived_copies(SCHEDULE, found)) is has_outlived
    assert list(outlived_copies(SCHEDULE, found._replace(policies=Policies(suspended=True)))) == []


@pytest.mark.parametrize(
    ("policies", "source", "count"),
    [
        (Policies(restoring=True), obj("BlockStorage"), 1),
        (Policies(adoption="always"), obj("BlockStorage"), 0),
        (Policies(restoring=True, suspended=True), obj("BlockStorage"), 0),
        (Policies(restoring=True), deleted("BlockStorage"), 0),
    ],
)
def test_a_copy_without_an_object_comes_under_the_retention_only_in_a_restore(policies, source, count):
    found = facts(source=source, policies=policies, cloud=CloudCopies(missing=(cloud_copy(3),)))
    assert len(list(recovered_objects(SCHEDULE, found))) == count


def test_nothing_is_deleted_if_all_copies_are_dated_in_the_future():
    assert surplus_ages(copy(-4), copy(-3), copy(-2), copy(-1, state=CopyState.FAILED)) == []


@pytest.mark.parametrize("annotations", [{}, {RUN_AT: "now"}], ids=["scheduled", "requested"])
@pytest.mark.parametrize(
    "changes",
    [
        {"policies": Policies(suspended=True)},
        {"policies": Policies(observing=True)},
        {"source": deleted("BlockStorage")},
    ],
)
def test_no_run_is_due_while_the_schedule_is_paused_or_has_no_source(annotations, changes):
    metadata = MANIFEST["metadata"] | {"annotations": annotations}
    schedule = read_schedule(Parent.model_validate(MANIFEST | {"metadata": metadata}), CATALOG)
    assert due_run(schedule, facts(copy(2)), NOW) is not None
    assert due_run(schedule, facts(copy(2), **changes), NOW) is None


def test_a_copy_that_is_dated_in_the_future_does_not_stop_the_retention():
    assert surplus_ages(copy(-4), copy(1), copy(2), copy(3)) == [3]


def test_all_restored_copies_that_had_outlived_the_retention_are_found():
    restored = [copy(age, restored=True) for age in (3, 4)]
    cloud = CloudCopies(own=tuple(cloud_copy(age) for age in (1, 2, 3, 4)))
    assert list(outlived_copies(SCHEDULE, facts(*restored, cloud=cloud))) == restored


def test_a_run_after_the_restore_does_not_release_a_restored_copy_while_the_cloud_cannot_be_listed():
    old = copy(3, restored=True)
    assert reason_to_keep(old, facts(copy(0), copy(1), old, cloud=CloudCopies(is_unread=True)))


@pytest.mark.parametrize(("state", "expected"), [("Failed", CopyState.FAILED), ("Disabled", CopyState.UNKNOWN)])
def test_a_copy_of_a_suspended_account_may_have_data(state, expected):
    raw = obj("Backup") | {"status": {"phase": "Failed", "resourceID": "backup-id", "cloudState": state}}
    assert _state_of(wrap_object(CATALOG["Backup"], raw)) is expected
