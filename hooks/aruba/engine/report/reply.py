"""Builds the webhook's reply from the step and its outcome."""

from datetime import datetime
from types import MappingProxyType

from hooks.aruba.engine.act.connection_secret import WAITING, SecretState
from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import ReferenceState, Step
from hooks.aruba.engine.observe.deletion.dependents import DependentState
from hooks.aruba.engine.observe.differences.rotation import secret_error
from hooks.aruba.engine.observe.lookup.freshness import fresh_since_by_id
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read import failed_reads
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.remembered import read_remembered
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.report.changes import (
    report_deleting_replaced,
    report_lost_with_reference,
    report_up_to_date,
    report_updating,
    report_without_effect,
    with_replacement_note,
)
from hooks.aruba.engine.report.conditions import resumed_status, suspended_status, with_remembered
from hooks.aruba.engine.report.creating import (
    report_adopted,
    report_created,
    report_intent,
    report_listing_incomplete,
    report_not_ready,
    report_outcome_unknown,
    report_waiting_for_references,
)
from hooks.aruba.engine.report.deleting import report_deleting, report_hand_back, with_revert_warning
from hooks.aruba.engine.report.errors import (
    report_blocked,
    report_kubernetes_refusal,
    report_request_failed,
    report_unreachable,
)
from hooks.aruba.engine.report.hand_over import report_moved
from hooks.aruba.engine.report.progress import (
    PassReport,
    has_progressed,
    next_attempt,
    report_unchanged,
    with_wait_limit,
)
from hooks.aruba.engine.report.resizing import report_resize, with_resize_note
from hooks.aruba.engine.report.status import compose_status, keep_failure_message
from hooks.aruba.engine.report.suspended import report_dry_run, report_suspended
from hooks.aruba.model.annotations import CreateMark, reconcile_at
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.common.advice import Message
from hooks.common.advice.message import MAX_MESSAGE_LENGTH
from hooks.common.advice.responses import with_quote
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.common.reconcile.requeue import MAX_WAIT, USUAL_FIRST_POLL, retry_kubernetes
from hooks.common.text import capitalize, one_line
from hooks.common.times import format_duration
from hooks.common.webhook_api.replies import FinalizeReply, Reply, RetryLater, SyncReply

SECRET_POLL_INTERVAL = 20.0
"""Seconds between two reads of a password, of user data or of a connection Secret. Secrets are not watched."""
MAX_DETAIL_LENGTH = 160
"""Characters of the cloud's text that may precede the next step."""
METADATA_PATCHED = RetryLater(30, "the ownership metadata was updated; the next pass continues")
_BLOCKING_STATES = (DependentState.PROTECTED, DependentState.IN_USE)
"""States in which a deletion has no timeout: a policy forbids it, or another object uses the resource."""
_REPEATABLE_STEPS = (Step.WAIT, Step.BLOCKED, Step.DRY_RUN, Step.DELETE_CHILDREN)
"""Steps that the next pass decides again, whether or not the status records them."""
_PASSIVE_STEP_REPORTERS = MappingProxyType(
    {
        Step.HAND_OVER: report_moved,
        Step.HAND_BACK: report_hand_back,
        Step.SUSPEND: report_suspended,
        Step.DRY_RUN: report_dry_run,
    }
)


def build_reply(
    step: Step, assessment: Assessment, outcome: Outcome, ended: datetime, secret: SecretState | None = None
) -> Reply:
    """Returns the new status, or a 429 that leaves the status alone and asks for another call.

    `ended` is the time at which the step was carried out.
    """
    result = _report_step(step, assessment, outcome)
    if isinstance(result, RetryLater):
        return result
    result = _with_short_detail(result)
    result = with_replacement_note(assessment, with_resize_note(assessment, result))
    result = _with_retry_time(with_secret_readiness(result, secret), ended)
    result = with_wait_limit(assessment, _apply_timeout(step, assessment, with_revert_warning(assessment, result)))
    result = _sanitize_messages(_with_invalid_policies(assessment, result))
    status = with_connection_status(_build_status(step, assessment, outcome, result, ended), secret)
    status = with_remembered(assessment, result, status, ended)
    stored, failure = assessment.previous.raw, assessment.observation.failure
    if failure is None:
        status = _with_handled_request(step, assessment, status)
        if assessment.observation.state is not ResourceState.NOT_CHECKED:
            status = failed_reads.after_successful_read(stored, status, ended)
    elif result.unchanged_status is None:
        status = keep_failure_message(status, stored, ended)
        status, needs_confirmation = failed_reads.after_failed_read(
            stored,
            status,
            ended,
            is_urgent=_must_report_failed_read(step, assessment, outcome, status),
            fresh_since=fresh_since_by_id(assessment),
        )
        if needs_confirmation and not failure.retry_after:
            result = result._replace(requeue_after=failed_reads.CONFIRMATION_INTERVAL)
    handed_over = step is Step.HAND_OVER and isinstance(outcome, Done) and outcome.gone
    released = handed_over or (step is Step.RELEASE and not isinstance(outcome, KubeFailure))
    after = 0.0 if released else round(max(0.05, _requeue_after(assessment, result)), 3)
    if assessment.goal is Goal.KEEP:
        return SyncReply(status=status, resyncAfterSeconds=after)
    return FinalizeReply(status=status, resyncAfterSeconds=after, finalized=released)


def _with_handled_request(step: Step, assessment: Assessment, status: Raw) -> Raw:
    """Records that this pass has handled a new value of reconcile-at or of the Secret."""
    if not assessment.reconcile_requested or step is Step.SUSPEND or assessment.listing_wait:
        return status
    secret_version = assessment.secret.fingerprint.version
    handled = {"lastHandledReconcileAt": reconcile_at(assessment.parent.metadata), "seenSecret": secret_version}
    return status | {name: value for name, value in handled.items() if value}


def _must_report_failed_read(step: Step, assessment: Assessment, outcome: Outcome, status: Raw) -> bool:
    """Whether the status of a pass with a failed lookup cannot wait for another replica's attempt.

    That is so if a person waits for a response, if the status records a step or a fact that protects data, and if
    it shows a failure already. None of these cases repeats once another replica has read the cloud.
    """
    previous = assessment.previous
    is_new = not previous.resource_id and failed_reads.UNREADABLE not in previous.conditions
    if is_new or assessment.edited or assessment.reconcile_requested:
        return True
    has_acted = step not in _REPEATABLE_STEPS and not isinstance(outcome, KubeFailure)
    if has_acted or read_remembered(status) != previous.remembered:
        return True
    return bool(previous.text_of("readFailure"))


def _requeue_after(assessment: Assessment, report: PassReport) -> float:
    """Returns the seconds until the next pass; no later than a listing can check a refused create."""
    wait = MAX_WAIT if report.requeue_after is None else report.requeue_after
    follows_user_data = assessment.diff.user_data_changed is not None or assessment.diff.user_data_error
    if assessment.kind.rotation or "connectionSecret" in assessment.parent.spec or follows_user_data:
        wait = min(wait, SECRET_POLL_INTERVAL)
    if recheck_at := assessment.observation.health.recheck_at:
        wait = min(wait, (recheck_at - assessment.now).total_seconds())
    return min(wait, assessment.listing_wait or wait)


def _report_step(step: Step, assessment: Assessment, outcome: Outcome) -> PassReport | RetryLater:
    if isinstance(outcome, Stale):
        return RetryLater(1, outcome.text)
    if isinstance(outcome, KubeFailure):
        if outcome.permanent:
            return report_kubernetes_refusal(assessment, outcome)
        return retry_kubernetes(assessment.parent, outcome, assessment.now)
    if step in _PASSIVE_STEP_REPORTERS:
        return _PASSIVE_STEP_REPORTERS[step](assessment)
    if step is Step.RESTORE_MARK:
        return RetryLater(2, "the annotation create-pending was lost: an earlier create request may still succeed")
    if step is Step.WAIT and _is_job_just_started(assessment):
        return report_unchanged(assessment)
    reporter = _report_not_deleting if assessment.goal is Goal.KEEP else report_deleting
    return reporter(step, assessment, outcome)


def _is_job_just_started(assessment: Assessment) -> bool:
    """Whether an early lookup found the requested job running. The status already says that the cloud has it."""
    running = ResourceState.IN_PROGRESS if assessment.goal is Goal.KEEP else ResourceState.DELETING
    early = (assessment.now - (assessment.previous.phase_start or assessment.now)).total_seconds() < USUAL_FIRST_POLL
    reported = bool(assessment.previous.text_of("resourceID")) and not assessment.edited
    is_running = assessment.situation.resource is running
    return early and reported and assessment.first_poll_delay < USUAL_FIRST_POLL and is_running


def _build_status(step: Step, assessment: Assessment, outcome: Outcome, report: PassReport, ended: datetime) -> Raw:
    if step is Step.SUSPEND and assessment.goal is Goal.KEEP and assessment.previous.phase:
        return suspended_status(assessment, report, ended)
    if report.unchanged_status is not None:
        return resumed_status(assessment, dict(report.unchanged_status), ended)
    return compose_status(step, assessment, outcome, report, ended)


def _report_not_deleting(step: Step, assessment: Assessment, outcome: Outcome) -> PassReport | RetryLater:
    """Reports on an object whose resource should exist."""
    if report := report_resize(step, assessment, outcome):
        return report
    if isinstance(outcome, Failure):
        return report_request_failed(assessment, outcome)
    if step is Step.CLAIM and assessment.previous.phase == Phase.ACTIVE:
        return METADATA_PATCHED
    if step in (Step.CLAIM, Step.WAIT):
        return _report_waiting(assessment)
    if step is Step.BLOCKED:
        return report_blocked(assessment)
    reports = {
        Step.RECORD_INTENT: report_intent,
        Step.CREATE: report_created,
        Step.ADOPT: report_adopted,
        Step.UPDATE: report_updating,
        Step.DELETE_REPLACED: report_deleting_replaced,
        Step.DONE: report_up_to_date,
    }
    return reports[step](assessment, outcome)


def _report_waiting(assessment: Assessment) -> PassReport | RetryLater:
    """Reports what the object waits for."""
    state, observation = assessment.situation, assessment.observation
    sent = state.mark in (CreateMark.RECENT, CreateMark.EXPIRED)
    if observation.failure is not None:
        return report_unreachable(assessment, observation.failure)
    not_ready = (ResourceState.IN_PROGRESS, ResourceState.UNKNOWN, ResourceState.DELETING, ResourceState.FAILED)
    if state.resource in not_ready:
        return report_not_ready(assessment)
    if state.history in (History.NEW, History.INTENT_RECORDED):
        if state.references is ReferenceState.WAITING and (state.resource is ResourceState.GONE or not sent):
            return report_waiting_for_references(assessment)
        if sent:
            return report_outcome_unknown(assessment)
        if state.resource is ResourceState.NOT_FOUND:
            return report_listing_incomplete()
    if state.references is ReferenceState.INVALID or state.history is History.INVALID:
        return report_blocked(assessment)
    if not assessment.previous.phase:
        return PassReport(Phase.PENDING, Reason.SYNCHRONIZED, "Waiting for the next pass", "Pending", requeue_after=1.0)
    return report_lost_with_reference(assessment) or report_without_effect(assessment) or report_unchanged(assessment)


def _with_short_detail(report: PassReport) -> PassReport:
    """Shortens a long text of the cloud, such as a gateway's page, so that it does not displace the next step."""
    detail = report.failure.detail if report.failure else ""
    start, end = report.message.find(detail[:MAX_DETAIL_LENGTH]), report.message.rfind(" (HTTP ")
    if len(detail) <= MAX_DETAIL_LENGTH or not 0 <= start < end:
        return report
    message = report.message[:start] + one_line(detail, MAX_DETAIL_LENGTH) + report.message[end:]
    return report._replace(message=message, response=detail)


def _with_retry_time(report: PassReport, ended: datetime) -> PassReport:
    """Adds to the message when the request is repeated."""
    if not report.show_retry_time or report.backoff is None:
        return report
    return report._replace(message=f"{report.message}. The operator retries at {next_attempt(report, ended)}")


def _with_invalid_policies(assessment: Assessment, report: PassReport) -> PassReport:
    """Adds the policies that have an invalid value to the message."""
    if not assessment.policies.invalid:
        return report
    text = "; ".join(text for _, text in assessment.policies.invalid)
    return report._replace(message=f"{report.message}; {text}" if report.message else capitalize(text))


def _sanitize_messages(report: PassReport) -> PassReport:
    """Reduces messages to one line, because texts of the cloud and of users may have line breaks or escapes."""
    if not (report.message or report.error):
        return report
    message = report.full_message.with_cause(with_quote(report.message, report.response))
    return report.with_message(message.fitted())._replace(error=one_line(report.error, MAX_MESSAGE_LENGTH))


def _apply_timeout(step: Step, assessment: Assessment, report: PassReport) -> PassReport:
    """Reports Failed for a phase that made no progress within the timeout; the operator continues (protocol §12.2).

    There is no timeout for a deletion that waits for a person, or for a create that waits for its Secret.
    """
    start = assessment.previous.phase_start
    phase = report.phase if report.unchanged_status is None else assessment.previous.phase
    blocked = step in _PASSIVE_STEP_REPORTERS or assessment.situation.dependents in _BLOCKING_STATES
    blocked = blocked or assessment.situation.resource is ResourceState.AMBIGUOUS
    keeps = assessment.goal is Goal.KEEP
    waits_for_person = (not assessment.previous.resource_id and secret_error(assessment)) if keeps else blocked
    if phase not in TIMED or report.restart_clock or waits_for_person or has_progressed(assessment) or start is None:
        return report
    if assessment.now - start <= assessment.timeout:
        return report
    timeout = format_duration(assessment.timeout)
    report = report if report.message else report.with_message(assessment.previous.message)
    was_stalled = assessment.previous.condition("Stalled").get("status") == "True"
    return report._replace(
        phase=Phase.FAILED,
        reason=Reason.FAILED,
        message=f"{phase} took longer than {timeout} without progress. {report.message}".strip(),
        ready_reason="Timeout",
        ready="False",
        stalled=report.stalled if report.unchanged_status is None else was_stalled,
        unchanged_status=None,
        failure=None,
        error=f"{phase} Failed - phase timeout exceeded ({timeout})",
    )


def with_secret_readiness(report: PassReport, secret: SecretState | None) -> PassReport:
    """Makes `Ready` depend on the Secret. A problem of the resource itself takes precedence."""
    if secret is None or not secret.text or report.ready != "True":
        return report
    if not secret.reason:
        text = capitalize("; ".join(filter(None, (report.message, secret.text))))
        return report._replace(message=text, advice=(*report.advice, *secret.advice))
    stalled = secret.reason != WAITING
    report = report.with_message(Message(capitalize(secret.text), secret.advice))
    return report._replace(ready_reason=secret.reason, ready="False", stalled=stalled)


def with_connection_status(status: Raw, secret: SecretState | None) -> Raw:
    if secret is None:
        return status
    others = {name: value for name, value in status.items() if name != "connection"}
    record = secret.written.model_dump(mode="json", exclude_none=True)
    return others | {"connection": record} if secret.written.names else others
