"""Turns step and outcome into the reply to the hook call."""

from __future__ import annotations

from datetime import datetime
from types import MappingProxyType

from hooks.aruba.engine.act.connection import Connection
from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import ReferenceState, Step
from hooks.aruba.engine.observe.dependents import DependentState
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.rotation import secret_fault
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.report.changes import missing_with_reference, retiring, up_to_date, updating
from hooks.aruba.engine.report.conditions import resumed_status, suspended_status
from hooks.aruba.engine.report.connection import with_connection, with_record
from hooks.aruba.engine.report.creating import (
    about_to_create,
    adopted,
    created,
    in_progress,
    listing_incomplete,
    outcome_unknown,
    waiting_for_references,
)
from hooks.aruba.engine.report.deleting import report_deleting
from hooks.aruba.engine.report.errors import blocked, cloud_unreachable, refused_by_kubernetes, request_failed
from hooks.aruba.engine.report.moved import moved
from hooks.aruba.engine.report.paused import dry_run, suspended
from hooks.aruba.engine.report.progress import Progress, has_progressed, next_attempt, unchanged
from hooks.aruba.engine.report.status import compose_status, keep_wording
from hooks.aruba.model.annotations import CreateMark, reconcile_at
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.contract.replies import FinalizeReply, Reply, RetryLater, SyncReply
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale
from hooks.meta.text import one_line, sentence
from hooks.meta.times import format_duration
from hooks.runtime.requeue import MAX_WAIT, USUAL_FIRST_POLL, retry_kubernetes

MESSAGE_LENGTH = 4096
SECRET_POLL = 20.0
"""Seconds between two reads of a password or a connection Secret. No event tells of their changes."""
CLAIMED = RetryLater(30, "the ownership metadata was updated; the next pass continues")
HELD = (DependentState.PROTECTED, DependentState.IN_USE)
"""Why a deletion can wait for ever: a policy forbids it, or another object uses the resource."""
_HELD_BACK = MappingProxyType({Step.HAND_OVER: moved, Step.SUSPEND: suspended, Step.DRY_RUN: dry_run})


def report(
    step: Step, ctx: Assessment, outcome: Outcome, ended: datetime, connection: Connection | None = None
) -> Reply:
    """Returns the new status, or a 429 that leaves the status alone and asks for another call.

    `ended` is the time at which the step was carried out.
    """
    progress = _progress(step, ctx, outcome)
    if isinstance(progress, RetryLater):
        return progress
    progress = _apply_timeout(step, ctx, _with_retry_time(with_connection(progress, connection), ended))
    progress = _single_line(_with_invalid_policies(ctx, progress))
    status = with_record(_status(step, ctx, outcome, progress, ended), connection)
    if ctx.observation.failure is not None:
        status = keep_wording(status, ctx.previous.raw, ctx.now)
    elif ctx.reconcile_requested and step is not Step.SUSPEND and not ctx.listing_wait:
        seen = ctx.secret.present.version
        handled = {"lastHandledReconcileAt": reconcile_at(ctx.parent.metadata), "seenSecret": seen}
        status |= {name: value for name, value in handled.items() if value}
    handed_over = step is Step.HAND_OVER and isinstance(outcome, Done) and outcome.gone
    released = handed_over or (step is Step.RELEASE and not isinstance(outcome, KubeFailure))
    after = 0.0 if released else round(max(0.05, _requeue_after(ctx, progress)), 3)
    if ctx.goal is Goal.KEEP:
        return SyncReply(status=status, resyncAfterSeconds=after)
    return FinalizeReply(status=status, resyncAfterSeconds=after, finalized=released)


def _requeue_after(ctx: Assessment, progress: Progress) -> float:
    """Returns the seconds until the next pass. After a refused request it is due as soon as a lookup counts."""
    wait = MAX_WAIT if progress.requeue_after is None else progress.requeue_after
    wait = min(wait, SECRET_POLL) if ctx.kind.rotation or "connectionSecret" in ctx.parent.spec else wait
    return min(wait, ctx.listing_wait or wait)


def _progress(step: Step, ctx: Assessment, outcome: Outcome) -> Progress | RetryLater:
    if isinstance(outcome, Stale):
        return RetryLater(1, outcome.text)
    if isinstance(outcome, KubeFailure):
        if outcome.permanent:
            return refused_by_kubernetes(ctx, outcome)
        return retry_kubernetes(ctx.parent, outcome, ctx.now)
    if step in _HELD_BACK:
        return _HELD_BACK[step](ctx)
    if step is Step.RESTORE_MARK:
        return RetryLater(2, "the annotation create-pending was lost: an earlier create request may still succeed")
    if step is Step.WAIT and _just_started(ctx):
        return unchanged(ctx)
    return _report_wanted(step, ctx, outcome) if ctx.goal is Goal.KEEP else report_deleting(step, ctx, outcome)


def _just_started(ctx: Assessment) -> bool:
    """Whether an early lookup found the requested job running. The status already says that the cloud has it."""
    running = ResourceState.IN_PROGRESS if ctx.goal is Goal.KEEP else ResourceState.DELETING
    early = (ctx.now - (ctx.previous.phase_start or ctx.now)).total_seconds() < USUAL_FIRST_POLL
    reported = bool(ctx.previous.id_of("resourceID")) and not ctx.edited
    return early and reported and ctx.first_poll < USUAL_FIRST_POLL and ctx.situation.resource is running


def _status(step: Step, ctx: Assessment, outcome: Outcome, progress: Progress, ended: datetime) -> Raw:
    if step is Step.SUSPEND and ctx.goal is Goal.KEEP and ctx.previous.phase:
        return suspended_status(ctx, progress, ended)
    if progress.unchanged_status is not None:
        return resumed_status(ctx, dict(progress.unchanged_status), ended)
    return compose_status(step, ctx, outcome, progress, ended)


def _report_wanted(step: Step, ctx: Assessment, outcome: Outcome) -> Progress | RetryLater:
    """Reports on an object whose resource should exist."""
    if isinstance(outcome, Failure):
        return request_failed(ctx, outcome)
    if step is Step.CLAIM and ctx.previous.phase == Phase.ACTIVE:
        return CLAIMED
    if step in (Step.CLAIM, Step.WAIT):
        return _report_waiting(ctx)
    if step is Step.BLOCKED:
        return blocked(ctx)
    reports = {
        Step.RECORD_INTENT: about_to_create,
        Step.CREATE: created,
        Step.ADOPT: adopted,
        Step.UPDATE: updating,
        Step.RETIRE: retiring,
        Step.DONE: up_to_date,
    }
    return reports[step](ctx, outcome)


def _report_waiting(ctx: Assessment) -> Progress | RetryLater:
    """Reports what the object waits for."""
    s, observation = ctx.situation, ctx.observation
    sent = s.mark in (CreateMark.RECENT, CreateMark.EXPIRED)
    if observation.failure is not None:
        return cloud_unreachable(ctx, observation.failure)
    if s.resource in (ResourceState.IN_PROGRESS, ResourceState.UNKNOWN, ResourceState.DELETING, ResourceState.FAILED):
        return in_progress(ctx)
    if s.history in (History.NEW, History.INTENT_RECORDED):
        if s.references is ReferenceState.WAITING and (s.resource is ResourceState.GONE or not sent):
            return waiting_for_references(ctx)
        if sent:
            return outcome_unknown(ctx)
        if s.resource is ResourceState.NOT_FOUND:
            return listing_incomplete(ctx)
    if s.references is ReferenceState.INVALID or s.history is History.INVALID:
        return blocked(ctx)
    if not ctx.previous.phase:
        return Progress(Phase.PENDING, Reason.SYNCHRONIZED, "Waiting for the next pass", "Pending", requeue_after=1.0)
    return missing_with_reference(ctx) or unchanged(ctx)


def _with_retry_time(progress: Progress, ended: datetime) -> Progress:
    """Adds to the message when the request is repeated."""
    if not progress.says_retry or progress.backoff is None:
        return progress
    return progress._replace(message=f"{progress.message}. The operator retries at {next_attempt(progress, ended)}")


def _with_invalid_policies(ctx: Assessment, progress: Progress) -> Progress:
    """Adds the policies that have an invalid value to the message."""
    if not ctx.policies.invalid:
        return progress
    text = "; ".join(ctx.policies.invalid)
    return progress._replace(message=f"{progress.message}; {text}" if progress.message else sentence(text))


def _single_line(progress: Progress) -> Progress:
    """Cleans messages: texts of the cloud and of users may have many lines or escape sequences."""
    if not (progress.message or progress.error):
        return progress
    message, error = (one_line(text, MESSAGE_LENGTH) for text in (progress.message, progress.error))
    return progress._replace(message=message, error=error)


def _apply_timeout(step: Step, ctx: Assessment, progress: Progress) -> Progress:
    """Reports Failed for a phase that made no progress within the timeout; the operator continues (protocol §12.2).

    A deletion that waits for a person has no timeout, nor has a create that waits for its Secret.
    """
    start = ctx.previous.phase_start
    phase = progress.phase if progress.unchanged_status is None else ctx.previous.phase
    held = step in _HELD_BACK or ctx.situation.dependents in HELD
    waits_for_person = held if ctx.goal is not Goal.KEEP else not ctx.previous.resource_id and secret_fault(ctx)
    if phase not in TIMED or progress.restart_clock or waits_for_person or has_progressed(ctx) or start is None:
        return progress
    if ctx.now - start <= ctx.timeout:
        return progress
    timeout = format_duration(ctx.timeout)
    waiting = progress.message or str(ctx.previous.raw.get("message") or "")
    was_stalled = ctx.previous.condition("Stalled").get("status") == "True"
    return progress._replace(
        phase=Phase.FAILED,
        reason=Reason.FAILED,
        message=f"{phase} took longer than {timeout} without progress. {waiting}".strip(),
        ready_reason="Timeout",
        ready="False",
        stalled=progress.stalled if progress.unchanged_status is None else was_stalled,
        unchanged_status=None,
        failure=None,
        error=f"{phase} Failed - phase timeout exceeded ({timeout})",
    )
