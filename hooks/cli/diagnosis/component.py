"""Examines a Component: its source, its dependencies, and its objects and hooks."""

from hooks.cli.components.live_edits import LiveEditFinder, LiveEdits
from hooks.cli.connection.cluster import meta
from hooks.cli.diagnosis import finalizers, health_checks, remedies, workload
from hooks.cli.diagnosis.diagnosis import (
    NOT_FOUND,
    Candidate,
    Cause,
    Diagnosis,
    SearchContext,
    diagnosis_of,
    not_processed,
    unreadable_diagnosis,
)
from hooks.cli.diagnosis.unseen_inputs import find_unseen_inputs
from hooks.cli.objects.inventory import InventoryEntry, inventory_of, local_entries, source_of, summary_of
from hooks.cli.objects.keys import AnyKey, RemoteKey, advise_command, display_order, is_component, without_cluster
from hooks.cli.objects.views import ObjectView, parse_object
from hooks.cli.remedies import EXPLAIN, RECONCILE
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import capitalize, list_first
from hooks.component.model.component import Component, keeps_history, read_component
from hooks.component.model.dependencies import dependency_names, unmet_reason
from hooks.component.model.health_checks import rules_of
from hooks.component.model.kinds import DAEMON_SET, JOB
from hooks.component.model.messages import without_advice
from hooks.component.model.operations import has_nothing_to_undo, is_upgrading
from hooks.component.model.parents import has_rendered, parent_of
from hooks.component.model.remedies import UNDO_ROLLBACK
from hooks.component.model.status import Phase, Readiness, Reason, State
from hooks.component.sources.flux import EXTERNAL_ARTIFACT


async def diagnose(context: SearchContext, obj: ObjectView) -> Diagnosis:
    causes: list[Cause] = []
    if obj.deleting:
        causes = await _deletion_blockers(context, obj) or await _dependent_causes(context, obj)
    elif obj.is_healthy:
        causes = [*await _source_causes(context, obj), *await _outdated_daemon_sets(context, obj)]
    elif (parent := parent_of(obj.raw)) and _is_about(obj, parent) and obj.phase != State.ERROR:
        causes = await _parent_causes(context, parent)
    elif not (obj.suspended or obj.is_outdated):
        causes = [*await _source_causes(context, obj), *await _dependency_causes(context, obj)]
        causes = causes or await _dependent_causes(context, obj)
    # Undoing a rollback would deploy the version that the user has just left.
    obj = obj._replace(message=without_advice(obj.message, UNDO_ROLLBACK))
    component = read_component(obj.raw)
    steps = _way_out(obj, component, causes) if isinstance(component, Component) else None
    if steps is None:
        steps = Message() if causes else _next_steps(obj)
    if obj.is_healthy and not (steps or causes) and isinstance(component, Component):
        steps = await find_unseen_inputs(context, obj, component)
    diagnosis = diagnosis_of(obj, steps, causes)._replace(summary=_summarize(obj, causes))
    if obj.is_healthy:
        diagnosis = diagnosis._replace(is_fine=not (steps or _needs_attention(obj)))
        diagnosis = await context.with_failures_below(obj, diagnosis)
    return diagnosis if obj.deleting else await health_checks.with_checked_objects(context, obj, diagnosis)


def _summarize(obj: ObjectView, causes: list[Cause]) -> str:
    """Leaves out the operator's advice to create a source or a dependency, because the cause below says more."""
    missing = (cause.key for cause in causes if isinstance(cause, Diagnosis) and cause.phase == NOT_FOUND)
    names = {f"{key.namespace}/{key.name}" for key in missing}
    clauses = summary_of(obj).split("; ")
    kept = [clause for clause in clauses if ": create it, or change " not in clause or names.isdisjoint(clause.split())]
    return summary_of(obj) if kept == clauses else capitalize("; ".join(kept))


def _way_out(obj: ObjectView, component: Component, causes: list[Cause]) -> Message | None:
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
            return Message(f"The rollback has run {job} again. To run a Job only in upgrades, make it a Helm hook.")
        # `reconcile` would deploy the failed version again.
        return None if operation.rollback.failure is None else Message()
    is_stuck = obj.phase == State.ERROR or (obj.phase == State.PROCESSING and causes)
    if not is_stuck or not is_upgrading(operation) or has_nothing_to_undo(component, operation):
        return None
    retry = Message() if causes else _next_steps(obj)
    if component.status.history and (previous := component.status.history[-1]).secret:
        return retry.with_advice(advise_command(obj.key, remedies.ROLL_BACK, revision=previous.revision))
    if causes and all(is_component(cause.key) for cause in causes):
        return retry  # nothing of this Component has failed
    return retry.with_cause(
        "No earlier revision is stored. To go back, deploy the previous files and values, or revert the commit."
    )


def with_live_edits(diagnosis: Diagnosis, found: LiveEdits) -> Diagnosis:
    """Adds the live edits. Their advice replaces that with the same command, because it says more."""
    commands = {advice.command for advice in found.advice}
    others = tuple(advice for advice in diagnosis.steps.advice if advice.command not in commands)
    is_fine = diagnosis.is_fine and not (found.edits or found.unread)
    return diagnosis._replace(live_edits=found, steps=Message(diagnosis.steps.cause, others), is_fine=is_fine)


async def with_notable_children(context: SearchContext, obj: ObjectView, diagnosis: Diagnosis) -> Diagnosis:
    """Names the Components below a healthy one whose gate holds something back, or that have live edits."""
    finder = LiveEditFinder(context.reader.objects.cluster, reads_history=False)
    held, edited, todo, visited = [], [], [obj], {obj.key}
    while todo and diagnosis.is_fine:
        for key in (entry.key for entry in inventory_of(todo.pop()) if is_component(entry.key)):
            if key not in visited and (child := await if_readable(context.reader.get_view(key))):
                visited.add(key)
                todo.append(child)
                if dig(child.raw, "status", "gate", "waitsFor"):
                    held.append(key)
                if any(edit.is_drift for edit in (await finder.find(child.raw)).edits):
                    edited.append(key)
    found = {"A change waits at the gate of {}.": held, "Somebody has edited objects of {}.": edited}
    remarks = [text.format(list_first(list(map(str, keys)))) for text, keys in found.items() if keys]
    if not remarks:
        return diagnosis
    first = (held or edited)[0]
    return diagnosis._replace(steps=Message(" ".join(remarks), (advise_command(first, EXPLAIN),)), is_fine=False)


def _next_steps(obj: ObjectView) -> Message:
    if obj.is_outdated:
        return not_processed(obj)
    if obj.suspended:
        return Message("", obj.advise_resume())
    # If the files cannot be rendered, or the operator knows a remedy, a retry alone does not help.
    may_help = obj.phase == State.ERROR and has_rendered(obj.raw) and not obj.message.advice
    if not may_help:
        return Message()
    remark = "If the mistake is in the files or the values, correct them, because a retry does not help then."
    return Message(remark, (advise_command(obj.key, RECONCILE, verb="retry"),))


def _needs_attention(obj: ObjectView) -> bool:
    """Whether a Ready Component has a stale source, waits for consent, or could not store its revision."""
    status = obj.raw["status"]
    is_unstored = keeps_history(obj.raw) and any(not e.get("secret") for e in status.get("history", ())[-1:])
    keeps_objects = any(item.get("phase") == Phase.SCHEDULED_FOR_DELETION for item in status.get("inventory") or ())
    return any((obj.message.advice, status.get("staleSource"), status.get("unconfirmed"), is_unstored, keeps_objects))


def _is_about(obj: ObjectView, key: AnyKey) -> bool:
    return without_cluster(key) in obj.message.objects


async def _source_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the source if it is a cause. Otherwise the operator may work with its last version."""
    key = source_of(obj)
    if key is None or not (_is_about(obj, key) or obj.is_healthy):
        return []
    try:
        found = await context.reader.get(key)
    except RequestFailed as error:
        return [unreadable_diagnosis(key, error.failure)] if _is_about(obj, key) else []
    if found is None:
        return [await context.diagnose_missing(key, "spec.sourceRef", obj.subject)]
    source = Candidate(key, found)
    if not _is_healthy(context, key, found):
        return [source]
    # An ExternalArtifact remains Ready while its generator, or a source of that, fails.
    return await workload.find_failing_origins(context, source) if key.kind == EXTERNAL_ARTIFACT else []


async def _parent_causes(context: SearchContext, key: Key) -> list[Cause]:
    """Returns the parent of a child that waits for its new spec or for its deletion.

    The search ends at a healthy parent, because the advice for its other children could be mistaken for this one's.
    """
    parent = await if_readable(context.reader.get_view(key))
    if parent is None:
        return []
    return [diagnosis_of(parent, Message(), []) if parent.is_healthy else Candidate(key, parent.raw)]


async def _outdated_daemon_sets(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the DaemonSets that count as ready, although their Pods are updated only when somebody deletes them."""
    keys = (key for key, _ in local_entries(obj) if (key.group, key.kind) == DAEMON_SET)
    found = {key: await if_readable(context.reader.get(key)) for key in keys}
    return [Candidate(key, raw) for key, raw in found.items() if raw and workload.waits_for_pod_deletion(raw)]


async def _dependency_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    causes: list[Cause] = []
    for key in dependency_names(obj.raw):
        try:
            found = await context.reader.get(key)
        except RequestFailed as error:
            if _is_about(obj, key):
                causes.append(unreadable_diagnosis(key, error.failure))
            continue
        if found is None:
            causes.append(await context.diagnose_missing(key, "spec.dependencies", obj.subject))
        elif unmet_reason(obj.raw, found, None):
            causes.append(Candidate(key, found))
    return causes


async def _deletion_blockers(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the Components that must be deleted first. They can be in any namespace."""
    if obj.phase != State.DELETION_PENDING:
        return []
    causes: list[Cause] = []
    for key in (key for key in obj.message.objects if is_component(key) and key != obj.key):
        other = await if_readable(context.reader.get_view(key))
        if other and obj.key in dependency_names(other.raw):
            steps = Message("", (remedies.DROP_DEPENDENCY.advise(other.subject, dependency=obj.key.name),))
            message = Message(f"It depends on {obj.key}, which is deleted only after it.")
            blocker = diagnosis_of(other, steps, [])._replace(message=message)
            causes.append(Candidate(other.key, other.raw) if other.deleting else blocker)
    return causes


async def _dependent_causes(context: SearchContext, obj: ObjectView) -> list[Cause]:
    """Returns the dependents that the Component waits for. After an error such as a bad template, they are no cause."""
    waiting = [entry for entry in inventory_of(obj) if not entry.ready and entry.key != obj.key]
    waiting = [entry for entry in waiting if entry.started or entry.message]
    if obj.deleting:
        waiting = [entry for entry in waiting if entry.phase == Phase.DELETING or entry.reason == "Hook"]
    busy = obj.phase in (State.PROCESSING, State.DELETING) or obj.reason == Reason.TIMEOUT
    if not (busy or any(_is_about(obj, entry.key) for entry in waiting)):
        return []
    checked = rules_of(health_checks.spec_of(obj))
    found = [
        await _dependent_cause(context, entry, (entry.key.group, entry.key.kind) in checked)
        for entry in sorted(waiting, key=lambda entry: display_order(entry.key))
    ]
    return [cause for cause in found if cause is not None]


async def _dependent_cause(context: SearchContext, entry: InventoryEntry, by_expression: bool) -> Cause | None:
    """`by_expression`: a health check decides its readiness, so the operator's result is repeated."""
    key = entry.key
    if isinstance(key, RemoteKey):
        steps = Message(f"It is in the cluster {key.cluster}. Inspect it there.")
        return Diagnosis(key, entry.phase, entry.reason, entry.message, steps)
    try:
        found = await context.reader.get(key)
    except RequestFailed as error:
        return unreadable_diagnosis(key, error.failure, entry.message.cause)
    if found is None:  # a failed hook may have been deleted by its policy
        return None if entry.phase == Phase.DELETING else Diagnosis(key, NOT_FOUND, message=entry.message)
    is_of_other_operator = "." in key.group and not context.reader.objects.supports(key)
    is_explained = by_expression and is_of_other_operator and entry.phase == Readiness.FAILED
    if not is_explained and not _is_healthy(context, key, found):
        return Candidate(key, found)
    return Diagnosis(key, entry.phase, entry.reason, entry.message) if by_expression else None


def _is_healthy(context: SearchContext, key: Key, raw: Raw) -> bool:
    objects = context.reader.objects
    if objects.supports(key):
        return parse_object(objects.catalog, key, raw).is_healthy
    return not dig(raw, "metadata", "deletionTimestamp") and workload.readiness_of(context, Candidate(key, raw)).ready
