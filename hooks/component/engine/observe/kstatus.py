"""Computes the readiness of a live object as the Go library kstatus does (sigs.k8s.io/cli-utils 0.37.2).

`tests/e2e/test_kstatus.py` compares the results with the library's.
"""

from collections.abc import Callable
from datetime import datetime, timedelta
from enum import Enum
from typing import Any, NamedTuple, TypeVar

from hooks.common.advice.responses import without_attempt
from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line
from hooks.common.times import parse_time
from hooks.component.model.status import Readiness

T = TypeVar("T", int, str, list[Any])

SCHEDULE_WINDOW = timedelta(seconds=15)
"""How long a new Pod may be unschedulable before it counts as failed."""
NO_DEADLINE = 2**31 - 1
"""The value of `progressDeadlineSeconds` that switches the deadline off, and with it the condition Progressing."""
MAX_QUOTE_LENGTH = 200
"""Characters of a condition's message that a text repeats."""


class ReadinessResult(NamedTuple):
    """The readiness of a live object, and a short sentence that says what the object waits for.

    The readiness is Unknown if the object is malformed. Only the controller that wrote its status can mend it.
    """

    readiness: Readiness
    text: str = ""
    by_check: bool = False
    """The expressions of a health check have given this result."""
    reported_failure: str = ""
    """The failure that a health check has found, if that check does not decide the readiness."""

    @property
    def ready(self) -> bool:
        return self.readiness is Readiness.CURRENT

    @property
    def has_failed_check(self) -> bool:
        return self.by_check and self.readiness is Readiness.FAILED


CURRENT = ReadinessResult(Readiness.CURRENT)


def in_progress(text: str) -> ReadinessResult:
    return ReadinessResult(Readiness.IN_PROGRESS, text)


def _failed(text: str) -> ReadinessResult:
    return ReadinessResult(Readiness.FAILED, text)


def _malformed(text: str) -> ReadinessResult:
    return ReadinessResult(Readiness.UNKNOWN, text)


def compute_readiness(obj: Raw, now: datetime) -> ReadinessResult:
    """Applies the rules for all kinds, then those for the kind of this object."""
    result = check_generation(obj)
    if result is not None:
        return result
    conditions = _read_conditions(obj)
    if isinstance(conditions, ReadinessResult):
        return conditions
    for condition in conditions:
        if condition.type == "Reconciling" and condition.status == "True":
            return in_progress(str(condition))
        if condition.type == "Stalled" and condition.status == "True":
            return _failed(str(condition))
    return RULES.get(group_kind(obj), _assess_generic)(_LiveObject(obj, conditions, now))


def group_kind(obj: Raw) -> tuple[str, str]:
    """Returns the API group and the kind; empty text for what is missing or malformed."""
    version, kind = obj.get("apiVersion"), obj.get("kind")
    group = version.rpartition("/")[0] if isinstance(version, str) else ""
    return group, kind if isinstance(kind, str) else ""


def check_generation(obj: Raw) -> ReadinessResult | None:
    """Returns a result if the object is being deleted, or if its status is older than its spec."""
    deleted = _typed_field(obj, "metadata.deletionTimestamp", str)
    if isinstance(deleted, ReadinessResult):
        return deleted
    if deleted:
        return ReadinessResult(Readiness.TERMINATING, "it is being deleted")
    generation = _typed_field(obj, "metadata.generation", int)
    if generation is None or isinstance(generation, ReadinessResult):
        return generation
    observed = _typed_field(obj, "status.observedGeneration", int)
    if observed is None or isinstance(observed, ReadinessResult):
        return observed
    return None if observed == generation else in_progress("its controller has not yet seen the latest change")


def quote_message(message: str, limit: int = MAX_QUOTE_LENGTH) -> str:
    """Returns the beginning of an object's message. A retry of that object must not cause a write or an Event here."""
    return one_line(without_attempt(message), limit)


class StatusCondition(NamedTuple):
    type: str
    status: str
    reason: str
    message: str

    @property
    def detail(self) -> str:
        return ": ".join(filter(None, (self.reason, quote_message(self.message))))

    @property
    def explanation(self) -> str:
        """For the condition Ready, whose name and status only repeat that the object is not ready."""
        return quote_message(self.message) or str(self)

    def __str__(self) -> str:
        return f"condition {self.type} is {self.status}" + (f" ({self.detail})" if self.detail else "")


def _read_conditions(obj: Raw) -> tuple[StatusCondition, ...] | ReadinessResult:
    """Reads `status.conditions`. Null counts as empty, as in the library."""
    items = _field_at(obj, "status.conditions")
    if items is None or items is _Missing.FIELD:
        return ()
    if not isinstance(items, list):
        return _malformed("status.conditions is not a list")
    conditions = []
    for item in items:
        if item is None:
            continue
        if not isinstance(item, dict):
            return _malformed("status.conditions contains an item that is not an object")
        fields = ["" if item.get(name) is None else item[name] for name in StatusCondition._fields]
        if not all(isinstance(field, str) for field in fields):
            return _malformed("status.conditions has a field that is not a string")
        conditions.append(StatusCondition(*fields))
    return tuple(conditions)


class _Missing(Enum):
    FIELD = "field"
    PARENT = "parent"
    """There is something else where the parent object belongs."""


def _field_at(obj: Raw, path: str) -> object:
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


def _typed_field(obj: Raw, path: str, kind: type[T]) -> T | ReadinessResult | None:
    """Returns the value of a field, or None if it is missing. Here, null is a wrong type, as in the library."""
    value = _field_at(obj, path)
    if value is _Missing.FIELD:
        return None
    if isinstance(value, kind) and not isinstance(value, bool):
        return value
    return _malformed(f"{path} is not {TYPE_NAMES[kind]}")


TYPE_NAMES: dict[type, str] = {int: "a whole number", str: "text", list: "a list"}


class _LiveObject(NamedTuple):
    """The object as the rules for single kinds read it. A missing or malformed field is replaced by its default."""

    obj: Raw
    conditions: tuple[StatusCondition, ...]
    now: datetime

    def number(self, path: str, default: int = 0) -> int:
        found = _typed_field(self.obj, path, int)
        return found if isinstance(found, int) else default

    def text(self, path: str, default: str = "") -> str:
        found = _typed_field(self.obj, path, str)
        return found if isinstance(found, str) else default

    def condition(self, kind: str, status: str) -> StatusCondition | None:
        return next((entry for entry in self.conditions if (entry.type, entry.status) == (kind, status)), None)


def _require_all(*checks: tuple[bool, str]) -> ReadinessResult:
    """Returns Current, or InProgress with the text of the first check that fails."""
    return next((in_progress(text) for done, text in checks if not done), CURRENT)


def _assess_generic(live: _LiveObject) -> ReadinessResult:
    for condition in live.conditions:
        if condition.type == "Ready" and condition.status in ("True", "False", "Unknown"):
            return CURRENT if condition.status == "True" else in_progress(condition.explanation)
    return CURRENT


def _always_current(_: _LiveObject) -> ReadinessResult:
    return CURRENT


def _assess_service(live: _LiveObject) -> ReadinessResult:
    is_balancer = live.text("spec.type") == "LoadBalancer"
    return _require_all((not is_balancer or live.text("spec.clusterIP") != "", "it has no cluster IP yet"))


def _assess_pvc(live: _LiveObject) -> ReadinessResult:
    phase = live.text("status.phase", "unknown")
    hint = ", perhaps because its StorageClass waits until a Pod mounts it" if phase == "Pending" else ""
    return _require_all((phase == "Bound", f"no volume is bound to it (phase {phase}){hint}"))


def _assess_pod(live: _LiveObject) -> ReadinessResult:
    match live.text("status.phase"):
        case "Succeeded" | "Failed":
            return CURRENT
        case "Running":
            return _assess_running_pod(live)
        case "Pending":
            return _assess_pending_pod(live)
        case "":
            return in_progress("it has not started")
        case phase:
            return _malformed(f"status.phase has the unknown value {phase}")


def _assess_running_pod(live: _LiveObject) -> ReadinessResult:
    if live.condition("Ready", "True"):
        return CURRENT
    containers = _typed_field(live.obj, "status.containerStatuses", list)
    if isinstance(containers, ReadinessResult):
        return containers
    statuses = (entry for entry in containers or () if isinstance(entry, dict) and "name" in entry)
    looping = (entry for entry in statuses if _field_at(entry, "state.waiting.reason") == "CrashLoopBackOff")
    crashing = [str(entry["name"]) for entry in looping]
    if crashing:
        return _failed(f"these containers crash repeatedly: {', '.join(crashing)}")
    return in_progress("it is not ready")


def _assess_pending_pod(live: _LiveObject) -> ReadinessResult:
    unscheduled = live.condition("PodScheduled", "False")
    if unscheduled is None or unscheduled.reason != "Unschedulable":
        return in_progress("its containers have not started")
    created = parse_time(live.text("metadata.creationTimestamp"))
    is_recent = created is not None and live.now - SCHEDULE_WINDOW < created
    return in_progress("no node was found for it yet") if is_recent else _failed(f"no node can run it: {unscheduled}")


def _assess_deployment(live: _LiveObject) -> ReadinessResult:
    for condition in live.conditions:
        if condition.type == "Progressing" and condition.reason == "ProgressDeadlineExceeded":
            return _failed("its rollout has exceeded the progress deadline")
    wanted = live.number("spec.replicas", 1)
    existing, updated = live.number("status.replicas"), live.number("status.updatedReplicas")
    available, ready = live.number("status.availableReplicas"), live.number("status.readyReplicas")
    rolled_out = live.number("spec.progressDeadlineSeconds", NO_DEADLINE) == NO_DEADLINE or any(
        (condition.type, condition.status, condition.reason) == ("Progressing", "True", "NewReplicaSetAvailable")
        for condition in live.conditions
    )
    return _require_all(
        (existing >= wanted, f"{existing} of {wanted} replicas exist"),
        (updated >= wanted, f"{updated} of {wanted} replicas are updated"),
        (existing <= wanted or available >= existing, f"{available} of {existing} old and new replicas are available"),
        (existing <= wanted, f"old replicas still exist: {existing - wanted}"),
        (available >= updated, f"{available} of {updated} replicas are available"),
        (ready >= wanted, f"{ready} of {wanted} replicas are ready"),
        (rolled_out, "its new ReplicaSet is not available"),
        (live.condition("Available", "True") is not None, "condition Available is not True"),
    )


def _assess_replica_set(live: _LiveObject) -> ReadinessResult:
    failure = live.condition("ReplicaFailure", "True")
    if failure:
        return in_progress(str(failure))
    wanted, existing = live.number("spec.replicas", 1), live.number("status.replicas")
    labelled, available = live.number("status.fullyLabeledReplicas"), live.number("status.availableReplicas")
    ready = live.number("status.readyReplicas")
    return _require_all(
        (labelled >= wanted, f"{labelled} of {wanted} replicas have all labels"),
        (available >= wanted, f"{available} of {wanted} replicas are available"),
        (ready >= wanted, f"{ready} of {wanted} replicas are ready"),
        (existing <= wanted, f"old replicas still exist: {existing - wanted}"),
    )


def _assess_stateful_set(live: _LiveObject) -> ReadinessResult:
    if live.text("spec.updateStrategy.type") == "OnDelete":
        return CURRENT
    wanted, existing = live.number("spec.replicas", 1), live.number("status.replicas")
    ready, updated = live.number("status.readyReplicas"), live.number("status.updatedReplicas")
    partition = live.number("spec.updateStrategy.rollingUpdate.partition", -1)
    scale_checks = (
        (existing >= wanted, f"{existing} of {wanted} replicas exist"),
        (ready >= wanted, f"{ready} of {wanted} replicas are ready"),
        (existing <= wanted, f"old replicas still exist: {existing - wanted}"),
    )
    if partition != -1:
        to_update = wanted - partition
        return _require_all(*scale_checks, (updated >= to_update, f"{updated} of {to_update} replicas are updated"))
    current = live.number("status.currentReplicas")
    rolled_out = live.text("status.currentRevision") == live.text("status.updateRevision")
    revision_check = (current >= wanted, f"{current} of {wanted} replicas have the current revision")
    return _require_all(*scale_checks, revision_check, (rolled_out, "its rollout has not finished"))


def _assess_daemon_set(live: _LiveObject) -> ReadinessResult:
    observed = all(_field_at(live.obj, path) is not _Missing.FIELD for path in GENERATION_FIELDS)
    wanted, current = live.number("status.desiredNumberScheduled", -1), live.number("status.currentNumberScheduled")
    updated, available = live.number("status.updatedNumberScheduled"), live.number("status.numberAvailable")
    ready = live.number("status.numberReady")
    return _require_all(
        (observed and wanted != -1, "its controller has not yet seen it"),
        (current >= wanted, f"{current} of {wanted} nodes have a Pod"),
        (updated >= wanted, f"{updated} of {wanted} Pods are updated"),
        (available >= wanted, f"{available} of {wanted} Pods are available"),
        (ready >= wanted, f"{ready} of {wanted} Pods are ready"),
    )


def _assess_job(live: _LiveObject) -> ReadinessResult:
    for condition in live.conditions:
        if condition.status == "True" and condition.type in ("Complete", "Failed"):
            return CURRENT if condition.type == "Complete" else _failed(condition.detail or str(condition))
    return _require_all((live.text("status.startTime") != "", "it has not started"))


def _assess_crd(live: _LiveObject) -> ReadinessResult:
    for condition in live.conditions:
        refused = condition.type == "Established" and condition.status == "False" and condition.reason != "Installing"
        if refused or (condition.type == "NamesAccepted" and condition.status == "False"):
            return _failed(str(condition))
        if condition.type == "Established" and condition.status == "True":
            return CURRENT
    return in_progress("it is not established")


GENERATION_FIELDS = ("metadata.generation", "status.observedGeneration")
RULES: dict[tuple[str, str], Callable[[_LiveObject], ReadinessResult]] = {
    ("", "ConfigMap"): _always_current,
    ("", "Secret"): _always_current,
    ("", "Service"): _assess_service,
    ("", "PersistentVolumeClaim"): _assess_pvc,
    ("", "Pod"): _assess_pod,
    ("apps", "Deployment"): _assess_deployment,
    ("apps", "ReplicaSet"): _assess_replica_set,
    ("apps", "StatefulSet"): _assess_stateful_set,
    ("apps", "DaemonSet"): _assess_daemon_set,
    ("batch", "Job"): _assess_job,
    ("batch", "CronJob"): _always_current,
    ("policy", "PodDisruptionBudget"): _always_current,
    ("apiextensions.k8s.io", "CustomResourceDefinition"): _assess_crd,
}
