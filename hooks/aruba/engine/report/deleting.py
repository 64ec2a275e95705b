"""Reports on an object that is being deleted or released."""

from __future__ import annotations

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.destruction import BLOCKED, DELAYED, Effect
from hooks.aruba.engine.decide.step import LONGEST_BACKOFF, Step
from hooks.aruba.engine.observe.dependents import DependentState
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.report.errors import lookup_failed, refused_by_kubernetes, which_resource
from hooks.aruba.engine.report.progress import (
    QUIET,
    Progress,
    earlier_message,
    next_poll,
    retry_cloud,
    retry_status_write,
    unchanged,
)
from hooks.aruba.engine.report.wording import STAYS, named_objects
from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.contract.replies import RetryLater
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of
from hooks.meta.times import format_time
from hooks.runtime import requeue
from hooks.runtime.requeue import retry_kubernetes

ORPHAN = f". To remove the object and keep the resource, set the annotation {DELETE_POLICY}: orphan"
"""The way out if the cloud does not answer: it needs neither credentials nor a response."""
NO_ANSWER = frozenset({Cause.TECHNICAL, Cause.CREDENTIALS, Cause.FORBIDDEN, Cause.BLIND})
DELETING = "Waiting until the cloud has deleted the resource"
ONE_USER = "it first, or remove the reference from its spec"
COPIES = "these first, if you no longer need their data"
"""The reference of a copy to its source cannot be removed."""


def report_deleting(step: Step, ctx: Assessment, outcome: Outcome) -> Progress | RetryLater:
    """Reports on an object whose resource should go, or that should be released."""
    if step is Step.RELEASE:
        return _released(ctx)
    if isinstance(outcome, Failure):
        return _request_failed(ctx, outcome)
    if step is Step.ADOPT:
        return _found(ctx, outcome)
    if step is Step.RETIRE:
        text = f"Waiting until the cloud has deleted the replaced resource {ctx.left_over[0].id}"
        return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, "Deleting", after=requeue.USUAL_FIRST_POLL)
    if step is Step.DONE or (isinstance(outcome, Done) and outcome.gone):
        return _deleted(ctx)
    if step is Step.DELETE:
        return _sent(ctx)
    if step is Step.DELETE_CHILDREN:
        return _blocked(ctx, "Waiting until these are deleted: ", ctx.dependents.children, "ChildrenExist")
    return _waiting(ctx)


def _released(ctx: Assessment) -> Progress:
    deleted = ctx.goal is Goal.DELETE
    before = None if deleted and not ctx.previous.raw else ctx.previous.raw
    phase = Phase.DELETED if deleted else Phase.PENDING
    return Progress(phase, Reason.SYNCHRONIZED, "", "Deleted", unchanged_status=before)


def _deleted(ctx: Assessment) -> Progress:
    return Progress(Phase.DELETED, Reason.SYNCHRONIZED, "", "Deleted", requeue_after=retry_status_write(ctx))


def _found(ctx: Assessment, outcome: Outcome) -> Progress:
    """The Go operator created a resource without recording its ID. It is deleted, unless another object has it."""
    if isinstance(outcome, Done) and outcome.rival and not outcome.rival_yields:
        return _deleted(ctx)
    if isinstance(outcome, Done) and outcome.rival:
        text = f"{outcome.rival} also wants this resource, but is younger and withdraws. No action is needed"
        return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, "Deleting", after=2.0)
    return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, "Found the resource; deleting it next", "Deleting", after=0.05)


def _waiting(ctx: Assessment) -> Progress | RetryLater:
    """Reports what the deletion waits for."""
    if ctx.dependents.failure is not None:
        return _dependents_unknown(ctx, ctx.dependents.failure)
    if ctx.objections:
        return _objected(ctx)
    if ctx.situation.dependents is DependentState.IN_USE:
        users = ctx.dependents.outside_users or ctx.dependents.users
        used = _blocked(ctx, "Still used by ", users, "InUse")
        if all(user.deleting for user in users):
            return used
        way_out = "them first, or remove the references from their specs" if len(users) > 1 else ONE_USER
        if all(user.kind.source is not None for user in users):
            way_out = COPIES
        return used._replace(message=f"{used.message}. Delete {way_out}")
    if ctx.observation.failure is not None:
        return _unreachable(ctx, ctx.observation.failure)
    if ctx.situation.resource is ResourceState.AMBIGUOUS and ctx.observation.live is not None:
        text = f"The deletion waits. {which_resource(ctx, ctx.observation.live)}{ORPHAN}"
        waits = _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, "Ambiguous", after=requeue.MAX_WAIT)
        return waits._replace(stalled=True)
    return _waiting_for_cloud(ctx)


def _waiting_for_cloud(ctx: Assessment) -> Progress:
    state = ctx.observation.live.state if ctx.observation.live is not None else ""
    if ctx.situation.resource is ResourceState.DELETING:
        shown = classify_state(ctx.kind.states, state)
        if shown is StateClass.FAILED or (ctx.previous.next_attempt is not None and shown is not StateClass.DELETING):
            return unchanged(ctx)  # the result of the last DELETE is not visible yet
        return _deleting(ctx, Reason.SYNCHRONIZING, DELETING, "Deleting")
    if ctx.situation.resource is ResourceState.IN_PROGRESS:
        text = f"The cloud reports {state or 'no state yet'}; waiting until the resource can be deleted"
        return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, "Deleting")
    if ctx.situation.resource is ResourceState.FAILED and ctx.previous.delete_accepted:
        return _deletion_failed(ctx)
    objection_ended = ctx.previous.condition("Ready").get("reason") in (BLOCKED, DELAYED)
    if ctx.previous.delete_accepted or (_started(ctx) and not objection_ended):
        return unchanged(ctx)
    if ctx.situation.history in (History.NEW, History.INTENT_RECORDED, History.CREATED):
        text = "Waiting for the result of an earlier create request, so that no resource is left behind"
        return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, "CreateOutcomeUnknown")
    return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, "Starting the deletion", "Deleting")


def _deletion_failed(ctx: Assessment) -> Progress:
    """The cloud accepted the DELETE, but could not delete the resource. The DELETE is repeated at growing intervals."""
    asked = ctx.parent.metadata.deletionTimestamp or ctx.now
    own = requeue.backoff((ctx.now - asked).total_seconds(), ctx.parent.metadata.uid, LONGEST_BACKOFF)
    wait = max(requeue.CHANGE_VISIBLE_AFTER, own)
    text = f"{_failure(ctx)}. Repair the resource in the cloud{ORPHAN}"
    failed = _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, "CloudFailed", after=requeue.MAX_WAIT)
    return failed._replace(stalled=True, backoff=wait, says_retry=True)


def _sent(ctx: Assessment) -> Progress:
    """The cloud accepted the DELETE. An earlier failure stays in the status until the cloud shows another state."""
    after = 0.0 if ctx.kind.states is States.EXISTS else requeue.USUAL_FIRST_POLL
    if not _started(ctx) or ctx.previous.condition("Ready").get("reason") != "CloudFailed":
        return _deleting(ctx, Reason.SYNCHRONIZING, DELETING, "Deleting", restart=True, after=after)
    text = f"{_failure(ctx)}. The operator sent the deletion again. Repair the resource in the cloud{ORPHAN}"
    return _deleting(ctx, Reason.SYNCHRONIZING, text, "CloudFailed", restart=True, after=after)._replace(stalled=True)


def _failure(ctx: Assessment) -> str:
    live = ctx.observation.live
    assert live is not None, "only a resource that was seen has failed"
    why = f": {live.failure_reason}" if live.failure_reason else ""
    return f"The cloud accepted the deletion, but then reported {live.state}{why}"


def _dependents_unknown(ctx: Assessment, failure: KubeFailure) -> Progress | RetryLater:
    if failure.permanent:
        refused = refused_by_kubernetes(ctx, failure)
        return refused._replace(phase=Phase.DELETING, reason=Reason.SHALL_SYNCHRONIZE, restart_clock=not _started(ctx))
    return retry_kubernetes(ctx.parent, failure, ctx.now)


def _started(ctx: Assessment) -> bool:
    return Phase.DELETING in ctx.previous.conditions


def _deleting(
    ctx: Assessment, reason: Reason, text: str, ready_reason: str, restart: bool = False, after: float | None = None
) -> Progress:
    if after is None:
        after = next_poll(ctx) if _started(ctx) else requeue.USUAL_FIRST_POLL
    restart = restart or not _started(ctx)
    return Progress(Phase.DELETING, reason, text, ready_reason, restart_clock=restart, requeue_after=after)


def _objected(ctx: Assessment) -> Progress:
    """Reports why nothing is deleted. No event tells of a change of an owner, so the first checks follow quickly."""
    first, causes = ctx.objections[0], "; ".join(objection.text for objection in ctx.objections)
    if first.effect is Effect.ORPHAN:
        return _deleting(ctx, Reason.SHALL_SYNCHRONIZE, f"{STAYS}{first.text}", "Deleting", after=0.05)
    if first.effect is Effect.DELAY:
        until = max(objection.until or ctx.now for objection in ctx.objections)
        text = f"The deletion waits until {format_time(until)}, because {causes}. No action is needed"
        return _deleting(
            ctx, Reason.SHALL_SYNCHRONIZE, text, first.reason, after=(until - ctx.now).total_seconds() + 0.01
        )
    way_out = f"To remove the object and keep the resources, set {DELETE_POLICY}: orphan on it"
    text = f"The deletion waits: {causes}. {way_out}"
    waits = _deleting(ctx, Reason.SHALL_SYNCHRONIZE, text, first.reason, after=retry_status_write(ctx))
    return waits._replace(stalled=True)


def _blocked(ctx: Assessment, lead: str, others: tuple[OtherObject, ...], ready_reason: str) -> Progress:
    """Names the first objects in the way. The timeout starts again if one of them is gone or made progress."""
    text = lead + some_of([f"{other} (Failed)" if other.phase == Phase.FAILED else str(other) for other in others])
    recent = _recently_reported(ctx, ready_reason)
    failed = "(Failed)" in earlier_message(ctx) or any(other.phase == Phase.FAILED for other in others)
    if recent and ready_reason == "ChildrenExist" and not failed:
        text = earlier_message(ctx) or text
    return Progress(
        Phase.DELETING,
        Reason.SHALL_SYNCHRONIZE,
        text,
        ready_reason,
        restart_clock=not _started(ctx) or (not recent and (_fewer(ctx, others) or _advanced(ctx, others))),
        requeue_after=requeue.MAX_WAIT,
    )


def _recently_reported(ctx: Assessment, ready_reason: str) -> bool:
    """Whether the status says the same and is recent, so that the progress of single dependents is not written."""
    since = ctx.now - (ctx.previous.phase_start or ctx.now)
    return ctx.previous.condition("Ready").get("reason") == ready_reason and since < min(QUIET, ctx.timeout / 4)


def _fewer(ctx: Assessment, others: tuple[OtherObject, ...]) -> bool:
    """Whether the previous message named an object that is gone."""
    before = named_objects(str(ctx.previous.raw.get("message") or ""))
    return bool(before - set(map(str, others)))


def _advanced(ctx: Assessment, others: tuple[OtherObject, ...]) -> bool:
    """Whether the phase of one of them started after ours: a deep hierarchy may take longer than one timeout."""
    starts = [requeue.last_progress(other.status) for other in others]
    own = ctx.previous.phase_start
    return own is not None and any(start is not None and start > own for start in starts)


def _request_failed(ctx: Assessment, failure: Failure) -> Progress | RetryLater:
    """The DELETE was refused, or its result is unknown. The next pass checks the resource before it sends another."""
    if failure.cause is Cause.BUSY:
        return retry_cloud(failure, 1)
    rule = failures.rule_for(failure, deleting=True)
    began = ctx.previous.phase_start if _started(ctx) else None
    elapsed = (ctx.now - (began or ctx.now)).total_seconds()
    wait = failures.backoff(failure, rule, elapsed, ctx.parent.metadata.uid, flat=False)
    return Progress(
        Phase.DELETING,
        Reason.SYNCHRONIZING if failure.sent else Reason.SHALL_SYNCHRONIZE,
        rule.after(f"Delete failed: {failure.text}") + (ORPHAN if failure.cause in NO_ANSWER else ""),
        rule.reason,
        stalled=rule.stalled,
        failure=failure,
        restart_clock=not _started(ctx),
        requeue_after=min(wait + 0.1, requeue.MAX_WAIT),
        backoff=wait,
        says_retry=True,
    )


def _unreachable(ctx: Assessment, failure: Failure) -> Progress:
    rule = failures.rule_for(failure, deleting=True)
    accepted = ctx.previous.delete_accepted and ctx.previous.next_attempt is None
    return Progress(
        Phase.DELETING,
        Reason.SYNCHRONIZING if accepted else Reason.SHALL_SYNCHRONIZE,
        f"{lookup_failed(ctx, failure, rule)}{ORPHAN}",
        rule.reason,
        failure=failure,
        restart_clock=not _started(ctx),
        requeue_after=min(requeue.MAX_WAIT, failure.retry_after or requeue.POLL_INTERVAL),
    )
