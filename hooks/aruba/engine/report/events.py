"""Kubernetes Events of a pass: what it did, and what it found changed."""

from collections.abc import Iterator
from typing import NamedTuple

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.engine.report.messages import ORPHANED_PREFIX, describe_change
from hooks.aruba.model.moves import MOVED
from hooks.aruba.model.phases import NOT_ATTACHED, Phase
from hooks.aruba.model.reasons import ROUTINE_REASONS, WAITING_REASONS
from hooks.aruba.model.volatile_text import without_times
from hooks.common.advice.responses import without_traces
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.objects import Raw
from hooks.common.reconcile.ports import KubePort
from hooks.common.text import list_first
from hooks.common.times import format_time, parse_time
from hooks.common.webhook_api.replies import Reply, SyncReply


class PassEvent(NamedTuple):
    warning: bool
    reason: str
    message: str


def record_events(step: Step, assessment: Assessment, outcome: Outcome, reply: Reply, kube: KubePort) -> None:
    """Records the Events of a pass in the background."""
    meta = assessment.parent.metadata
    names = {"name": meta.name, "namespace": meta.namespace, "uid": meta.uid, "resourceVersion": meta.resourceVersion}
    involved = {"apiVersion": assessment.parent.apiVersion, "metadata": names}
    for event in build_events(step, assessment, outcome, reply):
        key = _dedup_key(step, assessment)
        kube.record_event(involved, assessment.kind.names.kind, event.warning, event.reason, event.message, key)


def _dedup_key(step: Step, assessment: Assessment) -> str:
    """Returns a key that distinguishes a new change from a retry. Equal Events are dropped for ten minutes.

    A new password or drift does not change the generation, so the key includes when the object stopped being Active.
    """
    generation = str(assessment.parent.metadata.generation)
    if step is not Step.UPDATE:
        return generation
    active = assessment.previous.condition(Phase.ACTIVE)  # the first request of a change ends that phase
    first = active.get("status") == "True" and not assessment.previous.last_change
    began = assessment.now if first else parse_time(active.get("lastTransitionTime"))
    return f"{generation} {format_time(began) if began else ''}"


def build_events(step: Step, assessment: Assessment, outcome: Outcome, reply: Reply) -> list[PassEvent]:
    """Returns the Events of a pass; none if it replied 429."""
    if not isinstance(reply, SyncReply):
        return []
    found = () if reply.status == assessment.previous.raw else _status_events(assessment, reply.status)
    all_events = assessment.settings.all_events
    wanted = (event for event in found if all_events or event.warning or event.reason not in ROUTINE_REASONS)
    return [*_action_events(step, assessment, outcome), *wanted]


def _action_events(step: Step, assessment: Assessment, outcome: Outcome) -> Iterator[PassEvent]:
    """Yields Events for what the pass did."""
    keeps = assessment.goal in (Goal.RELEASE, Goal.ORPHAN)
    if step is Step.RELEASE and (keeps or assessment.situation.resource is ResourceState.NOT_OURS):
        yield _release_event(assessment)
    if not isinstance(outcome, Done):
        return
    if step is Step.RECORD_INTENT and _has_lost_resource(assessment):
        text = f"The resource {assessment.previous.resource_id} was deleted outside the operator"
        yield PassEvent(True, "Recreating", f"{text}, which now creates this {assessment.kind} again")
    elif step is Step.CREATE:
        id_suffix = f": {outcome.live.id}" if outcome.live is not None and outcome.live.id else ""
        yield PassEvent(False, "Created", f"Sent the request to create this {assessment.kind}{id_suffix}")
    elif step is Step.ADOPT and not (outcome.rival or assessment.only_observes) and assessment.observation.live:
        yield _adoption_event(assessment, assessment.observation.live.id)
    elif step is Step.UPDATE and assessment.observation.live is not None:
        change = assessment.diff.changes[0]
        action = describe_change(assessment, change, assessment.observation.live)
        if assessment.diff.drifted:
            fields = ", ".join(f"spec.{name}" for name in change.fields)
            yield PassEvent(True, "DriftCorrected", f"Somebody changed {fields} in the cloud; correcting it: {action}")
        else:
            yield PassEvent(False, "Changing", f"Sent the request to {action}")
    else:
        yield from _deletion_events(step, assessment, outcome)


def _has_lost_resource(assessment: Assessment) -> bool:
    is_gone = assessment.situation.resource is ResourceState.GONE
    return is_gone and bool(assessment.previous.resource_id) and not assessment.deletes_for_resize


def _release_event(assessment: Assessment) -> PassEvent:
    previous, text = assessment.previous, f"Released this object; {describe_release(assessment.previous)}"
    is_ours = bool(previous.resource_id) and assessment.situation.resource is not ResourceState.NOT_OURS
    if assessment.kind.allows and is_ours and not previous.delete_accepted:
        warning = f"It still allows {assessment.kind.allows}: to stop that, delete it in the cloud"
        return PassEvent(True, "Released", f"{text}. {warning}")
    return PassEvent(False, "Released", text)


def describe_release(previous: PreviousStatus) -> str:
    """Says what becomes of the resource of an object that is released."""
    resource = f"the resource {previous.resource_id}" if previous.resource_id else "any resource"
    return f"{resource} {'was already being deleted' if previous.delete_accepted else 'is kept in the cloud'}"


def _adoption_event(assessment: Assessment, resource_id: str) -> PassEvent:
    if assessment.move.offered_id:
        text = f"Took over the resource {resource_id} from {assessment.move.predecessor}; nothing was sent to the cloud"
        return PassEvent(False, MOVED, text)
    return PassEvent(False, "Adopted", f"Adopted the resource {resource_id}; nothing was sent to the cloud")


def _deletion_events(step: Step, assessment: Assessment, outcome: Done) -> Iterator[PassEvent]:
    kept = assessment.deletion_facts.leftovers.kept if assessment.deletion_facts else ()
    if step is Step.DONE and kept:
        text = f"These resources remain in the cloud, and may have been made for this {assessment.kind}"
        advice = "They may be billed: delete them there, if you no longer need them"
        yield PassEvent(True, "LeftBehind", f"{text}: {list_first([str(item) for item in kept])}. {advice}")
    elif step is Step.ORPHAN:
        yield PassEvent(True, "Orphaned", f"{ORPHANED_PREFIX}{assessment.objections[0].text}")
    elif step is Step.HAND_BACK:
        text = f"The rename was reverted, so {assessment.returning_object} gets the resource back"
        yield PassEvent(False, "RenameReverted", text)
    elif step is Step.DELETE_REPLACED and outcome.live is not None:
        yield PassEvent(False, "Replaced", f"Sent the request to delete the replaced resource {outcome.live.id}")
    elif step is Step.RESIZE and outcome.live is not None and (request := assessment.resize) is not None:
        text = f"Sent the request to delete the server {outcome.live.id}, {request.purpose}"
        losses = outcome.resize.losses if outcome.resize and outcome.resize.losses else []
        yield PassEvent(False, "Resizing", "; ".join((text, *losses)))
    elif step is Step.DELETE:
        yield PassEvent(False, "Deleting", f"Sent the request to delete {assessment.resource_path.rsplit('/', 1)[-1]}")
    elif step is Step.DELETE_CHILDREN and (children := assessment.dependents.deletable_children()):
        yield PassEvent(False, "DeletingChildren", f"Deleting first: {list_first([str(child) for child in children])}")


def _status_events(assessment: Assessment, status: Raw) -> Iterator[PassEvent]:
    """Yields Events for a new phase, or for a new reason to wait or fail."""
    before, after = assessment.previous.phase, str(status.get("phase") or "")
    ready = condition_of(status, "Ready")
    old_ready = assessment.previous.condition("Ready")
    reason, message = str(ready.get("reason") or ""), without_times(str(ready.get("message") or ""))
    old_message = without_times(str(old_ready.get("message") or ""))
    reworded = reason in MESSAGE_SENSITIVE_REASONS and without_traces(old_message) != without_traces(message)
    if after == Phase.FAILED and (before != Phase.FAILED or old_ready.get("reason") != reason):
        yield PassEvent(True, reason or "Failed", message)
    elif reason in REPORTED_REASONS and (old_ready.get("reason") != reason or reworded):
        yield PassEvent(reason in WARNING_REASONS, reason, message)
    elif after != before:
        yield from _phase_events(before, after, str(status.get("resourceID") or ""))
        if reason == "Available" and status.get("message") and assessment.kind.notes:
            yield PassEvent(True, "Noticed", message)
    elif reason == "Available" and message != old_message and _has_new_note(assessment, status):
        yield PassEvent(True, "Noticed", message)


def _has_new_note(assessment: Assessment, status: Raw) -> bool:
    return status.get("message") not in (None, assessment.previous.raw.get("message"))


def _phase_events(before: str, after: str, resource_id: str) -> Iterator[PassEvent]:
    if after == Phase.DELETED:
        message = f"The resource {resource_id} is deleted" if resource_id else "There was no resource to delete"
        yield PassEvent(False, "Deleted", message)
    elif before == Phase.FAILED:
        yield PassEvent(False, "Recovered", f"Recovered: the phase is now {after}")
    elif after == Phase.ACTIVE:
        updated = before == Phase.UPDATING
        text = "The cloud shows no difference from the spec" if updated else f"The resource {resource_id} is ready"
        yield PassEvent(False, "Updated" if updated else "Active", text)


INVALID_SPEC_REASONS = frozenset({"IntentionValidationFailed", "ValidationFailed", "TenantMismatch"})
"""Reasons for an invalid spec. An object that has a resource remains Active with them."""
WARNING_REASONS = frozenset(
    {
        "ChangeRefused",
        "ConfirmationRequired",
        "DeleteRefused",
        "DeletionBlocked",
        "DeletionPaused",
        "DetachBlocked",
        NOT_ATTACHED,
        "ResizeBlocked",
        "CredentialsUnavailable",
        "Forbidden",
        "ApiUnreachable",
        "CloudRefused",
        "Conflict",
        "Drifted",
        "AccountOrBilling",
        "TenantUnreadable",
        "SnapshotsExist",
        "BackupsExist",
        "DatabasesExist",
        "SecretUnavailable",
        "SecretConflict",
        "ResourceMissing",
        "CloudFailed",
        "CreateOutcomeUnknown",
        "Throttled",
        *INVALID_SPEC_REASONS,
    }
)
REPORTED_REASONS = WARNING_REASONS | WAITING_REASONS
MESSAGE_SENSITIVE_REASONS = INVALID_SPEC_REASONS | {"ChangeRefused", "DetachBlocked", "Drifted", "ResizeBlocked"}
"""Reasons whose message contains values, so that a changed message causes a new Event."""
