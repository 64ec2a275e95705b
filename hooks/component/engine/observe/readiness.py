"""Decides whether a live object is ready: kstatus, hints from an annotation, and conditions for a few kinds."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from hooks.component.engine.observe.kstatus import CURRENT, Assessment, Condition, compute, group_kind, waiting
from hooks.component.engine.read.hints import HintFault, Hints, read_hints
from hooks.component.model.kinds import API_SERVICE, CRD, POD
from hooks.component.model.names import HOOK_RUN, STATUS_HINT
from hooks.component.model.status import Readiness
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw

REQUIRED: dict[tuple[str, str], tuple[str, ...]] = {
    CRD: ("Established", "NamesAccepted"),
    API_SERVICE: ("Available",),
    ("batch", "Job"): ("Complete",),
}
"""Conditions that must be True in addition. For kstatus, a Job is Current as soon as it has started."""
Assess = Callable[[Raw, datetime], Assessment | HintFault]


def assess(obj: Raw, now: datetime) -> Assessment | HintFault:
    """Returns the readiness of a live object, and what the object waits for."""
    text = _object(_object(obj, "metadata"), "annotations").get(STATUS_HINT)
    hints = read_hints(text) if isinstance(text, str) else Hints()
    if isinstance(hints, HintFault):
        return hints
    if group_kind(obj) == POD and HOOK_RUN in _object(_object(obj, "metadata"), "annotations"):
        return _hook_pod(_object(obj, "status"))
    found = compute(_with_expected(obj, hints), now)
    if not found.ready:
        return found
    conditions = by_type(_object(obj, "status").get("conditions"))
    for name in (*REQUIRED.get(group_kind(obj), ()), *hints.conditions):
        condition = conditions.get(name)
        if condition is None:
            return waiting(f"condition {name} is not True")
        if condition.get("status") != "True":
            return waiting(str(Condition(*(condition.get(field) or "" for field in Condition._fields))))
    return found


def undeleted(live: Raw) -> Raw:
    """Returns the object as it was before its deletion began, which also counts its generation up."""
    meta = {name: value for name, value in live["metadata"].items() if name not in ("deletionTimestamp", "generation")}
    return {**live, "metadata": meta}


def _hook_pod(status: Raw) -> Assessment:
    """For kstatus, a Pod is Current while it runs, and after a failure."""
    phase, why = status.get("phase"), status.get("message") or status.get("reason")
    if phase == "Failed":
        return Assessment(Readiness.FAILED, str(why or "its phase is Failed"))
    return CURRENT if phase == "Succeeded" else waiting(f"its phase is {phase or 'Pending'}")


def _with_expected(obj: Raw, hints: Hints) -> Raw:
    """Adds what the controller has not yet written to the status, with values that mean "not ready"."""
    status = obj.get("status") or {}
    conditions = (status.get("conditions") or []) if isinstance(status, dict) else None
    if not isinstance(conditions, list):
        return obj  # malformed, which `compute` reports
    ready = by_type(conditions).get("Ready")
    if hints.observed_generation and "observedGeneration" not in status:
        status = {**status, "observedGeneration": (ready or {}).get("observedGeneration", -1)}
    if hints.ready_condition and ready is None:
        status = {**status, "conditions": [*conditions, {"type": "Ready", "status": "Unknown"}]}
    return {**obj, "status": status}


def _object(obj: Raw, field: str) -> Raw:
    value = obj.get(field)
    return value if isinstance(value, dict) else {}
