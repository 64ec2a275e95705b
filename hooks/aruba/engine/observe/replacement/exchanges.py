"""Finds objects that wait for each other in a circle, because one apply has exchanged something between them.

An object normally gets the new thing before it gives up the old one. In a circle nobody can, so an object that finds
itself in one gives up its old thing first. An object that waits outside of a circle keeps what it has (protocol §16.2).

Nothing is detached if the circle has a suspended or observed object, a protected resource, or an attachment that no
status records.
"""

from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import TypeVar

from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.engine.observe.observation import Observation
from hooks.aruba.engine.observe.other_policies import read_policies_of
from hooks.aruba.engine.observe.ownership.owners import list_others
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject, list_kind
from hooks.aruba.model.digest import digest
from hooks.aruba.model.fields import FieldSpec
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import if_readable
from hooks.common.reconcile.ports import KubePort

Thing = TypeVar("Thing", bound=Hashable)


def follow_waits(wanted: Iterable[Thing], waits_for: Callable[[Thing], Iterable[Thing]]) -> set[Thing]:
    """Returns the wanted things, and all that their holders wait for, directly or not."""
    found, unvisited = set(), list(wanted)
    while unvisited:
        if (thing := unvisited.pop()) not in found:
            found.add(thing)
            unvisited += waits_for(thing)
    return found


async def find_waiting(ctx: Context, others: Iterable[OtherObject], kube: KubePort) -> list[OtherObject]:
    """Returns the objects that wait for something in use, and that will continue as soon as it is free."""
    waiting = [other for other in others if not other.deleting and _waits(other.status, other.meta.generation)]
    policies = await read_policies_of(ctx, waiting, kube)
    return [other for other in waiting if not (policies[other].suspended or policies[other].observing)]


def _waits(status: Raw, generation: int) -> bool:
    """Whether the status says that the present spec needs something in use. A long wait ends in a timeout."""
    ready = condition_of(status, "Ready")
    return ready.get("reason") in ("DependencyInUse", "Timeout") and ready.get("observedGeneration") == generation


async def forget_moved(ctx: Context, observed: Observation, kube: KubePort) -> Observation:
    """Removes the inferred attachments that the spec has dropped and that another object has attached since.

    A cloud that hides the links shows only that a resource is in use, which is also true after it has moved on.
    """
    live = observed.ready
    if live is None or ctx.goal is not Goal.KEEP:
        return observed
    inferred = {f: as_set(live.known.get(f.name)) for f in ctx.kind.attachments if f.exclusive}
    dropped = {f: ids - as_set(ctx.references.ids(f)) for f, ids in inferred.items()}
    moved = {f: ids & await _find_held_ids(ctx, f, kube) for f, ids in dropped.items() if ids}
    known = {f.name: inferred[f] - ids for f, ids in moved.items() if ids}
    return observed._replace(live=live._replace(known={**live.known, **known})) if known else observed


async def _find_held_ids(ctx: Context, field: FieldSpec, kube: KubePort) -> set[str]:
    """Returns the IDs of this field's kind that other objects of any kind occupy. A failed list contributes none."""
    kinds = ctx.catalog.linking_users(ctx.catalog[field.target_kind])
    holding = [(kind, fields) for kind in kinds if (fields := [f for f in kind.uses(field.target_kind) if f.exclusive])]
    lists = await kube.gather(if_readable(list_kind(kind, kube)) for kind, _ in holding)
    held: set[str] = set()
    for (_, fields), listed in zip(holding, lists, strict=True):
        others = [other for other in listed or () if other.uid != ctx.parent.metadata.uid]
        held.update(*(other.recorded_ids(f) for other in others for f in fields))
    return held


async def detach_first(ctx: Context, diff: Diff, kube: KubePort) -> Diff:
    """Reduces an action to its detachments, if what it attaches becomes free only after them."""
    previous, changes = ctx.previous, []
    for pending in diff.changes:
        field = ctx.kind.by_name[pending.fields[0]]
        if not (field in ctx.kind.attachments and field.exclusive and pending.add and pending.remove):
            changes.append(pending)
            continue
        detach = pending._replace(digest=digest([pending.digest, "detach"]), add=frozenset())
        was_sent = previous.last_change == detach.digest
        goes_first = was_sent and previous.change_accepted
        if not goes_first and (was_sent or _waits(previous.raw, ctx.parent.metadata.generation)):
            goes_first = await _is_in_circle(ctx, field, pending, kube)
        changes.append(detach if goes_first else pending)
    return diff._replace(changes=tuple(changes))


async def _is_in_circle(ctx: Context, field: FieldSpec, pending: PendingChange, kube: KubePort) -> bool:
    """Whether the holder of something that the action attaches waits, directly or not, for something that it detaches.

    The objects tell who holds what, because the cloud may not. A status has only what the operator attached.
    """
    waiting = await find_waiting(ctx, await list_others(ctx, kube), kube)
    if not waiting:
        return False
    movable = await _list_movable(ctx, field, waiting, kube)
    needs: dict[str, set[str]] = {}
    for other in waiting:
        wanted = {item_id for item_id, item in movable.items() if other.leads_to(field.name, item)}
        held = other.recorded_ids(field) & movable.keys()
        needs |= dict.fromkeys(held - wanted, wanted - held)
    needed: set[str] = follow_waits(pending.add, lambda item_id: needs.get(item_id, ()))
    return not needed.isdisjoint(pending.remove)


async def _list_movable(
    ctx: Context, field: FieldSpec, holders: list[OtherObject], kube: KubePort
) -> Mapping[str, OtherObject]:
    """Returns the objects, by ID, whose resources the operator may detach from these holders or from this object."""
    listed = await list_kind(ctx.catalog[field.target_kind], kube)
    held = {item_id for holder in (ctx.as_object, *holders) for item_id in holder.recorded_ids(field)}
    items = [item for item in listed if item.ready and item.id.lower() in held]
    policies = await read_policies_of(ctx, items, kube)
    return {item.id.lower(): item for item in items if not policies[item].protected}
