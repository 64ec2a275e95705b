"""Finds out whether a deleted Component leaves volumes behind, whose data may need its generated passwords."""

import re
from collections.abc import Iterable, Iterator

from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.kinds import PVC, deletes_pvcs
from hooks.component.model.resources import PVCS
from hooks.component.model.workloads import claim_sizes


async def leaves_volumes(component: Component, release: Release, ports: Ports) -> bool:
    """A volume that cannot be checked counts as existing."""
    stored = await ports.releases.read_target(component, release)
    if stored is None:
        return component.status.release is not None
    claims = list(_find_claims(stored.parts.objects, stored.namespace))
    if not claims:
        return False
    try:
        target = await ports.steps.resolve_cluster(component)
    except FaultError:
        return not await ports.clusters.is_gone(component)
    for namespace in sorted({namespace for namespace, _ in claims}):
        try:
            listed = await target.client.list(PVCS, namespace=namespace, metadata_only=True)
        except RequestFailed:
            return True
        names = [pvc["metadata"]["name"] for pvc in listed if not is_deleting(pvc)]
        if any(re.fullmatch(pattern, name) for place, pattern in claims if place == namespace for name in names):
            return True
    return False


def _find_claims(manifests: Iterable[Raw], default_namespace: str) -> Iterator[tuple[str, str]]:
    """Yields the Namespace and a pattern for the name of each PVC that the manifests create."""
    for manifest in manifests:
        namespace = dig(manifest, "metadata", "namespace") or default_namespace
        name = re.escape(str(dig(manifest, "metadata", "name")))
        if manifest["kind"] == PVC[1]:
            yield namespace, name
        elif not deletes_pvcs(manifest, "whenDeleted"):
            yield from ((namespace, rf"{re.escape(template)}-{name}-\d+") for template in claim_sizes(manifest))
