"""Creates the missing objects of the last finished revision while an operation has stopped before its objects.

The operation may have changed something already, such as a database's schema. So nothing that exists is changed or
pruned, and no Job runs again.
"""

from hooks.component.controllers.desired.revision import Desired, validate_revision
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.applying.jobs import PURGE_PHASES
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.report.outcome import Outcome, retry_soon
from hooks.component.model.kinds import RUN_KINDS
from hooks.component.model.messages import join_messages
from hooks.component.model.status import HookResult, Item, OperationStage, Phase, State


def is_stalled(outcome: Outcome) -> bool:
    """Says whether a pre hook has failed, or the first write was refused. A running hook may delete objects."""
    operation = outcome.changes.operation
    if operation is None or outcome.state is not State.ERROR:
        return False
    runs = [
        item.hook for item in outcome.changes.hooks or () if item.hook and item.hook.operation == operation.revision
    ]
    has_failed = any(run.result is HookResult.FAILED for run in runs)
    if not has_failed and any(run.id and run.result is None for run in runs):
        return False
    is_refused = operation.nothingWritten and not outcome.progress.waits_for_objects
    return operation.stage is OperationStage.PRE_HOOKS or is_refused


async def create_missing(context: PassContext, desired: Desired, stalled: Outcome, rollout: Rollout) -> Outcome:
    """An object that the operation has not written yet gets the manifest of the last finished one."""
    component, release, target, ports = context
    records = [item for item in stalled.inventory_of(component) if _was_running(item) and item.key in desired.objects]
    if not records or is_dropped(component.raw) or ports.client.is_preview:
        return stalled
    existing = await rollout.find_existing(component, {item.key: desired.objects[item.key] for item in records})
    missing = [item for item in records if item.key not in existing.live]
    if not missing:
        return stalled
    operation, earlier = desired.operation.with_stage(OperationStage.DONE), {}
    if finished := await ports.releases.read_finished(component, release):
        earlier = (await validate_revision(component, operation, finished, release.private, target)).objects
    objects = {}
    for item in missing:
        manifests = earlier if item.phase is Phase.SCHEDULED_FOR_APPLICATION else desired.objects
        if item.key in manifests:
            objects[item.key] = manifests[item.key]._replace(create_only=True)
    only_missing = component.with_inventory(tuple(item for item in missing if item.key in objects))
    plan = await rollout.apply_waves(only_missing.with_operation(operation), objects)
    if plan.faults:
        return stalled.with_sentences(
            after=f"The repair of the running version fails: {join_messages(plan.faults).cause}"
        )
    return retry_soon(stalled) if plan.waits else stalled  # a later wave may be missing too


def _was_running(item: Item) -> bool:
    """An object that the upgrade has dropped does not count, because no pass may create it again (inventory §4.1)."""
    was_written = item.lastAppliedAt is not None and item.phase not in PURGE_PHASES
    return item.is_needed and was_written and item.key[:2] not in RUN_KINDS
