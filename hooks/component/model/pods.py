"""Reads from a Pod why it does not run, and what it needs. No I/O."""

from collections.abc import Iterator
from typing import NamedTuple

from hooks.common.kube_types.conditions import condition_of, has_condition, ready_condition
from hooks.common.kube_types.objects import Raw, dig, list_at
from hooks.common.text import one_line

PULL_ERRORS = ("ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull")
STARTING_REASONS = ("ContainerCreating", "PodInitializing")
NOT_CREATED_REASONS = (*STARTING_REASONS, "CreateContainerConfigError")
"""Reasons that a missing Secret or ConfigMap can have."""


class PodProblem(NamedTuple):
    reason: str
    text: str
    remark: str = ""
    container: str = ""
    log_flags: str | None = None
    """The options for `kubectl logs`, if the log of the container can tell more."""
    event_pattern: str = ""
    """A pattern for the Events that can tell more."""


def blocks_workload(pod: Raw, *, job: bool) -> bool:
    """Whether the workload waits for the Pod. A failed Pod matters only to a Job: other workloads have replaced it."""
    phase = dig(pod, "status", "phase")
    if phase in ("Succeeded", "Failed"):
        return job and phase == "Failed"
    return job or bool(dig(pod, "metadata", "deletionTimestamp")) or not has_condition(pod, "Ready")


def find_problem(pod: Raw) -> PodProblem:
    status, scheduled = pod.get("status") or {}, condition_of(pod.get("status"), "PodScheduled")
    if dig(pod, "metadata", "deletionTimestamp") and status.get("phase") != "Failed":
        return PodProblem("Terminating", "It is being deleted", event_pattern=".")
    if status.get("reason"):  # such as Evicted
        return PodProblem(status["reason"], status.get("message") or status["reason"])
    if scheduled.get("status") == "False":
        detail = str(scheduled.get("message") or "").partition(" preemption: ")[0]
        return PodProblem(scheduled.get("reason") or "Unschedulable", f"It cannot be scheduled: {detail}")
    if not dig(pod, "spec", "nodeName"):
        return PodProblem("NotScheduled", "The scheduler has not processed it yet", event_pattern=".")
    containers = list(_container_statuses(pod))
    for check in (_find_failure, _find_delay):
        if found := next(filter(None, (check(*item) for item in containers)), None):
            return found
    if has_condition(pod, "Ready") and containers:
        return PodProblem("", "It has not finished yet", container=containers[-1][1].get("name", ""), log_flags="")
    return PodProblem(
        "NotReady", ready_condition(pod).get("message") or "Its node has not reported it ready", event_pattern="."
    )


def without_output(pod: Raw) -> Raw:
    """Removes the termination messages, which can be the end of a log, and so must not reach a status or a chat."""
    for field in ("initContainerStatuses", "containerStatuses"):
        for container in list_at(pod, "status", field):
            for state in ("state", "lastState"):
                (dig(container, state, "terminated") or {}).pop("message", None)
    return pod


def event_time(event: Raw) -> str:
    """Returns when an Event last occurred."""
    times = (dig(event, "series", "lastObservedTime"), event.get("lastTimestamp"), event.get("eventTime"))
    return str(next(filter(None, times), dig(event, "metadata", "creationTimestamp")))


def _container_statuses(pod: Raw) -> Iterator[tuple[str, Raw]]:
    """Yields the states in the order of the start. A sidecar is killed when the Pod ends, which is no failure."""
    init_containers = list_at(pod, "spec", "initContainers")
    sidecars = {item.get("name") for item in init_containers if item.get("restartPolicy") == "Always"}
    for item in list_at(pod, "status", "initContainerStatuses"):
        if not (item.get("name") in sidecars and dig(pod, "status", "phase") in ("Failed", "Succeeded")):
            yield f"The {'sidecar' if item.get('name') in sidecars else 'init container'} {item.get('name')}", item
    for item in list_at(pod, "status", "containerStatuses"):
        yield f"The container {item.get('name')}", item


def _find_failure(label: str, container: Raw) -> PodProblem | None:
    name, waiting = container.get("name", ""), dig(container, "state", "waiting") or {}
    reason, message = waiting.get("reason") or "", waiting.get("message") or "no reason is given"
    terminated, previous = dig(container, "state", "terminated"), dig(container, "lastState", "terminated")
    if reason in PULL_ERRORS:
        text = f"{label} cannot pull its image {container.get('image')}: {message}"
        remark = "Check the name and the tag of the image, and the pull secret."
        lacks_cause = reason == "ImagePullBackOff" and "ErrImagePull" not in message  # before Kubernetes 1.32
        return PodProblem(reason, text, remark, name, event_pattern="^Failed to pull image" * lacks_cause)
    if reason == "CrashLoopBackOff":
        restarts = container.get("restartCount", 0)
        text = f"{label} keeps exiting, most recently with {_describe_exit(previous or {})}. Restarts: {restarts}"
        return PodProblem(reason, text, _oom_remark(previous or {}), name, "--previous", "^(Liveness|Startup) probe")
    if reason and reason not in STARTING_REASONS:
        return PodProblem(reason, f"{label} cannot start: {message}", container=name)
    if terminated and terminated.get("exitCode"):
        text = f"{label} terminated with {_describe_exit(terminated)}"
        return PodProblem(terminated.get("reason") or "Error", text, _oom_remark(terminated), name, "")
    return None


def _find_delay(label: str, container: Raw) -> PodProblem | None:
    name, previous = container.get("name", ""), dig(container, "lastState", "terminated")
    if container.get("ready") or dig(container, "state", "terminated"):
        return None
    if dig(container, "state", "running") is None:
        reason = dig(container, "state", "waiting", "reason") or STARTING_REASONS[0]
        return PodProblem(reason, f"{label} has not been created yet", container=name, event_pattern=".")
    text = f"{label} has not finished yet" if label.startswith("The init ") else f"{label} is running, but is not ready"
    text += f". Its last run ended with {_describe_exit(previous)}" if previous else ""
    return PodProblem("NotReady", text, _oom_remark(previous or {}), name, "", " probe ")


def _describe_exit(terminated: Raw) -> str:
    reason = "" if terminated.get("reason") in ("Error", "Completed") else terminated.get("reason")
    details = ": ".join(filter(None, (reason, one_line(terminated.get("message") or "", 300))))
    return f"exit code {terminated.get('exitCode', 'unknown')}" + (f" ({details})" if details else "")


def _oom_remark(terminated: Raw) -> str:
    return "Raise its memory limit." if terminated.get("reason") == "OOMKilled" else ""


def pvcs(pod: Raw) -> list[tuple[str, str]]:
    """Returns the kind and the name of each PVC. That of an ephemeral volume is named after the Pod."""
    names = (
        f"{dig(pod, 'metadata', 'name')}-{item.get('name')}"
        if item.get("ephemeral")
        else dig(item, "persistentVolumeClaim", "claimName")
        for item in list_at(pod, "spec", "volumes")
    )
    return [("PersistentVolumeClaim", name) for name in names if name]


def pull_secrets(pod: Raw) -> list[tuple[str, str]]:
    return [("Secret", item["name"]) for item in list_at(pod, "spec", "imagePullSecrets") if item.get("name")]
