"""The remarks in the message of a schedule: every copy that is billed without being counted is named. No I/O."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import MODE, SCHEDULED_FOR, SUSPEND
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.decide import complete_copies, is_paused
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.schedules.observe import CopyState, ScheduleFacts
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.text import MAX_LISTED, capitalize, list_first
from hooks.common.times import format_time, parse_time


def schedule_notes(
    schedule: Schedule, facts: ScheduleFacts, kept_copies: Mapping[str, str], now: datetime
) -> Iterator[Message]:
    if is_paused(facts):
        yield Message(pause_note(schedule, facts, now))
    yield from (Message(capitalize(text)) for _, text in facts.policies.invalid)
    yield from _uncounted_notes(schedule, facts, kept_copies)
    yield from _cloud_notes(schedule, facts)


def _uncounted_notes(schedule: Schedule, facts: ScheduleFacts, kept_copies: Mapping[str, str]) -> Iterator[Message]:
    """Names the copies that are billed, although retention neither counts nor deletes them."""
    complete = [copy for copy in facts.copies if copy.state is CopyState.COMPLETE and not copy.object.deleting]
    waiting, kept = facts.awaiting_adoption, "and are kept until you delete them"
    unknown = (
        "cannot be compared with a source that has no resource"
        if facts.source_problem
        else "may be of an earlier source"
    )
    for text, names in (
        ("These old copies are not deleted", [f"{name} ({reason})" for name, reason in kept_copies.items()]),
        (f"These copies are of an earlier source, {kept}", [c.object.name for c in complete if c.of_source is False]),
        (f"These copies {unknown}, and are kept", [c.object.name for c in complete if c.of_source is None]),
        (f"These copies are outside the retention, {kept}", [f"{c.kind} {c.name}" for c in facts.unmanaged if c.id]),
        ("These objects have not adopted their copies yet, see their messages", [copy.name for copy in waiting]),
    ):
        if names:
            yield Message(f"{text}: {list_first(names)}")
    yield from _abandoned_notes(schedule, facts, kept)
    uncounted = (*(copy.object for copy in complete if not copy.of_source), *facts.unmanaged, *facts.abandoned)
    if expiry := first_expiry(schedule, (copy for copy in uncounted if not copy.lost)):
        warning = f"The cloud itself deletes the first of these copies at {format_time(expiry)}"
        yield Message(f"{warning}: if you need their data, create a volume from them before that")


def _abandoned_notes(schedule: Schedule, facts: ScheduleFacts, kept: str) -> Iterator[Message]:
    for old in sorted({copy.schedule for copy in facts.abandoned})[:MAX_LISTED]:
        copies = [copy for copy in facts.abandoned if copy.schedule == old]
        can_take = old != schedule.status.get("movedFrom") and any(copy.kind is schedule.kind for copy in copies)
        advice = (remedies.CONTINUE_SCHEDULE.advise(subject_of(schedule.meta), old=old),) if can_take else ()
        listed = list_first([copy.name for copy in copies])
        yield Message(f"These copies are of the deleted schedule {old}, {kept}: {listed}", advice)


def _cloud_notes(schedule: Schedule, facts: ScheduleFacts) -> Iterator[Message]:
    cloud = facts.cloud
    if cloud.is_unread:
        yield Message("The cloud cannot be read, so copies without an object may be missing from this status")
    if cloud.missing:
        names = list_first([copy.row.name for copy in cloud.missing])
        advice = () if facts.policies.restoring else (remedies.RECOVER_COPIES.advise(subject_of(schedule.meta)),)
        yield Message(
            f"The cloud has copies of this schedule that have no object, and they are billed: {names}", advice
        )
    if cloud.others:
        names = list_first([f"{row.name} ({row.id})" for row in cloud.others])
        resources = tuple(f"--resource={row.id}" for row in cloud.others[:MAX_LISTED])
        command = remedies.IMPORT_COPIES.advise(
            project=cloud.project, namespace=schedule.namespace, resources=resources
        )
        text = "The cloud has copies without an object that a schedule may have made. They are kept and billed"
        yield Message(f"{text}: {names}", (command,))


def pause_note(schedule: Schedule, facts: ScheduleFacts, now: datetime) -> str:
    cause = f"{SUSPEND} is true" if facts.policies.suspended else f"{MODE} is observe"
    expiry = first_expiry(schedule, (copy.object for copy in complete_copies(facts, now)))
    warning = f", but the cloud lets the oldest copy expire at {format_time(expiry)}" if expiry else ""
    return f"No copy is created or deleted while {cause}{warning}"


def first_expiry(schedule: Schedule, copies: Iterable[OtherObject]) -> datetime | None:
    """Returns when the cloud deletes the first of these copies. If it does not show that time, it is estimated."""

    def expiry(copy: OtherObject) -> datetime | None:
        days = schedule.retention_days if copy.kind is schedule.kind else None
        created = copy.created_in_cloud or parse_time(copy.annotation(SCHEDULED_FOR))
        return parse_time(copy.status.get("expiryTime")) or (created + timedelta(days) if created and days else None)

    return min(filter(None, map(expiry, copies)), default=None)


def subject_of(meta: ObjectMeta) -> Subject:
    return Subject.of(GROUP, SCHEDULE.kind, dict(meta))
