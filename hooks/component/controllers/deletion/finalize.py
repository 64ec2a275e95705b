"""Finalizes a Component: waits for depending Components, runs the Helm delete hooks, and deletes the objects."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from http import HTTPStatus

from hooks.common.advice import Message
from hooks.common.kube_types.results import KubeFailure, RequestRefused
from hooks.common.text import list_first
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.deletion.confirmation import await_confirmation
from hooks.component.controllers.deletion.delete_hooks import run_delete_hooks
from hooks.component.controllers.deletion.remaining_volumes import leaves_volumes
from hooks.component.controllers.deletion.terminating_namespace import namespace_is_terminating, release_finalizers
from hooks.component.controllers.handover.offers import check_handed_over
from hooks.component.controllers.history import delete_revisions
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.recovery import recover_status
from hooks.component.controllers.slots import run_in_cluster
from hooks.component.controllers.stores.cascade import Propagation
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.act.deletion_checks import find_foreign_instance
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.applying.records import mark_unneeded
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.pruning.keep_or_delete import delete_policies, has_hooks_to_run
from hooks.component.engine.decide.release.hook_steps import is_settled
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.engine.decide.rollback.reverts import is_paused
from hooks.component.engine.report.outcome import (
    AT_ONCE,
    DELETED,
    REQUEUE_NOW,
    RETRY_DELAY,
    Outcome,
    StatusChanges,
    delete_hook_outcome,
    deletion_blocked,
    deletion_outcome,
    deletion_pending,
    failed,
)
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.digest import component_digest
from hooks.component.model.faults import FaultError
from hooks.component.model.kinds import covers_kind, is_custom
from hooks.component.model.messages import explain, sentences
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item, Operation, OperationStage, OperationType, Reason
from hooks.component.stored.release import read_record


async def delete_component(component: Component, ports: Ports) -> Outcome:
    """Deletes the objects of the inventory, after the Components that depend on them. The source is not needed."""
    release = Release()
    with suppress(RequestRefused):
        secret = await ports.releases.get_secret(component)
        release = Release(secret, read_record(secret))
    if recovered := await recover_status(component, release, ports):
        return recovered
    inventory, operation = component.status.inventory, component.status.operation
    records, propagation = (*inventory, *component.hooks), Propagation.DELETE
    has_delete_hooks = bool(operation and operation.deleteHooksIn)
    if reads_lease := has_delete_hooks or any(item.deletePolicy is not DeletePolicy.ORPHAN for item in records):
        try:
            propagation = await ports.cascade.read_propagation(component)
        except RequestRefused as error:
            return await _handle_refusal(error.failure, component, ports)
        if propagation is Propagation.ORPHAN:  # stored first: the Lease can vanish with its Namespace
            changes = StatusChanges(
                inventory=_with_orphan_policy(inventory),
                hooks=_with_orphan_policy(component.hooks),
                operation=operation and operation.model_copy(update={"deleteHooksIn": ()}),
            )
            cause = "all objects are kept, because --cascade=orphan was used"
            return deletion_pending(cause, REQUEUE_NOW).merge(changes)
    result = await delete_inventory(component, propagation, ports)
    if result is not DELETED:
        return await _with_undelete_advice(_with_permission_advice(result), component, ports)
    with suppress(RequestRefused):  # a refusal does not block the deletion
        await _delete_release(component, release, ports)
    with suppress(RequestRefused):
        await delete_revisions(component, release, ports)
    if not reads_lease:  # otherwise this pass has seen that the Lease is gone or still has its owner
        await ports.cascade.delete_lease(component)
    return DELETED


async def _delete_release(component: Component, release: Release, ports: Ports) -> None:
    status = component.status
    is_orphaned = bool(status.inventory) and all(item.deletePolicy is DeletePolicy.ORPHAN for item in status.inventory)
    keeps_values = is_orphaned or delete_policies(component).orphan
    if status.keyFingerprint and not keeps_values:  # the templates have generated values
        keeps_values = await leaves_volumes(component, release, ports)
    await ports.releases.delete(component, release.secret, keeps_values=keeps_values)


def _with_permission_advice(result: Outcome) -> Outcome:
    """Puts the step that deletes the objects before any step that leaves them behind."""
    if result.error_code != HTTPStatus.FORBIDDEN:
        return result
    advice = (remedies.RESTORE_PERMISSIONS.advise(), *result.message.advice)
    return result._replace(message=replace(result.message, advice=advice))


async def _with_undelete_advice(result: Outcome, component: Component, ports: Ports) -> Outcome:
    """Offers to cancel a deletion that is blocked before it has deleted an object."""
    if not (result.reason is Reason.DELETION_BLOCKED or result.next_pass.blockers):
        return result
    operation = _delete_operation(result.changes.operation or component.status.operation)
    inventory = result.inventory_of(component)
    is_intact = operation.stage is OperationStage.PRE_HOOKS or any(item.is_needed for item in inventory)
    if not is_intact or await namespace_is_terminating(component, ports):
        return result
    undelete = component.advisor.for_component(remedies.UNDELETE)
    parts = (result.message, undelete) if result.unconfirmed else (undelete, result.message)
    return result._replace(message=Message.join(parts))


def _with_orphan_policy(records: Iterable[Item]) -> tuple[Item, ...]:
    return tuple(item.model_copy(update={"deletePolicy": DeletePolicy.ORPHAN}) for item in records)


async def delete_inventory(component: Component, propagation: Propagation, ports: Ports) -> Outcome:
    """Runs the delete hooks and deletes the objects, as far as this pass can. The stored Secrets and Leases remain."""
    operation = component.status.operation
    started = any(condition.reason == Reason.DELETION_PROCESSING for condition in component.status.conditions)
    started |= operation is not None and operation.type is OperationType.DELETE
    if not started and (wait_result := await ports.dependencies.check_deletion(component)):
        # Marked now, so that `SETTLE_TIME` passes during this wait, not once for each Component of a chain.
        now = ports.kube.now()
        unneeded = tuple(mark_unneeded(item, now) for item in component.status.inventory)
        return wait_result.merge(StatusChanges(inventory=unneeded))
    if component.foreign_finalizers:
        finalizers = list_first(component.foreign_finalizers)
        return deletion_blocked(Message(f"the Component still has the finalizers {finalizers} of other controllers"))
    if not (component.status.inventory or has_hooks_to_run(component) or not all(map(is_settled, component.hooks))):
        return DELETED
    try:
        target = await ports.steps.resolve_cluster(component)
    except FaultError as error:
        if await ports.clusters.is_gone(component):
            return DELETED
        return deletion_pending(sentences(error.fault.message, _abandon_advice(component)), RETRY_DELAY)
    stages = _run_stages(component, None if started else propagation, target, ports)
    try:
        return await run_in_cluster(stages, component, target, ports)
    except RequestRefused as error:
        return await _handle_refusal(error.failure, component, ports)


async def _handle_refusal(failure: KubeFailure, component: Component, ports: Ports) -> Outcome:
    """Ends the deletion despite a refusal if all dependents are in the Component's own terminating Namespace.

    Kubernetes deletes them anyway, and has already deleted the permissions that this pass lacks.
    """
    namespace, remote = component.namespace, (component.raw.get("spec") or {}).get("kubeConfig")
    records = (*component.status.inventory, *component.hooks)
    all_inside = not remote and all(item.namespace == namespace for item in records)
    if all_inside and await namespace_is_terminating(component, ports):
        with suppress(RequestRefused):
            await release_finalizers(component, ports)
        return DELETED
    return failed(explain(failure.text, _abandon_advice(component)), failure.code)


def _abandon_advice(component: Component) -> Message:
    patch = {"metadata": {"finalizers": component.foreign_finalizers or None}}
    return component.advisor.for_component(remedies.REMOVE_FINALIZER, patch)


async def _run_stages(
    component: Component, propagation: Propagation | None, target: TargetCluster, ports: Ports
) -> Outcome:
    """Runs the pre-delete hooks, deletes the objects, and runs the post-delete hooks."""
    listener = ports.steps.new_listener(component, target)
    rollout = Rollout(target.client, ports.kube, component_digest(component.raw, {}), listener)
    rollout = rollout._replace(readiness=ports.wrap_readiness(rollout.readiness))
    if stopped := await _check_deletion(component, propagation, target, rollout, ports):
        return stopped
    operation = _delete_operation(component.status.operation)
    if operation.stage is OperationStage.PRE_HOOKS:
        hooks, unfinished = await _run_hooks(component, operation, rollout, ports)
        if unfinished:
            return _with_progress(unfinished, operation)
        component = _protect_hook_crds(component._replace(hooks=hooks))
        operation = operation.with_stage(OperationStage.OBJECTS)
    if operation.stage is OperationStage.OBJECTS:
        result = await _delete_objects(component, rollout)
        if result is not DELETED:
            started = _has_started(result, component)
            return _with_progress(result, operation if started else None, component)
        component, operation = component.with_inventory(()), operation.with_stage(OperationStage.POST_HOOKS)
    hooks, unfinished = await _run_hooks(component, operation, rollout, ports)
    if unfinished:
        return _with_progress(unfinished, operation, component)
    if not has_hooks_to_run(component):
        return DELETED
    # Stored first: the next pass removes the manifests of the hooks.
    done = operation.with_stage(OperationStage.DONE)
    return DELETED.merge(AT_ONCE, StatusChanges(inventory=(), hooks=hooks, operation=done))


async def _check_deletion(
    component: Component, propagation: Propagation | None, target: TargetCluster, rollout: Rollout, ports: Ports
) -> Outcome | None:
    """Returns the result of a pass that may neither run a hook nor delete an object.

    `propagation` is None once the deletion has started, because it is then too late for a question.
    """
    if is_paused(component.raw):
        plan = await rollout.pause_deletion(component)
        if not plan.done:
            return deletion_outcome(plan)
    if is_dropped(component.raw) and has_hooks_to_run(component):
        handed_over = await check_handed_over(component, target, ports)
        if handed_over:
            skipped = deletion_pending("no delete hook runs, because another Component has taken over", REQUEUE_NOW)
            return skipped.merge(StatusChanges(operation=handed_over.changes.operation))
    if propagation and (blocked := await await_confirmation(propagation, component, rollout, ports)):
        return blocked
    return await _check_before_hooks(component, rollout)


async def _check_before_hooks(component: Component, rollout: Rollout) -> Outcome | None:
    """Finds the obstacles before a pre-delete hook runs. Without hooks, the plan of the objects finds them in time."""
    last = component.status.operation
    has_started = last is not None and last.type is OperationType.DELETE
    if (
        has_started
        or not has_hooks_to_run(component)
        or not any(is_custom(item.key) for item in component.status.inventory)
    ):
        return None
    plan = await rollout.apply_waves(component, {}, dry=True)
    return deletion_outcome(plan) if plan.blocked else None


async def _delete_objects(component: Component, rollout: Rollout) -> Outcome:
    obstacle = await find_foreign_instance(component, rollout.client, rollout.kube)
    if obstacle is not None:
        return deletion_blocked(obstacle)
    plan = await rollout.apply_waves(component, {})
    return deletion_outcome(plan)


def _delete_operation(last: Operation | None) -> Operation:
    if last is not None and last.type is OperationType.DELETE:
        return last
    return (last or NO_OPERATION).model_copy(update={"type": OperationType.DELETE, "stage": OperationStage.PRE_HOOKS})


def _has_started(outcome: Outcome, component: Component) -> bool:
    """Says whether the deletion has begun. Until then, a new depending Component can still block it."""
    return outcome.reason is not Reason.DELETION_BLOCKED or has_hooks_to_run(component)


def _protect_hook_crds(component: Component) -> Component:
    """Moves the records of Helm hooks whose CRD is a dependent into the inventory.

    The objects of Helm hooks are kept. Only as inventory records do they also keep their CRDs from being deleted.
    """
    inventory = component.status.inventory
    types, keys = [managed for item in inventory for managed in item.managedTypes], {item.key for item in inventory}
    custom_resources = [hook for hook in component.hooks if covers_kind(types, hook.group, hook.version, hook.kind)]
    added = (hook.model_copy(update={"hook": None}) for hook in custom_resources if hook.key not in keys)
    hooks = tuple(hook for hook in component.hooks if hook not in custom_resources)
    return component.with_inventory((*inventory, *added))._replace(hooks=hooks)


async def _run_hooks(
    component: Component, operation: Operation, rollout: Rollout, ports: Ports
) -> tuple[tuple[Item, ...], Outcome | None]:
    """Runs the hooks of the operation's stage. Returns their records, and an outcome unless all have succeeded."""
    patch = {"spec": {"skipHooks": True}}
    skip = component.advisor.for_component(remedies.SKIP_HOOKS, patch, verb="delete the Component")
    try:
        plan = await run_delete_hooks(component, operation, rollout, ports)
    except FaultError as error:
        return component.hooks, deletion_blocked(Message.join((error.fault.message, skip)))
    return plan.inventory, None if plan.done else delete_hook_outcome(plan, skip)


def _with_progress(result: Outcome, operation: Operation | None, component: Component | None = None) -> Outcome:
    """Adds the operation, and the records that earlier stages of this pass have changed, to the result."""
    if operation is None:
        return result
    if component is not None:
        result = result.merge(StatusChanges(inventory=result.inventory_of(component), hooks=result.hooks_of(component)))
    return result.merge(StatusChanges(operation=operation))
