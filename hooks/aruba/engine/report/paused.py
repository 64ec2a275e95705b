"""Reports on suspended and observed objects: what the operator would do if it were allowed to."""

from __future__ import annotations

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.report.errors import current_phase, current_reason
from hooks.aruba.engine.report.progress import Progress
from hooks.aruba.model.annotations import DELETE_POLICY, INSTALLATION, MODE, SUSPEND
from hooks.aruba.model.installation import THIS
from hooks.aruba.model.phases import GROUP, Phase, Reason
from hooks.meta.text import NAMED
from hooks.runtime import requeue

SUSPENDED = (
    f"Suspended: the operator does nothing until {SUSPEND} is removed from the object, its Namespace and the settings"
)


def suspended(ctx: Assessment) -> Progress:
    if ctx.goal is Goal.KEEP:
        phase = current_phase(ctx)
        return Progress(phase, Reason.SYNCHRONIZED, SUSPENDED, "Suspended", requeue_after=requeue.MAX_WAIT)
    text = f"{SUSPENDED}. The deletion waits; {DELETE_POLICY}: orphan removes the object and keeps the resource"
    return _deletion_waits(ctx, text, "Suspended")


def managed_elsewhere(ctx: Assessment) -> Progress:
    """Another installation manages the object, for example the cluster that a backup was taken from."""
    names, meta = ctx.kind.names, ctx.parent.metadata
    other, own = ctx.managed_by.removeprefix("- "), str(ctx.installation).removeprefix("- ")
    what = f"{names.plural}.{GROUP} -n {meta.namespace} {meta.name}"
    command = f"kubectl annotate --overwrite {what} {INSTALLATION}={THIS}"
    text = (
        f"The installation {other!r} manages this object. This installation is {own!r}, so the operator changes "
        f"and deletes nothing. To manage the object from here, stop the other installation and run: {command}"
    )
    if ctx.goal is not Goal.KEEP:
        return _deletion_waits(ctx, text, "ManagedElsewhere")._replace(stalled=True)
    phase = current_phase(ctx)
    return Progress(
        phase, current_reason(ctx, phase), text, "ManagedElsewhere", stalled=True, requeue_after=requeue.MAX_WAIT
    )


def dry_run(ctx: Assessment) -> Progress:
    """Reports the decided step instead of taking it."""
    if ctx.managed_by:
        return managed_elsewhere(ctx)
    why = f"{MODE} is observe on the object, its Namespace or in the settings"
    text = f"{describe_step(ctx)}. The operator sends nothing while {why}"
    if ctx.goal is not Goal.KEEP:
        return _deletion_waits(ctx, text, "Observing")
    exists = bool(ctx.previous.resource_id) and (
        ctx.decided_step in (Step.UPDATE, Step.RETIRE, Step.DONE) or bool(ctx.diff.replaced)
    )
    phase = Phase.ACTIVE if exists else Phase.PENDING
    return Progress(phase, Reason.SYNCHRONIZED, text, "Observing", requeue_after=requeue.MAX_WAIT)


def _deletion_waits(ctx: Assessment, text: str, reason: str) -> Progress:
    first = Phase.DELETING not in ctx.previous.conditions
    return Progress(
        Phase.DELETING,
        Reason.SHALL_SYNCHRONIZE,
        text,
        reason,
        restart_clock=first,
        requeue_after=requeue.MAX_WAIT,
    )


def describe_step(ctx: Assessment) -> str:
    """Describes the decided step, with the request that it would send."""
    step, live = ctx.decided_step, ctx.observation.live
    if step is Step.CREATE:
        path = ctx.kind.collection.at(ctx.references.parent_ids(ctx.kind) or {})
        call = requests.create_request(ctx.kind, ctx.parent.metadata, ctx.references, path)
        return f"Would send {call.target} to create {ctx.name!r}"
    if step is Step.UPDATE and live is not None:
        change = ctx.diff.changes[0]
        fields = ", ".join(f"spec.{name}" for name in change.fields)
        return f"Would send {requests.change_request(ctx, change, live).target} to change {fields}"
    if step is Step.DELETE:
        return f"Would send {requests.delete_request(ctx.kind, ctx.resource_path, ctx.references.spec).target}"
    if step is Step.ORPHAN:
        return "Would release this object and keep the resource, as the policy of an owner says"
    if step is Step.ADOPT and live is not None:
        source = f"which {ctx.move.predecessor} has" if ctx.move.offered_id else "which has the same name"
        return f"Would adopt {live.id}, {source}"
    if step in (Step.RECORD_INTENT, Step.RETIRE):
        return _describe_succession(ctx)
    if step is Step.DELETE_CHILDREN:
        children = ", ".join(map(str, ctx.dependents.next_children()[:NAMED]))
        return f"Would first delete {children or 'its children'}"
    return "Would look for the result of an earlier create request"


def _describe_succession(ctx: Assessment) -> str:
    if ctx.decided_step is Step.RETIRE:
        return f"Would delete the replaced resource {ctx.left_over[0].id}"
    if ctx.diff.replaced:
        return f"Would replace the resource to change {', '.join(f'spec.{name}' for name in ctx.diff.replaced)}"
    return f"The resource {ctx.previous.resource_id} was deleted in the cloud: would create a new one"
