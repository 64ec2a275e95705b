"""Runs passes on the copied objects in simulated time, like Metacontroller, until nothing changes any more."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from enum import StrEnum
from functools import partial
from typing import NamedTuple

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.reconcile import reconcile
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Call
from hooks.aruba.planning.objects import Key, Objects
from hooks.aruba.planning.resources import Resources
from hooks.aruba.planning.values import Value, changed_values, created_values
from hooks.contract.replies import FinalizeReply, RetryLater
from hooks.contract.requests import Parent, SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.times import format_time

QUIET = timedelta(minutes=5)
"""The simulation ends after this time without a change."""
LONGEST = timedelta(hours=2)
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


class Planned(NamedTuple):
    """One action for an object; `call` is None if it needs no request, as for an adoption."""

    kind: str
    path: str
    call: Call | None
    verb: Verb
    fields: tuple[Value, ...] = ()
    remark: str = ""


class Outcome(NamedTuple):
    """The final status of an object. `done`: it has reached its `goal`."""

    kind: str
    path: str
    phase: str
    done: bool
    message: str
    goal: str = "Ready"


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

    async def run(self, keys: list[Key]) -> None:
        """Runs the passes when they are due. After a change all objects are due, because any may refer to that one."""
        due = dict.fromkeys(keys, self._clock.at)
        last = start = self._clock.at
        while due and self._clock.at - last < QUIET and self._clock.at - start < LONGEST:
            due |= dict.fromkeys(self._objects.stamp_deletions(format_time(self._clock.at)), self._clock.at)
            key = min(due, key=lambda one: due[one])
            self._clock.at = max(self._clock.at, due[key])
            changed, after = await self._pass(key)
            due[key] = self._clock.at + timedelta(seconds=max(after, 0.05))
            if changed:
                last = self._clock.at
                due = {one: min(at, self._clock.at + timedelta(seconds=0.01)) for one, at in due.items()}

    async def _pass(self, key: Key) -> tuple[bool, float]:
        """Runs one pass. Returns whether it changed anything, and the seconds until the next one."""
        kind, item = self._kinds[key[0]], self._objects.get(key)
        finalizing = key in self._objects.deleted
        if (
            item is None
            or (item["metadata"].get("deletionTimestamp") and not finalizing)
            or self._objects.stays_refused(key)
        ):
            return False, QUIET.total_seconds()
        parent = Parent.model_validate(item)
        call = SyncCall(parent=parent, related=self._objects.related(kind, parent), finalizing=finalizing)
        calls, events = len(self._resources.sent), len(self._objects.events)
        deadline = Deadline(self._clock.monotonic() + BUDGET)
        reply = await reconcile(kind, self._catalog, call, self._ports, self._policy, deadline)
        self._record(key, self._resources.sent[calls:], self._objects.events[events:])
        if isinstance(reply, RetryLater):
            return self._objects.get(key) != item, float(reply.retry_after)
        if isinstance(reply, FinalizeReply) and reply.finalized:
            self._objects.remove(key)
            return True, LONGEST.total_seconds()
        changed = self._objects.write_status(key, {**reply.status, "observedGeneration": parent.metadata.generation})
        return changed or self._objects.get(key) != item, reply.resyncAfterSeconds or 30.0

    def _record(self, key: Key, calls: list[Call], events: list[tuple[str, str]]) -> None:
        kind, item, messages = self._kinds[key[0]], self._objects.get(key) or {}, dict(events)
        step = partial(Planned, kind.names.kind, f"{key[1]}/{key[2]}")
        for call in calls:
            if call.method == "DELETE":
                self.planned.append(step(call, Verb.DESTROY, remark=call.path.rpartition("/")[2]))
            elif self._resources.last_change is not None:
                fields = tuple(changed_values(kind, *self._resources.last_change, self._objects.names()))
                remark = "drift: somebody changed it in the cloud" if "DriftCorrected" in messages else ""
                self.planned.append(step(call, Verb.CHANGE, fields, remark))
            else:
                self.planned.append(step(call, Verb.ADD, tuple(created_values(item.get("spec") or {}))))
        if "Adopted" in messages:
            remark = messages["Adopted"].partition(";")[0].replace("Adopted", "adopts")
            self.planned.append(step(None, Verb.ADOPT, remark=remark))
        if "Released" in messages:
            self.planned.append(step(None, Verb.RELEASE, remark=messages["Released"].partition("; ")[2]))


async def play(
    catalog: Catalog,
    objects: Objects,
    resources: Resources,
    clock: ShadowClock,
    policy: EngineSettings,
    keys: Iterable[Key],
) -> tuple[list[Planned], list[Outcome]]:
    """Returns the actions for these objects in order, and the final status of each."""
    applied = list(keys)
    player = Player(catalog, objects, resources, clock, policy)
    await player.run(applied)
    kinds = {kind.names.plural: kind.names.kind for kind in catalog}
    return player.planned, [_outcome(kinds[key[0]], key, objects) for key in objects.deleted or applied]


def _outcome(kind: str, key: Key, objects: Objects) -> Outcome:
    item = objects.get(key) or {}
    status = item.get("status") or {}
    ready = any(c["type"] == "Ready" and c["status"] == "True" for c in status.get("conditions") or ())
    message = str(status.get("message") or "")
    done, goal = (not item, "gone") if key in objects.deleted else (ready, "Ready")
    return Outcome(kind, f"{key[1]}/{key[2]}", str(status.get("phase") or ""), done, message, goal)
