"""Checks that the addresses and volumes of a resource are in use, whatever the resource's own response shows.

The cloud may accept a request and attach nothing. Only the state `NotUsed`, or a link to another user, contradicts the
spec. Any other state is no contradiction, because the cloud may have words that the operator does not know.

The objects of the addresses and volumes already have that state, and their changes start a pass. So an object at rest
sends no request of its own. A contradiction is always confirmed by a new reading before it is first reported.
"""

from datetime import datetime

from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.engine.observe.observation import Observation, Use
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live, in_use, users
from hooks.aruba.model.paths import InvalidPath
from hooks.aruba.model.phases import NOT_ATTACHED
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass, classify_state


async def observe_use(ctx: Context, observed: Observation, cloud: CloudPort) -> Observation:
    """Adds to the observation of a ready resource whether it has each address and volume of the spec."""
    live = observed.ready
    if live is None or ctx.goal is not Goal.KEEP or not ctx.kind.occupies:
        return observed
    references = (other for field in ctx.kind.occupies for other in ctx.references.for_field(field.name) if other.id)
    use = {other.id.lower(): await _find_use(ctx, live, other, cloud) for other in references}
    return observed._replace(use=use)


async def _find_use(ctx: Context, user: Live, other: OtherObject, cloud: CloudPort) -> Use:
    if _is_stopped(ctx, user) and _shows(ctx, user, other):
        return Use.ATTACHED  # nothing tells which state the address of a stopped server has
    recorded = _use_of(ctx, user, other, Live({}).with_state(str(other.status.get("cloudState") or "")))
    ready = ctx.previous.condition("Ready")
    was_ready = ready.get("status") == "True" and not ctx.edited
    was_reported = ready.get("reason") == NOT_ATTACHED
    is_unchanged = was_reported if recorded is Use.FREE else was_ready
    if is_unchanged and not (ctx.reconcile_requested or ctx.edited):
        return recorded
    use = None
    if recorded is not Use.FREE:
        use = await _read_use(ctx, user, other, ctx.now - ctx.settings.listing_age, cloud)
    if use is not Use.ATTACHED:
        use = await _read_use(ctx, user, other, ctx.now, cloud)
    if use is not None:
        return use
    return Use.UNKNOWN if was_ready or other.is_status_outdated else recorded


async def _read_use(ctx: Context, user: Live, other: OtherObject, since: datetime, cloud: CloudPort) -> Use | None:
    """Returns None if the resource cannot be read."""
    try:
        path, _, resource_id = reference_uri(other).rpartition("/")
    except InvalidPath:
        return None
    reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=False)
    if isinstance(reading, Failure):
        return None
    return Use.UNKNOWN if reading.live is None else _use_of(ctx, user, other, reading.live)


def _use_of(ctx: Context, user: Live, other: OtherObject, used: Live) -> Use:
    """A link to another resource counts only if the user does not show the attachment: it may be a part of the user."""
    user_ids = users(used)
    if user.id.lower() in user_ids:
        return Use.ATTACHED
    if in_use(used) is False:
        return Use.FREE
    if _shows(ctx, user, other):
        return Use.ATTACHED
    if user_ids:
        return Use.TAKEN
    is_settled = classify_state(other.kind.states, used.state) is StateClass.READY
    return Use.ATTACHED if is_settled else Use.UNKNOWN


def _shows(ctx: Context, user: Live, other: OtherObject) -> bool:
    return other.id.lower() in as_set(ctx.kind.by_name[other.field].read(ctx.kind.translated(user)))


def _is_stopped(ctx: Context, live: Live) -> bool:
    if ctx.kind.resize is None:
        return False
    name, stopped = ctx.kind.resize.stopped
    return bool(ctx.kind.by_name[name].read(live) == stopped)
