"""Decides what happens next to the dependents of a Component.

`plan_waves` is called again after its steps were executed, until nothing is left to do or something must be waited for.
The rules protect two promises: no object exists that the stored inventory does not name, and no foreign object is
deleted (inventory §1).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import is_deleting
from hooks.common.text import list_first
from hooks.component.engine.decide.applying.failed_objects import note_earlier_failures, note_reported_failures
from hooks.component.engine.decide.applying.jobs import has_run
from hooks.component.engine.decide.applying.new_schemas import find_ready_crds, is_defined_by
from hooks.component.engine.decide.applying.not_waiting import advise_not_waiting, can_be_passed, has_unfinished_job
from hooks.component.engine.decide.applying.object_steps import ObjectPlanner
from hooks.component.engine.decide.applying.past_readiness import awaits_write, has_older_fault, is_child_at_gate
from hooks.component.engine.decide.applying.records import update_records, without_rollback_marks
from hooks.component.engine.decide.applying.shared_crds import uses_shared_crd
from hooks.component.engine.decide.handover.offers import POLL_DELAY
from hooks.component.engine.decide.order import WaveStage, apply_key, is_within_waves
from hooks.component.engine.decide.other_components.children import label_children
from hooks.component.engine.decide.pruning.admission_rules import prune_admission_rules
from hooks.component.engine.decide.pruning.planner import PrunePlanner
from hooks.component.engine.decide.pruning.while_waiting import prune_while_waiting
from hooks.component.engine.decide.rollback.history import UNREADY
from hooks.component.engine.decide.rollback.reverts import pause_reverted_deletions
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, WriteAction
from hooks.component.engine.observe.ownership import describe_conflicts, describe_owner, refuses_adoption
from hooks.component.engine.observe.readiness import without_deletion
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.model.annotations import applied_digest
from hooks.component.model.messages import about, explain
from hooks.component.model.status import Item, Phase, Readiness


def plan_waves(inventory: Sequence[Item], snapshot: Snapshot) -> Plan:
    """Returns the next steps. An object is only created if the stored inventory already had a record that needs it."""
    if pauses := tuple(pause_reverted_deletions(inventory, snapshot)):
        return Plan(tuple(inventory), steps=pauses)
    if awaited := _await_offers(inventory, snapshot):
        return awaited
    recorded = {item.key for item in inventory if item.is_needed}
    new = [dependent for key, dependent in snapshot.dependents.items() if key not in recorded]
    if faults := _find_faults(new, snapshot):
        return Plan(tuple(inventory), faults=faults)
    records = update_records(inventory, snapshot)
    planner = _WavePlanner(records, snapshot)
    if new:
        return planner.build(store=True)
    if labels := (*label_children(records.values(), snapshot), *_take_offered(records, snapshot)):
        return planner.build()._replace(steps=labels)
    plan = note_earlier_failures(_plan_writes(planner, records, snapshot), snapshot)
    return note_reported_failures(plan, snapshot)


def _plan_writes(planner: _WavePlanner, records: dict[Key, Item], snapshot: Snapshot) -> Plan:
    """Plans the next of these: the dropped admission rules, the first wave that is not ready, and the pruning."""
    unfinished = planner.plan_next_wave()
    if unfinished and (unfinished.faults or unfinished.must_store):
        return unfinished
    if steps := prune_admission_rules(tuple(records.values()), snapshot):
        return (unfinished or planner.build())._replace(steps=steps, waits=(), prunes_ahead=True)
    if unfinished:
        precedes_hooks = snapshot.last_wave is not None and snapshot.last_wave < 0
        if unfinished.steps or precedes_hooks or snapshot.has_running_hook:
            return unfinished
        return prune_while_waiting(unfinished, planner.passable, snapshot, planner.stops_for_hooks)
    if planner.stops_for_hooks or snapshot.has_running_hook:
        return planner.build()._replace(waves_ready=True)
    pruner = PrunePlanner(without_rollback_marks(records, snapshot.rules), snapshot)
    pruner.remarks += (*planner.remarks, *planner.describe_crds_of_others())
    return pruner.plan_pruning()._replace(waves_ready=True)


def plan_taking_offers(inventory: Sequence[Item], snapshot: Snapshot) -> Plan:
    """Returns the steps that only take over the offered objects, so that their giver does not prune them."""
    if awaited := _await_offers(inventory, snapshot):
        return awaited
    records = {item.key: item for item in inventory}
    unrecorded = snapshot.offers.givers.keys() - {item.key for item in inventory if item.is_needed}
    if unrecorded:
        updated = update_records(inventory, snapshot)
        records |= {key: updated[key] for key in sorted(unrecorded)}
        return Plan(tuple(records.values()), must_store=True)
    return Plan(tuple(inventory), steps=tuple(_take_offered(records, snapshot)))


def _await_offers(inventory: Sequence[Item], snapshot: Snapshot) -> Plan | None:
    """Returns a plan that waits for objects which their owner may give up when it sees the same commit."""
    expected = sorted(snapshot.offers.expected)
    if not expected:
        return None
    giver = describe_owner(snapshot.live[expected[0]], snapshot.owner)
    wait = Message(f"waiting for {giver} to hand over {list_first(list(map(str, expected)))}")
    return Plan(tuple(inventory), waits=(wait,), retry_at=snapshot.now + POLL_DELAY)


def _take_offered(records: Mapping[Key, Item], snapshot: Snapshot) -> Iterator[Step]:
    """Yields the steps that make this Component the owner of the offered objects, whatever their wave.

    An object that is being deleted is created again instead.
    """
    for key in snapshot.offers.givers:
        live = snapshot.live.get(key)
        if live and snapshot.offers.allows(live) and not is_deleting(live):
            yield Step(WriteAction.PATCH_METADATA, records[key], live=live, metadata_patch=snapshot.owner.metadata)


def _find_faults(new: Sequence[Dependent], snapshot: Snapshot) -> tuple[Message, ...]:
    """Returns what prevents every write: new objects that must not be adopted, or else volumes that cannot grow."""
    live, owner = snapshot.live, snapshot.owner
    existing = (obj for obj in new if obj.key in live and not uses_shared_crd(obj, live[obj.key], owner))
    refused = (live[obj.key] for obj in existing if refuses_adoption(live[obj.key], owner, obj.adoption))
    conflicts = (obj for obj in refused if not snapshot.offers.allows(obj))
    refusals = (about(key, growth.refusal) for key, growth in snapshot.related.growth.items() if growth.refusal)
    return describe_conflicts(conflicts, owner, snapshot.advisor, snapshot.offers.former_names) or tuple(refusals)


class _WavePlanner(ObjectPlanner):
    def __init__(self, records: dict[Key, Item], snapshot: Snapshot) -> None:
        super().__init__(records, snapshot)
        self._in_scope = [obj for obj in snapshot.dependents.values() if is_within_waves(obj, snapshot.last_wave)]
        until = snapshot.last_wave
        self.stops_for_hooks = until is not None and (until < 0 or len(self._in_scope) < len(snapshot.dependents))
        """Hooks must run before the other waves, and before anything is pruned."""

    @property
    def passable(self) -> list[Item]:
        """The objects that are waited for, if `spec.wait: false` would end all waits. Otherwise it is empty."""
        if self._waits_only_for_readiness and all(can_be_passed(item, self._snapshot) for item in self._unready):
            return self._unready
        return []

    @property
    def _waits_only_for_readiness(self) -> bool:
        return not (self._steps or self._faults) and len(self._unready) == len(self._waits)

    def plan_next_wave(self) -> Plan | None:
        """Plans the first wave that is not ready yet, and cannot be passed. Returns None if all are ready."""
        if self._record_job_results() or self._record_carried_fields():
            return self.build(store=True)
        ordered = sorted(self._in_scope, key=lambda dependent: apply_key(dependent, self._managed_types))
        reached: list[Dependent] = []
        for (order, _), group in groupby(ordered, key=self._wave_and_stage):
            batch = list(group)
            if self._has_work and (self._snapshot.waits or not self._can_pass_to(batch)):
                return self._build_unfinished(reached, ordered[len(reached) :])
            follows_ready_wave = reached and reached[-1].apply_order < order and not self._has_work
            if follows_ready_wave and self._schedule_purges(reached, reached[-1].apply_order):
                return self.build(store=True)
            for dependent in batch:
                self._plan_kept(dependent)
            reached += batch
            self._faults += describe_conflicts(self._conflicts, self._snapshot.owner, self._snapshot.advisor)
        if self._has_work:
            return self._build_unfinished(reached, ())
        last_order = ordered[-1].apply_order if ordered else 0
        has_new_purges = self._schedule_purges(reached, last_order, final=not self.stops_for_hooks)
        return self.build(store=True) if has_new_purges else None

    def _can_pass_to(self, batch: Iterable[Dependent]) -> bool:
        """Says whether `spec.wait: false` would let these objects be applied next."""
        return bool(self.passable) and not has_unfinished_job(self._records[obj.key] for obj in batch)

    def _build_unfinished(self, reached: Sequence[Dependent], later: Sequence[Dependent]) -> Plan:
        plan, snapshot = self.build(), self._snapshot
        order = reached[-1].apply_order
        if plan.steps:
            plan = plan._replace(changes=self._find_changes(reached, later))
        plan = plan._replace(held_back=self._describe_held_back(later, order), has_failure=self._has_failure)
        if not self._waits_only_for_readiness:
            return plan
        # Metacontroller cannot cancel a late poll, but merges an early one with the event of a write.
        is_just_written = any(item.lastAppliedAt == snapshot.now for item in self._unready)
        return plan._replace(
            unready=() if is_just_written else tuple(self._unready),
            all_written=not snapshot.waits and not later and bool(self.passable),
            has_only_older_faults=all(has_older_fault(item, snapshot) for item in self._unready),
            waits_at_gates=bool(self._unready) and all(is_child_at_gate(item, snapshot) for item in self._unready),
        )

    def _find_changes(self, reached: Sequence[Dependent], later: Sequence[Dependent]) -> tuple[Step, ...]:
        """Returns the writes of new manifests in the current wave. An installation that only creates needs no check.

        A workload with a restart policy and the objects of a later stage have no steps yet, and are planned here.
        """
        changes = [step for step in self._steps if self._is_change(step)]
        if not changes or (self._snapshot.is_installing and not any(step.live for step in changes)):
            return ()
        planned = {step.item.key for step in self._steps}
        same_wave = (obj for obj in later if obj.apply_order == reached[-1].apply_order)
        ready_crds = find_ready_crds(self._records.values())
        later_stages = (obj for obj in same_wave if is_defined_by(obj, ready_crds))
        postponed = [obj for obj in (*reached, *later_stages) if obj.key not in planned and self._is_scheduled(obj.key)]
        if postponed:
            changes += filter(self._is_change, ObjectPlanner(dict(self._records), self._snapshot).plan_each(postponed))
        return tuple(changes)

    def _is_change(self, step: Step) -> bool:
        """The growth of a StatefulSet's volumes has its own check, before any wave."""
        sends_manifest = step.dependent is not None and step.action is not WriteAction.RESIZE
        return sends_manifest and self._is_scheduled(step.item.key)

    def _is_scheduled(self, key: Key) -> bool:
        return self._records[key].phase is Phase.SCHEDULED_FOR_APPLICATION

    def _describe_held_back(self, later: Sequence[Dependent], order: int) -> Message:
        """Names the next objects that are still unwritten, because the unready objects may be waiting for them."""
        unwritten = [obj for obj in later if awaits_write(self._records[obj.key], self._snapshot)]
        if not unwritten:
            return Message()
        first = unwritten[0]
        next_stage = self._wave_and_stage(first)
        batch = [obj for obj in unwritten if self._wave_and_stage(obj) == next_stage]
        names = list_first([str(obj.key) for obj in batch])
        switch = Message()
        if self._can_pass_to(batch):
            switch = advise_not_waiting(self._unready, "apply the objects that are held back", self._snapshot)
        if first.apply_order > order:
            waiting_wave = min((item.applyOrder for item in self._unready), default=order)
            return explain(f"Held back until wave {waiting_wave} is ready: {names}", switch)
        needs_server = next_stage[1] is WaveStage.API_SERVICES
        cause = "an APIService needs its server" if needs_server else "this Component defines the kind"
        waiting = [key for key, item in self._records.items() if item.is_needed and item.status in UNREADY]
        advice = self._snapshot.advisor.change_wave("the unready object", waiting, order + 1, self._snapshot.now)
        return explain(f"Held back until then, because {cause}: {names}", advice, switch)

    def _record_job_results(self) -> bool:
        """Records the results of finished temporary Jobs. A Job keeps its finalizer until its result is stored."""
        recorded = False
        for job in self._in_scope:
            item, live = self._records[job.key], self._snapshot.live.get(job.key)
            if job.tracks_result and live and not has_run(item) and applied_digest(live) == job.digest:
                found = self._snapshot.readiness(without_deletion(live), self._snapshot.now)
                if not isinstance(found, HintFault) and (found.ready or found.readiness is Readiness.FAILED):
                    result = {"phase": Phase.READY} if found.ready else {"failedIn": self._snapshot.attempt_id}
                    self._update_record(job.key, status=found.readiness, **result)
                    recorded = True
        return recorded

    def _record_carried_fields(self) -> bool:
        """Records what the replacement of a StatefulSet needs. That is stored before the StatefulSet is deleted."""
        growing = self._snapshot.related.growth.items()
        changed = {key: growth.carried for key, growth in growing if self._records[key].carried != growth.carried}
        for key, carried in changed.items():
            self._update_record(key, carried=carried)
        return bool(changed)

    def _wave_and_stage(self, dependent: Dependent) -> tuple[int, WaveStage]:
        key = apply_key(dependent, self._managed_types)
        return key.order, key.stage

    def _schedule_purges(self, reached: Iterable[Dependent], order: int, final: bool = False) -> bool:
        """Schedules the deletion of objects whose purge order is reached. Returns whether there are any.

        It is stored first: a pass that only sees that the object is gone would create it again.
        """
        purged = (obj.key for obj in reached if obj.purge_order is not None and (final or obj.purge_order <= order))
        due = [key for key in purged if self._records[key].phase is not Phase.COMPLETED]
        for key in due:
            self._update_record(key, phase=Phase.SCHEDULED_FOR_COMPLETION)
        return bool(due)
