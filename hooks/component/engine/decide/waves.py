"""Decides what happens next to the dependents of a Component.

`plan_waves` is called again after its steps were executed, until nothing is left to do or something must be waited for.
The rules protect two promises: no object exists that the stored inventory does not name, and no foreign object is
deleted (docs/background/component-inventory.md).
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby

from hooks.common.advice import Message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.engine.decide.children import label_children, with_rollback_label
from hooks.component.engine.decide.drift import due_correction, is_controller, without_fields_of_controllers
from hooks.component.engine.decide.early_pruning import with_early_pruning
from hooks.component.engine.decide.handover import POLL_DELAY, find_takeable
from hooks.component.engine.decide.ignored_fields import drops_stored_version
from hooks.component.engine.decide.kept_fields import with_kept_fields
from hooks.component.engine.decide.managed_fields import has_manual_instructions, is_managed_by_other_tool
from hooks.component.engine.decide.order import WaveStage, apply_key, is_within_waves
from hooks.component.engine.decide.plan_builder import PlanBuilder
from hooks.component.engine.decide.protection import (
    DeletePolicies,
    DeleteReason,
    Verdict,
    consent_token,
    describe_pvcs,
    may_delete,
)
from hooks.component.engine.decide.pruning import PrunePlanner
from hooks.component.engine.decide.reapply import is_exempt_from_reapply, reapply_time
from hooks.component.engine.decide.records import update_records, without_rollback_marks
from hooks.component.engine.decide.removal import plan_removal
from hooks.component.engine.decide.restarts import has_new_config
from hooks.component.engine.decide.reverts import describe_needed_deletion, pause_reverted_deletions
from hooks.component.engine.decide.shared_crds import is_shared_with, join_patch, uses_shared_crd, with_users
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, WriteAction
from hooks.component.engine.decide.volume_growth import carried_fields, handover_patch
from hooks.component.engine.observe.kstatus import CURRENT
from hooks.component.engine.observe.ownership import (
    NO_PVCS,
    OwnedPvcs,
    OwnerId,
    describe_conflicts,
    describe_deletion,
    describe_owner,
    has_own_finalizer,
    has_owner,
    is_deleting,
    is_foreign,
    is_of_other_cluster,
    is_owned_by,
    refuses_adoption,
)
from hooks.component.engine.observe.readiness import without_deletion
from hooks.component.engine.read.annotations import applied_digest, own_delete_policy
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.gitops_annotations import ignores_drift, is_paused
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.engine.read.workloads import config_sources
from hooks.component.model import remedies
from hooks.component.model.kinds import STATEFUL_SET, has_ttl
from hooks.component.model.messages import about, explain, object_wait
from hooks.component.model.policies import DeletePolicy, UpdatePolicy
from hooks.component.model.status import Item, Key, Phase, Readiness

_UNREADY = (Readiness.IN_PROGRESS, Readiness.FAILED)
_PURGE_PHASES = (Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)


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
    if unfinished := planner.plan_next_wave():
        only_waits = unfinished.waits and not (unfinished.steps or unfinished.faults or unfinished.must_store)
        before_hooks = snapshot.last_wave is not None and snapshot.last_wave < 0
        return with_early_pruning(unfinished, snapshot) if only_waits and not before_hooks else unfinished
    if planner.stops_for_hooks:
        return planner.build()._replace(waves_ready=True)
    pruner = PrunePlanner(records if snapshot.policies.rolls_back else without_rollback_marks(records), snapshot)
    pruner.remarks += planner.remarks
    return pruner.plan_pruning()._replace(waves_ready=True)


def _await_offers(inventory: Sequence[Item], snapshot: Snapshot) -> Plan | None:
    """Returns a plan that waits for objects which their owner may give up when it sees the same commit."""
    expected = sorted(snapshot.offers.expected)
    if not expected:
        return None
    giver = describe_owner(snapshot.live[expected[0]], snapshot.owner)
    wait = Message(f"waiting for {giver} to hand over {list_first(list(map(str, expected)))}")
    return Plan(tuple(inventory), waits=(wait,), retry_at=snapshot.now + POLL_DELAY)


def _take_offered(records: Mapping[Key, Item], snapshot: Snapshot) -> Iterator[Step]:
    """Yields the steps that make this Component the owner of the offered objects, whatever their wave."""
    for live in find_takeable(snapshot.offers.givers, snapshot.live, snapshot.offers):
        item = records[Key.of(live)]
        yield Step(WriteAction.PATCH_METADATA, item, live=live, metadata_patch=snapshot.owner.metadata)


def _find_faults(new: Sequence[Dependent], snapshot: Snapshot) -> tuple[Message, ...]:
    """Returns what prevents every write: new objects that must not be adopted, or else volumes that cannot grow."""
    live, owner = snapshot.live, snapshot.owner
    existing = (obj for obj in new if obj.key in live and not uses_shared_crd(obj, live[obj.key], owner))
    refused = (live[obj.key] for obj in existing if refuses_adoption(live[obj.key], owner, obj.adoption))
    conflicts = (obj for obj in refused if not snapshot.offers.allows(obj))
    refusals = (about(key, growth.refusal) for key, growth in snapshot.related.growth.items() if growth.refusal)
    return describe_conflicts(conflicts, owner, snapshot.advisor, snapshot.offers.former_names) or tuple(refusals)


class _WavePlanner(PlanBuilder):
    def __init__(self, records: dict[Key, Item], snapshot: Snapshot) -> None:
        super().__init__(records, snapshot)
        self._related = snapshot.policies.kinds.related
        self._conflicts: list[Raw] = []
        self._unready: list[Item] = []
        self._in_scope = [obj for obj in snapshot.dependents.values() if is_within_waves(obj, snapshot.last_wave)]
        until = snapshot.last_wave
        self.stops_for_hooks = until is not None and (until < 0 or len(self._in_scope) < len(snapshot.dependents))
        """Hooks must run before the other waves, and before anything is pruned."""

    def plan_next_wave(self) -> Plan | None:
        """Plans the first wave that is not ready yet. Returns None if all are."""
        if self._record_job_results() or self._record_carried_fields():
            return self.build(store=True)
        ordered = sorted(self._in_scope, key=lambda dependent: apply_key(dependent, self._managed_types))
        last_order = ordered[-1].apply_order if ordered else 0
        reached: list[Dependent] = []
        for (order, _), group in groupby(ordered, key=self._wave_and_stage):
            batch = list(group)
            if reached and reached[-1].apply_order < order and self._schedule_purges(reached, reached[-1].apply_order):
                return self.build(store=True)
            for dependent in batch:
                self._plan_kept(dependent)
            reached += batch
            self._faults += describe_conflicts(self._conflicts, self._snapshot.owner, self._snapshot.advisor)
            if self._has_work:
                unready = tuple(self._unready) if len(self._unready) == len(self._waits) else ()
                held_back = self._describe_held_back(ordered[len(reached) :], order)
                return self.build()._replace(held_back=held_back, unready=unready)
        has_new_purges = self._schedule_purges(reached, last_order, final=not self.stops_for_hooks)
        return self.build(store=True) if has_new_purges else None

    def _describe_held_back(self, later: Sequence[Dependent], order: int) -> Message:
        """Names the next objects that are still unwritten, because the unready objects may be waiting for them."""
        unwritten = [obj for obj in later if self._records[obj.key].phase is Phase.SCHEDULED_FOR_APPLICATION]
        if not unwritten:
            return Message()
        first = unwritten[0]
        next_stage = self._wave_and_stage(first)
        names = list_first([str(obj.key) for obj in unwritten if self._wave_and_stage(obj) == next_stage])
        if first.apply_order > order:
            return Message(f"Held back until wave {order} is ready: {names}")
        needs_server = next_stage[1] is WaveStage.API_SERVICES
        cause = "an APIService needs its server" if needs_server else "this Component defines the kind"
        waiting = [key for key, item in self._records.items() if item.is_needed and item.status in _UNREADY]
        advice = self._snapshot.advisor.change_wave("object", waiting, order + 1, self._snapshot.now)
        return explain(f"Held back until then, because {cause}: {names}", advice)

    def _record_job_results(self) -> bool:
        """Records the results of finished Jobs with a TTL. A Job keeps its finalizer until its result is stored."""
        recorded = False
        for job in self._in_scope:
            item, live = self._records[job.key], self._snapshot.live.get(job.key)
            if job.tracks_result and live and not _has_run(item) and applied_digest(live) == job.digest:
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

    def _plan_kept(self, dependent: Dependent) -> None:
        """Plans an object with its kept fields. A workload that restarts follows the writes of its configuration."""
        if dependent.restarts and any(step.item.key in config_sources(dependent.body) for step in self._steps):
            return
        dependent, remarks = with_kept_fields(dependent, self._records[dependent.key], self._snapshot)
        self.remarks += remarks
        self._plan_object(with_rollback_label(dependent, self._snapshot))

    def _plan_object(self, dependent: Dependent) -> None:
        """Plans the next step of one object that the manifests ask for, or says what it waits for."""
        key, snapshot = dependent.key, self._snapshot
        item, live = self._records[key], snapshot.live.get(key)
        if item.phase in _PURGE_PHASES:
            self._purge(dependent, item, live)
        elif dependent.tracks_result and _has_run(item):
            self._plan_finished_job(dependent, item, live)
        elif live is None:
            self._write(WriteAction.CREATE, Phase.CREATING, dependent)
            self._carry_in_last_step(snapshot.dependents[key].body, dependent.body)
        elif uses_shared_crd(dependent, live, snapshot.owner) and not is_deleting(live):
            self._use_shared_crd(dependent, item, live)
        elif is_deleting(live) and has_own_finalizer(live) and is_owned_by(live, snapshot.owner):
            self._remove_finalizer(item, live)
        elif is_deleting(live):
            self._update_record(key, status=Readiness.TERMINATING)
            self._waits.append(describe_needed_deletion(live))
        elif growth := snapshot.related.growth.get(key):
            self._write(WriteAction.RESIZE, Phase.UPDATING, dependent, live)
            self._steps[-1] = self._steps[-1]._replace(growth=growth)
        elif item.carried and is_owned_by(live, snapshot.owner) and (patch := handover_patch(live, item.carried)):
            self._patch_metadata(item, live, patch)
        else:
            self._update_record(key, carried=None)
            self._plan_existing(dependent, self._records[key], live)

    def _plan_existing(self, dependent: Dependent, item: Item, live: Raw) -> None:
        snapshot = self._snapshot
        if is_paused(live) and not is_foreign(live, snapshot.owner):
            self._record_readiness(live)
        elif not dependent.create_only and self._is_in_sync(dependent, item, live):
            self._correct_or_assess(dependent, live)
        elif self._needs_adoption(item, live) and refuses_adoption(live, snapshot.owner, dependent.adoption):
            self._conflicts.append(live)
        elif dependent.create_only:
            self._adopt_unchanged(item, live)
        else:
            self._update(dependent, item, live)

    def _adopt_unchanged(self, item: Item, live: Raw) -> None:
        """Gives the object the owner's label if it lacks that, and leaves its content as it is."""
        owner = self._snapshot.owner
        if is_owned_by(live, owner):
            self._record_readiness(live)
        else:
            self._patch_metadata(item.model_copy(update={"lastAppliedAt": self._snapshot.now}), live, owner.metadata)

    def _update(self, dependent: Dependent, item: Item, live: Raw) -> None:
        """Updates the object. If it is to be re-created, but holds data, the update in place is tried instead."""
        snapshot, pvcs = self._snapshot, self._snapshot.pvcs_of(item.key)
        verdict = may_recreate(dependent, item, live, snapshot.owner, snapshot.policies, pvcs)
        if verdict is Verdict.YES and self._is_independent(item.key):
            self._write(WriteAction.DELETE, Phase.UPDATING, dependent, live)
            self._carry_in_last_step(dependent.body, dependent.body)
            return
        if applied_digest(live) == dependent.digest or is_managed_by_other_tool(live):
            dependent = without_fields_of_controllers(dependent, live)
        self._write(WriteAction.UPDATE, Phase.UPDATING, dependent, live)
        if verdict is Verdict.AFTER_CONSENT:
            advice = snapshot.advisor.confirm(remedies.CONFIRM_DELETION, [consent_token(live)], objects=item.key)
            self._steps[-1] = self._steps[-1]._replace(consent=explain(describe_pvcs(live, pvcs), advice))

    def _is_independent(self, key: Key) -> bool:
        """Says whether the deletion of an object that the manifests still have would finish, and harm no other."""
        removal = plan_removal({key: Verdict.YES}, self._records, self._snapshot) if key[:2] in self._related else None
        return removal is None or not (removal.obstacles or removal.kept)

    def _plan_finished_job(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Releases a finished Job with a TTL. It runs again only after a failure, and only if something has changed."""
        if live and has_own_finalizer(live) and is_owned_by(live, self._snapshot.owner):
            self._remove_finalizer(item, live)
        elif item.phase is Phase.READY:
            if live is None:
                self._update_record(item.key, phase=Phase.COMPLETED, status=None)
        elif item.failedIn == self._snapshot.attempt_id:
            self._waits.append(
                about(item.key, f"{item.key} failed", self._snapshot.advisor.for_component(remedies.RETRY))
            )
        elif live is None:
            self._write(WriteAction.CREATE, Phase.CREATING, dependent)
        elif is_deleting(live):
            self._waits.append(describe_deletion(live, "it is created again"))
        elif is_owned_by(live, self._snapshot.owner) and own_delete_policy(live) in (None, DeletePolicy.DELETE):
            self._steps.append(Step(WriteAction.DELETE, item, apply_key(dependent, ()).priority, dependent, live))
        else:
            advice = self._snapshot.advisor.for_dependent(remedies.REPLACE_OBJECT, item.key)
            self._waits.append(explain(f"{item.key} failed, and will run again after it is deleted", advice))

    def _use_shared_crd(self, dependent: Dependent, item: Item, live: Raw) -> None:
        if is_shared_with(live, self._snapshot.owner):
            self._correct_or_assess(dependent, live)
        else:
            self._patch_metadata(item, live, join_patch(self._snapshot.owner))

    def _write(self, action: WriteAction, phase: Phase, dependent: Dependent, live: Raw | None = None) -> None:
        now = self._snapshot.now
        changes = {"phase": phase, "status": Readiness.IN_PROGRESS, "lastAppliedAt": now, "failedIn": None}
        dependent = with_users(dependent, live, self._snapshot.owner) if live else dependent
        item = self._records[dependent.key].model_copy(update=changes | {"due": False})
        self._steps.append(Step(action, item, apply_key(dependent, ()).priority, dependent, live))

    def _carry_in_last_step(self, manifest: Raw, written: Raw) -> None:
        """Records that the step replaces a StatefulSet, and which fields the new one has beyond its manifest."""
        step = self._steps[-1]
        if step.item.key[:2] == STATEFUL_SET:
            item = step.item.model_copy(update={"carried": carried_fields(manifest, written)})
            self._steps[-1] = step._replace(item=item)

    def _is_in_sync(self, dependent: Dependent, item: Item, live: Raw) -> bool:
        """Says whether the object has the wanted manifest, and whether it is not yet time to apply it again."""
        if applied_digest(live) != dependent.digest or has_new_config(dependent, live):
            return False
        # The reply of the pass that wrote the object was lost, or the record comes from a backup.
        if item.lastAppliedAt is None or is_of_other_cluster(live, self._snapshot.owner):
            if is_owned_by(live, self._snapshot.owner):
                self._update_record(dependent.key, lastAppliedAt=self._snapshot.now)
                return True
            return False
        if (
            is_exempt_from_reapply(dependent.reconcile, live)
            or dependent.tracks_result
            or drops_stored_version(dependent, live)
        ):
            return True
        return reapply_time(item, dependent.reapply_interval, self._snapshot.now) is not None

    def _needs_adoption(self, item: Item, live: Raw) -> bool:
        """Says whether the adoption policy applies: always for another owner, and without one until our first write."""
        return not is_owned_by(live, self._snapshot.owner) and (item.lastAppliedAt is None or has_owner(live))

    def _correct_or_assess(self, dependent: Dependent, live: Raw) -> None:
        """Corrects the drift of an object that is in sync, or records whether it is ready."""
        item = self._records[dependent.key]
        if not ignores_drift(live) and (corrected := due_correction(dependent, item, self._snapshot)):
            self._write(WriteAction.UPDATE, Phase.UPDATING, corrected, live)
        else:
            self._record_readiness(live)

    def _record_readiness(self, live: Raw) -> None:
        key = Key.of(live)
        is_late = key in self._snapshot.related.pvcs_awaiting_pod
        found = CURRENT if is_late else self._snapshot.readiness(live, self._snapshot.now)
        if isinstance(found, HintFault):
            self._faults.append(about(key, f"{key}: {found.text}"))
            return
        self._update_record(key, status=found.readiness, due=False, **({"phase": Phase.READY} if found.ready else {}))
        if not found.ready:
            self._waits.append(object_wait(key, f"{key} is not ready: {found.text}", found.text))
            # Metacontroller cannot cancel a late poll, but merges an early one with the event of a write.
            if self._records[key].lastAppliedAt != self._snapshot.now:
                self._unready.append(self._records[key])

    def _purge(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Deletes an object that has done its work, also if an abandoned pass has created it again."""
        policies, pvcs = self._snapshot.policies, self._snapshot.pvcs_of(item.key)
        verdict = live and may_delete(DeleteReason.PURGE, item, live, policies, dependent.body, pvcs)
        if live is None or not is_owned_by(live, self._snapshot.owner):
            self._update_record(item.key, phase=Phase.COMPLETED, status=None)
        elif has_own_finalizer(live):
            self._remove_finalizer(item, live)
        elif is_deleting(live):
            self._waits.append(describe_deletion(live))
        elif verdict is Verdict.YES and self._is_independent(item.key):
            self._delete(item, Phase.COMPLETING, live)
        else:
            self._update_record(item.key, phase=Phase.COMPLETED, status=None)


def may_recreate(
    dependent: Dependent, item: Item, live: Raw, owner: OwnerId, policies: DeletePolicies, pvcs: OwnedPvcs = NO_PVCS
) -> Verdict:
    """Decides whether to delete the object before it is written. An adopted, kept or reapplied object is updated.

    A finished Job with a TTL is re-created, because Kubernetes would soon delete it anyway.
    """
    recreates = dependent.update is UpdatePolicy.RECREATE or (has_ttl(live) and _has_ended(live))
    unchanged = applied_digest(live) == dependent.digest
    if not recreates or unchanged or not is_owned_by(live, owner) or is_managed_by_other_tool(live):
        return Verdict.NO
    verdict = may_delete(DeleteReason.RECREATE, item, live, policies, dependent.body, pvcs)
    loses_instructions = has_manual_instructions(live, dependent.instructions, is_controller)
    needs_consent = verdict is Verdict.YES and loses_instructions and consent_token(live) not in policies.tokens
    return Verdict.AFTER_CONSENT if needs_consent else verdict


def _has_run(item: Item) -> bool:
    return item.failedIn is not None or item.phase in (Phase.READY, *_PURGE_PHASES)


def _has_ended(job: Raw) -> bool:
    conditions = conditions_by_type((job.get("status") or {}).get("conditions"))
    return any(conditions.get(name, {}).get("status") == "True" for name in ("Complete", "Failed"))
