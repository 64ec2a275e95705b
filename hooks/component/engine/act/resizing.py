"""Expands the PVCs of a StatefulSet, and deletes the StatefulSet without its Pods. See `decide.volumes`."""

from collections.abc import Callable, Container
from typing import Any, NamedTuple

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused
from hooks.component.engine.act.deletion_guards import Blocked
from hooks.component.engine.act.dry_run import try_update
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.decide.volumes.volume_growth import (
    VolumeGrowth,
    carried_fields,
    claims_to_expand,
    describe_shrinking,
    holds_back_pods,
    size_changes,
)
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.kinds import deletes_pvcs
from hooks.component.model.owners import OwnerId, is_foreign
from hooks.component.model.resources import PVCS
from hooks.component.model.workloads import CLAIM_SIZES, POD_ANNOTATIONS, REPLICAS, requested_size
from hooks.kube.interface import ClusterClient, WriteResult

_NO_EXPANSION_ERROR = "must support resize"


class VolumeResizer(NamedTuple):
    client: ClusterClient
    owner: OwnerId

    async def check(
        self, manifest: Dependent, update: Dependent, live: Raw, resource: ApiResource, wanted: Container[Key]
    ) -> VolumeGrowth | None:
        """Tries every write as a dry run. `update` is the manifest with the live values that an update would keep.

        Returns None if the API server refuses more than the sizes. Then the usual update reports its error.
        """
        key, changes = update.key, size_changes(update.body, live)
        if refusal := describe_shrinking(key, changes):
            return VolumeGrowth(refusal)
        same_sizes = with_live_values(update._replace(ignored=(CLAIM_SIZES,)), live)
        try:
            updated = fail_if_stale(await try_update(same_sizes, live, resource, self.client))
        except RequestRefused:
            return None
        if holds_back_pods(updated, live):
            text = "it must be replaced for that, which would give the Pods below its partition the new revision"
            return _refusal(key, f"{text}: change the size when the rollout is finished, or set the partition to 0")
        if manifest.needed_for_render:
            text = "it must be replaced for that, and the templates read it with lookup, so they would then change"
            return _refusal(key, f"{text}: set the size back, and expand its PersistentVolumeClaims with kubectl")
        lost = [path for path in manifest.ignored if path != REPLICAS and path[:4] != POD_ANNOTATIONS]
        if with_live_values(manifest._replace(ignored=tuple(lost)), live).body != manifest.body:
            text = "it must be replaced for that, which would reset a field in spec.ignoreFields"
            return _refusal(key, f"{text}: put the live value of that field into the manifest")
        claims = await self.check_claims(update, live, lambda pvc: Key.of(pvc) in wanted)
        if not isinstance(claims, list):
            return claims
        try:
            await self.client.try_create(resource, update.body)
            await self.client.try_delete(resource, live)
        except RequestRefused as error:
            return _refusal(key, f"it cannot be replaced: {error}")
        return VolumeGrowth(carried=carried_fields(manifest.body, updated), claims=tuple(claims))

    async def check_claims(
        self, update: Dependent, live: Raw, has_manifest: Callable[[Raw], bool]
    ) -> list[tuple[Key, Any]] | VolumeGrowth:
        """Returns the PVCs to expand. A PVC that has a manifest of its own gets its size from that manifest."""
        key = update.key
        try:
            pvcs = await self.client.list(PVCS, namespace=key.namespace)
        except RequestRefused as error:
            return _refusal(key, f"its PersistentVolumeClaims cannot be listed: {error}")
        own = [pvc for pvc in pvcs if not (has_manifest(pvc) or is_foreign(pvc, self.owner) or is_deleting(pvc))]
        claims = []
        for pvc, size in claims_to_expand(live, size_changes(update.body, live), own):
            try:
                await self.client.try_patch(PVCS, pvc, size_patch(size))
            except RequestRefused as error:
                return _refusal(key, _describe_claim_error(pvc, error.failure))
            claims.append((Key.of(pvc), size))
        return claims

    async def replace(self, growth: VolumeGrowth, live: Raw, resource: ApiResource) -> WriteResult | Blocked | None:
        """Makes the next writes, and returns the StatefulSet, or None if it is gone.

        The retention policy is switched off first. Otherwise its controller could make it the owner of the PVCs again
        just after the garbage collector has orphaned them, and they would be deleted.
        """
        for key, size in growth.claims:
            pvc = {
                "apiVersion": PVCS.api_version,
                "kind": PVCS.kind,
                "metadata": {"namespace": key.namespace, "name": key.name},
            }
            try:
                await self.client.patch(PVCS, pvc, size_patch(size))
            except RequestFailed as error:
                raise RequestFailed(error.failure._replace(text=f"cannot expand {key}: {error}")) from None
        meta = live["metadata"]
        if deletes_pvcs(live, "whenDeleted"):
            policy = {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain"}}
            change = {"metadata": {"resourceVersion": meta["resourceVersion"]}, "spec": policy}
            return await self.client.patch(resource, live, change)
        if (dig(live, "status", "observedGeneration") or meta["generation"]) < meta["generation"]:
            return Blocked(f"{Key.of(live)} is replaced as soon as its controller has seen the latest change")
        return await self.client.delete(resource, live, orphan=True)


def size_patch(size: Any) -> Raw:
    return {"spec": {"resources": {"requests": {"storage": size}}}}


def _describe_claim_error(pvc: Raw, failure: KubeFailure) -> str:
    key, size = Key.of(pvc), requested_size(pvc)
    if dig(pvc, "status", "phase") == "Pending":
        return f"{key} has no volume yet: set the size back to {size} until it is bound"
    if _NO_EXPANSION_ERROR in failure.server_message:
        return (
            f"the StorageClass {dig(pvc, 'spec', 'storageClassName') or '(none)'} of {key} does not allow it: "
            f"set the size back to {size}, or set allowVolumeExpansion in the class if its driver supports that"
        )
    return f"{key} cannot be expanded: {failure.text}"


def _refusal(key: Key, cause: str) -> VolumeGrowth:
    return VolumeGrowth(f"the volumes of {key} cannot grow, because {cause}")
