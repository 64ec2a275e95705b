"""Withholds a release that would write text which its render has probably damaged (`render.text_warnings`).

An object that already has exactly this content is no obstacle. Its application may rely on the text, and refusing it
would repair nothing. So that object is kept, repaired and restored as any other, until its content would change.
A skipped manifest has no object, so it stops the next change of the values or files.
"""

from collections.abc import Iterable, Iterator, Sequence

from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.takeover.check import describe_update
from hooks.component.engine.act.rollout import NewDependents
from hooks.component.engine.decide.release.hook_steps import is_run_of
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import events_of
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component, keeps_history
from hooks.component.model.digest import digest
from hooks.component.model.faults import Fault, FaultError, refused
from hooks.component.model.helm import ROLLBACK_EVENTS
from hooks.component.model.messages import sentences
from hooks.component.model.status import Item, OperationStage, Phase
from hooks.component.render.text_warnings import Change, TextWarning, describe_warnings, manifest_name


def refuse_damaged_text(warnings: Sequence[TextWarning], written: Iterable[Key], namespace: str) -> Fault | None:
    """Decides whether the warnings stop a release. `written` are the objects that it would create or change."""
    concerned = _find_concerned(warnings, written, namespace)
    if not concerned:
        return None
    found = sorted({warning for group in concerned.values() for warning in group})
    cause = f"nothing is applied, because {list_first(list(map(str, concerned)))} would get damaged text"
    details = dict.fromkeys(describe_warnings([warning]).cause for warning in found)
    return refused(sentences(cause, describe_warnings(found)))._replace(details=tuple(details))


def refuse_skipped_files(warnings: Sequence[TextWarning]) -> Fault | None:
    skipped = [warning for warning in warnings if warning.change is Change.SKIPPED_FILE]
    if not skipped:
        return None
    return refused(sentences("nothing is applied, because objects would be left out", describe_warnings(skipped)))


def _find_concerned(
    warnings: Sequence[TextWarning], keys: Iterable[Key], namespace: str
) -> dict[Key, list[TextWarning]]:
    """Returns the objects that have warnings. A manifest can lack its Namespace, or name one that its kind ignores."""
    by_key: dict[Key, list[TextWarning]] = {}
    for warning in warnings:
        key = warning.manifest
        for possible in (key.namespace or namespace, ""):
            by_key.setdefault(key._replace(namespace=possible), []).append(warning)
    return {key: by_key[key] for key in keys if key in by_key}


async def check_text(context: PassContext, desired: Desired) -> None:
    """Refuses the damaged objects and Helm hooks that are new or would change. At rest, it needs no request."""
    component, warnings = context.component, desired.rendered.warnings
    if not warnings:
        return
    last = component.status.operation
    has_same_inputs = last is not None and last.digest == desired.rendered.inputs
    is_restored = _repeats_restored_release(context, desired)
    if not (has_same_inputs or is_restored) and (fault := refuse_skipped_files(warnings)):
        raise FaultError(fault)
    is_running = desired.operation.stage is not OperationStage.DONE
    hooks = [hook for group in desired.hooks.values() for hook in group] if is_running else []
    objects = [obj for obj in desired.objects.values() if not obj.unmanaged]
    concerned = _find_concerned(warnings, (obj.key for obj in (*objects, *hooks)), desired.namespace)

    records = {item.key: item for item in component.status.inventory}
    unknown = [obj for obj in objects if obj.key in concerned and not was_applied(obj, records.get(obj.key))]
    runs = component.hooks
    unknown += (hook for hook in hooks if hook.key in concerned and not any(is_run_of(run, hook) for run in runs))
    if is_restored:  # the backup may lack the objects themselves
        unknown = [obj for obj in unknown if obj.key in records and not records[obj.key].is_unwritten]
    changed = await _find_changed(context, unknown) if unknown else []
    if is_running:
        changed += sorted(set(_find_rollback_hooks(component, desired)) - concerned.keys())
    if fault := refuse_damaged_text(warnings, changed, desired.namespace):
        raise FaultError(fault)


def was_applied(dependent: Dependent, record: Item | None) -> bool:
    if record is None or record.phase is Phase.SCHEDULED_FOR_APPLICATION:
        return False
    return is_record_of(dependent, record)


def is_record_of(dependent: Dependent, record: Item) -> bool:
    """A digest can end with that of the Component, which says nothing about the content."""
    recorded = record.standsFor or record.digest
    return record.digest == dependent.digest or recorded.partition("@")[0] == digest(dependent.body)


def _repeats_restored_release(context: PassContext, desired: Desired) -> bool:
    """Says whether the Component comes from a backup, and has the values and files of its stored release."""
    is_restored, record = context.component.status.createdAt is not None, context.release.record
    return is_restored and record is not None and record.operation.digest == desired.rendered.inputs


async def _find_changed(context: PassContext, dependents: Sequence[Dependent]) -> list[Key]:
    """Returns the objects that are missing, or that an update would change. Another tool may have applied them."""
    client = context.target.client
    owner, resources = await read_owner_and_kinds(context.component, client, context.ports.kube)
    by_key = {obj.key: obj for obj in dependents}
    found = await read_live_objects((), by_key, owner, resources, client)
    existing = NewDependents(by_key, found, owner, resources)

    async def would_change(dependent: Dependent) -> bool:
        live = found.get(dependent.key)
        if live is None:
            return True
        has_digest = applied_digest(live) == dependent.digest
        return not has_digest and bool(await describe_update(dependent, live, existing, client))

    verdicts = await run_concurrently(map(would_change, dependents))
    return [obj.key for obj, is_changed in zip(dependents, verdicts, strict=True) if is_changed]


def _find_rollback_hooks(component: Component, desired: Desired) -> Iterator[Key]:
    """Yields the Helm hooks that the history stores. A rollback runs them without a render, and so without a check."""
    if component.spec is None or component.spec.skipHooks or not keeps_history(component.raw):
        return
    for hook in desired.revision.parts.hooks:
        if not events_of(hook).isdisjoint(ROLLBACK_EVENTS):
            key = manifest_name(hook)
            yield key._replace(namespace=key.namespace or desired.namespace)
