"""The report of a pass before it becomes a status: phase, reason, message and the time of the next pass."""

from __future__ import annotations

from datetime import datetime, timedelta
from math import ceil
from typing import NamedTuple

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.freshness import poll_times
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.aruba.model.states import StateClass, classify_state
from hooks.contract.replies import RetryLater
from hooks.meta.objects import Raw
from hooks.meta.times import format_time, parse_time
from hooks.runtime import requeue
from hooks.runtime.requeue import seconds_in_phase

QUIET = timedelta(seconds=60)
"""For this long a waiting object keeps a message that is still true: each write wakes all objects that refer to it."""
HEARTBEAT = timedelta(minutes=5)
"""How often the status records the progress of a slow resource."""


class Progress(NamedTuple):
    """The report of one pass."""

    phase: Phase
    reason: Reason
    message: str
    """For people; becomes `status.message`."""
    ready_reason: str
    ready: str = "False"
    stalled: bool = False
    """A person must act."""
    failure: Failure | None = None
    error: str = ""
    """Makes the condition of the phase report an error."""
    requeue_after: float | None = None
    """Seconds to the next pass; None means the longest wait."""
    restart_clock: bool = False
    """Starts the timeout of the phase again: it just began, or made progress."""
    backoff: float | None = None
    """Seconds in which the request is not repeated."""
    says_retry: bool = False
    """The message ends with the time at which the request is repeated."""
    unchanged_status: Raw | None = None
    """The status to return as it is, because nothing new is known."""


def next_attempt(progress: Progress, ended: datetime) -> str | None:
    """Returns the time at which the request is repeated, as `status.nextAttemptTime` has it."""
    return None if progress.backoff is None else format_time(ended + timedelta(seconds=progress.backoff))


def condition_message(progress: Progress) -> str:
    """Returns the message of the phase's condition, in the exact format of the Go operator (go §2.1)."""
    head = f"{progress.phase} {progress.reason}"
    failure = progress.failure
    if failure is not None:
        detail = f"status: {failure.status}, detail: {failure.detail or failure.text}"
        return f"{head} - ERROR [{failure.category}]: {failure.title} ({detail})"
    return f"{head} - ERROR: {progress.error}" if progress.error else f"{head} - OK"


CHANGING = (Phase.UPDATING, Phase.WAITING, Phase.FAILED)


def next_poll(ctx: Assessment) -> float:
    """Returns the seconds to the next lookup, or to the end of the backoff after a failed request.

    While the cloud applies an accepted change, lookups continue during the backoff.
    """
    previous, now = ctx.previous, ctx.now
    taken = previous.phase in CHANGING and previous.change_accepted
    if not taken and previous.next_attempt is not None and previous.next_attempt > now:
        return min((previous.next_attempt - now).total_seconds() + 0.1, requeue.MAX_WAIT)
    timed = previous.phase in TIMED or previous.phase == Phase.FAILED
    start = (previous.phase_start if timed else ctx.attempt.at) or now
    return (poll_times(ctx, start)[1] - now).total_seconds()


def unchanged(ctx: Assessment, after: float | None = None) -> Progress:
    """Returns the previous status: the pass found nothing new."""
    due = next_poll(ctx) if after is None else after
    return Progress(Phase.PENDING, Reason.SYNCHRONIZED, "", "", requeue_after=due, unchanged_status=ctx.previous.raw)


def earlier_message(ctx: Assessment) -> str:
    """Returns the message in the status, unless it is about an earlier spec or has further clauses."""
    message = str(ctx.previous.condition("Ready").get("message") or "")
    return "" if ctx.edited or "; " in message else message


def retry_cloud(failure: Failure, default: int) -> RetryLater:
    """Returns a 429 that asks for another call after the pause that the cloud requested, or `default` seconds."""
    return RetryLater(max(1, ceil(failure.retry_after or default)), failure.text)


def retry_status_write(ctx: Assessment) -> float:
    """Returns the seconds to the next pass if Metacontroller cannot store the status, which would start one at once."""
    wait = requeue.backoff(seconds_in_phase(ctx.parent, ctx.now), ctx.parent.metadata.uid, cap=requeue.MAX_WAIT)
    return min(wait, requeue.MAX_WAIT)


def _at_work(ctx: Assessment) -> bool:
    """Whether it is time to record that the cloud is still working on a slow resource. An annotated timeout wins."""
    live, last, began = (
        ctx.observation.live,
        ctx.previous.phase_start,
        parse_time(ctx.previous.raw.get("phaseStartTime")),
    )
    if ctx.policies.timeout or last is None or began is None:
        return False
    state = classify_state(ctx.kind.states, live.state) if live is not None and live.state else None
    too_early = bool(ctx.kind.source) and ctx.previous.condition("Ready").get("reason") == "DependencyNotReady"
    working = too_early or state in (StateClass.IN_PROGRESS, StateClass.DELETING)
    return working and ctx.now - began < ctx.kind.patience and ctx.now - last >= min(HEARTBEAT, ctx.timeout / 2)


def has_progressed(ctx: Assessment) -> bool:
    """Whether the cloud's state changed since the last pass, or it works on a slow resource: the timeout restarts.

    Leaving the ready state is no progress, nor is a change of state that does not apply an accepted change.
    """
    live, before = ctx.observation.live, ctx.previous.cloud_state
    if _at_work(ctx):
        return True
    if ctx.resending or live is None or not before or live.state == before:
        return False
    return classify_state(ctx.kind.states, before) is not StateClass.READY
