"""Stores what the lost reply of an earlier pass would have said, if that pass has begun an operation."""

from contextlib import suppress

from hooks.common.advice import Message
from hooks.common.kube_types.results import RequestRefused
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.slots import run_in_cluster
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.observe.kinds import read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.report.outcome import RESTARTING, Attempt, Outcome, StatusChanges
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.owners import is_owned_by
from hooks.component.model.status import Item, Phase
from hooks.component.stored.release import SIGNATURE_KEY, read_items, read_part

_RECORDING = RESTARTING._replace(message=Message("Recording the release that an interrupted reconciliation has begun"))
_UNWRITTEN = {"phase": Phase.SCHEDULED_FOR_APPLICATION, "digest": ""}


async def recover_status(component: Component, release: Release, ports: Ports) -> Outcome | None:
    """Returns None if the status is up to date. The next pass finds out which of the objects were written."""
    record, status = release.record, component.status
    if record is None or record.begun is None or record.uid != component.uid:
        return None
    begun, last, stored = record.begun, status.operation, status.revision or 0
    number = begun.operation.revision
    is_lost = number >= stored and (last is None or number > last.revision)
    if not is_lost or not read_part(release.secret, SIGNATURE_KEY):  # a pass that cannot sign writes no object
        return None
    known = {item.key for item in status.inventory}
    wanted = (item for item in read_items(release.secret) if item.phase is not Phase.SCHEDULED_FOR_DELETION)
    new = [item.model_copy(update=_UNWRITTEN) for item in wanted if item.key not in known]
    if not await ports.releases.is_signed(component, release):
        if number > stored + 1:  # no pass of ours has written this
            return None
        with suppress(FaultError, RequestRefused):  # a planted record must not block the Component
            target = await ports.steps.resolve_cluster(component)
            return await run_in_cluster(_record_owned(component, new, number, target, ports), component, target, ports)
        return None
    time = begun.operation.startedAt or ports.clock.now()
    changes = StatusChanges(
        inventory=(*status.inventory, *new),
        operation=begun.operation,
        release=record.release,
        attempt=Attempt(begun.operation.processingDigest or "", begun.source, time),
        location=begun.location,
        fingerprint=record.fingerprint,
    )
    return _RECORDING.merge(changes)


async def _record_owned(
    component: Component, items: list[Item], number: int, target: TargetCluster, ports: Ports
) -> Outcome:
    """Without the right key, a record only says where to look. Its number is skipped, and its data needs an answer."""
    owner, resources = await read_owner_and_kinds(component, target.client, ports.kube)
    live = await read_live_objects(items, {}, owner, resources, target.client)
    owned = (item for item in items if item.key in live and is_owned_by(live[item.key], owner))
    inventory = (*component.status.inventory, *(item.model_copy(update={"vanished": True}) for item in owned))
    return _RECORDING.merge(StatusChanges(inventory, location=target.location, fields={"revision": number + 1}))
