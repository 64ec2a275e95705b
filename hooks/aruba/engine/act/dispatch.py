"""Carries out the step on the live object: at most one write to the cloud."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from types import MappingProxyType

from hooks.aruba.engine.act.adopt import adopt
from hooks.aruba.engine.act.create import create, record_intent, restore_lost_mark
from hooks.aruba.engine.act.delete import delete, delete_children, has_go_finalizer, release
from hooks.aruba.engine.act.outcome import Done, Outcome, patch
from hooks.aruba.engine.act.update import update
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import Ports
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale
from hooks.runtime.live import SchemaChanged, check_fresh

TIME_TO_WRITE = 3.0
"""Seconds that must be left in the pass before a write to the cloud may start."""

Act = Callable[[Assessment, Ports, Deadline], Awaitable[Outcome]]


async def act(step: Step, ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome | SchemaChanged:
    """Carries out the step, unless Kubernetes has another version of the object than the hook call (cases 19)."""
    if nothing_new(step, ctx) or (step is Step.RELEASE and not has_go_finalizer(ctx)):
        return Done()
    if step in _CLOUD_WRITES and (no_turn := await ports.cloud.take_turn(ctx.tenant, deadline)):
        return no_turn
    writes = step in _CLOUD_WRITES or step in _KUBERNETES_WRITES
    stale: Stale | KubeFailure | SchemaChanged | None = await check_fresh(
        ports.kube, ctx.kind.names.plural, ctx.parent, deadline, whole=writes or step is Step.DONE
    )
    if stale is None and step in _USES_REFERENCES:
        stale = await check_references(ctx, ports, deadline)
    if stale is not None:
        return stale
    if step in _CLOUD_WRITES:
        return await _write(_CLOUD_WRITES[step], ctx, ports, deadline)
    return await _KUBERNETES_WRITES[step](ctx, ports, deadline) if step in _KUBERNETES_WRITES else Done()


def nothing_new(step: Step, ctx: Assessment) -> bool:
    """Whether the reply repeats the status of an object at rest, so that it needs no live read.

    Any other reply must come from the live version. Otherwise it could overwrite our own later reply, wake the next
    pass, and so on without end (mc §3.5, cases 17).
    """
    ready = ctx.previous.condition("Ready")
    same = ready.get("status") == "True" and ready.get("observedGeneration") == ctx.parent.metadata.generation
    return step is Step.DONE and ctx.previous.phase == Phase.ACTIVE and same


async def check_references(ctx: Assessment, ports: Ports, deadline: Deadline) -> Stale | KubeFailure | None:
    """Reads the referenced objects live, because a request contains their IDs."""
    for reference in ctx.references.objects:
        if reference.raw is None:
            continue
        plural = reference.kind.names.plural
        raw = await ports.kube.get_object(plural, reference.namespace, reference.name, deadline)
        if isinstance(raw, KubeFailure):
            return raw
        if raw is None or _used_values(reference._replace(raw=raw)) != _used_values(reference):
            return Stale(f"{reference} has changed since")
    return None


def _used_values(reference: OtherObject) -> Raw:
    """Returns everything that a request takes from a referenced object."""
    ids = {name: value for name, value in reference.status.items() if name.endswith("ID")}
    return {**ids, "uid": reference.uid, "tenant": reference.spec.get("tenant"), "deleting": reference.deleting}


async def _write(write: Act, ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    if deadline.remaining(ports.clock.monotonic()) < TIME_TO_WRITE:
        return Failure(Cause.BUSY, "no time left in this pass for a request", sent=False, retry_after=1)
    try:
        return await write(ctx, ports, deadline)
    except ValueError as fault:  # an ID that cannot be part of a URL: nothing was sent
        return Failure(Cause.SEMANTIC, str(fault), sent=False)


async def _claim(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    return await patch(ctx, ports, deadline, ctx.claim.annotations, ctx.claim.labels)


_USES_REFERENCES = frozenset({Step.CREATE, Step.UPDATE, Step.ADOPT})
_CLOUD_WRITES = MappingProxyType({Step.CREATE: create, Step.UPDATE: update, Step.DELETE: delete})
_KUBERNETES_WRITES = MappingProxyType(
    {
        Step.CLAIM: _claim,
        Step.RECORD_INTENT: record_intent,
        Step.RESTORE_MARK: restore_lost_mark,
        Step.ADOPT: adopt,
        Step.DELETE_CHILDREN: delete_children,
        Step.RELEASE: release,
    }
)
