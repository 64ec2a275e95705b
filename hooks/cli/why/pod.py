"""Reads from a Pod why it does not run, and what it needs. No I/O."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from hooks.cli.shared.cluster import at
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw
from hooks.meta.text import one_line

PULL_FAILS = ("ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull")
STARTING = ("ContainerCreating", "PodInitializing")
NOT_CREATED = (*STARTING, "CreateContainerConfigError")
"""Reasons that a missing Secret or ConfigMap can have."""
_REFERENCES = (
    ("Secret", "secret", "secretName"),
    ("Secret", "secret", "name"),
    ("Secret", "secretRef", "name"),
    ("Secret", "secretKeyRef", "name"),
    ("ConfigMap", "configMap", "name"),
    ("ConfigMap", "configMapRef", "name"),
    ("ConfigMap", "configMapKeyRef", "name"),
)


class Trouble(NamedTuple):
    reason: str
    text: str
    advice: str = ""
    container: str = ""
    log: str | None = None
    """The options for `kubectl logs`, if the log of the container can tell more."""
    event: str = ""
    """A pattern for the Events that can tell more."""


def holds_up(pod: Raw, *, job: bool) -> bool:
    """Says whether its workload waits for the Pod. Only a Job minds a failed one: the others have replaced it."""
    phase = at(pod, "status", "phase")
    if phase in ("Succeeded", "Failed"):
        return job and phase == "Failed"
    return job or bool(at(pod, "metadata", "deletionTimestamp")) or _condition(pod, "Ready").get("status") != "True"


def trouble(pod: Raw) -> Trouble:
    status, place = pod.get("status") or {}, _condition(pod, "PodScheduled")
    if at(pod, "metadata", "deletionTimestamp") and status.get("phase") != "Failed":
        return Trouble("Terminating", "It is being deleted", event=".")
    if status.get("reason"):  # such as Evicted
        return Trouble(status["reason"], status.get("message") or status["reason"])
    if place.get("status") == "False":
        why = str(place.get("message") or "").partition(" preemption: ")[0]
        return Trouble(place.get("reason") or "Unschedulable", f"No node takes it: {why}")
    if not at(pod, "spec", "nodeName"):
        return Trouble("NotScheduled", "The scheduler has not looked at it yet", event=".")
    containers = list(_containers(pod))
    for examine in (_failure, _delay):
        if found := next(filter(None, (examine(*one) for one in containers)), None):
            return found
    if _condition(pod, "Ready").get("status") == "True" and containers:
        return Trouble("", "It has not ended yet", container=containers[-1][1].get("name", ""), log="")
    return Trouble(
        "NotReady", _condition(pod, "Ready").get("message") or "Its node has not reported it ready", event="."
    )


def _containers(pod: Raw) -> Iterator[tuple[str, Raw]]:
    """Yields the states in the order of the start. A sidecar is killed when the Pod ends, which is no failure."""
    sidecars = {one.get("name") for one in _list(pod, "spec", "initContainers") if one.get("restartPolicy") == "Always"}
    for one in _list(pod, "status", "initContainerStatuses"):
        if not (one.get("name") in sidecars and at(pod, "status", "phase") in ("Failed", "Succeeded")):
            yield f"The {'sidecar' if one.get('name') in sidecars else 'init container'} {one.get('name')}", one
    for one in _list(pod, "status", "containerStatuses"):
        yield f"The container {one.get('name')}", one


def _failure(who: str, container: Raw) -> Trouble | None:
    name, waiting = container.get("name", ""), at(container, "state", "waiting") or {}
    reason, said = waiting.get("reason") or "", waiting.get("message") or "no reason is given"
    ended, before = at(container, "state", "terminated"), at(container, "lastState", "terminated")
    if reason in PULL_FAILS:
        text = f"{who} cannot get its image {container.get('image')}: {said}"
        advice = "Check the name and the tag of the image, and the pull secret."
        bare = reason == "ImagePullBackOff" and "ErrImagePull" not in said  # before Kubernetes 1.32
        return Trouble(reason, text, advice, name, event="^Failed to pull image" * bare)
    if reason == "CrashLoopBackOff":
        text = f"{who} keeps ending, last with {_exit(before or {})}. Restarts: {container.get('restartCount', 0)}"
        return Trouble(reason, text, _memory(before or {}), name, "--previous", "^(Liveness|Startup) probe")
    if reason and reason not in STARTING:
        return Trouble(reason, f"{who} cannot start: {said}", container=name)
    if ended and ended.get("exitCode"):
        return Trouble(ended.get("reason") or "Error", f"{who} has ended with {_exit(ended)}", _memory(ended), name, "")
    return None


def _delay(who: str, container: Raw) -> Trouble | None:
    name, before = container.get("name", ""), at(container, "lastState", "terminated")
    if container.get("ready") or at(container, "state", "terminated"):
        return None
    if at(container, "state", "running") is None:
        reason = at(container, "state", "waiting", "reason") or STARTING[0]
        return Trouble(reason, f"{who} has not been created yet", container=name, event=".")
    text = f"{who} has not ended yet" if who.startswith("The init ") else f"{who} runs, but is not ready"
    text += f". Its last run ended with {_exit(before)}" if before else ""
    return Trouble("NotReady", text, _memory(before or {}), name, "", " probe ")


def _exit(ended: Raw) -> str:
    reason = "" if ended.get("reason") in ("Error", "Completed") else ended.get("reason")
    details = ": ".join(filter(None, (reason, one_line(ended.get("message") or "", 300))))
    return f"exit code {ended.get('exitCode', 'unknown')}" + (f" ({details})" if details else "")


def _memory(ended: Raw) -> str:
    return "Raise its memory limit." if ended.get("reason") == "OOMKilled" else ""


def claims(pod: Raw) -> list[tuple[str, str]]:
    """Returns the kind and the name of each claim. That of an ephemeral volume is named after the Pod."""
    names = (
        f"{at(pod, 'metadata', 'name')}-{one.get('name')}"
        if one.get("ephemeral")
        else at(one, "persistentVolumeClaim", "claimName")
        for one in _list(pod, "spec", "volumes")
    )
    return [("PersistentVolumeClaim", name) for name in names if name]


def pull_secrets(pod: Raw) -> list[tuple[str, str]]:
    return [("Secret", one["name"]) for one in _list(pod, "spec", "imagePullSecrets") if one.get("name")]


def configuration(pod: Raw) -> list[tuple[str, str]]:
    """Returns the Secrets and ConfigMaps without which its containers cannot start."""
    volumes = _list(pod, "spec", "volumes")
    places = [*volumes, *(one for volume in volumes for one in _list(volume, "projected", "sources"))]
    for container in (*_list(pod, "spec", "initContainers"), *_list(pod, "spec", "containers")):
        places += [*_list(container, "envFrom"), *(one.get("valueFrom") or {} for one in _list(container, "env"))]
    return [
        (kind, name)
        for place in places
        for kind, field, part in _REFERENCES
        if (name := at(place, field, part)) and not at(place, field, "optional")
    ]


def _condition(pod: Raw, name: str) -> Raw:
    return dict(by_type(at(pod, "status", "conditions")).get(name, {}))


def _list(item: Any, *steps: str) -> list[Raw]:
    return at(item, *steps) or []
