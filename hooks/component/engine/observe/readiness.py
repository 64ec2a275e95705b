"""Decides whether a live object is ready: kstatus, hints from an annotation, and the results of health checks."""

import json
import re
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta

from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.times import parse_time
from hooks.component.engine.observe.kstatus import (
    CURRENT,
    ReadinessResult,
    StatusCondition,
    check_generation,
    compute_readiness,
    group_kind,
    in_progress,
)
from hooks.component.engine.read.status_hints import HintFault, StatusHints, read_hints
from hooks.component.model.health_checks import Rule
from hooks.component.model.kinds import API_SERVICE, CRD, DAEMON_SET, DEPLOYMENT, JOB, POD, is_custom
from hooks.component.model.names import HOOK_RUN, SAP_OPERATOR_NAME, STATUS_HINT
from hooks.component.model.status import Readiness
from hooks.component.model.workloads import value_at, values_at

REQUIRED_CONDITIONS: dict[tuple[str, str], tuple[str, ...]] = {
    CRD: ("Established", "NamesAccepted"),
    API_SERVICE: ("Available",),
    JOB: ("Complete",),
}
"""Conditions that must be True in addition. For kstatus, a Job is Current as soon as it has started."""
REACTION_TIME = timedelta(seconds=5)
"""The time in which a controller is expected to update the status of an object after a write."""
ReadinessCheck = Callable[[Raw, datetime], ReadinessResult | HintFault]


def assess_readiness(obj: Raw, now: datetime) -> ReadinessResult | HintFault:
    """Returns the readiness of a live object, and what the object waits for."""
    if _is_always_ready(obj):
        return CURRENT
    result = assess_status(obj, now)
    return (result == CURRENT and _check_age(obj, now)) or result


def assess_status(obj: Raw, now: datetime) -> ReadinessResult | HintFault:
    """Returns the readiness that the object would have without the hint `always-ready`."""
    hints = _hints_of(obj)
    if isinstance(hints, HintFault):
        return hints
    if group_kind(obj) == POD and HOOK_RUN in dict_at(dict_at(obj, "metadata"), "annotations"):
        return _assess_hook_pod(dict_at(obj, "status"))
    found = compute_readiness(_with_hinted_status(_with_numeric_generation(obj), hints), now)
    if not found.ready and _waits_for_person(obj):
        found = check_generation(obj) or CURRENT
    if not found.ready:
        return _with_current_failure(found, obj)
    conditions = conditions_by_type(dict_at(obj, "status").get("conditions"))
    for name in (*REQUIRED_CONDITIONS.get(group_kind(obj), ()), *hints.conditions):
        condition = conditions.get(name)
        if condition is None:
            is_running_job = (group_kind(obj), name) == (JOB, "Complete")
            return in_progress("it is still running" if is_running_job else f"condition {name} is not True")
        if condition.get("status") != "True":
            return in_progress(str(StatusCondition(*(condition.get(field) or "" for field in StatusCondition._fields))))
    return found


def check_input(live: Raw) -> str:
    """Returns the object as a health check sees it, in JSON."""
    meta = {name: value for name, value in live["metadata"].items() if name != "managedFields"}
    return json.dumps({**live, "metadata": meta})


def check_result(reply: Mapping[str, str]) -> ReadinessResult:
    """Reads what the evaluation of a health check has returned for one object."""
    return ReadinessResult(Readiness(reply["readiness"]), reply["text"], by_check=True)


def assess_with_check(live: Raw, rule: Rule, result: ReadinessResult, now: datetime) -> ReadinessResult | HintFault:
    """Returns the result of a health check, unless the object is being deleted or its status is older than its spec.

    The Component's own expressions replace the hints that require a status. A bundled rule only adds to those hints,
    so that turning the bundled rules on never lets a wave start earlier than its manifests ask.
    """
    if _is_always_ready(live):
        return CURRENT
    is_numeric = isinstance(dict_at(live, "status").get("observedGeneration"), int)
    outdated = check_generation(live if is_numeric else {"metadata": live["metadata"]})
    if not rule.decides_readiness:
        found = assess_readiness(live, now)
        if outdated or not result.has_failed_check or isinstance(found, HintFault):
            return found
        return found._replace(reported_failure=result.text)
    if outdated:
        return outdated
    if result.ready and (too_early := _check_age(live, now)):
        return too_early
    if result.ready and not rule.field and _hints_of(live) != StatusHints():
        return assess_status(live, now)
    return result


def _check_age(obj: Raw, now: datetime) -> ReadinessResult | None:
    """Distrusts the status of a custom object right after a write, if it does not say which generation it is about."""
    meta, status = dict_at(obj, "metadata"), dict_at(obj, "status")
    if not status or not is_custom(Key(*group_kind(obj), "", "")) or meta.get("generation", 1) == 1:
        return None
    if "observedGeneration" in status or any(values_at(status, "conditions", "*", "observedGeneration")):
        return None
    own = (entry for entry in values_at(meta, "managedFields", "*") if value_at(entry, "manager") == SAP_OPERATOR_NAME)
    times = filter(None, (parse_time(value_at(entry, "time")) for entry in own))
    is_recent = any(time - REACTION_TIME < now < time + REACTION_TIME for time in times)
    return in_progress("its status has no observedGeneration, and may be older than its spec") if is_recent else None


def _hints_of(obj: Raw) -> StatusHints | HintFault:
    text = dict_at(dict_at(obj, "metadata"), "annotations").get(STATUS_HINT)
    return read_hints(text) if isinstance(text, str) else StatusHints()


def _is_always_ready(obj: Raw) -> bool:
    hints = _hints_of(obj)
    return isinstance(hints, StatusHints) and hints.always_ready


def without_deletion(live: Raw) -> Raw:
    """Returns the object without its deletion timestamp, and without its generation, which a deletion increments."""
    meta = {name: value for name, value in live["metadata"].items() if name not in ("deletionTimestamp", "generation")}
    return {**live, "metadata": meta}


def _with_current_failure(found: ReadinessResult, obj: Raw) -> ReadinessResult:
    """Prefers a Ready condition that is about the current spec to the remark that the status is out of date.

    Flux updates `status.observedGeneration` only after a success, so that remark would hide why it has failed.
    """
    ready = conditions_by_type(dict_at(obj, "status").get("conditions")).get("Ready", {})
    is_current = ready.get("observedGeneration", -1) == dict_at(obj, "metadata").get("generation")
    if found != check_generation(obj) or found.readiness is not Readiness.IN_PROGRESS:
        return found
    if not is_current or ready.get("status") != "False":
        return found
    return in_progress(StatusCondition(*(str(ready.get(field) or "") for field in StatusCondition._fields)).explanation)


def _waits_for_person(obj: Raw) -> bool:
    """Recognizes a rollout that continues only when somebody acts. Helm 3 does not wait for it, but kstatus does.

    Only a pause in the manifest counts. Somebody who pauses a failing rollout does not mean that it has succeeded.
    """
    spec, kind = dict_at(obj, "spec"), group_kind(obj)
    if kind == DAEMON_SET:
        return dict_at(spec, "updateStrategy").get("type") == "OnDelete"
    entries = values_at(obj, "metadata", "managedFields", "*")
    own = [entry for entry in entries if value_at(entry, "manager") == SAP_OPERATOR_NAME]
    is_declared = value_at(own, "*", "fieldsV1", "f:spec", "f:paused") is not None
    return kind == DEPLOYMENT and spec.get("paused") is True and is_declared


def _with_numeric_generation(obj: Raw) -> Raw:
    """Reads a `status.observedGeneration` that is a text of digits, as Argo Rollouts writes it, as a number."""
    observed = dict_at(obj, "status").get("observedGeneration")
    if isinstance(observed, str) and re.fullmatch("[0-9]{1,18}", observed):
        return {**obj, "status": obj["status"] | {"observedGeneration": int(observed)}}
    return obj


def _assess_hook_pod(status: Raw) -> ReadinessResult:
    """Requires a Helm hook's Pod to succeed. For kstatus, a Pod is Current while it runs, and after a failure."""
    phase, cause = status.get("phase"), status.get("message") or status.get("reason")
    if phase == "Failed":
        return ReadinessResult(Readiness.FAILED, str(cause or "its phase is Failed"))
    return CURRENT if phase == "Succeeded" else in_progress(f"its phase is {phase or 'Pending'}")


def _with_hinted_status(obj: Raw, hints: StatusHints) -> Raw:
    """Adds what the controller has not yet written to the status, with values that mean "not ready"."""
    status = obj.get("status") or {}
    conditions = (status.get("conditions") or []) if isinstance(status, dict) else None
    if not isinstance(conditions, list):
        return obj  # malformed, which `compute_readiness` reports
    ready = conditions_by_type(conditions).get("Ready")
    if hints.observed_generation and "observedGeneration" not in status:
        status = {**status, "observedGeneration": (ready or {}).get("observedGeneration", -1)}
    if hints.ready_condition and ready is None:
        status = {**status, "conditions": [*conditions, {"type": "Ready", "status": "Unknown"}]}
    return {**obj, "status": status}
