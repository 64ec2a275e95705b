"""Reports on an object that is being deleted or released."""

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.confirmation import lacks_confirmation
from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import MAX_RESEND_BACKOFF, Step
from hooks.aruba.engine.observe.deletion.deleted_together import awaited_owner, outermost_deleting
from hooks.aruba.engine.observe.deletion.dependents import DependentState
from hooks.aruba.engine.observe.deletion.facts import deletion_requested_at
from hooks.aruba.engine.observe.lookup.invocation import RUNNING
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.shared_advice import advise_destroying, advise_undelete
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.report.conflicts import describe_ambiguity
from hooks.aruba.engine.report.errors import describe_lookup_failure, report_kubernetes_refusal
from hooks.aruba.engine.report.messages import ORPHANED_PREFIX, cloud_reason
from hooks.aruba.engine.report.progress import (
    MESSAGE_HOLD_TIME,
    PassReport,
    next_poll,
    report_unchanged,
    retry_cloud,
    status_retry_delay,
)
from hooks.aruba.model import remedies
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.reasons import BLOCKED, DELAYED, PAUSED, WAITING_FOR_OWNER, WAITING_FOR_SOURCE
from hooks.aruba.model.remedies import ONE_USER_ADVICE, USERS_ADVICE, advise_step
from hooks.aruba.model.states import NO_STATE, StateClass, States, classify_state
from hooks.aruba.model.volatile_text import failure_digest
from hooks.common.advice import Advice, Message, Tool
from hooks.common.advice.remedies import advise_deleting_copies
from hooks.common.advice.responses import without_traces
from hooks.common.kube_types.results import KubeFailure
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED
from hooks.common.reconcile import requeue
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.text import MAX_LISTED, list_first
from hooks.common.times import format_time
from hooks.common.webhook_api.replies import RetryLater

UNREACHABLE_CAUSES = frozenset({Cause.TECHNICAL, Cause.CREDENTIALS, Cause.FORBIDDEN, Cause.NOT_VISIBLE})
"""The failures for which orphaning helps, because it needs neither credentials nor a response."""
DELETING_MESSAGE = "Waiting until the cloud has deleted the resource"
COPIES_ADVICE = "Delete these first, if you no longer need their data"
"""The reference of a copy to its source cannot be removed."""
RESTORES_ADVICE = "Delete these first, if you no longer need them"
RESTORE_CREDENTIALS = advise_step("Restore the API key or the access to it, so that the deletion can continue")
WAIT_FOR_RETRY = advise_step("Wait for the next attempt")
REPAIR = advise_step("Repair the resource in the cloud")
OWNER_HEAD_START = 0.25
"""Seconds in which an owner usually checks its tree and stores the result."""
OWNER_CHECK_TIMEOUT = 10.0
"""Seconds after the delay for which a child expects that result without reporting it, which saves two writes."""


def report_deleting(step: Step, assessment: Assessment, outcome: Outcome) -> PassReport | RetryLater:
    """Reports on an object that is being deleted or released."""
    if step is Step.RELEASE:
        return _report_released(assessment)
    if step is Step.DELETE_LEFTOVERS:
        return _report_leftovers(assessment, outcome)
    if isinstance(outcome, Failure):
        return _report_request_failed(assessment, outcome)
    if step is Step.ADOPT:
        return _report_adopted(assessment, outcome)
    if step is Step.DELETE_REPLACED:
        text = f"Waiting until the cloud has deleted the replaced resource {assessment.pending_replaced[0].id}"
        return _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "Deleting", after=requeue.USUAL_FIRST_POLL)
    if step is Step.DONE or (isinstance(outcome, Done) and outcome.gone):
        return _report_deleted(assessment)
    if step is Step.DELETE:
        return _report_accepted(assessment)
    return _report_children(assessment) if step is Step.DELETE_CHILDREN else _report_waiting(assessment)


def report_hand_back(assessment: Assessment) -> PassReport:
    text = f"The rename was reverted, so {assessment.returning_object} gets the resource back. No action is needed"
    return _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "Deleting", after=requeue.USUAL_FIRST_POLL)


def _or_keep(assessment: Assessment, report: PassReport) -> PassReport:
    """Adds the way out of every deletion, after other advice that keeps the data."""
    return report._replace(advice=(*report.advice, remedies.KEEP_RESOURCE.advise(assessment.subject)))


def _report_children(assessment: Assessment) -> PassReport:
    children = assessment.dependents.children
    return _report_blocked(assessment, "Waiting until these are deleted: ", children, "ChildrenExist")


def _report_released(assessment: Assessment) -> PassReport:
    deleted = assessment.goal is Goal.DELETE
    before = None if deleted and not assessment.previous.raw else assessment.previous.raw
    phase = Phase.DELETED if deleted else Phase.PENDING
    return PassReport(phase, Reason.SYNCHRONIZED, "", "Deleted", unchanged_status=before)


def _report_deleted(assessment: Assessment) -> PassReport:
    return PassReport(Phase.DELETED, Reason.SYNCHRONIZED, "", "Deleted", requeue_after=status_retry_delay(assessment))


def _report_leftovers(assessment: Assessment, outcome: Outcome) -> PassReport:
    """Keeps the record of the accepted DELETE, on which the proof that the resource is gone depends."""
    assert assessment.deletion_facts is not None, "only the facts have leftovers"
    names = list_first([str(item) for item in assessment.deletion_facts.leftovers.removable])
    text = f"Waiting until the cloud has also deleted what it made for the resource: {names}"
    if isinstance(outcome, Failure):
        # A new trace ID would change the status, and so start the next pass and its DELETE at once.
        text = f"The resource is gone, but what the cloud made for it may be left: {without_traces(outcome.text)}"
        return _or_keep(assessment, _report(assessment, Reason.SYNCHRONIZING, text, "Deleting"))
    return _report(assessment, Reason.SYNCHRONIZING, text, "Deleting")


def _report_adopted(assessment: Assessment, outcome: Outcome) -> PassReport:
    """Reports a resource that the Go operator created without recording its ID. It is deleted unless a rival has it."""
    if isinstance(outcome, Done) and outcome.rival and not outcome.rival_yields:
        return _report_deleted(assessment)
    if isinstance(outcome, Done) and outcome.rival:
        text = f"{outcome.rival} also claims this resource, but is newer and will release it. No action is needed"
        return _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "Deleting", after=2.0)
    return _report(assessment, Reason.SHALL_SYNCHRONIZE, "Found the resource; deleting it next", "Deleting", after=0.05)


def _report_waiting(assessment: Assessment) -> PassReport | RetryLater:
    """Reports what the deletion waits for."""
    if assessment.dependents.failure is not None:
        return _report_dependents_unknown(assessment, assessment.dependents.failure)
    # An owner must see that this object is ambiguous, also while its deletion waits for something else.
    live = assessment.observation.live if assessment.situation.resource is ResourceState.AMBIGUOUS else None
    if assessment.objections and (live is None or assessment.objections[0].effect <= ObjectionEffect.BLOCK):
        return _report_objections(assessment)
    if live is not None:
        text = f"The deletion is blocked. {describe_ambiguity(assessment, live).cause}"
        ambiguous = _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "Ambiguous", after=requeue.MAX_WAIT)
        ids = assessment.observation.candidates[:MAX_LISTED] or (live.id,)
        advice = tuple(advise_destroying(remedies.DELETE_AMBIGUOUS, assessment.as_object, id=item) for item in ids)
        return _or_keep(assessment, ambiguous._replace(stalled=True, advice=advice))
    if assessment.situation.dependents is DependentState.IN_USE:
        users = assessment.dependents.outside_users or assessment.dependents.users
        report = _report_blocked(assessment, "Still used by ", users, "InUse")
        if all(user.deleting for user in users):
            return report
        step = USERS_ADVICE if len(users) > 1 else ONE_USER_ADVICE
        if all(user.kind.source is not None for user in users):
            step = COPIES_ADVICE
            own = [user.object_key for user in users if user.namespace == assessment.parent.metadata.namespace]
            report = report._replace(advice=(advise_deleting_copies(own),) if own else ())
        elif all(user.kind.source or user.kind.invocation for user in users):
            step = RESTORES_ADVICE
        return _warn_of_data_loss(assessment, report._replace(message=f"{report.message}. {step}"))
    if assessment.observation.failure is not None:
        return _report_unreachable(assessment, assessment.observation.failure)
    return _report_waiting_for_cloud(assessment)


def _warn_of_data_loss(assessment: Assessment, report: PassReport) -> PassReport:
    """Says what happens to pruned data when its last user is gone. A Component pauses the deletion after a revert."""
    if not _is_pruned_data(assessment):
        return report
    text = f"{report.message}. This {assessment.kind} is then deleted with its data"
    if lacks_confirmation(assessment):
        text = f"{report.message}. The deletion of this {assessment.kind} then needs a confirmation"
    elif assessment.subject.applier.tool is not Tool.COMPONENT:
        text += ", even if its manifest is back"
    return _or_undelete(assessment, report._replace(message=text))


def with_revert_warning(assessment: Assessment, report: PassReport) -> PassReport:
    """Warns the users of a tool, who may expect that reverting the prune cancels a deletion that still waits."""
    waits = report.stalled or report.ready_reason in (WAITING_FOR_OWNER, WAITING_FOR_SOURCE, "Suspended")
    if not (waits and _is_pruned_data(assessment) and _can_cancel(assessment, report)) or report.ready_reason == PAUSED:
        return report
    text = f"{report.message}. Reverting the commit does not cancel the deletion"
    return _or_undelete(assessment, report._replace(message=text))


def _can_cancel(assessment: Assessment, report: PassReport) -> bool:
    """Whether `undelete` is possible, and no other object or installation is meant to have the resource."""
    facts = assessment.deletion_facts
    if assessment.managed_by or (facts is not None and facts.claims):
        return False
    is_unsent = report.reason is Reason.SHALL_SYNCHRONIZE and not assessment.previous.deletion_sent
    return is_unsent and assessment.goal is Goal.DELETE


def _is_pruned_data(assessment: Assessment) -> bool:
    deletes_data = assessment.goal is Goal.DELETE and assessment.kind.may_contain_data
    return deletes_data and assessment.subject.applier.tool is not Tool.HAND


def _or_undelete(assessment: Assessment, report: PassReport) -> PassReport:
    """Puts `undelete` before the other advice.

    Missing credentials come first, because the object cannot use its resource without them either.
    """
    undelete = advise_undelete(assessment, outermost_deleting(assessment))
    if RESTORE_CREDENTIALS in report.advice:
        return report._replace(advice=(RESTORE_CREDENTIALS, *undelete, *report.advice))
    return report._replace(advice=(*undelete, *report.advice))


def _report_waiting_for_cloud(assessment: Assessment) -> PassReport:
    state = assessment.observation.live.state if assessment.observation.live is not None else ""
    if assessment.situation.resource is ResourceState.DELETING:
        state_class = classify_state(assessment.kind.states, state)
        retrying = assessment.previous.next_attempt is not None and state_class is not StateClass.DELETING
        if state_class is StateClass.FAILED or retrying:
            return report_unchanged(assessment)  # the result of the last DELETE is not visible yet
        return _report(assessment, Reason.SYNCHRONIZING, DELETING_MESSAGE, "Deleting")
    if assessment.situation.resource is ResourceState.IN_PROGRESS:
        text = f"The cloud reports {state or NO_STATE}; waiting until the resource can be deleted"
        text = f"{RUNNING}; this object is deleted afterwards" if assessment.kind.invocation else text
        return _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "Deleting")
    if assessment.situation.resource is ResourceState.FAILED and assessment.previous.delete_accepted:
        return _report_cloud_failure(assessment)
    objections = (BLOCKED, CONFIRMATION_REQUIRED, DELAYED, PAUSED, WAITING_FOR_OWNER, WAITING_FOR_SOURCE)
    objection_ended = assessment.previous.condition("Ready").get("reason") in objections
    if assessment.previous.delete_accepted or (_has_started(assessment) and not objection_ended):
        return report_unchanged(assessment)
    if assessment.situation.history in (History.NEW, History.INTENT_RECORDED, History.CREATED):
        text = "Waiting for the result of an earlier create request, so that no resource is left behind"
        return _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "CreateOutcomeUnknown")
    return _report(assessment, Reason.SHALL_SYNCHRONIZE, "Starting the deletion", "Deleting")


def _report_cloud_failure(assessment: Assessment) -> PassReport:
    """Reports that the cloud accepted the DELETE but then failed. The DELETE is retried with a backoff."""
    requested_at = assessment.parent.metadata.deletionTimestamp or assessment.now
    elapsed = (assessment.now - requested_at).total_seconds()
    backoff = requeue.backoff(elapsed, assessment.parent.metadata.uid, MAX_RESEND_BACKOFF)
    wait = max(requeue.CHANGE_VISIBLE_AFTER, backoff)
    text = _describe_cloud_failure(assessment)
    report = _report(assessment, Reason.SHALL_SYNCHRONIZE, text, "CloudFailed", after=requeue.MAX_WAIT)
    return _or_keep(assessment, report._replace(stalled=True, backoff=wait, show_retry_time=True, advice=(REPAIR,)))


def _report_accepted(assessment: Assessment) -> PassReport:
    """Reports an accepted DELETE. An earlier failure remains in the status until the cloud shows another state."""
    after = 0.0 if assessment.kind.states is States.EXISTS else requeue.USUAL_FIRST_POLL
    if not _has_started(assessment) or assessment.previous.condition("Ready").get("reason") != "CloudFailed":
        return _report(assessment, Reason.SYNCHRONIZING, DELETING_MESSAGE, "Deleting", restart=True, after=after)
    cause = _describe_cloud_failure(assessment)
    text = f"{cause}. The operator sent the deletion again"
    report = _report(assessment, Reason.SYNCHRONIZING, text, "CloudFailed", restart=True, after=after)
    return _or_keep(assessment, report._replace(stalled=True, advice=(REPAIR,)))


def _describe_cloud_failure(assessment: Assessment) -> str:
    live = assessment.observation.live
    assert live is not None, "only a resource that was seen has failed"
    reason = cloud_reason(assessment)
    cause = f": {reason}" if reason else ""
    return f"The cloud accepted the deletion, but then reported {live.state}{cause}"


def _report_dependents_unknown(assessment: Assessment, failure: KubeFailure) -> PassReport | RetryLater:
    if failure.permanent:
        refused = report_kubernetes_refusal(assessment, failure)
        restart = not _has_started(assessment)
        return refused._replace(phase=Phase.DELETING, reason=Reason.SHALL_SYNCHRONIZE, restart_clock=restart)
    return retry_kubernetes(assessment.parent, failure, assessment.now)


def _has_started(assessment: Assessment) -> bool:
    return Phase.DELETING in assessment.previous.conditions


def _report(
    assessment: Assessment,
    reason: Reason,
    text: str,
    ready_reason: str,
    restart: bool = False,
    after: float | None = None,
) -> PassReport:
    if after is None:
        after = next_poll(assessment) if _has_started(assessment) else requeue.USUAL_FIRST_POLL
    restart = restart or not _has_started(assessment)
    return PassReport(Phase.DELETING, reason, text, ready_reason, restart_clock=restart, requeue_after=after)


def _report_objections(assessment: Assessment) -> PassReport:
    """Reports why nothing is deleted. Changes of an owner start no pass, so the first requeues are short."""
    first, causes = assessment.objections[0], _describe_objections(assessment)
    if first.effect is ObjectionEffect.ORPHAN:
        return _report(assessment, Reason.SHALL_SYNCHRONIZE, f"{ORPHANED_PREFIX}{first.text}", "Deleting", after=0.05)
    if first.effect is ObjectionEffect.PAUSE:
        report = _report(assessment, Reason.SHALL_SYNCHRONIZE, "", first.reason, after=status_retry_delay(assessment))
        return report.with_message(causes)._replace(stalled=True)
    if first.effect is ObjectionEffect.DELAY:
        until = max(objection.until or assessment.now for objection in assessment.objections)
        text = f"The deletion is delayed until {format_time(until)}, because {causes.cause}"
        delay = (until - assessment.now).total_seconds() + (OWNER_HEAD_START if awaited_owner(assessment) else 0.01)
        return _report(assessment, Reason.SHALL_SYNCHRONIZE, text, first.reason, after=delay)
    if first.effect is ObjectionEffect.WAIT:
        return _report_other_deletion(assessment, causes, first.reason)
    # A chain of backups is deleted one by one, so the waits must not grow while it gets shorter.
    facts, before = assessment.deletion_facts, assessment.previous.raw.get("remainingCopies")
    remaining = facts.remaining_copies if facts else 0
    is_new = assessment.previous.condition("Ready").get("reason") != first.reason
    progressed = bool(remaining) and (is_new or (isinstance(before, int) and remaining < before))
    after = status_retry_delay(assessment)
    report = _report(assessment, Reason.SHALL_SYNCHRONIZE, "", first.reason, restart=progressed, after=after)
    report = report.with_message(causes.with_cause(f"The deletion is blocked: {causes.cause}"))
    if not causes.brief.advice and _can_cancel(assessment, report):  # a guard protects data from a likely mistake
        report = _or_undelete(assessment, report)
    return _or_keep(assessment, report._replace(stalled=True))


def _describe_objections(assessment: Assessment) -> Message:
    """Joins the objections. If several reads have failed for the same cause, only the first of them is named."""
    messages: list[Message] = []
    seen_failures: set[str] = set()
    for objection in assessment.objections:
        if objection.failure is None:
            messages.append(objection.message)
            continue
        digest = failure_digest(objection.failure.text)
        cause = "" if digest in seen_failures else objection.text
        seen_failures.add(digest)
        advice = (_advise_on_failure(assessment, objection.failure), *objection.advice)
        messages.append(Message(cause, advice, objection.objects))
    return Message.join(messages)


def _advise_on_failure(assessment: Assessment, failure: Failure) -> Advice:
    """Returns the step that lets the deletion continue. It precedes `keep-resource`, which leaves a billed resource."""
    if advice := failures.rule_for(assessment, failure, deleting=True).advice:
        return advise_step(advice)
    return RESTORE_CREDENTIALS if failure.cause is Cause.CREDENTIALS else WAIT_FOR_RETRY


def _report_other_deletion(assessment: Assessment, message: Message, reason: str) -> PassReport:
    """Reports that the deletion of an owner, a user or a source must begin first."""
    owner, source = awaited_owner(assessment), assessment.deletion_facts and assessment.deletion_facts.awaited_source
    other = owner.object if owner else source and (source.user or source.source)
    late = (assessment.now - deletion_requested_at(assessment) - assessment.settings.deletion_delay).total_seconds()
    undecided = other is not None and other.reason in (DELAYED, "Available")
    if undecided and late < OWNER_CHECK_TIMEOUT:
        return report_unchanged(assessment, after=max(OWNER_HEAD_START, late / 2))
    report = _report(assessment, Reason.SHALL_SYNCHRONIZE, "", reason, after=status_retry_delay(assessment))
    return report.with_message(message)


def _report_blocked(assessment: Assessment, prefix: str, blockers: tuple[OtherObject, ...], reason: str) -> PassReport:
    """Reports the objects that block the deletion. The timeout restarts when one of them is gone or makes progress."""
    names = tuple(other.object_key for other in blockers[: MAX_LISTED + 1])
    failed = {other.object_key for other in blockers if other.phase == Phase.FAILED}
    recent = _was_recently_reported(assessment, reason)
    if recent and reason == "ChildrenExist" and not (failed or assessment.edited):
        names = assessment.previous.message.objects or names
    text = prefix + list_first([f"{name} (Failed)" if name in failed else str(name) for name in names])
    progressed = _has_fewer_blockers(assessment, blockers) or _have_blockers_progressed(assessment, blockers)
    restart = not _has_started(assessment) or (progressed and not recent)
    return PassReport(Phase.DELETING, Reason.SHALL_SYNCHRONIZE, text, reason, restart_clock=restart, objects=names)


def _was_recently_reported(assessment: Assessment, ready_reason: str) -> bool:
    """Whether the status says the same and is recent, so that the progress of single dependents is not written."""
    since = assessment.now - (assessment.previous.phase_start or assessment.now)
    same_reason = assessment.previous.condition("Ready").get("reason") == ready_reason
    return same_reason and since < min(MESSAGE_HOLD_TIME, assessment.timeout / 4)


def _has_fewer_blockers(assessment: Assessment, blockers: tuple[OtherObject, ...]) -> bool:
    """Whether one of the objects that the status names is gone."""
    return bool(set(assessment.previous.message.objects) - {other.object_key for other in blockers})


def _have_blockers_progressed(assessment: Assessment, blockers: tuple[OtherObject, ...]) -> bool:
    """Whether a blocker made progress after this phase began. A deep tree may need more than one timeout."""
    starts = [requeue.last_progress(other.status) for other in blockers]
    own_start = assessment.previous.phase_start
    return own_start is not None and any(start is not None and start > own_start for start in starts)


def _report_request_failed(assessment: Assessment, failure: Failure) -> PassReport | RetryLater:
    """Reports a DELETE that was refused or has an unknown result. The next pass reads the resource before a retry."""
    if failure.cause is Cause.BUSY:
        return retry_cloud(failure, 1)
    rule = failures.rule_for(assessment, failure, deleting=True)
    began = assessment.previous.phase_start if _has_started(assessment) else None
    wait, refused_since = failures.plan_retry(assessment, failure, rule, began)
    reason = Reason.SYNCHRONIZING if failure.sent else Reason.SHALL_SYNCHRONIZE
    text = rule.append_advice(f"Delete failed: {failure.text}")
    report = _report(assessment, reason, text, rule.reason, after=min(wait + 0.1, requeue.MAX_WAIT))
    report = report._replace(stalled=rule.stalled, failure=failure, advice=failure.remedies)
    report = report._replace(backoff=wait, refused_since=refused_since, show_retry_time=True)
    if failure.cause in UNREACHABLE_CAUSES:
        report = _or_keep(assessment, report)
    if report.advice and (rule.advice or failure.cause in UNREACHABLE_CAUSES):
        advice = (_advise_on_failure(assessment, failure), *report.advice)
        report = report._replace(message=f"Delete failed: {failure.text}", advice=advice)
    return report


def _report_unreachable(assessment: Assessment, failure: Failure) -> PassReport:
    rule = failures.rule_for(assessment, failure, deleting=True)
    accepted = assessment.previous.delete_accepted and assessment.previous.next_attempt is None
    reason = Reason.SYNCHRONIZING if accepted else Reason.SHALL_SYNCHRONIZE
    text = describe_lookup_failure(assessment, failure, rule._replace(advice=""))
    after = min(requeue.MAX_WAIT, failure.retry_after or requeue.POLL_INTERVAL)
    report = _report(assessment, reason, text, rule.reason, after=after)
    return _or_keep(assessment, report._replace(failure=failure, advice=(_advise_on_failure(assessment, failure),)))
