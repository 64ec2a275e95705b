"""Reads and disturbs the objects of one drill, without the tool that deploys them."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime

from benchmarks.rivals.watches import background_tasks
from comparisons.incidents.manifests import CLUSTER_SCOPED, in_namespace, manifest, pod_spec
from hooks.common.http import AsyncClient
from hooks.common.times import format_time
from tests.e2e.controlplane import pod_status
from tests.e2e.controlplane.cluster import apply, merge_patch
from tests.e2e.controlplane.kubelet import remove_pod
from tests.e2e.controlplane.watching import changes
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until


def poll_pause(waited: float) -> float:
    """Returns the seconds until the next read. Many drills poll at once, in the process that serves the webhooks."""
    return min(0.3 + waited / 5, 2.0)


class DrillNamespace:
    """The Namespace of one run of a drill. Its methods identify an object by the object's manifest."""

    def __init__(self, kube: AsyncClient, name: str) -> None:
        self.name = name
        self._kube = kube

    async def create(self) -> None:
        await self.apply(manifest("v1", "Namespace", self.name))
        await until(lambda: self.get(manifest("v1", "ServiceAccount", "default")))  # Pods are refused without it

    async def get(self, obj: Object) -> Object:
        """Returns the live object, or an empty dict if it does not exist."""
        response = await self._kube.get(self._path(obj))
        if response.status_code == 404:
            return {}
        return dict(response.raise_for_status().json())

    async def apply(self, obj: Object) -> None:
        await apply(self._kube, self._collection(obj), in_namespace(obj, self.name))

    async def patch(self, obj: Object, change: Object) -> None:
        response = await merge_patch(self._kube, self._path(obj), change)
        assert response.is_success, response.text

    async def delete(self, obj: Object) -> None:
        response = await self._kube.delete(self._path(obj))
        assert response.is_success, response.text

    async def list_like(self, obj: Object, **params: str) -> list[Object]:
        """Returns all objects of the same kind."""
        response = await self._kube.get(self._collection(obj), params=params)
        return list(response.raise_for_status().json()["items"])

    async def pods(self, app: str) -> list[Object]:
        """Returns the Pods of a workload that are not being deleted."""
        found = await self.list_like(_pod(app), labelSelector=f"app={app}")
        return [pod for pod in found if "deletionTimestamp" not in pod["metadata"]]

    async def refuses_pods(self) -> bool:
        probe = _pod("probe") | {"spec": pod_spec("1")}
        response = await self._kube.post(self._collection(probe), params={"dryRun": "All"}, json=probe)
        return not response.is_success

    async def evict(self, app: str) -> None:
        """Deletes the Pods of a workload, as the loss of their Node does."""
        for pod in await self.pods(app):
            await remove_pod(self._kube, pod)

    async def crash(self, app: str) -> None:
        """Makes the running Pods of a Deployment crash for good, and waits until the Deployment shows that."""
        now = _now()
        for pod in await self._running_pods(app):
            await self._write_status(pod, pod_status.crashed(pod, now, now, code=1, restarts=1))
        await self.until_unavailable(app)

    async def mark_ready(self, app: str) -> None:
        """Lets the running Pods of a workload pass their probes."""
        for pod in await self._running_pods(app):
            await self._write_status(pod, pod_status.running(pod, _now(), ready=True))

    async def complete(self, app: str) -> None:
        """Lets the running Pods of a Job succeed."""
        now = _now()
        for pod in await self._running_pods(app):
            await self._write_status(pod, pod_status.ended(pod, now, now, code=0))

    async def until_unavailable(self, app: str) -> None:
        async def is_unavailable() -> bool:
            live = await self.get(manifest("apps/v1", "Deployment", app))
            return not live["status"].get("availableReplicas")

        await until(is_unavailable, every=poll_pause, describe=lambda: f"{app} is still available")

    async def set_finalizer(self, obj: Object, *, present: bool) -> None:
        """Adds or removes the finalizer of a controller that is not running."""
        finalizers = ["example.org/stuck"] if present else None
        await self.patch(obj, {"metadata": {"finalizers": finalizers}})

    @asynccontextmanager
    async def recording(self, *objects: Object) -> AsyncIterator[dict[tuple[str, str, str], int]]:
        """Yields the resource version of the first change of each type, by that type, the kind and the name.

        All kinds are in one etcd, so the versions show the order of changes without any dependence on timing.
        """
        versions: dict[tuple[str, str, str], int] = {}

        async def record(obj: Object, listed: asyncio.Event) -> None:
            name = obj["metadata"]["name"]
            selector = f"metadata.name={name}"
            async for change, live in changes(self._kube, self._collection(obj), listed, fieldSelector=selector):
                versions.setdefault((change, obj["kind"], name), int(live["metadata"]["resourceVersion"]))

        events = [asyncio.Event() for _ in objects]
        async with background_tasks(*map(record, objects, events)):
            for event in events:
                await asyncio.wait_for(event.wait(), REAL_TIMEOUT)
            yield versions

    async def _running_pods(self, app: str) -> list[Object]:
        """Waits for the kubelet's first status, which would overwrite an earlier one."""

        async def find_running() -> list[Object]:
            return [pod for pod in await self.pods(app) if pod["status"]["phase"] == "Running"]

        return list(await until(find_running, every=poll_pause, describe=lambda: f"{app} has no running Pod"))

    async def _write_status(self, pod: Object, status: Object) -> None:
        path = self._path(_pod(pod["metadata"]["name"]))
        response = await merge_patch(self._kube, f"{path}/status", {"status": status})
        assert response.is_success, response.text

    def _path(self, obj: Object) -> str:
        return f"{self._collection(obj)}/{obj['metadata']['name']}"

    def _collection(self, obj: Object) -> str:
        root = "apis" if "/" in obj["apiVersion"] else "api"
        scope = "" if obj["kind"] in CLUSTER_SCOPED else f"/namespaces/{obj['metadata'].get('namespace', self.name)}"
        return f"/{root}/{obj['apiVersion']}{scope}/{_plural(obj['kind'])}"


def _plural(kind: str) -> str:
    name = kind.lower()
    if name.endswith("y"):
        return f"{name[:-1]}ies"
    return f"{name}es" if name.endswith("s") else f"{name}s"


def _pod(name: str) -> Object:
    return manifest("v1", "Pod", name)


def _now() -> str:
    return format_time(datetime.now(UTC))
