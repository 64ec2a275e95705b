"""Starts the transitions of resources: create, update, delete."""

from __future__ import annotations

from datetime import datetime
from functools import partial

from hooks.fakes.aruba_cloud.resource import OnDone, Resource, link, unlink
from hooks.fakes.aruba_cloud.transitions import AfterSeconds, TransitionDuration
from hooks.fakes.aruba_cloud.world import World


def settled_state(resource: Resource) -> str:
    """Returns the state of the resource while no transition is in progress."""
    if resource.kind.settled_state == "NotUsed" and resource.used:
        return "Used"
    return str(resource.hidden.get("power", resource.kind.settled_state))


def begin_transition(
    world: World, resource: Resource, state: str, operation: str, effect: OnDone | None = None
) -> None:
    """Starts a transition with the kind's timing. At its end `effect` runs, then the resource has its settled state."""
    begin_timed_transition(world, resource, state, world.timings.duration(resource.kind.name, operation), effect)


def begin_timed_transition(
    world: World, resource: Resource, state: str, duration: TransitionDuration, effect: OnDone | None = None
) -> None:
    """Like `begin_transition`, with another timing: a volume takes as long as the server that attaches it."""

    def on_done(when: datetime) -> None:
        if effect is not None:
            effect(when)
        resource.enter(settled_state(resource), when)

    resource.enter(state, world.now())
    world.timeline.start(resource, duration, on_done, world.now())


def begin_failing(world: World, resource: Resource, reason: str) -> None:
    """Starts a creation that takes the usual time, and ends in the state `Failed`."""

    def on_done(when: datetime) -> None:
        resource.failure_reason = reason or None
        resource.enter("Failed", when)

    resource.enter("InCreation", world.now())
    world.timeline.start(resource, world.timings.duration(resource.kind.name, "create"), on_done, world.now())


def bind_resource(user: Resource, other: Resource, when: datetime) -> None:
    link(user, other)
    refresh_state(other, when)


def unbind_resource(user: Resource, other: Resource, when: datetime) -> None:
    unlink(user, other)
    refresh_state(other, when)


def refresh_state(resource: Resource, when: datetime) -> None:
    """Updates the state after a link was added or removed, for example from `NotUsed` to `Used`."""
    if resource.settled:
        resource.enter(settled_state(resource), when)


def begin_delete(world: World, resource: Resource, after: OnDone | None = None) -> None:
    """Starts a deletion; `after` runs when it is complete."""

    def on_done(when: datetime) -> None:
        delete(world, resource, when)
        if after is not None:
            after(when)

    resource.enter("Deleting", world.now())
    world.timeline.start(resource, world.timings.duration(resource.kind.name, "delete"), on_done, world.now())


def delete(world: World, resource: Resource, when: datetime) -> None:
    """Marks the resource as deleted, with its children and what it made for itself, and releases what they used."""
    for part in world.store.descendants(resource):
        _delete_one(world, part, when)
    _delete_one(world, resource, when)
    for companion in resource.hidden.get("own", ()):
        if not companion.alive or (companion.hidden.get("mirror") and world.quirks.mirror_stays):
            continue
        if world.quirks.parts_linger and companion.kind is not resource.kind:
            world.timeline.start(
                companion, AfterSeconds(world.quirks.parts_linger), partial(delete, world, companion), when
            )
        else:
            delete(world, companion, when)


def _delete_one(world: World, resource: Resource, when: datetime) -> None:
    used = list(resource.links.values())
    world.store.delete(resource, when)
    resource.enter("Deleted", when)
    for other in used:
        refresh_state(other, when)
