"""Deletes the children, then the resource, then the finalizer (protocol §9)."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from functools import partial

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.outcome import Done, Outcome, patch, patch_other
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.destruction import objections
from hooks.aruba.engine.observe.names import still_the_same
from hooks.aruba.engine.observe.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import state_of
from hooks.aruba.engine.observe.other_policies import was_found
from hooks.aruba.engine.observe.preflight import blocked_by
from hooks.aruba.engine.observe.resource_owner import claimed_by_other
from hooks.aruba.engine.observe.unmanaged import find_unmanaged
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.model.annotations import DELETE_POLICY, CreateMark, go_finalizer
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.contract.controller import our_finalizer
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure, Patched, Stale
from hooks.meta.text import some_of
from hooks.runtime.ports import KubePort

REFUSALS = frozenset({Cause.NOT_READY, Cause.SEMANTIC, Cause.CONFLICT})
KEEP = f"Or set {DELETE_POLICY}: orphan on this object, which keeps its resource"
AT_ONCE = 10
"""Children that one pass writes side by side."""
TIME_TO_REPORT = 5.0


async def delete_children(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Deletes in Kubernetes the children that no remaining sibling uses, as many as the time of the pass allows.

    `delete-policy: orphan` is copied to all children before the first one is deleted.
    """
    assert ctx.deletion_facts is not None, "decide deletes only what `objections` has cleared"
    orphans = ctx.goal is Goal.ORPHAN and ctx.policies.deletion == "orphan"
    unmarked = [child for child in ctx.dependents.children if orphans and child.annotation(DELETE_POLICY) != "orphan"]
    found = [one for one in ctx.dependents.children if was_found(one) and not one.annotation(DELETE_POLICY)]
    for write, children in (
        (partial(_set_policy, "orphan"), unmarked),
        (partial(_set_policy, "delete"), found if ctx.goal is Goal.DELETE else []),
        (_delete_child, ctx.dependents.next_children()),
    ):
        for start in range(0, len(children), AT_ONCE):
            if start and deadline.remaining(ports.clock.monotonic()) < TIME_TO_REPORT:
                return Done()  # the changes of the children start the next pass
            some = children[start : start + AT_ONCE]
            for failure in await ports.kube.together(write(child, ports.kube, deadline) for child in some):
                if failure is not None:
                    return failure
    return Done()


async def _delete_child(child: OtherObject, kube: KubePort, deadline: Deadline) -> Stale | KubeFailure | None:
    outcome = await kube.delete(child.kind.names.plural, child.namespace, child.name, child.uid, deadline)
    return outcome if isinstance(outcome, KubeFailure) else None


async def _set_policy(
    policy: str, child: OtherObject, kube: KubePort, deadline: Deadline
) -> Stale | KubeFailure | None:
    return await patch_other(child, {DELETE_POLICY: policy}, {}, kube, deadline)


async def delete(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Sends the DELETE, unless another object has the resource or another resource still needs it."""
    assert ctx.observation.live is not None, "decide deletes only a resource that was seen"
    if ctx.observation.live.unremovable:
        return _with_its_owner(ctx)
    blocked: Outcome | None = await claimed_by_other(ctx, ctx.observation.live, ports.kube, deadline)
    blocked = blocked or await blocked_by(ctx, ctx.resource_path, ports, deadline)
    blocked = blocked or await _last_objection(ctx, ports, deadline)
    blocked = blocked or await still_the_same(ctx, ctx.observation.live, ports, deadline)
    if blocked is not None:
        return blocked
    response = await ports.cloud.write(
        ctx.tenant, requests.delete_request(ctx.kind, ctx.resource_path, ctx.references.spec), deadline
    )
    if not isinstance(response, Failure):
        return Done(response)
    if response.cause is Cause.GONE and ctx.mark is CreateMark.RECENT:
        return response._replace(cause=Cause.NOT_READY, sent=False)  # a new resource is not known everywhere yet
    if response.cause is Cause.GONE:
        return await _check_404(ctx, ports, deadline)
    if response.cause not in REFUSALS:
        return response
    settled = await _check_refusal(ctx, ports, deadline) or await _give_up_default(response, ctx, ports, deadline)
    return settled or await _explain_refusal(response, ctx, ports, deadline)


async def _last_objection(ctx: Assessment, ports: Ports, deadline: Deadline) -> Failure | None:
    """Decides once more before the DELETE, with what the resource contains now that its children are gone."""
    facts = ctx.deletion_facts
    assert facts is not None, "decide deletes only what `objections` has cleared"
    if ctx.kind.holds_data:
        itself = ctx.itself
        itself.id = ctx.resource_path.rpartition("/")[2]  # the status may not have it yet
        unmanaged = await find_unmanaged(ctx, [itself], ports.clock.now(), ports.cloud, deadline)
        facts = facts._replace(unmanaged=unmanaged)
    for text, _, reason, _, failure in objections(ctx, facts):
        held = Failure(Cause.HELD, text, title="In the way", detail=text, reason=reason)
        return (failure or held)._replace(text=text, sent=False)
    return None


async def orphan(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Writes the policy of the owner on the object, as the owner's own deletion would. It so outlasts the owner."""
    patched = await patch(ctx, ports, deadline, {DELETE_POLICY: "orphan"})
    return Done() if isinstance(patched, Patched) else patched


def _owner_object(ctx: Assessment) -> OtherObject | None:
    """Returns the object of the resource around this one."""
    return next((owner.object for owner in ctx.ancestors[-1:] if owner.object.raw is not None), None)


def _with_its_owner(ctx: Assessment) -> Outcome:
    """A preset that the cloud never deletes alone counts as gone as soon as its owner is being deleted."""
    around = _owner_object(ctx)
    if around is None or around.deleting:
        return Done(gone=True)
    owner = ctx.kind.owner.to.kind if ctx.kind.owner and ctx.kind.owner.to else "owner"
    text = f"the cloud deletes this preset only together with its {owner}. {KEEP}"
    return Failure(Cause.SEMANTIC, text, title="Preset", detail=text, sent=False)


async def _give_up_default(refusal: Failure, ctx: Assessment, ports: Ports, deadline: Deadline) -> Failure | None:
    """The cloud keeps a default VPC, subnet or group (api §9.3). Without the flag, the next DELETE can succeed.

    Only if what is around it goes too: a project that stays is not left without its default.
    """
    put = next((one for one in ctx.kind.changes if isinstance(one, Put) and "default" in one.body), None)
    if put is None or ctx.kind.owner is None or "default" not in refusal.text.lower():
        return None
    advised = refusal._replace(text=f"{refusal.text}. Make another one the default. {KEEP}")
    owner = _owner_object(ctx)  # without an object, its resource may well stay
    if owner is None or not owner.deleting:
        return advised
    path, _, resource_id = ctx.resource_path.rpartition("/")
    seen = await ports.cloud.get_resource(ctx.tenant, path, resource_id, ports.clock.now(), deadline, proof=True)
    if isinstance(seen, Failure) or seen.live is None or seen.live.get("default") is not True:
        return None
    call = requests.flag_request(ctx.kind, ctx.resource_path, put, seen.live, "default", value=False)
    if isinstance(await ports.cloud.write(ctx.tenant, call, deadline), Failure):
        return advised
    return refusal._replace(cause=Cause.NOT_READY, text=f"it was the default {ctx.kind}, and is not any more")


async def _check_404(ctx: Assessment, ports: Ports, deadline: Deadline) -> Done | Failure:
    """Treats a 404 as an accepted DELETE if the project answers. Later lookups must confirm that the resource is gone,
    because a new resource may not be visible everywhere yet.
    """
    resource_id = ctx.resource_path.rpartition("/")[2]
    doubt = await confirm_not_found(ctx, ports.cloud, resource_id, _next_moment(ports), deadline, sent=True)
    return Done() if doubt is None else doubt._replace(sent=False)


def _next_moment(ports: Ports) -> datetime:
    """A reading since then began after the DELETE, also if the clock has not moved."""
    return ports.clock.now() + timedelta(milliseconds=1)


async def _check_refusal(ctx: Assessment, ports: Ports, deadline: Deadline) -> Done | Failure | None:
    """Checks with a GET whether the resource is gone anyway: the API also refuses a second DELETE."""
    path, _, resource_id = ctx.resource_path.rpartition("/")
    seen = await ports.cloud.get_resource(ctx.tenant, path, resource_id, ports.clock.now(), deadline, proof=True)
    if isinstance(seen, Failure):
        return None
    if seen.live is None:
        doubt = await confirm_not_found(ctx, ports.cloud, resource_id, _next_moment(ports), deadline, sent=True)
        return Done(gone=True) if doubt is None else doubt._replace(sent=False)
    return Done() if state_of(ctx, seen.live) in (StateClass.DELETING, StateClass.GONE) else None


async def _explain_refusal(refusal: Failure, ctx: Assessment, ports: Ports, deadline: Deadline) -> Failure:
    """Adds the names of contained resources that no object manages, which only a person can delete."""
    inside = [row async for row in _contents(ctx, ports, deadline)]
    if not inside:
        return refusal
    named = [f"{row.meta('category.typology.name') or 'resource'} {row.name!r} ({row.id})" for row in inside]
    way_out = "Delete these resources in the cloud, because no Kubernetes object manages them"
    text = f"{refusal.text}. {way_out}: {some_of(named)}. {KEEP} with them"
    return refusal._replace(cause=Cause.SEMANTIC, text=text)


async def _contents(ctx: Assessment, ports: Ports, deadline: Deadline) -> AsyncIterator[Live]:
    """Lists what the resource contains: from its inventory if it has one, else from the collections of its children."""
    children = [child.collection.name for child in ctx.catalog.children(ctx.kind)]
    for name in [ctx.kind.inventory] if ctx.kind.inventory else children:
        path, now = f"{ctx.resource_path}/{name}", ports.clock.now()
        listing = await ports.cloud.list_resources(ctx.tenant, path, now, deadline, proof=False)
        for row in () if isinstance(listing, Failure) else listing.rows:
            going = classify_state(States.SHOWN, row.state) in (StateClass.DELETING, StateClass.GONE)
            if not going and not row.unremovable:
                yield row


def has_go_finalizer(ctx: Assessment) -> bool:
    """Whether the Go operator's finalizer would keep the object in Kubernetes."""
    return go_finalizer(ctx.kind.names.singular) in ctx.parent.metadata.finalizers


def already_released(ctx: Assessment) -> bool:
    """Whether only the finalizers of others keep the object. Metacontroller still calls, and stores the status."""
    finalizers = ctx.parent.metadata.finalizers
    return bool(finalizers) and our_finalizer(ctx.kind.names.plural, GROUP) not in finalizers


async def release(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Removes the Go operator's finalizer. Metacontroller removes its own."""
    meta, theirs = ctx.parent.metadata, go_finalizer(ctx.kind.names.singular)
    return await ports.kube.set_finalizers(
        ctx.kind.names.plural,
        meta.namespace or "",
        meta.name,
        uid=meta.uid,
        resource_version=meta.resourceVersion,
        finalizers=[name for name in meta.finalizers if name != theirs],
        deadline=deadline,
    )
