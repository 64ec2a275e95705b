"""Applies a stored revision in place of the source, until something changes. The source is not needed for that.

A rollback renders nothing, because the old source, the old values and the results of the old lookups may all be gone.
"""

from hooks.common.advice import Message
from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import KubeFailure, or_failure
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.rendering import Desired, validate_stored
from hooks.component.controllers.desired.state import render_desired
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.release import roll_out
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.history import (
    find_revision,
    is_superseded,
    pending_rollback,
    requested_revision,
    rollback_operation,
    with_skipped_hooks,
)
from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import REQUEUE_NOW, RETRY_DELAY, Outcome, failed, fault_result
from hooks.component.model import remedies
from hooks.component.model.faults import Fault, refused
from hooks.component.model.helm import ROLLBACK_EVENTS
from hooks.component.model.messages import explain, sentences
from hooks.component.model.status import HookResult, Operation, Reason, Rollback, State
from hooks.component.stored.manifests import StoredManifests

FetchResult = Inputs | Fault | KubeFailure


def wants_rollback(component: Component) -> bool:
    operation = component.status.operation
    return bool((operation and operation.rollback) or pending_rollback(component))


async def roll_back(
    component: Component, inputs: FetchResult, release: Release, target: TargetCluster, ports: Ports, deadline: Deadline
) -> Outcome | None:
    """Begins or continues a rollback. Returns None if a change that can be rendered has ended it."""
    operation, request = component.status.operation, pending_rollback(component)
    assert operation is not None, "`wants_rollback` has checked that"
    new_render: Desired | Fault | KubeFailure | None = None if isinstance(inputs, Inputs) else inputs
    if isinstance(inputs, Inputs) and operation.processingDigest != inputs.digest:
        new_render = await or_failure(render_desired(component, inputs, release, target, ports, deadline))
    if request:
        return await _start_rollback(component, operation, request, new_render, ports, deadline)
    operation = with_skipped_hooks(operation, component)
    if isinstance(new_render, Desired):
        if is_superseded(operation, component, new_render.rendered.inputs):
            return None
        operation = operation.model_copy(update={"processingDigest": component.status.processingDigest})
    assert operation.rollback is not None, "without a request, `wants_rollback` has checked that"
    outcome = await _apply_revision(component, operation, operation.rollback, release, target, ports, deadline)
    outcome = _with_rollback_status(outcome, operation.rollback, component)
    if isinstance(new_render, Fault | KubeFailure):
        problem = new_render.message if isinstance(new_render, Fault) else Message(new_render.text)
        note = problem.with_cause(f"The current version cannot be applied: {problem.cause}")
        finished = outcome.reason is Reason.ROLLED_BACK
        delay = min(outcome.requeue_after or RETRY_DELAY, RETRY_DELAY) if finished else outcome.requeue_after
        return outcome.with_sentences(after=note)._replace(requeue_after=delay)
    return outcome


async def _start_rollback(
    component: Component,
    last: Operation,
    request: str,
    new_render: Desired | Fault | KubeFailure | None,
    ports: Ports,
    deadline: Deadline,
) -> Outcome:
    """Starts a requested rollback, and records the digest of the values and files to notice their next change.

    If the current source cannot be rendered, the digest of the last operation is kept.
    """
    history = component.status.history
    entry = requested_revision(request, history)
    cancel = component.advisor.for_component(remedies.CANCEL_ROLLBACK)
    if isinstance(entry, str):
        return failed(explain(entry, cancel))
    stored = await ports.history.read_packed(component, entry, deadline)
    if isinstance(stored, Fault):
        return failed(explain(stored.text, cancel))
    if isinstance(new_render, Desired):
        digests = {"digest": new_render.rendered.inputs, "processingDigest": component.status.processingDigest}
        last = last.model_copy(update=digests)
    return Outcome(
        State.PROCESSING,
        Reason.ROLLING_BACK,
        Message(f"Rolling back to revision {entry.revision}"),
        REQUEUE_NOW,
        operation=rollback_operation(entry, last, component),
        history=(*(other for other in history if other is not entry), entry),  # where a failed upgrade goes back to
        handled_rollback=request,
    )


async def _apply_revision(
    component: Component,
    operation: Operation,
    rollback: Rollback,
    release: Release,
    target: TargetCluster,
    ports: Ports,
    deadline: Deadline,
) -> Outcome:
    entry = find_revision(component.status.history, rollback.to)
    stored: StoredManifests | Fault = refused(
        f"revision {rollback.to} is no longer in status.history, as after a restore. The source is not applied, "
        "because it was rolled back: revert or correct it"
    )
    if entry:
        stored = await ports.history.read(component, entry, deadline)
    if not isinstance(stored, StoredManifests):
        return fault_result(stored)
    desired = await validate_stored(component, operation, stored, release.private, target, deadline)
    if not isinstance(desired, Desired):
        return fault_result(desired)
    return await roll_out(component, desired, release, target, ports, deadline)


def _with_rollback_status(outcome: Outcome, rollback: Rollback, component: Component) -> Outcome:
    """Rewrites state and message for a rollback. It is never Ready, because the objects differ from the spec."""
    requested = not rollback.is_automatic
    cause = "" if requested else f"The upgrade failed: {rollback.failure}".rstrip(": ")
    target = f"revision {rollback.to}{', as requested' if requested else ''}"
    undo = component.advisor.for_component(remedies.UNDO_ROLLBACK) if requested else Message()
    outcome = outcome.without_advice(*remedies.MANIFEST_EDITS, *(() if requested else (remedies.RETRY,)))
    if outcome.state is not State.READY:
        reason = Reason.ROLLING_BACK if outcome.state is State.PROCESSING else outcome.reason
        failed_runs = (item.hook for item in outcome.hooks or () if item.hook and item.hook.result is HookResult.FAILED)
        hook_failed = any(run.event in ROLLBACK_EVENTS for run in failed_runs)
        patch = {"spec": {"skipHooks": True}}
        advice = component.advisor.for_component(remedies.SKIP_HOOKS, patch, verb="roll back") if hook_failed else ""
        if outcome.state is State.ERROR and all(step.destroys_data for step in outcome.message.advice):
            advice = sentences(advice, undo)
        outcome = outcome.with_sentences(before=sentences(cause, f"Rolling back to {target}"), after=advice)
        return outcome._replace(reason=reason)
    advice = explain("Correct the source or the values to upgrade again", undo)
    return outcome._replace(
        state=State.PENDING if requested else State.ERROR,
        reason=Reason.ROLLED_BACK,
        message=sentences(cause, f"Rolled back to {target}", advice, outcome.kept_data),
        requeue_after=component.requeue_interval.total_seconds(),
        resets_timeout=True,
    )
