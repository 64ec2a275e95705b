"""Applies a stored revision in place of the source, until something changes. The source is not needed for that."""

from __future__ import annotations

from hooks.component.clusters.target import Target
from hooks.component.controllers.desired import desire
from hooks.component.controllers.history_store import Manifests
from hooks.component.controllers.inputs import Inputs
from hooks.component.controllers.operation import roll_out
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rendering import Desired, stored_desired
from hooks.component.engine.decide.history import (
    find,
    is_overtaken,
    open_request,
    requested,
    rollback_to,
    with_skipped_hooks,
)
from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import AT_ONCE, RETRY, Outcome, Result, failed, stopped
from hooks.component.model.faults import Fault, refused
from hooks.component.model.helm import ROLLBACK_EVENTS
from hooks.component.model.names import ROLLBACK
from hooks.component.model.status import HookResult, Operation, Reason, Rollback, State
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure

Fetched = Inputs | Fault | KubeFailure


def goes_back(component: Component) -> bool:
    operation = component.status.operation
    return bool((operation and operation.rollback) or open_request(component))


async def roll_back(
    component: Component, inputs: Fetched, target: Target, ports: Ports, deadline: Deadline
) -> Result | None:
    """Begins or continues a rollback. Returns None if a change that can be rendered has ended it."""
    operation, request = component.status.operation, open_request(component)
    assert operation is not None, "`goes_back` has checked that"
    present: Desired | Fault | KubeFailure | None = None if isinstance(inputs, Inputs) else inputs
    if isinstance(inputs, Inputs) and operation.processingDigest != inputs.digest:
        present = await desire(component, inputs, target, ports, deadline)
    if request:
        return await _begin(component, operation, request, present, ports, deadline)
    operation = with_skipped_hooks(operation, component)
    if isinstance(present, Desired):
        if is_overtaken(operation, component, present.rendered.inputs):
            return None
        operation = operation.model_copy(update={"processingDigest": component.status.processingDigest})
    assert operation.rollback is not None, "without a request, `goes_back` has checked that"
    outcome = await _apply(component, operation, operation.rollback, target, ports, deadline)
    if isinstance(outcome, KubeFailure):
        return outcome
    outcome = _worded(outcome, operation.rollback, component)
    if isinstance(present, Fault | KubeFailure):
        text = f"{outcome.message}. The present version cannot be applied: {present.text}"
        lasts = outcome.reason is Reason.ROLLED_BACK
        return outcome._replace(message=text, after=min(outcome.after or RETRY, RETRY) if lasts else outcome.after)
    return outcome


async def _begin(
    component: Component,
    last: Operation,
    request: str,
    present: Desired | Fault | KubeFailure | None,
    ports: Ports,
    deadline: Deadline,
) -> Result:
    """Gives up the present values and files; if they cannot be rendered, those of the last operation."""
    history = component.status.history
    entry = requested(request, history)
    if isinstance(entry, str):
        return failed(entry)
    stored = await ports.history.packed(component, entry, deadline)
    if isinstance(stored, Fault):
        return failed(f"{stored.text}. Or remove the annotation {ROLLBACK}")
    if isinstance(stored, KubeFailure):
        return stored
    if isinstance(present, Desired):
        seen = {"digest": present.rendered.inputs, "processingDigest": component.status.processingDigest}
        last = last.model_copy(update=seen)
    return Outcome(
        State.PROCESSING,
        Reason.ROLLING_BACK,
        f"Rolling back to revision {entry.revision}",
        AT_ONCE,
        operation=rollback_to(entry, last, component, automatic=False),
        history=(*(one for one in history if one is not entry), entry),  # where a failed upgrade goes back to
        request=request,
    )


async def _apply(
    component: Component, operation: Operation, rollback: Rollback, target: Target, ports: Ports, deadline: Deadline
) -> Result:
    entry = find(component.status.history, rollback.to)
    stored: Manifests | Fault | KubeFailure = refused(f"status.history has lost revision {rollback.to}")
    if entry:
        stored = await ports.history.read(component, entry, deadline)
    if not isinstance(stored, Manifests):
        return stopped(stored)
    desired = await stored_desired(component, operation, stored, target, deadline)
    if not isinstance(desired, Desired):
        return stopped(desired)
    return await roll_out(component, desired, target, ports, deadline)


def _worded(outcome: Outcome, rollback: Rollback, component: Component) -> Outcome:
    """The objects are not what the spec asks for, so the Component is not ready."""
    why = "as requested" if rollback.failure is None else "because the upgrade has failed"
    failure = f"The failure: {rollback.failure}" if rollback.failure else ""
    if outcome.state is not State.READY:
        reason = Reason.ROLLING_BACK if outcome.state is State.PROCESSING else outcome.reason
        failed_runs = (item.hook for item in outcome.hooks or () if item.hook and item.hook.result is HookResult.FAILED)
        stuck = any(run.event in ROLLBACK_EVENTS for run in failed_runs)
        advice = "To go back without hooks, set spec.skipHooks to true" if stuck else ""
        text = _joined(f"Rolling back to revision {rollback.to}, {why}", outcome.message, advice, failure)
        return outcome._replace(reason=reason, message=text)
    way_on = "rollback --undo" if rollback.failure is None else "reconcile"
    advice = f"The next change upgrades again, and so does the command {way_on}"
    return outcome._replace(
        state=State.PENDING if rollback.failure is None else State.ERROR,
        reason=Reason.ROLLED_BACK,
        message=_joined(f"Rolled back to revision {rollback.to}, {why}", advice, failure, outcome.unconfirmed),
        after=component.requeue_interval.total_seconds(),
        restarts=True,
    )


def _joined(*sentences: str) -> str:
    return ". ".join(one.rstrip(".") for one in sentences if one)
