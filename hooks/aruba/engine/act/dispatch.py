"""Carries out the step on the live object: at most one write to the cloud."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from types import MappingProxyType

from hooks.aruba.engine.act.adopt import adopt
from hooks.aruba.engine.act.create import create, record_intent, restore_lost_mark
from hooks.aruba.engine.act.delete import already_released, delete, delete_children, has_go_finalizer, orphan, release
from hooks.aruba.engine.act.hand_over import hand_over
from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.act.retire import retire
from hooks.aruba.engine.act.stale import before_reply, before_write
from hooks.aruba.engine.act.update import update
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.paths import InvalidPath
from hooks.aruba.model.ports import Ports
from hooks.meta.deadline import Deadline
from hooks.runtime.live import SchemaChanged, patch_if_fresh

TIME_TO_WRITE = 3.0
"""Seconds that must be left in the pass before a write to the cloud may start."""

Act = Callable[[Assessment, Ports, Deadline], Awaitable[Outcome]]


async def act(step: Step, ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome | SchemaChanged:
    """Carries out the step, unless Kubernetes has another version of the object than the hook call."""
    if step is Step.RELEASE and not has_go_finalizer(ctx):
        doubt = await before_reply(step, ctx, ports.kube, deadline) if already_released(ctx) else None
        return doubt or Done()
    if step not in _CLOUD_WRITES and not _writes_to_kubernetes(step, ctx):
        return await before_reply(step, ctx, ports.kube, deadline) or Done()
    if step in _CLOUD_WRITES and (no_turn := await ports.cloud.take_turn(ctx.tenant, deadline)):
        return no_turn
    doubt = await before_write(step, ctx, ports.kube, deadline)
    if doubt is not None:
        return doubt
    if step in _CLOUD_WRITES:
        return await _write(_CLOUD_WRITES[step], ctx, ports, deadline)
    return await _KUBERNETES_WRITES[step](ctx, ports, deadline)


def _writes_to_kubernetes(step: Step, ctx: Assessment) -> bool:
    only_waits = step is Step.DELETE_CHILDREN and ctx.goal is Goal.DELETE and not ctx.dependents.next_children()
    return step in _KUBERNETES_WRITES and not only_waits


async def _write(write: Act, ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    if deadline.remaining(ports.clock.monotonic()) < TIME_TO_WRITE:
        return Failure(Cause.BUSY, "no time left in this pass for a request", sent=False, retry_after=1)
    try:
        return await write(ctx, ports, deadline)
    except InvalidPath as fault:
        return Failure(Cause.SEMANTIC, str(fault), sent=False)


async def _claim(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome | SchemaChanged:
    return await patch_if_fresh(ports.kube, ctx.kind.names.plural, ctx.parent, deadline, *ctx.claim)


_CLOUD_WRITES = MappingProxyType({Step.CREATE: create, Step.UPDATE: update, Step.RETIRE: retire, Step.DELETE: delete})
_KUBERNETES_WRITES = MappingProxyType(
    {
        Step.CLAIM: _claim,
        Step.RECORD_INTENT: record_intent,
        Step.RESTORE_MARK: restore_lost_mark,
        Step.ADOPT: adopt,
        Step.DELETE_CHILDREN: delete_children,
        Step.ORPHAN: orphan,
        Step.HAND_OVER: hand_over,
        Step.RELEASE: release,
    }
)
