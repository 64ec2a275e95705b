"""Examines an object of the Aruba operator: what it waits for, or what the cloud has refused."""

import re

from hooks.aruba.model.annotations import DELETE_POLICY, UNDELETE
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.reasons import PAUSED, RESIZE_BLOCKED
from hooks.aruba.model.remedies import KEEP_RESOURCE, OVERRIDE_MEMBER, UNDELETE_APPLIED
from hooks.aruba.model.remedies import UNDELETE as UNDELETE_OBJECT
from hooks.aruba.schedules.report import LAST_RUN_FAILED
from hooks.cli import remedies
from hooks.cli.diagnosis.below import last_copy_of
from hooks.cli.diagnosis.diagnosis import (
    Candidate,
    Cause,
    Diagnosis,
    SearchContext,
    diagnosis_of,
    not_processed,
    unreadable_diagnosis,
)
from hooks.cli.diagnosis.remedies import SHOW_REQUESTS
from hooks.cli.objects.deleters import advise_cancellation, find_deleter, is_namespace_deleting
from hooks.cli.objects.keys import advise_command, display_order, is_component, is_schedule
from hooks.cli.objects.views import IN_PROGRESS_REASONS, ObjectView
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.component.model.messages import without_advice

WAITING_REASONS = frozenset(
    {
        "WaitingForReferences",
        "WaitingForOwner",
        "WaitingForSource",
        "WaitingForTurn",
        "DependencyFailed",
        "ChildrenExist",
        "InUse",
        "Timeout",
    }
)
"""Reasons with which `status.details` has the objects that are waited for."""
_INVALID_REQUEST = re.compile(r"\(HTTP (400|422)\b")


async def _find_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the other objects that keep this one from being ready, or from being deleted."""
    causes: dict[Key, Cause] = {}
    for key in _possible_causes(context.reader.objects.catalog, obj):
        try:
            other = await context.reader.get_view(key)
        except RequestFailed as error:
            causes[key] = unreadable_diagnosis(key, error.failure, obj.message.cause)
            continue
        if other is None and not obj.deleting:
            if field := next((name for name, target in obj.references if target == key), None):
                causes[key] = await context.diagnose_missing(key, f"spec.{field}", obj.subject)
        elif other is not None and (other.deleting or (not obj.deleting and _is_blocked_by(obj, other))):
            causes[key] = Candidate(key, other.raw)
    run_failed = condition_of(obj.raw.get("status"), LAST_RUN_FAILED).get("status") == "True"
    for key in last_copy_of(obj) if is_schedule(obj.key) and run_failed else ():
        if (copy := await if_readable(context.reader.get_view(key))) and not copy.ready:
            causes[key] = Candidate(key, copy.raw)
    return list(causes.values())


async def diagnose(context: SearchContext, obj: ObjectView) -> Diagnosis:
    causes = await _find_causes(context, obj)
    deleter = await find_deleter(context.reader, obj) if obj.deleting else obj
    cancellation = (
        await advise_cancellation(context.reader, deleter) if obj.deleting or UNDELETE in obj.annotations else ()
    )
    if is_component(deleter.key) or (obj.deleting and not cancellation):
        obj = obj._replace(message=without_advice(obj.message, UNDELETE_OBJECT, UNDELETE_APPLIED))
    steps = Message() if causes else _next_steps(obj, deleter, cancellation)
    if obj.deleting and not (causes or cancellation) and _can_cancel(obj, deleter):
        remark = (
            "Its Namespace is being deleted, so this deletion cannot be cancelled. You can still keep the cloud "
            "resource, and import it into another Namespace."
        )
        steps = Message(remark, (KEEP_RESOURCE.advise(obj.subject),))
    elif not (obj.deleting or is_schedule(obj.key)) and await is_namespace_deleting(context.reader, obj):
        remark = (
            "Its Namespace is being deleted, and waits for it. Without its protection, its resource is deleted too."
        )
        causes = []
        steps = Message(f"{remark} A kept resource can be imported elsewhere.", (KEEP_RESOURCE.advise(obj.subject),))
    diagnosis = diagnosis_of(obj, steps, causes)
    is_fine = obj.is_healthy or (obj.reason in IN_PROGRESS_REASONS and not obj.failing)
    if causes or steps or not is_fine:
        return diagnosis
    has_remark = bool(obj.message.advice or (obj.ready and obj.message))
    return await context.with_failures_below(obj, diagnosis._replace(is_fine=not has_remark))


def _possible_causes(catalog: Catalog, obj: ObjectView) -> list[Key]:
    """Returns the possible causes. A missing reference is one even if the status complains about a mismatch."""
    if obj.is_healthy or obj.suspended or not obj.reason:
        return []
    references = [] if obj.deleting else [key for _, key in obj.references]
    if obj.reason == RESIZE_BLOCKED:
        return [key for key in references if key in obj.message.objects]
    if obj.reason in WAITING_REASONS:  # a server also waits for rules and other servers, without a reference
        others = (key for key in set(obj.message.objects) if key not in references and catalog.get(key.kind))
        return [*references, *sorted(others, key=display_order)]
    return references if obj.reason.endswith("Mismatch") else []


def _is_blocked_by(obj: ObjectView, other: ObjectView) -> bool:
    """Whether a reference blocks the object. An Active reference does so only if the operator waits for it."""
    is_inactive = other.phase != Phase.ACTIVE and obj.reason != "Timeout"
    is_blocking = not other.ready and (is_inactive or other.key in obj.message.objects)
    return obj.reason in (*WAITING_REASONS, RESIZE_BLOCKED) and is_blocking


def _next_steps(obj: ObjectView, deleter: ObjectView, cancellation: tuple[Advice, ...]) -> Message:
    """Returns the command that helps. The operator's message says what to correct."""
    cancellation = cancellation if _can_cancel(obj, deleter) else ()
    if UNDELETE in obj.annotations:
        return Message("An undelete has not finished.", cancellation)
    if obj.suspended:
        return Message("", obj.advise_resume())
    if obj.is_outdated:
        return not_processed(obj)
    if obj.reason == PAUSED and not is_component(deleter.key):
        return Message()  # the operator's message has the command, and the manifest is back already
    if obj.deleting and not obj.deletion_sent:
        return Message("", cancellation)
    if dig(obj.raw, "status", "nextAttemptTime") and obj.reason not in IN_PROGRESS_REASONS:
        return Message("", (advise_command(obj.key, remedies.RECONCILE, verb="retry"), *_advise_on_refusal(obj)))
    return Message("", _advise_on_refusal(obj))


def _advise_on_refusal(obj: ObjectView) -> tuple[Advice, ...]:
    """Points to the request if the cloud has called it invalid, also in a form that the operator does not know."""
    is_invalid = _INVALID_REQUEST.search(str(dig(obj.raw, "status", "lastError") or "")) is not None
    has_advice = any(advice.name == OVERRIDE_MEMBER.name for advice in obj.message.advice)
    return (advise_command(obj.key, SHOW_REQUESTS),) if is_invalid and not (obj.ready or has_advice) else ()


def _can_cancel(obj: ObjectView, deleter: ObjectView) -> bool:
    """Whether `undelete` is in time, and has a deletion to pause."""
    is_unfinished = UNDELETE in obj.annotations
    if obj.deletion_sent and not is_unfinished:
        return False
    if is_component(deleter.key):
        return True
    return deleter.annotations.get(DELETE_POLICY, "delete") == "delete" and (is_unfinished or not deleter.deletion_sent)
