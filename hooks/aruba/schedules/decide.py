"""Decides which copy a schedule creates, and which copies it no longer needs. No I/O."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from hooks.aruba.engine.observe.differences.values import actual_values
from hooks.aruba.engine.read.policies import keeps_resource
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    DELETE_POLICY,
    PROTECTION,
    RESOURCE_ID,
    RESOURCE_NAME,
    SCHEDULE_LABEL,
    SCHEDULED_FOR,
)
from hooks.aruba.model.copy_record import has_copy_name, namespace_digest, record_tags, scheduled_name, unscheduled_name
from hooks.aruba.model.naming import MAX_NAME_LENGTH
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.resource_status import ADOPTED
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.schedules.observe import CopyState, ScheduledCopy, ScheduleFacts, awaited_id
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.times import format_time

START_WITHIN = timedelta(minutes=30)
"""A copy that has not started is given up for a newer one only if it is older by this much."""


class ScheduleRun(NamedTuple):
    """A copy to create. Its name follows from its cause, so the API server refuses a second one."""

    name: str
    time: datetime
    requested: str = ""
    """The value of `run-at`, if that is the cause."""


def is_paused(facts: ScheduleFacts) -> bool:
    return facts.policies.suspended or facts.policies.observing


def may_act(facts: ScheduleFacts) -> bool:
    """Whether copies may be created and deleted. A volume that is being deleted waits only for its copies."""
    return not (is_paused(facts) or facts.source_problem)


def due_run(schedule: Schedule, facts: ScheduleFacts, now: datetime) -> ScheduleRun | None:
    """Returns the requested run, or the last scheduled run that has no copy yet. Earlier missed times are skipped."""
    if not may_act(facts):
        return None
    requested = schedule.requested_run
    if requested and requested != handled_request(schedule, facts):
        # A value may be used again. The status is the same until this request is handled, and differs afterwards.
        handled = (schedule.status.get(field) for field in ("lastHandledRunAt", "lastScheduleTime"))
        name = unscheduled_name(schedule.meta.name, " ".join(map(str, (schedule.meta.uid, *handled, requested))))
        # Times have whole seconds and order the copies, so two runs may not have the same time.
        second, last = now.replace(microsecond=0), last_run_time(schedule, facts, now)
        return ScheduleRun(name, max(second, last + timedelta(seconds=1)) if last else second, requested)
    known = (schedule.meta.creationTimestamp, last_run_time(schedule, facts, now))
    time = schedule.timetable.latest(max(filter(None, known), default=now), now)
    return ScheduleRun(scheduled_name(schedule.meta.name, time), time) if time else None


def handled_request(schedule: Schedule, facts: ScheduleFacts) -> str:
    """Returns the last value of `run-at` that has had its run. A restored schedule brings an old request with it."""
    is_restored = facts.policies.restoring and schedule.is_new
    return schedule.requested_run if is_restored else str(schedule.status.get("lastHandledRunAt") or "")


def last_run_time(schedule: Schedule, facts: ScheduleFacts, now: datetime) -> datetime | None:
    """The copies count too, since a status can be lost. A time in the future would stop all runs, so it is ignored."""
    times = [schedule.recorded_time("lastScheduleTime"), *(copy.time for copy in facts.copies)]
    times += (copy.time for copy in facts.cloud.missing)
    return max((time for time in times if time and time <= now + START_WITHIN), default=None)


def build_copy(schedule: Schedule, facts: ScheduleFacts, run: ScheduleRun) -> Raw:
    """Returns the object of a run. It never adopts, because an existing resource has older data."""
    template = schedule.spec.template
    defaults = {"region": facts.region, "retentionDays": schedule.retention_days}
    spec: Raw = {name: value for name, value in defaults.items() if value}
    spec |= template.spec.model_dump(mode="json", exclude_none=True)
    spec[schedule.source.field] = {"name": facts.source.name}
    spec["tags"] = [*spec.get("tags", ()), *record_tags(schedule.namespace, schedule.meta.name, run.time)]
    annotations = {SCHEDULED_FOR: format_time(run.time), ADOPTION_POLICY: "never"}
    if prefix := _name_prefix(schedule, facts):
        annotations[RESOURCE_NAME] = prefix + run.name[len(prefix) - MAX_NAME_LENGTH :].lstrip("-")
    metadata = {
        "name": run.name,
        "namespace": schedule.namespace,
        "labels": template.metadata.labels | {SCHEDULE_LABEL: schedule.meta.name},
        "annotations": template.metadata.annotations | annotations,
    }
    return {"apiVersion": API_VERSION, "kind": template.kind, "metadata": metadata, "spec": spec}


def _name_prefix(schedule: Schedule, facts: ScheduleFacts) -> str:
    """Returns what keeps the cloud names apart if the Project is in another Namespace, and so may be shared."""
    is_shared = dig(facts.source.spec, "projectReference", "namespace") not in (None, "", schedule.namespace)
    return f"{namespace_digest(schedule.namespace)}-" if is_shared and not schedule.kind.collection.cloud_names else ""


def recovered_objects(schedule: Schedule, facts: ScheduleFacts) -> Iterator[Raw]:
    """Yields objects that adopt the schedule's copies in the cloud, if a person has asked for a restore.

    Otherwise a copy without an object may be one that somebody has orphaned in order to keep it.
    """
    if not facts.policies.restoring or is_paused(facts) or facts.source.deleting:
        return
    taken = {other.name for other in facts.neighbours if other.kind is schedule.kind}
    for copy in facts.cloud.missing:
        name = copy.row.name.removeprefix(_name_prefix(schedule, facts))
        name = name if has_copy_name(copy.row) else scheduled_name(schedule.meta.name, copy.time)
        name = unscheduled_name(schedule.meta.name, copy.row.id) if name in taken else name
        taken.add(name)
        manifest = build_copy(schedule, facts, ScheduleRun(name, copy.time))
        manifest["metadata"]["annotations"] |= {RESOURCE_ID: copy.row.id, ADOPTION_POLICY: "restore"}
        if RESOURCE_NAME in manifest["metadata"]["annotations"]:
            manifest["metadata"]["annotations"][RESOURCE_NAME] = copy.row.name
        shown = actual_values(schedule.kind, copy.row)
        manifest["spec"] |= {field: shown[field] for field in ("region", "zone", "retentionDays") if shown.get(field)}
        del manifest["spec"]["tags"]
        yield manifest


def outlived_copies(schedule: Schedule, facts: ScheduleFacts) -> Iterator[ScheduledCopy]:
    """Yields the restored copies that retention would have deleted before their objects were created.

    Their lost objects probably had a protection or a user, which neither Git nor an older backup shows.
    """
    sources = [field for field in schedule.kind.references if field.source]
    complete = (copy for copy in facts.cloud.own if classify_state(States.SHOWN, copy.row.state) is StateClass.READY)
    listed = {copy.row.id.lower(): ([field.read(copy.row) for field in sources], copy.time) for copy in complete}
    for copy in () if is_paused(facts) else facts.copies:
        own_source, _ = listed.get(copy.object.id.lower() or awaited_id(copy.object), (None, None))
        newer = [time for source, time in listed.values() if source == own_source and _is_before_restore(time, copy)]
        if len(newer) >= schedule.spec.keep and not (copy.object.deleting or _has_own_protection(copy)):
            yield copy


def _is_before_restore(time: datetime, copy: ScheduledCopy) -> bool:
    """Whether the time is between the copy's run and the creation of its present object."""
    return copy.time < time < (copy.object.meta.creationTimestamp or copy.time)


def _has_own_protection(copy: ScheduledCopy) -> bool:
    return copy.policies.protected and PROTECTION in copy.object.meta.annotations


def newest_copy(copies: Iterable[ScheduledCopy], now: datetime) -> ScheduledCopy | None:
    """A time in the future comes from a wrong clock, so such a copy counts as the oldest."""
    return max(copies, key=lambda copy: (copy.time <= now + START_WITHIN, copy.time, copy.object.name), default=None)


def complete_copies(facts: ScheduleFacts, at: datetime) -> list[ScheduledCopy]:
    """Returns the complete copies of the source that the cloud still keeps at this time. The newest comes first."""
    complete = (copy for copy in facts.copies if copy.state is CopyState.COMPLETE and copy.of_source)
    return [copy for copy in complete if not copy.object.deleting and (copy.expiry is None or copy.expiry > at)]


def surplus_copies(schedule: Schedule, facts: ScheduleFacts, now: datetime) -> list[ScheduledCopy]:
    """Returns the copies that are no longer needed, oldest first.

    A copy that may have data is needed until `keep` newer copies of the same resource are complete. Those count only
    if they outlast the next run, which is the next chance to replace them.

    Only copies of the same cloud resource replace each other. Otherwise a week of copies of a new, empty volume would
    delete all copies of the lost volume.

    A copy that has not started is given up after the next run. After a long fault, all waiting copies would otherwise
    be made at once, with the same data, and would replace the whole history.
    """
    if not may_act(facts):
        return []
    keep, newest = schedule.spec.keep, last_run_time(schedule, facts, now)
    lasting = complete_copies(facts, schedule.timetable.next_after(now) + schedule.grace)
    lasting = [copy for copy in lasting if newest and copy.time <= newest]
    oldest_needed = lasting[keep - 1].time if len(lasting) >= keep else None

    def is_surplus(copy: ScheduledCopy) -> bool:
        if copy.state in (CopyState.NOT_STARTED, CopyState.FAILED, CopyState.GONE):
            return newest is not None and copy.without_data_since + START_WITHIN <= newest
        return bool(copy.of_source) and oldest_needed is not None and copy.time < oldest_needed

    return [copy for copy in reversed(facts.copies) if not copy.object.deleting and is_surplus(copy)]


def release_annotations(copy: ScheduledCopy) -> dict[str, str]:
    """Returns the annotations with which retention overrides the protection that a copy inherits.

    A copy that has disappeared is also orphaned: if the cloud shows it again, it is a good copy that is still needed.
    """
    return {PROTECTION: "false"} | ({DELETE_POLICY: "orphan"} if copy.state is CopyState.GONE else {})


def reason_to_keep(copy: ScheduledCopy, facts: ScheduleFacts) -> str:
    """Returns why a surplus copy must not be deleted, or an empty text.

    If the resource would outlive its object, the object is kept too: otherwise nothing would show what is billed.
    A protection that the copy only inherits, from its Namespace or its source, does not stop the retention.
    """
    if _has_own_protection(copy):
        return PROTECTION
    if copy.policies.suspended or copy.policies.observing:
        return "suspended or only observed"
    if copy.state is CopyState.COMPLETE and facts.source.is_status_outdated:
        return "its source is suspended or cannot be read, so the newer copies may be of another resource"
    if facts.cloud.is_unread and any(_is_before_restore(other.time, copy) for other in facts.copies):
        return "it was restored, and the copies in the cloud cannot be listed"
    origin = Origin.ADOPTED if copy.object.status.get("origin") == ADOPTED else Origin.CREATED
    if copy.state not in (CopyState.NOT_STARTED, CopyState.GONE) and keeps_resource(copy.policies, origin):
        return f"its {DELETE_POLICY} is not delete"
    return ""
