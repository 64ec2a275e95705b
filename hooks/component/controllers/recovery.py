"""Stores what the lost reply of an earlier pass would have said, if that pass has begun an operation."""

from hooks.common.advice import Message
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.report.outcome import RESTARTING, Attempt, Outcome, StatusChanges
from hooks.component.model.component import Component
from hooks.component.model.status import Phase
from hooks.component.stored.release import read_items

_MESSAGE = Message("Recording the release that an interrupted reconciliation has begun")
_UNWRITTEN = {"phase": Phase.SCHEDULED_FOR_APPLICATION, "digest": ""}


async def recover_status(component: Component, release: Release, ports: Ports) -> Outcome | None:
    """Returns None if the status is up to date. The next pass finds out which of the objects were written."""
    record, status = release.record, component.status
    if record is None or record.begun is None or record.uid != component.uid:
        return None
    begun, last = record.begun, status.operation
    number = begun.operation.revision
    is_lost = number >= (status.revision or 0) and (last is None or number > last.revision)
    if not is_lost or not await ports.releases.is_signed(component, release):
        return None
    known = {item.key for item in status.inventory}
    new = (item.model_copy(update=_UNWRITTEN) for item in read_items(release.secret) if item.key not in known)
    time = begun.operation.startedAt or ports.clock.now()
    changes = StatusChanges(
        inventory=(*status.inventory, *new),
        operation=begun.operation,
        release=record.release,
        attempt=Attempt(begun.operation.processingDigest or "", begun.source, time),
        location=begun.location,
        fingerprint=record.fingerprint,
    )
    return RESTARTING._replace(message=_MESSAGE, changes=changes)
