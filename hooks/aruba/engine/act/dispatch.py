"""Dispatches the decided step to the function that carries it out."""

from collections.abc import Awaitable, Callable
from types import MappingProxyType

from hooks.aruba.engine.act.adopt import adopt
from hooks.aruba.engine.act.create import create, record_intent, restore_lost_mark
from hooks.aruba.engine.act.delete import (
    delete,
    delete_children,
    has_go_finalizer,
    only_other_finalizers,
    release,
    set_orphan_policy,
)
from hooks.aruba.engine.act.delete_leftovers import delete_leftovers
from hooks.aruba.engine.act.delete_replaced import delete_replaced
from hooks.aruba.engine.act.hand_over import hand_back, hand_over
from hooks.aruba.engine.act.outcome import Done, Result
from hooks.aruba.engine.act.resize import end_resize, resize
from hooks.aruba.engine.act.stale_calls import check_before_reply, check_before_write
from hooks.aruba.engine.act.update import update
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.paths import InvalidPath
from hooks.aruba.model.ports import Ports
from hooks.common.deadline import time_left
from hooks.common.reconcile.fencing import SchemaChanged, patch_if_fresh

MIN_TIME_TO_WRITE = 3.0
"""Seconds that must be left in the pass before a write to the cloud may start."""

StepHandler = Callable[[Assessment, Ports], Awaitable[Result]]


async def act(step: Step, assessment: Assessment, ports: Ports) -> Result | SchemaChanged:
    """Carries out the step, unless the webhook call is stale."""
    if step is Step.RELEASE and not (has_go_finalizer(assessment) or only_other_finalizers(assessment)):
        return Done()
    if step not in _CLOUD_WRITES and not _writes_to_kubernetes(step, assessment):
        return await check_before_reply(step, assessment, ports.kube) or Done()
    if step in _CLOUD_WRITES and (throttled := await ports.cloud.admit_write(assessment.tenant)):
        return throttled
    stale = await check_before_write(step, assessment, ports.kube)
    if stale is not None:
        return stale
    if step in _CLOUD_WRITES:
        return await _write_to_cloud(_CLOUD_WRITES[step], assessment, ports)
    return await _KUBERNETES_WRITES[step](assessment, ports)


def _writes_to_kubernetes(step: Step, assessment: Assessment) -> bool:
    if step is Step.RELEASE:
        return has_go_finalizer(assessment)
    deletes_children = step is Step.DELETE_CHILDREN and assessment.goal is Goal.DELETE
    only_waits = deletes_children and not assessment.dependents.need_writes()
    return step in _KUBERNETES_WRITES and not only_waits


async def _write_to_cloud(write: StepHandler, assessment: Assessment, ports: Ports) -> Result:
    if time_left(ports.clock) < MIN_TIME_TO_WRITE:
        return Failure(Cause.BUSY, "no time left in this pass for a request", sent=False, retry_after=1)
    try:
        return await write(assessment, ports)
    except InvalidPath as error:
        return Failure(Cause.SEMANTIC, str(error), sent=False)


async def _patch_ownership(assessment: Assessment, ports: Ports) -> Result | SchemaChanged:
    plural = assessment.kind.names.plural
    return await patch_if_fresh(ports.kube, plural, assessment.parent, *assessment.metadata_patch)


_CLOUD_WRITES = MappingProxyType(
    {
        Step.CREATE: create,
        Step.UPDATE: update,
        Step.DELETE_REPLACED: delete_replaced,
        Step.DELETE: delete,
        Step.DELETE_LEFTOVERS: delete_leftovers,
        Step.RESIZE: resize,
    }
)
_KUBERNETES_WRITES = MappingProxyType(
    {
        Step.CLAIM: _patch_ownership,
        Step.RECORD_INTENT: record_intent,
        Step.RESTORE_MARK: restore_lost_mark,
        Step.ADOPT: adopt,
        Step.END_RESIZE: end_resize,
        Step.DELETE_CHILDREN: delete_children,
        Step.ORPHAN: set_orphan_policy,
        Step.HAND_OVER: hand_over,
        Step.HAND_BACK: hand_back,
        Step.RELEASE: release,
    }
)
