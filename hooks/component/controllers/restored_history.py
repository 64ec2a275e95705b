"""Rebuilds the history of a restored Component from the signed record of its release."""

from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.conversion import read_history_names, read_index
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.rollback.history import kept_revisions
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component, history_size
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import OperationStage, OperationType, Revision
from hooks.component.stored.release import ReleaseRecord, release_secret_name
from hooks.component.stored.revision import find_revision_key


async def restore_history(
    component: Component, release: Release, ports: Ports, *, is_signed: bool
) -> tuple[Revision, ...]:
    """Returns the revisions that are intact, deletes the other Secrets, and reports a loss as an Event.

    An entry that never had a Secret is kept, so that no rollback skips it.
    """
    record = release.record
    assert record is not None, "`needs_restore` has checked that"
    names = [*(entry.secret or "" for entry in record.revisions), *read_history_names(release.secret).values()]
    if not names and not (component.spec and component.spec.rollback):
        return ()
    secrets = await ports.revisions.find_secrets(component, record.uid, filter(None, names))
    recorded = list(record.revisions)
    if not is_signed:
        recorded = await read_index(component, secrets.values(), release.secret, ports.releases.key)
    expected = kept_revisions(recorded, history_size(component.raw) or 1)
    holders = secrets | {release_secret_name(component.name): release.secret}
    history = tuple(
        entry
        for entry in expected
        if entry.secret is None or find_revision_key(holders.get(entry.secret), entry.digest)
    )
    unused = secrets.keys() - {entry.secret for entry in history}
    await run_concurrently(ports.revisions.remove(component, name) for name in sorted(unused))
    if loss := _describe_loss(expected, history, record):
        ports.kube.record_event(component.raw, COMPONENT.kind, True, "HistoryLost", loss)
    return history


def _describe_loss(expected: list[Revision], history: tuple[Revision, ...], record: ReleaseRecord) -> str:
    if lost := [str(entry.revision) for entry in expected if entry not in history]:
        return f"These revisions were not restored, because their Secrets are missing or changed: {', '.join(lost)}"
    last = record.operation
    was_ready = last.type is not OperationType.INSTALL or last.stage is OperationStage.DONE
    if history or not was_ready:
        return ""
    return (
        "The history was not restored, so no rollback to an earlier revision is possible. The backup lacks the Secrets "
        "component-history-* or the operator's key, or those Secrets cannot be verified"
    )
