"""The start states of `search`: from a life without faults, a rejected change, and a deletion that is delayed."""

from __future__ import annotations

import pickle
from collections.abc import Iterator
from functools import partial

from tests.properties.no_dead_ends import namesakes
from tests.properties.no_dead_ends import platform as ways_platform
from tests.properties.no_dead_ends import user as ways_user
from tests.properties.no_dead_ends import way_out as ways_out
from tests.properties.no_dead_ends.ports import FINE, step
from tests.properties.no_dead_ends.world import REST, SPECS, World, fresh

Station = tuple[str, World]
BY_NAME = ("adoption-policy", "if-unowned")
IN_THE_WAY = (("suspend", "true"), ("mode", "observe"), ("deletion-protection", "true"))
KIN_SAYS = (("deletion-protection", "true"), ("delete-policy", "orphan"))
POLICIES = (("drift-policy", "report"), ("on-external-delete", "recreate"), ("on-external-delete", "report"))


def stations(kind: str) -> Iterator[Station]:
    yield "fresh", fresh(kind)
    active = fresh(kind)
    yield from _passes(active, "made", 12)
    yield from _slowly(kind)
    dropped = _copy(active)
    if ways_user.protects("eip-a", dropped) and ways_user.detaches("elasticIPReference", dropped):
        yield "a protected address dropped", dropped
    for policy, value in POLICIES:
        told = _copy(active)
        ways_user.annotates(policy, value, told)
        yield f"active, {policy}: {value}", told
    copied = _copy(active)
    if ways_platform.twin(copied) and ways_platform.vanishes(copied):
        copied.now += 601.0
        yield "only a copy of the resource is left", copied
    yield from _kept(_copy(active))
    yield from _adopted(kind)
    yield from _decided(active)
    field, value = ("elasticIPReference", None) if kind == "CloudServer" else ("tags", ["green"])
    ways_user.edits(field, SPECS[kind][field], value, active)
    yield from _refused(_copy(active))
    yield from _passes(active, "changed", 8)
    ways_user.deleted(active)
    yield from _undeletable(_copy(active))
    yield from _passes(active, "gone", 8)


def _passes(world: World, label: str, most: int) -> Iterator[Station]:
    """Yields the state before each scheduled pass, until the object is Active or gone."""
    for turn in range(most):
        yield f"{label} {turn}", _copy(world)
        step(world)
        if world.subject is None or (not world.deleting and ways_out.active(world)):
            return
        world.now = max(world.now + 0.01, world.appointed)
        ways_platform.settled(world)


def _slowly(kind: str) -> Iterator[Station]:
    """The cloud takes a long time to create the resource."""
    world = fresh(kind)
    for _ in range(8):
        step(world)
        world.now = max(world.now + 0.01, world.appointed)
    yield "being made", world


def _refused(world: World) -> Iterator[Station]:
    """The cloud rejects a change as invalid, and then the resource changes before the next attempt."""
    for _ in range(4):
        step(world, FINE._replace(put="semantic"))
        if world.stalled():
            break
        world.now = max(world.now + 0.01, world.appointed)
    yield "a change refused", _copy(world)
    further = _copy(world)
    if not ways_user.detaches("dataVolumeReferences", further):
        ways_user.edits("tags", ["blue"], ["white"], further)
    yield "a change refused, another one wanted", further
    if ways_platform.becomes("Failed", world):
        step(world)
        yield "a change refused, then Failed", _copy(world)
        step(world, FINE._replace(read="away"))
        ways_platform.becomes(REST.get(world.kind, "Active"), world)
        yield "a change refused, then Failed, then mended while nobody could ask", world


def _undeletable(world: World) -> Iterator[Station]:
    """The cloud accepts the DELETE and then reports that the resource has failed."""
    while (row := world.known()) is not None and row["state"] != "Deleting":
        step(world)
        world.now = max(world.now + 0.01, world.appointed)
    if ways_platform.becomes("Failed", world):
        step(world)
        yield "the deletion failed", _copy(world)
        world.now += 601.0
        step(world)
        yield "the deletion failed and was sent again", world


def _kept(world: World) -> Iterator[Station]:
    """A deletion takes longer than the timeout, because of a resource inside, a child or a user."""
    for hindrance in (ways_platform.furnished, ways_user.joins):
        late = _copy(world)
        if hindrance(late) and ways_user.deleted(late):
            for moment in ("asked", "a minute later", "after the timeout"):
                step(late)
                yield f"deleted with {hindrance.__name__}, {moment}", _copy(late)
                late.now += 61.0 if moment == "asked" else 601.0


def _adopted(kind: str) -> Iterator[Station]:
    """Yields adopted objects, by ID and by name, until they are deleted."""
    for label, want in (("by ID", namesakes.names_it), ("by name", partial(ways_user.annotates, *BY_NAME))):
        world = fresh(kind)
        namesakes.namesake(world)
        want(world)
        yield from _passes(world, f"adopted {label}", 8)
        contested = _copy(world)
        ways_user.deleted(world)
        yield from _passes(world, f"adopted {label}, let go", 4)
        contested.subject = fresh(kind).subject
        namesakes.rival(contested)
        want(contested)
        yield f"wanted {label}, and another object has it", contested


def _decided(active: World) -> Iterator[Station]:
    """Yields states in which an annotation on the object or its child blocks the creation or the deletion."""
    for name, value in IN_THE_WAY:
        for label, world in (("fresh", fresh(active.kind)), ("active", _copy(active))):
            ways_user.annotates(name, value, world)
            step(world)
            yield f"{label}, {name}: {value}", _copy(world)
            ways_user.deleted(world)
            step(world)
            yield f"{label}, {name}: {value}, deleted", world
    for says in (*(partial(ways_user.kin_says, *word) for word in KIN_SAYS), ways_user.kin_adopted):
        world = _copy(active)
        if ways_user.joins(world) and says(world) and ways_user.deleted(world):
            step(world)
            yield "deleted, and its child is to stay", world


def _copy(world: World) -> World:
    """Returns an independent copy."""
    copied: World = pickle.loads(pickle.dumps(world))  # noqa: S301 - packed by this module
    return copied
