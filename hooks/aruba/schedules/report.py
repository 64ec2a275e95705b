"""Builds the status of a schedule. No I/O."""

from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from typing import NamedTuple

from hooks.aruba.engine.read.failed_reads import AgreedStatus, after_failed_read, after_successful_read
from hooks.aruba.engine.read.fingerprint import short_digest
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import reconcile_at
from hooks.aruba.model.moves import MOVED, moved_from
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.status_text import stored_text
from hooks.aruba.schedules.decide import (
    ScheduleRun,
    complete_copies,
    handled_request,
    is_paused,
    last_run_time,
    may_act,
    newest_copy,
)
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.schedules.notes import first_expiry, pause_note, schedule_notes, subject_of
from hooks.aruba.schedules.observe import CopyState, ScheduleFacts
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.advice import Advice, Message
from hooks.common.advice.details import details_of, read_message
from hooks.common.kube_types.conditions import Condition, conditions_by_type, with_transition_time
from hooks.common.kube_types.objects import Raw
from hooks.common.text import capitalize
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent

AVAILABLE, LAST_RUN_FAILED = "Available", "LastRunFailed"
SUSPENSION_GRACE = timedelta(days=7)
"""How long a suspension may delay the alert, and how long before the first expiry that delay ends."""


class ScheduleOutcome(NamedTuple):
    """What a pass has done."""

    run: ScheduleRun | None
    """The run whose copy exists now."""
    kept: Mapping[str, str]
    """The surplus copies that are not deleted, each with the reason."""
    run_failure: str
    """Why the Kubernetes API has refused the copy of a run."""
    failure: str
    """Another request that it has refused."""


def moved_status(parent: Parent, successor: str, now: datetime) -> Raw:
    """Returns the status of the old schedule of a rename. It has no times, so that no backup counts as overdue."""
    text = f"{SCHEDULE.kind} {parent.metadata.namespace}/{successor} has taken over the copies, and makes the new ones"
    message = Message(text, (remedies.advise_removal(subject_of(parent.metadata), "To remove this object"),))
    conditions = [Condition("Ready", "False", MOVED, _text(parent, message))]
    status = _common_fields(parent, Phase.ACTIVE, _text(parent, message), conditions, now)
    status["details"] = details_of(message)
    status["movedFrom"] = (parent.status or {}).get("movedFrom")
    return {name: value for name, value in status.items() if value}


def invalid_status(parent: Parent, fault: str, now: datetime) -> Raw:
    """Returns the status for an invalid spec. It keeps the times of earlier runs, so the alert still fires."""
    kept = {name: value for name, value in (parent.status or {}).items() if name not in ("nextScheduleTime", "details")}
    message = f"No copy is created or deleted, because {fault}"
    conditions = [
        Condition(name, status, "InvalidSpec", message) for name, status in (("Ready", "False"), ("Stalled", "True"))
    ]
    return kept | _common_fields(parent, Phase.FAILED, message, conditions, now)


def build_status(
    parent: Parent, schedule: Schedule, facts: ScheduleFacts, outcome: ScheduleOutcome, now: datetime
) -> Raw:
    run, complete, paused = outcome.run, complete_copies(facts, now), is_paused(facts)
    successes = (schedule.recorded_time("lastSuccessTime"), *(copy.time for copy in complete))
    last_success = max((time for time in successes if time and time <= now), default=None)
    overdue = _overdue_time(schedule, facts, last_success or schedule.meta.creationTimestamp or now, now)
    times = {
        "lastScheduleTime": max(filter(None, (run and run.time, last_run_time(schedule, facts, now))), default=None),
        "lastSuccessTime": last_success,
        "nextScheduleTime": None if paused else schedule.timetable.next_after(now),
        "overdueTime": overdue,
    }
    reason, problem = next(_find_problems(schedule, facts, outcome), (AVAILABLE, Message()))
    run_reason, run_problem = next(_find_run_problems(schedule, facts, outcome, overdue, now), ("", Message()))
    message = Message.join((problem, run_problem, *schedule_notes(schedule, facts, outcome.kept, now)), ". ").fitted()
    conditions = [Condition("Ready", str(not problem), reason, _text(parent, problem))]
    if run_problem:
        conditions.append(Condition(LAST_RUN_FAILED, "True", run_reason, _text(parent, run_problem.fitted())))
    conditions += [Condition("Suspended", "True", "Suspended", pause_note(schedule, facts, now))] * paused
    last, last_complete = newest_copy(facts.copies, now), newest_copy(complete, now)
    handled = (run and run.requested) or handled_request(schedule, facts)
    phase = Phase.PENDING if facts.source_problem else Phase.ACTIVE
    status = {
        **_common_fields(parent, phase, _text(parent, message), conditions, now),
        "details": details_of(message),
        **{name: format_time(time) for name, time in times.items() if time},
        "copies": len(complete),
        "lastCopy": run.name if run else last and last.object.name,
        "lastCompleteCopy": last_complete and last_complete.object.name,
        "lastHandledRunAt": schedule.requested_run and handled,
        "movedFrom": _finished_rename(schedule, facts, outcome),
    }
    return {name: value for name, value in status.items() if value not in (None, "")}


def agree_on_status(stored: Raw, proposed: Raw, facts: ScheduleFacts, now: datetime) -> AgreedStatus:
    """Applies the rule for failed reads. A failure affects only messages and conditions, so nothing else waits."""
    if not facts.cloud.is_unread:
        return AgreedStatus(after_successful_read(stored, proposed, now))
    records = (stored.keys() | proposed.keys()) - {"message", "details", "conditions"}
    has_new_record = any(stored.get(name) != proposed.get(name) for name in records)
    return after_failed_read(stored, proposed, now, is_urgent=has_new_record)


def _text(parent: Parent, message: Message) -> str:
    return stored_text(message, SCHEDULE.kind, parent.metadata)


def _overdue_time(schedule: Schedule, facts: ScheduleFacts, since: datetime, now: datetime) -> datetime:
    """Returns when the alert fires. A suspension delays it, but not until the cloud lets a copy expire."""
    usual = schedule.timetable.next_after(since) + schedule.grace
    if not is_paused(facts):
        return usual
    expiry = first_expiry(schedule, (copy.object for copy in complete_copies(facts, now)))
    latest = usual + SUSPENSION_GRACE
    return max(usual, min(latest, expiry - SUSPENSION_GRACE)) if expiry else latest


def _finished_rename(schedule: Schedule, facts: ScheduleFacts, outcome: ScheduleOutcome) -> str | None:
    """Returns the old name once nothing is left to take from it."""
    old = moved_from(schedule.meta)
    is_pending = facts.rename.takes_copies and (is_paused(facts) or bool(outcome.failure))
    return old.name if old and not is_pending else None


def _common_fields(parent: Parent, phase: Phase, message: str, conditions: list[Condition], now: datetime) -> Raw:
    before, generation = conditions_by_type((parent.status or {}).get("conditions")), parent.metadata.generation
    return {
        "phase": str(phase),
        "message": message,
        "observedGeneration": generation,
        "lastHandledReconcileAt": reconcile_at(parent.metadata),
        "conditions": [
            with_transition_time(item._replace(observedGeneration=generation), before.get(item.type), format_time(now))
            for item in conditions
        ],
    }


def _find_problems(schedule: Schedule, facts: ScheduleFacts, outcome: ScheduleOutcome) -> Iterator[tuple[str, Message]]:
    """Yields the reasons why the schedule is not Ready, each with its message, in the order of their importance."""
    if facts.source_problem:
        advice = f"check it, or correct spec.template.spec.{schedule.source.field}"
        if facts.source.handed_over:
            advice += ". A source in another Namespace needs a new schedule there"
        text = f"No copy is created or deleted, because {facts.source_problem}: {advice}"
        yield "WaitingForReferences", Message(text, objects=(facts.source.object_key,))
    if outcome.failure:
        yield "KubernetesRefused", Message(capitalize(outcome.failure))
    is_incomplete = facts.cloud.is_unread or facts.cloud.missing or facts.awaiting_adoption
    if is_incomplete and facts.policies.restoring and not is_paused(facts):
        yield "Recovering", Message("The schedule is reconnecting its copies in the cloud")
    if text := describe_short_retention(schedule):
        yield "RetentionTooShort", Message(text)


def _find_run_problems(
    schedule: Schedule, facts: ScheduleFacts, outcome: ScheduleOutcome, overdue: datetime, now: datetime
) -> Iterator[tuple[str, Message]]:
    """Yields the reasons of the condition LastRunFailed. They leave Ready alone, so that no release waits for them."""
    advice = (_advise_run(schedule),) if may_act(facts) else ()
    if outcome.run_failure:
        yield "KubernetesRefused", Message(capitalize(outcome.run_failure))
    last = None if outcome.run else newest_copy((copy for copy in facts.copies if not copy.object.deleting), now)
    if last and last.object.phase == Phase.FAILED and last.state is not CopyState.UNKNOWN:
        cause = read_message(last.object.status, str(last.object.status.get("message") or "")).cause
        text = f"The last copy, {last.object}, has failed. {cause}"
        yield "CopyFailed", Message(text, advice, (last.object.object_key,))
    if now >= overdue:
        hint = ": see the message of the copy in status.lastCopy" if may_act(facts) else ""
        yield "Overdue", Message(f"The last complete copy is too old{hint}", advice)


def _advise_run(schedule: Schedule) -> Advice:
    """Returns how to request a run, with a value that differs from the last request and is the same in each pass."""
    value = short_digest(f"{schedule.meta.uid} {schedule.status.get('lastHandledRunAt')}")
    return remedies.RUN_NOW.advise(subject_of(schedule.meta), value=value)


def describe_short_retention(schedule: Schedule) -> str:
    """Returns a message if the cloud would delete copies that the schedule should keep."""
    if not schedule.retention_days or schedule.retention_days >= schedule.needed_days:
        return ""
    retention = "one day" if schedule.retention_days == 1 else f"{schedule.retention_days} days"
    return (
        f"The cloud deletes each copy after {retention}, but {schedule.spec.keep} copies need "
        f"{schedule.needed_days} days: raise or remove spec.template.spec.retentionDays"
    )
