"""Converts a status that SAP's operator (docs/apps/from-sap.md) or an earlier release has written.

`read_component` calls `convert_status` at the start of a pass, so that the later steps see only the current format.
"""

from contextlib import suppress

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.times import parse_time
from hooks.component.model.conversion.gate import convert_gate
from hooks.component.model.conversion.operation import convert_operation
from hooks.component.model.digest import ONCE_DIGEST
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy, UpdatePolicy, read_policy
from hooks.component.model.status import HOOKS_PENDING, OperationStage, OperationType, Phase, State

_DEFAULT_POLICIES = {
    "adoptionPolicy": AdoptionPolicy.IF_UNOWNED,
    "reconcilePolicy": ReconcilePolicy.ON_OBJECT_CHANGE,
    "updatePolicy": UpdatePolicy.SSA_OVERRIDE,
    "deletePolicy": DeletePolicy.ORPHAN,
}
"""For old records without policies, until the manifests are rendered. In doubt, nothing is deleted."""


def convert_status(component: Raw) -> Raw:
    """Returns the Component with a status in the current format."""
    component = _convert_sap_status(component)
    component = _infer_operation(component)
    return convert_operation(convert_gate(component))


def is_from_sap(component: Raw) -> bool:
    """Says whether SAP's operator wrote the status last. It drops `releaseService`, a field that it does not know."""
    finalizers, status = component["metadata"].get("finalizers") or (), component.get("status") or {}
    return SAP_OPERATOR_NAME in finalizers and "releaseService" not in status


def _convert_sap_status(component: Raw) -> Raw:
    """Returns the Component with its status converted to our format, if SAP's operator wrote that status last."""
    status = component.get("status") or {}
    if not is_from_sap(component):
        return component
    rendered = _inventory_digest(status)
    changes = {
        "releaseService": SAP_OPERATOR_NAME,
        "processingDigest": status.get("lastProcessingDigest"),  # it counts a revision later than it notes the digest
        "revision": status.get("revision") or (1 if status.get("lastAppliedAt") else None),
        "inventory": [_convert_record(item, rendered) for item in status.get("inventory") or ()] or None,
    }
    return {**component, "status": {name: value for name, value in (status | changes).items() if value is not None}}


def _inventory_digest(status: Raw) -> str | None:
    """Returns the digest of the Component if the inventory is certain to be from that version, not an older one."""
    digest: str | None = status.get("processingDigest")
    in_inventory = any(str(item.get("digest")).endswith(f"@{digest}") for item in status.get("inventory") or ())
    return digest if in_inventory or status.get("state") == State.READY or status.get("processingSince") else None


def _convert_record(stored: Raw, rendered: str | None) -> Raw:
    item: Raw = {"group": "", "digest": "", "applyOrder": 0, "deleteOrder": 0}
    item |= {name: value for name, value in stored.items() if value}
    for name, default in _DEFAULT_POLICIES.items():
        with suppress(ValueError):  # the caller names the field
            item[name] = str(read_policy(type(default), item.get(name, "")) or default)
    # An object with random content never leaves these phases there. It must agree with the objects that follow it.
    unsettled = item.get("phase") in (Phase.CREATING, Phase.UPDATING) and item["updatePolicy"] != UpdatePolicy.RECREATE
    if rendered and item["digest"] not in ("", ONCE_DIGEST) and not unsettled:
        item["standsFor"] = rendered
    return item


def _infer_operation(component: Raw) -> Raw:
    """Adds `status.operation` for the current revision, if it is missing or outdated and anything was applied."""
    status = component.get("status") or {}
    stale = status["operation"] if _is_operation_outdated(status) else None
    status = {name: value for name, value in status.items() if name != "operation" or not stale}
    installed = bool(status.get("appliedGeneration") or status.get("lastAppliedAt"))
    revision = status.get("revision")
    if "operation" in status or not isinstance(revision, int) or not (installed or status.get("inventory")):
        return component
    done = status.get("state") == State.READY or (installed and revision == 1)
    operation = {
        "type": str(OperationType.UPGRADE if installed and revision > 1 else OperationType.INSTALL),
        "stage": str(OperationStage.DONE if done else OperationStage.PRE_HOOKS),
        "revision": revision,
        "startedAt": status.get("revisedAt"),
        "processingDigest": status.get("processingDigest"),
        "storedHooks": stale
        and stale.get("storedHooks")
        and HOOKS_PENDING,  # their Secret must still be replaced or deleted
    }
    return {**component, "status": status | {"operation": {name: value for name, value in operation.items() if value}}}


def _is_operation_outdated(status: Raw) -> bool:
    """Says whether an operator that does not know `status.operation` has reconciled since that field was stored."""
    stored, digest = status.get("operation"), status.get("processingDigest")
    if not isinstance(stored, dict) or stored.get("type") == OperationType.DELETE or not stored.get("revision"):
        return False
    if dig(status, "gate", "waiting"):  # the operation is that of the running release
        return False
    done, current = stored.get("stage") == OperationStage.DONE, stored.get("processingDigest") == digest
    if status.get("state") == State.READY:
        return not (done and current) or "rollback" in stored
    ready_at, started_at = parse_time(status.get("lastAppliedAt")), parse_time(stored.get("startedAt"))
    became_ready = ready_at and (not started_at or ready_at > started_at)
    if stored.get("type") == OperationType.INSTALL and not done and became_ready:
        return True
    # Only a pass that stores the operation of a version also makes records with the digest of that version.
    inventory = status.get("inventory") or ()
    return not current and any(str(item.get("digest")).endswith(f"@{digest}") for item in inventory)
