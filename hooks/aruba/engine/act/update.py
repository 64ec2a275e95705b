"""Sends one change of an existing resource."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta

from hooks.aruba.engine.act import confidential, requests
from hooks.aruba.engine.act.attach import attach
from hooks.aruba.engine.act.outcome import Done, Outcome, patch
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.diff import PendingChange, compare
from hooks.aruba.engine.observe.made import announce
from hooks.aruba.engine.observe.observation import MaxAge, state_of
from hooks.aruba.engine.observe.preflight import held_by_other
from hooks.aruba.engine.observe.resource_owner import Whose, claimed_by_other, whose
from hooks.aruba.engine.observe.rotation import in_every_put, settled
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import SECRET_REPLACED
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Action, Put, Rotate
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import StateClass
from hooks.aruba.model.wire import Call
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import Patched, Stale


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
    if now.live is None and (ctx.kind.collection.by_name or ctx.kind.keyed):
        # The request would reach a successor with the same name, or have the items of an old reading.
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
    return await _send(ctx, pending, live, ports, deadline)


async def _send(ctx: Assessment, pending: PendingChange, live: Live, ports: Ports, deadline: Deadline) -> Outcome:
    if isinstance(pending.change, Action):
        return await attach(ctx, pending, live, ports, deadline)
    if isinstance(pending.change, Rotate) or in_every_put(ctx):
        return await _with_secret(ctx, pending, live, ports, deadline)
    if isinstance(pending.change, Put) and ctx.kind.patience:
        return await _slow_put(ctx, pending, live, ports, deadline)
    response = await ports.cloud.write(ctx.tenant, requests.change_request(ctx, pending, live), deadline)
    return response if isinstance(response, Failure) else Done(response)


async def _with_secret(
    ctx: Assessment, pending: PendingChange, live: Live, ports: Ports, deadline: Deadline
) -> Outcome:
    """Sends a request with the value of a Secret.

    An annotation first says that the recorded value is about to be replaced. Otherwise, after a lost reply, a Secret
    that returns to the recorded value would look like no change.
    """
    values = await confidential.read_values(ctx, ports.kube, deadline)
    if isinstance(values, Failure):
        return values
    call = requests.confidential_request(ctx, pending, live, values.by_path)
    known, version = settled(ctx), values.rotated.present.version if values.rotated else ""
    replaces = known.digest and version not in ("", known.version)
    announced = {SECRET_REPLACED: f"{known.digest} {ctx.parent.metadata.uid}"} if replaces else {}
    outcome = await _write_announced(ctx, call, announced, ports, deadline)
    if isinstance(outcome, Failure):
        return confidential.without_quotes(outcome, values.by_path.values())
    return Done(secret=values.fingerprint(ctx)) if isinstance(outcome, Done) else outcome


async def _slow_put(ctx: Assessment, pending: PendingChange, live: Live, ports: Ports, deadline: Deadline) -> Outcome:
    """Sends a PUT that starts a long job, on a resource that the cloud changes too. So only the new reading counts."""
    still = next((one for one in compare(ctx, live).changes if one.change == pending.change), None)
    if still is None:
        return Done()
    for field in ctx.kind.keyed:
        if keyed.rows(field, ctx.kind.translated(live)) is None:
            text = f"the cloud does not show all of spec.{field.name}, and a request would remove what it hides"
            return Failure(Cause.NOT_READY, text, sent=False)
    announced = announce(ctx, live) if any(field.name in still.fields for field in ctx.kind.keyed) else {}
    return await _write_announced(ctx, requests.change_request(ctx, still, live), announced, ports, deadline)


async def _write_announced(
    ctx: Assessment, call: Call, announced: Mapping[str, str | None], ports: Ports, deadline: Deadline
) -> Outcome:
    """Writes the annotations, then sends the request. A clear refusal restores the annotations."""
    fence = await patch(ctx, ports, deadline, announced) if announced else None
    if fence is not None and not isinstance(fence, Patched):
        return fence
    response = await ports.cloud.write(ctx.tenant, call, deadline)
    if not isinstance(response, Failure):
        return Done(response)
    if fence is not None and not response.sent and not response.unexplained:
        before = {name: ctx.parent.metadata.annotations.get(name) for name in announced}
        await patch(ctx, ports, deadline, before, str(fence.raw.get("metadata", {}).get("resourceVersion", "")))
    return response
