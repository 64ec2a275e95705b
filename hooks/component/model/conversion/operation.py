"""Writes down what an operation must not do, because the release that has begun it did not do so either.

The engine reads only these facts (`Operation.converted`). The facts about the manifests last until the next operation,
because anything else would restart Pods. The gate opens as soon as the Component is at rest.

The stored `rulesVersion` is never raised, because a release that does not know the facts relies on it.
"""

from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw
from hooks.component.model.status import ConvertedOperation, Operation, OperationStage, Reason, State
from hooks.component.model.workloads import values_at

LAST_WITHOUT_ROLLBACK_HOOKS = 7
_FACTS_BELOW_VERSION = {
    "keepsRandomTriggers": 1,
    "keepsVolumes": 1,
    "ignoresArgoHooks": 4,
    "defersRelease": 4,
    "gated": 4,
}
"""Each fact holds for the operations whose `rulesVersion` is lower than this. A status without that field has 0."""


def _list_facts(version: int) -> dict[str, bool]:
    return {name: True for name, limit in _FACTS_BELOW_VERSION.items() if version < limit}


def has_decrypted_all_files(operation: Operation) -> bool:
    """Says whether the operation began when neither Flux's syntax nor an annotation kept a file encrypted."""
    return operation.rulesVersion < 5


def has_used_older_helm(operation: Operation) -> bool:
    """Says whether the operation began with the results of Helm 4.2.3, which removes the blanks before a separator.

    The first operation after a takeover has the version 0, so Helm's record of the release decides.
    """
    return operation.rulesVersion < 6 and not (operation.takeover and operation.takeover.keepsBlanks)


def has_used_only_floats(operation: Operation) -> bool:
    """Says whether the operation began when templates got the integer of a `targetPath` as a float."""
    return operation.rulesVersion < 7 and not (operation.takeover and operation.takeover.keepsIntegers)


def has_omitted_rollback_hooks(operation: Operation) -> bool:
    """Says whether the operation began when only `spec.rollback` made a chart render its rollback hooks."""
    return operation.rulesVersion <= LAST_WITHOUT_ROLLBACK_HOOKS


def convert_helm_release() -> ConvertedOperation:
    """Returns the facts of an operation that continues a release of Helm, which has none of our rules."""
    return ConvertedOperation(**_list_facts(0))


def convert_operation(component: Raw) -> Raw:
    """Returns the Component with the facts of its operation. A placeholder without a revision needs none."""
    status = component.get("status") or {}
    operation = status.get("operation")
    if not isinstance(operation, dict) or not operation.get("revision"):
        return component
    version = operation.get("rulesVersion") or 0
    facts = _list_facts(version) if isinstance(version, int) else {}
    if not facts:
        return component
    stored = operation.get("converted")
    was_open = isinstance(stored, dict) and not stored.get("gated")
    if was_open or _is_at_rest(status):
        facts.pop("gated", None)
    return {**component, "status": status | {"operation": operation | {"converted": facts}}}


def _is_at_rest(status: Raw) -> bool:
    """Says whether all objects are ready, and no removal waits. An open gate then has nothing to let through."""
    if status["operation"].get("stage") != OperationStage.DONE:
        return False
    reason = conditions_by_type(status.get("conditions")).get("Ready", {}).get("reason")
    is_ready = status.get("state") == State.READY or reason == Reason.ROLLED_BACK
    has_removals = any(values_at(status, "inventory", "*", "since"))
    return is_ready and not has_removals
