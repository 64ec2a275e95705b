"""Builds the status of a schedule. No I/O."""

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.read.fingerprint import short_digest
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import MODE, SUSPEND, reconcile_at
from hooks.aruba.model.phases import GROUP, Phase
from hooks.aruba.schedules.decide import ScheduleRun, complete_copies, is_paused, last_run_time
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.schedules.observe import CopyState, ScheduleFacts
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.advice import Advice, Message, Subject
from hooks.common.advice.details import details_of
from hooks.common.kube_types.conditions import Condition, conditions_by_type, with_transition_time
from hooks.common.kube_types.objects import Raw
from hooks.common.text import capitalize, list_first
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent

AVAILABLE, LAST_RUN_FAILED, OVERDUE = "Available", "LastRunFailed", "Overdue"


class ScheduleOutcome(NamedTuple):
    """What a pass has done."""

    run: ScheduleRun | None
    """The run whose copy exists now."""
    kept: Mapping[str, str]
    """The surplus copies that are not deleted, each with the reason."""
    failure: str
    """A request that the Kubernetes API has refused."""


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
    since = last_success or schedule.meta.creationTimestamp or now
    overdue = None if paused else schedule.timetable.next_after(since) + schedule.grace
    times = {
        "lastScheduleTime": max(filter(None, (run and run.time, last_run_time(schedule, facts, now))), default=None),
        "lastSuccessTime": last_success,
        "nextScheduleTime": None if paused else schedule.timetable.next_after(now),
        "overdueTime": overdue,
    }
    is_overdue = overdue is not None and now >= overdue
    reason, problem = next(_find_problems(schedule, facts, outcome, is_overdue), (AVAILABLE, Message()))
    message = Message.join((problem, *map(Message, _notes(facts, outcome))), ". ")
    conditions = [Condition("Ready", str(not problem), reason, str(problem))]
    conditions += [Condition("Suspended", "True", "Suspended", _pause_note(facts))] * paused
    status = {
        **_common_fields(
            parent, Phase.PENDING if facts.source_problem else Phase.ACTIVE, str(message), conditions, now
        ),
        "details": details_of(message),
        **{name: format_time(time) for name, time in times.items() if time},
        "copies": len(complete),
        "lastCopy": run.name if run else next((copy.object.name for copy in facts.copies), None),
        "lastHandledRunAt": (run and run.requested) or schedule.status.get("lastHandledRunAt"),
    }
    return {name: value for name, value in status.items() if value not in (None, "")}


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


def _find_problems(
    schedule: Schedule, facts: ScheduleFacts, outcome: ScheduleOutcome, is_overdue: bool
) -> Iterator[tuple[str, Message]]:
    """Yields the reasons why the schedule is not Ready, each with its message, in the order of their importance."""
    if facts.source_problem:
        advice = f"check it, or correct spec.template.spec.{schedule.source.field}"
        yield (
            "WaitingForReferences",
            Message(f"No copy is created or deleted, because {facts.source_problem}: {advice}"),
        )
    if outcome.failure:
        yield "KubernetesRefused", Message(capitalize(outcome.failure))
    last = None if outcome.run else next((copy for copy in facts.copies if not copy.object.deleting), None)
    if last and last.object.phase == Phase.FAILED and last.state is not CopyState.UNKNOWN:
        text = f"The last copy, {last.object}, has failed: see its message"
        yield LAST_RUN_FAILED, Message(text, (_advise_run(schedule),), (last.object.object_name,))
    if is_overdue:
        text = "The last complete copy is too old: see the message of the copy in status.lastCopy"
        yield OVERDUE, Message(text, (_advise_run(schedule),))
    if text := describe_short_retention(schedule):
        yield "RetentionTooShort", Message(text)


def _advise_run(schedule: Schedule) -> Advice:
    """Returns how to request a run, with a value that differs from the last request and is the same in each pass."""
    value = short_digest(f"{schedule.meta.uid} {schedule.status.get('lastHandledRunAt')}")
    return remedies.RUN_NOW.advise(Subject.of(GROUP, SCHEDULE.kind, schedule.meta.model_dump()), value=value)


def describe_short_retention(schedule: Schedule) -> str:
    """Returns a message if the cloud would delete copies that the schedule should keep."""
    if not schedule.retention_days or schedule.retention_days >= schedule.needed_days:
        return ""
    return (
        f"The cloud deletes each copy after {schedule.retention_days} days, but {schedule.spec.keep} copies need "
        f"{schedule.needed_days} days: raise or remove spec.template.spec.retentionDays"
    )


def _notes(facts: ScheduleFacts, outcome: ScheduleOutcome) -> Iterator[str]:
    if is_paused(facts):
        yield _pause_note(facts)
    yield from (capitalize(text) for _, text in facts.policies.invalid)
    if outcome.kept:
        kept = [f"{name} ({reason})" for name, reason in outcome.kept.items()]
        yield f"These old copies are not deleted: {list_first(kept)}"
    others = (copy for copy in facts.copies if copy.state is CopyState.COMPLETE and not copy.of_source)
    if not facts.source_problem and (names := [copy.object.name for copy in others if not copy.object.deleting]):
        yield f"These copies are of an earlier source, and are kept until you delete them: {list_first(names)}"


def _pause_note(facts: ScheduleFacts) -> str:
    cause = f"{SUSPEND} is true" if facts.policies.suspended else f"{MODE} is observe"
    return f"No copy is created or deleted while {cause}"
