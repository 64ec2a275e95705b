"""The pass over a Component that is being deleted."""

from __future__ import annotations

from hooks.component.clusters.remotes import no_turn
from hooks.component.clusters.target import Target
from hooks.component.controllers.ports import Ports
from hooks.component.engine.act.rollout import advance, find_foreign
from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import (
    AT_ONCE,
    GONE,
    RETRY,
    Result,
    after_removal,
    blocked,
    deletion_pending,
    failed,
    moved,
    stopped,
)
from hooks.component.model.faults import Fault
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Reason
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

LEAVE = "To leave the objects behind instead, remove the finalizer of this Component"


async def delete_component(component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Deletes the objects of the inventory, after the Components that depend on them. The source is not needed."""
    inventory = component.status.inventory
    if any(item.deletePolicy is not DeletePolicy.ORPHAN for item in inventory):
        orphans = await ports.cascade.orphans(component, deadline)
        if isinstance(orphans, KubeFailure):
            return await _unless_namespace_goes(orphans, component, ports, deadline)
        if orphans:  # stored first, since the proof can go with its Namespace
            kept = tuple(item.model_copy(update={"deletePolicy": DeletePolicy.ORPHAN}) for item in inventory)
            return deletion_pending("all objects stay, as --cascade=orphan asks", AT_ONCE)._replace(inventory=kept)
    result = await _delete_inventory(component, ports, deadline)
    if result is GONE:
        await ports.cascade.clean_up(component, deadline)
    return result


async def _delete_inventory(component: Component, ports: Ports, deadline: Deadline) -> Result:
    begun = any(one.reason == Reason.DELETION_PROCESSING for one in component.status.conditions)
    if not begun and (waiting := await ports.dependencies.before_deletion(component, deadline)):
        return waiting
    if component.finalizers:
        return blocked(f"the Component has the finalizers {some_of(component.finalizers)} of somebody else")
    if not component.status.inventory:
        return GONE
    target = await ports.clusters.target(component, deadline)
    if isinstance(target, KubeFailure):
        return target
    if not isinstance(target, Target):
        return deletion_pending(f"{target.text}. {LEAVE}", RETRY)
    return moved(component, target.location) or await _delete_in(target, component, ports, deadline)


async def _delete_in(target: Target, component: Component, ports: Ports, deadline: Deadline) -> Result:
    async with ports.clusters.turn(component, target) as free:
        if not free:
            return no_turn(target.location.server)
        result = await target.guarded(_delete(component, target, ports, deadline))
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
    if not remote and all(item.namespace == home for item in component.status.inventory):
        namespace = await ports.kube.get_namespace(home, deadline)
        if isinstance(namespace, dict) and "deletionTimestamp" in namespace["metadata"]:
            return GONE
    return failed(f"{failure.text}. {LEAVE}")


async def _delete(component: Component, target: Target, ports: Ports, deadline: Deadline) -> Result:
    foreign = await find_foreign(component, target.objects, ports.kube, deadline)
    if foreign is not None:
        return foreign if isinstance(foreign, KubeFailure) else blocked(foreign)
    listener = ports.recorder.listener(component, target)
    plan = await advance(component, {}, target.objects, ports.kube, deadline, listener)
    return plan if isinstance(plan, KubeFailure) else after_removal(plan)
