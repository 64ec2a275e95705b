"""Composes the conditions: one for each phase that the object was in, then those that tools use (protocol §12.1)."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.engine.report.progress import Progress, condition_message
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.meta.conditions import Condition, carry
from hooks.meta.objects import Raw
from hooks.meta.times import format_time

_PHASES = frozenset(Phase)
ORDER = (*map(str, Phase), "Ready", "Stalled", "ChangeRefused", "Suspended")


def conditions(ctx: Assessment, progress: Progress, ended: datetime, seen: bool) -> list[Raw]:
    """Returns all conditions. `seen`: this pass saw the resource in the cloud."""
    previous, generation = ctx.previous, ctx.parent.metadata.generation
    earlier = [name for name in previous.conditions if name in _PHASES and name != progress.phase]
    found = {name: _earlier_phase(progress, previous, name, seen) for name in earlier}
    error = progress.error if progress.reason is Reason.FAILED and progress.error else condition_message(progress)
    found[progress.phase] = Condition(progress.phase, "True", progress.reason, error, generation)
    message = progress.message or condition_message(progress)
    found["Ready"] = Condition("Ready", progress.ready, progress.ready_reason, message, generation)
    found["Stalled"] = (
        Condition("Stalled", "True", progress.ready_reason, progress.message, generation)
        if progress.stalled
        else Condition("Stalled", "False", "NotStalled", "", generation)
    )
    if progress.ready_reason == "ChangeRefused" or "ChangeRefused" in previous.conditions:
        found["ChangeRefused"] = _change_refused(progress, generation)
    if progress.ready_reason == "Suspended" or "Suspended" in previous.conditions:
        found["Suspended"] = _suspended(progress.message if progress.ready_reason == "Suspended" else "", generation)
    others = [dict(item) for name, item in previous.conditions.items() if name not in found]
    now = format_time(ended)
    return [carry(found[name], previous.conditions.get(name), now) for name in ORDER if name in found] + others


def _earlier_phase(progress: Progress, previous: PreviousStatus, name: str, seen: bool) -> Condition:
    """Returns the condition of a phase that is over. A creation is Synchronized once a lookup saw the resource."""
    before = previous.condition(name)
    reason, message = str(before.get("reason") or Reason.SYNCHRONIZED), str(before.get("message") or "")
    unfinished = reason in (Reason.SYNCHRONIZING, Reason.SHALL_SYNCHRONIZE)
    if (name == Phase.CREATING and seen) or (progress.phase is Phase.ACTIVE and unfinished):
        reason, message = Reason.SYNCHRONIZED, f"{name} {Reason.SYNCHRONIZED} - OK"
    if progress.reason is Reason.FAILED and before.get("status") == "True" and name in TIMED:  # it timed out
        reason, message = Reason.FAILED, progress.error
    return Condition(name, "False", reason, message, int(before.get("observedGeneration") or 0))


def _change_refused(progress: Progress, generation: int) -> Condition:
    if progress.ready_reason == "ChangeRefused":
        return Condition("ChangeRefused", "True", "FieldsFixed", progress.message, generation)
    return Condition("ChangeRefused", "False", "NothingRefused", "", generation)


def _suspended(message: str, generation: int) -> Condition:
    status, reason = ("True", "AskedFor") if message else ("False", "NotSuspended")
    return Condition("Suspended", status, reason, message, generation)


def suspended_status(ctx: Assessment, progress: Progress, ended: datetime) -> Raw:
    """Returns the previous status with a new message and the condition Suspended; phase and Ready stay."""
    others = [dict(item) for name, item in ctx.previous.conditions.items() if name != "Suspended"]
    suspended = _carried(ctx, progress.message, ended)
    return {**ctx.previous.raw, "message": progress.message, "conditions": [*others, suspended]}


def resumed_status(ctx: Assessment, status: Raw, ended: datetime) -> Raw:
    """Returns an otherwise unchanged status after a suspension: the message of Ready is shown again.

    A healthy object has none, and Ready has the text of its phase.
    """
    if ctx.previous.condition("Suspended").get("status") != "True":
        return status
    phase, ready = (ctx.previous.condition(name).get("message", "") for name in (ctx.previous.phase, "Ready"))
    resumed = _carried(ctx, "", ended)
    items = [resumed if item.get("type") == "Suspended" else dict(item) for item in status.get("conditions", ())]
    return {**status, "message": "" if ready == phase else ready, "conditions": items}


def _carried(ctx: Assessment, message: str, ended: datetime) -> dict[str, Any]:
    condition = _suspended(message, ctx.parent.metadata.generation)
    return carry(condition, ctx.previous.conditions.get("Suspended"), format_time(ended))
