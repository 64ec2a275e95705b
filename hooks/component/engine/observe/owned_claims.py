"""Finds the PVCs that Kubernetes' garbage collector would delete together with an object."""

from __future__ import annotations

from collections.abc import Container, Iterable

from hooks.component.engine.observe.ownership import NO_CLAIMS, OwnedClaims, OwnerId, is_deleting, is_foreign
from hooks.component.model.kinds import POD, PVC, may_hold_data
from hooks.component.model.status import Key
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resources


class ClaimFinder:
    """Follows the owner references of PVCs upwards. It reads each list and each owner once."""

    def __init__(
        self, owner: OwnerId, wanted: Container[Key], resources: Resources, objects: Objects, deadline: Deadline
    ) -> None:
        self.found: dict[Key, OwnedClaims] = {}
        self._owner = owner
        self._wanted = wanted
        self._resources = resources
        self._objects = objects
        self._deadline = deadline
        self._claims: dict[str, list[Raw] | KubeFailure] = {}
        self._owners: dict[str, Raw | KubeFailure | None] = {}

    async def find(self, owners: Iterable[Raw]) -> KubeFailure | None:
        """Adds the PVCs of these live objects to `found`. Returns only temporary failures."""
        for live in owners:
            owned = await self._find(live)
            if isinstance(owned, KubeFailure):
                return owned
            self.found[Key.of(live)] = owned
        return None

    async def _find(self, live: Raw) -> OwnedClaims | KubeFailure:
        key, resource = Key.of(live), self._resources.find(*PVC)
        if resource is None:
            return NO_CLAIMS
        if key.namespace not in self._claims:
            listed = await self._objects.list(resource, self._deadline, namespace=key.namespace, metadata_only=True)
            self._claims[key.namespace] = listed
        claims = self._claims[key.namespace]
        if isinstance(claims, KubeFailure):
            return OwnedClaims(unknown=may_hold_data(key)) if claims.permanent else claims
        owned, unknown = [], False
        for claim in (claim for claim in claims if not is_deleting(claim)):
            descends = await self._descends_from(claim, live["metadata"]["uid"])
            if isinstance(descends, KubeFailure):
                if not descends.permanent:
                    return descends
                unknown = may_hold_data(key)
            elif descends:
                owned.append(claim)
        needed = any(Key.of(claim) in self._wanted or is_foreign(claim, self._owner) for claim in owned)
        return OwnedClaims(tuple(owned), needed, unknown)

    async def _descends_from(self, claim: Raw, uid: str) -> bool | KubeFailure:
        """Ignores Pods as owners, because the PVC of a Pod is an ephemeral volume."""
        pending, seen = list(claim["metadata"].get("ownerReferences") or ()), set()
        while pending:
            if any(reference["uid"] == uid for reference in pending):
                return True
            reference = pending.pop()
            if reference["uid"] not in seen:
                seen.add(reference["uid"])
                owner = await self._read_owner(reference, claim["metadata"]["namespace"])
                if isinstance(owner, KubeFailure):
                    return owner
                pending += (owner["metadata"].get("ownerReferences") or ()) if owner else ()
        return False

    async def _read_owner(self, reference: Raw, namespace: str) -> Raw | KubeFailure | None:
        kind = reference["apiVersion"].rpartition("/")[0], reference["kind"]
        resource = None if kind == POD else self._resources.find(*kind)
        if resource and reference["uid"] not in self._owners:
            place = namespace if resource.namespaced else ""
            self._owners[reference["uid"]] = await self._objects.get(resource, place, reference["name"], self._deadline)
        return self._owners.get(reference["uid"])
