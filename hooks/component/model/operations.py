"""Reads from `status.operation` whether a failure is followed by a retry or by a rollback."""

from collections.abc import Iterable
from datetime import timedelta

from hooks.component.model.component import Component
from hooks.component.model.digest import digest
from hooks.component.model.status import Operation, OperationStage, OperationType

FAILURE_GRACE = timedelta(seconds=30)
"""How long an upgrade must have been failing. An admission webhook that it restarts refuses objects only briefly."""


def is_upgrading(operation: Operation) -> bool:
    return operation.type is OperationType.UPGRADE and operation.stage is not OperationStage.DONE


def combined_digest(digests: Iterable[str]) -> str:
    return digest(sorted(digests))[:16]


def has_nothing_to_undo(component: Component, operation: Operation) -> bool:
    """Says whether the upgrade has stopped before its first write, or only returns to the last ready revision."""
    status = component.status
    current_digest = combined_digest(item.digest for item in status.inventory if item.is_needed)
    has_run = any(item.hook and item.hook.operation == operation.revision for item in component.hooks)
    if not status.history or has_run:
        return False
    return operation.nothingWritten or status.history[-1].manifests == current_digest


def has_retry(component: Component, operation: Operation) -> bool:
    limit = retry_limit(component, operation)
    return limit < 0 or operation.retries < limit


def retry_limit(component: Component, operation: Operation) -> int:
    """Returns how often the operation is retried after a failure; -1 if there is no limit."""
    spec = component.spec
    if spec is None or operation.stage is OperationStage.DONE or operation.rollback:
        return 0
    if operation.type is OperationType.INSTALL:
        return spec.retries.install if spec.retries else 0
    if spec.retries and spec.retries.upgrade is not None:
        return spec.retries.upgrade
    return spec.rollback.retries if spec.rollback and spec.rollback.automatic else 0
