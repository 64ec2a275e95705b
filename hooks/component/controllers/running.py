"""Rolls out the running revision from its Secret, while the source has a release that waits or cannot start."""

from functools import partial

from hooks.component.controllers.desired.damaged_text import was_applied
from hooks.component.controllers.desired.revision import Desired, validate_revision
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.release import roll_out, roll_out_with_takers
from hooks.component.controllers.rollback.remediation import remediate
from hooks.component.controllers.rollback.roll_back import apply_rollback
from hooks.component.controllers.stores.releases import point_at
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.decide.rollback.history import with_recovery_noted
from hooks.component.engine.report.outcome import Outcome, StatusChanges
from hooks.component.engine.report.repairs import with_running_outcome
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, missing
from hooks.component.model.keys import entry_of
from hooks.component.model.kinds import RUN_KINDS, SECRET
from hooks.component.model.names import ROLLBACK
from hooks.component.model.revisions import find_revision
from hooks.component.model.status import Operation, OperationStage, Phase, StoredRelease
from hooks.component.sources.source import FetchedSource
from hooks.component.stored.release import release_secret_name
from hooks.component.stored.revision import StoredRevision


async def read_running(context: PassContext) -> StoredRevision | None:
    """Returns the revision of the last operation, or None if it is not stored. A gate has a copy of it."""
    component, release, _, ports = context
    find = partial(ports.releases.find, component, release)
    operation, stored = last_operation(component.status), component.status.release or StoredRelease()
    if operation is None:
        return None
    if operation.rollback:
        return await find(find_revision(component.status.history, operation.rollback.to))
    target = point_at(component, stored.target)
    passed = component.gate.passed
    copy = passed if passed and passed.revision == operation.revision else None
    if stored.revision == operation.revision:
        return await find(target, copy)
    # A converted status does not say to which operation its manifests belong, and they have no Helm hooks.
    is_converted = stored.revision is None and not stored.problem and operation.stage is OperationStage.DONE
    return await find(copy, target if is_converted else None)


async def roll_out_stored(
    context: PassContext, operation: Operation, revision: StoredRevision, source: FetchedSource, *, is_rotated: bool
) -> Outcome:
    """Finishes, repairs and prunes. Other Components that may take the dropped objects have read `source`."""
    desired = await _validate(context, operation, revision)
    outcome = await roll_out_with_takers(context, desired._replace(is_rotated=is_rotated), source)
    return await remediate(context, outcome)


async def continue_rollback(context: PassContext, operation: Operation) -> Outcome:
    """The rollback has been undone or superseded, and lasts only until the next release begins."""
    outcome = await apply_rollback(context, with_recovery_noted(operation, context.component), None)
    handled = StatusChanges(handled_rollback=context.component.annotations.get(ROLLBACK, ""))
    return outcome.without_advice(remedies.UNDO_ROLLBACK, remedies.RETRY_UPGRADE).merge(handled)


async def repair_running(context: PassContext, blocked: Outcome) -> Outcome:
    """Rolls out the running revision without pruning. `blocked` says why the wanted release cannot start.

    It leaves alone the objects that only one of the two has, because other Components may be handing them over.
    No finished Job runs again, because somebody may have deleted it to make room for its successor.
    """
    component = context.component
    operation, inventory = last_operation(component.status), component.status.inventory
    if operation is None or is_dropped(component.raw) or context.ports.client.is_preview:
        return blocked
    if operation.rollback:
        return with_running_outcome(blocked, await continue_rollback(context, operation), component)
    if (revision := await read_running(context)) is None:
        return blocked.with_sentences(after=describe_unstored(component) if inventory else "")

    desired = await _validate(context, operation, revision)
    pending = blocked.changes.pending_change or component.status.pendingChange
    offered = pending.dropped if pending else ()
    finished = {item.key for item in inventory if item.key[:2] in RUN_KINDS and item.phase is Phase.READY}
    objects = {key: obj for key, obj in desired.objects.items() if not (key in finished or entry_of(key) in offered)}
    repaired = component.with_inventory(tuple(item for item in inventory if item.key in objects))
    left_alone = [item for item in inventory if item.key not in objects]
    outcome = await roll_out(context._replace(component=repaired), desired._replace(objects=objects))
    if outcome.changes.inventory is not None:
        outcome = outcome.merge(StatusChanges(inventory=(*outcome.changes.inventory, *left_alone)))
    outcome = with_running_outcome(blocked, outcome, component)
    has_received = any(item.received and item.is_unwritten for item in left_alone)  # a rollback would prune those
    return outcome if has_received else await remediate(context, outcome)


async def _validate(context: PassContext, operation: Operation, revision: StoredRevision) -> Desired:
    """A Secret that the chart looks up keeps a password that was changed by hand, as it does in a render."""
    component, release = context.component, context.release
    _check_adoptions(context)
    desired = await validate_revision(component, operation, revision, release.private, context.target)
    objects = dict(desired.objects)
    if release.record is None or release.record.looks_up_secrets is not False:
        for item in component.status.inventory:
            if item.key[:2] == SECRET and item.key in objects and was_applied(objects[item.key], item):
                objects[item.key] = objects[item.key]._replace(create_only=True)
    return desired._replace(objects=objects, is_held=True)


def _check_adoptions(context: PassContext) -> None:
    """Only a render can say whether an object that is being taken over keeps its passwords (`desired.passwords`)."""
    release = context.release
    holders = {(place.kind, place.name) for call in release.private.calls.values() for place in call.places}
    for item in context.component.status.inventory:
        may_have_values = release.record is None or (item.kind, item.name) in holders
        if item.is_needed and item.is_unwritten and (item.adopted or item.received) and may_have_values:
            raise FaultError(missing(f"{item.key} may have passwords, so it is taken over only with the next release"))


def describe_unstored(component: Component) -> str:
    if component.status.release and component.status.release.problem:
        return component.status.release.problem
    cause = f"the Secret {release_secret_name(component.name)} has no usable manifests of it"
    return f"The running version is not repaired, because {cause}"
