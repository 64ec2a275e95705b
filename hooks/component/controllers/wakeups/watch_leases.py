"""Keeps a watch Lease next to each workload of a Component, which shows when the workload is deleted.

Metacontroller reports no deleted object, and a workload must not get a finalizer. So each workload owns an empty Lease
that has a second owner. When the workload is gone, the garbage collector removes its reference from the Lease, and that
update is reported.

The second owner is the Component or, in another Namespace, the Namespace `kube-system`. The webhook deletes a Lease
once it has woken the Component. An idle pass checks its Leases with one list for each Namespace. A Component that is
deleted removes its Leases first, which is cheaper.
"""

from collections.abc import Container, Iterable, Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.common.deadline import time_limit
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.leases import LeaseStore, describe_refusal
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component
from hooks.component.model.digest import short_digest
from hooks.component.model.keys import component_key, component_key_of
from hooks.component.model.names import LOCAL, WATCHES_DELETION
from hooks.component.model.resources import COMPONENT, LEASES, NAMESPACES, WORKLOADS
from hooks.component.model.status import Item, State

MISSING_LEASE_POLL = 30.0
"""Seconds between two passes while a workload has no Lease."""
TIME_LIMIT = 5.0
"""Seconds that one pass spends on these Leases. The next pass continues."""
_WORKLOADS_BY_KIND = {kind.kind: kind for kind in WORKLOADS}


class WatchedWorkload(NamedTuple):
    """What the annotation of a watch Lease claims."""

    component: Key
    workload: Key


def read_watched(lease: Raw) -> WatchedWorkload | None:
    meta = lease["metadata"]
    match (meta.get("annotations") or {}).get(WATCHES_DELETION, "").split("/"):
        case [namespace, name, kind, workload] if kind in _WORKLOADS_BY_KIND:
            key = Key(_WORKLOADS_BY_KIND[kind].group, kind, meta["namespace"], workload)
            return WatchedWorkload(component_key(namespace, name), key)
        case _:
            return None


def has_both_owners(lease: Raw) -> bool:
    return len(lease["metadata"].get("ownerReferences") or ()) > 1


async def ensure_watch_leases(outcome: Outcome, leases: LeaseStore, ports: Ports) -> bool:
    """Gives the workloads that the pass has found their Leases. Returns False if the deletion of one may go unnoticed.

    The frequent passes of a rollout do that only when the objects have changed, because another pass follows soon.
    """
    component, location = leases.component, outcome.changes.location
    if (
        outcome.next_pass.workloads is None
        or outcome.next_pass.throttled
        or location is None
        or location.server != LOCAL
    ):
        return True
    if outcome.state is State.PROCESSING and outcome.changes.existing in (None, component.status.existingObjects):
        return True
    needed = {item.key for item in outcome.changes.inventory or () if item.is_needed}
    by_namespace: dict[str, dict[Key, Raw]] = {}
    for key, uid in outcome.next_pass.workloads.items():
        by_namespace.setdefault(key.namespace, {})[key] = _lease_manifest(component, key, uid, location.cluster_id)
    new = _written_keys(outcome.changes.inventory or ()) - _written_keys(component.status.inventory)
    groups = by_namespace.values()
    with time_limit(ports.clock, TIME_LIMIT):
        await _delete_unneeded(leases, needed)
        return all(await run_concurrently(_ensure_all(group, new, leases, ports) for group in groups))


def _written_keys(inventory: Iterable[Item]) -> set[Key]:
    return {item.key for item in inventory if not item.is_unwritten}


async def _ensure_all(manifests: Mapping[Key, Raw], new: Container[Key], leases: LeaseStore, ports: Ports) -> bool:
    """Ensures the Leases of one Namespace. `new` are the workloads that this pass has written for the first time.

    It stops at a failure, because the other requests would fail too.
    """
    is_complete = True
    for key, manifest in manifests.items():
        try:
            lease = await leases.ensure(manifest, is_new=key in new)
        except RequestFailed as error:
            if error.failure.permanent:
                effect = f"The operator needs up to {MISSING_LEASE_POLL:.0f} s to notice a deletion of {key}"
                message = describe_refusal(effect, key.namespace, error.failure)
                ports.kube.record_event(leases.component.raw, COMPONENT.kind, True, "NoLease", message)
            return False
        is_complete &= has_both_owners(lease)  # otherwise the webhook `wake` is about to delete it
    return is_complete


async def delete_watch_leases(leases: LeaseStore) -> None:
    """Deletes the Leases of a Component whose deletion begins, because it repairs no workload from now on.

    The garbage collector and the webhook `wake` would need several requests for each. They handle any that is missed.
    """
    if leases.component.is_newly_deleted:
        await _delete_unneeded(leases, ())


async def _delete_unneeded(leases: LeaseStore, needed: Container[Key]) -> None:
    """Deletes the Component's watch Leases for all other workloads. One that is orphaned would keep its Lease."""
    name = component_key_of(leases.component.raw)

    def is_unneeded(lease: Raw) -> bool:
        watched = read_watched(lease)
        return watched is not None and watched.component == name and watched.workload not in needed

    unneeded = filter(is_unneeded, await leases.list_near_workloads())
    with suppress(RequestFailed):
        await run_concurrently(leases.client.delete(LEASES, lease) for lease in unneeded)


def _lease_manifest(component: Component, key: Key, uid: str, cluster_id: str) -> Raw:
    """The second owner is the Component. It cannot own objects in other Namespaces, so kube-system does that."""
    workload = {"apiVersion": _WORKLOADS_BY_KIND[key.kind].api_version, "kind": key.kind, "name": key.name, "uid": uid}
    system = {"apiVersion": NAMESPACES.api_version, "kind": NAMESPACES.kind, "name": "kube-system", "uid": cluster_id}
    metadata = {
        "name": f"component-watch-{short_digest(component.uid, uid)}",
        "namespace": key.namespace,
        "labels": {WATCHES_DELETION: short_digest(component.uid)},
        "annotations": {WATCHES_DELETION: f"{component.namespace}/{component.name}/{key.kind}/{key.name}"},
        "ownerReferences": [workload, component.owner_reference if key.namespace == component.namespace else system],
    }
    return {"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": metadata}
