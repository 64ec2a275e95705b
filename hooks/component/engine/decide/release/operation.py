"""Decides whether the last operation continues, or a new install or upgrade begins.

An upgrade follows from a digest of the values and files in use, which the render computes, unless they have the same
result as before (`desired.state`). `status.revision` counts more changes, because dependencies and timeouts need that.
"""

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.conversion.tokens import equivalent_attempts
from hooks.component.model.conversion.operation import LAST_WITHOUT_ROLLBACK_HOOKS
from hooks.component.model.digest import component_digest, short_digest
from hooks.component.model.status import ComponentStatus, Operation, OperationStage, OperationType

RULES_VERSION = 8
"""Increase it in a release that writes or prunes in a state in which the release before it did not.

That alone changes nothing. `conversion.operation` says which facts hold for the operations of each lower version.
"""
NO_OPERATION = Operation(type=OperationType.INSTALL, revision=0)
"""A placeholder that replaces the last operation when the status must forget it."""


def hook_attempts(component: Raw, operation: Operation) -> tuple[str, ...]:
    """Returns the ID of the current attempt of the Helm hooks, followed by the IDs that mean the same.

    A failed hook runs again when it changes: with the operation, a retry, the spec or an annotation, but not with files
    that leave the result as it is.
    """
    attempt = short_digest(component_digest(component, {}), operation.revision, operation.retries)
    return attempt, *equivalent_attempts(operation)


def last_operation(status: ComponentStatus) -> Operation | None:
    return status.operation if status.operation and status.operation.revision != NO_OPERATION.revision else None


def next_operation(status: ComponentStatus) -> Operation:
    """Returns the operation that begins in the current revision, if the values or the files have changed."""
    last, revision = last_operation(status), status.revision or 1
    installed = last is not None and (last.type is not OperationType.INSTALL or last.stage is OperationStage.DONE)
    kind = OperationType.UPGRADE if installed else OperationType.INSTALL
    takeover = last.takeover if last else None
    keeps_token = status.gate is not None and status.gate.convertedRevision == revision
    return Operation(
        type=kind,
        revision=revision,
        startedAt=status.revisedAt,
        takeover=takeover,
        nothingWritten=last is not None and is_unchanged_since_success(last),
        rulesVersion=LAST_WITHOUT_ROLLBACK_HOOKS if keeps_token else RULES_VERSION,
    )


def is_unchanged_since_success(last: Operation) -> bool:
    """Says whether the cluster still has what the last finished operation has applied."""
    return last.stage is OperationStage.DONE or last.nothingWritten


def continue_release(predecessor: ComponentStatus, first: Operation) -> Operation:
    """Returns the first operation of a renamed Component. It is an upgrade, so that no install hook runs again."""
    following = next_operation(predecessor)
    return first.model_copy(update={"type": following.type, "takeover": following.takeover})


def expected_inputs(last: Operation, status: ComponentStatus) -> str:
    """Returns the digest of values and files with which the last operation continues; empty if any digest will do.

    Within one version of the Component it always continues, even if another operator version computes other digests. A
    rollback never continues this way.
    """
    if last.rollback:
        return "unknown"
    return "" if last.processingDigest == status.processingDigest else last.digest or "unknown"


def current_operation(status: ComponentStatus, inputs: str, parent_is_rolled_back: bool = False) -> Operation:
    """Returns the operation of a render whose values and files have this digest.

    An operation that a parent's rollback has caused keeps its guards after that rollback, until the next one begins.
    """
    last = last_operation(status)
    continues = last is not None and expected_inputs(last, status) in ("", inputs)
    operation = last if last and continues else next_operation(status)
    if parent_is_rolled_back and operation.processingDigest != status.processingDigest:
        operation = operation.model_copy(update={"parentRollback": True})
    return operation.model_copy(update={"digest": inputs, "processingDigest": status.processingDigest})
