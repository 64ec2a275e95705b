"""Finds the PVCs that Kubernetes would delete together with an object, and the data in a Namespace."""

from collections.abc import Container, Iterable
from dataclasses import dataclass, field
from functools import partial

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import RequestRefused
from hooks.component.engine.observe.access import if_permitted
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.model.descriptions import Kinds, default_kinds, may_hold_data
from hooks.component.model.kinds import COMPONENT_KIND, NAMESPACE, POD, PVC, RUN_KINDS
from hooks.component.model.owners import OwnerId, has_owner, is_foreign
from hooks.kube.answers import Answers
from hooks.kube.interface import ClusterClient


def needs_pvc_check(key: Key, kinds: Kinds, deleting: bool) -> bool:
    """Says whether the operator looks for an object's PVCs before it deletes the object.

    The deletion of a Component looks only at the kinds that usually own PVCs, which saves most deletions a request.
    """
    if key[:2] in RUN_KINDS or kinds[key[:2]].data:
        return False
    return may_hold_data(key) or (bool(key.namespace) and not deleting)


def may_own_pvcs(key: Key, kinds: Kinds) -> bool:
    """Says whether an object must be assumed to own PVCs if that cannot be checked."""
    return bool(key.namespace) and may_hold_data(key) and not kinds[key[:2]].external


@dataclass(eq=False)
class PvcFinder:
    """Follows the owner references of PVCs upwards. It reads each list and each owner once."""

    owner: OwnerId
    wanted: Container[Key]
    resources: ApiResources
    client: ClusterClient
    kinds: Kinds = field(default_factory=default_kinds)
    found: dict[Key, OwnedPvcs] = field(default_factory=dict)
    _pvcs: dict[str, list[Raw] | None] = field(default_factory=dict)
    _owners: Answers[Raw | None] = field(default_factory=Answers)

    async def find(self, owners: Iterable[Raw]) -> None:
        """Adds the PVCs of these live objects to `found`. Only a temporary failure raises `RequestFailed`."""
        for live in owners:
            key = Key.of(live)
            is_namespace = key[:2] == NAMESPACE
            self.found[key] = await (self._find_contents(key.name) if is_namespace else self._find_owned(live))

    async def _find_contents(self, namespace: str) -> OwnedPvcs:
        """A kind that may not be listed is left out. The operator deletes no Namespace that it cannot check."""
        served = (self.resources.find(*kind) for kind in self.kinds if self.kinds[kind].data and kind != COMPONENT_KIND)
        namespaced = [resource for resource in served if resource and resource.namespaced]
        lists = await run_concurrently(self._list(resource, namespace) for resource in namespaced)
        found = (obj for listing in lists for obj in listing or ())
        contents = tuple(obj for obj in found if not (has_owner(obj) or is_deleting(obj)))
        return OwnedPvcs(contents=contents, is_empty=all(listing == [] for listing in lists))

    async def _list(self, resource: ApiResource, namespace: str, metadata_only: bool = False) -> list[Raw] | None:
        """Returns None if the kind may not be listed."""
        return await if_permitted(self.client.list(resource, namespace=namespace, metadata_only=metadata_only))

    async def _find_owned(self, live: Raw) -> OwnedPvcs:
        key, resource = Key.of(live), self.resources.find(*PVC)
        if resource is None:
            return NO_PVCS
        if key.namespace not in self._pvcs:
            self._pvcs[key.namespace] = await self._list(resource, key.namespace, metadata_only=True)
        pvcs = self._pvcs[key.namespace]
        is_usual_owner = may_own_pvcs(key, self.kinds)
        if pvcs is None:
            return OwnedPvcs(unknown=is_usual_owner)
        owned, unknown = [], False
        for pvc in (pvc for pvc in pvcs if not is_deleting(pvc)):
            try:
                if await self._is_owned_by(pvc, live["metadata"]["uid"]):
                    owned.append(pvc)
            except RequestRefused:
                unknown = is_usual_owner
        needed = any(Key.of(pvc) in self.wanted or is_foreign(pvc, self.owner) for pvc in owned)
        return OwnedPvcs(tuple(owned), needed, unknown)

    async def _is_owned_by(self, pvc: Raw, uid: str) -> bool:
        """Says whether `uid` owns the PVC, even indirectly. Pods are ignored: their PVCs are ephemeral volumes."""
        pending, visited = list(pvc["metadata"].get("ownerReferences") or ()), set()
        while pending:
            if any(reference["uid"] == uid for reference in pending):
                return True
            reference = pending.pop()
            if reference["uid"] not in visited:
                visited.add(reference["uid"])
                owner = await self._read_owner(reference, pvc["metadata"]["namespace"])
                pending += (owner["metadata"].get("ownerReferences") or ()) if owner else ()
        return False

    async def _read_owner(self, reference: Raw, namespace: str) -> Raw | None:
        kind = reference["apiVersion"].rpartition("/")[0], reference["kind"]
        resource = None if kind == POD else self.resources.find(*kind)
        if resource is None:
            return None
        scope = namespace if resource.namespaced else ""
        return await self._owners.get(reference["uid"], partial(self.client.get, resource, scope, reference["name"]))
