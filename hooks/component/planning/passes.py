"""Runs the passes of one Component in a plan, and records their writes."""

from collections.abc import Callable, Collection, Container, Iterable
from datetime import timedelta
from functools import partial
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.deadline import own_deadline
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, with_annotations
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.common.times import format_time
from hooks.component.controllers.deletion.finalize import delete_inventory
from hooks.component.controllers.dependencies import LiveDependencies
from hooks.component.controllers.desired.own_objects import can_find, lookups_of
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.reconcile import apply_component
from hooks.component.controllers.stores.cascade import Propagation
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.pruning.consent import annotate_after_deletion
from hooks.component.engine.decide.pruning.keep_or_delete import delete_policies
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.kinds import read_kinds, read_owner
from hooks.component.engine.report.outcome import DELETED, REQUEUE_NOW, Outcome, failed
from hooks.component.engine.report.status import build_reply
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component, read_component, waits_for_readiness
from hooks.component.model.confirmation import confirmed_tokens
from hooks.component.model.dependencies import dependency_names
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.keys import component_key_of, record_key
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import CONFIRM, LOCAL
from hooks.component.model.owners import is_foreign
from hooks.component.model.status import Item, Reason, State
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave
from hooks.component.planning.ended_waits import PlannedComponent
from hooks.component.planning.ports import NoPlanError, OperatorObjects, PassObservations, PlannedKube
from hooks.component.planning.shadow import ShadowCluster, ShadowWrite
from hooks.component.planning.sources import UnknownResultError
from hooks.component.planning.suspension import resume_component, resume_dependent

MAX_PASSES = 100
MAX_LOOKUP_REPEATS = 10
"""Ends the plan of templates that never stop changing what they look up."""
PASS_TIMEOUT = 300.0
_Obstacle = tuple[str, Message]
"""What would happen, and why."""


class RunContext(NamedTuple):
    """What the runs of one plan share."""

    ports: Ports
    own: OperatorObjects
    kube: PlannedKube
    is_unfinished: Callable[[Key], bool]
    """Says whether the plan has still to find out what a Component does."""
    holds_parent: Callable[[Key, bool], bool]
    """Says whether a parent must wait for its child, given whether the plan has written the child."""
    kept: set[Key]
    """The objects that deleted Components leave behind for the sake of others."""


class ComponentPasses:
    """The passes of one Component so far. A run that waits for other Components is continued after those."""

    def __init__(self, raw: Raw, context: RunContext, *, is_requested: bool) -> None:
        self.name = component_key_of(raw)
        self._first: Raw = {"status": {}} | raw
        self._first_inventory = _inventory_of(self._first)
        self.raw: Raw = self._first
        self.is_requested = is_requested
        self.is_below_dropped = False
        """A Component above this one is pruned, now or after a confirmation."""
        self.is_patient = True
        """The run stops where a hand-over is awaited, instead of letting the time pass."""
        self.is_waiting = False
        self.is_outdated = True
        """No pass has seen the Component as it is now."""
        self.outcome: Outcome | None = None
        self.writes: list[ShadowWrite] = []
        self._context = context
        self._error: NoPlanError | UnknownResultError | None = None
        self._observed = PassObservations(holds_parent=context.holds_parent)
        self._items: dict[Key, Item] = {}
        """The last record of each object."""
        self._left_behind: list[ObjectChange] = []
        self._skipped: list[_Obstacle] = []
        self._takeover_obstacle: Message | None = None
        self._time_skipped = timedelta()
        self._lookup_repeats = 0
        self.is_resumed = False
        """The passes ignore `spec.suspend`."""
        self._resumed_dependents: set[Key] = set()
        self._writes_before_resume: int | None = None
        """How many writes happen while the suspensions last. None if the plan has not ended any."""
        self._is_ready_before_resume = True

    @property
    def is_local(self) -> bool:
        return self._observed.server == LOCAL

    @property
    def is_deleted(self) -> bool:
        return "deletionTimestamp" in self.raw["metadata"] and "deletionTimestamp" not in self._first["metadata"]

    @property
    def children(self) -> list[Key]:
        """The Components in its inventory. They follow their sources even if this run has failed."""
        keys = map(record_key, self.raw["status"].get("inventory") or ())
        is_local = self.is_local and not self.raw["spec"].get("kubeConfig")
        return [key for key in keys if is_local and key[:2] == COMPONENT_KIND]

    @property
    def has_failed(self) -> bool:
        return self.outcome is not None and self.outcome.state is State.ERROR

    @property
    def is_held_by_child(self) -> bool:
        return self.outcome is not None and self.outcome.progress.waits_for_objects and self._observed.awaits_child

    @property
    def depends_on_others(self) -> bool:
        """Whether the writes of other Components could still change the result."""
        if self.outcome is None or self.outcome is DELETED:
            return False
        return self.outcome.state is not State.READY or bool(self.outcome.unconfirmed or self.outcome.claims)

    def update(self, raw: Raw) -> None:
        """Continues with the Component as another one has written it. The API server knows only its old status."""
        self.raw = raw | {"status": self.raw["status"]}
        self.is_outdated = True

    def follow_lookups(self, written: Iterable[Key]) -> bool:
        """Says whether the run must continue, because a lookup of its templates can find one of these objects."""
        rendered = self._observed.rendered
        if rendered is None or self.is_deleted or self._lookup_repeats >= MAX_LOOKUP_REPEATS:
            return False
        lookups = lookups_of(rendered)
        is_affected = any(can_find(lookup, key) for key in written for lookup in lookups)
        self._lookup_repeats += is_affected
        return is_affected

    def delete(self) -> None:
        meta = self.raw["metadata"] | {"deletionTimestamp": format_time(self._context.kube.now())}
        self.raw = self.raw | {"metadata": meta}

    @property
    def unready(self) -> Collection[Key]:
        """The objects that the plan has assumed to become ready."""
        return self._observed.unready

    @property
    def as_planned(self) -> PlannedComponent:
        records = {key: item for key, item in self._items.items() if item.is_needed}
        written = {write.key for write in self.writes if write.after and write.key in records}
        return PlannedComponent(self.raw, records, written, self._observed.unready_objects)

    def begin_resuming(self) -> None:
        """Notes that all further writes happen only after a suspension has ended."""
        if self._writes_before_resume is None:
            self._writes_before_resume = len(self.writes)
            self._is_ready_before_resume = self.outcome is not None and self.outcome.state is State.READY

    async def resume(self) -> bool:
        """Ends the suspension that has stopped the run, of the Component or of objects that it prunes, if any."""
        outcome, target = self.outcome, self._observed.target
        if outcome is not None and outcome.reason is Reason.SUSPENDED:
            self.is_resumed = self.is_outdated = True
            return True
        if outcome is None or target is None or not outcome.progress.is_pruning_blocked:
            return False
        kinds = await self._read_kinds(target)
        known = len(self._resumed_dependents)
        for key, live in (await self._read_dropped(target)).items():
            if resumed := resume_dependent(live, kinds):
                target.state.objects[key] = resumed
                self._resumed_dependents.add(key)
        return len(self._resumed_dependents) > known

    async def advance(self) -> list[ShadowWrite]:
        """Runs passes until the Component is Ready, waits or cannot continue. Returns the writes in its own cluster."""
        own, kube = self._context.own, self._context.kube
        own.observed, kube.skipped = self._observed, self._time_skipped
        offsets = {server: len(state.writes) for server, state in own.states.items()}
        self.is_waiting = self.is_outdated = False
        self._error = None
        try:
            self.outcome = await self._run_passes()
        except (NoPlanError, UnknownResultError) as error:
            self.outcome, self._error = None, error
        self._time_skipped = kube.skipped
        server = self._observed.server
        written = own.states[server].writes[offsets.get(server, 0) :]
        written = await self._with_confirmations(written)
        self.writes += written
        return written if self.is_local else []

    async def _with_confirmations(self, writes: list[ShadowWrite]) -> list[ShadowWrite]:
        """Adds the confirmation that the operator passes on after a deletion. In a plan, the object is gone by then."""
        component, target = read_component(self.raw), self._observed.target
        if target is None or not isinstance(component, Component):
            return writes
        policies = delete_policies(component)
        if not (policies.tokens or policies.is_deletion_confirmed):
            return writes
        policies = policies._replace(kinds=await self._read_kinds(target))
        confirmed = []
        for write in writes:
            is_pruned = write.after is None and not target.state.objects[write.key]
            if write.before and is_pruned and (annotations := annotate_after_deletion(write.before, policies)):
                confirmed.append(write._replace(before=with_annotations(write.before, annotations)))
            else:
                confirmed.append(write)
        return confirmed

    async def _run_passes(self) -> Outcome:
        context = self._context
        ports = context.ports._replace(wrap_readiness=lambda check: partial(self._observed.assume_ready, check))
        ports = ports._replace(note_manifests=self._observed.note_manifests, note_gate=self._observed.gate_notes.append)
        for _ in range(MAX_PASSES):
            component = read_component(resume_component(self.raw) if self.is_resumed else self.raw)
            if not isinstance(component, Component):
                return failed(component.text)
            self._observed.awaits_child = False
            prepared = component._replace(redactor=context.own.redactor, default_prune=ports.options().prune)
            outcome = await self._run_pass(prepared, ports)
            delay = self._record(component, outcome)
            if self._waits_for_others(outcome):
                self.is_waiting = True
                return outcome
            if outcome.takeover_token and outcome.takeover_token not in confirmed_tokens(component):
                self._skipped.append(("Would stop before the changes above", outcome.message))
                self._takeover_obstacle = outcome.message
                self.raw = _with_consent(component, self.raw, outcome.takeover_token)
            elif outcome.reason is Reason.RETRYING and dependency_names(self.raw) and not self._skipped:
                self._skipped.append(("Would not start yet", outcome.message))
            elif outcome.next_pass.at is not None:
                context.kube.skipped += timedelta(seconds=delay)
            elif delay > REQUEUE_NOW or outcome is DELETED:
                return outcome
        raise NoPlanError(f"the templates still produce new objects after {MAX_PASSES} passes: check their lookups")

    async def _run_pass(self, component: Component, ports: Ports) -> Outcome:
        if self._skipped:
            ports = ports._replace(steps=ports.steps._replace(read_dependencies=read_no_dependencies))
        if component.deleting and not self.is_deleted:
            raise NoPlanError("the Component is being deleted: wait until it is gone")
        try:
            with own_deadline(ports.clock, PASS_TIMEOUT):
                if self.is_deleted:
                    return await delete_inventory(component, Propagation.DELETE, ports)
                return await self._apply(component, ports)
        except RequestRefused as error:
            return failed(error.failure.text, error.failure.code)
        except RequestFailed as error:
            raise NoPlanError(error.failure.text) from None

    async def _apply(self, component: Component, ports: Ports) -> Outcome:
        return await apply_component(component, ports)

    def _record(self, component: Component, outcome: Outcome) -> float:
        """Stores the result of a pass. Returns the seconds until the next pass."""
        if outcome.progress.leaves_cluster:
            remark = "is left in the previous cluster"
            self._left_behind += [orphan_change(item, remark) for item in component.status.inventory]
        elif outcome.changes.inventory is not None or self.is_deleted:
            records = (
                *component.hooks,
                *(outcome.changes.hooks or ()),
                *component.status.inventory,
                *(outcome.changes.inventory or ()),
            )
            self._items |= {item.key: item for item in records}
            self._context.kept.update(item.key for item in records if item.keptFor and self.is_deleted)
        reply = build_reply(component, outcome, self._context.kube.now())
        self.raw = self.raw | {"status": reply.status}
        if not self._skipped and not self.is_deleted:  # those that depend on it must see that it waits
            objects, key = self._context.own.state.objects, Key.of(self.raw)
            objects[key] = (objects.get(key) or self.raw) | {"status": reply.status}  # the pass may have applied it
        return reply.resyncAfterSeconds

    def _waits_for_others(self, outcome: Outcome) -> bool:
        if not self.is_patient:
            return False
        if outcome.reason is Reason.RETRYING:
            return any(map(self._context.is_unfinished, dependency_names(self.raw)))
        awaits_child = outcome.progress.waits_for_objects and self._observed.awaits_child
        return outcome.reason is Reason.AWAITING_HANDOVER or awaits_child

    def holds_removals_of_parent(self, ended_waits: Container[Key]) -> bool:
        """Says whether the commit changes this Component, but not an object that already keeps it from being Ready."""
        is_ready = self._first["status"].get("state") == State.READY
        is_leaving = self.is_deleted or is_dropped(self.raw)
        if is_ready or is_leaving or self.is_resumed or not waits_for_readiness(self.raw):
            return False
        before = {item.key: item.digest for item in self._first_inventory if item.is_needed}
        after = {item.key: item.digest for item in _inventory_of(self.raw) if item.is_needed}
        is_changed = before != after or applied_digest(self._first) != applied_digest(self.raw)
        unchanged = (after.keys() & self.unready) - {write.key for write in self.writes}
        return is_changed and any(key[:2] != COMPONENT_KIND and key not in ended_waits for key in unchanged)

    @property
    def _records(self) -> dict[Key, Item]:
        """The last record of each object. The deletion of the Component drops all objects but those of Helm hooks."""
        if not self.is_deleted:
            return self._items
        dropped = {"since": self._context.kube.now()}
        return {key: item if item.hook else item.model_copy(update=dropped) for key, item in self._items.items()}

    async def _read_dropped(self, target: ShadowCluster) -> dict[Key, Raw]:
        """Returns the objects that the manifests have dropped, and that the plan has not deleted."""
        found = {key: await self._read_unless_taken(item, target) for key, item in self._records.items() if item.since}
        return {key: live for key, live in found.items() if live}

    async def _read_unless_taken(self, item: Item, target: ShadowCluster) -> Raw | None:
        """Returns the object as the plan has left it, unless it is gone or another Component has it."""
        component = read_component(self.raw)
        if not isinstance(component, Component):
            return None
        try:
            live = await ApiAccess(await target.resources(), target).get(item.key)
            owner = await read_owner(component, self._context.kube)
        except RequestFailed:
            return None
        return None if live is None or is_foreign(live, owner) else live

    async def _read_kinds(self, target: ShadowCluster) -> Kinds:
        try:
            return await read_kinds(await target.resources(), target)
        except RequestFailed:
            return default_kinds()


def _inventory_of(raw: Raw) -> tuple[Item, ...]:
    component = read_component(raw)
    return component.status.inventory if isinstance(component, Component) else ()


async def read_no_dependencies(*_: object) -> LiveDependencies:
    return {}


def _with_consent(component: Component, raw: Raw, value: str) -> Raw:
    """Returns the Component as if the user had confirmed a takeover, so that the plan shows its differences."""
    return with_annotations(raw, {CONFIRM: ",".join([*confirmed_tokens(component), value])})


def orphan_change(item: Item, *remarks: str) -> ObjectChange:
    return ObjectChange(Wave(True, item.deleteOrder), ChangeVerb.ORPHAN, item.key, remarks=remarks)
