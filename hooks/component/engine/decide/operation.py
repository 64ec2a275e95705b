"""Decides whether the last operation continues, or a new install or upgrade begins.

An upgrade follows from a digest of the values and files in use, which the render computes. `status.revision` counts
more changes than that, because dependencies and timeouts need it to.
"""

from hooks.component.model.status import ComponentStatus, Operation, OperationStage, OperationType

RULES_VERSION = 4
"""Version 1 renews random triggers, grows volumes, prunes early, and does not wait for a PVC without a consumer.
Version 2 stores the release before it applies anything, deletes unused CRDs in a rollback, and prunes servers early.
Version 3 prunes dropped admission rules first, and does not let an object that has been ready hold back the pruning.
It also rolls back for a failed health check before the timeout, and applies objects beside an earlier post hook.
Version 4 prunes an object without a confirmation if its external resource is kept.

An operation keeps the version with which it began, so that an upgrade of the operator does not by itself restart,
resize or prune anything.
"""
FIRST_VERSION_TO_PRUNE_EARLY = 1
FIRST_VERSION_TO_INSPECT_PVCS = 1
FIRST_VERSION_TO_ROLL_BACK_CRDS = 2
FIRST_VERSION_TO_PRUNE_SERVERS_EARLY = 2
FIRST_VERSION_TO_PRUNE_WHILE_UNREADY = 3
FIRST_VERSION_TO_ROLL_BACK_FAILED_OBJECTS = 3
FIRST_VERSION_TO_PASS_POST_HOOKS = 3
FIRST_VERSION_TO_PRUNE_HARMLESS_OBJECTS = 4
FIRST_VERSION_TO_STORE_RELEASES = 2
NO_OPERATION = Operation(type=OperationType.INSTALL, revision=0)
"""A placeholder that replaces the last operation when the status must forget it."""


def last_operation(status: ComponentStatus) -> Operation | None:
    return status.operation if status.operation and status.operation.revision != NO_OPERATION.revision else None


def next_operation(status: ComponentStatus) -> Operation:
    """Returns the operation that begins in the current revision, if the values or the files have changed."""
    last, revision = last_operation(status), status.revision or 1
    installed = last is not None and (last.type is not OperationType.INSTALL or last.stage is OperationStage.DONE)
    kind = OperationType.UPGRADE if installed else OperationType.INSTALL
    takeover = last.takeover if last else None
    return Operation(
        type=kind,
        revision=revision,
        startedAt=status.revisedAt,
        takeover=takeover,
        nothingWritten=last is not None and is_unchanged_since_success(last),
        rulesVersion=RULES_VERSION,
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
