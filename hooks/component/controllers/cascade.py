"""Finds out whether a Component was deleted with `--cascade=orphan`.

Kubernetes shows that only by a finalizer, which its garbage collector often removes before a pass sees it. But first it
removes the owner references of everything that the Component owns. So each Component owns an empty Lease, and a Lease
without an owner is the lasting proof.
"""

from __future__ import annotations

from cachetools import LRUCache

from hooks.component.engine.read.component import Component
from hooks.component.model.resources import COMPONENT, LEASES
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure

REMEMBERED = 20_000
"""Components of which a replica knows that they have their Lease. That only saves requests."""


class Cascade:
    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._known: LRUCache[str, None] = LRUCache(REMEMBERED)

    async def prepare(self, component: Component, deadline: Deadline) -> None:
        """Creates the Lease. After a failure, the next pass tries again, and until then only the finalizer tells."""
        if component.uid in self._known:
            return
        found = await self._objects.get(LEASES, component.namespace, _name(component), deadline)
        if found is None:
            owner = {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, "name": component.name}
            meta = {"name": _name(component), "namespace": component.namespace}
            lease = {"apiVersion": LEASES.api_version, "kind": LEASES.kind}
            lease_meta = meta | {"ownerReferences": [owner | {"uid": component.uid}]}
            if isinstance(await self._objects.create(LEASES, {**lease, "metadata": lease_meta}, deadline), dict):
                self._known[component.uid] = None
        elif isinstance(found, dict):
            self._known[component.uid] = None

    async def orphans(self, component: Component, deadline: Deadline) -> bool | KubeFailure:
        """Says whether the deletion asks to keep the objects."""
        if "orphan" in component.finalizers:
            return True
        lease = await self._objects.get(LEASES, component.namespace, _name(component), deadline)
        if isinstance(lease, KubeFailure):
            return lease._replace(text=f"cannot check for --cascade=orphan: {lease.text}")
        return lease is not None and not lease["metadata"].get("ownerReferences")

    async def clean_up(self, component: Component, deadline: Deadline) -> None:
        """Deletes the Lease, which no garbage collector does once it has no owner."""
        lease = await self._objects.get(LEASES, component.namespace, _name(component), deadline)
        if isinstance(lease, dict) and not lease["metadata"].get("ownerReferences"):
            await self._objects.delete(LEASES, lease, deadline)


def _name(component: Component) -> str:
    return f"component-{component.uid}"
