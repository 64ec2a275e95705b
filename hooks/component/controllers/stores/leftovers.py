"""Deletes the Secrets and the Lease that were stored for an earlier Component of the same name.

Their names contain the Component's UID. A restore from a backup gives the Component a new UID and drops all owner
references, so nothing else would delete them. The restored Lease still has the label `stored-for`, and its name gives
the earlier UID. The Secrets are then read by name, because the restricted role may not list them.
"""

from collections.abc import Iterable

from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, failure_of
from hooks.component.controllers.stores import helm_hooks, revisions
from hooks.component.controllers.stores.cascade import uid_in_lease_name
from hooks.component.controllers.stores.leases import LeaseStore
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.model.resources import COMPONENT, LEASES
from hooks.component.sources.secrets import SECRET
from hooks.kube.dynamic import ClusterClient

_HISTORY_NUMBERS = range(1, 21)
"""A history has at most ten Secrets and a few surplus ones, each with the first number that was free."""


async def delete_leftovers(store: LeaseStore, deadline: Deadline) -> KubeFailure | None:
    """Runs at the end of a deletion. Until then, a restored status can still name these Secrets."""
    component, client, namespace = store.component, store.client, store.component.namespace
    found = await store.search(namespace, deadline)
    if isinstance(found, KubeFailure):
        return found
    leases = {uid: lease for lease in found.values() if (uid := uid_in_lease_name(lease)) and uid != component.uid}
    if not leases:
        return None
    # A label alone must not delete the Secrets of a Component that exists.
    existing = await client.list(COMPONENT, deadline, namespace=namespace, metadata_only=True)
    if isinstance(existing, KubeFailure):
        return existing
    for uid in sorted(leases.keys() - {raw["metadata"]["uid"] for raw in existing}):
        failure = await _delete_secrets(namespace, uid, client, deadline)
        if failure := failure or await _delete_all(LEASES, [leases[uid]], client, deadline):
            return failure
    return None


async def _delete_secrets(namespace: str, uid: str, client: ClusterClient, deadline: Deadline) -> KubeFailure | None:
    names = (helm_hooks.hooks_secret_name(uid), *(revisions.history_secret_name(uid, n) for n in _HISTORY_NUMBERS))
    found = await gather_or_fail(client.get(SECRET, namespace, name, deadline) for name in names)
    if isinstance(found, KubeFailure):
        return found
    own = (
        secret for secret in found if secret and secret.get("type") in (helm_hooks.SECRET_TYPE, revisions.SECRET_TYPE)
    )
    return await _delete_all(SECRET, own, client, deadline)


async def _delete_all(
    resource: ApiResource, objects: Iterable[Raw], client: ClusterClient, deadline: Deadline
) -> KubeFailure | None:
    for obj in objects:
        if failure := failure_of(await client.delete(resource, obj, deadline)):
            return failure
    return None
