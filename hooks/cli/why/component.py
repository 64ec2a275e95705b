"""Examines a Component: its source, its dependencies, and its objects and hooks."""

import re

from hooks.cli.shared.cluster import dig, meta
from hooks.cli.shared.inventory import InventoryEntry, dependencies_of, inventory_of, source_of
from hooks.cli.shared.live_edits import LiveEdits
from hooks.cli.shared.views import ObjectKey, ObjectView, component_key, parse_object
from hooks.cli.why import finalizers, workload
from hooks.cli.why.diagnosis import (
    NOT_FOUND,
    Candidate,
    Cause,
    Diagnosis,
    SearchContext,
    diagnosis_of,
    unreadable_diagnosis,
)
from hooks.common.advice.details import read_message
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.decide.dependencies import is_ready
from hooks.component.engine.decide.history import has_nothing_to_undo, is_upgrading
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.kinds import JOB
from hooks.component.model.messages import without_advice
from hooks.component.model.remedies import UNDO_ROLLBACK
from hooks.component.model.status import Phase, Reason, State

_NO_ACTION = "No action is needed."
_NAMESPACED_NAME = re.compile(r"([a-z0-9-]+)/([a-z0-9.-]*[a-z0-9])")


async def diagnose(context: SearchContext, obj: ObjectView) -> Diagnosis:
    causes: list[Cause] = []
    if obj.deleting:
        causes = await _deletion_blockers(context, obj) or await _dependent_causes(context, obj)
    elif obj.is_healthy:
        causes = [*await _source_causes(context, obj), *await _outdated_daemon_sets(context, obj)]
    elif not (obj.suspended or obj.is_outdated):
        causes = [*await _source_causes(context, obj), *await _dependency_causes(context, obj)]
        causes = causes or await _dependent_causes(context, obj)
    # Undoing a rollback would deploy the version that the user has just left.
    message = without_advice(read_message(obj.raw.get("status") or {}, obj.message), UNDO_ROLLBACK)
    obj = obj._replace(message=str(message))
    component = read_component(obj.raw)
    advice = _way_out(obj, component, causes) if isinstance(component, Component) else None
    return diagnosis_of(obj, ("" if causes else _advice(obj)) if advice is None else advice, causes)


def _way_out(obj: ObjectView, component: Component, causes: list[Cause]) -> str | None:
    """Returns the advice for a deletion, a rollback or an upgrade that does not finish, or None if there is none."""
    operation = component.status.operation
    if obj.deleting and component.foreign_finalizers and obj.reason == Reason.DELETION_BLOCKED:
        return finalizers.advise(obj.key, meta(obj.raw)["finalizers"], [*component.foreign_finalizers])
    if obj.deleting or obj.suspended or obj.is_outdated or operation is None:
        return None
    if operation.rollback:
        hooks = {(item.kind, item.name) for item in component.hooks}
        jobs = (key for key, *_ in causes if (key.group, key.kind) == JOB and (key.kind, key.name) not in hooks)
        if job := next(jobs, None):
            return f"The rollback has run {job} again. To run a Job only in upgrades, make it a Helm hook."
        return None if operation.rollback.failure is None else ""  # `reconcile` would deploy the failed version again
    is_stuck = obj.phase == State.ERROR or (obj.phase == State.PROCESSING and causes)
    if not is_stuck or not is_upgrading(operation) or has_nothing_to_undo(component, operation):
        return None
    retry = "" if causes else f"{_advice(obj)}. "
    if component.status.history and (previous := component.status.history[-1]).secret:
        return f"{retry}To go back to revision {previous.revision}, run: {obj.key.command('rollback')}"
    return (
        f"{retry}No earlier revision is stored. To go back, deploy the previous files and values, or revert the commit."
    )


def with_live_edits(diagnosis: Diagnosis, found: LiveEdits) -> Diagnosis:
    """Adds the live edits, and removes the advice that they contradict or repeat."""
    is_outdated = diagnosis.advice == _NO_ACTION and (found.edits or found.unread)
    repeats_resume = any(edit.fate.on_resume for edit in found.edits)
    return diagnosis._replace(live_edits=found, advice="" if is_outdated or repeats_resume else diagnosis.advice)


def _advice(obj: ObjectView) -> str:
    if obj.is_outdated:
        doctor = "kubectl component doctor"
        return f"The operator has not processed the latest change yet. If this persists, run: {doctor}"
    if obj.suspended:
        return f"To continue, run: {obj.key.command('resume')}"
    if obj.phase == State.ERROR:
        return f"To retry now, run: {obj.key.command('reconcile')}"
    # A second sentence tells of a stale source, or asks for consent.
    return _NO_ACTION if obj.is_healthy and ". " not in obj.message else ""


async def _source_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the source if it is a cause. Unless the message names it, the operator may work with its last version."""
    key = source_of(obj)
    if key is None or str(key) not in obj.message:
        return []
    found = await context.reader.get(key)
    if found is None:
        return [await context.diagnose_missing(key, "spec.sourceRef", obj.key)]
    if isinstance(found, KubeFailure):
        return [unreadable_diagnosis(key, found)]
    return [] if _is_healthy(context, key, found) else [Candidate(key, found)]


async def _outdated_daemon_sets(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the DaemonSets that count as ready, although their Pods are updated only when somebody deletes them."""
    keys = (entry.key for entry in inventory_of(obj) if not entry.key.cluster)
    found = {key: await context.reader.get(key) for key in keys if (key.group, key.kind) == workload.DAEMON_SET}
    return [
        Candidate(key, raw)
        for key, raw in found.items()
        if isinstance(raw, dict) and workload.waits_for_pod_deletion(raw)
    ]


async def _dependency_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    causes: list[Cause] = []
    for key in dependencies_of(obj):
        found = await context.reader.get(key)
        if found is None:
            causes.append(await context.diagnose_missing(key, "spec.dependencies", obj.key))
        elif isinstance(found, KubeFailure):
            is_mentioned = f"dependency {key.namespace}/{key.name} " in obj.message.lower()
            causes += [unreadable_diagnosis(key, found)] * (is_mentioned)
        elif not is_ready(found):
            causes.append(Candidate(key, found))
    return causes


async def _deletion_blockers(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the Components that must be deleted first. They can be in any namespace; the message names them."""
    causes: list[Cause] = []
    for name in dict.fromkeys(_NAMESPACED_NAME.findall(obj.message) if obj.phase == State.DELETION_PENDING else ()):
        other = await context.reader.get_view(component_key(*name))
        if isinstance(other, ObjectView) and other.key != obj.key and obj.key in dependencies_of(other):
            advice = f"Delete it, or remove {obj.key.name} from its spec.dependencies."
            blocker = diagnosis_of(other, advice, [])._replace(message=f"It depends on {obj.key}.")
            causes.append(Candidate(other.key, other.raw) if other.deleting else blocker)
    return causes


async def _dependent_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the dependents that the Component waits for. After an error such as a bad template, they are no cause."""
    waiting = [entry for entry in inventory_of(obj) if entry.started and not entry.ready and entry.key != obj.key]
    if obj.deleting:
        waiting = [entry for entry in waiting if entry.phase == Phase.DELETING or entry.reason == "Hook"]
    busy = obj.phase in (State.PROCESSING, State.DELETING) or obj.reason == Reason.TIMEOUT
    if not (busy or any(str(entry.key) in obj.message for entry in waiting)):
        return []
    found = [await _dependent_cause(context, entry) for entry in sorted(waiting)]
    return [cause for cause in found if cause is not None]


async def _dependent_cause(context: SearchContext, entry: InventoryEntry) -> Cause | None:
    key = entry.key
    if key.cluster:
        advice = f"It is in the cluster {key.cluster}. Inspect it there."
        return Diagnosis(key, entry.phase, entry.reason, entry.message, advice)
    found = await context.reader.get(key)
    if isinstance(found, KubeFailure):
        return unreadable_diagnosis(key, found, entry.message)
    if found is None:  # a failed hook may have been deleted by its policy
        return None if entry.phase == Phase.DELETING else Diagnosis(key, NOT_FOUND, message=entry.message)
    if not _is_healthy(context, key, found):
        return Candidate(key, found)
    by_expression = "spec.healthCheckExprs" in entry.message  # only the operator evaluates those
    return Diagnosis(key, entry.phase, entry.reason, entry.message) if by_expression else None


def _is_healthy(context: SearchContext, key: ObjectKey, raw: Raw) -> bool:
    objects = context.reader.objects
    if objects.supports(key):
        return parse_object(objects.catalog, key, raw).is_healthy
    return not dig(raw, "metadata", "deletionTimestamp") and workload.readiness_of(context, Candidate(key, raw)).ready
