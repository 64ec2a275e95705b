"""Records the revisions that have become ready, and deletes those that are too old."""

from collections.abc import Callable
from contextlib import suppress

from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import one_line
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rollback.summary import MAX_TEXT_LENGTH, Origin, describe_changes
from hooks.component.engine.decide.rollback.history import add_revision, digest_manifests, surplus_revisions
from hooks.component.engine.report.outcome import AT_ONCE, Outcome, StatusChanges, retry_soon
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.operations import combined_digest
from hooks.component.model.revisions import find_revision
from hooks.component.model.status import Operation, OperationStage, Revision, State
from hooks.component.stored.manifests import StoredManifests

_MAX_CHANGES_LENGTH = 500


async def record_revision(
    component: Component, desired: Desired, find_origin: Callable[[], Origin], outcome: Outcome, ports: Ports
) -> Outcome:
    """Adds the revision to the history as soon as its objects are ready, because pruning starts then.

    A revision whose manifests cannot be stored still gets an entry, so that no rollback skips it.
    """
    spec, operation = component.spec, outcome.changes.operation
    if not (spec and spec.rollback and operation and _is_due(operation, component.status.operation, outcome)):
        return outcome
    history = component.status.history
    digests = [dependent.digest for dependent in desired.objects.values() if not dependent.unmanaged]
    manifests_digest = combined_digest(digests)
    existing = find_revision(history, operation.revision)
    # A lookup can change the objects within one revision.
    if existing and existing.manifests == manifests_digest:
        with suppress(FaultError):  # a revision whose Secret is lost is stored again
            with suppress(RequestFailed):
                await ports.history.read_packed(component, existing)
            return outcome
    content = await desired.prepare_stored()
    artifact, chart, values = find_origin()
    source_revision = artifact.revision if artifact else None
    entry = existing or Revision(
        revision=operation.revision,
        readyAt=ports.clock.now().replace(microsecond=0),
        sourceRevision=source_revision and one_line(source_revision, MAX_TEXT_LENGTH),
        chart=chart,
        changes=await _compare_with_previous(component, desired, content, values, ports),
    )
    content_digest = digest_manifests(content.objects, content.crds, content.namespace).objects
    contents = {"objects": len(digests), "manifests": manifests_digest, "content": content_digest}
    unstored = {"secret": None, "digest": None, "message": None, "encrypted": content.has_foreign_secrets or None}
    entry = entry.model_copy(update=contents | unstored)
    try:
        secret, digest = await ports.steps.store_revision(component, content, values, entry)
    except (FaultError, RequestFailed) as error:
        entry = entry.model_copy(update={"message": one_line(str(error), MAX_TEXT_LENGTH)})
        outcome = outcome.with_sentences(after=f"This revision cannot be stored for a rollback: {entry.message}")
        if isinstance(error, RequestFailed):
            outcome = retry_soon(outcome)
    else:
        entry = entry.model_copy(update={"secret": secret, "digest": digest})
    return outcome.merge(StatusChanges(history=add_revision(history, entry)))


def _is_due(operation: Operation, last: Operation | None, outcome: Outcome) -> bool:
    """Says whether the operation has just finished, or is finished and Ready."""
    was_done = last is not None and (last.revision, last.stage) == (operation.revision, operation.stage)
    return operation.stage is OperationStage.DONE and (not was_done or outcome.state is State.READY)


async def _compare_with_previous(
    component: Component, desired: Desired, content: StoredManifests, values: dict[str, str], ports: Ports
) -> str | None:
    """Describes what has changed since the revision that was in use. Returns None if that revision cannot be read."""
    history = component.status.history
    previous = history and await ports.history.read_with_values(component, history[-1])
    if not previous:
        return None
    cluster_scoped = {key[:2] for key in desired.objects if not key.namespace}
    text = describe_changes(previous[0], content, (previous[1], values), cluster_scoped)
    follows_rollback = any(entry.revision > history[-1].revision for entry in history)
    return one_line(f"since revision {history[-1].revision}: " * follows_rollback + text, _MAX_CHANGES_LENGTH)


async def trim_history(component: Component, result: Outcome, ports: Ports) -> Outcome:
    """Deletes the surplus revisions of the stored history. If that fails, the next pass tries again."""
    if component.spec is None:
        return result
    rollback = result.changes.operation.rollback if result.changes.operation else None
    rollback_target = rollback and find_revision(component.status.history, rollback.to)
    surplus = (entry for entry in surplus_revisions(component) if entry is not rollback_target)
    deleted = set()
    for entry in surplus:
        with suppress(RequestFailed):
            if entry.secret:
                await ports.history.remove(component, entry.secret)
            deleted.add((entry.revision, entry.secret))
    history = component.status.history if result.changes.history is None else result.changes.history
    remaining = tuple(entry for entry in history if (entry.revision, entry.secret) not in deleted)
    has_grown = any(entry.secret and entry not in component.status.history for entry in remaining)
    update = {"history": remaining}
    if has_grown and surplus_revisions(component._replace(status=component.status.model_copy(update=update))):
        result = result.merge(AT_ONCE)
    return result.merge(StatusChanges(history=remaining)) if deleted else result
