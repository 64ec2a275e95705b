"""Computes the readiness of a live object as the Go library kstatus does (sigs.k8s.io/cli-utils 0.37.2).

`tests/e2e/test_kstatus.py` compares the results with the library's.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from enum import Enum
from typing import Any, NamedTuple, TypeVar

from hooks.component.model.status import Readiness
from hooks.meta.objects import Raw
from hooks.meta.text import one_line
from hooks.meta.times import parse_time

T = TypeVar("T", int, str, list[Any])

SCHEDULING = timedelta(seconds=15)
"""How long a new Pod may be unschedulable before it counts as failed."""
NO_DEADLINE = 2**31 - 1
"""The value of `progressDeadlineSeconds` that switches the deadline off, and with it the condition Progressing."""
QUOTED = 200
"""Characters of a condition's message that a text repeats."""


class Assessment(NamedTuple):
    """The readiness of a live object, and a short sentence that says what the object waits for.

    The readiness is Unknown if the object is malformed. Only the controller that wrote its status can mend it.
    """

    readiness: Readiness
    text: str = ""

    @property
    def ready(self) -> bool:
        return self.readiness is Readiness.CURRENT


CURRENT = Assessment(Readiness.CURRENT)


def waiting(text: str) -> Assessment:
    return Assessment(Readiness.IN_PROGRESS, text)


def _failed(text: str) -> Assessment:
    return Assessment(Readiness.FAILED, text)


def _malformed(text: str) -> Assessment:
    return Assessment(Readiness.UNKNOWN, text)


def compute(obj: Raw, now: datetime) -> Assessment:
    """Applies the rules for all kinds, then those for the kind of this object."""
    known = from_metadata(obj)
    if known is not None:
        return known
    conditions = _conditions(obj)
    if isinstance(conditions, Assessment):
        return conditions
    for each in conditions:
        if each.type == "Reconciling" and each.status == "True":
            return waiting(str(each))
        if each.type == "Stalled" and each.status == "True":
            return _failed(str(each))
    return RULES.get(group_kind(obj), _any_kind)(_Live(obj, conditions, now))


def group_kind(obj: Raw) -> tuple[str, str]:
    """Returns the API group and the kind; empty text for what is missing or malformed."""
    version, kind = obj.get("apiVersion"), obj.get("kind")
    group = version.rpartition("/")[0] if isinstance(version, str) else ""
    return group, kind if isinstance(kind, str) else ""


def from_metadata(obj: Raw) -> Assessment | None:
    """Returns the result for an object that is being deleted, or whose status is older than its spec."""
    deleted = _typed(obj, "metadata.deletionTimestamp", str)
    if isinstance(deleted, Assessment):
        return deleted
    if deleted:
        return Assessment(Readiness.TERMINATING, "it is being deleted")
    generation = _typed(obj, "metadata.generation", int)
    if generation is None or isinstance(generation, Assessment):
        return generation
    observed = _typed(obj, "status.observedGeneration", int)
    if observed is None or isinstance(observed, Assessment):
        return observed
    return None if observed == generation else waiting("its controller has not yet seen the latest change")


class Condition(NamedTuple):
    type: str
    status: str
    reason: str
    message: str

    def __str__(self) -> str:
        why = ": ".join(filter(None, (self.reason, one_line(self.message, QUOTED))))
        return f"condition {self.type} is {self.status}" + (f" ({why})" if why else "")


def _conditions(obj: Raw) -> tuple[Condition, ...] | Assessment:
    """Reads null as empty, as the library does."""
    items = _find(obj, "status.conditions")
    if items is None or items is _Missing.FIELD:
        return ()
    if not isinstance(items, list):
        return _malformed("status.conditions is not a list")
    conditions = []
    for item in items:
        if item is None:
            continue
        if not isinstance(item, dict):
            return _malformed("status.conditions contains something else than objects")
        fields = ["" if item.get(name) is None else item[name] for name in Condition._fields]
        if not all(isinstance(field, str) for field in fields):
            return _malformed("status.conditions has a field that is not text")
        conditions.append(Condition(*fields))
    return tuple(conditions)


class _Missing(Enum):
    FIELD = "field"
    PARENT = "parent"
    """There is something else where the parent object belongs."""


def _find(obj: Raw, path: str) -> object:
    value: object = obj
    for name in path.split("."):
        if value is None:
            return _Missing.FIELD
        if not isinstance(value, dict):
            return _Missing.PARENT
        if name not in value:
            return _Missing.FIELD
        value = value[name]
    return value


def _typed(obj: Raw, path: str, kind: type[T]) -> T | Assessment | None:
    """Returns the value of a field, or None if it is missing. Here, null is a wrong type, as in the library."""
    value = _find(obj, path)
    if value is _Missing.FIELD:
        return None
    if isinstance(value, kind) and not isinstance(value, bool):
        return value
    return _malformed(f"{path} is not {WORDS[kind]}")


WORDS: dict[type, str] = {int: "a whole number", str: "text", list: "a list"}


class _Live(NamedTuple):
    """What the rules for single kinds read. They replace a missing or malformed field by its default."""

    obj: Raw
    conditions: tuple[Condition, ...]
    now: datetime

    def number(self, path: str, default: int = 0) -> int:
        found = _typed(self.obj, path, int)
        return found if isinstance(found, int) else default

    def text(self, path: str, default: str = "") -> str:
        found = _typed(self.obj, path, str)
        return found if isinstance(found, str) else default

    def condition(self, kind: str, status: str) -> Condition | None:
        return next((each for each in self.conditions if (each.type, each.status) == (kind, status)), None)


def _all_done(*steps: tuple[bool, str]) -> Assessment:
    """Returns Current, or InProgress with the text of the first step that is not done."""
    return next((waiting(text) for done, text in steps if not done), CURRENT)


def _any_kind(live: _Live) -> Assessment:
    for each in live.conditions:
        if each.type == "Ready" and each.status in ("True", "False", "Unknown"):
            return CURRENT if each.status == "True" else waiting(str(each))
    return CURRENT


def _always(_: _Live) -> Assessment:
    return CURRENT


def _service(live: _Live) -> Assessment:
    balanced = live.text("spec.type") == "LoadBalancer"
    return _all_done((not balanced or live.text("spec.clusterIP") != "", "it has no cluster IP yet"))


def _claim(live: _Live) -> Assessment:
    phase = live.text("status.phase", "unknown")
    return _all_done((phase == "Bound", f"no volume is bound to it (phase {phase})"))


def _pod(live: _Live) -> Assessment:
    match live.text("status.phase"):
        case "Succeeded" | "Failed":
            return CURRENT
        case "Running":
            return _running_pod(live)
        case "Pending":
            return _pending_pod(live)
        case "":
            return waiting("it has not started")
        case phase:
            return _malformed(f"status.phase has the unknown value {phase}")


def _running_pod(live: _Live) -> Assessment:
    if live.condition("Ready", "True"):
        return CURRENT
    containers = _typed(live.obj, "status.containerStatuses", list)
    if isinstance(containers, Assessment):
        return containers
    crashing = [
        str(each["name"])
        for each in containers or ()
        if isinstance(each, dict) and "name" in each and _find(each, "state.waiting.reason") == "CrashLoopBackOff"
    ]
    if crashing:
        return _failed(f"these containers crash repeatedly: {', '.join(crashing)}")
    return waiting("it is not ready")


def _pending_pod(live: _Live) -> Assessment:
    place = live.condition("PodScheduled", "False")
    if place is None or place.reason != "Unschedulable":
        return waiting("its containers have not started")
    created = parse_time(live.text("metadata.creationTimestamp"))
    new = created is not None and live.now - SCHEDULING < created
    return waiting("no node was found for it yet") if new else _failed(f"no node can run it: {place}")


def _deployment(live: _Live) -> Assessment:
    for each in live.conditions:
        if each.type == "Progressing" and each.reason == "ProgressDeadlineExceeded":
            return _failed("its rollout has exceeded the progress deadline")
    wanted = live.number("spec.replicas", 1)
    exist, updated = live.number("status.replicas"), live.number("status.updatedReplicas")
    available, ready = live.number("status.availableReplicas"), live.number("status.readyReplicas")
    rolled_out = live.number("spec.progressDeadlineSeconds", NO_DEADLINE) == NO_DEADLINE or any(
        (each.type, each.status, each.reason) == ("Progressing", "True", "NewReplicaSetAvailable")
        for each in live.conditions
    )
    return _all_done(
        (exist >= wanted, f"{exist} of {wanted} replicas exist"),
        (updated >= wanted, f"{updated} of {wanted} replicas are updated"),
        (exist <= wanted, f"old replicas still exist: {exist - wanted}"),
        (available >= updated, f"{available} of {updated} replicas are available"),
        (ready >= wanted, f"{ready} of {wanted} replicas are ready"),
        (rolled_out, "its new ReplicaSet is not available"),
        (live.condition("Available", "True") is not None, "condition Available is not True"),
    )


def _replica_set(live: _Live) -> Assessment:
    failure = live.condition("ReplicaFailure", "True")
    if failure:
        return waiting(str(failure))
    wanted, exist = live.number("spec.replicas", 1), live.number("status.replicas")
    labelled, available = live.number("status.fullyLabeledReplicas"), live.number("status.availableReplicas")
    ready = live.number("status.readyReplicas")
    return _all_done(
        (labelled >= wanted, f"{labelled} of {wanted} replicas have all labels"),
        (available >= wanted, f"{available} of {wanted} replicas are available"),
        (ready >= wanted, f"{ready} of {wanted} replicas are ready"),
        (exist <= wanted, f"old replicas still exist: {exist - wanted}"),
    )


def _stateful_set(live: _Live) -> Assessment:
    if live.text("spec.updateStrategy.type") == "OnDelete":
        return CURRENT
    wanted, exist = live.number("spec.replicas", 1), live.number("status.replicas")
    ready, updated = live.number("status.readyReplicas"), live.number("status.updatedReplicas")
    partition = live.number("spec.updateStrategy.rollingUpdate.partition", -1)
    scaled = (
        (exist >= wanted, f"{exist} of {wanted} replicas exist"),
        (ready >= wanted, f"{ready} of {wanted} replicas are ready"),
        (exist <= wanted, f"old replicas still exist: {exist - wanted}"),
    )
    if partition != -1:
        newer = wanted - partition
        return _all_done(*scaled, (updated >= newer, f"{updated} of {newer} replicas are updated"))
    current = live.number("status.currentReplicas")
    same = live.text("status.currentRevision") == live.text("status.updateRevision")
    return _all_done(
        *scaled,
        (current >= wanted, f"{current} of {wanted} replicas have the current revision"),
        (same, "its rollout has not ended"),
    )


def _daemon_set(live: _Live) -> Assessment:
    observed = all(_find(live.obj, path) is not _Missing.FIELD for path in GENERATIONS)
    wanted, current = live.number("status.desiredNumberScheduled", -1), live.number("status.currentNumberScheduled")
    updated, available = live.number("status.updatedNumberScheduled"), live.number("status.numberAvailable")
    ready = live.number("status.numberReady")
    return _all_done(
        (observed and wanted != -1, "its controller has not yet seen it"),
        (current >= wanted, f"{current} of {wanted} nodes have a Pod"),
        (updated >= wanted, f"{updated} of {wanted} Pods are updated"),
        (available >= wanted, f"{available} of {wanted} Pods are available"),
        (ready >= wanted, f"{ready} of {wanted} Pods are ready"),
    )


def _job(live: _Live) -> Assessment:
    for each in live.conditions:
        if each.status == "True" and each.type in ("Complete", "Failed"):
            return CURRENT if each.type == "Complete" else _failed(str(each))
    return _all_done((live.text("status.startTime") != "", "it has not started"))


def _definition(live: _Live) -> Assessment:
    for each in live.conditions:
        refused = each.type == "Established" and each.status == "False" and each.reason != "Installing"
        if refused or (each.type == "NamesAccepted" and each.status == "False"):
            return _failed(str(each))
        if each.type == "Established" and each.status == "True":
            return CURRENT
    return waiting("it is not established")


GENERATIONS = ("metadata.generation", "status.observedGeneration")
RULES: dict[tuple[str, str], Callable[[_Live], Assessment]] = {
    ("", "ConfigMap"): _always,
    ("", "Secret"): _always,
    ("", "Service"): _service,
    ("", "PersistentVolumeClaim"): _claim,
    ("", "Pod"): _pod,
    ("apps", "Deployment"): _deployment,
    ("apps", "ReplicaSet"): _replica_set,
    ("apps", "StatefulSet"): _stateful_set,
    ("apps", "DaemonSet"): _daemon_set,
    ("batch", "Job"): _job,
    ("batch", "CronJob"): _always,
    ("policy", "PodDisruptionBudget"): _always,
    ("apiextensions.k8s.io", "CustomResourceDefinition"): _definition,
}
