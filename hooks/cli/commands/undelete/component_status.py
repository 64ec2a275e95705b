"""Computes the status with which a new Component continues where the deleted one stood before its deletion. No I/O."""

from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import ObjectView
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time, parse_time
from hooks.component.engine.read.before_deletion import SAVED_FIELDS, unpack_records
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.digest import ONCE_DIGEST
from hooks.component.engine.read.helm_hooks import DELETE_EVENTS
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import OperationStage, OperationType, Phase, State

_DROPPED_FIELDS = frozenset(
    ("beforeDeletion", "conditions", "details", "waits", "unconfirmed", "existingObjects", "processingSince")
)


def read_saved(obj: ObjectView) -> Component:
    """Returns the parsed Component. Raises `CommandError` if its status is not valid."""
    component = read_component(obj.raw)
    if not isinstance(component, Component):
        raise CommandError(f"{obj.key}: {component.text}")
    return component


def status_before_deletion(old: Component) -> Raw:
    """Returns the status for the new Component. It has the fingerprint of the passwords, and the history."""
    status = {name: value for name, value in old.raw["status"].items() if name not in (*_DROPPED_FIELDS, *SAVED_FIELDS)}
    records = unpack_records(old.status.beforeDeletion)
    status |= _infer_records(old) if records is None else records
    return status | {"state": str(State.PENDING), "createdAt": old.created and format_time(old.created)}


def _infer_records(old: Component) -> Raw:
    """Reverses the deletion's changes as far as they are known, if an older operator has begun it."""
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
