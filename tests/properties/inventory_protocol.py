"""An exhaustive search of inventory §1 with the real `plan_waves` and `recover_status`, for one Component.

The manifests contain the object `a`, then `b` instead, then `a` again. The Component can be deleted at any time, and
somebody can delete one of its objects or give it to another owner. Each hook call reads the Component and the live
objects, and then plans and writes in turn. Its caller, Metacontroller, can die at any point. A new pass then starts,
while writes that the old pass has already sent can still take effect for `MAX_WRITE_DELAY` seconds. That includes an
update of any object that it has read.

A pass with new objects either ends after it has planned their records, or signs them into the release Secret and
continues (inventory §3.2). It may always end, because it cannot always write that Secret.

Time is relative: a record has the age of its mark, so the number of states is finite without a limit on time. Not
modelled: clock skew between replicas, two Components, owner labels that a person copies, and a release Secret that
is deleted or that two passes write at once (`release_protocol`).
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable, Iterator
from datetime import timedelta
from functools import cache
from types import SimpleNamespace
from typing import NamedTuple
from unittest.mock import AsyncMock

from hooks.common.kube_types.keys import Key
from hooks.component.controllers import recovery
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.applying import waves as engine
from hooks.component.engine.decide.applying.records import mark_unneeded
from hooks.component.engine.decide.pruning import late_creates
from hooks.component.engine.decide.steps import Snapshot, WriteAction
from hooks.component.engine.report.outcome import DELETED as DELETED_OUTCOME
from hooks.component.engine.report.outcome import deletion_outcome
from hooks.component.model.owners import owner_id
from hooks.component.model.status import ExistingObjects, Item
from hooks.component.stored.release import OBJECTS_KEY, SIGNATURE_KEY, pack_json, read_record
from tests.properties.exploration import run_without_loop, without_garbage_collection
from tests.support.time import EPOCH
from tests.unit.component.engine import deletions
from tests.unit.component.engine.manifests import applied_object, config_map, inventory_entry, valid_dependents
from tests.unit.component.stores.prepared_stores import begun, operation, release_secret

OWNER, OTHER = owner_id("cluster", "home", "app"), owner_id("cluster", "home", "other")  # two Components
DEPENDENTS = {name: valid_dependents(config_map(name))[0] for name in "ab"}
DELETED = 0
WANTED = {1: ("a",), 2: ("b",), 3: ("a",), DELETED: ()}
"""Objects in the manifests, by generation of the Component; `DELETED` stands for one that is being deleted."""
MAX_WRITE_DELAY = 2
"""Seconds after its caller's death in which a write can take effect. `SETTLE_TIME` must be longer."""
MAX_PASS_SECONDS = 1
"""Seconds that a pass takes at most if its caller lives. Nothing depends on the length of a pass."""
MAX_AGE = 3
"""Seconds, equal to `SETTLE_TIME`. Greater ages of records are all the same to the engine."""


class Rules(NamedTuple):
    """The rules outside of `plan_waves`. The tests take each of them away."""

    reads_component_first: bool = True
    pass_ends_with_caller: bool = True
    writes_are_conditional: bool = True
    ages_count_from_read: bool = True
    updates_name_uid: bool = True
    recovers_first: bool = True
    signs_only_unrecorded: bool = True


class Record(NamedTuple):
    """An item of the inventory. `age` are the seconds since nothing needs the object; None if it is needed."""

    name: str
    age: int | None
    written: bool
    settled: bool = False  # no longer needed, and no earlier request can create it again


Inventory = tuple[Record, ...]


class Existing(NamedTuple):
    """`status.existingObjects`. `age` are the seconds since its time."""

    names: tuple[str, ...] = ()
    age: int = MAX_AGE
    replaced: bool = False
    """One of these objects has been deleted since. A new one has another UID."""

    def after_deletion(self, name: str) -> Existing:
        return self._replace(replaced=True) if name in self.names else self


class Component(NamedTuple):
    generation: int = 1
    inventory: Inventory = ()
    existing: Existing = Existing()


class ReadObject(NamedTuple):
    """A live object as a pass has read it. `changed` means that it is different now."""

    name: str
    ours: bool
    changed: bool = False


class Write(NamedTuple):
    """A request on its way. `seen` is the object that it is about; None for a create."""

    action: WriteAction
    name: str
    seen: ReadObject | None


class Pass(NamedTuple):
    """A hook call with what it has read, its writes, and the seconds since it has read.

    It reads everything at once: other changes between two reads have the same effect before or after both.
    """

    component: Component
    seen: tuple[ReadObject, ...]
    writes: tuple[tuple[Write, Record], ...] = ()
    """Each with the record for the inventory if the write is accepted."""
    elapsed: int = 0
    settled: frozenset[Key] = frozenset()
    """What `find_settled` has returned after the first read."""


Objects = tuple[tuple[str, bool], ...]
"""Names of the objects that exist, and whether they have the Component's label."""


class State(NamedTuple):
    component: Component | None = Component()
    objects: Objects = ()
    signed: tuple[str, ...] = ()
    """The objects in the release Secret, while the status lacks the operation that is signed there."""
    running: Pass | None = None
    abandoned: Pass | None = None
    """A pass that continues although its caller has died; only without the rule against it."""
    late_write: tuple[Write, int] | None = None
    """A write of a pass whose caller has died, and for how many seconds it can still take effect."""
    changed_by_others: bool = False
    """Somebody else has changed an object."""
    cache: tuple[Component, ...] = ()
    """Earlier versions that the caller may still know; only without the rule `reads_component_first`."""
    violation: str = ""

    def find_violation(self) -> str:
        recorded = {record.name for record in self.component.inventory}.union(self.signed) if self.component else set()
        outside = [name for name, ours in self.objects if ours and name not in recorded]
        return self.violation or (f"{outside[0]} is outside the stored inventory" if outside else "")


class Decision(NamedTuple):
    """What a pass does next. Without writes, it replies."""

    inventory: Inventory
    writes: tuple[tuple[Write, Record], ...]
    settled: bool
    """Nothing is left to do, or a person must act."""
    gone: bool
    must_store: bool


@cache
def decide(component: Component, seen: tuple[ReadObject, ...], settled: frozenset[Key] = frozenset()) -> Decision:
    """Asks the engine. Call `cache_clear` after a change of the engine."""
    deleting = component.generation == DELETED
    dependents = {DEPENDENTS[name].key: DEPENDENTS[name] for name in WANTED[component.generation]}
    live = {
        DEPENDENTS[item.name].key: applied_object(DEPENDENTS[item.name], OWNER if item.ours else OTHER) for item in seen
    }
    view = Snapshot(dependents, live, OWNER, deleting, additional_types=(), now=EPOCH, settled=settled)
    planned = engine.plan_waves([_item(record) for record in component.inventory], view)
    by_name = {item.name: item for item in seen}
    writes = ((Write(step.action, step.item.name, by_name.get(step.item.name)), step.item) for step in planned.steps)
    return Decision(
        tuple(map(_record, planned.inventory)),
        tuple((write, _record(item)) for write, item in writes),
        planned.done or bool(planned.faults),
        deleting and deletion_outcome(planned) is DELETED_OUTCOME,
        planned.must_store,
    )


@cache
def recover(inventory: Inventory, signed: tuple[str, ...]) -> Inventory | None:
    """Asks the engine for the inventory after a recovery. Call `cache_clear` after a change of the engine."""
    records = [inventory_entry(DEPENDENTS[name]).model_dump(mode="json") for name in signed]
    parts = {OBJECTS_KEY: pack_json(records), SIGNATURE_KEY: b"valid"}
    secret = release_secret(parts, begun=begun(operation("PreHooks", startedAt=EPOCH)))
    ports = SimpleNamespace(releases=SimpleNamespace(is_signed=AsyncMock(return_value=True)))
    component = deletions.component(*map(_item, inventory))
    outcome = run_without_loop(recovery.recover_status(component, Release(secret, read_record(secret)), ports))
    return outcome and tuple(map(_record, outcome.changes.inventory))


def _item(record: Record) -> Item:
    since = None if record.age is None else EPOCH - timedelta(seconds=record.age)
    changes = {"since": since, "lastAppliedAt": EPOCH if record.written else None, "settled": record.settled}
    return inventory_entry(DEPENDENTS[record.name]).model_copy(update=changes)


def _record(item: Item) -> Record:
    age = None if item.since is None else round((EPOCH - item.since).total_seconds())
    return Record(item.name, age, item.lastAppliedAt is not None, item.settled)


@cache
def _as_unneeded(record: Record) -> Record:
    return _record(mark_unneeded(_item(record), EPOCH))


def _uids(names: Iterable[str], suffix: str = "") -> dict[Key, str]:
    return {DEPENDENTS[name].key: name + suffix for name in names}


def _stored(existing: Existing) -> ExistingObjects:
    """Returns the real form of `status.existingObjects`."""
    uids = _uids(existing.names, suffix="-earlier" if existing.replaced else "")
    return late_creates.note_existing(None, uids, EPOCH - timedelta(seconds=existing.age))


@cache
def find_settled(existing: Existing, owned: tuple[str, ...]) -> frozenset[Key]:
    """Asks the engine. Call `cache_clear` after a change of the engine."""
    return late_creates.find_settled(_stored(existing), _uids(owned), EPOCH)


def _owned(seen: Iterable[ReadObject]) -> tuple[str, ...]:
    return tuple(item.name for item in seen if item.ours)


def _start(component: Component, objects: Objects) -> Pass:
    seen = tuple(ReadObject(*found) for found in objects)
    settled = find_settled(component.existing, _owned(seen))
    return Pass(component._replace(existing=Existing()), seen, settled=settled)


@cache
def _note_existing(existing: Existing, seen: tuple[ReadObject, ...]) -> Existing:
    """Returns `status.existingObjects` at the end of a pass that knows these objects."""
    replaced = any(item.changed for item in seen if item.ours)
    is_same = not (replaced or existing.replaced) and existing.names == _owned(seen)
    return existing if is_same else Existing(_owned(seen), 0 if _owned(seen) else MAX_AGE, replaced)


def operator_steps(state: State, rules: Rules) -> Iterator[State]:
    """Yields every state that may come next without an act of a person or a failure."""
    if state.running is not None:
        yield from _continue(state, state.running, rules, "running")
    elif recovered := _after_recovery(state, rules):
        yield recovered
    elif state.component is not None:
        for component in dict.fromkeys((state.component, *state.cache)):
            yield state._replace(running=_start(component, state.objects))
    if state.abandoned is not None:
        yield from _continue(state, state.abandoned, rules, "abandoned")
    if state.late_write is not None:
        yield _handle(state._replace(late_write=None), state.late_write[0], rules)[0]
    if state.running is None or state.running.elapsed < MAX_PASS_SECONDS:
        yield _tick(state, rules)


def _after_recovery(state: State, rules: Rules) -> State | None:
    """Returns the state after a pass that only stores the signed operation, if the next pass is such a pass."""
    if not (state.component and state.signed and rules.recovers_first):
        return None
    inventory = recover(state.component.inventory, state.signed)
    return inventory and _reply(state, state.component._replace(inventory=inventory), rules)


def disturbances(state: State, rules: Rules) -> Iterator[State]:
    """Yields the states after an edit, a deletion, the death of the caller, or a change of an object by others.

    A running pass does not notice an edit, so only edits between two passes are tried.
    """
    current = state.component
    if current is not None and current.generation != DELETED and state.running is None:
        for generation in {DELETED, min(current.generation + 1, max(WANTED))} - {current.generation}:
            yield _store(state, current._replace(generation=generation), rules)
    if state.running is not None:
        if rules.pass_ends_with_caller:
            updates = (Write(WriteAction.UPDATE, seen.name, seen) for seen in state.running.seen if seen.ours)
            for write in (*(write for write, _ in state.running.writes), *updates):
                yield state._replace(running=None, late_write=_if_still_possible((write, MAX_WRITE_DELAY), rules))
        elif state.abandoned is None:
            yield state._replace(running=None, abandoned=state.running)
    if not state.changed_by_others:
        for name, ours in state.objects:
            if ours:
                yield _change(state, name, ours=None, rules=rules)._replace(changed_by_others=True)
                yield _change(state, name, ours=False, rules=rules)._replace(changed_by_others=True)


def wait_for_dependers(state: State, rules: Rules) -> Iterator[State]:
    """Yields the state after a pass of a deletion that must wait for other Components, and only marks the records."""
    hook_pass = state.running
    if hook_pass and hook_pass.component.generation == DELETED and not hook_pass.writes and state.component:
        marked = tuple(map(_as_unneeded, hook_pass.component.inventory))
        replied = _add_age(Component(DELETED, marked), hook_pass.elapsed)._replace(existing=state.component.existing)
        yield _reply(state, replied, rules)


def _continue(state: State, hook_pass: Pass, rules: Rules, role: str) -> Iterator[State]:
    """Makes the next step of a pass: one of its writes is handled, or it plans. `role` is its field in `State`."""
    for index, (write, record) in enumerate(hook_pass.writes):
        rest = hook_pass._replace(writes=hook_pass.writes[:index] + hook_pass.writes[index + 1 :])
        after, accepted = _handle(state._replace(**{role: rest}), write, rules)
        yield after._replace(**{role: _with_response(getattr(after, role), record, accepted, after.objects)})
    if hook_pass.writes:
        return
    component = hook_pass.component if rules.ages_count_from_read else _add_age(hook_pass.component, hook_pass.elapsed)
    decision = decide(component, tuple(seen._replace(changed=False) for seen in hook_pass.seen), hook_pass.settled)
    if decision.must_store and role == "running" and _may_sign(hook_pass, rules):
        planned = hook_pass.component._replace(inventory=decision.inventory)
        yield state._replace(running=hook_pass._replace(component=planned), signed=WANTED[planned.generation])
    if decision.writes:
        current = {seen.name: seen for seen in hook_pass.seen}
        writes = tuple((write._replace(seen=current.get(write.name)), record) for write, record in decision.writes)
        planned = hook_pass.component._replace(inventory=decision.inventory)
        yield state._replace(**{role: hook_pass._replace(component=planned, writes=writes)})
    elif role == "abandoned" or state.component is None:
        yield state._replace(**{role: None})  # nobody listens
    elif decision.gone:
        yield state._replace(running=None, component=None, signed=(), cache=())
    else:
        age, existing = hook_pass.elapsed if rules.ages_count_from_read else 0, state.component.existing
        replied = _add_age(state.component._replace(inventory=decision.inventory), age)
        existing = _note_existing(existing, hook_pass.seen) if replied.generation != DELETED else existing
        yield _reply(state, replied._replace(existing=existing), rules)


def _may_sign(hook_pass: Pass, rules: Rules) -> bool:
    """Says whether the new objects neither exist nor have a record that is marked for removal."""
    taken = {seen.name for seen in hook_pass.seen}
    if rules.signs_only_unrecorded:
        taken |= {record.name for record in hook_pass.component.inventory}
    return taken.isdisjoint(WANTED[hook_pass.component.generation])


def _reply(state: State, component: Component, rules: Rules) -> State:
    """Ends the running pass. The stored status then has the signed operation, or a later one."""
    return _store(state, component, rules)._replace(running=None, signed=())


@cache
def _with_response(hook_pass: Pass, record: Record, accepted: bool, objects: Objects) -> Pass:
    """Returns the pass with the response to a write; after a refusal, it has read the object again."""
    inventory = tuple(record if accepted and old.name == record.name else old for old in hook_pass.component.inventory)
    others = [seen for seen in hook_pass.seen if seen.name != record.name]
    read_again = [ReadObject(*found) for found in objects if found[0] == record.name]
    component = hook_pass.component._replace(inventory=inventory)
    return hook_pass._replace(component=component, seen=tuple(sorted(others + read_again)))


def _handle(state: State, write: Write, rules: Rules) -> tuple[State, bool]:
    """Returns the state after the API server has handled a write, and whether it was accepted."""
    ours = dict(state.objects).get(write.name)  # None if the object does not exist
    if write.action is WriteAction.CREATE or (ours is None and _may_create(write, rules)):
        return (state, False) if ours is not None else (_change(state, write.name, ours=True, rules=rules), True)
    if ours is None or (rules.writes_are_conditional and (write.seen is None or write.seen.changed)):
        return state, False
    if write.action is WriteAction.DELETE:
        violation = "" if ours else f"{write.name} is deleted, and belongs to somebody else"
        return _change(state, write.name, ours=None, rules=rules)._replace(violation=violation), True
    return _change(state, write.name, ours=True, rules=rules), True


def _may_create(write: Write, rules: Rules) -> bool:
    """The API server creates the object of an update that names no UID, whatever its resourceVersion is."""
    return write.action is WriteAction.UPDATE and not rules.updates_name_uid


def _change(state: State, name: str, ours: bool | None, rules: Rules) -> State:
    """Returns the state with the object changed, or gone for None. All earlier readings of it are outdated."""
    objects = {other: is_ours for other, is_ours in state.objects if other != name} | (
        {} if ours is None else {name: ours}
    )

    def mark_read(seen: ReadObject) -> ReadObject:
        return seen._replace(changed=True) if seen.name == name else seen

    def mark_write(write: Write) -> Write:
        return write._replace(seen=write.seen and mark_read(write.seen))

    def mark_reads(hook_pass: Pass | None) -> Pass | None:
        if hook_pass is None:
            return None
        writes = tuple((mark_write(write), record) for write, record in hook_pass.writes)
        return hook_pass._replace(seen=tuple(map(mark_read, hook_pass.seen)), writes=writes)

    if state.component and ours is None:
        existing = state.component.existing.after_deletion(name)
        state = state._replace(component=state.component._replace(existing=existing))
    return state._replace(
        objects=tuple(sorted(objects.items())),
        running=mark_reads(state.running),
        abandoned=mark_reads(state.abandoned),
        late_write=state.late_write
        and _if_still_possible((mark_write(state.late_write[0]), state.late_write[1]), rules),
    )


def _store(state: State, component: Component, rules: Rules) -> State:
    # The cache has the last two versions.
    cache = () if rules.reads_component_first else (*state.cache, state.component)[-2:]
    return state._replace(component=component, cache=cache)


def _tick(state: State, rules: Rules) -> State:
    """Returns the state one second later. A write that can no longer take effect is lost."""

    def add_second(hook_pass: Pass | None) -> Pass | None:
        return hook_pass and hook_pass._replace(elapsed=min(MAX_AGE, hook_pass.elapsed + 1))

    return state._replace(
        component=state.component and _add_age(state.component, 1),
        running=add_second(state.running),
        abandoned=add_second(state.abandoned),
        late_write=state.late_write and _if_still_possible((state.late_write[0], state.late_write[1] - 1), rules),
        cache=tuple(_add_age(component, 1) for component in state.cache),
    )


def _if_still_possible(late_write: tuple[Write, int], rules: Rules) -> tuple[Write, int] | None:
    write, seconds = late_write
    is_refused = write.seen is not None and write.seen.changed and not _may_create(write, rules)
    return None if seconds < 0 or is_refused else late_write


@cache
def _add_age(component: Component, seconds: int) -> Component:
    records = component.inventory
    aged = tuple(
        record if record.age is None else record._replace(age=min(MAX_AGE, record.age + seconds)) for record in records
    )
    existing = component.existing._replace(age=min(MAX_AGE, component.existing.age + seconds))
    return component._replace(inventory=aged, existing=existing)


class SearchResult(NamedTuple):
    earlier: dict[State, State | None]
    """All visited states, each with the state before it."""
    sources: dict[State, list[State]]
    """For each state, the states from which the operator alone gets to it."""
    violation: State | None

    def find_unsettled(self) -> State | None:
        """Returns a state from which the operator alone cannot settle."""
        unsettled = dict(self.sources)
        settled = deque(filter(_is_settled, unsettled))
        while settled:
            settled += unsettled.pop(settled.popleft(), ())
        return next(iter(unsettled), None)


@without_garbage_collection()
def search(rules: Rules, others_change_objects: bool = True, limit: float = math.inf) -> SearchResult:
    """Visits at most `limit` states, breadth first, up to the first state with a violation."""
    first = State(changed_by_others=not others_change_objects)
    found, queue = SearchResult({first: None}, {first: []}, None), deque([first])
    while queue and len(found.earlier) < limit:
        state = queue.popleft()
        if state.find_violation():
            return found._replace(violation=state)
        own_steps = list(operator_steps(state, rules))
        for index, successor in enumerate((*own_steps, *disturbances(state, rules), *wait_for_dependers(state, rules))):
            if (sources := found.sources.get(successor)) is None:
                found.earlier[successor], sources = state, found.sources.setdefault(successor, [])
                queue.append(successor)
            if index < len(own_steps):
                sources.append(state)
    return found


def _is_settled(state: State) -> bool:
    """Says whether nothing is running, and another pass would change nothing."""
    if state.running or state.late_write or state.signed:
        return False
    if state.component is None:
        return True
    seen = tuple(ReadObject(*found) for found in state.objects)
    decision = decide(state.component._replace(existing=Existing()), seen)
    return decision.settled and decision.inventory == state.component.inventory
