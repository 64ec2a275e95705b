"""Deletes a resource that an edit has replaced (protocol §16)."""

from __future__ import annotations

import re

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.outcome import Done, Outcome, patch
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import state_of
from hooks.aruba.engine.observe.resource import DELETE_VISIBLE_AFTER
from hooks.aruba.engine.observe.resource_owner import claimed_by_other
from hooks.aruba.model.annotations import resource_name
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import Replaced, mark_replaced
from hooks.aruba.model.states import StateClass
from hooks.aruba.model.wire import Call
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import Patched

_ABOUT_NAME = re.compile(r"\bname\b", re.IGNORECASE)


async def retire(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Works on the oldest one. A failure never counts as sent, because that would be about the present resource."""
    old = ctx.left_over[0]
    outcome = await _retire(ctx, old, ports, deadline)
    if isinstance(outcome, Failure):
        return outcome._replace(text=f"cannot delete the replaced resource {old.id}: {outcome.text}", sent=False)
    return outcome


async def _retire(ctx: Assessment, old: Replaced, ports: Ports, deadline: Deadline) -> Outcome:
    if ctx.tenant_violations:
        return Failure(Cause.FORBIDDEN, ctx.tenant_violations[0].text)
    now = ports.clock.now()
    seen = await ports.cloud.get_resource(ctx.tenant, old.collection, old.id, now, deadline, proof=True)
    if isinstance(seen, Failure):
        return seen
    live = seen.live
    if live is None and not old.deleted_at:
        doubt = await confirm_not_found(ctx, ports.cloud, old.id, seen.started, deadline, sent=True)
        if doubt is not None:
            return doubt
    if live is None or state_of(ctx, live) is StateClass.GONE or not _is_ours(ctx, old, live):
        return await _record(ctx, Replaced(old.id), Done(gone=True), ports, deadline)
    invisible = old.deleted_at is not None and now < old.deleted_at + DELETE_VISIBLE_AFTER
    if invisible or state_of(ctx, live) in (StateClass.DELETING, StateClass.IN_PROGRESS):
        return Done()
    if held := await claimed_by_other(ctx, live, ports.kube, deadline):
        return held
    response = await ports.cloud.write(ctx.tenant, requests.delete_request(ctx.kind, old.path), deadline)
    if isinstance(response, Failure):
        return response
    return await _record(ctx, old._replace(deleted_at=now), Done(live), ports, deadline)


async def free_name(ctx: Assessment, refusal: Failure, ports: Ports, deadline: Deadline) -> Failure:
    """After a refused create: renames the replaced resources, in case the cloud wants names to be unique."""
    if refusal.sent or not (refusal.cause is Cause.CONFLICT or _ABOUT_NAME.search(refusal.text)):
        return refusal
    name, now = resource_name(ctx.parent.metadata), ports.clock.now()
    subject = requests.Subject(ctx.kind, ctx.parent.metadata, ctx.references, created_by_us=False)
    for old in ctx.left_over:
        seen = await ports.cloud.get_resource(ctx.tenant, old.collection, old.id, now, deadline, proof=True)
        if isinstance(seen, Failure):
            return seen._replace(sent=False)
        if (live := seen.live) is not None and live.name == name and _is_ours(ctx, old, live):
            body = requests.put_body(subject, next(one for one in ctx.kind.changes if isinstance(one, Put)), (), live)
            body["metadata"]["name"] = f"{name[:40].rstrip('-')}-{old.id[-8:]}"
            response = await ports.cloud.write(ctx.tenant, Call("PUT", old.path, body), deadline)
            if isinstance(response, Failure):
                return response._replace(sent=False)
            text = f"the replaced resource {old.id} had the same name, and has another one now"
            refusal = refusal._replace(cause=Cause.NOT_READY, text=text)
    return refusal


def _is_ours(ctx: Assessment, old: Replaced, live: Live) -> bool:
    """Anybody who may edit the object can write the annotation, so the tag or the status must agree."""
    return ctx.owner_tag in live.tags or old.proven


async def _record(ctx: Assessment, changed: Replaced, done: Done, ports: Ports, deadline: Deadline) -> Outcome:
    patched = await patch(ctx, ports, deadline, mark_replaced(ctx.parent.metadata, ctx.previous.replaced, changed))
    return done if isinstance(patched, Patched) else patched
