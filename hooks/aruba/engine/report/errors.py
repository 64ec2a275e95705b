"""Reports the failures of a resource that should exist, and what a person must correct."""

import re
from datetime import timedelta
from functools import partial

from hooks.aruba.engine.act.attach import ALREADY_APPLIED_CAUSES
from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import PRESENT_STATES
from hooks.aruba.engine.observe.differences.values import desired_values, spec_digest
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.ownership.adoption import NOT_RESTORED
from hooks.aruba.engine.observe.ownership.predecessor import CANNOT_MOVE
from hooks.aruba.engine.observe.preflight.overwrite_consent import NO_CONSENT, may_have_run_violation
from hooks.aruba.engine.observe.shared_advice import advise_undelete
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.read.validation import validation_message
from hooks.aruba.engine.report.conflicts import report_not_ours
from hooks.aruba.engine.report.creating import CREATE_FAILED, describe_retry, previous_create_error, report_not_ready
from hooks.aruba.engine.report.messages import EXPIRED_NOTE, format_value
from hooks.aruba.engine.report.progress import PassReport, next_poll, report_unchanged, retry_cloud
from hooks.aruba.engine.report.refused_members import members_outside_spec
from hooks.aruba.model import published, remedies
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.failure_rules import MINUTE, FailureRule
from hooks.aruba.model.kind import Kind, Rotate
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.aruba.model.reasons import MAY_HAVE_RUN
from hooks.aruba.model.remedies import advise_step
from hooks.aruba.model.volatile_text import seen_at_suffix
from hooks.common.advice import Advice, Message, Tool
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile import requeue
from hooks.common.text import MAX_LISTED, capitalize, list_first
from hooks.common.webhook_api.replies import RetryLater

_NON_SPEC_REASONS = ("ExternallyDeleted", NO_CONSENT, MAY_HAVE_RUN, CANNOT_MOVE, NOT_RESTORED)
_TAGS_ERROR = re.compile(r"\btags?(\[\d+\])?:", re.IGNORECASE)
"""A fault that the cloud reports for the field of the tags."""
_DUPLICATE_ERROR = re.compile(r"\b(already (exist|present|defined)|duplicate)", re.IGNORECASE)


def report_request_failed(assessment: Assessment, failure: Failure) -> PassReport | RetryLater:
    """Reports a create or a change that failed or has an unknown result."""
    if failure.cause is Cause.BUSY:
        return retry_cloud(failure, 1)
    failure, explanation, retry_soon = _explain_refusal(assessment, failure)
    rule = failures.rule_for(assessment, failure, deleting=False)
    if retry_soon:
        rule = rule._replace(max_backoff=MINUTE)
    began = None if assessment.edited else assessment.previous.phase_start  # an edit starts backoff and timeout again
    wait, refused_since = failures.plan_retry(assessment, failure, rule, began)
    creating = not assessment.previous.resource_id
    if creating and failure.cause is Cause.SEMANTIC and _TAGS_ERROR.search(failure.text):
        failure = _explain_tags(assessment, failure)
        rule = rule._replace(advice=failure.advice)
    if advice := explanation or _assumption_advice(assessment, failure) or _rotation_advice(assessment, failure):
        rule = rule._replace(advice=advice)
    elif failure.cause is Cause.SEMANTIC and not failure.advice:
        failure = _explain_foreign_members(assessment.kind, failure, "create" if creating else "update")
        rule = rule._replace(advice=failure.advice or rule.advice)
    text = rule.append_advice(f"{CREATE_FAILED if creating else 'Change failed: '}{failure.text}")
    unknown = creating and failure.sent
    report = partial(
        PassReport, failure=failure, refused_since=refused_since, show_retry_time=True, advice=failure.remedies
    )
    if explanation and not unknown:
        text, report = explanation, partial(report, response=failure.text)
    if failure.cause is Cause.SEMANTIC and not unknown:  # an existing resource stays, so that dependents can continue
        phase, after = Phase.FAILED if creating else Phase.ACTIVE, min(wait, requeue.MAX_WAIT)
        return report(
            phase, Reason.VALIDATION_FAILED, text, rule.reason, stalled=True, requeue_after=after, backoff=wait
        )
    phase = Phase.CREATING if creating else (Phase.UPDATING if assessment.previous.was_active else Phase.WAITING)
    report = partial(report, restart_clock=assessment.edited, requeue_after=min(wait + 0.1, requeue.MAX_WAIT))
    if unknown:
        text = f"{CREATE_FAILED}{failure.text}. {describe_retry(assessment, assessment.now)}"
        return report(phase, Reason.SYNCHRONIZING, text, "CreateOutcomeUnknown", stalled=False, backoff=None)
    return report(phase, Reason.SHALL_SYNCHRONIZE, text, rule.reason, stalled=rule.stalled, backoff=wait)


def _explain_refusal(assessment: Assessment, failure: Failure) -> tuple[Failure, str, bool]:
    """Applies the kind's `refusals`. Returns the reclassified failure, its explanation, and whether to retry soon."""
    if failure.cause is not Cause.SEMANTIC:
        return failure, "", False
    like_create = not assessment.previous.resource_id or assessment.kind.rotation is not None
    for refusal in (item for item in assessment.kind.refusals if like_create or item.also_changes):
        match = re.search(refusal.pattern, failure.text, re.IGNORECASE)
        if match and (advice := refusal.advice(assessment.references.spec)):
            if refusal.temporary or _dependency_is_new(assessment, refusal.temporary_for):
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


def _rotation_advice(assessment: Assessment, failure: Failure) -> str:
    """Explains a 403 to a new password. The cloud also responds in this way if it does not offer the request."""
    is_rotation = bool(assessment.diff.changes) and isinstance(assessment.diff.changes[0].change, Rotate)
    if not is_rotation or not failure.lacks_permission or failures.advise_on_changed_key(assessment, failure):
        return ""
    return "Either the API key lacks a permission, or the cloud does not support this change"


def _explain_foreign_members(kind: Kind, failure: Failure, request: str) -> Failure:
    """Explains a refusal that no edit of the spec can resolve. Returns other failures as they are."""
    members = members_outside_spec(kind, failure.fields)
    if not members:
        return failure
    if request == "create" and _DUPLICATE_ERROR.search(failure.text):
        text = "The cloud already has such a resource, and may have created it itself"
        return failure._replace(advice=text, remedies=(remedies.ADOPT_DUPLICATE.advise(),))
    text = f"The spec has no field for {list_first(list(dict.fromkeys(members)))}"
    return failure._replace(advice=text, remedies=(remedies.OVERRIDE_MEMBER.advise(kind=kind, request=request),))


def _explain_tags(assessment: Assessment, failure: Failure) -> Failure:
    """Explains a refusal of tags: the request has one that the spec does not show."""
    if assessment.parent.spec.get("tags"):
        text = "Correct the spec: the operator adds its owner tag to spec.tags, which counts towards the cloud's limit"
        return failure._replace(advice=text)
    text = "The only tag is the owner tag, which the operator requires"
    return failure._replace(advice=text, remedies=(remedies.ADOPT_UNTAGGED.advise(),))


def report_unreachable(assessment: Assessment, failure: Failure) -> PassReport | RetryLater:
    """Reports a failed lookup. The phase is kept, as is a message that asks a person to correct the spec."""
    if _asks_for_correction(assessment):
        return report_unchanged(assessment, requeue.MAX_WAIT)
    if failure.cause is Cause.THROTTLED and not assessment.previous.phase:
        return retry_cloud(failure, 2)
    rule = failures.rule_for(assessment, failure, deleting=False)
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


def describe_lookup_failure(assessment: Assessment, failure: Failure, rule: FailureRule) -> str:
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
    return PassReport(phase, reason, text, "KubernetesRefused", stalled=True, error=text)


def report_blocked(assessment: Assessment) -> PassReport:
    """Reports what a person must do before the operator can continue."""
    if violations := assessment.all_violations:
        return _report_invalid(assessment, validation_message(violations), violations[0].reason)
    if assessment.diff.wrong_parents:
        error = validation_message(assessment.diff.wrong_parents).cause
        text = f"{error}. Nothing was sent to the cloud. Check the resource there, and the references in the spec"
        return PassReport(Phase.FAILED, Reason.POST_FAILED, text, "PostValidationFailed", stalled=True, error=error)
    if (obstacle := assessment.observation.violation) is not None and obstacle.reason in _NON_SPEC_REASONS:
        text = ". ".join(filter(None, (previous_create_error(assessment), obstacle.text)))
        report = PassReport(Phase.FAILED, Reason.SYNCHRONIZED, text, obstacle.reason, stalled=True)
        if obstacle.reason == "ExternallyDeleted":
            report = report._replace(reason=Reason.FAILED, error=text)
        return report._replace(advice=obstacle.advice)
    if obstacle is not None:
        return _report_invalid(assessment, validation_message((obstacle,)), obstacle.reason)
    conflict = assessment.situation.resource in (ResourceState.AMBIGUOUS, ResourceState.NOT_OURS)
    if conflict and assessment.observation.live is not None:
        return report_not_ours(assessment, assessment.observation.live)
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
    if never_seen and (by_name := assessment.kind.collection.by_name):
        event += f" with the name from spec.{by_name.field}"
    if never_seen:
        cause = "it may still appear"
    elif assessment.kind.source is not None:
        cause = "it would contain the current data instead of the original data"
    elif assessment.kind.stateless:
        cause = "somebody may have deleted it on purpose. A new one uses the same volumes and address"
    else:
        cause = "its data or address would be lost"
    text = f"The resource {assessment.previous.resource_id} {event}"
    text += f". The operator does not create a new one, because {cause}"
    report = PassReport(Phase.FAILED, Reason.FAILED, "", "ExternallyDeleted", stalled=True, error=text)
    return report.with_message(_advise_on_loss(assessment, text))


def _advise_on_loss(assessment: Assessment, text: str) -> Message:
    """A new resource is not advised while the deletion of a referenced object waits only for this object's record."""
    if held := [other for other in assessment.references.objects if other.deleting]:
        text += f". If this object is deleted or gets a new resource, {list_first(list(map(str, held)))} is deleted too"
        return Message(text, tuple(step for other in held[:MAX_LISTED] for step in advise_undelete(assessment, other)))
    was_used = assessment.situation.history is not History.CREATED
    has_copies = any(user.source for user in assessment.catalog.users(assessment.kind))
    restore = _advise_restore(assessment.kind) if was_used and has_copies and assessment.kind.owner else ()
    removal = "delete the object" if assessment.subject.applier.tool is Tool.HAND else "remove its manifest"
    give_up = advise_step(f"If you no longer need it, {removal}")
    return Message(text, (*restore, remedies.RECREATE.advise(assessment.subject), give_up))


def _advise_restore(kind: Kind) -> tuple[Advice, ...]:
    """Returns how to get the data of a lost resource back from a backup."""
    if kind.collection.by_name:  # such a backup can only overwrite an existing resource
        steps = "suspend its BackupSchedule, note the name of a good copy, and create a new resource to restore it into"
        download = advise_step("If its server is lost too, download the copy instead")
        return advise_step(f"If it has a backup, {steps}"), download
    if seeds := [f"spec.{field.name}" for field in kind.references if field.seed]:
        steps = f"create a {kind} with another name, and name the copy in {' or '.join(seeds)}"
        return (advise_step(f"If it has a backup, {steps}"),)
    return (advise_step(f"If it has a backup, download the backup, because it cannot be restored into a new {kind}"),)


def _report_invalid(assessment: Assessment, message: Message, reason: str) -> PassReport:
    """Reports an invalid spec. Only an object without a resource fails, so that users can still refer to the others."""
    if assessment.situation.resource is ResourceState.FAILED:
        return report_not_ready(assessment)
    return _report_invalid_cause(assessment, message.cause, reason)._replace(advice=message.advice)


def _report_invalid_cause(assessment: Assessment, error: str, reason: str) -> PassReport:
    resource = assessment.situation.resource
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
