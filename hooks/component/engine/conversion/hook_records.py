"""Converts the records of Helm hooks that SAP's operator or an earlier release has written as ordinary waves.

Only a render tells which records belong to hooks. The converted records keep the fields that such an operator expects,
so that it runs no install hook after a downgrade.
"""

from collections.abc import Collection, Container, Iterable

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.component import Component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.digest import ONCE_DIGEST
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import HOOK
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import HookResult, HookRun, Item, Operation, OperationStage, OperationType, Phase

_SUCCEEDED = (Phase.READY, Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)
_HOOK_POLICIES = (ReconcilePolicy.ONCE, ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE)


def _looks_like_hook(item: Item) -> bool:
    """Says whether a record has the policy and the wave that such an operator gives to Helm hooks."""
    return item.reconcilePolicy in _HOOK_POLICIES and item.applyOrder != 0


def is_unconverted_hook(item: Item, live: Raw) -> bool:
    """Recognizes the record of a Helm hook without a render, as a deletion must."""
    return HOOK in annotations_of(live) and _looks_like_hook(item)


def without_hook_records(inventory: Iterable[Item], hook_names: Container[tuple[str, str]]) -> list[Item]:
    """Leaves out the records of Helm hooks, for the checks that run before `convert_hook_records`."""
    return [item for item in inventory if not (_looks_like_hook(item) and (item.kind, item.name) in hook_names)]


def convert_hook_records(
    component: Component, hook_names: Collection[tuple[str, str]], objects: Container[Key]
) -> Component:
    """Moves the old records of Helm hooks to `Component.hooks`. `hook_names` has the kind and the name of each hook."""
    last, inventory = component.status.operation, component.status.inventory
    if not (last and hook_names):
        return component
    converted = _find_hook_records(inventory, hook_names, objects, last)
    if not converted:
        return component
    hooks = {item.key: item for item in (*converted, *component.hooks)}
    remaining = tuple(item for item in inventory if item.key not in {hook.key for hook in converted})
    return component.with_inventory(remaining)._replace(hooks=tuple(hooks.values()))


def _find_hook_records(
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
