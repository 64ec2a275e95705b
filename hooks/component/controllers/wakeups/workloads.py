"""Wakes a Component when one of its workloads changes its readiness, or is deleted.

Metacontroller reports no deleted object, and a workload must not get a finalizer. So each workload owns an empty Lease
that has a second owner. When the workload is gone, the garbage collector removes its reference from the Lease, and that
update is reported.
"""

from cachetools import TTLCache

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.wakeups.labels import wake
from hooks.component.engine.decide.wakeups import Reaction, react_to_workload
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.ownership import is_deleting, is_owned_by, owner_id, owner_of
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.digest import short_digest
from hooks.component.engine.report.status import MAX_POLL_DELAY
from hooks.component.model.names import HOOK_RUN, OBJECT_NAME, WATCHES_DELETION
from hooks.component.model.resources import COMPONENT, LEASES, NAMESPACES, WORKLOAD_KINDS
from hooks.component.model.status import Key
from hooks.kube.dynamic import DynamicClient

LEASE_TTL = 3600.0
"""Seconds for which a replica remembers that it has checked a Lease."""
CACHE_SIZE = 50_000


class WorkloadWatcher:
    def __init__(self, ports: Ports) -> None:
        self._ports = ports
        self._checked: TTLCache[str, None] = TTLCache(CACHE_SIZE, LEASE_TTL, ports.clock.monotonic)

    async def on_workload(self, live: Raw, deadline: Deadline) -> float | KubeFailure:
        """Returns the seconds after which to look at the workload again; 0 to wait for its next change."""
        ports = self._ports
        cluster_id = await ports.kube.cluster_id(deadline)
        if isinstance(cluster_id, KubeFailure):
            return cluster_id
        namespace, _, name = owner_of(live).partition("/")[2].partition("/")
        if not is_owned_by(live, owner_id(cluster_id, namespace, name)):  # its Component is in another cluster
            return 0
        component = await self._read_component(namespace, name, deadline)
        if not isinstance(component, Component):
            return component or 0
        now = ports.clock.now()
        reaction = react_to_workload(component, live, now)
        if reaction is Reaction.WAKE:
            cause = live["metadata"]["uid"], live["metadata"]["resourceVersion"]
            if failure := await wake([component.raw], cause, now, ports.client, deadline):
                return failure
        failure = await self._ensure_lease(component, live, cluster_id, deadline)
        return failure or (MAX_POLL_DELAY if reaction is Reaction.LOOK_AGAIN else 0)

    async def on_lease(self, lease: Raw, deadline: Deadline) -> KubeFailure | None:
        """Deletes a Lease that has lost an owner, after it has woken the Component if that still needs the workload."""
        ports, meta = self._ports, lease["metadata"]
        if len(meta.get("ownerReferences") or ()) > 1:
            return None
        match (meta.get("annotations") or {}).get(WATCHES_DELETION, "").split("/"):
            case [namespace, name, kind, workload]:
                component = await self._read_component(namespace, name, deadline)
            case _:
                return None
        if isinstance(component, KubeFailure):
            return component
        if component and not component.deleting:
            needed = (item.key[1:] for item in component.status.inventory if item.is_needed)
            woken = [component.raw] if (kind, meta["namespace"], workload) in needed else []
            if failure := await wake(woken, meta["uid"], ports.clock.now(), ports.client, deadline):
                return failure
        self._checked.pop(meta["name"], None)
        result = await ports.client.delete(LEASES, lease, deadline)
        return result if isinstance(result, KubeFailure) and not result.permanent else None

    async def _read_component(self, namespace: str, name: str, deadline: Deadline) -> Component | KubeFailure | None:
        """Reads the API server's cache. An outdated status can delay a wake-up by one poll, but not prevent it."""
        if not (OBJECT_NAME.fullmatch(namespace) and OBJECT_NAME.fullmatch(name)):
            return None
        raw = await self._ports.client.get_cached(COMPONENT, namespace, name, deadline)
        found = read_component(raw) if isinstance(raw, dict) else raw
        return found if isinstance(found, Component | KubeFailure) else None

    async def _ensure_lease(
        self, component: Component, live: Raw, cluster_id: str, deadline: Deadline
    ) -> KubeFailure | None:
        """Creates the workload's Lease if it is missing. A Helm hook needs none, because it is never repaired."""
        client, key = self._ports.client, Key.of(live)
        lease = _lease_manifest(component, live, cluster_id)
        name, is_hook = lease["metadata"]["name"], HOOK_RUN in live["metadata"]["annotations"]
        if name in self._checked or is_hook or is_deleting(live) or component.deleting:
            return None
        result = await client.get(LEASES, key.namespace, name, deadline) or await client.create(LEASES, lease, deadline)
        if isinstance(result, KubeFailure):
            if not result.permanent:
                return result
            message = (
                f"The operator may not create a Lease in Namespace {key.namespace}, so it notices the deletion of "
                f"{key} only after spec.requeueInterval. Allow it to get, create and delete Leases there: {result.text}"
            )
            self._ports.kube.record_event(component.raw, COMPONENT.kind, True, "NoLease", message)
        self._checked[name] = None
        return None


async def delete_watch_leases(component: Component, client: DynamicClient, deadline: Deadline) -> None:
    """Deletes the Leases of a Component whose deletion begins, because it repairs no workload from now on.

    The garbage collector and `on_lease` would need several requests for each. They still handle those that are missed.
    """
    if component.is_newly_deleted and any(item.key[:2] in WORKLOAD_KINDS for item in component.status.inventory):
        found = await client.search(LEASES, deadline, selector=f"{WATCHES_DELETION}={short_digest(component.uid)}")
        if not isinstance(found, KubeFailure):
            await run_concurrently(client.delete(LEASES, lease, deadline) for lease in found)


def _lease_manifest(component: Component, live: Raw, cluster_id: str) -> Raw:
    """The second owner is the Component. It cannot own objects in other Namespaces, so kube-system does that."""
    key, uid = Key.of(live), live["metadata"]["uid"]
    workload = {"apiVersion": live["apiVersion"], "kind": key.kind, "name": key.name, "uid": uid}
    system = {"apiVersion": NAMESPACES.api_version, "kind": NAMESPACES.kind, "name": "kube-system", "uid": cluster_id}
    metadata = {
        "name": f"component-watch-{short_digest(component.uid, uid)}",
        "namespace": key.namespace,
        "labels": {WATCHES_DELETION: short_digest(component.uid)},
        "annotations": {WATCHES_DELETION: f"{component.namespace}/{component.name}/{key.kind}/{key.name}"},
        "ownerReferences": [workload, component.owner_reference if key.namespace == component.namespace else system],
    }
    return {"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": metadata}
