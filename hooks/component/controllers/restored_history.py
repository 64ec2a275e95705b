"""Rebuilds the history of a restored Component from the Secrets of its revisions.

Anybody who can write Secrets could have planted those, and the record of the release too. So a revision counts only if
the sealed index has the digest of its manifests.
"""

from collections.abc import Mapping

from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.rollback.history import add_revision, kept_revisions
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component
from hooks.component.model.resources import COMPONENT
from hooks.component.model.revisions import valid_entries
from hooks.component.model.status import OperationStage, OperationType, Revision
from hooks.component.stored.manifests import verified_content
from hooks.component.stored.release import ReleaseRecord


async def restore_history(component: Component, record: ReleaseRecord, ports: Ports) -> tuple[Revision, ...]:
    """Returns the revisions that are intact, deletes the other Secrets, and reports a loss as an Event."""
    policy = component.spec.rollback if component.spec else None
    if policy is None and not record.history:
        return ()
    secrets = await ports.history.find_secrets(component, record.uid, record.history.values())
    index = await ports.history.read_index(component, secrets.values())
    recorded = valid_entries(add_revision(index[:-1], index[-1])) if index else []
    expected = kept_revisions(_in_order_of_use(recorded, record), policy.history if policy else 1)
    history = tuple(entry for entry in expected if _is_intact(entry, secrets))
    unused = secrets.keys() - {entry.secret for entry in history}
    await run_concurrently(ports.history.remove(component, name) for name in sorted(unused))
    if loss := _describe_loss(expected, history, record):
        ports.kube.record_event(component.raw, COMPONENT.kind, True, "HistoryLost", loss)
    return history


def _in_order_of_use(entries: list[Revision], record: ReleaseRecord) -> list[Revision]:
    """A rollback changes the order without writing an index. A revision that the record lacks is the newest."""
    positions = {revision: position for position, revision in enumerate(record.history)}
    return sorted(entries, key=lambda entry: positions.get(entry.revision, len(positions)))


def _is_intact(entry: Revision, secrets: Mapping[str, Raw]) -> bool:
    """An entry that never had a Secret is kept, so that no rollback skips it."""
    return entry.secret is None or isinstance(verified_content(secrets.get(entry.secret), entry), bytes)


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
