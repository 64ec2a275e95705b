"""Rebuilds `status.beforeDeletion` for a deletion that an earlier release has begun, or that had no room for it."""

from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time
from hooks.component.model.component import Component
from hooks.component.model.digest import ONCE_DIGEST
from hooks.component.model.helm import DELETE_EVENTS
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import OperationStage, OperationType, Phase


def infer_records_before_deletion(old: Component) -> Raw:
    """Reverses the deletion's changes as far as they are known."""
    status, began = old.raw["status"], parse_time(old.raw["metadata"].get("deletionTimestamp"))
    inventory = []
    for record in status.get("inventory") or ():
        since = parse_time(record.get("since"))
        if since and began and since >= began:
            digest = ONCE_DIGEST if record["reconcilePolicy"] == ReconcilePolicy.ONCE else ""
            kept = {name: value for name, value in record.items() if name not in ("since", "settled")}
            inventory.append(kept | {"digest": digest, "phase": str(Phase.READY)})
        elif (record.get("hook") or {}).get("event") not in DELETE_EVENTS:
            inventory.append(record)
    operation = old.status.operation
    if operation is None:
        return {"inventory": inventory}
    changes = {}
    if operation.type is OperationType.DELETE:
        is_first = operation.revision <= 1 and not operation.takeover
        kind = OperationType.INSTALL if is_first or not old.status.appliedGeneration else OperationType.UPGRADE
        stage = OperationStage.DONE if old.status.appliedGeneration else OperationStage.OBJECTS
        changes = {"type": str(OperationType.ROLLBACK if operation.rollback else kind), "stage": str(stage)}
    return {"inventory": inventory, "operation": status["operation"] | changes}
