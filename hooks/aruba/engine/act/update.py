"""Sends one change of an existing resource."""

from __future__ import annotations

from datetime import timedelta

from hooks.aruba.engine.act import confidential, requests
from hooks.aruba.engine.act.attach import attach
from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.observation import MaxAge, state_of
from hooks.aruba.engine.observe.preflight import held_by_other
from hooks.aruba.engine.observe.resource_owner import Whose, claimed_by_other, whose
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Action, Rotate
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import StateClass
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import Stale


async def update(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Sends the first pending change.

    It needs a recent reading, because the resource may be another object's by now. Only an action accepts one that
    is not new, and not on a new server, which may have shown Active too early, or if only the server's next change of
    state can tell its result. A PUT also contains values that others set.
    """
    shown, pending = ctx.observation.live, ctx.diff.changes[0]
    assert shown is not None, "decide changes only a resource that is ready"
    path, _, resource_id = ctx.resource_path.rpartition("/")
    new = not isinstance(pending.change, Action) or not ctx.previous.was_active or pending.fields[0] in shown.assumed
    since = ports.clock.now() - (timedelta() if new else MaxAge.BEFORE_ACTION)
    now = await ports.cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=new)
    if isinstance(now, Failure):
        return now
    if now.live is None and ctx.kind.collection.by_name:  # the request would reach a successor with the same name
        return Stale("the resource has just been deleted")
    live = now.live or shown
    if whose(ctx, live) is Whose.OTHERS:
        return Stale("the resource has the tag of another object now")
    if state_of(ctx, live) is not StateClass.READY:
        return Failure(Cause.NOT_READY, f"the cloud reports {live.state or 'no state'}", sent=False)
    held = await claimed_by_other(ctx, live, ports.kube, deadline)
    held = held or await held_by_other(ctx, pending.add, ports, deadline)
    if held is not None:
        return held
    if isinstance(pending.change, Action):
        return await attach(ctx, pending, live, ports, deadline)
    if isinstance(pending.change, Rotate):
        return await _rotate(ctx, pending.change, ports, deadline)
    response = await ports.cloud.write(ctx.tenant, requests.change_request(ctx, pending, live), deadline)
    return response if isinstance(response, Failure) else Done(response)


async def _rotate(ctx: Assessment, rotate: Rotate, ports: Ports, deadline: Deadline) -> Outcome:
    values = await confidential.read_values(ctx, ports.kube, deadline)
    if isinstance(values, Failure):
        return values
    response = await ports.cloud.write(ctx.tenant, requests.rotate_request(ctx, rotate, values.by_path), deadline)
    if isinstance(response, Failure):
        return confidential.without_quotes(response, values.by_path.values())
    return Done(secret=values.version)
