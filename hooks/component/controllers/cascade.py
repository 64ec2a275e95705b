"""Finds out whether a Component was deleted with `--cascade=orphan`.

Kubernetes shows that only by a finalizer, which its garbage collector often removes before a pass sees it. But first it
removes the owner references of everything that the Component owns. So each Component owns an empty Lease, and a Lease
without an owner is the lasting proof.
"""

from __future__ import annotations

from cachetools import LRUCache

from hooks.component.engine.read.component import Component
from hooks.component.model.resources import LEASES
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure

REMEMBERED = 20_000
"""Components of which a replica knows that they have their Lease. That only saves requests."""


class Cascade:
    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._known: LRUCache[str, None] = LRUCache(REMEMBERED)

    async def prepare(self, component: Component, deadline: Deadline) -> str | None:
        """Creates the Lease. Returns a warning if the API server refuses; the next pass tries again."""
        if component.deleting or component.uid in self._known:
            return None
        seen = component.status.observedGeneration > 0
        found = await self._objects.get(LEASES, component.namespace, _name(component), deadline) if seen else None
        lease = found or await self._objects.create(LEASES, _manifest(component), deadline)
        if isinstance(lease, dict):
            self._known[component.uid] = None
        elif isinstance(lease, KubeFailure) and lease.permanent:
            return f"--cascade=orphan may delete the objects until the operator can create a Lease: {lease.text}"
        return None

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


def _manifest(component: Component) -> Raw:
    meta = {"name": _name(component), "namespace": component.namespace, "ownerReferences": [component.as_owner]}
    return {"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": meta}


def _name(component: Component) -> str:
    return f"component-{component.uid}"
