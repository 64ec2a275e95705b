"""Reports failures of a wanted resource, and what a person must correct."""

from __future__ import annotations

import re
from datetime import timedelta

from hooks.aruba.engine.act.attach import ABOUT_THE_REQUEST
from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import PRESENT
from hooks.aruba.engine.observe.adoption import NOT_RESTORED
from hooks.aruba.engine.observe.consent import MAY_HAVE_RUN, NO_CONSENT, may_have_run
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.predecessor import CANNOT_MOVE
from hooks.aruba.engine.observe.resource_owner import of_another_source
from hooks.aruba.engine.observe.values import desired_values, spec_digest
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.read.validation import validation_message
from hooks.aruba.engine.report.creating import CREATE_FAILED, cause_of_doubt, in_progress, repeated_later
from hooks.aruba.engine.report.progress import Progress, next_poll, retry_cloud, unchanged
from hooks.aruba.engine.report.wording import ENDED, RESTORE_ADVICE, move_advice, seen_at, show_value, source_word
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
from hooks.contract.replies import RetryLater
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import NAMED, sentence
from hooks.runtime import requeue

_NOT_ABOUT_THE_SPEC = ("ExternallyDeleted", NO_CONSENT, MAY_HAVE_RUN, CANNOT_MOVE, NOT_RESTORED)
_ABOUT_TAGS = re.compile(r"\btags?(\[\d+\])?:", re.IGNORECASE)
"""A fault that the cloud reports for the field of the tags."""


def request_failed(ctx: Assessment, failure: Failure) -> Progress | RetryLater:
    """A create or a change failed, or its result is unknown."""
    if failure.cause is Cause.BUSY:
        return retry_cloud(failure, 1)
    failure, advice, retry_soon = _explained(ctx, failure)
    rule = failures.rule_for(failure, deleting=False)
    if retry_soon:
        rule = rule._replace(max_backoff=failures.MINUTE)
    began = None if ctx.edited else ctx.previous.phase_start  # an edit starts backoff and timeout again
    elapsed = (ctx.now - (began or ctx.now)).total_seconds()
    wait = failures.backoff(failure, rule, elapsed, ctx.parent.metadata.uid, flat=True)
    creating = not ctx.previous.resource_id
    if creating and failure.cause is Cause.SEMANTIC and _ABOUT_TAGS.search(failure.text):
        rule = rule._replace(advice=_tag_advice(ctx))
    if advice := advice or _assumption(ctx, failure):
        rule = rule._replace(advice=advice)
    text = rule.after(f"{CREATE_FAILED if creating else 'Change failed: '}{failure.text}")
    unknown = creating and failure.sent
    if failure.cause is Cause.SEMANTIC and not unknown:  # an existing resource stays, so that dependents can continue
        return Progress(
            Phase.FAILED if creating else Phase.ACTIVE,
            Reason.VALIDATION_FAILED,
            text,
            rule.reason,
            stalled=True,
            failure=failure,
            requeue_after=min(wait, requeue.MAX_WAIT),
            backoff=wait,
            says_retry=True,
        )
    if unknown:
        text = f"{CREATE_FAILED}{failure.text}. {repeated_later(ctx, ctx.now)}"
    return Progress(
        Phase.CREATING if creating else (Phase.UPDATING if ctx.previous.was_active else Phase.WAITING),
        Reason.SYNCHRONIZING if unknown else Reason.SHALL_SYNCHRONIZE,
        text,
        "CreateOutcomeUnknown" if unknown else rule.reason,
        stalled=rule.stalled and not unknown,
        failure=failure,
        restart_clock=ctx.edited,
        requeue_after=min(wait + 0.1, requeue.MAX_WAIT),
        backoff=None if unknown else wait,
        says_retry=True,
    )


def _explained(ctx: Assessment, failure: Failure) -> tuple[Failure, str, bool]:
    """Returns a refused request with the class and the advice that the kind knows, and whether to repeat it soon."""
    if failure.cause is not Cause.SEMANTIC:
        return failure, "", False
    like_create = not ctx.previous.resource_id or ctx.kind.rotation is not None
    for refusal in (one for one in ctx.kind.refusals if like_create or one.also_changes):
        if re.search(refusal.pattern, failure.text, re.IGNORECASE) and (advice := refusal.advice(ctx.references.spec)):
            if refusal.temporary or _dependency_is_new(ctx, refusal.early):
                failure = failure._replace(cause=Cause.NOT_READY)
            return failure, advice, _dependency_is_new(ctx, refusal.retry_for)
    return failure, published.advice(ctx.parent.spec, failure.text) if like_create else "", False


def _dependency_is_new(ctx: Assessment, age: timedelta) -> bool:
    """Whether the source of a copy, or else the owner, has been Active for less than `age`."""
    needed = ctx.kind.source or ctx.kind.owner
    since = next((one.active_since for one in ctx.references.of(needed.name)), None) if needed else None
    return since is not None and ctx.now < since + age


def _assumption(ctx: Assessment, failure: Failure) -> str:
    """Explains the refusal of an action that rests on what the operator assumes to be attached."""
    live, name = ctx.observation.live, ctx.diff.changes[0].fields[0] if ctx.diff.changes else ""
    if live is None or name not in live.assumed or failure.cause not in ABOUT_THE_REQUEST:
        return ""
    return (
        f"The cloud does not show spec.{name}, so the operator assumes {show_value(live.known[name])}: "
        "if the console shows others, restore these there"
    )


def _tag_advice(ctx: Assessment) -> str:
    """Explains a refusal of tags: the request has one that the spec does not show."""
    if ctx.parent.spec.get("tags"):
        return "Correct the spec: the operator adds its owner tag to spec.tags, which counts towards the cloud's limit"
    return (
        "The only tag is the owner tag, without which the operator creates nothing: create the resource in the cloud, "
        f"and adopt it with a new object that has the annotation {RESOURCE_ID}"
    )


def cloud_unreachable(ctx: Assessment, failure: Failure) -> Progress | RetryLater:
    """A lookup failed. The phase stays, and so does a message that asks a person to correct the spec."""
    if _asks_for_correction(ctx):
        return unchanged(ctx, requeue.MAX_WAIT)
    if failure.cause is Cause.THROTTLED and not ctx.previous.phase:
        return retry_cloud(failure, 2)
    rule = failures.rule_for(failure, deleting=False)
    phase = current_phase(ctx)
    reason = Reason.SYNCHRONIZED if phase is Phase.ACTIVE else current_reason(ctx, phase)
    text = lookup_failed(ctx, failure, rule)
    after = min(requeue.MAX_WAIT, failure.retry_after or requeue.POLL_INTERVAL)
    if phase is not Phase.ACTIVE:
        unknown = not ctx.previous.resource_id and ctx.mark in (CreateMark.RECENT, CreateMark.EXPIRED)
        ready_reason = "CreateOutcomeUnknown" if unknown else rule.reason
        return Progress(phase, reason, text, ready_reason, failure=failure, requeue_after=after)
    ready = ctx.previous.condition("Ready")
    fulfilled = ready.get("status") == "True" and ready.get("observedGeneration") == ctx.parent.metadata.generation
    if fulfilled and failure.cause in (Cause.THROTTLED, Cause.TRANSIENT):
        return unchanged(ctx, after)
    return Progress(phase, reason, text, rule.reason, "Unknown" if _was_applied(ctx) else "False", requeue_after=after)


def _asks_for_correction(ctx: Assessment) -> bool:
    """Whether the status asks a person to correct the spec, and nobody has edited it since.

    Before a creation, the status of a refused spec stays also after an edit: its generation tells the two apart.
    """
    reason = ctx.previous.condition(ctx.previous.phase).get("reason")
    if ctx.previous.phase == Phase.FAILED:
        return reason == Reason.VALIDATION_FAILED
    refused = reason in (Reason.VALIDATION_FAILED, Reason.INTENTION_FAILED)
    return ctx.previous.phase == Phase.ACTIVE and refused and not ctx.edited


def lookup_failed(ctx: Assessment, failure: Failure, rule: failures.FailureRule) -> str:
    """Returns the message of a failed lookup. It stays while later lookups fail too, so it has its time."""
    text = failure.text if failure.cause is Cause.BLIND else f"cannot read the cloud: {failure.text}"
    retry = f"The operator retries within {failures.in_words(rule.max_backoff)}"
    return f"{rule.after(sentence(text) + seen_at(ctx.now))}. {retry}"


def _was_applied(ctx: Assessment) -> bool:
    """Whether the cloud matched the present spec at the last lookup."""
    if ctx.references.spec is None or not ctx.previous.applied_spec:
        return not ctx.previous.applied_spec
    return spec_digest(ctx.kind, desired_values(ctx.kind, ctx.references)) == ctx.previous.applied_spec


def current_phase(ctx: Assessment) -> Phase:
    """Returns the phase in the status; Pending if it has none."""
    return Phase(ctx.previous.phase) if ctx.previous.phase in set(Phase) else Phase.PENDING


def current_reason(ctx: Assessment, phase: Phase) -> Reason:
    """Returns the reason that the phase's condition has already."""
    reason = str(ctx.previous.condition(phase).get("reason") or "")
    if reason in set(Reason):
        return Reason(reason)
    return Reason.SYNCHRONIZING if phase in TIMED else Reason.SYNCHRONIZED


def refused_by_kubernetes(ctx: Assessment, refusal: KubeFailure) -> Progress:
    """The Kubernetes API refuses a read or write that the step needs, so nothing was sent to the cloud."""
    phase = current_phase(ctx)
    text = (
        f"Kubernetes refused a request of the operator: {refusal.text}. Check its RBAC rights and admission policies. "
        f"The operator retries within {failures.in_words(requeue.MAX_WAIT)}"
    )
    reason = current_reason(ctx, phase)
    return Progress(phase, reason, text, "KubernetesRefused", stalled=True, requeue_after=requeue.MAX_WAIT, error=text)


def blocked(ctx: Assessment) -> Progress:
    """A person must act first."""
    if ctx.all_violations:
        return _invalid(ctx, validation_message(ctx.all_violations), ctx.all_violations[0].reason)
    if ctx.diff.wrong_parents:
        error = validation_message(ctx.diff.wrong_parents)
        text = f"{error}. Nothing was sent to the cloud. Check the resource there, and the references in the spec"
        return Progress(Phase.FAILED, Reason.POST_FAILED, text, "PostValidationFailed", stalled=True, error=error)
    if (lost := ctx.observation.violation) is not None and lost.reason in _NOT_ABOUT_THE_SPEC:
        wait, text = requeue.MAX_WAIT, ". ".join(filter(None, (cause_of_doubt(ctx), lost.text)))
        return Progress(Phase.FAILED, Reason.SYNCHRONIZED, text, lost.reason, stalled=True, requeue_after=wait)
    if ctx.observation.violation is not None:
        return _invalid(ctx, validation_message((ctx.observation.violation,)), ctx.observation.violation.reason)
    if ctx.situation.resource in (ResourceState.AMBIGUOUS, ResourceState.NOT_OURS) and ctx.observation.live is not None:
        return _not_ours(ctx, ctx.observation.live)
    if ctx.situation.history is History.INVALID:
        if ctx.mark is CreateMark.RECENT:  # the refused request may have created something
            return unchanged(ctx, requeue.POLL_INTERVAL)
        due = ctx.previous.next_attempt
        return unchanged(ctx, None if due is None else max(1.0, (due - ctx.now).total_seconds()))
    return _record_lost(ctx) if ctx.kind.overwrites or ctx.ended else _lost(ctx)


def _record_lost(ctx: Assessment) -> Progress:
    if ctx.previous.was_active or ctx.ended:
        text = "It is complete. The cloud no longer has its record, and the operator does not repeat it"
        text = sentence(ENDED) if ctx.ended else text
        after = ctx.settings.listing_age.total_seconds()
        return Progress(Phase.ACTIVE, Reason.SYNCHRONIZED, text, "Available", ready="True", requeue_after=after)
    return Progress(Phase.FAILED, Reason.SYNCHRONIZED, may_have_run(ctx).text, MAY_HAVE_RUN, stalled=True)


def _lost(ctx: Assessment) -> Progress:
    never_seen = ctx.situation.history is History.CREATED
    what = "was created, but the cloud never showed it" if never_seen else "was deleted in the cloud"
    loss = "its data or address would be lost" if ctx.kind.source is None else "it would have today's data"
    why = "it may still appear" if never_seen else loss
    where = " on this object" if ctx.kind.precious else ""
    text = (
        f"The resource {ctx.previous.resource_id} {what}. The operator does not create a new one, because {why}: set "
        f"the annotation {ON_EXTERNAL_DELETE}: recreate{where}, or delete the object"
    )
    return Progress(
        Phase.FAILED, Reason.SYNCHRONIZED, text, "ExternallyDeleted", stalled=True, requeue_after=requeue.MAX_WAIT
    )


def _invalid(ctx: Assessment, error: str, reason: str = "IntentionValidationFailed") -> Progress:
    """The spec is invalid. Only an object without a resource fails: dependents can continue to use a resource."""
    resource = ctx.situation.resource
    if resource is ResourceState.FAILED:
        return in_progress(ctx)
    way_out = "Correct it; the operator then continues"
    text = f"{error}. The cloud resource was not changed. {way_out}"
    if resource in PRESENT and resource is not ResourceState.READY:
        return in_progress(ctx)._replace(message=text, ready_reason=reason, ready="False", stalled=True)
    phase = Phase.ACTIVE if resource is ResourceState.READY else _phase_unseen(ctx)
    if phase in TIMED:
        after = next_poll(ctx)
        return Progress(phase, current_reason(ctx, phase), text, reason, stalled=True, requeue_after=after)
    if phase is Phase.FAILED:
        text = f"{error}. Nothing was sent to the cloud. {way_out}"
    return Progress(phase, Reason.INTENTION_FAILED, text, reason, stalled=True, error=error)


def _phase_unseen(ctx: Assessment) -> Phase:
    """Returns the phase for an invalid spec if no lookup showed the resource: it stays while the resource may exist."""
    unknown = ctx.situation.resource in (ResourceState.NOT_CHECKED, ResourceState.UNREACHABLE)
    may_exist = ctx.previous.resource_id and (unknown or ctx.history is History.CREATED)
    return Phase(ctx.previous.phase) if may_exist and ctx.previous.phase in set(Phase) else Phase.FAILED


def _not_ours(ctx: Assessment, live: Live) -> Progress:
    """The resource belongs to another object, or several resources qualify."""
    ambiguous = ctx.situation.resource is ResourceState.AMBIGUOUS
    if ambiguous:
        other = "delete this object" if ctx.kind.collection.by_name else "rename it in the cloud"
        other = f"set {DELETE_POLICY}: orphan and create this object anew" if ctx.kind.collection.cloud_names else other
        text = f"{which_resource(ctx, live)}. If not, {other}"
    elif ctx.previous.resource_id:
        whose = f"belongs to {ctx.owner}" if ctx.owner else "has the tag of another object"
        text = (
            f"The recorded resource {live.id} {whose}, so the operator does not change it. "
            "Delete this object, which keeps the resource"
        )
    else:
        text = _already_exists(ctx, live)
    reason = "Ambiguous" if ambiguous else "AlreadyExists"
    return Progress(Phase.FAILED, Reason.INTENTION_FAILED, text, reason, stalled=True, error=text)


def which_resource(ctx: Assessment, live: Live) -> str:
    """Describes the resources that may be this object's, and the annotation that says which one is."""
    ids = ctx.observation.candidates
    if len(ids) > 1:
        what = f"Several cloud resources may be this object's: {', '.join(ids[:NAMED])}"
        choice = f"If one of them is this object's, set the annotation {RESOURCE_ID} to its ID"
        return f"{what}. The operator neither uses nor deletes them. {choice}"
    tagged = ctx.owner_tag in live.tags
    why = "has this object's tag, but may be a copy" if tagged else "has no tag that proves whose it is"
    if ctx.kind.collection.by_name:
        recorded = live.id == ctx.previous.resource_id  # the annotations that prove its creation are lost
        why = "is named only by the status" if recorded else "was not made when this object made its own"
    return (
        f"The resource {live.name!r} with ID {live.id} {why}, so the operator neither uses nor deletes it. "
        f"If it is this object's, set the annotation {RESOURCE_ID}: {live.id}"
    )


def _already_exists(ctx: Assessment, live: Live) -> str:
    """Says who has the name. The way that keeps the resource comes first, because another name makes an empty one."""
    exists = f"{live.name!r} already exists in the cloud with ID {live.id}"
    rename = f"choose another metadata.name, or set the annotation {RESOURCE_NAME}"
    rename = f"change spec.{by_name.field}" if (by_name := ctx.kind.collection.by_name) else rename
    otherwise = f"Only for a new, empty resource, {rename}"
    if ctx.owner:
        return f"{exists} and belongs to {ctx.owner}. Nothing was changed. {move_advice(ctx, ctx.owner)}{otherwise}"
    if of_another_source(ctx, live):
        return (
            f"{exists}, but is not known to be a copy of this {source_word(ctx)}. Nothing was changed. To keep "
            f"that copy, refer to its {source_word(ctx)}. For a new copy, {rename}"
        )
    if is_copy(ctx.parent.metadata):
        return f"{exists}. Nothing was changed. This manifest comes from another object. {RESTORE_ADVICE}. {otherwise}"
    adopt, new = f"set {RESOURCE_ID}: {live.id}", f"only for a new, empty resource, {rename}"
    if any(map(is_owner_tag, live.tags)):
        return (
            f"{exists} and has the tag of an object outside this cluster. Nothing was changed. {RESTORE_ADVICE}. "
            f"To adopt only this resource, {adopt} and {ADOPTION_POLICY}: always; {new}"
        )
    return f"{exists} and was not created for this object. Nothing was changed. To adopt it, {adopt}; {new}"
