"""Examines an object of the Aruba operator: what it waits for, or what the cloud has refused."""

from hooks.aruba.engine.act.resize import RESIZE_BLOCKED
from hooks.aruba.engine.read.remembered import objects_in_old_message
from hooks.aruba.model.annotations import RUN_AT, SUSPEND, UNDELETE
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import Phase
from hooks.aruba.schedules.report import LAST_RUN_FAILED, OVERDUE
from hooks.cli.shared.cluster import dig
from hooks.cli.shared.views import ObjectKey, ObjectView
from hooks.cli.why.diagnosis import (
    Candidate,
    Cause,
    Diagnosis,
    SearchContext,
    diagnosis_of,
    kubectl_command,
    unreadable_diagnosis,
)
from hooks.common.advice.details import read_message
from hooks.common.kube_types.results import KubeFailure

WAITING_REASONS = frozenset(
    {
        "WaitingForReferences",
        "WaitingForOwner",
        "WaitingForSource",
        "DependencyFailed",
        "ChildrenExist",
        "InUse",
        "Timeout",
    }
)
"""Reasons whose message names the objects that are waited for."""
IN_PROGRESS_REASONS = frozenset({"Creating", "Created", "Provisioning", "Updating", "Resizing", "Deleting", "Deleted"})


async def diagnose(context: SearchContext, obj: ObjectView) -> Diagnosis:
    causes: dict[ObjectKey, Cause] = {}
    for key in _possible_causes(context.reader.objects.catalog, obj):
        other = await context.reader.get_view(key)
        if isinstance(other, KubeFailure):
            causes[key] = unreadable_diagnosis(key, other, obj.message)
        elif other is None and not obj.deleting:
            field = next(name for name, target in obj.references if target == key)
            causes[key] = await context.diagnose_missing(key, f"spec.{field}", obj.key)
        elif other is not None and (other.deleting or (not obj.deleting and _is_blocked_by(obj, other))):
            causes[key] = Candidate(key, other.raw)
    if obj.key.is_schedule and obj.reason in (LAST_RUN_FAILED, OVERDUE):
        return await _diagnose_last_run(context, obj)
    return diagnosis_of(obj, "" if causes else _advice(obj), list(causes.values()))


async def _diagnose_last_run(context: SearchContext, schedule: ObjectView) -> Diagnosis:
    """Examines the newest copy of a schedule whose last success is older."""
    kind, name = dig(schedule.raw, "spec", "template", "kind"), dig(schedule.raw, "status", "lastCopy")
    key = schedule.key._replace(kind=kind, name=name or "")
    copy = await context.reader.get_view(key)
    causes: list[Cause] = [Candidate(key, copy.raw)] if isinstance(copy, ObjectView) and not copy.ready else []
    command = kubectl_command("annotate --overwrite", schedule.key)
    return diagnosis_of(schedule, f'To make a copy now, run: {command} {RUN_AT}="$(date +%s)"', causes)


def _possible_causes(catalog: Catalog, obj: ObjectView) -> list[ObjectKey]:
    """Returns the possible causes. A missing reference is one even if the status complains about a mismatch."""
    if obj.is_healthy or obj.suspended or not obj.reason:
        return []
    if not obj.deleting:
        keys = [key for _, key in obj.references]
        if obj.reason == RESIZE_BLOCKED:
            return [key for key in keys if key in _awaited(obj)]
        return keys if obj.reason in WAITING_REASONS or obj.reason.endswith("Mismatch") else []
    mentioned = sorted(_awaited(obj))
    return [key for key in mentioned if obj.reason in WAITING_REASONS and catalog.get(key.kind)]


def _awaited(obj: ObjectView) -> set[ObjectKey]:
    status = obj.raw.get("status") or {}
    return {ObjectKey(*name) for name in read_message(status, obj.message).objects or objects_in_old_message(status)}


def _is_blocked_by(obj: ObjectView, other: ObjectView) -> bool:
    """Whether a reference blocks the object. An Active reference does so only if the operator's message names it."""
    is_mentioned = other.key in _awaited(obj)
    is_inactive = other.phase != Phase.ACTIVE and obj.reason != "Timeout"
    return obj.reason in (*WAITING_REASONS, RESIZE_BLOCKED) and not other.ready and (is_mentioned or (is_inactive))


def _advice(obj: ObjectView) -> str:
    """Returns the command that helps. The operator's message says what to correct."""
    if UNDELETE in obj.annotations:
        return f"An undelete has not finished. Run: {obj.key.command('undelete')}"
    if obj.suspended:
        return f"To continue, run: {obj.key.command('resume')}" if SUSPEND in obj.annotations else ""
    if obj.is_outdated:
        return "The operator has not processed the latest change yet. If this persists, run: kubectl aruba doctor"
    if obj.deleting and not obj.deletion_sent:
        return f"To cancel the deletion, run: {obj.key.command('undelete')}"
    if dig(obj.raw, "status", "nextAttemptTime") and obj.reason not in IN_PROGRESS_REASONS:
        return f"To retry now, run: {obj.key.command('reconcile')}"
    return "No action is needed." if obj.reason in IN_PROGRESS_REASONS or (obj.ready and not obj.message) else ""
