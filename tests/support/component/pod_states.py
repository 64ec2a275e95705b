"""Statuses of Pods that cannot start, in the words of the kubelet and the scheduler."""

from __future__ import annotations

from tests.support.types import Object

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
