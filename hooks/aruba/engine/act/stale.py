"""Checks that the hook call shows what Kubernetes has now, as far as the step depends on it.

The call comes from a cache, and may even be forged. Before any write, everything that decides it is read live.
"""

from __future__ import annotations

from collections.abc import Mapping

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.engine.read.policies import namespace_annotations
from hooks.aruba.model.phases import GROUP, Phase
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale
from hooks.runtime.live import SchemaChanged, check_fresh
from hooks.runtime.ports import KubePort

Doubt = Stale | KubeFailure | SchemaChanged | None


async def before_reply(step: Step, ctx: Assessment, kube: KubePort, deadline: Deadline) -> Doubt:
    """Checks a call whose step only reports.

    A reply to an old status could overwrite our own later reply, wake the next pass, and so on without end (mc §3.5).
    That an edit needs no request must hold for the live spec, which may have a newer schema.
    """
    trusted = (ctx.shows_last_reply and not (ctx.edited and step is Step.DONE)) or at_rest(step, ctx)
    if trusted and not ctx.keeps_changing:
        return None
    return await check_fresh(kube, ctx.kind.names.plural, ctx.parent, deadline, whole=step is Step.DONE)


def at_rest(step: Step, ctx: Assessment) -> bool:
    """Whether the object is Ready and stays so."""
    ready = ctx.previous.condition("Ready")
    same = ready.get("status") == "True" and ready.get("observedGeneration") == ctx.parent.metadata.generation
    return step is Step.DONE and ctx.previous.phase == Phase.ACTIVE and same


async def before_write(step: Step, ctx: Assessment, kube: KubePort, deadline: Deadline) -> Doubt:
    """Checks a call whose step writes. The object itself comes last, so that this read is the most recent."""
    checks = [_check_reference(reference, kube, deadline) for reference in _references_in_use(step, ctx)]
    if _follows_policies(step, ctx):
        checks += [_check_namespace(name, used, kube, deadline) for name, used in ctx.namespaces_used]
    for doubt in await kube.together(checks):
        if doubt is not None:
            return doubt
    if step is Step.CLAIM or (step is Step.RECORD_INTENT and ctx.needs_intent):
        return None  # their patch compares the object: see `patch_if_fresh`
    return await check_fresh(kube, ctx.kind.names.plural, ctx.parent, deadline, whole=True)


async def before_output(ctx: Assessment, kube: KubePort, deadline: Deadline) -> Doubt:
    """Checks a call before anything confidential is read, or a Secret written. Any status may give a value."""
    checks = [_check_namespace(name, used, kube, deadline) for name, used in ctx.namespaces_used]
    used = ctx.kind.output.references if ctx.kind.output else ()
    checks += [_check_whole(other, kube, deadline) for other in ctx.references.objects if other.field in used]
    for doubt in await kube.together(checks):
        if doubt is not None:
            return doubt
    return await check_fresh(kube, ctx.kind.names.plural, ctx.parent, deadline, whole=True)


async def _check_whole(other: OtherObject, kube: KubePort, deadline: Deadline) -> Doubt:
    raw = await kube.get_shared(other.kind.names.plural, other.namespace, other.name, deadline)
    if isinstance(raw, KubeFailure):
        return raw
    live = OtherObject(other.kind, other.namespace, other.name, raw)
    same = (live.uid, live.spec, live.status) == (other.uid, other.spec, other.status)
    return None if same else Stale(f"{other} has changed since")


def _follows_policies(step: Step, ctx: Assessment) -> bool:
    """Whether the step changes the cloud, or which resource the object has. A deletion has read its policies live."""
    forgets_resource = step is Step.RECORD_INTENT and bool(ctx.previous.resource_id)
    return ctx.goal is Goal.KEEP and (step in (Step.CREATE, Step.UPDATE, Step.RETIRE, Step.ADOPT) or forgets_resource)


def _references_in_use(step: Step, ctx: Assessment) -> list[OtherObject]:
    """Returns the referenced objects whose IDs or tenant the request contains."""
    existing = [reference for reference in ctx.references.objects if reference.raw is not None]
    if step is Step.UPDATE:
        in_path = [ctx.kind.parent_field(name).name for name in ctx.kind.collection.placeholders]
        return [reference for reference in existing if reference.field in (*in_path, *ctx.diff.changes[0].fields)]
    return existing if step in (Step.CREATE, Step.ADOPT) else []


async def _check_reference(reference: OtherObject, kube: KubePort, deadline: Deadline) -> Doubt:
    raw = await kube.get_shared(reference.kind.names.plural, reference.namespace, reference.name, deadline)
    if isinstance(raw, KubeFailure):
        return raw
    live = OtherObject(reference.kind, reference.namespace, reference.name, raw)
    same = raw is not None and _used_values(live) == _used_values(reference)
    return None if same else Stale(f"{reference} has changed since")


def _used_values(reference: OtherObject) -> Raw:
    """Returns everything that a request takes from a referenced object."""
    ids = {name: value for name, value in reference.status.items() if name.endswith("ID")}
    inherited = {name: reference.spec.get(name) for name in ("tenant", "projectReference")}
    return {**ids, **inherited, "uid": reference.uid, "deleting": reference.deleting}


async def _check_namespace(name: str, used: Mapping[str, object] | None, kube: KubePort, deadline: Deadline) -> Doubt:
    raw = await kube.get_namespace(name, deadline)
    if isinstance(raw, KubeFailure):
        return raw
    return None if same_policies(raw, used) else Stale(f"the Namespace {name} has changed since")


def same_policies(one: Mapping[str, object] | None, other: Mapping[str, object] | None) -> bool:
    """Whether two readings of a Namespace lead to the same decisions."""
    return _policies(one) == _policies(other)


def _policies(namespace: Mapping[str, object] | None) -> dict[str, str]:
    return {key: value for key, value in namespace_annotations(namespace).items() if key.startswith(f"{GROUP}/")}
