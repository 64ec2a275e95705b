"""Migrates a status without `operation`, in which Helm hooks are waves. SAP's operator and older versions write it.

The records of Helm hooks keep the fields that such an operator expects, so that it runs no install hook after a
downgrade.
"""

from collections.abc import Container, Iterable, Mapping
from contextlib import suppress

from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time
from hooks.component.engine.read.digest import ONCE_DIGEST, component_digest
from hooks.component.engine.read.sap_digest import sap_digest
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import (
    HookResult,
    HookRun,
    Item,
    Key,
    Operation,
    OperationStage,
    OperationType,
    Phase,
    State,
)

HOOKS_PENDING = "pending"
"""A value of `storedHooks`: the Secret may exist, but does not have the Helm hooks of this operation yet."""
_SUCCEEDED = (Phase.READY, Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)
_HOOK_POLICIES = (ReconcilePolicy.ONCE, ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE)


def infer_operation(component: Raw) -> Raw:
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


def is_only_resumed(component: Raw, references: Mapping[str, str]) -> bool:
    """Says whether only `spec.suspend` has changed since a migrated operation, which has no digest of its values."""
    status, spec = component["status"], component["spec"]
    last = status.get("operation")
    if not last or last.get("digest") or not status.get("appliedGeneration"):
        return False
    meta = component["metadata"] | {"generation": status["appliedGeneration"]}
    base = {name: value for name, value in spec.items() if name != "suspend"}
    earlier = [component | {"metadata": meta, "spec": variant} for variant in (base, base | {"suspend": False})]
    with suppress(RecursionError):  # from values with hundreds of levels
        digests = (digest(variant, references) for variant in earlier for digest in (component_digest, sap_digest))
        return last.get("processingDigest") in digests
    return False


def is_legacy_hook(item: Item) -> bool:
    """Says whether a record has the policy and the wave that a legacy operator gives to Helm hooks."""
    return item.reconcilePolicy in _HOOK_POLICIES and item.applyOrder != 0


def convert_hook_records(
    inventory: Iterable[Item], hooks: Container[tuple[str, str]], objects: Container[Key], last: Operation
) -> list[Item]:
    """Returns the records that belong to hooks, with their runs. `hooks` has the kind and the name of each."""
    found = (item for item in inventory if (item.kind, item.name) in hooks and item.key not in objects)
    migrated = not last.digest  # then a patch can have given a hook any policy
    needed = (item for item in found if item.is_needed)
    # An object with data that a new chart has turned into a hook would otherwise be pruned.
    kept = (item for item in needed if migrated or item.reconcilePolicy in _HOOK_POLICIES or may_hold_data(item.key))
    return [_convert_hook_record(item, last) for item in kept]


def _convert_hook_record(item: Item, last: Operation) -> Item:
    # An upgrade that has not been rendered yet still has the records of the installation.
    of_install = item.digest == ONCE_DIGEST and last.type is OperationType.INSTALL
    current = of_install or (item.standsFor or item.digest).endswith(last.processingDigest or "-")
    result = HookResult.SUCCEEDED if item.phase in _SUCCEEDED else None
    run = HookRun(operation=last.revision if current else 0, result=result)
    # Such an operator obeys `hook-succeeded` only after the last wave of the event.
    unpurged = current and item.phase is Phase.READY and last.stage is not OperationStage.DONE
    return item.model_copy(update={"hook": run, "phase": Phase.CREATING if unpurged else item.phase})
