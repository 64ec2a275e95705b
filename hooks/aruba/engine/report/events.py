"""Kubernetes Events of a pass: what it did, and what it found changed."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.report.wording import STAYS, describe_change, without_times
from hooks.aruba.model.moves import MOVED
from hooks.aruba.model.phases import Phase
from hooks.contract.replies import Reply, SyncReply
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw
from hooks.meta.text import some_of
from hooks.meta.times import format_time, parse_time
from hooks.runtime.ports import KubePort


class Event(NamedTuple):
    warning: bool
    reason: str
    message: str


def record_events(step: Step, ctx: Assessment, outcome: Outcome, reply: Reply, kube: KubePort) -> None:
    """Hands the Events to Kubernetes in the background."""
    meta = ctx.parent.metadata
    names = {"name": meta.name, "namespace": meta.namespace, "uid": meta.uid, "resourceVersion": meta.resourceVersion}
    about = {"apiVersion": ctx.parent.apiVersion, "metadata": names}
    for event in events(step, ctx, outcome, reply):
        kube.record_event(about, ctx.kind.names.kind, event.warning, event.reason, event.message, _occasion(step, ctx))


def _occasion(step: Step, ctx: Assessment) -> str:
    """Tells a second change from a repetition. Without it, the same text is dropped for ten minutes.

    A new password or drift needs no edit, but the object was Active in between.
    """
    generation = str(ctx.parent.metadata.generation)
    if step is not Step.UPDATE:
        return generation
    active = ctx.previous.condition(Phase.ACTIVE)  # the first request of a change ends that phase
    first = active.get("status") == "True" and not ctx.previous.last_change
    began = ctx.now if first else parse_time(active.get("lastTransitionTime"))
    return f"{generation} {format_time(began) if began else ''}"


def events(step: Step, ctx: Assessment, outcome: Outcome, reply: Reply) -> list[Event]:
    """Returns the Events of a pass; none if it replied 429."""
    if not isinstance(reply, SyncReply):
        return []
    found = () if reply.status == ctx.previous.raw else _found(ctx, reply.status)
    wanted = (event for event in found if ctx.settings.all_events or event.warning or event.reason not in ROUTINE)
    return [*_done(step, ctx, outcome), *wanted]


def _done(step: Step, ctx: Assessment, outcome: Outcome) -> Iterator[Event]:
    """Reports what the pass did."""
    if step is Step.RELEASE and (
        ctx.goal in (Goal.RELEASE, Goal.ORPHAN) or ctx.situation.resource is ResourceState.NOT_OURS
    ):
        resource = f"the resource {ctx.previous.resource_id}" if ctx.previous.resource_id else "any resource"
        stays = "was already being deleted" if ctx.previous.delete_accepted else "stays in the cloud"
        yield Event(False, "Released", f"Released this object; {resource} {stays}")
    if not isinstance(outcome, Done):
        return
    if step is Step.CREATE:
        new = outcome.live.id if outcome.live is not None else ""
        yield Event(False, "Created", f"Sent the request to create this {ctx.kind}{f': {new}' if new else ''}")
    elif step is Step.ADOPT and not outcome.rival and ctx.observation.live is not None:
        yield _adopted(ctx, ctx.observation.live.id)
    elif step is Step.UPDATE and ctx.observation.live is not None:
        change = ctx.diff.changes[0]
        sent = describe_change(ctx, change, ctx.observation.live)
        if ctx.diff.drifted:
            fields = ", ".join(f"spec.{name}" for name in change.fields)
            yield Event(True, "DriftCorrected", f"Somebody changed {fields} in the cloud; correcting it: {sent}")
        else:
            yield Event(False, "Changing", f"Sent the request to {sent}")
    else:
        yield from _deleted(step, ctx, outcome)


def _adopted(ctx: Assessment, resource_id: str) -> Event:
    if ctx.move.offered_id:
        text = f"Took over the resource {resource_id} from {ctx.move.predecessor}; nothing was sent to the cloud"
        return Event(False, MOVED, text)
    return Event(False, "Adopted", f"Adopted the resource {resource_id}; nothing was sent to the cloud")


def _deleted(step: Step, ctx: Assessment, outcome: Done) -> Iterator[Event]:
    if step is Step.ORPHAN:
        yield Event(True, "Orphaned", f"{STAYS}{ctx.objections[0].text}")
    elif step is Step.RETIRE and outcome.live is not None:
        yield Event(False, "Replaced", f"Sent the request to delete the replaced resource {outcome.live.id}")
    elif step is Step.DELETE:
        yield Event(False, "Deleting", f"Sent the request to delete {ctx.resource_path.rsplit('/', 1)[-1]}")
    elif step is Step.DELETE_CHILDREN and (children := ctx.dependents.next_children()):
        yield Event(False, "DeletingChildren", f"Deleting first: {some_of([str(child) for child in children])}")


def _found(ctx: Assessment, status: Raw) -> Iterator[Event]:
    """Reports a new phase, or a new reason for waiting or failure."""
    before, after = ctx.previous.phase, str(status.get("phase") or "")
    ready = by_type(status.get("conditions")).get("Ready", {})
    was = ctx.previous.condition("Ready")
    reason, message = str(ready.get("reason") or ""), without_times(str(ready.get("message") or ""))
    reworded = reason in WORDED and without_times(str(was.get("message") or "")) != message
    if after == Phase.FAILED and (before != Phase.FAILED or was.get("reason") != reason):
        yield Event(True, reason or "Failed", message)
    elif reason in CAUSES and (was.get("reason") != reason or reworded):
        yield Event(reason in WARNINGS, reason, message)
    elif after != before:
        yield from _new_phase(before, after, str(status.get("resourceID") or ""))
        if reason == "Available" and status.get("message") and ctx.kind.notes:
            yield Event(True, "Noticed", message)
    elif reason == "Available" and status.get("message") not in (None, ctx.previous.raw.get("message")):
        yield Event(True, "Noticed", message)


def _new_phase(before: str, after: str, resource_id: str) -> Iterator[Event]:
    if after == Phase.DELETED:
        gone = f"The resource {resource_id} is deleted" if resource_id else "There was no resource to delete"
        yield Event(False, "Deleted", gone)
    elif before == Phase.FAILED:
        yield Event(False, "Recovered", f"Recovered: the phase is now {after}")
    elif after == Phase.ACTIVE:
        updated = before == Phase.UPDATING
        text = "The cloud matches the spec" if updated else f"The resource {resource_id} is ready"
        yield Event(False, "Updated" if updated else "Active", text)


INVALID = frozenset(
    {"IntentionValidationFailed", "ValidationFailed", "TenantMismatch", "TenantNotAllowed", "ReferenceNotPermitted"}
)
"""Faults of the spec. An object with a resource stays Active with them."""
WARNINGS = frozenset(
    {
        "ChangeRefused",
        "DeleteRefused",
        "DeletionBlocked",
        "DetachBlocked",
        "CredentialsUnavailable",
        "Forbidden",
        "ApiUnreachable",
        "CloudRefused",
        "Conflict",
        "Drifted",
        "AccountOrBilling",
        "TenantUnreadable",
        "SnapshotsExist",
        "DatabasesExist",
        "SecretUnavailable",
        "SecretConflict",
        "ResourceMissing",
        "CloudFailed",
        "CreateOutcomeUnknown",
        "Throttled",
        *INVALID,
    }
)
WAITS = frozenset(
    {"WaitingForReferences", "DependencyNotReady", "DependencyFailed", "DependencyInUse", "ChildrenExist", "InUse"}
)
CAUSES = WARNINGS | WAITS
ROUTINE = WAITS | {"Active", "Deleted"}
"""Most Events of a life have these reasons. Each costs a write, and says no more than the status."""
WORDED = INVALID | {"ChangeRefused", "DetachBlocked", "Drifted"}
"""Causes with a message that names values: a new message is a new cause."""
