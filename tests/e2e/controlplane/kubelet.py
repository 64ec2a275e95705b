"""A stand-in for scheduler and kubelet that runs nothing. It reports of each Pod what annotations say.

| Annotation | Value | A Pod that ends, as that of a Job | A Pod with the restart policy Always |
|---|---|---|---|
| `simulated/ready-after` | a duration, by default `0s` | runs this long | is ready after this time |
| | `never` | runs until it is deleted | is never ready |
| | `failed` | fails at once | crashes |
| `simulated/exit-code` | a number, by default `0` | ends with this code | |
| `simulated/needs-config-map` | a name | fails without this ConfigMap | does not start until this ConfigMap exists |

They are on the Pod or on its workload. The real controllers derive the status of the workloads from that of the Pods.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import count

from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes.kinds.readiness import FAILED, READY_AFTER, parse_delay
from tests.e2e.controlplane import pod_status
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.controlplane.watching import changes
from tests.support.types import Object

EXIT_CODE = "simulated/exit-code"
NEEDS_CONFIG_MAP = "simulated/needs-config-map"
NODE = "stand-in"
LABELS = {"kubernetes.io/hostname": NODE, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}
KILLED = 143
"""The exit code after SIGTERM."""
BACKOFF = 0.5
"""Seconds until a failed container starts again. A kubelet waits 10 at first."""


@dataclass
class Run:
    """One Pod, as it was created. The times are those of `time.monotonic`."""

    pod: Object
    start: float
    end: float | None = None
    code: int | None = None
    killed: bool = False
    """Whether the Pod was deleted while it ran."""

    @property
    def namespace(self) -> str:
        return str(self.pod["metadata"]["namespace"])

    @property
    def owner(self) -> str:
        """`Kind/name` of the Pod's controller, or of the Pod if it has none."""
        owner = _controller(self.pod) or {"kind": "Pod", "name": self.pod["metadata"]["name"]}
        return f"{owner['kind']}/{owner['name']}"

    @property
    def is_finite(self) -> bool:
        """Whether the Pod is meant to end, as that of a Job."""
        return bool(self.pod["spec"]["restartPolicy"] != "Always")


class Kubelet:
    """`runs` has every Pod that it has started, in that order."""

    def __init__(self, kube: AsyncClient) -> None:
        self.runs: list[Run] = []
        self._kube = kube
        self._deleted: dict[str, asyncio.Event] = {}

    def finite_runs(self, namespace: str = "default") -> list[Run]:
        """Returns the runs of the Pods in a Namespace that are meant to end."""
        return [run for run in self.runs if run.namespace == namespace and run.is_finite]

    async def run(self) -> None:
        """Runs until it is cancelled."""
        async with asyncio.TaskGroup() as group:
            async for change, pod in changes(self._kube, "/api/v1/pods"):
                meta = pod["metadata"]
                if change == "ADDED" and pod["spec"].get("nodeName", NODE) == NODE and not _has_ended(pod):
                    self._deleted[meta["uid"]] = asyncio.Event()
                    group.create_task(self._run_pod(pod, self._deleted[meta["uid"]]))
                if (change == "DELETED" or "deletionTimestamp" in meta) and meta["uid"] in self._deleted:
                    self._deleted.pop(meta["uid"]).set()

    async def _run_pod(self, pod: Object, deleted: asyncio.Event) -> None:
        annotations = await self._annotations(pod)
        if "nodeName" not in pod["spec"] and not await bind_pod(self._kube, pod, NODE):
            return
        run, since = Run(pod, time.monotonic()), _now()
        self.runs.append(run)
        try:
            await (self._run_to_completion if run.is_finite else self._run_forever)(run, annotations, since, deleted)
            await deleted.wait()
        except _Deleted:
            pass
        if run.end is None:
            run.killed = True
            await self._end(run, since, KILLED)
            await remove_pod(self._kube, pod)

    async def _run_to_completion(self, run: Run, annotations: Object, since: str, deleted: asyncio.Event) -> None:
        setting = annotations.get(READY_AFTER, "0s")
        seconds, code = (0.0, 1) if setting == FAILED else (parse_delay(setting), int(annotations.get(EXIT_CODE, 0)))
        if NEEDS_CONFIG_MAP in annotations and not await self._has_config_map(run.pod, annotations[NEEDS_CONFIG_MAP]):
            seconds, code = 0.0, 1
        for restarts in count():
            await self._write_status(run.pod, pod_status.running(run.pod, since, ready=True, restarts=restarts))
            await _pause(seconds, deleted)
            if code == 0 or run.pod["spec"]["restartPolicy"] == "Never":
                break
            await self._write_status(run.pod, pod_status.crashed(run.pod, since, _now(), code, restarts))
            await _pause(BACKOFF, deleted)
        if "deletionTimestamp" in await self._end(run, since, code):
            await remove_pod(self._kube, run.pod)

    async def _run_forever(self, run: Run, annotations: Object, since: str, deleted: asyncio.Event) -> None:
        if NEEDS_CONFIG_MAP in annotations:
            await self._wait_for_config_map(run.pod, annotations[NEEDS_CONFIG_MAP], since, deleted)
        setting = annotations.get(READY_AFTER, "0s")
        if setting == FAILED:
            await self._write_status(run.pod, pod_status.crashed(run.pod, since, since, code=1, restarts=1))
            return
        if seconds := parse_delay(setting):
            await self._write_status(run.pod, pod_status.running(run.pod, since, ready=False))
            await _pause(seconds, deleted)
        await self._write_status(run.pod, pod_status.running(run.pod, since, ready=True))

    async def _wait_for_config_map(self, pod: Object, name: str, since: str, deleted: asyncio.Event) -> None:
        status = pod_status.waiting(pod, since, "CreateContainerConfigError", f'configmap "{name}" not found')
        while not await self._has_config_map(pod, name):
            await self._write_status(pod, status)
            await _pause(BACKOFF, deleted)

    async def _has_config_map(self, pod: Object, name: str) -> bool:
        path = f"/api/v1/namespaces/{pod['metadata']['namespace']}/configmaps/{name}"
        return (await self._kube.get(path)).status_code != 404

    async def _end(self, run: Run, since: str, code: int) -> Object:
        run.end, run.code = time.monotonic(), code
        return await self._write_status(run.pod, pod_status.ended(run.pod, since, _now(), code))

    async def _annotations(self, pod: Object) -> Object:
        """A ReplicaSet has the annotations of its Deployment."""
        own: Object = pod["metadata"].get("annotations", {})
        if READY_AFTER in own or (owner := _controller(pod)) is None:
            return own
        path = f"/apis/{owner['apiVersion']}/namespaces/{pod['metadata']['namespace']}"
        response = await self._kube.get(f"{path}/{owner['kind'].lower()}s/{owner['name']}")
        return {**(response.json()["metadata"].get("annotations", {}) if response.is_success else {}), **own}

    async def _write_status(self, pod: Object, status: Object) -> Object:
        """Returns the Pod's metadata, if it still exists. The UID protects a new Pod of the same name."""
        body = {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
        response = await merge_patch(self._kube, f"{_path(pod)}/status", body)
        # The Pod may be gone or replaced.
        assert response.status_code in (200, 404, 409) or "metadata.uid" in response.text, response.text
        return dict(response.json()["metadata"]) if response.is_success else {}


class _Deleted(Exception):
    """The Pod was deleted while it ran."""


@asynccontextmanager
async def kubelet(cluster: ControlPlane) -> AsyncIterator[Kubelet]:
    """Adds a Node to the cluster, which takes every Pod. Afterwards, the Node is gone with the Pods that still ran."""
    async with cluster.client() as kube:
        await register_node(kube, NODE)
        node = Kubelet(kube)
        task = asyncio.ensure_future(node.run())
        try:
            yield node
        finally:
            task.cancel()
            (fault,) = await asyncio.gather(task, return_exceptions=True)
            await kube.delete(f"/api/v1/nodes/{NODE}")
            for run in node.runs:
                if run.end is None:
                    await remove_pod(kube, run.pod)
            if isinstance(fault, Exception):
                raise fault


async def register_node(kube: AsyncClient, name: str, **status: object) -> None:
    """The API server taints a new Node as not ready, which would keep the Pods of DaemonSets away."""
    status |= {"conditions": [{"type": "Ready", "status": "True"}]}
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": LABELS}, "status": status}
    (await kube.post("/api/v1/nodes", json=node)).raise_for_status()
    (await merge_patch(kube, f"/api/v1/nodes/{name}", {"spec": {"taints": None}})).raise_for_status()


async def bind_pod(kube: AsyncClient, pod: Object, node: str) -> bool:
    """Assigns a Pod to a Node, as the scheduler does. Returns False if the Pod has been deleted meanwhile."""
    meta = {key: pod["metadata"][key] for key in ("name", "uid")}
    body = {"apiVersion": "v1", "kind": "Binding", "metadata": meta, "target": {"kind": "Node", "name": node}}
    return (await kube.post(f"{_path(pod)}/binding", json=body)).is_success


async def remove_pod(kube: AsyncClient, pod: Object) -> None:
    options = {"gracePeriodSeconds": 0, "preconditions": {"uid": pod["metadata"]["uid"]}}
    await kube.request("DELETE", _path(pod), json=options)


async def _pause(seconds: float, deleted: asyncio.Event) -> None:
    try:
        async with asyncio.timeout(min(seconds, 1e9)):  # `never` is infinite, which a timeout cannot take
            await deleted.wait()
    except TimeoutError:
        return
    raise _Deleted


def _has_ended(pod: Object) -> bool:
    return pod["status"]["phase"] in ("Succeeded", "Failed")


def _controller(pod: Object) -> Object | None:
    return next(
        (reference for reference in pod["metadata"].get("ownerReferences", ()) if reference.get("controller")), None
    )


def _path(pod: Object) -> str:
    return f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}"


def _now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
