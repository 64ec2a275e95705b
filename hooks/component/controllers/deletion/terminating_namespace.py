"""Finalizes a Component whose own Namespace is terminating, together with the permissions and Secrets in it."""

from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import if_readable
from hooks.component.controllers.ports import Ports
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.model.component import Component
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.kinds import RUN_KINDS
from hooks.component.model.names import RESULT_FINALIZER
from hooks.component.model.owners import is_owned_by


async def read_terminating_namespace(component: Component, ports: Ports) -> Raw | None:
    """Returns the Component's Namespace if it is known to be terminating."""
    namespace = await if_readable(ports.kube.get_namespace(component.namespace))
    return namespace if namespace and is_deleting(namespace) else None


async def namespace_is_terminating(component: Component, ports: Ports) -> bool:
    return await read_terminating_namespace(component, ports) is not None


async def release_finalizers(component: Component, ports: Ports) -> None:
    """Removes the finalizer from Jobs and Pods with the operator's own permissions. It would block the Namespace."""
    runs = [item for item in (*component.status.inventory, *component.hooks) if item.key[:2] in RUN_KINDS]
    if not runs:
        return
    owner = await read_owner(component, ports.kube)
    resources = await ports.client.resources()
    for item in runs:
        resource = resources.find(item.group, item.kind)
        live = resource and await ports.client.get(resource, component.namespace, item.name)
        finalizers = live["metadata"].get("finalizers", ()) if live else ()
        if resource and live and is_owned_by(live, owner) and RESULT_FINALIZER in finalizers:
            remaining = [name for name in live["metadata"]["finalizers"] if name != RESULT_FINALIZER]
            change = {"metadata": {"finalizers": remaining, "resourceVersion": live["metadata"]["resourceVersion"]}}
            fail_if_stale(await ports.client.patch(resource, live, change))
