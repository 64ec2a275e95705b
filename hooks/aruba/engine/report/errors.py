"""Reports the failures of a resource that should exist, and what a person must correct."""

import re
from datetime import timedelta

from hooks.aruba.engine.act.attach import ALREADY_APPLIED_CAUSES
from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import PRESENT_STATES
from hooks.aruba.engine.observe.adoption import NOT_RESTORED
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.overwrite_consent import MAY_HAVE_RUN, NO_CONSENT, may_have_run_violation
from hooks.aruba.engine.observe.ownership import has_other_source, missing_evidence
from hooks.aruba.engine.observe.predecessor import CANNOT_MOVE
from hooks.aruba.engine.observe.values import desired_values, spec_digest
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.read.validation import validation_message
from hooks.aruba.engine.report.creating import CREATE_FAILED, describe_retry, previous_create_error, report_not_ready
from hooks.aruba.engine.report.messages import (
    EXPIRED_NOTE,
    RESTORE_ADVICE,
    format_value,
    move_advice,
    seen_at_suffix,
    source_noun,
)
from hooks.aruba.engine.report.progress import PassReport, next_poll, report_unchanged, retry_cloud
from hooks.aruba.model import published
from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    DELETE_POLICY,
    ON_EXTERNAL_DELETE,
    RESOURCE_ID,
    RESOURCE_NAME,
    CreateMark,
    is_copy,
    is_owner_tag,
)
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile import requeue
from hooks.common.text import MAX_LISTED, capitalize
from hooks.common.webhook_api.replies import RetryLater

_NON_SPEC_REASONS = ("ExternallyDeleted", NO_CONSENT, MAY_HAVE_RUN, CANNOT_MOVE, NOT_RESTORED)
_TAGS_ERROR = re.compile(r"\btags?(\[\d+\])?:", re.IGNORECASE)
"""A fault that the cloud reports for the field of the tags."""


def report_request_failed(assessment: Assessment, failure: Failure) -> PassReport | RetryLater:
    """Reports a create or a change that failed or has an unknown result."""
    if failure.cause is Cause.BUSY:
        return retry_cloud(failure, 1)
    failure, advice, retry_soon = _explain_refusal(assessment, failure)
    rule = failures.rule_for(failure, deleting=False)
    if retry_soon:
        rule = rule._replace(max_backoff=failures.MINUTE)
    began = None if assessment.edited else assessment.previous.phase_start  # an edit starts backoff and timeout again
    wait, refused_since = failures.plan_retry(assessment, failure, rule, began)
    creating = not assessment.previous.resource_id
    if creating and failure.cause is Cause.SEMANTIC and _TAGS_ERROR.search(failure.text):
        rule = rule._replace(advice=_tag_advice(assessment))
    if advice := advice or _assumption_advice(assessment, failure):
        rule = rule._replace(advice=advice)
    text = rule.append_advice(f"{CREATE_FAILED if creating else 'Change failed: '}{failure.text}")
    unknown = creating and failure.sent
    if failure.cause is Cause.SEMANTIC and not unknown:  # an existing resource stays, so that dependents can continue
        return PassReport(
            Phase.FAILED if creating else Phase.ACTIVE,
            Reason.VALIDATION_FAILED,
            text,
            rule.reason,
            stalled=True,
            failure=failure,
            requeue_after=min(wait, requeue.MAX_WAIT),
            backoff=wait,
            refused_since=refused_since,
            show_retry_time=True,
        )
    if unknown:
        text = f"{CREATE_FAILED}{failure.text}. {describe_retry(assessment, assessment.now)}"
    return PassReport(
        Phase.CREATING if creating else (Phase.UPDATING if assessment.previous.was_active else Phase.WAITING),
        Reason.SYNCHRONIZING if unknown else Reason.SHALL_SYNCHRONIZE,
        text,
        "CreateOutcomeUnknown" if unknown else rule.reason,
        stalled=rule.stalled and not unknown,
        failure=failure,
        restart_clock=assessment.edited,
        requeue_after=min(wait + 0.1, requeue.MAX_WAIT),
        backoff=None if unknown else wait,
        refused_since=refused_since,
        show_retry_time=True,
    )


def _explain_refusal(assessment: Assessment, failure: Failure) -> tuple[Failure, str, bool]:
    """Applies the kind's `refusals`. Returns the reclassified failure, the advice, and whether to retry soon."""
    if failure.cause is not Cause.SEMANTIC:
        return failure, "", False
    like_create = not assessment.previous.resource_id or assessment.kind.rotation is not None
    for refusal in (item for item in assessment.kind.refusals if like_create or item.also_changes):
        match = re.search(refusal.pattern, failure.text, re.IGNORECASE)
        if match and (advice := refusal.advice(assessment.references.spec)):
            if refusal.temporary or _dependency_is_new(assessment, refusal.early):
                failure = failure._replace(cause=Cause.NOT_READY)
            return failure, advice, _dependency_is_new(assessment, refusal.retry_for)
    return failure, published.correction_advice(assessment.parent.spec, failure.text) if like_create else "", False


def _dependency_is_new(assessment: Assessment, age: timedelta) -> bool:
    """Whether the source of a copy, or else the owner, has been Active for less than `age`."""
    field = assessment.kind.source or assessment.kind.owner
    since = next((item.active_since for item in assessment.references.for_field(field.name)), None) if field else None
    return since is not None and assessment.now < since + age


def _assumption_advice(assessment: Assessment, failure: Failure) -> str:
    """Explains the refusal of an action that rests on what the operator assumes to be attached."""
    live, name = assessment.observation.live, assessment.diff.changes[0].fields[0] if assessment.diff.changes else ""
    if live is None or name not in live.assumed or failure.cause not in ALREADY_APPLIED_CAUSES:
        return ""
    advice = "if the console shows other values, restore the assumed ones in the console"
    return f"The cloud does not show spec.{name}, so the operator assumes {format_value(live.known[name])}: {advice}"


def _tag_advice(assessment: Assessment) -> str:
    """Explains a refusal of tags: the request has one that the spec does not show."""
    if assessment.parent.spec.get("tags"):
        return "Correct the spec: the operator adds its owner tag to spec.tags, which counts towards the cloud's limit"
    return (
        "The only tag is the owner tag, which the operator requires: create the resource in the cloud, and adopt it "
        f"with a new object that has the annotation {RESOURCE_ID}"
    )


def report_unreachable(assessment: Assessment, failure: Failure) -> PassReport | RetryLater:
    """Reports a failed lookup. The phase is kept, as is a message that asks a person to correct the spec."""
    if _asks_for_correction(assessment):
        return report_unchanged(assessment, requeue.MAX_WAIT)
    if failure.cause is Cause.THROTTLED and not assessment.previous.phase:
        return retry_cloud(failure, 2)
    rule = failures.rule_for(failure, deleting=False)
    phase = current_phase(assessment)
    reason = Reason.SYNCHRONIZED if phase is Phase.ACTIVE else current_reason(assessment, phase)
    text = describe_lookup_failure(assessment, failure, rule)
    after = min(requeue.MAX_WAIT, failure.retry_after or requeue.POLL_INTERVAL)
    if phase is not Phase.ACTIVE:
        may_be_sent = assessment.create_mark in (CreateMark.RECENT, CreateMark.EXPIRED)
        unknown = not assessment.previous.resource_id and may_be_sent
        ready_reason = "CreateOutcomeUnknown" if unknown else rule.reason
        return PassReport(phase, reason, text, ready_reason, failure=failure, requeue_after=after)
    ready = assessment.previous.condition("Ready")
    current = ready.get("status") == "True" and ready.get("observedGeneration") == assessment.parent.metadata.generation
    if current and failure.cause in (Cause.THROTTLED, Cause.TRANSIENT):
        return report_unchanged(assessment, after)
    ready_status = "Unknown" if _was_applied(assessment) else "False"
    return PassReport(phase, reason, text, rule.reason, ready_status, requeue_after=after)


def _asks_for_correction(assessment: Assessment) -> bool:
    """Whether the status asks a person to correct the spec, and nobody has edited it since.

    If no resource exists yet, this is also true after an edit: the condition's generation shows which spec was refused.
    """
    reason = assessment.previous.condition(assessment.previous.phase).get("reason")
    if assessment.previous.phase == Phase.FAILED:
        return reason == Reason.VALIDATION_FAILED
    refused = reason in (Reason.VALIDATION_FAILED, Reason.INTENTION_FAILED)
    return assessment.previous.phase == Phase.ACTIVE and refused and not assessment.edited


def describe_lookup_failure(assessment: Assessment, failure: Failure, rule: failures.FailureRule) -> str:
    """Returns the message of a failed lookup. It includes the time, because it is kept while later lookups fail."""
    text = failure.text if failure.cause is Cause.NOT_VISIBLE else f"cannot read the cloud: {failure.text}"
    retry = f"The operator retries within {failures.describe_duration(rule.max_backoff)}"
    return f"{rule.append_advice(capitalize(text) + seen_at_suffix(assessment.now))}. {retry}"


def _was_applied(assessment: Assessment) -> bool:
    """Whether the cloud matched the present spec at the last lookup."""
    if assessment.references.spec is None or not assessment.previous.applied_spec:
        return not assessment.previous.applied_spec
    desired = desired_values(assessment.kind, assessment.references)
    return spec_digest(assessment.kind, desired) == assessment.previous.applied_spec


def current_phase(assessment: Assessment) -> Phase:
    """Returns the phase in the status; Pending if it has none."""
    return Phase(assessment.previous.phase) if assessment.previous.phase in set(Phase) else Phase.PENDING


def current_reason(assessment: Assessment, phase: Phase) -> Reason:
    """Returns the reason that the phase's condition has already."""
    reason = str(assessment.previous.condition(phase).get("reason") or "")
    if reason in set(Reason):
        return Reason(reason)
    return Reason.SYNCHRONIZING if phase in TIMED else Reason.SYNCHRONIZED


def report_kubernetes_refusal(assessment: Assessment, refusal: KubeFailure) -> PassReport:
    """Reports that the Kubernetes API refused a request that the step needs, so nothing was sent to the cloud."""
    phase = current_phase(assessment)
    text = (
        f"Kubernetes refused a request of the operator: {refusal.text}. Check its RBAC permissions and the admission "
        f"policies. The operator retries within {failures.describe_duration(requeue.MAX_WAIT)}"
    )
    reason = current_reason(assessment, phase)
    delay = requeue.MAX_WAIT
    return PassReport(phase, reason, text, "KubernetesRefused", stalled=True, requeue_after=delay, error=text)


def report_blocked(assessment: Assessment) -> PassReport:
    """Reports what a person must do before the operator can continue."""
    if violations := assessment.all_violations:
        return _report_invalid(assessment, validation_message(violations), violations[0].reason)
    if assessment.diff.wrong_parents:
        error = validation_message(assessment.diff.wrong_parents)
        text = f"{error}. Nothing was sent to the cloud. Check the resource there, and the references in the spec"
        return PassReport(Phase.FAILED, Reason.POST_FAILED, text, "PostValidationFailed", stalled=True, error=error)
    if (obstacle := assessment.observation.violation) is not None and obstacle.reason in _NON_SPEC_REASONS:
        wait, text = requeue.MAX_WAIT, ". ".join(filter(None, (previous_create_error(assessment), obstacle.text)))
        return PassReport(Phase.FAILED, Reason.SYNCHRONIZED, text, obstacle.reason, stalled=True, requeue_after=wait)
    if assessment.observation.violation is not None:
        violation = assessment.observation.violation
        return _report_invalid(assessment, validation_message((violation,)), violation.reason)
    conflict = assessment.situation.resource in (ResourceState.AMBIGUOUS, ResourceState.NOT_OURS)
    if conflict and assessment.observation.live is not None:
        return _report_not_ours(assessment, assessment.observation.live)
    if assessment.situation.history is History.INVALID:
        if assessment.create_mark is CreateMark.RECENT:  # the refused request may have created something
            return report_unchanged(assessment, requeue.POLL_INTERVAL)
        due = assessment.previous.next_attempt
        return report_unchanged(assessment, None if due is None else max(1.0, (due - assessment.now).total_seconds()))
    runs_once = assessment.kind.overwrites or assessment.expiry_violations
    return _report_record_lost(assessment) if runs_once else _report_lost(assessment)


def _report_record_lost(assessment: Assessment) -> PassReport:
    if assessment.previous.was_active or assessment.expiry_violations:
        text = "The operation is complete. The cloud no longer has a record of it, and the operator does not repeat it"
        text = capitalize(EXPIRED_NOTE) if assessment.expiry_violations else text
        after = assessment.settings.listing_age.total_seconds()
        return PassReport(Phase.ACTIVE, Reason.SYNCHRONIZED, text, "Available", ready="True", requeue_after=after)
    text = may_have_run_violation(assessment).text
    return PassReport(Phase.FAILED, Reason.SYNCHRONIZED, text, MAY_HAVE_RUN, stalled=True)


def _report_lost(assessment: Assessment) -> PassReport:
    never_seen = assessment.situation.history is History.CREATED
    event = "was created, but the cloud never showed it" if never_seen else "was deleted in the cloud"
    loss = (
        "its data or address would be lost"
        if assessment.kind.source is None
        else ("it would contain the current data instead of the original data")
    )
    cause = "it may still appear" if never_seen else loss
    scope = " on this object" if assessment.kind.precious else ""
    text = (
        f"The resource {assessment.previous.resource_id} {event}. The operator does not create a new one, because "
        f"{cause}: set the annotation {ON_EXTERNAL_DELETE}: recreate{scope}, or delete the object"
    )
    delay = requeue.MAX_WAIT
    return PassReport(Phase.FAILED, Reason.SYNCHRONIZED, text, "ExternallyDeleted", stalled=True, requeue_after=delay)


def _report_invalid(assessment: Assessment, error: str, reason: str = "IntentionValidationFailed") -> PassReport:
    """Reports an invalid spec. Only an object without a resource fails, so that users can still refer to the others."""
    resource = assessment.situation.resource
    if resource is ResourceState.FAILED:
        return report_not_ready(assessment)
    text = f"{error}. The cloud resource was not changed"
    if resource in PRESENT_STATES and resource is not ResourceState.READY:
        return report_not_ready(assessment)._replace(message=text, ready_reason=reason, ready="False", stalled=True)
    phase = Phase.ACTIVE if resource is ResourceState.READY else _phase_without_resource(assessment)
    if phase in TIMED:
        after = next_poll(assessment)
        return PassReport(phase, current_reason(assessment, phase), text, reason, stalled=True, requeue_after=after)
    if phase is Phase.FAILED:
        text = f"{error}. Nothing was sent to the cloud"
    return PassReport(phase, Reason.INTENTION_FAILED, text, reason, stalled=True, error=error)


def _phase_without_resource(assessment: Assessment) -> Phase:
    """Returns the phase for an invalid spec if no lookup showed the resource. It is kept if the resource may exist."""
    unknown = assessment.situation.resource in (ResourceState.NOT_CHECKED, ResourceState.UNREACHABLE)
    may_exist = assessment.previous.resource_id and (unknown or assessment.history is History.CREATED)
    return Phase(assessment.previous.phase) if may_exist and assessment.previous.phase in set(Phase) else Phase.FAILED


def _report_not_ours(assessment: Assessment, live: Live) -> PassReport:
    """Reports that the resource belongs to another object, or that its ownership is ambiguous."""
    ambiguous = assessment.situation.resource is ResourceState.AMBIGUOUS
    if ambiguous:
        advice = "delete this object" if assessment.kind.collection.by_name else "rename it in the cloud"
        if assessment.kind.collection.cloud_names:
            advice = f"set {DELETE_POLICY}: orphan and create this object again"
        text = f"{describe_ambiguity(assessment, live)}. If not, {advice}"
    elif assessment.previous.resource_id:
        owner = assessment.conflict_owner
        ownership = f"belongs to {owner}" if owner else "has the tag of another object"
        advice = "Delete this object; the resource is kept"
        text = f"The recorded resource {live.id} {ownership}, so the operator does not change it. {advice}"
    else:
        text = _describe_name_conflict(assessment, live)
    reason = "Ambiguous" if ambiguous else "AlreadyExists"
    return PassReport(Phase.FAILED, Reason.INTENTION_FAILED, text, reason, stalled=True, error=text)


def describe_ambiguity(assessment: Assessment, live: Live) -> str:
    """Describes the resources that may be this object's, and the annotation that says which one is."""
    ids = assessment.observation.candidates
    if len(ids) > 1:
        summary = f"Several cloud resources may belong to this object: {', '.join(ids[:MAX_LISTED])}"
        choice = f"If one of them belongs to it, set the annotation {RESOURCE_ID} to that ID"
        return f"{summary}. The operator neither uses nor deletes them. {choice}"
    tagged = assessment.owner_tag in live.tags
    cause = "has this object's tag, but may be a copy" if tagged else "has no owner tag"
    if not (tagged or live.tags) and (missing := missing_evidence(assessment, live)):
        cause += f" (the cloud does not show {', '.join(missing)})"
    if assessment.kind.collection.by_name:
        recorded = live.id == assessment.previous.resource_id  # the annotations that prove its creation are lost
        cause = (
            "is recorded only in the status"
            if recorded
            else ("was not created at the time of this object's create request")
        )
    return (
        f"The resource {live.name!r} with ID {live.id} {cause}, so the operator neither uses nor deletes it. If it "
        f"belongs to this object, set the annotation {RESOURCE_ID}: {live.id}"
    )


def _describe_name_conflict(assessment: Assessment, live: Live) -> str:
    """Describes who has the name. Advice that keeps the resource comes first: another name gives an empty resource."""
    intro = f"{live.name!r} already exists in the cloud with ID {live.id}"
    rename = f"choose another metadata.name, or set the annotation {RESOURCE_NAME}"
    rename = f"change spec.{by_name.field}" if (by_name := assessment.kind.collection.by_name) else rename
    otherwise = f"To create a new, empty resource instead, {rename}"
    if assessment.conflict_owner:
        advice = move_advice(assessment, assessment.conflict_owner)
        return f"{intro} and belongs to {assessment.conflict_owner}. Nothing was changed. {advice}{otherwise}"
    if has_other_source(assessment, live):
        return (
            f"{intro}, but is not known to be a copy of this {source_noun(assessment)}. Nothing was changed. To keep "
            f"that copy, refer to its {source_noun(assessment)}. For a new copy, {rename}"
        )
    if is_copy(assessment.parent.metadata):
        return (
            f"{intro}. Nothing was changed. This manifest was copied from another object. {RESTORE_ADVICE}. {otherwise}"
        )
    adopt, new = f"set {RESOURCE_ID}: {live.id}", f"To create a new, empty resource instead, {rename}"
    if any(map(is_owner_tag, live.tags)):
        return (
            f"{intro} and has the tag of an object outside this cluster. Nothing was changed. {RESTORE_ADVICE}. To "
            f"adopt only this resource, {adopt} and {ADOPTION_POLICY}: always. {new}"
        )
    if assessment.kind.collection.drops_tags:
        cause = "and nothing shows who created it, because the cloud returns no tags for this kind"
        adopt += f", and {DELETE_POLICY}: delete if it is to be deleted with this object"
        return f"{intro}, {cause}. Nothing was changed. To adopt it, {adopt}. {new}"
    return f"{intro} and was not created for this object. Nothing was changed. To adopt it, {adopt}. {new}"
