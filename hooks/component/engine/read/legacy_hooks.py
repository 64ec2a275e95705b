"""Converts the records of Helm hooks that SAP's operator or an older version has written as ordinary waves.

Only a render tells which records belong to hooks. The converted records keep the fields that such an operator expects,
so that it runs no install hook after a downgrade.
"""

from collections.abc import Collection, Container, Iterable

from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import ONCE_DIGEST
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import HookResult, HookRun, Item, Key, Operation, OperationStage, OperationType, Phase

_SUCCEEDED = (Phase.READY, Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)
_HOOK_POLICIES = (ReconcilePolicy.ONCE, ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE)


def is_legacy_hook(item: Item) -> bool:
    """Says whether a record has the policy and the wave that a legacy operator gives to Helm hooks."""
    return item.reconcilePolicy in _HOOK_POLICIES and item.applyOrder != 0


def migrate_hook_records(
    component: Component, hook_names: Collection[tuple[str, str]], objects: Container[Key]
) -> Component:
    """Moves the old records of Helm hooks to `Component.hooks`. `hook_names` has the kind and the name of each hook."""
    last, inventory = component.status.operation, component.status.inventory
    if not (last and hook_names):
        return component
    converted = _convert_hook_records(inventory, hook_names, objects, last)
    if not converted:
        return component
    hooks = {item.key: item for item in (*converted, *component.hooks)}
    remaining = tuple(item for item in inventory if item.key not in {hook.key for hook in converted})
    return component.with_inventory(remaining)._replace(hooks=tuple(hooks.values()))


def _convert_hook_records(
    inventory: Iterable[Item], hooks: Container[tuple[str, str]], objects: Container[Key], last: Operation
) -> list[Item]:
    """Returns the records that belong to hooks, with their runs."""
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
