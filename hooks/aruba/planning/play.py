"""Runs passes on the copied objects in simulated time, like Metacontroller, until nothing changes any more."""

from __future__ import annotations

import heapq
from collections.abc import Callable, Iterable
from datetime import datetime, timedelta
from enum import StrEnum
from functools import partial
from math import ceil
from typing import NamedTuple

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.reconcile import reconcile
from hooks.aruba.engine.report.wording import SETS_SECRET
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.moves import MOVED
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Call
from hooks.aruba.planning.objects import Key, Objects
from hooks.aruba.planning.resources import Resources
from hooks.aruba.planning.values import Value, changed_values, created_values
from hooks.contract.replies import FinalizeReply, RetryLater
from hooks.contract.requests import Parent, SyncCall
from hooks.meta.conditions import condition_of
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.times import format_time

QUIET = 300
"""The simulation ends after these seconds without a change."""
LONGEST = 7200
RESYNC = QUIET - 60
MOMENT = 0.01
BUDGET = 22.0


class ShadowClock:
    """A clock with simulated time."""

    def __init__(self, start: datetime) -> None:
        self._start = start
        self.at = start

    def now(self) -> datetime:
        return self.at

    def monotonic(self) -> float:
        return (self.at - self._start).total_seconds()


class Verb(StrEnum):
    ADD = "add"
    CHANGE = "change"
    DESTROY = "destroy"
    ADOPT = "adopt"
    RELEASE = "release"
    MOVE = "move"


class Planned(NamedTuple):
    """One action for an object; `call` is None if it needs no request, as for an adoption."""

    kind: str
    path: str
    call: Call | None
    verb: Verb
    fields: tuple[Value, ...] = ()
    remark: str = ""
    irreversible: bool = False
    """It destroys what no manifest brings back: data, a key or an address."""


class Outcome(NamedTuple):
    """The final status of an object. `done`: it has reached its `goal`."""

    kind: str
    path: str
    phase: str
    done: bool
    message: str
    goal: str = "Ready"


class _Agenda:
    """The next pass of each object. Those that are due at the same time run in the order of their arrival."""

    def __init__(self) -> None:
        self.places: dict[Key, int] = {}
        self._due: dict[Key, float] = {}
        self._heap: list[tuple[float, int, Key]] = []
        self._last = 0.0, -1

    def add(self, key: Key, due: float) -> None:
        if key not in self._due or due < self._due[key]:
            self._due[key] = due
            heapq.heappush(self._heap, (due, self.places.setdefault(key, len(self.places)), key))

    def wake(self, key: Key) -> None:
        """Gives an object a pass in this round or, if its turn is over, in the next one."""
        now, place = self._last
        self.add(key, now if self.places.get(key, place + 1) > place else now + MOMENT)

    def next(self, before: float) -> tuple[float, Key] | None:
        while self._heap and self._heap[0][0] < before:
            due, place, key = heapq.heappop(self._heap)
            if self._due.get(key) == due:
                del self._due[key]
                self._last = due, place
                return due, key
        return None


class Player:
    """One simulation."""

    def __init__(
        self, catalog: Catalog, objects: Objects, resources: Resources, clock: ShadowClock, policy: EngineSettings
    ) -> None:
        self._catalog = catalog
        self._kinds = {kind.names.plural: kind for kind in catalog}
        self._objects = objects
        self._resources = resources
        self._clock = clock
        self._policy = policy
        self._ports = Ports(resources, objects, clock)
        self.planned: list[Planned] = []

    async def run(self, keys: list[Key], passed: Callable[[], None]) -> None:
        """Runs the passes when they are due. A change wakes its object and those that have it as a related one."""
        agenda, start, last = _Agenda(), self._clock.at, 0.0
        for key in (*keys, *self._objects.stamp_deletions(format_time(start))):
            agenda.add(key, 0.0)
        while found := agenda.next(min(last + QUIET, LONGEST)):
            now, key = found
            self._clock.at = start + timedelta(seconds=now)
            changed, after = await self._pass(key)
            passed()
            # Whole seconds let the timers of many objects end together, so that their owner has one pass for all.
            agenda.add(key, ceil(now + max(after, MOMENT)))
            deleted = self._objects.stamp_deletions(format_time(self._clock.at))
            for other in (*deleted, *self._objects.woken(), *([key] if changed else ())):
                agenda.wake(other)
            last = now if changed else last

    async def _pass(self, key: Key) -> tuple[bool, float]:
        """Runs one pass. Returns whether it changed anything, and the seconds until the next one."""
        kind, item = self._kinds[key[0]], self._objects.get(key)
        finalizing = key in self._objects.deleted
        if (
            item is None
            or (item["metadata"].get("deletionTimestamp") and not finalizing)
            or self._objects.stays_refused(key)
        ):
            return False, LONGEST
        parent = Parent.model_validate(item)
        call = SyncCall(parent=parent, related=self._objects.related(key, parent), finalizing=finalizing)
        calls, events = len(self._resources.sent), len(self._objects.events)
        deadline = Deadline(self._clock.monotonic() + BUDGET)
        reply = await reconcile(kind, self._catalog, call, self._ports, self._policy, deadline)
        self._record(key, self._resources.sent[calls:], self._objects.events[events:])
        if isinstance(reply, RetryLater):
            return self._objects.get(key) != item, float(reply.retry_after)
        if isinstance(reply, FinalizeReply) and reply.finalized:
            self._objects.remove(key)
            return True, LONGEST
        changed = self._objects.write_status(key, {**reply.status, "observedGeneration": parent.metadata.generation})
        # Metacontroller's resync shows a waiting object what has changed elsewhere, such as a name that became free.
        after = reply.resyncAfterSeconds or LONGEST
        return changed or self._objects.get(key) != item, after if _is_ready(reply.status) else min(after, RESYNC)

    def _record(self, key: Key, calls: list[Call], events: list[tuple[str, str]]) -> None:
        kind, item, messages = self._kinds[key[0]], self._objects.get(key) or {}, dict(events)
        step = partial(Planned, kind.names.kind, f"{key[1]}/{key[2]}")
        for call in calls:
            if call.method == "DELETE":
                # The cloud deletes only an empty project, and only the record of a restore.
                lost = not (kind.recreate or kind.inventory or kind.overwrites)
                self.planned.append(step(call, Verb.DESTROY, remark=call.path.rpartition("/")[2], irreversible=lost))
            elif self._resources.last_change is not None:
                fields = tuple(changed_values(kind, *self._resources.last_change, self._objects.names))
                if kind.rotation and any(SETS_SECRET in message for message in messages.values()):
                    fields += (Value(kind.rotation.field, "(hidden)", "(the value of the Secret)"),)
                remark = "drift: somebody changed it in the cloud" if "DriftCorrected" in messages else ""
                self.planned.append(step(call, Verb.CHANGE, fields, remark))
            else:
                values, remark = tuple(created_values(item.get("spec") or {})), _overwritten(kind, item)
                self.planned.append(step(call, Verb.ADD, values, remark, irreversible=bool(remark)))
        if "Adopted" in messages:
            remark = messages["Adopted"].partition(";")[0].replace("Adopted", "adopts")
            self.planned.append(step(None, Verb.ADOPT, remark=remark))
        if MOVED in messages:
            remark = messages[MOVED].partition(";")[0].replace("Took", "takes")
            self.planned.append(step(None, Verb.MOVE, remark=remark))
        if "Released" in messages:
            self.planned.append(step(None, Verb.RELEASE, remark=messages["Released"].partition("; ")[2]))


async def play(
    catalog: Catalog,
    objects: Objects,
    resources: Resources,
    clock: ShadowClock,
    policy: EngineSettings,
    keys: Iterable[Key],
    passed: Callable[[], None] = lambda: None,
) -> tuple[list[Planned], list[Outcome]]:
    """Returns the actions for these objects in order, and the final status of each. Calls `passed` after each pass."""
    applied = list(keys)
    player = Player(catalog, objects, resources, clock, policy)
    await player.run(applied, passed)
    kinds = {kind.names.plural: kind.names.kind for kind in catalog}
    reported = dict.fromkeys((*(key for key in applied if not _has_moved(objects.get(key))), *objects.deleted))
    return player.planned, [_outcome(kinds[key[0]], key, objects) for key in reported]


def _has_moved(item: Raw | None) -> bool:
    """Whether this is the old object of a rename, which has no goal but to be pruned."""
    return bool(condition_of((item or {}).get("status"), "Ready").get("reason") == MOVED)


def _overwritten(kind: Kind, item: Raw) -> str:
    named = named_references(kind, item.get("spec") or {}, item["metadata"].get("namespace"))
    targets = (f"{field.to.kind} {ref.namespace}/{ref.name}" for field, ref in named if field.overwrites and field.to)
    return next((f"overwrites all data of {target}" for target in targets), "")


def _is_ready(status: Raw) -> bool:
    return any(c["type"] == "Ready" and c["status"] == "True" for c in status.get("conditions") or ())


def _outcome(kind: str, key: Key, objects: Objects) -> Outcome:
    item = objects.get(key) or {}
    status = item.get("status") or {}
    message = str(status.get("message") or "")
    done, goal = (not item, "gone") if key in objects.deleted else (_is_ready(status), "Ready")
    return Outcome(kind, f"{key[1]}/{key[2]}", str(status.get("phase") or ""), done, message, goal)
