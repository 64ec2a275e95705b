"""Reports a resource that belongs to somebody else, or whose ownership is ambiguous."""

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.ownership.owners import has_other_source, missing_evidence
from hooks.aruba.engine.observe.shared_advice import advise_take_over, with_other_name
from hooks.aruba.engine.report.progress import PassReport
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import is_copy, is_owner_tag
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import Phase, Reason
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.text import MAX_LISTED


def report_not_ours(assessment: Assessment, live: Live) -> PassReport:
    """Reports that the object may not use the resource that it has found."""
    ambiguous, collection = assessment.situation.resource is ResourceState.AMBIGUOUS, assessment.kind.collection
    if ambiguous:
        message = describe_ambiguity(assessment, live)
        if collection.cloud_names:
            keep = remedies.KEEP_WHEN_DELETED.advise(assessment.subject)
            start_again = "To get a new resource, delete this object without its resource, and create it again"
            message = message.with_advice(remedies.advise_step(start_again), keep)
        else:
            step = "delete this object" if collection.by_name else "rename it in the cloud"
            message = message.with_advice(remedies.advise_step(f"If it is somebody else's, {step}"))
    elif assessment.previous.resource_id:
        owner = assessment.conflict_owner
        ownership = f"belongs to {owner}" if owner else "has the tag of another object"
        text = f"The recorded resource {live.id} {ownership}, so the operator does not change it"
        keep = remedies.KEEP_WHEN_DELETED.advise(assessment.subject)  # also for its children
        message = Message(text, (keep, remedies.advise_step("After that, you can delete this object")))
    else:
        message = _advise_on_name_conflict(assessment, live)
    reason = "Ambiguous" if ambiguous else "AlreadyExists"
    report = PassReport(Phase.FAILED, Reason.INTENTION_FAILED, "", reason, stalled=True, error=message.cause)
    return report.with_message(message)


def describe_ambiguity(assessment: Assessment, live: Live) -> Message:
    """Describes the resources that may be this object's, and how to say which one is."""
    ids = assessment.observation.candidates[:MAX_LISTED]
    if len(ids) > 1:
        text = f"Several cloud resources may belong to this object: {', '.join(ids)}"
        advice = tuple(_advise_adoption(assessment, item, f"If {item} belongs to it") for item in ids)
        return Message(f"{text}. The operator neither uses nor deletes them", advice)
    tagged = assessment.owner_tag in live.tags
    cause = "has this object's tag, but somebody may have copied that tag" if tagged else "has no owner tag"
    if not (tagged or live.tags) and (missing := missing_evidence(assessment, live)):
        cause += f" (the cloud does not show {', '.join(missing)})"
    if assessment.kind.collection.by_name:
        recorded = live.id == assessment.previous.resource_id  # the annotations that prove its creation are lost
        late = "was not created at the time of this object's create request"
        cause = "is recorded only in the status" if recorded else late
    text = f"The resource {live.name!r} with ID {live.id} {cause}, so the operator neither uses nor deletes it"
    return Message(text, (_advise_adoption(assessment, live.id, "If it belongs to this object"),))


def _advise_adoption(assessment: Assessment, resource_id: str, purpose: str) -> Advice:
    """An adopted resource outlives its object. A rule that did so would leave its port open."""
    is_own = assessment.kind.collection.drops_tags and assessment.policies.deletion != "orphan"
    remedy = remedies.ADOPT_AS_OWN if is_own else remedies.ADOPT
    return remedy.advise(assessment.subject, id=resource_id, purpose=purpose)


def _advise_on_name_conflict(assessment: Assessment, live: Live) -> Message:
    """An object with the same name in another Namespace is more likely a copy for another environment than a move."""
    conflict, owner = _describe_name_conflict(assessment, live), assessment.conflict_owner
    if isinstance(owner, Key) and owner.name == assessment.parent.metadata.name:
        return with_other_name(assessment, Message(conflict.cause)).with_advice(*conflict.advice)
    return with_other_name(assessment, conflict)


def _describe_name_conflict(assessment: Assessment, live: Live) -> Message:
    """Describes who has the name, with the advice that keeps the resource."""
    intro, owner = f"{live.name!r} already exists in the cloud with ID {live.id}", assessment.conflict_owner
    restore = remedies.RESTORE_NAMESPACE.advise(assessment.namespace_subject)
    if owner:
        advice = (advise_take_over(assessment.subject, owner),) if isinstance(owner, Key) else ()
        return Message(f"{intro} and belongs to {owner}. Nothing was changed", advice)
    if has_other_source(assessment, live):
        source = assessment.kind.source.stem if assessment.kind.source else ""  # `volume` for `volumeReference`
        text = f"{intro}, but is not known to be a copy of this {source}. Nothing was changed"
        return Message(text, (remedies.advise_step(f"To keep that copy, refer to its {source}"),))
    if is_copy(assessment.parent.metadata):
        return Message(f"{intro}. Nothing was changed. This manifest was copied from another object", (restore,))
    if any(map(is_owner_tag, live.tags)):
        adopt = remedies.ADOPT_ABANDONED.advise(assessment.subject, id=live.id)
        return Message(
            f"{intro} and has the tag of an object outside this cluster. Nothing was changed", (restore, adopt)
        )
    cause = " and was not created for this object"
    if assessment.kind.collection.drops_tags:
        cause = ", and nothing shows who created it, because the cloud returns no tags for this kind"
    adopt = _advise_adoption(assessment, live.id, "If the resource is meant for this object")
    return Message(f"{intro}{cause}. Nothing was changed", (adopt,))
