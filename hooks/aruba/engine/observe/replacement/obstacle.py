"""Finds the replaced resource that may be the reason why the cloud refuses its replacement (protocol §16).

The cloud's wording is unknown, so the evidence is what the kind declares as unique, and what the collection contains.
"""

from typing import NamedTuple

from hooks.aruba.engine.observe.differences.values import Values, actual_values, desired_values
from hooks.aruba.engine.observe.observation import state_of
from hooks.aruba.engine.observe.ownership.owners import list_others
from hooks.aruba.engine.observe.replacement.exchanges import find_waiting, follow_waits
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import read_replaced
from hooks.aruba.model.states import StateClass
from hooks.common.kube_types.objects import raw_at
from hooks.common.kube_types.results import RequestFailed

UniqueKey = tuple[str, ...]


class Obstacle(NamedTuple):
    """What may be in the way of the new resource."""

    text: str
    """What the cloud shows, as a sentence without a full stop."""
    own: Live | None = None
    """The replaced resource of this object whose deletion would help. None if waiting is enough."""


async def find_obstacle(ctx: Context, own: list[Live], ports: Ports) -> Obstacle | None:
    """Returns the obstacle if replaced resources, and no others, have the unique values of the new resource.

    `own` are the replaced resources of this object. If a read fails, nothing counts as an obstacle.
    """
    if not ctx.kind.replace.unique:
        return None
    path = ctx.pending_replaced[-1].collection
    listing = await ports.cloud.list_resources(ctx.tenant, path, ports.clock.now(), proof=True)
    try:
        others = await list_others(ctx, ports.kube)
        waiting = await find_waiting(ctx, others, ports.kube)
    except RequestFailed:
        return None
    if isinstance(listing, Failure):
        return None
    own_ids = {live.id.lower() for live in own}
    replacers = {old.id: other for other in others for old in read_replaced(other.meta, other.status) if old.proven}
    holders: dict[UniqueKey, list[Live]] = {}
    for row in (row for row in listing.rows if state_of(ctx, row) is not StateClass.GONE):
        holders.setdefault(_unique_key(ctx, actual_values(ctx.kind, row)), []).append(row)
    kept = {key for key, rows in holders.items() if any(row.id.lower() not in {*own_ids, *replacers} for row in rows)}
    wanted = _unique_key(ctx, desired_values(ctx.kind, ctx.references))
    if wanted in kept or wanted not in holders:
        return None

    def waits_for(key: UniqueKey) -> list[UniqueKey]:
        objects = (replacers.get(row.id.lower()) for row in holders.get(key, ()) if row.id.lower() not in own_ids)
        keys = (_wanted_key(ctx, other) for other in objects if other in waiting)
        return [key for key in keys if key not in kept]

    needed = follow_waits([wanted], waits_for)
    mine = next((live for live in own if _unique_key(ctx, actual_values(ctx.kind, live)) in needed), None)
    holder = next((row for row in holders[wanted] if row.id.lower() in own_ids), holders[wanted][0])
    owner = "" if holder.id.lower() in own_ids else f" of {replacers[holder.id.lower()]}"
    fields = " and ".join(", ".join(ctx.kind.replace.unique).rsplit(", ", 1))
    return Obstacle(f"The replaced resource {holder.id}{owner} has the same {fields}", mine)


def _unique_key(ctx: Context, values: Values) -> UniqueKey:
    return tuple(str(values[name]).casefold() for name in ctx.kind.replace.unique)


def _wanted_key(ctx: Context, other: OtherObject) -> UniqueKey:
    values = {name: raw_at(other.spec, name) for name in ctx.kind.replace.unique}
    return _unique_key(ctx, ctx.kind.translation.plain(values) if ctx.kind.translation else values)
