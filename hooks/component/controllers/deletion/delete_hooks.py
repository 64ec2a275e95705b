"""Runs the delete hooks of a chart from their stored manifests. The source is not needed."""

from collections.abc import Iterable

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, or_failure
from hooks.component.controllers.deletion.terminating_namespace import namespace_is_terminating
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.hook_steps import HookEvent
from hooks.component.engine.decide.protection import delete_policies
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import SplitManifests, read_hooks
from hooks.component.engine.read.validation import read_defaults
from hooks.component.model.faults import Fault, refused
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.model.status import Operation, OperationStage, OperationType
from hooks.component.stored.release import legacy_hooks_secret_name, release_secret_name


def has_hooks_to_run(component: Component) -> bool:
    """Says whether delete hooks must still run. They can destroy data, so none runs if the objects are orphaned."""
    operation, spec = component.status.operation, component.raw.get("spec") or {}
    if operation is None or (operation.type, operation.stage) == (OperationType.DELETE, OperationStage.DONE):
        return False
    return bool(operation.deleteHooksIn) and not spec.get("skipHooks") and not delete_policies(component).orphan


async def run_delete_hooks(
    component: Component, operation: Operation, rollout: Rollout, ports: Ports
) -> Plan | Fault | KubeFailure:
    """Runs the Helm hooks of the operation's stage. Even without any, it cleans up the runs of earlier operations."""
    event_name = operation.hook_event("pre" if operation.stage is OperationStage.PRE_HOOKS else "post")
    hooks = await _load_hooks(component, operation, event_name, rollout, ports) if has_hooks_to_run(component) else ()
    if isinstance(hooks, Fault | KubeFailure):
        return hooks
    event = HookEvent(event_name, operation.revision, hooks, component.uid, component.timeout)
    plan = await rollout.run_hooks(component, event)
    return refused(plan.text) if isinstance(plan, KubeFailure) and plan.permanent and hooks else plan


async def _load_hooks(
    component: Component, operation: Operation, event: str, rollout: Rollout, ports: Ports
) -> tuple[Dependent, ...] | Fault | KubeFailure:
    terminating = await _find_terminating(operation.deleteHooksIn, rollout)
    if isinstance(terminating, KubeFailure):
        return terminating
    if terminating:
        return _skip_hooks(component, event, terminating, ports)
    stored = await or_failure(_read_stored_hooks(component, operation, ports, rollout.deadline))
    if isinstance(stored, KubeFailure):
        return refused(f"cannot read the {event} hooks: {stored.text}") if stored.permanent else stored
    if stored is None and await namespace_is_terminating(component, ports, rollout.deadline):
        return _skip_hooks(component, event, component.namespace, ports)
    if stored is None:
        secret = (
            release_secret_name(component.name) if component.status.release else legacy_hooks_secret_name(component.uid)
        )
        return refused(f"the Secret {secret} with the {event} hooks is missing or changed: restore it")
    return await _validate_hooks(component, stored, event, rollout)


async def _read_stored_hooks(
    component: Component, operation: Operation, ports: Ports, deadline: Deadline
) -> list[Raw] | None:
    release = Release(await ports.releases.get_secret(component, deadline))
    return await ports.releases.read_hooks(component, release, operation.storedHooks, deadline)


async def _validate_hooks(
    component: Component, stored: list[Raw], event: str, rollout: Rollout
) -> tuple[Dependent, ...] | Fault | KubeFailure:
    if component.spec is None:
        return refused(component.fault)
    defaults = read_defaults(component.spec, component.namespace, rollout.attempt_id, advisor=component.advisor)
    if isinstance(defaults, Fault):
        return defaults
    resources = await rollout.client.resources(rollout.deadline, fresh=True)
    if isinstance(resources, KubeFailure):
        return resources
    hooks = read_hooks(SplitManifests([], stored), (event,), defaults._replace(stored=True), resources)
    return hooks if isinstance(hooks, Fault) else hooks.get(event, ())


def _skip_hooks(component: Component, event: str, namespace: str, ports: Ports) -> tuple[()]:
    """Skips the Helm hooks with an Event. Otherwise the Namespace and the Component could wait for each other."""
    text = f"No {event} hook runs, because the Namespace {namespace} is gone or being deleted"
    ports.kube.record_event(component.raw, COMPONENT.kind, True, "HooksSkipped", text)
    return ()


async def _find_terminating(namespaces: Iterable[str], rollout: Rollout) -> str | KubeFailure | None:
    """Returns a Namespace that is terminating or deleted. A Namespace that may not be read counts as active."""
    for name in filter(None, namespaces):
        found = await rollout.client.get(NAMESPACES, "", name, rollout.deadline)
        if isinstance(found, KubeFailure):
            if not found.permanent:
                return found
        elif found is None or found["metadata"].get("deletionTimestamp"):
            return name
    return None
