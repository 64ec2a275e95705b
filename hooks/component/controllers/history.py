"""Notes the revisions that have become ready, and drops those that are too old."""

from __future__ import annotations

from hooks.component.controllers.history_store import Manifests
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rendering import Desired
from hooks.component.engine.decide.history import find, of_objects, surplus
from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import AT_ONCE, RETRY, Outcome, Result
from hooks.component.model.faults import Fault
from hooks.component.model.status import OperationStage, Revision, State
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import one_line

_SHOWN = 200
"""Characters of a text in an entry."""


async def recorded(
    component: Component, desired: Desired, source: str | None, outcome: Outcome, ports: Ports, deadline: Deadline
) -> Outcome:
    """Adds the revision to the history as soon as its objects are ready, since the pruning begins then.

    One that cannot be stored gets an entry too, so that no rollback goes past it.
    """
    spec, operation, last = component.spec, outcome.operation, component.status.operation
    if not (spec and spec.rollback and operation and operation.stage is OperationStage.DONE):
        return outcome
    was_done = last is not None and (last.revision, last.stage) == (operation.revision, operation.stage)
    if was_done and outcome.state is not State.READY:
        return outcome
    history, store, rendered = component.status.history, ports.history, desired.rendered
    digests = [one.digest for one in desired.objects.values() if not one.moved]
    manifests = of_objects(digests)
    before = find(history, operation.revision)
    # A lookup can change the objects within one revision.
    if before and before.manifests == manifests:
        found = await store.packed(component, before, deadline)
        if not isinstance(found, Fault):
            return outcome
    content = Manifests(rendered.objects, rendered.crds, spec.namespace or component.namespace)
    stored = await store.write(component, content, deadline)
    entry = Revision(
        revision=operation.revision,
        readyAt=before.readyAt if before else ports.clock.now().replace(microsecond=0),
        sourceRevision=before.sourceRevision if before else source and one_line(source, _SHOWN),
        objects=len(digests),
        manifests=manifests,
    )
    if isinstance(stored, Fault | KubeFailure):
        entry = entry.model_copy(update={"message": one_line(stored.text, _SHOWN)})
        after = min(outcome.after or RETRY, RETRY) if isinstance(stored, KubeFailure) else outcome.after
        text = f"{outcome.message}. No rollback to this revision is possible: {entry.message}"
        outcome = outcome._replace(message=text, after=after)
    else:
        entry = entry.model_copy(update={"secret": stored[0], "digest": stored[1]})
    # An entry with a Secret stays until `trimmed` has deleted that.
    others = (one for one in history if one.secret or one.revision != entry.revision)
    return outcome._replace(history=(*others, entry))


async def trimmed(component: Component, result: Result, ports: Ports, deadline: Deadline) -> Result:
    """Deletes the revisions that the stored history no longer needs. Each pass tries it."""
    if isinstance(result, KubeFailure) or component.spec is None:
        return result
    rollback = result.operation.rollback if result.operation else None
    needed = rollback and find(component.status.history, rollback.to)
    gone = [
        entry
        for entry in surplus(component)
        if entry is not needed and not (entry.secret and await ports.history.remove(component, entry.secret, deadline))
    ]
    history = component.status.history if result.history is None else result.history
    left = tuple(entry for entry in history if not any(entry is one for one in gone))
    grown = any(entry.secret and entry not in component.status.history for entry in left)
    if grown and surplus(component._replace(status=component.status.model_copy(update={"history": left}))):
        result = result._replace(after=AT_ONCE)
    return result._replace(history=left) if gone else result
