"""Runs the delete hooks of a chart from their stored manifests. The source is not needed."""

from collections.abc import Iterable
from contextlib import suppress

from hooks.common.kube_types.results import RequestRefused
from hooks.component.controllers.deletion.terminating_namespace import namespace_is_terminating
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.conversion.hooks_secret import find_hooks_secret
from hooks.component.engine.decide.pruning.keep_or_delete import has_hooks_to_run
from hooks.component.engine.decide.release.hook_steps import HookEvent
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import SplitManifests, read_hooks
from hooks.component.engine.read.validation import read_defaults
from hooks.component.model.component import Component
from hooks.component.model.faults import Fault, FaultError, refused
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.model.status import Operation, OperationStage
from hooks.component.stored.release import release_secret_name
from hooks.component.stored.revision import StoredRevision


async def run_delete_hooks(component: Component, operation: Operation, rollout: Rollout, ports: Ports) -> Plan:
    """Runs the Helm hooks of the operation's stage. Even without any, it cleans up the runs of earlier operations."""
    event_name = operation.hook_event("pre" if operation.stage is OperationStage.PRE_HOOKS else "post")
    hooks = await _load_hooks(component, operation, event_name, rollout, ports) if has_hooks_to_run(component) else ()
    event = HookEvent(event_name, operation.revision, hooks, component.uid, component.timeout)
    try:
        return await rollout.run_hooks(component, event)
    except RequestRefused as error:
        if not hooks:
            raise
        raise FaultError(refused(error.failure.text)) from None


async def _load_hooks(
    component: Component, operation: Operation, event: str, rollout: Rollout, ports: Ports
) -> tuple[Dependent, ...]:
    terminating = await _find_terminating(operation.deleteHooksIn, rollout)
    if terminating:
        return _skip_hooks(component, event, terminating, ports)
    try:
        release = Release(await ports.releases.get_secret(component))
        stored = await ports.releases.read_hooks(component, release)
    except RequestRefused as error:
        raise FaultError(refused(f"cannot read the {event} hooks: {error.failure.text}")) from None
    if stored is None and await namespace_is_terminating(component, ports):
        return _skip_hooks(component, event, component.namespace, ports)
    if stored is None:
        secret = find_hooks_secret(component) or release_secret_name(component.name)
        raise FaultError(refused(f"the Secret {secret} with the {event} hooks is missing or changed: restore it"))
    return await _validate_hooks(component, stored, event, rollout)


async def _validate_hooks(
    component: Component, stored: StoredRevision, event: str, rollout: Rollout
) -> tuple[Dependent, ...]:
    if component.spec is None:
        raise FaultError(refused(component.fault))
    defaults = read_defaults(component.spec, component.namespace, rollout.attempt_id, advisor=component.advisor)
    if isinstance(defaults, Fault):
        raise FaultError(defaults)
    resources = await rollout.client.resources(fresh=True)
    defaults = defaults._replace(namespace=stored.namespace, stored=True)
    hooks = read_hooks(SplitManifests([], stored.parts.hooks), (event,), defaults, resources)
    return hooks.get(event, ())


def _skip_hooks(component: Component, event: str, namespace: str, ports: Ports) -> tuple[()]:
    """Skips the Helm hooks with an Event. Otherwise the Namespace and the Component could wait for each other."""
    text = f"No {event} hook runs, because the Namespace {namespace} is gone or being deleted"
    ports.kube.record_event(component.raw, COMPONENT.kind, True, "HooksSkipped", text)
    return ()


async def _find_terminating(namespaces: Iterable[str], rollout: Rollout) -> str | None:
    """Returns a Namespace that is terminating or deleted. A Namespace that may not be read counts as active."""
    for name in filter(None, namespaces):
        with suppress(RequestRefused):
            found = await rollout.client.get(NAMESPACES, "", name)
            if found is None or found["metadata"].get("deletionTimestamp"):
                return name
    return None
