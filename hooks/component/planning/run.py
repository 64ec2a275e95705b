"""Runs the passes of one Component in a plan, and turns their writes into its `ComponentPlan`."""

from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping
from datetime import timedelta
from functools import partial
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw, dig, with_annotations
from hooks.common.kube_types.results import KubeFailure, RequestFailed, checked, or_failure
from hooks.common.text import list_first
from hooks.common.times import format_time
from hooks.component.controllers.deletion.finalize import delete_inventory
from hooks.component.controllers.dependencies import LiveDependencies
from hooks.component.controllers.desired.own_objects import can_find, lookups_of
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.reconcile import apply_component
from hooks.component.controllers.stores.cascade import Propagation
from hooks.component.engine.act.deletion_preview import PreviewAccess, preview_snapshot
from hooks.component.engine.act.forecast import RemovalForecast
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.other_components.dependencies import ComponentName, dependency_names
from hooks.component.engine.decide.pruning.consent import annotate_after_deletion
from hooks.component.engine.decide.pruning.data_loss import NO_LOSS, DataLoss
from hooks.component.engine.decide.pruning.inventory_verdicts import find_verdicts
from hooks.component.engine.decide.pruning.keep_or_delete import Deletion, Verdict, consent_token, delete_policies
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.kinds import read_kinds, read_owner
from hooks.component.engine.observe.ownership import is_foreign
from hooks.component.engine.read.annotations import applied_digest
from hooks.component.engine.read.component import Component, read_component, waits_for_readiness
from hooks.component.engine.read.confirmation import confirmed_tokens
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.location import LOCAL
from hooks.component.engine.report.outcome import DELETED, REQUEUE_NOW, Outcome, failed
from hooks.component.engine.report.status import build_reply
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import CONFIRM
from hooks.component.model.status import Item, Key, Reason, State
from hooks.component.names import KEY_SECRET
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave, hold_change, summarize_writes
from hooks.component.planning.ended_waits import PlannedComponent
from hooks.component.planning.hidden_fields import find_secret_texts, hide_secret_fields, read_versions
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.ports import NoPlanError, OperatorObjects, PassObservations, PlannedKube, ReleaseSecrets
from hooks.component.planning.shadow import ShadowCluster, ShadowWrite
from hooks.component.planning.sources import UnknownResultError
from hooks.component.planning.suspension import resume_component, resume_dependent
from hooks.component.planning.waiting_removals import mark_waiting_removals
from hooks.component.render.process import RenderResult
from hooks.component.render.text_warnings import describe_warnings
from hooks.component.stored.manifests import StoredManifests

MAX_PASSES = 100
MAX_LOOKUP_REPEATS = 10
"""Ends the plan of templates that never stop changing what they look up."""
PASS_TIMEOUT = 300.0
OWN_LOGIN = "previewed with your login (the operator may have other permissions)"
_Obstacle = tuple[str, Message]
"""What would happen, and why."""


class RunContext(NamedTuple):
    """What the runs of one plan share."""

    ports: Ports
    own: OperatorObjects
    kube: PlannedKube
    is_unfinished: Callable[[ComponentName], bool]
    """Says whether the plan has still to find out what a Component does."""
    holds_parent: Callable[[ComponentName, bool], bool]
    """Says whether a parent must wait for its child, given whether the plan has written the child."""
    kept: set[Key]
    """The objects that deleted Components leave behind for the sake of others."""

    def deadline(self) -> Deadline:
        return Deadline(self.kube.monotonic() + PASS_TIMEOUT)


class ComponentRun:
    """The passes of one Component so far. A run that waits for other Components is continued after those."""

    def __init__(self, raw: Raw, context: RunContext, *, is_requested: bool) -> None:
        self.name = ComponentName.of(raw)
        self._first: Raw = {"status": {}} | raw
        self.raw: Raw = self._first
        self.is_requested = is_requested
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
    def children(self) -> list[ComponentName]:
        """The Components in its inventory. They follow their sources even if this run has failed."""
        records = self.raw["status"].get("inventory") or ()
        keys = (Key(*(record.get(name, "") for name in Key._fields)) for record in records)
        is_local = self.is_local and not self.raw["spec"].get("kubeConfig")
        return [ComponentName(key.namespace, key.name) for key in keys if is_local and key[:2] == COMPONENT_KIND]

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
            outcome = await self._run_pass(component._replace(redactor=context.own.redactor), ports)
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
        deadline = self._context.deadline()
        if self._skipped:
            ports = ports._replace(steps=ports.steps._replace(read_dependencies=read_no_dependencies))
        if component.deleting and not self.is_deleted:
            raise NoPlanError("the Component is being deleted: wait until it is gone")
        try:
            if self.is_deleted:
                component = component._replace(default_prune=ports.options().prune)
                return await delete_inventory(component, Propagation.DELETE, ports, deadline)
            return await self._apply(component, ports, deadline)
        except RequestFailed as error:
            if not error.failure.permanent:
                raise NoPlanError(error.failure.text) from None
            return failed(error.failure.text, error.failure.code)

    async def _apply(self, component: Component, ports: Ports, deadline: Deadline) -> Outcome:
        return await apply_component(component, ports, deadline)

    def _record(self, component: Component, outcome: Outcome) -> float:
        """Stores the result of a pass. Returns the seconds until the next pass."""
        if outcome.progress.leaves_cluster:
            remark = "is left in the previous cluster"
            self._left_behind += [_orphan_change(item, remark) for item in component.status.inventory]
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
        before = {item.key: item.digest for item in self._first_inventory() if item.is_needed}
        after = {item.key: item.digest for item in _inventory_of(self.raw) if item.is_needed}
        is_changed = before != after or applied_digest(self._first) != applied_digest(self.raw)
        unchanged = (after.keys() & self.unready) - {write.key for write in self.writes}
        return is_changed and any(key[:2] != COMPONENT_KIND and key not in ended_waits for key in unchanged)

    async def summarize(
        self, is_explained: Callable[[Key], bool], ended_waits: Container[Key], holding_children: Container[Key]
    ) -> ComponentPlan:
        """`is_explained` says whether the plan of a child shows if it becomes ready, so that no wait is reported.

        `ended_waits` are the unready objects that get what they wait for. Removals wait for `holding_children`.
        """
        planned = ComponentPlan(self.name, is_requested=self.is_requested, is_local=self.is_local)
        planned.is_leaving = self.is_deleted or is_dropped(self.raw)
        planned.suspended_object = self.raw if self.is_resumed else None
        planned.waits_for_resume = not self._is_ready_before_resume
        outcome, observed = self.outcome, self._observed
        keys = (*self._items, *(item.key for item in self._first_inventory()))
        self._context.own.redactor.allow((*self.name, *(name for key in keys for name in key)))
        if outcome is None:
            return self._without_result(planned)
        planned.takeover_obstacle = self._takeover_obstacle
        planned.is_rendered = observed.rendered is not None and not observed.rendered.fault
        planned.notes += map(Message, dict.fromkeys(observed.gate_notes))
        self._report_stops(planned, outcome)
        if observed.target is None:
            return planned
        kinds = await self._read_kinds(observed.target)
        remaining = await self._read_dropped(observed.target)
        snapshot = await self._read_snapshot(remaining, kinds)
        forecast = await self._forecast_removal(snapshot, remaining, observed.target) if snapshot else None
        deletions = forecast.deletions.objects if forecast else {}
        planned.changes += self._left_behind
        unchecked = observed.target.state.unchecked
        planned.changes += summarize_writes(self.writes, self._records, unchecked, deletions, kinds)
        if outcome.state is State.READY or outcome is DELETED:
            planned.changes += self._describe_remaining(outcome, remaining, deletions)
            planned.data_held = _find_held_data(outcome, deletions, planned.changes)
        planned.changes = await self._hide_secret_fields(self._mark_delayed(planned.changes))
        unready = {key: text for key, text in observed.unready.items() if key not in ended_waits}
        unchanged = _without_changed(unready, planned.changes)
        if forecast and not self.is_deleted:
            planned.changes = self._mark_waiting(planned.changes, unchanged, holding_children, forecast.snapshot)
        self._report_progress(planned, outcome, deletions)
        self._report_waits(planned, {key: text for key, text in unchanged.items() if not is_explained(key)})
        planned.acting_as = self._describe_identity()
        planned.notes += self._random_value_notes(planned.changes) if observed.uses_random else ()
        return planned

    async def _hide_secret_fields(self, changes: list[ObjectChange]) -> list[ObjectChange]:
        """A plan without a write or an error shows no value, and so needs no decoy render."""
        live, context, prepare = read_component(self._first), self._context, self._observed.prepare_stored
        shows_values = self.has_failed or any(change.after for change in changes)
        if not shows_values or not isinstance(live, Component):
            return changes
        new = await prepare(context.deadline()) if prepare else None
        context.own.redactor.learn_texts(find_secret_texts(new) if new else ())
        unplanned = context.ports.releases._replace(client=ReleaseSecrets(context.own))
        return hide_secret_fields(changes, live, await read_versions(live, unplanned, context.deadline()), new)

    def _report_progress(self, planned: ComponentPlan, outcome: Outcome, deletions: Mapping[Key, Deletion]) -> None:
        """Says how far the operation gets, and what it leaves for later."""
        observed = self._observed
        planned.notes += self._rollback_notes(planned)
        if self.is_deleted:
            planned.unchanged = {}
        elif outcome.state is State.READY and observed.rendered and outcome.reason is not Reason.ROLLED_BACK:
            planned.unchanged = self._unchanged_manifests(observed.rendered)
        elif pruned := self._pruned_later(outcome):
            names = list_first([str(item.key) for item in pruned])
            planned.notes.append(f"the manifests no longer have {names}; pruning comes last")
            later = {item.key: deletions[item.key] for item in pruned if item.key in deletions}
            planned.data_pruned_later = {key: found.loss for key, found in later.items() if found.loses_data}
        planned.notes += filter(None, [outcome.kept_data])
        if outcome.state is State.READY and observed.rendered:  # otherwise the message of the outcome has it
            planned.notes += filter(None, [describe_warnings(observed.rendered.warnings)])

    def _mark_waiting(
        self, changes: list[ObjectChange], unready: Container[Key], children: Container[Key], after: Snapshot
    ) -> list[ObjectChange]:
        needed = (item for item in self._first_inventory() if item.is_needed)
        stuck = [item for item in needed if item.key in unready or item.key in children]
        snapshot = after.with_live({**self._observed.unready_objects, **after.live})
        return mark_waiting_removals(changes, self._records, stuck, children, snapshot) if stuck else changes

    def _mark_delayed(self, changes: list[ObjectChange]) -> list[ObjectChange]:
        """Marks the changes that happen only after a suspension has ended."""
        if self._writes_before_resume is None:
            return changes
        delayed = {write.key for write in self.writes[self._writes_before_resume :]} | self._resumed_dependents
        return [change._replace(after_resume=self.is_resumed or change.key in delayed) for change in changes]

    def _without_result(self, planned: ComponentPlan) -> ComponentPlan:
        planned.possible = False
        if self.is_requested and isinstance(self._error, NoPlanError):
            planned.obstacles.append(Message(f"No plan: {self._error}"))
        else:
            planned.unknown = Message(str(self._error))
        return planned

    def _report_stops(self, planned: ComponentPlan, outcome: Outcome) -> None:
        """A Component that the user has not named may only lack what another operator will create for it."""
        stops = [(effect, message) for effect, message in self._skipped if message != outcome.message]
        if outcome.state is not State.READY and outcome is not DELETED:
            stops.append((f"Would stop in the state {outcome.state}", outcome.message))
        messages = [message.with_cause(f"{effect}: {message.cause}") for effect, message in stops]
        if self.is_requested or not messages:
            planned.obstacles += messages
        elif is_dropped(self.raw) and not self.is_deleted:
            planned.notes.append(Message(self._context.own.redactor.redact_message(outcome.message.cause)))
        elif outcome.reason is Reason.RETRYING or (self.has_failed and self._may_fail_for_now()):
            planned.unknown = outcome.message
        else:
            planned.obstacles += messages

    def _report_waits(self, planned: ComponentPlan, unready: dict[Key, str]) -> None:
        for key, text in unready.items():
            planned.obstacles.append(Message(f"Would wait for {key}, which does not change: {text}"))

    def _rollback_notes(self, planned: ComponentPlan) -> Iterator[str]:
        """Says what becomes of a rollback that is in effect. Its end can bring a bad version back."""
        before = dig(self._first, "status", "operation", "rollback")
        after = dig(self.raw, "status", "operation", "rollback")
        if not before or self.is_deleted:
            return
        subject = f"the rollback to revision {before['to']}"
        if not after:
            effect = (
                ", so the rejected changes come back unless the source has reverted them" if planned.changes else ""
            )
            yield f"this ends {subject}{effect}"
        elif after["to"] == before["to"] and planned.is_rendered and self._is_rolled_back():
            yield f"{subject} holds, because the source still renders what was rejected"

    def _is_rolled_back(self) -> bool:
        return self.outcome is not None and self.outcome.reason in (Reason.ROLLING_BACK, Reason.ROLLED_BACK)

    def _may_fail_for_now(self) -> bool:
        """A template may fail on purpose until its lookup finds something."""
        rendered = self._observed.rendered
        looks_up = rendered is not None and lookups_of(rendered)
        return bool(rendered and rendered.fault and looks_up and self._first["status"].get("state") != State.READY)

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

    async def _read_snapshot(self, remaining: Mapping[Key, Raw], kinds: Kinds) -> Snapshot | None:
        """Returns the state after the plan's writes, but before its deletions. None if nothing is dropped."""
        live, component = {**remaining, **self._deleted}, read_component(self.raw)
        if not live or not isinstance(component, Component):
            return None
        written = {write.key: write.after for write in self.writes if write.after}  # a rename is among them
        needed = (item for key, item in self._records.items() if not item.since and key not in live)
        dependents = {item.key: Dependent.of_record(item, written.get(item.key)) for item in needed}
        owner = await or_failure(read_owner(component, self._context.kube, self._context.deadline()))
        if isinstance(owner, KubeFailure):
            raise NoPlanError(owner.text)
        component = component._replace(default_prune=self._context.ports.options().prune)
        snapshot = Snapshot(dependents, written | live, owner, self.is_deleted, (), self._context.kube.now())
        return snapshot._replace(policies=delete_policies(component, kinds), waits=waits_for_readiness(self.raw))

    @property
    def _deleted(self) -> dict[Key, Raw]:
        return {write.key: write.before for write in self.writes if write.before and not write.after}

    async def _forecast_removal(
        self, snapshot: Snapshot, remaining: Mapping[Key, Raw], target: ShadowCluster
    ) -> RemovalForecast:
        """Asks the engine about the objects that the plan has deleted, and about the dropped objects that remain."""
        deadline, keys = self._context.deadline(), {*remaining, *self._deleted}
        records = [item for key, item in self._items.items() if key in keys]
        try:
            access = PreviewAccess(checked(await target.resources(deadline)), target, deadline)
            snapshot = _as_if_confirmed(snapshot, records, remaining)
            preview = await preview_snapshot(records, snapshot, access, kept=self._context.kept)
        except RequestFailed as error:
            raise NoPlanError(error.failure.text) from None
        return preview.forecast

    def _describe_remaining(
        self, outcome: Outcome, remaining: Mapping[Key, Raw], deletions: Mapping[Key, Deletion]
    ) -> Iterator[ObjectChange]:
        """Yields the dropped objects that a finished operation has kept for good, or until a confirmation."""
        recorded = {item.key for item in outcome.changes.inventory or ()}
        was_needed = {item.key for item in self._first_inventory() if item.is_needed}
        for item in (item for key, item in self._records.items() if key in remaining):
            if item.key not in recorded or (item.keptFor and item.key in was_needed):
                yield _orphan_change(item, *([f"is kept for {item.keptFor}"] if item.keptFor else []))
            elif item.key in was_needed:
                loss = deletions[item.key].loss if item.key in deletions else NO_LOSS
                yield hold_change(item, loss, outcome.claims.get(item.key))

    async def _read_unless_taken(self, item: Item, target: ShadowCluster) -> Raw | None:
        """Returns the object as the plan has left it, unless it is gone or another Component has it."""
        deadline, component = self._context.deadline(), read_component(self.raw)
        served = await target.resources(deadline)
        resource = None if isinstance(served, KubeFailure) else served.find(item.group, item.kind)
        if resource is None or not isinstance(component, Component):
            return None
        live = await target.get(resource, item.namespace, item.name, deadline)
        owner = await or_failure(read_owner(component, self._context.kube, deadline))
        if not isinstance(live, dict) or isinstance(owner, KubeFailure) or is_foreign(live, owner):
            return None
        return live

    async def _read_kinds(self, target: ShadowCluster) -> Kinds:
        deadline = self._context.deadline()
        try:
            served = checked(await target.resources(deadline))
            return await read_kinds(served, target, deadline)
        except RequestFailed:
            return default_kinds()

    def _first_inventory(self) -> tuple[Item, ...]:
        return _inventory_of(self._first)

    def _pruned_later(self, outcome: Outcome) -> list[Item]:
        if outcome.progress.is_pruning_blocked:  # the obstacle names them
            return []
        written = {write.key for write in self.writes}
        return [item for item in outcome.changes.inventory or () if item.since and item.key not in written]

    def _unchanged_manifests(self, rendered: RenderResult) -> dict[Key, Raw]:
        """Returns the manifests that the plan neither changes nor writes. A paused object changes without a write."""
        planned = self._items
        stored = (item for item in self._first_inventory() if item.key in planned)
        same = {item.key for item in stored if planned[item.key].digest == item.digest}
        same -= {write.key for write in self.writes}
        namespace = self.raw["spec"].get("namespace") or self.name.namespace
        manifests = StoredManifests(rendered.objects, rendered.crds, namespace)
        bodies = manifests.bodies({key[:2] for key in planned if not key.namespace})
        return {key: body for key, body in bodies.items() if key in same}

    def _describe_identity(self) -> str:
        if not self.is_local:
            return f"in cluster {self._observed.server}"
        account = self.raw["spec"].get("serviceAccountName") or self._context.ports.options().default_service_account
        if account:
            return f"as ServiceAccount {account}"
        return OWN_LOGIN

    def _random_value_notes(self, changes: list[ObjectChange]) -> Iterator[str]:
        only_adopts = all(change.verb is ChangeVerb.ADOPT for change in changes)  # a takeover keeps the passwords
        if not self._first["status"] and not only_adopts:
            yield "the Component is new, so its generated passwords, keys and names will differ from those shown"
        elif self._context.own.has_fake_key:
            secret = f"Secret {self._context.ports.releases.key.namespace}/{KEY_SECRET}"
            yield f"you have no permission to read {secret}, so generated values may wrongly appear as changed"


def _inventory_of(raw: Raw) -> tuple[Item, ...]:
    component = read_component(raw)
    return component.status.inventory if isinstance(component, Component) else ()


def _find_held_data(
    outcome: Outcome, deletions: Mapping[Key, Deletion], changes: Iterable[ObjectChange]
) -> dict[Key, DataLoss]:
    """Returns the data that was already waiting. It is no change, but a reviewer must not overlook it."""
    waiting = {item.key for item in outcome.changes.inventory or () if item.since} - {change.key for change in changes}
    return {key: found.loss for key, found in deletions.items() if key in waiting and found.loses_data}


def _as_if_confirmed(snapshot: Snapshot, records: Iterable[Item], remaining: Container[Key]) -> Snapshot:
    """Confirms the deletions that would wait, so that the plan names all data that a confirmation destroys."""
    verdicts = find_verdicts((item for item in records if item.key in remaining), snapshot)
    waiting = (snapshot.live[key] for key, verdict in verdicts.items() if verdict is Verdict.AFTER_CONSENT)
    tokens = snapshot.policies.tokens | set(map(consent_token, waiting))
    return snapshot._replace(policies=snapshot.policies._replace(tokens=tokens))


async def read_no_dependencies(*_: object) -> LiveDependencies:
    return {}


def _without_changed(unready: dict[Key, str], changes: list[ObjectChange]) -> dict[Key, str]:
    changed = {change.key for change in changes if change.verb is not ChangeVerb.ADOPT or change.differs}
    return {key: text for key, text in unready.items() if key not in changed}


def _with_consent(component: Component, raw: Raw, value: str) -> Raw:
    """Returns the Component as if the user had confirmed a takeover, so that the plan shows its differences."""
    return with_annotations(raw, {CONFIRM: ",".join([*confirmed_tokens(component), value])})


def _orphan_change(item: Item, *remarks: str) -> ObjectChange:
    return ObjectChange(Wave(True, item.deleteOrder), ChangeVerb.ORPHAN, item.key, remarks=remarks)
