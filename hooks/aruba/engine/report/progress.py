"""The report of a pass before it becomes a status: phase, reason, message and the time of the next pass.

For a kind with `max_job_duration`, a reading that shows the cloud at work counts as progress. The status records that
once in each `HEARTBEAT_INTERVAL`.
"""

from datetime import datetime, timedelta
from math import ceil
from typing import NamedTuple, Self

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.lookup.freshness import poll_times
from hooks.aruba.engine.observe.observation import FOREIGN_STATES
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.status_text import stored_text
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.reconcile import requeue
from hooks.common.reconcile.requeue import seconds_in_phase
from hooks.common.times import format_time, parse_time
from hooks.common.webhook_api.replies import RetryLater

MESSAGE_HOLD_TIME = timedelta(seconds=60)
"""How long a waiting object keeps a message that is still true. Each write starts a pass of all its users."""
HEARTBEAT_INTERVAL = timedelta(minutes=5)
"""How often the status records the progress of a slow resource."""


class PassReport(NamedTuple):
    phase: Phase
    reason: Reason
    message: str
    """The text of `status.message`, without the advice."""
    ready_reason: str
    ready: str = "False"
    stalled: bool = False
    """Whether a person must act."""
    failure: Failure | None = None
    error: str = ""
    """Makes the condition of the phase report an error."""
    requeue_after: float | None = None
    """Seconds to the next pass; None means the longest wait."""
    restart_clock: bool = False
    """Starts the timeout of the phase again: it just began, or made progress."""
    backoff: float | None = None
    """Seconds in which the request is not repeated."""
    refused_since: datetime | None = None
    """When the cloud first refused the request of this pass."""
    show_retry_time: bool = False
    """Whether to append the time of the retry to the message."""
    unchanged_status: Raw | None = None
    """The status to return as it is, because nothing new is known."""
    advice: tuple[Advice, ...] = ()
    objects: tuple[Key, ...] = ()
    """The objects that it waits for."""
    response: str = ""
    """The cloud's own words, if the message explains or shortens them. They follow the advice."""

    @property
    def full_message(self) -> Message:
        return Message(self.message, self.advice, self.objects)

    def with_message(self, message: Message) -> Self:
        return self._replace(message=message.cause, advice=message.advice, objects=message.objects)


def report_text(assessment: Assessment, report: PassReport) -> str:
    """Returns the text of `status.message` and of the conditions that repeat it."""
    return stored_text(report.full_message, assessment.kind.names.kind, assessment.parent.metadata)


def next_attempt(report: PassReport, ended: datetime) -> str | None:
    """Returns the time at which the request is repeated, as `status.nextAttemptTime` has it."""
    return None if report.backoff is None else format_time(ended + timedelta(seconds=report.backoff))


def condition_message(report: PassReport) -> str:
    """Returns the message of the phase's condition, in the exact format of the Go operator (go §2.1)."""
    head = f"{report.phase} {report.reason}"
    failure = report.failure
    if failure is not None:
        detail = f"status: {failure.status}, detail: {failure.detail or failure.text}"
        return f"{head} - ERROR [{failure.category}]: {failure.title} ({detail})"
    return f"{head} - ERROR: {report.error}" if report.error else f"{head} - OK"


CHANGING_PHASES = (Phase.UPDATING, Phase.WAITING, Phase.FAILED)


def next_poll(assessment: Assessment) -> float:
    """Returns the seconds to the next lookup, or to the end of the backoff after a failed request.

    While the cloud applies an accepted change, lookups continue during the backoff.
    """
    previous, now = assessment.previous, assessment.now
    accepted = previous.phase in CHANGING_PHASES and previous.change_accepted
    if not accepted and previous.next_attempt is not None and previous.next_attempt > now:
        return min((previous.next_attempt - now).total_seconds() + 0.1, requeue.MAX_WAIT)
    timed = previous.phase in TIMED or previous.phase == Phase.FAILED
    start = (previous.phase_start if timed else assessment.attempt.at) or now
    return (poll_times(assessment, start)[1] - now).total_seconds()


def report_unchanged(assessment: Assessment, after: float | None = None) -> PassReport:
    """Returns a report that keeps the previous status, because the pass found nothing new."""
    due = next_poll(assessment) if after is None else after
    status = assessment.previous.raw
    return PassReport(Phase.PENDING, Reason.SYNCHRONIZED, "", "", requeue_after=due, unchanged_status=status)


def retry_cloud(failure: Failure, default: int) -> RetryLater:
    """Returns a 429 that requeues the object after the cloud's throttle, or after `default` seconds."""
    return RetryLater(max(1, ceil(failure.retry_after or default)), failure.text)


def status_retry_delay(assessment: Assessment) -> float:
    """Returns a fallback requeue time, in case Metacontroller cannot store the status, which starts the next pass."""
    elapsed = seconds_in_phase(assessment.parent, assessment.now)
    wait = requeue.backoff(elapsed, assessment.parent.metadata.uid, cap=requeue.MAX_WAIT)
    return min(wait, requeue.MAX_WAIT)


def _long_job_start(assessment: Assessment) -> datetime | None:
    """Returns when the phase began, if the cloud works on a slow resource. An annotated timeout replaces that time."""
    kind, live, spec = assessment.kind, assessment.observation.live, assessment.references.spec
    is_creating = assessment.goal is Goal.KEEP and not assessment.previous.was_active
    is_quick = is_creating and kind.created_quickly is not None and spec is not None and kind.created_quickly(spec)
    if assessment.policies.timeout or not kind.max_job_duration or is_quick:
        return None
    state = classify_state(kind.states, live.state) if live is not None and live.state else None
    too_early = bool(kind.source) and assessment.previous.condition("Ready").get("reason") == "DependencyNotReady"
    working = too_early or state in (StateClass.IN_PROGRESS, StateClass.DELETING)
    return parse_time(assessment.previous.raw.get("phaseStartTime")) if working else None


def _is_heartbeat_due(assessment: Assessment) -> bool:
    """Whether it is time to record that the cloud is still working on a slow resource."""
    now, last, began = assessment.now, assessment.previous.phase_start, _long_job_start(assessment)
    if last is None or began is None or now - began >= assessment.kind.max_job_duration:
        return False
    return now - last >= min(HEARTBEAT_INTERVAL, assessment.timeout / 2)


def with_wait_limit(assessment: Assessment, report: PassReport) -> PassReport:
    """Says until when the operator waits for a long job, because the usual timeout does not apply to it."""
    began = _long_job_start(assessment)
    is_same_wait = report.phase in TIMED and report.phase == assessment.previous.phase and not report.restart_clock
    if began is None or not is_same_wait or assessment.now - began < HEARTBEAT_INTERVAL:
        return report
    if not report.message or report.stalled:
        return report
    limit = began + assessment.kind.max_job_duration + assessment.timeout
    text = f"{report.message}. Without progress, the object becomes Failed by {format_time(limit)}"
    return report._replace(message=text)


def has_progressed(assessment: Assessment) -> bool:
    """Whether the resource is new, its state has changed, or the cloud works on a slow resource: the timeout restarts.

    Leaving the ready state is no progress, nor is a change of state that does not apply an accepted change.
    """
    live, before = assessment.observation.live, assessment.previous.cloud_state
    if _is_heartbeat_due(assessment) or has_found_resource(assessment):
        return True
    if assessment.is_resend or live is None or not before or live.state == before:
        return False
    return classify_state(assessment.kind.states, before) is not StateClass.READY


def has_found_resource(assessment: Assessment) -> bool:
    """Whether this pass sees the object's resource while the status has no ID.

    The response to the create may have been lost, or the status that reported it. The new status has the ID.
    """
    live = assessment.observation.live
    if live is None or assessment.situation.resource in FOREIGN_STATES:
        return False
    return bool(live.id) and not assessment.previous.text_of("resourceID")
