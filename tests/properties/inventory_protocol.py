"""Exhaustive search of the inventory protocol with the engine's real `plan`, for one Component (inventory §7.1).

The manifests contain the object `a`, then `b` instead, then `a` again. The Component can be deleted at any time, and
somebody can delete one of its objects or give it to another owner. Each hook call reads the Component and the live
objects, and then plans and writes in turn. Its caller can die at every point. The next caller then starts a new pass,
while writes that the old one has already sent can still take effect for `LATEST` seconds.
That includes an update of any object that it has read.

Time is relative: a record has the age of its mark, so the number of worlds is finite without a limit on time. Not
modelled: clock skew between replicas, two Components, and owner labels that a person copies.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from datetime import timedelta
from functools import cache
from typing import NamedTuple

from hooks.component.engine.decide import settling
from hooks.component.engine.decide import waves as engine
from hooks.component.engine.decide.records import mark_unneeded
from hooks.component.engine.decide.steps import Snapshot, WriteAction
from hooks.component.engine.observe.ownership import owner_id
from hooks.component.engine.report.outcome import DELETED as GONE
from hooks.component.engine.report.outcome import deletion_outcome
from hooks.component.model.status import ExistingObjects, Item, Key
from tests.support.time import EPOCH
from tests.unit.component.engine.manifests import config_map, read, stored, written

OWNER, OTHER = owner_id("cluster", "home", "app"), owner_id("cluster", "home", "other")
DEPENDENTS = {name: read(config_map(name))[0] for name in "ab"}
DELETED = 0
WANTED = {1: ("a",), 2: ("b",), 3: ("a",), DELETED: ()}
"""Objects in the manifests, by generation of the Component; `DELETED` stands for one that is being deleted."""
LATEST = 2
"""Seconds after its caller's death in which a write can take effect. `SETTLE_TIME` must be longer."""
LONGEST = 1
"""Seconds that a pass takes at most if its caller lives. Nothing depends on the length of a pass."""
OLD = 3
"""Greater ages of records are all the same to the engine."""


class Rules(NamedTuple):
    """The rules outside of `plan`. The tests take each of them away."""

    live_first: bool = True
    ends_with_caller: bool = True
    fenced: bool = True
    time_of_reading: bool = True
    updates_name_uid: bool = True


class Record(NamedTuple):
    """An item of the inventory. `age` are the seconds since nothing needs the object; None if it is needed."""

    name: str
    age: int | None
    written: bool
    settled: bool = False


Inventory = tuple[Record, ...]


class Existing(NamedTuple):
    """`status.existingObjects`. `age` are the seconds since its time."""

    names: tuple[str, ...] = ()
    age: int = OLD
    replaced: bool = False
    """One of these objects has been deleted since. A new one has another UID."""

    def after_deletion(self, name: str) -> Existing:
        return self._replace(replaced=True) if name in self.names else self


class Component(NamedTuple):
    generation: int = 1
    inventory: Inventory = ()
    existing: Existing = Existing()


class Seen(NamedTuple):
    """A live object as a pass has read it. `changed` means that it is different now."""

    name: str
    ours: bool
    changed: bool = False


class Write(NamedTuple):
    """A request on its way. `seen` is the object that it is about; None for a create."""

    action: WriteAction
    name: str
    seen: Seen | None


class Pass(NamedTuple):
    """A hook call with what it has read, its writes, and the seconds since it has read.

    It reads everything at once: other changes between two reads have the same effect before or after both.
    """

    component: Component
    seen: tuple[Seen, ...]
    writes: tuple[tuple[Write, Record], ...] = ()
    """Each with the record for the inventory if the write is accepted."""
    late: int = 0
    settled: frozenset[Key] = frozenset()
    """What `find_settled` has returned after the first read."""


Objects = tuple[tuple[str, bool], ...]
"""Names of the objects that exist, and whether they have the Component's label."""


class World(NamedTuple):
    component: Component | None = Component()
    objects: Objects = ()
    running: Pass | None = None
    abandoned: Pass | None = None
    """A pass that continues although its caller has died; only without the rule against it."""
    left: tuple[Write, int] | None = None
    """A write of a pass whose caller has died, and for how many seconds it can still take effect."""
    meddled: bool = False
    """Somebody else has changed an object."""
    cache: tuple[Component, ...] = ()
    """Earlier versions that the caller may still know; only without the rule `live_first`."""
    fault: str = ""

    def find_fault(self) -> str:
        recorded = {record.name for record in self.component.inventory} if self.component else set()
        outside = [name for name, ours in self.objects if ours and name not in recorded]
        return self.fault or (f"{outside[0]} is outside the stored inventory" if outside else "")


class Decision(NamedTuple):
    """What a pass does next. Without writes, it answers."""

    inventory: Inventory
    writes: tuple[tuple[Write, Record], ...]
    settled: bool
    """Nothing is left to do, or a person must act."""
    gone: bool


@cache
def decide(component: Component, seen: tuple[Seen, ...], settled: frozenset[Key] = frozenset()) -> Decision:
    """Asks the engine. Call `cache_clear` after a change of the engine."""
    deleting = component.generation == DELETED
    dependents = {DEPENDENTS[name].key: DEPENDENTS[name] for name in WANTED[component.generation]}
    live = {DEPENDENTS[item.name].key: written(DEPENDENTS[item.name], OWNER if item.ours else OTHER) for item in seen}
    view = Snapshot(dependents, live, OWNER, deleting, (), EPOCH, settled=settled)
    planned = engine.plan_waves([_item(record) for record in component.inventory], view)
    by_name = {item.name: item for item in seen}
    writes = ((Write(step.action, step.item.name, by_name.get(step.item.name)), step.item) for step in planned.steps)
    return Decision(
        tuple(map(_record, planned.inventory)),
        tuple((write, _record(item)) for write, item in writes),
        planned.done or bool(planned.faults),
        deleting and deletion_outcome(planned) is GONE,
    )


def _item(record: Record) -> Item:
    since = None if record.age is None else EPOCH - timedelta(seconds=record.age)
    changes = {"since": since, "lastAppliedAt": EPOCH if record.written else None, "settled": record.settled}
    return stored(DEPENDENTS[record.name]).model_copy(update=changes)


def _record(item: Item) -> Record:
    age = None if item.since is None else round((EPOCH - item.since).total_seconds())
    return Record(item.name, age, item.lastAppliedAt is not None, item.settled)


def _uids(names: Iterable[str], suffix: str = "") -> dict[Key, str]:
    return {DEPENDENTS[name].key: name + suffix for name in names}


def _stored(existing: Existing) -> ExistingObjects:
    uids = _uids(existing.names, "-earlier" if existing.replaced else "")
    return settling.note_existing(None, uids, EPOCH - timedelta(seconds=existing.age))


@cache
def find_settled(existing: Existing, owned: tuple[str, ...]) -> frozenset[Key]:
    """Asks the engine. Call `cache_clear` after a change of the engine."""
    return settling.find_settled(_stored(existing), _uids(owned), EPOCH)


def _owned(seen: Iterable[Seen]) -> tuple[str, ...]:
    return tuple(item.name for item in seen if item.ours)


def _start(component: Component, objects: Objects) -> Pass:
    seen = tuple(Seen(*found) for found in objects)
    settled = find_settled(component.existing, _owned(seen))
    return Pass(component._replace(existing=Existing()), seen, settled=settled)


def _note_existing(stored: Existing, seen: tuple[Seen, ...]) -> Existing:
    """Returns `status.existingObjects` at the end of a pass that knows these objects."""
    replaced = any(item.changed for item in seen if item.ours)
    is_same = not (replaced or stored.replaced) and stored.names == _owned(seen)
    return stored if is_same else Existing(_owned(seen), 0 if _owned(seen) else OLD, replaced)


def own_steps(world: World, rules: Rules) -> Iterator[World]:
    """Yields every world that may come next without an act of a person or a failure."""
    if world.running is not None:
        yield from _continue(world, world.running, rules, "running")
    elif world.component is not None:
        for component in dict.fromkeys((world.component, *world.cache)):
            yield world._replace(running=_start(component, world.objects))
    if world.abandoned is not None:
        yield from _continue(world, world.abandoned, rules, "abandoned")
    if world.left is not None:
        yield _handle(world._replace(left=None), world.left[0], rules)[0]
    if world.running is None or world.running.late < LONGEST:
        yield _later(world, rules)


def disturbances(world: World, rules: Rules) -> Iterator[World]:
    """Yields the worlds after an edit, a deletion, the death of the caller, or a change of an object by others.

    A running pass does not notice an edit, so only edits between two passes are tried.
    """
    now = world.component
    if now is not None and now.generation != DELETED and world.running is None:
        for generation in {DELETED, min(now.generation + 1, 3)} - {now.generation}:
            yield _store(world, now._replace(generation=generation), rules)
    if world.running is not None:
        if rules.ends_with_caller:
            updates = (Write(WriteAction.UPDATE, seen.name, seen) for seen in world.running.seen if seen.ours)
            for write in (*(write for write, _ in world.running.writes), *updates):
                yield world._replace(running=None, left=_in_time((write, LATEST), rules))
        elif world.abandoned is None:
            yield world._replace(running=None, abandoned=world.running)
    if not world.meddled:
        for name, ours in world.objects:
            if ours:
                yield _change(world, name, None, rules)._replace(meddled=True)
                yield _change(world, name, False, rules)._replace(meddled=True)


def held_by_dependers(world: World, rules: Rules) -> Iterator[World]:
    """Yields the world after a pass of a deletion that must wait for other Components, and only marks the records."""
    if (
        (one := world.running) is not None
        and one.component.generation == DELETED
        and not one.writes
        and world.component
    ):
        marked = tuple(_record(mark_unneeded(_item(record), EPOCH)) for record in one.component.inventory)
        answer = _aged(Component(DELETED, marked), one.late)._replace(existing=world.component.existing)
        yield _store(world, answer, rules)._replace(running=None)


def _continue(world: World, one: Pass, rules: Rules, role: str) -> Iterator[World]:
    """Makes the next step of a pass: one of its writes is handled, or it plans."""
    for index, (write, record) in enumerate(one.writes):
        rest = one._replace(writes=one.writes[:index] + one.writes[index + 1 :])
        after, accepted = _handle(world._replace(**{role: rest}), write, rules)
        yield after._replace(**{role: _inform(getattr(after, role), record, accepted, after.objects)})
    if one.writes:
        return
    component = one.component if rules.time_of_reading else _aged(one.component, one.late)
    decision = decide(component, tuple(seen._replace(changed=False) for seen in one.seen), one.settled)
    if decision.writes:
        now = {seen.name: seen for seen in one.seen}
        writes = tuple((write._replace(seen=now.get(write.name)), record) for write, record in decision.writes)
        planned = one.component._replace(inventory=decision.inventory)
        yield world._replace(**{role: one._replace(component=planned, writes=writes)})
    elif role == "abandoned" or world.component is None:
        yield world._replace(**{role: None})  # nobody listens
    elif decision.gone:
        yield world._replace(running=None, component=None, cache=())
    else:
        answer = _aged(world.component._replace(inventory=decision.inventory), one.late if rules.time_of_reading else 0)
        existing = world.component.existing
        answer = answer._replace(existing=_note_existing(existing, one.seen) if answer.generation else existing)
        yield _store(world, answer, rules)._replace(running=None)


def _inform(one: Pass, record: Record, accepted: bool, objects: Objects) -> Pass:
    """Returns the pass with the answer to a write; after a refusal, it has read the object again."""
    inventory = tuple(record if accepted and old.name == record.name else old for old in one.component.inventory)
    others = [seen for seen in one.seen if seen.name != record.name]
    again = [Seen(*found) for found in objects if found[0] == record.name]
    return one._replace(component=one.component._replace(inventory=inventory), seen=tuple(sorted(others + again)))


def _handle(world: World, write: Write, rules: Rules) -> tuple[World, bool]:
    """Returns the world after the API server has handled a write, and whether it was accepted."""
    ours = dict(world.objects).get(write.name)
    if write.action is WriteAction.CREATE or (ours is None and _may_create(write, rules)):
        return (world, False) if ours is not None else (_change(world, write.name, True, rules), True)
    if ours is None or (rules.fenced and (write.seen is None or write.seen.changed)):
        return world, False
    if write.action is WriteAction.DELETE:
        fault = "" if ours else f"{write.name} is deleted, and belongs to somebody else"
        return _change(world, write.name, None, rules)._replace(fault=fault), True
    return _change(world, write.name, True, rules), True


def _may_create(write: Write, rules: Rules) -> bool:
    """The API server creates the object of an update that names no UID, whatever its resourceVersion is."""
    return write.action is WriteAction.UPDATE and not rules.updates_name_uid


def _change(world: World, name: str, ours: bool | None, rules: Rules) -> World:
    """Returns the world with the object changed, or gone for None. All earlier readings of it are outdated."""
    objects = {other: whose for other, whose in world.objects if other != name} | ({} if ours is None else {name: ours})

    def old(seen: Seen) -> Seen:
        return seen._replace(changed=True) if seen.name == name else seen

    def outdated(write: Write) -> Write:
        return write._replace(seen=write.seen and old(write.seen))

    def informed(one: Pass | None) -> Pass | None:
        if one is None:
            return None
        writes = tuple((outdated(write), record) for write, record in one.writes)
        return one._replace(seen=tuple(map(old, one.seen)), writes=writes)

    if world.component and ours is None:
        existing = world.component.existing.after_deletion(name)
        world = world._replace(component=world.component._replace(existing=existing))
    return world._replace(
        objects=tuple(sorted(objects.items())),
        running=informed(world.running),
        abandoned=informed(world.abandoned),
        left=world.left and _in_time((outdated(world.left[0]), world.left[1]), rules),
    )


def _store(world: World, component: Component, rules: Rules) -> World:
    assert world.component is not None
    return world._replace(component=component, cache=() if rules.live_first else (*world.cache, world.component)[-2:])


def _later(world: World, rules: Rules) -> World:
    """Returns the world one second later. A write that can no longer take effect is lost."""

    def waited(one: Pass | None) -> Pass | None:
        return one and one._replace(late=min(OLD, one.late + 1))

    return world._replace(
        component=world.component and _aged(world.component, 1),
        running=waited(world.running),
        abandoned=waited(world.abandoned),
        left=world.left and _in_time((world.left[0], world.left[1] - 1), rules),
        cache=tuple(_aged(component, 1) for component in world.cache),
    )


def _in_time(left: tuple[Write, int], rules: Rules) -> tuple[Write, int] | None:
    """Returns the write if it can still take effect."""
    write, seconds = left
    is_refused = write.seen is not None and write.seen.changed and not _may_create(write, rules)
    return None if seconds < 0 or is_refused else left


def _aged(component: Component, seconds: int) -> Component:
    records = component.inventory
    aged = tuple(
        record if record.age is None else record._replace(age=min(OLD, record.age + seconds)) for record in records
    )
    existing = component.existing._replace(age=min(OLD, component.existing.age + seconds))
    return component._replace(inventory=aged, existing=existing)


class Found(NamedTuple):
    """All worlds that were visited: how each was reached first, and where the operator alone can get from it."""

    earlier: dict[World, World | None]
    following: dict[World, list[World]]
    fault: World | None

    def way(self, end: World | None) -> str:
        """Returns the shortest way to a world, one world a line."""
        worlds = []
        while end is not None:
            worlds.append(end)
            end = self.earlier[end]
        return "\n".join(map(str, reversed(worlds)))

    def find_restless(self) -> World | None:
        """Returns a world from which the operator alone cannot come to rest."""
        sources: dict[World, list[World]] = {world: [] for world in self.earlier}
        for world, following in self.following.items():
            for other in following:
                sources[other].append(world)
        resting = deque(filter(_rests, sources))
        while resting:
            for world in sources.pop(resting.popleft(), ()):
                resting.append(world)
        return next(iter(sources), None)


def search(rules: Rules) -> Found:
    """Visits every world, up to the first one with a fault."""
    found = Found({World(): None}, {}, None)
    queue = deque(found.earlier)
    while queue:
        world = queue.popleft()
        if world.find_fault():
            return found._replace(fault=world)
        found.following[world] = list(own_steps(world, rules))
        for following in (*found.following[world], *disturbances(world, rules), *held_by_dependers(world, rules)):
            if following not in found.earlier:
                found.earlier[following] = world
                queue.append(following)
    return found


def _rests(world: World) -> bool:
    """Says whether nothing is running, and another pass would change nothing."""
    if world.running or world.left:
        return False
    if world.component is None:
        return True
    decision = decide(world.component._replace(existing=Existing()), tuple(Seen(*found) for found in world.objects))
    return decision.settled and decision.inventory == world.component.inventory
