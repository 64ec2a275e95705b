"""Records the revisions that have become ready, and deletes those that are too old.

With `spec.rollback`, each revision is copied to a Secret of its own. The default history costs no request: a revision
stays in the release Secret, unless it is so large that it would slow down each pass.
"""

from collections.abc import Container
from contextlib import suppress

from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first, one_line
from hooks.component.controllers.desired.origin import MAX_TEXT_LENGTH
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.controllers.stores.revision_secrets import next_secret_name
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.engine.decide.rollback.history import add_revision, surplus_revisions
from hooks.component.engine.report.outcome import AT_ONCE, Outcome, StatusChanges, retry_soon
from hooks.component.model.component import Component, keeps_history
from hooks.component.model.faults import FaultError, refused
from hooks.component.model.operations import combined_digest
from hooks.component.model.revisions import find_revision
from hooks.component.model.status import Operation, OperationStage, Revision, State
from hooks.component.stored.release import read_by_digest, read_part, release_secret_name
from hooks.component.stored.revision import SEALED_PREFIX, StoredRevision

MAX_SHARING_BYTES = 64 * 2**10
"""The compressed size up to which a revision of the default history stays in the release Secret."""
_MAX_CHANGES_LENGTH = 500


async def record_revision(context: PassContext, desired: Desired, outcome: Outcome, writer: ReleaseWriter) -> Outcome:
    """Adds the revision to the history as soon as its objects are ready, because pruning starts then.

    A revision whose manifests cannot be stored still gets an entry, so that no rollback skips it.
    """
    component, ports = context.component, context.ports
    is_due = _is_due(desired, component.status.operation, outcome)
    if not (is_due and keeps_history(component.raw)) or ports.client.is_preview:
        return outcome
    digests = [dependent.digest for dependent in desired.objects.values() if not dependent.unmanaged]
    contents = {"objects": len(digests), "manifests": combined_digest(digests)}
    existing = find_revision(writer.history, desired.operation.revision)
    # A lookup can change the objects within one revision.
    if existing and existing.manifests == contents["manifests"] and await _is_stored(context, existing):
        return outcome
    revision = await desired.prepare_stored()
    entry = existing or Revision(
        revision=desired.operation.revision,
        readyAt=ports.clock.now().replace(microsecond=0),
        sourceRevision=revision.source_revision,
        chart=revision.chart,
        changes=await _compare_with_previous(context, desired, revision),
    )
    content = revision.digests().objects
    entry = entry.model_copy(update=contents | {"content": content, "secret": None, "digest": None, "message": None})
    try:
        entry = await _store(context, entry, revision, writer.status.target)
    except (FaultError, RequestFailed) as error:
        entry = entry.model_copy(update={"message": one_line(str(error), MAX_TEXT_LENGTH)})
        outcome = outcome.with_sentences(after=f"This revision cannot be stored for a rollback: {entry.message}")
        if isinstance(error, RequestFailed):
            outcome = retry_soon(outcome)
    history = add_revision(writer.history, entry)
    ended = [old for old in surplus_revisions(component, history) if not _has_own_secret(component, old)]
    return outcome.merge(StatusChanges(history=tuple(other for other in history if other not in ended)))


async def _store(context: PassContext, entry: Revision, revision: StoredRevision, digest: str | None) -> Revision:
    """Returns the entry with the place of its revision. The default history reveals no more than the release does.

    `digest` is that of the revision in the release Secret.
    """
    component, release, _, ports = context
    is_sealed, name = revision.has_foreign_secrets, release_secret_name(component.name)
    if not _has_copies(component):
        packed = read_by_digest(release.secret, digest)
        if packed is None:
            raise FaultError(refused(f"its manifests are not in the Secret {name}"))
        is_sealed = packed.startswith(SEALED_PREFIX)
        if len(packed) <= MAX_SHARING_BYTES:
            return entry.model_copy(update={"secret": name, "digest": digest, "encrypted": is_sealed or None})
    name = next_secret_name(component)
    digest = await ports.revisions.write(component, name, revision._replace(operation=None), is_sealed=is_sealed)
    return entry.model_copy(update={"secret": name, "digest": digest, "encrypted": is_sealed or None})


async def _is_stored(context: PassContext, entry: Revision) -> bool:
    """A revision whose Secret is lost is stored again. The writer has checked those in the release Secret."""
    component, release, _, ports = context
    if not _has_own_secret(component, entry):
        return entry.secret is not None and not _has_copies(component)
    try:
        with suppress(RequestFailed):
            await ports.releases.check(component, release, entry)
    except FaultError:
        return False
    return True


def _has_copies(component: Component) -> bool:
    return component.spec is not None and component.spec.rollback is not None


def _has_own_secret(component: Component, entry: Revision) -> bool:
    return entry.secret not in (None, release_secret_name(component.name))


def _is_due(desired: Desired, last: Operation | None, outcome: Outcome) -> bool:
    """Says whether a finished installation or upgrade has just finished, or is rendered again and Ready."""
    operation = desired.operation
    was_done = last is not None and (last.revision, last.stage) == (operation.revision, OperationStage.DONE)
    return not operation.rollback and (not was_done or (outcome.state is State.READY and not desired.is_held))


async def _compare_with_previous(context: PassContext, desired: Desired, revision: StoredRevision) -> str | None:
    """Describes what has changed since the revision that was in use. Returns None if that revision cannot be read."""
    component, release, _, ports = context
    history, previous = component.status.history, None
    with suppress(RequestFailed):
        previous = await ports.releases.find(component, release, *history[-1:])
    if previous is None:
        return None
    text = describe_changes(previous, revision, {key[:2] for key in desired.objects if not key.namespace})
    follows_rollback = any(entry.revision > history[-1].revision for entry in history)
    return one_line(f"since revision {history[-1].revision}: " * follows_rollback + text, _MAX_CHANGES_LENGTH)


def describe_changes(before: StoredRevision, after: StoredRevision, cluster_scoped: Container[tuple[str, str]]) -> str:
    """Names the objects that differ, and the values if both revisions know theirs."""
    new_values = after.values or {}
    old_values = new_values if before.values is None else before.values
    old, new = before.bodies(cluster_scoped), after.bodies(cluster_scoped)
    objects = {
        "changed": [key for key in new if key in old and old[key] != new[key]],
        "added": new.keys() - old.keys(),
        "removed": old.keys() - new.keys(),
    }
    names = {"values": [name for name in {**old_values, **new_values} if old_values.get(name) != new_values.get(name)]}
    names |= {verb: [f"{key.kind}/{key.name}" for key in keys] for verb, keys in objects.items()}
    return "; ".join(f"{label}: {list_first(sorted(found))}" for label, found in names.items() if found) or "none"


async def trim_history(component: Component, result: Outcome, ports: Ports) -> Outcome:
    """Deletes the surplus revisions of the stored history. If that fails, the next pass tries again."""
    if component.spec is None:
        return result
    rollback = result.changes.operation.rollback if result.changes.operation else None
    rollback_target = rollback and find_revision(component.status.history, rollback.to)
    surplus = (
        entry for entry in surplus_revisions(component, component.status.history) if entry is not rollback_target
    )
    deleted = set()
    for entry in surplus:
        with suppress(RequestFailed):
            if entry.secret and _has_own_secret(component, entry):
                await ports.revisions.remove(component, entry.secret)
            deleted.add((entry.revision, entry.secret))
    history = component.status.history if result.changes.history is None else result.changes.history
    remaining = tuple(entry for entry in history if (entry.revision, entry.secret) not in deleted)
    has_grown = any(entry.secret and entry not in component.status.history for entry in remaining)
    if has_grown and surplus_revisions(component, remaining):
        result = result.merge(AT_ONCE)
    return result.merge(StatusChanges(history=remaining)) if deleted else result


async def delete_revisions(component: Component, release: Release, ports: Ports) -> None:
    """Deletes the Secrets of the gate and of the history. Most Components have none, and need no request."""
    if component.has_gate or component.status.gate:
        await ports.revisions.clear_gate(component)
    target = component.status.release and component.status.release.target
    is_large = len(read_part(release.secret, target or "")) > MAX_SHARING_BYTES
    has_secrets = any(_has_own_secret(component, entry) for entry in component.status.history)
    if is_large or has_secrets or _has_copies(component):
        await ports.revisions.clear_history(component)
