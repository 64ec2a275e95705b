"""Composes the conditions: one for each phase that the object was in, then those that tools use (protocol §12.1).

The phase describes the cloud resource, whereas `Ready` and `Stalled` describe the spec. Otherwise an invalid tag would
fail a running VPC, and block its subnets.
"""

from datetime import datetime
from typing import Any

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.read.remembered import (
    CONCEALING_REASONS,
    CONSENT_REQUIRED,
    DATA_CLAIMED,
    UNKNOWN_OUTCOME_REASONS,
    Remembered,
)
from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.engine.report.progress import PassReport, condition_message, report_text
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.aruba.model.reasons import BLOCKED, MAY_HAVE_RUN, WAITING_FOR_SOURCE
from hooks.common.kube_types.conditions import Condition, with_transition_time
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time

_PHASES = frozenset(Phase)
CONDITION_ORDER = (*map(str, Phase), "Ready", "Stalled", "ChangeRefused", "Suspended")
_REMEMBERED = (BLOCKED, WAITING_FOR_SOURCE, MAY_HAVE_RUN)


def build_conditions(assessment: Assessment, report: PassReport, ended: datetime, observed: bool) -> list[Raw]:
    """Returns all conditions. `observed` means that this pass saw the resource in the cloud."""
    previous, generation = assessment.previous, assessment.parent.metadata.generation
    past_phases = [name for name in previous.conditions if name in _PHASES and name != report.phase]
    by_type = {name: _past_phase_condition(report, previous, name, observed) for name in past_phases}
    error = report.error if report.reason is Reason.FAILED and report.error else condition_message(report)
    by_type[report.phase] = Condition(report.phase, "True", report.reason, error, generation)
    text = report_text(assessment, report)
    message = text or condition_message(report)
    by_type["Ready"] = Condition("Ready", report.ready, report.ready_reason, message, generation)
    by_type["Stalled"] = (
        Condition("Stalled", "True", report.ready_reason, text, generation)
        if report.stalled
        else Condition("Stalled", "False", "NotStalled", "", generation)
    )
    if report.ready_reason == "ChangeRefused":
        by_type["ChangeRefused"] = Condition("ChangeRefused", "True", "FieldsFixed", text, generation)
    elif "ChangeRefused" in previous.conditions:
        by_type["ChangeRefused"] = Condition("ChangeRefused", "False", "NothingRefused", "", generation)
    if report.ready_reason == "Suspended" or "Suspended" in previous.conditions:
        suspension = text if report.ready_reason == "Suspended" else ""
        by_type["Suspended"] = _build_suspended(suspension, generation)
    others = [dict(item) for name, item in previous.conditions.items() if name not in by_type]
    now = format_time(ended)
    names = [name for name in CONDITION_ORDER if name in by_type]
    return [with_transition_time(by_type[name], previous.conditions.get(name), now) for name in names] + others


def _past_phase_condition(report: PassReport, previous: PreviousStatus, name: str, observed: bool) -> Condition:
    """Returns the condition of a phase that is over. A creation is Synchronized once a lookup saw the resource."""
    before = previous.condition(name)
    reason, message = str(before.get("reason") or Reason.SYNCHRONIZED), str(before.get("message") or "")
    unfinished = reason in (Reason.SYNCHRONIZING, Reason.SHALL_SYNCHRONIZE)
    if (name == Phase.CREATING and observed) or (report.phase is Phase.ACTIVE and unfinished):
        reason, message = Reason.SYNCHRONIZED, f"{name} {Reason.SYNCHRONIZED} - OK"
    if report.reason is Reason.FAILED and before.get("status") == "True" and name in TIMED:  # it timed out
        reason, message = Reason.FAILED, report.error
    return Condition(name, "False", reason, message, int(before.get("observedGeneration") or 0))


def _build_suspended(message: str, generation: int) -> Condition:
    status, reason = ("True", "AskedFor") if message else ("False", "NotSuspended")
    return Condition("Suspended", status, reason, message, generation)


def suspended_status(assessment: Assessment, report: PassReport, ended: datetime) -> Raw:
    """Returns the previous status with a new message and the condition Suspended; phase and Ready are kept."""
    others = [dict(item) for name, item in assessment.previous.conditions.items() if name != "Suspended"]
    suspended = _carry_suspended(assessment, report.message, ended)
    return {**assessment.previous.raw, "message": report.message, "conditions": [*others, suspended]}


def resumed_status(assessment: Assessment, status: Raw, ended: datetime) -> Raw:
    """Ends a suspension in an otherwise unchanged status, and restores the message from the condition Ready.

    A healthy object has no message: its condition Ready repeats the text of its phase.
    """
    previous = assessment.previous
    if previous.condition("Suspended").get("status") != "True":
        return status
    phase, ready = (previous.condition(key).get("message", "") for key in (previous.phase, "Ready"))
    resumed = _carry_suspended(assessment, "", ended)
    items = [resumed if item.get("type") == "Suspended" else dict(item) for item in status.get("conditions", ())]
    return {**status, "message": "" if ready == phase else ready, "conditions": items}


def _carry_suspended(assessment: Assessment, message: str, ended: datetime) -> dict[str, Any]:
    condition = _build_suspended(message, assessment.parent.metadata.generation)
    return with_transition_time(condition, assessment.previous.conditions.get("Suspended"), format_time(ended))


def with_remembered(assessment: Assessment, report: PassReport, status: Raw, ended: datetime) -> Raw:
    """Adds the conditions that `read.remembered` reads. Every status passes through here, whatever it reports."""
    facts, previous = _facts_after(assessment, report, status), assessment.previous
    conditions = []
    if facts.blocked:
        reason = DATA_CLAIMED if facts.was_claimed else CONSENT_REQUIRED if facts.needs_consent else "Blocked"
        conditions.append(Condition(BLOCKED, "True", reason, "The deletion has been blocked, and has not continued"))
    elif BLOCKED in previous.conditions or (
        assessment.parent.metadata.deleting and report.ready_reason in CONCEALING_REASONS
    ):
        conditions.append(Condition(BLOCKED, "False", "NotBlocked", ""))
    if facts.awaits_source:
        conditions.append(Condition(WAITING_FOR_SOURCE, "True", "DeletedTogether", "It was deleted with its source"))
    if facts.may_have_run and assessment.kind.invocation:
        conditions.append(Condition(MAY_HAVE_RUN, "True", "OutcomeUnknown", "A request may have reached the cloud"))
    # `kubectl wait` ignores a condition that is older than the object's generation.
    conditions = [item._replace(observedGeneration=assessment.parent.metadata.generation) for item in conditions]
    others = [item for item in status.get("conditions", ()) if item.get("type") not in _REMEMBERED]
    own = [with_transition_time(item, previous.conditions.get(item.type), format_time(ended)) for item in conditions]
    return {**status, "conditions": others + own} if others or own else status


def _facts_after(assessment: Assessment, report: PassReport, status: Raw) -> Remembered:
    """Adds what this pass has found. Only a pass in which no guard objects ends the facts of a deletion."""
    before, objections = assessment.previous.remembered, assessment.all_objections
    may_have_run = before.may_have_run or report.ready_reason in UNKNOWN_OUTCOME_REASONS
    may_have_run = may_have_run and not status.get("resourceID")
    if not assessment.parent.metadata.deleting or (assessment.deletion_facts is not None and not objections):
        return Remembered(may_have_run=may_have_run)
    return Remembered(
        blocked=before.blocked or any(item.effect is ObjectionEffect.BLOCK for item in objections),
        needs_consent=before.needs_consent or any(item.needs_consent for item in objections),
        was_claimed=before.was_claimed or any(item.is_claim for item in objections),
        awaits_source=before.awaits_source or any(item.reason == WAITING_FOR_SOURCE for item in objections),
        may_have_run=may_have_run,
    )
