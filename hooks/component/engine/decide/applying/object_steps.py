"""Decides the next step of one object that the manifests ask for. `waves` decides when it is its turn."""

from collections.abc import Iterable

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.text import list_first
from hooks.component.engine.decide.applying.failed_objects import (
    describe_earlier_failure,
    fails_check,
    may_still_recover,
)
from hooks.component.engine.decide.applying.jobs import (
    PURGE_PHASES,
    has_run,
    is_failed_job,
    is_temporary_job,
    may_finish_first,
    runs_for_each_version,
)
from hooks.component.engine.decide.applying.past_readiness import last_ready_digest
from hooks.component.engine.decide.applying.reapply import is_exempt_from_reapply, reapply_time
from hooks.component.engine.decide.applying.restarts import has_new_config
from hooks.component.engine.decide.applying.shared_crds import (
    is_shared_with,
    join_patch,
    may_differ,
    uses_shared_crd,
    with_users,
)
from hooks.component.engine.decide.fields.drift import due_correction, without_fields_of_controllers
from hooks.component.engine.decide.fields.ignored_fields import drops_stored_version
from hooks.component.engine.decide.fields.kept_fields import with_kept_fields
from hooks.component.engine.decide.fields.managed_fields import is_managed_by_other_tool
from hooks.component.engine.decide.order import apply_key
from hooks.component.engine.decide.other_components.children import with_labels
from hooks.component.engine.decide.plan_builder import PlanBuilder
from hooks.component.engine.decide.pruning.consent import unlisted_tokens
from hooks.component.engine.decide.pruning.data_loss import describe_pvcs, find_loss, identify_lost
from hooks.component.engine.decide.pruning.keep_or_delete import (
    DeletePolicies,
    DeleteReason,
    Verdict,
    consent_token,
    decide_deletion,
    find_unlisted,
)
from hooks.component.engine.decide.pruning.related_objects import plan_removal
from hooks.component.engine.decide.rollback.reverts import describe_needed_deletion
from hooks.component.engine.decide.steps import Snapshot, Step, WriteAction
from hooks.component.engine.decide.volumes.volume_growth import carried_fields, handover_patch
from hooks.component.engine.observe.kstatus import CURRENT, in_progress, quote_message
from hooks.component.engine.observe.ownership import (
    NO_PVCS,
    OwnedPvcs,
    describe_deletion,
    has_own_finalizer,
    refuses_adoption,
    reported_message,
)
from hooks.component.engine.observe.readiness import without_deletion
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.model import remedies
from hooks.component.model.annotations import applied_digest, has_keep_policy
from hooks.component.model.gitops_annotations import ignores_drift, is_paused
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import JOB, RUN_KINDS, STATEFUL_SET, has_ttl
from hooks.component.model.messages import about, explain, object_wait
from hooks.component.model.names import PURGE_ORDER
from hooks.component.model.owners import (
    OwnerId,
    has_owner,
    is_foreign,
    is_of_other_cluster,
    is_owned_by,
    is_released_by_other,
)
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import Item, Phase, Readiness
from hooks.component.model.workloads import config_sources


class ObjectPlanner(PlanBuilder):
    def __init__(self, records: dict[Key, Item], snapshot: Snapshot) -> None:
        super().__init__(records, snapshot)
        self._related = snapshot.policies.kinds.related
        self._conflicts: list[Raw] = []
        self._unready: list[Item] = []
        """The objects that have their manifest, and whose readiness is waited for."""
        self._has_failure = False
        self._failed_waits = 0
        self._crds_of_others: list[Key] = []

    def describe_crds_of_others(self) -> list[Message]:
        """Names the CRDs that are not as in the chart, because another installer has written them."""
        if not self._crds_of_others:
            return []
        names = list_first([key.name for key in self._crds_of_others])
        cause = f"These CRDs are not the chart's copies, and are left as another installer has written them: {names}"
        change = {"spec": {"adoptionPolicy": "Always"}}
        advise = self._snapshot.advisor.for_component
        return [explain(cause, advise(remedies.UPDATE_CRDS), advise(remedies.OVERWRITE_CRDS, change))]

    def plan_each(self, dependents: Iterable[Dependent]) -> list[Step]:
        """Returns the steps that these objects would get if each of them were next."""
        steps = []
        for dependent in dependents:
            self._plan_kept(dependent)
            steps += self._steps
            self._steps = []
        return steps

    def _plan_kept(self, dependent: Dependent) -> None:
        """Plans an object with its kept fields. A workload that restarts follows the writes of its configuration."""
        if dependent.restarts and any(step.item.key in config_sources(dependent.body) for step in self._steps):
            return
        dependent, remarks = with_kept_fields(dependent, self._records[dependent.key], self._snapshot)
        self.remarks += remarks
        self._plan_object(with_labels(dependent, self._snapshot))

    def _plan_object(self, dependent: Dependent) -> None:
        """Plans the next step of one object that the manifests ask for, or says what it waits for."""
        key, snapshot = dependent.key, self._snapshot
        item, live = self._records[key], snapshot.live.get(key)
        if item.phase in PURGE_PHASES:
            self._purge(dependent, item, live)
        elif dependent.tracks_result and has_run(item):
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
        is_explicit = dependent.update is UpdatePolicy.RECREATE
        if verdict is Verdict.YES and not is_explicit and may_finish_first(item, live, snapshot.timeout, snapshot.now):
            text = "its previous version is still running, and is replaced when it has ended"
            self._waits.append(object_wait(item.key, f"{item.key} waits: {text}", text))
            return
        if verdict is Verdict.YES and self._is_independent(item.key):
            self._write(WriteAction.DELETE, Phase.UPDATING, dependent, live)
            self._carry_in_last_step(dependent.body, dependent.body)
            return
        if applied_digest(live) == dependent.digest or is_managed_by_other_tool(live):
            dependent = without_fields_of_controllers(dependent, live)
        self._write(WriteAction.UPDATE, Phase.UPDATING, dependent, live)
        if verdict is Verdict.AFTER_CONSENT:
            lost = identify_lost(live, find_loss(live, snapshot.policies.kinds, pvcs), pvcs)
            tokens = [consent_token(live), *unlisted_tokens(find_unlisted(live, lost, snapshot.policies))]
            advice = snapshot.advisor.confirm(remedies.CONFIRM_DELETION, tokens, objects=item.key)
            self._steps[-1] = self._steps[-1]._replace(consent=explain(describe_pvcs(live, pvcs), advice))

    def _is_independent(self, key: Key) -> bool:
        """Says whether the deletion of an object that the manifests still have would finish, and harm no other."""
        removal = plan_removal({key: Verdict.YES}, self._records, self._snapshot) if key[:2] in self._related else None
        return removal is None or not (removal.obstacles or removal.kept)

    def _plan_finished_job(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Releases a finished temporary Job. After a failure, a change of the Component or a deletion runs it again."""
        if live and has_own_finalizer(live) and is_owned_by(live, self._snapshot.owner):
            self._remove_finalizer(item, live)
        elif item.phase is Phase.READY:
            if live is None:
                self._update_record(item.key, phase=Phase.COMPLETED, status=None)
        elif item.failedIn == self._snapshot.attempt_id and (live or has_ttl(dependent.body)):
            self._report_failed_job(item.key, live, can_retry=True)
        elif live is None:
            self._write(WriteAction.CREATE, Phase.CREATING, dependent)
        elif is_deleting(live):
            self._waits.append(describe_deletion(live, "it is created again"))
        elif is_owned_by(live, self._snapshot.owner) and not has_keep_policy(live):
            self._steps.append(Step(WriteAction.DELETE, item, apply_key(dependent, ()).priority, dependent, live))
        else:
            self._report_failed_job(item.key, live, can_retry=False)

    def _report_failed_job(self, key: Key, live: Raw | None, *, can_retry: bool) -> None:
        """Without `can_retry`, a policy keeps the operator from deleting the Job, so a person has to."""
        snapshot = self._snapshot
        found = snapshot.readiness(without_deletion(live), snapshot.now) if live else None
        cause = snapshot.related.pod_causes.get(key) or (found.text if found else "its TTL has deleted it")
        retry = snapshot.advisor.for_component(remedies.RETRY)
        advice = retry if can_retry else snapshot.advisor.for_dependent(remedies.REPLACE_OBJECT, key)
        self._waits.append(object_wait(key, f"{key} failed: {cause}", cause, *advice.advice))
        self._has_failure = True

    def _is_retried_on_request(self, key: Key, live: Raw) -> bool:
        """Says whether the command `reconcile` would replace a failed Job that is not temporary."""
        snapshot, dependent = self._snapshot, self._snapshot.dependents[key]
        if dependent.create_only or is_paused(live) or is_exempt_from_reapply(dependent.reconcile, live):
            return False
        due = self._records[key].model_copy(update={"due": True})
        return may_recreate(dependent, due, live, snapshot.owner, snapshot.policies) is Verdict.YES

    def _use_shared_crd(self, dependent: Dependent, item: Item, live: Raw) -> None:
        if not is_foreign(live, self._snapshot.owner):
            self._record_readiness(live)
            self._crds_of_others += [item.key] * may_differ(dependent, live)
        elif is_shared_with(live, self._snapshot.owner):
            self._correct_or_assess(dependent, live)
        else:
            self._patch_metadata(item, live, join_patch(self._snapshot.owner))

    def _write(self, action: WriteAction, phase: Phase, dependent: Dependent, live: Raw | None = None) -> None:
        now = self._snapshot.now
        changes = {"phase": phase, "status": Readiness.IN_PROGRESS, "lastAppliedAt": now, "failedIn": None}
        item = self._records[dependent.key]
        ready_with = None if _starts_anew(action, item, dependent, live) else last_ready_digest(item)
        item = item.model_copy(update=changes | {"due": False, "readyWith": ready_with})
        dependent = with_users(dependent, live, self._snapshot.owner) if live else dependent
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
        if is_released_by_other(live, self._snapshot.owner):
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
        item = self._records[key]
        is_late = key in self._snapshot.related.pvcs_awaiting_pod
        is_itself = self._snapshot.policies.is_itself_or_above(live)
        found = CURRENT if is_late or is_itself else self._snapshot.readiness(live, self._snapshot.now)
        if isinstance(found, HintFault):
            self._faults.append(about(key, f"{key}: {found.text}"))
            return
        may_recover = fails_check(found) and may_still_recover(item, self._records.values(), self._snapshot)
        if may_recover and found.has_failed_check:
            found = in_progress(describe_earlier_failure(found.text))
        self._update_record(key, status=found.readiness, due=False, failedBefore=may_recover)
        if found.ready:
            self._update_record(key, phase=Phase.READY, readyWith=None, wasUnready=False)
            return
        if self._records[key].phase is Phase.SCHEDULED_FOR_APPLICATION:  # after a revert, or after a lost reply
            self._update_record(key, phase=Phase.UPDATING)
        if key[:2] == JOB and found.readiness is Readiness.FAILED:
            self._report_failed_job(key, live, can_retry=self._is_retried_on_request(key, live))
        else:
            cause = self._snapshot.related.pod_causes.get(key) or _cause_without_advice(live) or found.text
            # The message lists only the first objects, and the others often wait for a failed one.
            is_failed = found.readiness is Readiness.FAILED
            position = self._failed_waits if is_failed else len(self._waits)
            state = "failed" if found.has_failed_check else "is not ready"
            self._waits.insert(position, object_wait(key, f"{key} {state}: {cause}", cause))
            self._has_failure |= found.has_failed_check
            self._failed_waits += is_failed
        self._unready.append(self._records[key])

    def _purge(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Deletes an object that has done its work, also if an abandoned pass has created it again."""
        policies, pvcs = self._snapshot.policies, self._snapshot.pvcs_of(item.key)
        verdict = live and decide_deletion(DeleteReason.PURGE, item, live, policies, dependent.body, pvcs).verdict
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


def _starts_anew(action: WriteAction, item: Item, dependent: Dependent, live: Raw | None) -> bool:
    """Says whether the object must become ready after this write, even if it has been ready with the manifest before.

    That is not so after a reapply, a repair, or an update back to the manifest that the running Pods still have.
    """
    if item.key[:2] in RUN_KINDS or (live is not None and has_new_config(dependent, live)):
        return True
    return item.phase is Phase.SCHEDULED_FOR_APPLICATION and action is not WriteAction.UPDATE


def _cause_without_advice(live: Raw) -> str:
    """Returns the cause that a child Component or a cloud object reports, if its message continues with advice."""
    reported = reported_message(live)
    return quote_message(reported.cause) if reported.advice else ""


def may_recreate(
    dependent: Dependent, item: Item, live: Raw, owner: OwnerId, policies: DeletePolicies, pvcs: OwnedPvcs = NO_PVCS
) -> Verdict:
    """Decides whether to delete the object before it is written. An adopted, kept or reapplied object is updated.

    A Job needs no update policy if it runs for each version, or has failed. A requested reapply retries a failed Job.
    """
    has_failed = is_failed_job(live)
    recreates = dependent.update is UpdatePolicy.RECREATE or runs_for_each_version(live) or has_failed
    is_due = applied_digest(live) != dependent.digest or (has_failed and item.due)
    if not recreates or not is_due or not is_owned_by(live, owner) or is_managed_by_other_tool(live):
        return Verdict.NO
    is_purged = is_temporary_job(live) and PURGE_ORDER in annotations_of(live)
    reason = DeleteReason.PURGE if is_purged else DeleteReason.RECREATE
    return decide_deletion(reason, item, live, policies, dependent.body, pvcs).verdict
