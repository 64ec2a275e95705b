"""Statuses of Pods that cannot start, in the words of the kubelet and the scheduler."""

from __future__ import annotations

import asyncio

from tests.support.component.app import AppUser
from tests.support.types import Object

UNSIMULATED = {"simulated/ready-after": "never"}
IMAGE = "example.org/app:1"
NO_IMAGE = f'failed to pull and unpack image "{IMAGE}": failed to resolve reference "{IMAGE}": {IMAGE}: not found'
NO_PREEMPTION = " preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."


def container(state: Object, name: str = "main", **more: object) -> Object:
    return {"name": name, "image": IMAGE, "imageID": "", "ready": False, "restartCount": 0, "state": state, **more}


def waiting(reason: str, message: str = "") -> Object:
    return {"waiting": {"reason": reason, **({"message": message} if message else {})}}


def terminated(code: int, reason: str = "Error") -> Object:
    return {"terminated": {"exitCode": code, "reason": reason}}


def crashing(code: int, reason: str = "Error", name: str = "main") -> Object:
    state = waiting("CrashLoopBackOff", f"back-off 1m20s restarting failed container={name} pod=app_default(1)")
    return container(state, name, lastState=terminated(code, reason), restartCount=4)


def scheduled_pod(phase: str, *containers: Object, init: tuple[Object, ...] = ()) -> Object:
    unready = {"status": "False", "reason": "ContainersNotReady", "message": "containers with unready status: [main]"}
    conditions = [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", **unready}]
    states = {"containerStatuses": list(containers), "initContainerStatuses": list(init)}
    return {"phase": phase, "conditions": conditions, **states}


def unschedulable(why: str) -> Object:
    message = f"0/3 nodes are available: {why}.{NO_PREEMPTION}"
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    return {"phase": "Pending", "conditions": [condition]}


BAD_IMAGE = scheduled_pod("Pending", container(waiting("ImagePullBackOff", f'Back-off pulling image "{IMAGE}"')))
NO_SECRET = scheduled_pod("Pending", container(waiting("CreateContainerConfigError", 'secret "absent" not found')))
CREATING = scheduled_pod("Pending", container(waiting("ContainerCreating")))
UNBOUND = unschedulable("pod has unbound immediate PersistentVolumeClaims")


async def add_pod(user: AppUser, workload: Object, status: Object, name: str = "") -> None:
    """Creates a Pod of a live Deployment or Job, with this status."""
    meta, is_job = workload["metadata"], workload["kind"] == "Job"
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{meta['name']}-5d8f", "uid": meta["uid"]}
    owner |= {"apiVersion": "batch/v1", "kind": "Job", "name": meta["name"]} if is_job else {}
    name, labels = name or f"{meta['name']}-x7k2", workload["spec"]["selector"]["matchLabels"]
    spec = {"nodeName": "node", "containers": [{"name": "main", "image": IMAGE}]}
    metadata = {"name": name, "labels": labels, "ownerReferences": [owner], "annotations": UNSIMULATED}
    await user.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    await asyncio.sleep(1)
    await user.set_status("Pod", name, **status)
