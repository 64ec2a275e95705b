"""Deletes the Secrets and the Lease that were stored for an earlier Component of the same name.

Their names contain the Component's UID. A restore from a backup gives the Component a new UID and drops all owner
references, so nothing else would delete them. The label `stored-for` is kept, and names their Component.
"""

import re

from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import short_digest
from hooks.component.model.names import STORED_FOR
from hooks.component.model.resources import LEASES
from hooks.component.sources.secrets import SECRET
from hooks.kube.dynamic import DynamicClient

_STORED_NAME = re.compile(r"component-(?:hooks-|history-)?(?P<uid>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(-\d+)?")


def stored_for_selector(component: Component) -> str:
    return f"{STORED_FOR}={short_digest(component.name)}"


def has_stored_for_label(obj: Raw, component: Component) -> bool:
    return (obj["metadata"].get("labels") or {}).get(STORED_FOR) == short_digest(component.name)


def with_stored_for(metadata: Raw, component: Component) -> Raw:
    """Returns the metadata with the label. It omits the Namespace, because a restore can change that."""
    return metadata | {"labels": (metadata.get("labels") or {}) | {STORED_FOR: short_digest(component.name)}}


async def delete_leftovers(component: Component, client: DynamicClient, deadline: Deadline) -> KubeFailure | None:
    """Runs at the end of a deletion. Until then, a restored status can still name these Secrets.

    The Lease is deleted last, because it shows the next attempt that Secrets may be left.
    """
    leases = await _find_leftovers(LEASES, component, client, deadline)
    if isinstance(leases, KubeFailure):
        return leases
    spec, status = component.spec, component.status
    stores_secrets = status.history or (spec and spec.rollback) or (status.operation and status.operation.storedHooks)
    secrets = await _find_leftovers(SECRET, component, client, deadline) if leases or stores_secrets else []
    if isinstance(secrets, KubeFailure):
        return secrets
    for resource, leftovers in ((SECRET, secrets), (LEASES, leases)):
        for obj in leftovers:
            result = await client.delete(resource, obj, deadline)
            if isinstance(result, Stale | KubeFailure):
                return KubeFailure(result.text) if isinstance(result, Stale) else result
    return None


async def _find_leftovers(
    resource: ApiResource, component: Component, client: DynamicClient, deadline: Deadline
) -> list[Raw] | KubeFailure:
    """Returns the labelled objects that have no owner, and the name that the operator would use for another UID."""

    def is_leftover(obj: Raw) -> bool:
        match = _STORED_NAME.fullmatch(obj["metadata"]["name"])
        return match is not None and match["uid"] != component.uid and not obj["metadata"].get("ownerReferences")

    selector = stored_for_selector(component)
    found = await client.search(resource, deadline, namespace=component.namespace, selector=selector)
    return found if isinstance(found, KubeFailure) else list(filter(is_leftover, found))
