"""The pass over a Component that is being deleted."""

from __future__ import annotations

from hooks.component.clusters.remotes import no_turn
from hooks.component.clusters.target import Target
from hooks.component.controllers.ports import Ports
from hooks.component.engine.act.rollout import advance, find_foreign
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.location import LOCAL
from hooks.component.engine.report.outcome import (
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
from hooks.component.model.status import Reason
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

LEAVE = "To leave the objects behind instead, remove the finalizer of this Component"


async def delete_component(component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Deletes the objects of the inventory, after the Components that depend on them. The source is not needed."""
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
    if not isinstance(result, KubeFailure) or not result.permanent:
        return result
    return GONE if await _goes_with_namespace(component, target, ports, deadline) else failed(f"{result.text}. {LEAVE}")


async def _goes_with_namespace(component: Component, target: Target, ports: Ports, deadline: Deadline) -> bool:
    """Says whether Kubernetes deletes all dependents anyway. It has then also deleted the account's RoleBindings."""
    home = component.namespace
    if target.location.server != LOCAL or any(item.namespace != home for item in component.status.inventory):
        return False
    namespace = await ports.kube.get_namespace(home, deadline)
    return isinstance(namespace, dict) and "deletionTimestamp" in namespace["metadata"]


async def _delete(component: Component, target: Target, ports: Ports, deadline: Deadline) -> Result:
    foreign = await find_foreign(component, target.objects, ports.kube, deadline)
    if foreign is not None:
        return foreign if isinstance(foreign, KubeFailure) else blocked(foreign)
    listener = ports.recorder.listener(component, target)
    plan = await advance(component, {}, target.objects, ports.kube, deadline, listener)
    return plan if isinstance(plan, KubeFailure) else after_removal(plan)
