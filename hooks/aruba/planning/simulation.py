"""Runs passes on the copied objects in simulated time, like Metacontroller, until nothing changes any more.

It then confirms the deletions that ask for it, and continues. So a plan shows what a confirmation would destroy.
"""

import heapq
from collections.abc import Callable, Iterable
from datetime import datetime, timedelta
from enum import StrEnum
from functools import partial
from math import ceil, floor
from typing import NamedTuple

from hooks.aruba.engine.observe.differences.values import actual_values, as_set
from hooks.aruba.engine.observe.preflight.seed_minimum import raise_to_minimums
from hooks.aruba.engine.observe.replacement.rebuild import OMITTED, parse_values
from hooks.aruba.engine.read.other_object import ids_in
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.resize import RESIZING_REASON
from hooks.aruba.engine.read.status import read_status
from hooks.aruba.engine.reconcile import reconcile
from hooks.aruba.engine.report.events import describe_release
from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.moves import MOVED, moved_from
from hooks.aruba.model.phases import Reason
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Call
from hooks.aruba.planning.pass_filter import PassFilter
from hooks.aruba.planning.shadow_cloud import ShadowCloud
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.aruba.planning.values import FieldChange, changed_values, created_values, disruptions, removed_items
from hooks.common.advice import Message
from hooks.common.advice.details import read_message
from hooks.common.deadline import own_deadline
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED, CONFIRMED_DATA, DELETION_CONFIRMED
from hooks.common.times import format_time
from hooks.common.webhook_api.replies import FinalizeReply, RetryLater
from hooks.common.webhook_api.requests import Parent, SyncCall

QUIET_PERIOD = 300
"""The simulation ends after these seconds without a change."""
IDLE_PERIOD = 10
"""After these seconds without a change, the passes that were left out run."""
MAX_DURATION = 7200
MAX_RESYNC = QUIET_PERIOD - 60
TICK = 0.01
PASS_TIMEOUT = 22.0
RESIZE_WARNINGS = (
    "the server is down until the new one is ready",
    "the operator does not delete its volumes or its public address, and gives them to the new server",
)
REPLACEMENT_WARNINGS = ("it is deleted after the new one is ready, or before, if the cloud does not allow both",)


class ShadowClock:
    """A clock with simulated time."""

    def __init__(self, start: datetime) -> None:
        self._start = start
        self.at = start

    def now(self) -> datetime:
        return self.at

    def monotonic(self) -> float:
        return (self.at - self._start).total_seconds()


class PlanVerb(StrEnum):
    ADD = "add"
    CHANGE = "change"
    DESTROY = "destroy"
    ADOPT = "adopt"
    RELEASE = "release"
    MOVE = "move"


class PlannedAction(NamedTuple):
    """One action for an object; `call` is None if it needs no request of its own, as for an adoption."""

    kind: str
    path: str
    call: Call | None
    verb: PlanVerb
    fields: tuple[FieldChange, ...] = ()
    remark: str = ""
    irreversible: bool = False
    """It destroys what no manifest brings back: data, a key or an address."""
    warnings: tuple[str, ...] = ()
    item: str = ""
    """The item of a keyed list, such as `nodePools[old]`, if only that item is destroyed."""
    irreversible_fields: tuple[str, ...] = ()
    """The changed fields that can only grow."""
    after_resume: bool = False
    """It happens only after the object, or what writes the object, is resumed."""
    after_confirmation: bool = False
    """It happens only after a person has confirmed a deletion."""


class FinalStatus(NamedTuple):
    """The final status of an object. `done`: it has reached its `goal`."""

    kind: str
    path: str
    phase: str
    done: bool
    message: Message
    goal: str = "Ready"
    is_invalid: bool = False
    """The operator has refused the spec without asking the cloud."""
    is_suspended: bool = False
    """The object gets this status only after it is resumed."""
    is_observed: bool = False
    """The mode `observe` keeps the operator from making a change."""
    asks: bool = False
    """The deletion of the object asks for a confirmation."""
    after_confirmation: bool = False
    """The object reaches its goal only after a person has confirmed its deletion, or that of another object."""


class _PassResult(NamedTuple):
    changed: bool
    next_pass_after: float
    is_retried: bool = False
    """The pass has ended without a status."""


class _WorkQueue:
    """The next pass of each object. Those that are due at the same time run in the order of their arrival."""

    def __init__(self) -> None:
        self.positions: dict[Key, int] = {}
        self._due: dict[Key, float] = {}
        self._heap: list[tuple[float, int, Key]] = []
        self._last = 0.0, -1

    def add(self, key: Key, due: float) -> None:
        if key not in self._due or due < self._due[key]:
            self._due[key] = due
            heapq.heappush(self._heap, (due, self.positions.setdefault(key, len(self.positions)), key))

    def wake(self, key: Key) -> None:
        """Queues an object in this round or, if the round is already past its position, in the next round."""
        now, position = self._last
        self.add(key, now if self.positions.get(key, position + 1) > position else now + TICK)

    def pop(self, before: float) -> tuple[float, Key] | None:
        while self._heap and self._heap[0][0] < before:
            due, position, key = heapq.heappop(self._heap)
            if self._due.get(key) == due:
                del self._due[key]
                self._last = due, position
                return due, key
        return None


class PlanSimulation:
    def __init__(
        self,
        catalog: Catalog,
        objects: ShadowObjects,
        resources: ShadowCloud,
        clock: ShadowClock,
        settings: EngineSettings,
    ) -> None:
        self._catalog = catalog
        self._objects = objects
        self._resources = resources
        self._clock = clock
        self._settings = settings
        self._ports = Ports(resources, objects, clock)
        self._replaced: set[Key] = set()
        self._last_replaced: dict[str, str] = {}
        """By the ID of the project: the server whose replacement has ended last."""
        self.planned: list[PlannedAction] = []

    async def run(self, keys: list[Key], on_pass: Callable[[], None]) -> None:
        """Runs the passes when they are due. A change queues its object and the objects that watch it."""
        queue, start, changed_at = _WorkQueue(), self._clock.at, 0.0
        for key in (*keys, *self._objects.set_deletion_timestamps(format_time(start))):
            queue.add(key, 0.0)
        passes = PassFilter(self._catalog, self._objects, keys)
        while True:
            patience = IDLE_PERIOD if passes.postponed else QUIET_PERIOD
            entry = queue.pop(min(changed_at + patience, MAX_DURATION))
            if entry is None and not passes.postponed:
                return
            if entry is None:
                for key in passes.stop():
                    queue.wake(key)
                continue
            now, key = entry
            if passes.postpones(key, now):
                self._objects.watch_again(key)
                if passes.needs_timer(key):
                    queue.add(key, floor(now) + 1)
                continue
            self._clock.at = start + timedelta(seconds=now)
            if await self._run_and_requeue(key, now, queue, passes):
                changed_at = now
            on_pass()

    async def _run_and_requeue(self, key: Key, now: float, queue: _WorkQueue, passes: PassFilter) -> bool:
        """Runs a pass, and queues the passes that follow from it. Returns whether it has changed anything."""
        changed, after, is_retried = await self._run_pass(key)
        woken = passes.record_pass(key, now, is_retried=is_retried)
        woken += self._objects.set_deletion_timestamps(format_time(self._clock.at))
        woken += self._objects.pop_triggered()
        if not passes.is_complete(key):
            # Whole seconds let the timers of many objects end together, so that their owner has one pass for all.
            queue.add(key, ceil(now + max(after, TICK)))
            if changed:
                woken.append(key)
        for other in woken:
            queue.wake(other)
        return changed

    async def confirm_deletions(self, keys: list[Key], on_pass: Callable[[], None]) -> set[Key]:
        """Answers each question as the command `confirm` would, and continues. Returns the objects that have asked."""
        objects, first = self._objects, len(self.planned)
        answered: set[Key] = set()
        while asking := [key for key in objects.deleted if key not in answered and _asks(objects.get(key))]:
            for item in filter(None, map(objects.get, asking)):
                consent = {DELETION_CONFIRMED: item["metadata"]["uid"], CONFIRMED_DATA: ""}
                is_permission = self._catalog[item["kind"]].allows
                objects.annotate(item, {DELETE_POLICY: "delete"} if is_permission else consent)
            answered.update(asking)
            await self.run([*keys, *objects.deleted], on_pass)
        self.planned[first:] = [action._replace(after_confirmation=True) for action in self.planned[first:]]
        return answered

    async def _run_pass(self, key: Key) -> _PassResult:
        kind, item = self._catalog[key.kind], self._objects.get(key)
        finalizing = key in self._objects.deleted
        deleted_before = item is not None and item["metadata"].get("deletionTimestamp") and not finalizing
        if item is None or deleted_before or self._objects.stays_refused(key):
            return _PassResult(False, MAX_DURATION)
        parent = Parent.model_validate(item)
        call = SyncCall(parent=parent, related=self._objects.watch_related(key, parent), finalizing=finalizing)
        calls_before, events_before = len(self._resources.sent), len(self._objects.events)
        with own_deadline(self._clock, PASS_TIMEOUT):
            reply = await reconcile(kind, self._catalog, call, self._ports, self._settings)
        events = self._objects.events[events_before:]
        status = {} if isinstance(reply, RetryLater) else reply.status
        self._record_calls(key, self._resources.sent[calls_before:], events, status)
        if isinstance(reply, RetryLater):
            return _PassResult(self._objects.get(key) != item, float(reply.retry_after), is_retried=True)
        self._record_ownership(kind, parent, status, events)
        if isinstance(reply, FinalizeReply) and reply.finalized:
            self._objects.remove(key)
            return _PassResult(True, MAX_DURATION)
        if (parent.status or {}).get("resize") and not reply.status.get("resize"):
            self._last_replaced[reply.status.get("projectID", "")] = f"{kind} {parent.metadata.path}"
        changed = self._objects.write_status(key, {**reply.status, "observedGeneration": parent.metadata.generation})
        # Metacontroller's resync shows a waiting object what has changed elsewhere, such as a name that became free.
        after = reply.resyncAfterSeconds or MAX_DURATION
        if not _is_ready(reply.status):
            after = min(after, MAX_RESYNC)
        return _PassResult(changed or self._objects.get(key) != item, after)

    def _record_resize(self, key: Key, call: Call, name: str, item: Raw) -> None:
        """Records the DELETE of a resize or a rebuild, which frees the volumes and the address for the new server."""
        kind, record = self._catalog[key.kind], item["status"].get("resize") or {}
        rebuilt = record.get("rebuiltFields") or []
        changes = [_rebuilt_value(kind, field, item) for field in rebuilt]
        if item["status"].get(name, item["spec"][name]) != item["spec"][name]:
            changes.append(FieldChange(name, item["status"][name], item["spec"][name]))
        warnings = [*RESIZE_WARNINGS, *record.get("losses", ())]
        if earlier := self._last_replaced.get(item["status"].get("projectID")):
            warnings.insert(0, f"this begins after {earlier} is replaced and Ready")
        if any(kind.by_name[field].exclusive for field in rebuilt):
            warnings.append("the new server starts from the other boot volume, without the files on the old one")
        elif "keyPairReference" in rebuilt:
            warnings.append("the old SSH key stays on the boot volume, and still works until you remove it there")
        path = key.path
        remark = f"{call.path.rpartition('/')[2]}, replaced for a {'rebuild' if rebuilt else 'resize'}"
        self.planned.append(
            PlannedAction(str(kind), path, call, PlanVerb.DESTROY, tuple(changes), remark, warnings=tuple(warnings))
        )
        self._replaced.add(key)
        self._release_used(kind, item["status"])

    def _release_used(self, kind: Kind, status: Raw) -> None:
        """Frees the volumes and the addresses of a deleted resource for others."""
        for field in kind.occupies:
            for used_id in ids_in(status, field.id_field):
                self._resources.release(used_id)

    def _record_change(self, key: Key, call: Call, states: tuple[Live, Live], events: list[str]) -> None:
        """Records a change, and the destruction of each item that it removes from a keyed list."""
        kind = self._catalog[key.kind]
        action = partial(PlannedAction, kind.names.kind, key.path)
        fields = tuple(changed_values(kind, *states, self._objects.names))
        if kind.rotation and call.rotates:
            fields += (FieldChange(kind.rotation.field, "(hidden)", "(the value of the Secret)"),)
        remark = "drift: somebody changed it in the cloud" if "DriftCorrected" in events else ""
        change = action(call, PlanVerb.CHANGE, fields, remark, warnings=tuple(disruptions(kind, *states)))
        growing = {field.name for field in kind.fields if field.grows}
        grown = tuple(field.name for field in fields if field.name in growing and field.new)
        self.planned.append(change._replace(irreversible_fields=grown))
        self.planned += (action(None, PlanVerb.DESTROY, item=name) for name in removed_items(kind, *states))
        for field in (field for field in kind.references if field.exclusive and field.name in kind.mutable):
            before, after = (as_set(actual_values(kind, state)[field.name]) for state in states)
            for detached_id in before - after:
                self._resources.release(detached_id)

    def _record_calls(self, key: Key, calls: list[Call], events: list[str], status: Raw) -> None:
        kind, item = self._catalog[key.kind], self._objects.get(key) or {}
        action = partial(PlannedAction, kind.names.kind, key.path)
        for call in calls:
            if kind.occupies:
                self._resources.occupy(call)
            if call.method == "DELETE" and kind.resize is not None and RESIZING_REASON in events:
                self._record_resize(key, call, kind.resize.field, item)
            elif call.method == "DELETE" and "Replaced" in events:
                remark = f"{call.path.rpartition('/')[2]}, replaced by a new one"
                self.planned.append(action(call, PlanVerb.DESTROY, remark=remark, warnings=REPLACEMENT_WARNINGS))
            elif call.method == "DELETE":
                resource_id = call.path.rpartition("/")[2]
                self.planned.append(action(call, PlanVerb.DESTROY, remark=resource_id, irreversible=kind.holds_data))
                self._release_used(kind, item.get("status") or {})
            elif self._resources.last_change is not None:
                self._record_change(key, call, self._resources.last_change, events)
            elif key in self._replaced:  # the deletion of the old server shows the changed fields
                self.planned.append(action(call, PlanVerb.ADD, remark="the new server"))
            else:
                values = tuple(created_values(raise_to_minimums(kind, item.get("spec") or {}, status)))
                remark = _describe_overwrite(kind, item)
                self.planned.append(action(call, PlanVerb.ADD, values, remark, irreversible=bool(remark)))

    def _record_ownership(self, kind: Kind, parent: Parent, status: Raw, events: list[str]) -> None:
        """Records the actions that send no request."""
        action = partial(PlannedAction, kind.names.kind, parent.metadata.path, None)
        resource = f"the resource {status.get('resourceID')}"
        if "Adopted" in events:
            self.planned.append(action(PlanVerb.ADOPT, remark=f"adopts {resource}"))
        if MOVED in events and (old := moved_from(parent.metadata)):
            remark = f"takes over {resource} from {kind} {old.namespace}/{old.name}"
            self.planned.append(action(PlanVerb.MOVE, remark=remark))
        if "Released" in events:
            self.planned.append(action(PlanVerb.RELEASE, remark=describe_release(read_status(parent))))


async def simulate(
    catalog: Catalog,
    objects: ShadowObjects,
    resources: ShadowCloud,
    clock: ShadowClock,
    settings: EngineSettings,
    keys: Iterable[Key],
    on_pass: Callable[[], None] = lambda: None,
) -> tuple[list[PlannedAction], list[FinalStatus]]:
    """Returns the actions for these objects in order, and the final status of each. Calls `on_pass` after each pass."""
    applied = list(keys)
    simulation = PlanSimulation(catalog, objects, resources, clock, settings)
    await simulation.run(applied, on_pass)
    done = {key for key in (*applied, *objects.deleted) if _final_status(key, objects).done}
    answered = await simulation.confirm_deletions(applied, on_pass)
    reported = dict.fromkeys((*(key for key in applied if not _has_moved(objects.get(key))), *objects.deleted))
    outcomes = []
    for key in reported:
        outcome = _final_status(key, objects)
        outcomes.append(outcome._replace(asks=key in answered, after_confirmation=outcome.done and key not in done))
    return simulation.planned, outcomes


def _asks(item: Raw | None) -> bool:
    return bool(condition_of((item or {}).get("status"), "Ready").get("reason") == CONFIRMATION_REQUIRED)


def _rebuilt_value(kind: Kind, name: str, item: Raw) -> FieldChange:
    """Returns the old and the new object of an edited reference. User data is never shown."""
    if kind.by_name[name].ignored:
        return FieldChange(name, "(old value)", item["spec"].get(name))
    if kind.by_name[name].to is None:
        return FieldChange(name, "(hidden)", "(changed)")
    old = parse_values(item["status"].get("builtFrom") or ()).get(name, OMITTED)
    references = named_references(kind, item["spec"], item["metadata"].get("namespace"))
    new = next((f"{ref.namespace}/{ref.name}" for field, ref in references if field.name == name), OMITTED.name)
    return FieldChange(name, old.name, new)


def _has_moved(item: Raw | None) -> bool:
    """Whether this is the old object of a rename, which has no goal but to be pruned."""
    return bool(condition_of((item or {}).get("status"), "Ready").get("reason") == MOVED)


def _describe_overwrite(kind: Kind, item: Raw) -> str:
    refs = named_references(kind, item.get("spec") or {}, item["metadata"].get("namespace"))
    targets = (f"{field.target_kind} {ref}" for field, ref in refs if field.overwrites)
    return next((f"overwrites all data of {target}" for target in targets), "")


def _is_ready(status: Raw) -> bool:
    return any(c["type"] == "Ready" and c["status"] == "True" for c in status.get("conditions") or ())


def _final_status(key: Key, objects: ShadowObjects) -> FinalStatus:
    item = objects.get(key) or {}
    status = item.get("status") or {}
    message = read_message(status, str(status.get("message") or ""))
    done, goal = (not item, "gone") if key in objects.deleted else (_is_ready(status), "Ready")
    reason = condition_of(status, "Ready").get("reason")
    is_invalid = reason in (Reason.VALIDATION_FAILED, Reason.INTENTION_FAILED)
    phase = str(status.get("phase") or "")
    return FinalStatus(key.kind, key.path, phase, done, message, goal, is_invalid, is_observed=reason == "Observing")
