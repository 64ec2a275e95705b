"""The pass over a Component that is being deleted."""

from __future__ import annotations

from collections.abc import Iterable

from hooks.component.clusters.remotes import no_turn
from hooks.component.clusters.target import Target
from hooks.component.controllers.cascade import Propagation, can_lose_data
from hooks.component.controllers.delete_hooks import has_hooks_to_run, run_delete_hooks
from hooks.component.controllers.home import home_goes, release_runs
from hooks.component.controllers.ports import Ports
from hooks.component.engine.act.rollout import Rollout, find_foreign
from hooks.component.engine.decide.hook_steps import is_settled
from hooks.component.engine.decide.operation import UNINSTALLED
from hooks.component.engine.decide.records import unneeded
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.engine.read.digest import component_digest
from hooks.component.engine.report.outcome import (
    AT_ONCE,
    GONE,
    RETRY,
    WITHOUT_HOOKS,
    Outcome,
    Result,
    after_removal,
    blocked,
    deletion_pending,
    during_hooks,
    failed,
    moved,
    stopped,
)
from hooks.component.model.faults import Fault
from hooks.component.model.kinds import manages
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item, Operation, OperationStage, OperationType, Reason
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

LEAVE = "To leave the objects behind instead, remove the finalizer of this Component"


async def delete_component(component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Deletes the objects of the inventory, after the Components that depend on them. The source is not needed."""
    inventory, operation = component.status.inventory, component.status.operation
    records, propagation = (*inventory, *component.hooks), Propagation.DELETE
    if any(item.deletePolicy is not DeletePolicy.ORPHAN for item in records) or (operation and operation.deleteHooksIn):
        found = await ports.cascade.propagation(component, deadline)
        if isinstance(found, KubeFailure):
            return await _unless_namespace_goes(found, component, ports, deadline)
        if (propagation := found) is Propagation.ORPHAN:  # stored first, since the proof can go with its Namespace
            return deletion_pending("all objects stay, as --cascade=orphan asks", AT_ONCE)._replace(
                inventory=_orphaned(inventory),
                hooks=_orphaned(component.hooks),
                operation=operation and operation.model_copy(update={"deleteHooksIn": ()}),
            )
    result = await _delete_inventory(component, propagation, ports, deadline)
    if result is not GONE:
        return result
    failure = await ports.hook_store.clear(component, deadline) if operation and operation.storedHooks else None
    if failure is None or failure.permanent:
        failure = await ports.history.clear(component, deadline)
    if failure and not failure.permanent:
        return failure
    await ports.cascade.clean_up(component, deadline)
    return GONE


def _orphaned(records: Iterable[Item]) -> tuple[Item, ...]:
    return tuple(item.model_copy(update={"deletePolicy": DeletePolicy.ORPHAN}) for item in records)


async def _delete_inventory(component: Component, propagation: Propagation, ports: Ports, deadline: Deadline) -> Result:
    operation = component.status.operation
    begun = any(one.reason == Reason.DELETION_PROCESSING for one in component.status.conditions)
    begun |= operation is not None and operation.type is OperationType.DELETE
    if not begun and (waiting := await ports.dependencies.before_deletion(component, deadline)):
        if isinstance(waiting, KubeFailure):
            return waiting
        # So the records settle during this wait, and a chain of Components waits for that only once.
        now = ports.kube.now()
        return waiting._replace(inventory=tuple(unneeded(item, now) for item in component.status.inventory))
    if component.finalizers:
        return blocked(f"the Component has the finalizers {some_of(component.finalizers)} of somebody else")
    if not (component.status.inventory or has_hooks_to_run(component) or not all(map(is_settled, component.hooks))):
        return GONE
    if operation and operation.storedHooks:
        await ports.hook_store.attach(component, deadline)
    target = await ports.clusters.target(component, deadline)
    if isinstance(target, KubeFailure):
        return target
    if not isinstance(target, Target):
        if await ports.clusters.is_gone(component, deadline):
            return GONE
        return deletion_pending(f"{target.text}. {LEAVE}", RETRY)
    return moved(component, target.location) or await _delete_in(
        target, component, propagation is Propagation.UNKNOWN and not begun, ports, deadline
    )


async def _delete_in(target: Target, component: Component, unproven: bool, ports: Ports, deadline: Deadline) -> Result:
    async with ports.clusters.turn(component, target) as free:
        if not free:
            return no_turn(target.location.server)
        result = await target.guarded(_delete(component, unproven, target, ports, deadline))
    if isinstance(result, Fault):
        return stopped(result)
    return (
        await _unless_namespace_goes(result, component, ports, deadline) if isinstance(result, KubeFailure) else result
    )


async def _unless_namespace_goes(
    failure: KubeFailure, component: Component, ports: Ports, deadline: Deadline
) -> Result:
    """A refusal ends the deletion if Kubernetes deletes all dependents anyway. It has then also deleted the rights."""
    if not failure.permanent:
        return failure
    home, remote = component.namespace, (component.raw.get("spec") or {}).get("kubeConfig")
    records = (*component.status.inventory, *component.hooks)
    if not remote and all(item.namespace == home for item in records) and await home_goes(component, ports, deadline):
        held = await release_runs(component, ports, deadline)
        return held if held and not held.permanent else GONE
    return failed(f"{failure.text}. {LEAVE}")


async def _delete(component: Component, unproven: bool, target: Target, ports: Ports, deadline: Deadline) -> Result:
    """Runs the pre-delete hooks, deletes the objects, and runs the post-delete hooks.

    `unproven` says that the Component may have been deleted with `--cascade=orphan`.
    """
    listener = ports.recorder.listener(component, target)
    rollout = Rollout(target.objects, ports.kube, deadline, component_digest(component.raw, {}), listener)
    if unproven and (waiting := await _await_confirmation(component, rollout, ports)):
        return waiting
    operation = _as_deletion(component.status.operation)
    if operation.stage is OperationStage.PRE_HOOKS:
        plan = await run_delete_hooks(component, operation, rollout, ports)
        if not isinstance(plan, Plan) or not plan.done:
            return _with(_of_hooks(plan), operation)
        component, operation = (
            _with_bases(component._replace(hooks=plan.inventory)),
            operation.at(OperationStage.OBJECTS),
        )
    if operation.stage is OperationStage.OBJECTS:
        result = await _delete_objects(component, rollout)
        if result is not GONE:
            return _with(
                result, operation if isinstance(result, Outcome) and _has_begun(result, component) else None, component
            )
        component, operation = component.with_inventory(()), operation.at(OperationStage.POST_HOOKS)
    plan = await run_delete_hooks(component, operation, rollout, ports)
    if not isinstance(plan, Plan) or not plan.done:
        return _with(_of_hooks(plan), operation, component)
    if not has_hooks_to_run(component):
        return GONE
    # Stored first: the next pass removes the manifests of the hooks.
    return GONE._replace(after=AT_ONCE, inventory=(), hooks=plan.inventory, operation=operation.at(OperationStage.DONE))


async def _await_confirmation(component: Component, rollout: Rollout, ports: Ports) -> Result | None:
    """Blocks the whole deletion if it could lose data, so that the application keeps running until the user decides."""
    confirmation = Confirmation("delete", component.uid)
    if (
        not can_lose_data(component)
        or confirmation.given(component)
        or await home_goes(component, ports, rollout.deadline)
    ):
        return None
    data = await rollout.find_data(component)
    if isinstance(data, KubeFailure):
        return data
    effects = [f"delete {some_of(list(map(str, data)))} with the data"] * bool(data)
    effects += ["run the delete hooks"] * has_hooks_to_run(component)
    if not effects:
        return None
    return blocked(
        "the Lease of this Component is missing, so the operator cannot tell whether --cascade=orphan was used. "
        f"To keep the objects, set spec.deletePolicy to Orphan. Or, to {' and '.join(effects)}, {confirmation.advice}"
    )


async def _delete_objects(component: Component, rollout: Rollout) -> Result:
    foreign = await find_foreign(component, rollout.objects, rollout.kube, rollout.deadline)
    if foreign is not None:
        return foreign if isinstance(foreign, KubeFailure) else blocked(foreign)
    plan = await rollout.advance(component, {})
    return plan if isinstance(plan, KubeFailure) else after_removal(plan)


def _as_deletion(last: Operation | None) -> Operation:
    if last is not None and last.type is OperationType.DELETE:
        return last
    return (last or UNINSTALLED).model_copy(update={"type": OperationType.DELETE, "stage": OperationStage.PRE_HOOKS})


def _has_begun(outcome: Outcome, component: Component) -> bool:
    """A deletion that is blocked before its first step can still wait for a new Component that depends on this one."""
    return outcome.reason is not Reason.DELETION_BLOCKED or has_hooks_to_run(component)


def _with_bases(component: Component) -> Component:
    """The objects of hooks stay. Among the other records, they keep the definitions of their kinds too."""
    inventory = component.status.inventory
    types, keys = [one for item in inventory for one in item.managedTypes], {item.key for item in inventory}
    instances = [one for one in component.hooks if manages(types, one.group, one.version, one.kind)]
    added = (one.model_copy(update={"hook": None}) for one in instances if one.key not in keys)
    hooks = tuple(one for one in component.hooks if one not in instances)
    return component.with_inventory((*inventory, *added))._replace(hooks=hooks)


def _of_hooks(plan: Plan | Fault | KubeFailure) -> Result:
    if isinstance(plan, Fault):
        return blocked(f"{plan.text}. {WITHOUT_HOOKS}")
    return plan if isinstance(plan, KubeFailure) else during_hooks(plan, deleting=True)


def _with(result: Result, operation: Operation | None, component: Component | None = None) -> Result:
    """Adds what the earlier stages of this pass have changed."""
    if isinstance(result, KubeFailure) or operation is None:
        return result
    if component is not None:
        inventory = component.status.inventory if result.inventory is None else result.inventory
        result = result._replace(inventory=inventory, hooks=component.hooks if result.hooks is None else result.hooks)
    return result._replace(operation=operation)
