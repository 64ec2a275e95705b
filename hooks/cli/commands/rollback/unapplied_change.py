"""Recognises a change that has failed before its first write, so that a rollback has nothing to undo.

A Helm hook that was started counts as a write. It may have begun a migration, which the rollback hooks of the revision
in use can undo, and the automatic rollback treats it in the same way.
"""

from hooks.component.engine.decide.release.operation import is_unchanged_since_success
from hooks.component.model.component import Component, ready_reason
from hooks.component.model.digest import component_digest
from hooks.component.model.operations import is_upgrading
from hooks.component.model.status import Operation, Readiness, Reason, State


def has_unapplied_change(component: Component) -> bool:
    """Says whether the last finished operation is still in effect, although the Component asks for something else."""
    operation = component.status.operation
    if operation is None or not is_unchanged_since_success(operation):
        return False
    if component.status.gate and component.status.gate.waiting:  # nobody takes that release for the one in use
        return False
    if is_upgrading(operation) and component.status.state is State.ERROR:  # its first object was refused
        return True
    return _has_newer_inputs(component, operation) or _has_newer_spec(component)


def _has_newer_inputs(component: Component, operation: Operation) -> bool:
    """The operator has read other files or values, but cannot render them, or waits for another Component."""
    latest = component.status.processingDigest
    if latest == component_digest(component.raw, {}):  # a rollback was requested while the source was unavailable
        return False
    return operation.processingDigest not in (None, latest)


def _has_newer_spec(component: Component) -> bool:
    """The spec has changed, but its source or Secrets cannot be read, so only the generation shows the change.

    The applied generation also lags behind while objects are not ready, and a suspension is a generation of its own.
    """
    status = component.status
    since = status.sinceReady
    if since and (since.changed or since.added or since.dropped or since.ran):
        return False
    needed = (item for item in status.inventory if item.is_needed)
    if any(item.status in (Readiness.IN_PROGRESS, Readiness.FAILED) for item in needed):
        return False
    if not (status.observedGeneration and status.appliedGeneration):
        return False
    changes = status.observedGeneration - status.appliedGeneration
    is_suspended = ready_reason(component.raw) == Reason.SUSPENDED
    return changes > (1 if is_suspended else 0)
