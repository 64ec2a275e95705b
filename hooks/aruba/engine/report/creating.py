"""Reports on a resource that should exist but is not ready yet."""

from datetime import datetime
from math import ceil

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.lookup.invocation import RUNNING
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.preflight.overwrite_consent import NO_RECORD
from hooks.aruba.engine.observe.shared_advice import advise_take_over, advise_undelete, with_other_name
from hooks.aruba.engine.read.remembered import UNKNOWN_OUTCOME_REASONS
from hooks.aruba.engine.read.secrets import SecretRead
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.report.messages import cloud_reason
from hooks.aruba.engine.report.progress import MESSAGE_HOLD_TIME, PassReport, next_poll
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import RESOURCE_ID, is_copy
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.states import DISABLED, NO_STATE, States
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.reconcile import requeue
from hooks.common.text import MAX_LISTED, list_first
from hooks.common.times import format_time, parse_time
from hooks.common.webhook_api.replies import RetryLater

CREATE_FAILED = "Create failed: "
ADOPTING = ("if-unowned", "always")
"""The adoption policies with which an object asks for an existing resource."""
LOOKUP_NOTICE = "The operator looks for the resource. If there is none, it"
MIN_RULE_POLL = 0.3
AWAITED_SECRET_POLL = 5.0
"""Seconds between two passes of a server that waits for a Secret. Secrets are not watched."""


def report_waiting_for_references(assessment: Assessment) -> PassReport:
    reason = "DependencyFailed" if assessment.references.awaits_failed_object else "WaitingForReferences"
    if assessment.references.rules:
        return _report_awaited_rules(assessment, reason)
    if assessment.references.secret is not None:
        return _report_awaited_secret(assessment.references.secret)
    since = parse_time(assessment.previous.condition(Phase.PENDING).get("lastTransitionTime"))
    recent = since is not None and assessment.now - since < MESSAGE_HOLD_TIME and not assessment.edited
    reported = assessment.previous.message.objects if recent else ()
    message = assessment.references.describe_wait(assessment.references.waits, reported)
    if (renamed := assessment.move.renamed) is not None and not message.objects:
        text = f"Waiting: {'; '.join(assessment.references.waits)}. No action is needed"
        message = Message(text, objects=(renamed.object_key,))
    field = assessment.kind.source
    source = next(iter(assessment.references.for_field(field.name)), None) if field else None
    if source is not None and source.deleting:
        text = f"No copy is created, because {source} is being deleted"
        message = Message(text, advise_undelete(assessment, source), (source.object_key,))
    adopts = assessment.annotated_id or assessment.policies.restoring or assessment.policies.adoption in ADOPTING
    if adopts and source is not None and source.raw is None and assessment.path is None:
        message = message.with_cause(f"{message.cause}. To adopt a copy without its source, set spec.projectReference")
    return PassReport(Phase.PENDING, Reason.SYNCHRONIZED, "", reason).with_message(message)


def _report_awaited_rules(assessment: Assessment, reason: str) -> PassReport:
    """A server does not watch rules, so it polls: soon after a rule has made progress, and then less often."""
    rules = assessment.references.rules
    text = f"Waiting until these rules of the server's groups are in effect: {list_first(list(map(str, rules)))}"
    failed = [rule for rule in rules if rule.phase == Phase.FAILED or rule.stalled]
    advice = tuple(remedies.advise_step(f"See the message of {rule}") for rule in failed[:1])
    last_progress = max(rule.last_transition or rule.meta.creationTimestamp or assessment.now for rule in rules)
    idle = (assessment.now - last_progress).total_seconds()
    after = min(max(MIN_RULE_POLL, idle / 8), requeue.POLL_INTERVAL)
    message = Message(text, advice, tuple(rule.object_key for rule in rules[:MAX_LISTED]))
    return PassReport(Phase.PENDING, Reason.SYNCHRONIZED, "", reason, requeue_after=after).with_message(message)


def _report_awaited_secret(secret: SecretRead) -> PassReport:
    reason = "WaitingForSecret" if secret.is_missing else "SecretUnavailable"
    report = PassReport(Phase.PENDING, Reason.SYNCHRONIZED, "", reason, stalled=not secret.is_missing)
    message = Message(f"Waiting for the user data: {secret.error}", secret.advice)
    return report._replace(requeue_after=AWAITED_SECRET_POLL).with_message(message)


def report_intent(assessment: Assessment, outcome: Outcome) -> PassReport:
    lost_id = assessment.previous.resource_id
    text = f"The resource {lost_id} was deleted in the cloud; the operator creates a new one" if lost_id else "Creating"
    live = assessment.observation.live
    pending_ids = (item.id for item in assessment.pending_replaced)
    begins = assessment.diff.replaced or assessment.move.continues_replacement
    if old := (live.id if live and begins else next(pending_ids, "")):
        text = (
            f"Creating a new resource for the edited spec. The current resource {old} is kept until the new one is "
            "ready"
        )
    return PassReport(Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, "Creating", restart_clock=True, requeue_after=1.0)


def report_created(assessment: Assessment, outcome: Outcome) -> PassReport:
    has_id = isinstance(outcome, Done) and outcome.live is not None and bool(outcome.live.id)
    text = (
        "Created; waiting until the cloud shows it" if has_id else "Sent the create request; looking for the resource"
    )
    return PassReport(
        Phase.CREATING,
        Reason.SYNCHRONIZING,
        RUNNING if assessment.kind.invocation else text,
        "Created" if has_id else "CreateOutcomeUnknown",
        restart_clock=True,
        requeue_after=0.0 if has_id and assessment.kind.states is States.EXISTS else requeue.USUAL_FIRST_POLL,
    )


def report_outcome_unknown(assessment: Assessment) -> PassReport | RetryLater:
    """Reports that an earlier request may have created the resource.

    While another webhook call may still deliver the ID, the reply is 429, because a status without the ID could
    overwrite the status that has it (protocol §6).
    """
    at = assessment.attempt.at or assessment.now
    wait = (requeue.poll_times(at, assessment.now)[1] - assessment.now).total_seconds()
    if assessment.now - at < assessment.settings.hook_timeout:
        return RetryLater(max(1, ceil(wait)), "a create request is under way")
    cause = previous_create_error(assessment) or "An earlier create request may have succeeded"
    text = f"{cause}. {describe_retry(assessment, at)}"
    return PassReport(Phase.CREATING, Reason.SYNCHRONIZING, text, "CreateOutcomeUnknown", requeue_after=max(1.0, wait))


def previous_create_error(assessment: Assessment) -> str:
    """Returns why the result of the last create request is unknown, as the status has it; empty if it does not."""
    was_unknown = assessment.previous.condition("Ready").get("reason") in (*UNKNOWN_OUTCOME_REASONS, "Timeout")
    error = assessment.previous.text_of("lastError")
    return f"{CREATE_FAILED}{error}" if error and was_unknown else ""


def describe_retry(assessment: Assessment, sent_at: datetime) -> str:
    """Says when a create request whose result is unknown is repeated."""
    if assessment.kind.invocation:
        return f"{NO_RECORD}. The operator does not send it again"
    then = "gives up" if assessment.kind.overwrites else "sends another request"
    return f"{LOOKUP_NOTICE} {then} at {format_time(sent_at + assessment.settings.create_window)}"


def report_listing_incomplete() -> PassReport:
    text = (
        "The cloud returned an incomplete list, which does not show whether the resource already exists; "
        f"the operator reads it again within {requeue.POLL_INTERVAL:.0f} seconds"
    )
    delay = requeue.POLL_INTERVAL
    return PassReport(Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, "ListingIncomplete", requeue_after=delay)


def report_adopted(assessment: Assessment, outcome: Outcome) -> PassReport | RetryLater:
    """Reports an adoption, or the rival that prevented it."""
    live, started = assessment.observation.live, assessment.previous.intent_recorded
    assert live is not None, "only a resource that was seen can be adopted"
    phase = Phase.CREATING if started else Phase.PENDING
    if isinstance(outcome, Done) and outcome.rival_yields:
        text = (
            f"{outcome.rival} also claims the resource {live.id}, but is newer and will release it. No action is needed"
        )
        return PassReport(phase, Reason.SYNCHRONIZED, text, "NameTaken", requeue_after=2.0)
    if isinstance(outcome, Done) and outcome.rival:
        text = f"The resource {live.id} belongs to {outcome.rival}, so nothing was changed"
        report = PassReport(Phase.FAILED, Reason.INTENTION_FAILED, text, "AlreadyExists", stalled=True, error=text)
        message = Message(text, _advise_on_rival(assessment, outcome, live))
        return report.with_message(with_other_name(assessment, message))
    if assessment.move.continues_replacement:
        return report_intent(assessment, outcome)
    action = f"Found {live.id} by its name" if assessment.only_observes else f"Adopted {live.id}"
    text = f"{action}; comparing it with the spec"
    reason = Reason.SYNCHRONIZING if started else Reason.SYNCHRONIZED
    return PassReport(phase, reason, text, "Adopted", requeue_after=0.05, restart_clock=True)


def _advise_on_rival(assessment: Assessment, outcome: Done, live: Live) -> tuple[Advice, ...]:
    """Returns how the object can get the resource after all."""
    if isinstance(outcome.rival, Key):
        return (advise_take_over(assessment.subject, outcome.rival),)
    if is_copy(assessment.parent.metadata):  # its own adoption policy was copied too, and is ignored
        return (remedies.RESTORE_NAMESPACE.advise(assessment.namespace_subject),)
    return (remedies.ADOPT_ABANDONED.advise(assessment.subject, id=live.id),)


def report_not_ready(assessment: Assessment) -> PassReport:
    """Reports a resource that is not ready, or a resource with the same name that is being deleted."""
    live = assessment.observation.live
    if live is None:
        by_id = f"The resource {assessment.id_to_adopt[:64]} (annotation {RESOURCE_ID})"
        subject = by_id if assessment.id_to_adopt else "A resource with this name"
        text = f"{subject} is being deleted in the cloud; waiting until it is gone"
        delay = requeue.POLL_INTERVAL
        return PassReport(Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, "NameTaken", requeue_after=delay)
    if assessment.situation.resource is ResourceState.FAILED:
        reason = cloud_reason(assessment)
        cause = f": {reason}" if reason else ""
        text = (
            f"The cloud reports {live.state}{cause}. {_advise_on_failed(assessment, live)}; the operator keeps checking"
        )
        delay = requeue.POLL_INTERVAL
        report = PassReport(Phase.FAILED, Reason.SYNCHRONIZED, text, "CloudFailed", stalled=True, requeue_after=delay)
        return report._replace(advice=_advise_replacement(assessment, live))
    return _report_in_progress(assessment, live)


def _advise_on_failed(assessment: Assessment, live: Live) -> str:
    """Returns the next step for a failed resource. That is a deletion only if nothing that has worked is lost."""
    if live.state.lower() == DISABLED:
        return "Check the account and its billing"
    if assessment.pending_replaced:
        return "Revert or correct the edit, because deleting this object also deletes the replaced resource"
    if assessment.previous.was_active or assessment.origin is not Origin.CREATED:
        return "Repair the resource in the cloud, or ask Aruba's support"
    return "Repair the resource in the cloud, or delete this object"


def _advise_replacement(assessment: Assessment, live: Live) -> tuple[Advice, ...]:
    """Returns how to replace a failed server, if deleting its object deletes it and its manifest creates a new one.

    An open resize has a way back of its own. A disabled server needs a payment, and no replacement.
    """
    if assessment.kind.resize is None or assessment.previous.resize or live.state.lower() == DISABLED:
        return ()
    policies = assessment.policies
    if assessment.origin is Origin.ADOPTED or policies.deletion == "orphan" or policies.protected or policies.observing:
        return ()
    return (remedies.REPLACE_FAILED_SERVER.advise(assessment.subject),)


def _report_in_progress(assessment: Assessment, live: Live) -> PassReport:
    waiting = Phase.WAITING in assessment.previous.conditions  # after a timeout the phase itself is Failed
    phase = Phase.UPDATING if assessment.previous.was_active else (Phase.WAITING if waiting else Phase.PROVISIONING)
    if assessment.situation.resource is ResourceState.UNKNOWN:
        text = f"The cloud reports the unknown state {live.state!r}; the operator keeps checking"
        report = PassReport(phase, Reason.SYNCHRONIZING, text, "UnknownState", ready="Unknown")
        advice = remedies.DECLARE_STATE.advise(kind=assessment.kind)
        return report._replace(requeue_after=requeue.POLL_INTERVAL, advice=(advice,))
    if assessment.situation.resource is ResourceState.DELETING:
        text = "Somebody is deleting the resource in the cloud; waiting for the result"
        return PassReport(phase, Reason.SYNCHRONIZING, text, "BeingDeleted", requeue_after=next_poll(assessment))
    text = f"The cloud reports {live.state or NO_STATE}; waiting until it is ready"
    text = RUNNING if assessment.kind.invocation else text
    return PassReport(phase, Reason.SYNCHRONIZING, text, str(phase), requeue_after=next_poll(assessment))
