"""The status that a kubelet writes for a Pod, in each state of its containers."""

from __future__ import annotations

from tests.support.types import Object


def waiting(pod: Object, since: str, reason: str, message: str) -> Object:
    return _status(pod, since, "Pending", {"state": {"waiting": {"reason": reason, "message": message}}})


def running(pod: Object, since: str, *, ready: bool, restarts: int = 0) -> Object:
    state = {"running": {"startedAt": since}}
    return _status(pod, since, "Running", {"state": state, "ready": ready, "started": True, "restartCount": restarts})


def crashed(pod: Object, since: str, now: str, code: int, restarts: int) -> Object:
    """The containers have failed, and the restart policy lets them start again."""
    state = {"waiting": {"reason": "CrashLoopBackOff"}}
    container = {"state": state, "lastState": _terminated(since, now, code), "restartCount": restarts}
    return _status(pod, since, "Running", container)


def ended(pod: Object, since: str, now: str, code: int, restarts: int = 0) -> Object:
    container = {"state": _terminated(since, now, code), "restartCount": restarts}
    return _status(pod, since, "Failed" if code else "Succeeded", container)


def _terminated(since: str, now: str, code: int) -> Object:
    reason = "Error" if code else "Completed"
    return {"terminated": {"exitCode": code, "reason": reason, "startedAt": since, "finishedAt": now}}


def _status(pod: Object, since: str, phase: str, container: Object) -> Object:
    def states(key: str, common: Object) -> list[Object]:
        idle = {"imageID": "", "ready": False, "started": False, "restartCount": 0}
        return [{"name": item["name"], "image": item["image"], **idle, **common} for item in pod["spec"].get(key, ())]

    ready = container.get("ready", False)
    reason = {"Succeeded": "PodCompleted", "Failed": "PodFailed"}.get(phase, "ContainersNotReady")
    readiness = {"status": "True"} if ready else {"status": "False", "reason": reason}
    conditions = [
        *({"type": name, "status": "True"} for name in ("PodScheduled", "Initialized")),
        *({"type": name, **readiness} for name in ("ContainersReady", "Ready")),
    ]
    return {
        "phase": phase,
        "startTime": since,
        # An address that follows from the UID.
        "podIP": "10.244.{}.{}".format(*bytes.fromhex(pod["metadata"]["uid"][:4])),
        "conditions": [condition | {"lastTransitionTime": since} for condition in conditions],
        "initContainerStatuses": states("initContainers", {"state": _terminated(since, since, code=0), "ready": True}),
        "containerStatuses": states("containers", container),
    }
