"""Decides what happens next to the dependents of a Component.

`plan` is called again after its steps were carried out, until nothing is left to do or something must be waited for.
The rules protect two promises: no object exists that the stored inventory does not name, and no foreign object is
deleted (docs/background/component-inventory.md).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import groupby

from hooks.component.engine.decide.drift import due_correction, without_fields_of_controllers
from hooks.component.engine.decide.ignored import with_live_values
from hooks.component.engine.decide.managed_fields import is_managed_by_other_tool
from hooks.component.engine.decide.order import Stage, apply_key, is_due
from hooks.component.engine.decide.protection import (
    Purpose,
    Verdict,
    Wishes,
    consent_for,
    describe_data,
    may_delete,
    with_protected_replicas,
)
from hooks.component.engine.decide.records import records_of
from hooks.component.engine.decide.removal import Removal
from hooks.component.engine.decide.sharing import is_user, joining, only_uses, with_users
from hooks.component.engine.decide.steps import TRY_AGAIN, Action, Plan, Step, View
from hooks.component.engine.decide.work import Work
from hooks.component.engine.observe.ownership import (
    NO_CLAIMS,
    OwnedClaims,
    OwnerId,
    being_deleted,
    has_owner,
    is_deleting,
    is_foreign,
    is_held,
    is_ours,
    judge,
    refusals,
)
from hooks.component.engine.observe.readiness import undeleted
from hooks.component.engine.read.annotations import own_delete_policy
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.hints import HintFault
from hooks.component.engine.read.other_tools import ignores_drift, is_paused
from hooks.component.model.kinds import has_time_to_live
from hooks.component.model.names import APPLY_ORDER, CONFIRM, DIGEST, OWNER_ID
from hooks.component.model.policies import DeletePolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.status import Item, Key, Phase, Readiness
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw
from hooks.meta.text import some_of

_PURGED = (Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)


def plan(inventory: Sequence[Item], view: View) -> Plan:
    """Returns the next steps. An object is only created if the stored inventory already had a record that needs it."""
    recorded = {item.key for item in inventory if item.since is None}
    new = [dependent for key, dependent in view.dependents.items() if key not in recorded]
    taken = (one for one in new if one.key in view.live and not only_uses(one, view.live[one.key], view.owner))
    refused = (view.live[one.key] for one in taken if judge(view.live[one.key], view.owner, one.adoption))
    if faults := refusals(refused, view.owner):
        return Plan(tuple(inventory), faults=faults)
    records = records_of(inventory, view)
    work = _Applying(records, view)
    if new:
        return work.plan(store=True)
    if unfinished := work.apply():
        return unfinished
    if work.interrupted:
        return work.plan()._replace(applied=True)
    removal = Removal(records, view)
    removal.remarks += work.remarks
    return removal.remove()._replace(applied=True)


class _Applying(Work):
    def __init__(self, records: dict[Key, Item], view: View) -> None:
        super().__init__(records, view)
        self._refused: list[Raw] = []
        self._unready: list[Item] = []
        self._due = [one for one in view.dependents.values() if is_due(one, view.until)]
        self.interrupted = view.until is not None and (view.until < 0 or len(self._due) < len(view.dependents))
        """Hooks must run before the other waves, and before anything is pruned."""

    def apply(self) -> Plan | None:
        """Plans the first wave that is not ready yet. Returns None if all are."""
        if self._note_results():
            return self.plan(store=True)
        waves = sorted(self._due, key=lambda one: apply_key(one, self._types))
        last = waves[-1].apply_order if waves else 0
        reached: list[Dependent] = []
        for (order, _), group in groupby(waves, key=self._part):
            part = list(group)
            if reached and reached[-1].apply_order < order and self._complete(reached, reached[-1].apply_order):
                return self.plan(store=True)
            for dependent in part:
                self._advance(self._with_kept_fields(dependent))
            reached += part
            self._faults += refusals(self._refused, self._view.owner)
            if self._busy:
                unready = tuple(self._unready) if len(self._unready) == len(self._waits) else ()
                return self.plan()._replace(held_back=self._held_back(waves[len(reached) :], order), unready=unready)
        return self.plan(store=True) if self._complete(reached, last, final=not self.interrupted) else None

    def _held_back(self, later: Sequence[Dependent], order: int) -> str:
        """Names the first of these objects that must still be written. What the wave waits for may need them."""
        unwritten = [one for one in later if self._records[one.key].phase is Phase.SCHEDULED_FOR_APPLICATION]
        if not unwritten:
            return ""
        first = unwritten[0]
        named = some_of([str(one.key) for one in unwritten if self._part(one) == self._part(first)])
        if first.apply_order > order:
            return f"Held back until wave {order} is ready: {named}"
        why = (
            "an APIService needs its server"
            if self._part(first)[1] is Stage.LATE
            else "this Component defines the kind"
        )
        return (
            f"Held back until then, because {why}: {named}. "
            f"If an object needs one of them to become ready, give that object a higher {APPLY_ORDER}"
        )

    def _note_results(self) -> bool:
        """Notes the Jobs with a time to live that have ended. They are released only after that is stored."""
        noted = False
        for one in self._due:
            item, live = self._records[one.key], self._view.live.get(one.key)
            if one.held and live and not _has_run(item) and _digest(live) == one.digest:
                found = self._view.readiness(undeleted(live), self._view.now)
                if not isinstance(found, HintFault) and (found.ready or found.readiness is Readiness.FAILED):
                    result = {"phase": Phase.READY} if found.ready else {"failedIn": self._view.version}
                    self._note(one.key, status=found.readiness, **result)
                    noted = True
        return noted

    def _part(self, dependent: Dependent) -> tuple[int, Stage]:
        key = apply_key(dependent, self._types)
        return key.order, key.stage

    def _complete(self, reached: Iterable[Dependent], order: int, final: bool = False) -> bool:
        """Schedules the deletion of objects whose purge order is reached. Returns whether there are any.

        It is stored first: a pass that only sees that the object is gone would create it again.
        """
        due = [
            one.key
            for one in reached
            if one.purge_order is not None
            and (final or one.purge_order <= order)
            and self._records[one.key].phase is not Phase.COMPLETED
        ]
        for key in due:
            self._note(key, phase=Phase.SCHEDULED_FOR_COMPLETION)
        return bool(due)

    def _with_kept_fields(self, dependent: Dependent) -> Dependent:
        """Returns the manifest with the live values of its ignored fields, and of replicas that protect PVCs."""
        live = self._view.live.get(dependent.key)
        if live and (protected := with_protected_replicas(dependent, live, self._view.wishes)):
            dependent = protected
            self.remarks.append(
                f"{dependent.key} keeps its {live['spec']['replicas']} replicas, because Kubernetes would delete the "
                "PersistentVolumeClaims of the others: scale it down with kubectl if you do not need their data"
            )
        return with_live_values(dependent, live)

    def _advance(self, dependent: Dependent) -> None:
        """Plans the next step of one object that the manifests ask for, or says what it waits for."""
        key, view = dependent.key, self._view
        item, live = self._records[key], view.live.get(key)
        if item.phase in _PURGED:
            self._purge(dependent, item, live)
        elif dependent.held and _has_run(item):
            self._after_run(dependent, item, live)
        elif live is None:
            self._write(Action.CREATE, Phase.CREATING, dependent)
        elif only_uses(dependent, live, view.owner) and not is_deleting(live):
            self._use(dependent, item, live)
        elif is_deleting(live) and is_held(live) and is_ours(live, view.owner):
            self._release(item, live)
        elif is_deleting(live):
            self._note(key, status=Readiness.TERMINATING)
            self._waits.append(f"{being_deleted(live)}; then it is created again")
        else:
            self._advance_existing(dependent, item, live)

    def _advance_existing(self, dependent: Dependent, item: Item, live: Raw) -> None:
        view = self._view
        if is_paused(live) and not is_foreign(live, view.owner):
            self._assess(live)
        elif not dependent.create_only and self._in_sync(dependent, item, live):
            self._keep(dependent, live)
        elif self._foreign(item, live) and judge(live, view.owner, dependent.adoption):
            self._refused.append(live)
        elif dependent.create_only:
            self._own_unchanged(item, live)
        else:
            self._update(dependent, item, live)

    def _own_unchanged(self, item: Item, live: Raw) -> None:
        """Gives the object the owner's label if it lacks that, and leaves its content as it is."""
        owner = self._view.owner
        if is_ours(live, owner):
            self._assess(live)
        else:
            marks = {"labels": {OWNER_ID: owner.label}, "annotations": {OWNER_ID: owner.text}}
            self._mark(item.model_copy(update={"lastAppliedAt": self._view.now}), live, marks)

    def _update(self, dependent: Dependent, item: Item, live: Raw) -> None:
        """Updates the object. If it is to be re-created, but holds data, the update in place is tried instead."""
        view, owned = self._view, self._view.claims_of(item.key)
        verdict = may_recreate(dependent, item, live, view.owner, view.wishes, owned)
        if verdict is Verdict.YES:
            self._write(Action.DELETE, Phase.UPDATING, dependent, live)
            return
        if _digest(live) == dependent.digest or is_managed_by_other_tool(live):
            dependent = without_fields_of_controllers(dependent, live)
        self._write(Action.UPDATE, Phase.UPDATING, dependent, live)
        if verdict is Verdict.AFTER_CONSENT:
            way = f"To delete it with its data and create it again, annotate the Component with {CONFIRM}="
            text = ". ".join(filter(None, (describe_data(live, owned), way + consent_for(live))))
            self._steps[-1] = self._steps[-1]._replace(consent=text)

    def _after_run(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Lets a Job with a time to live go. It runs again only after a failure, and then only if something changes."""
        if live and is_held(live) and is_ours(live, self._view.owner):
            self._release(item, live)
        elif item.phase is Phase.READY:
            if live is None:
                self._note(item.key, phase=Phase.COMPLETED, status=None)
        elif item.failedIn == self._view.version:
            self._waits.append(f"{item.key} has failed: {TRY_AGAIN}")
        elif live is None:
            self._write(Action.CREATE, Phase.CREATING, dependent)
        elif is_deleting(live):
            self._waits.append(f"{being_deleted(live)}; then it is created again")
        elif is_ours(live, self._view.owner) and own_delete_policy(live) in (None, DeletePolicy.DELETE):
            self._steps.append(Step(Action.DELETE, item, apply_key(dependent, ()).priority, dependent, live))
        else:
            self._waits.append(f"{item.key} has failed, and runs again when it is gone")

    def _use(self, dependent: Dependent, item: Item, live: Raw) -> None:
        if is_user(live, self._view.owner):
            self._keep(dependent, live)
        else:
            self._mark(item, live, joining(self._view.owner))

    def _write(self, action: Action, phase: Phase, dependent: Dependent, live: Raw | None = None) -> None:
        written = {"phase": phase, "status": Readiness.IN_PROGRESS, "lastAppliedAt": self._view.now, "failedIn": None}
        dependent = with_users(dependent, live, self._view.owner) if live else dependent
        item = self._records[dependent.key].model_copy(update=written | {"due": False})
        self._steps.append(Step(action, item, apply_key(dependent, ()).priority, dependent, live))

    def _in_sync(self, dependent: Dependent, item: Item, live: Raw) -> bool:
        """Says whether the object has the wanted manifest, and whether it is not yet time to apply it again."""
        if _digest(live) != dependent.digest:
            return False
        if item.lastAppliedAt is None:  # the reply of the pass that wrote the object was lost
            if is_ours(live, self._view.owner):
                self._note(dependent.key, lastAppliedAt=self._view.now)
                return True
            return False
        once = dependent.reconcile is ReconcilePolicy.ONCE or dependent.held or ignores_drift(live)
        return once or (not item.due and self._view.now < item.lastAppliedAt + dependent.reapply_interval)

    def _foreign(self, item: Item, live: Raw) -> bool:
        """Says whether the adoption policy counts: for other owners always, without owner until our first write."""
        return not is_ours(live, self._view.owner) and (item.lastAppliedAt is None or has_owner(live))

    def _keep(self, dependent: Dependent, live: Raw) -> None:
        """Corrects the drift of an object that is in sync, or notes whether it is ready."""
        if not ignores_drift(live) and (
            corrected := due_correction(dependent, self._records[dependent.key], self._view)
        ):
            self._write(Action.UPDATE, Phase.UPDATING, corrected, live)
        else:
            self._assess(live)

    def _assess(self, live: Raw) -> None:
        """Notes whether the object is ready."""
        key = Key.of(live)
        found = self._view.readiness(live, self._view.now)
        if isinstance(found, HintFault):
            self._faults.append(f"{key}: {found.text}")
            return
        self._note(key, status=found.readiness, due=False, **({"phase": Phase.READY} if found.ready else {}))
        if not found.ready:
            self._waits.append(f"{key} is not ready: {found.text}")
            # Metacontroller cannot cancel a late poll, but merges an early one with the event of a write.
            if self._records[key].lastAppliedAt != self._view.now:
                self._unready.append(self._records[key])

    def _purge(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Deletes an object that has done its work, also if an abandoned pass has created it again."""
        owned = self._view.claims_of(item.key)
        if live is None or not is_ours(live, self._view.owner):
            self._note(item.key, phase=Phase.COMPLETED, status=None)
        elif is_held(live):
            self._release(item, live)
        elif is_deleting(live):
            self._waits.append(f"{item.key} is being deleted")
        elif may_delete(Purpose.PURGE, item, live, self._view.wishes, dependent.body, owned) is Verdict.YES:
            self._delete(item, Phase.COMPLETING, live)
        else:
            self._note(item.key, phase=Phase.COMPLETED, status=None)


def may_recreate(
    dependent: Dependent, item: Item, live: Raw, owner: OwnerId, wishes: Wishes, owned: OwnedClaims = NO_CLAIMS
) -> Verdict:
    """Says whether to delete the object first. One that is taken over, kept, or only applied again, is updated.

    A Job that has ended, and has a time to live, would be deleted soon anyway.
    """
    recreates = dependent.update is UpdatePolicy.RECREATE or (has_time_to_live(live) and _has_ended(live))
    if not recreates or _digest(live) == dependent.digest or not is_ours(live, owner) or is_managed_by_other_tool(live):
        return Verdict.NO
    return may_delete(Purpose.RECREATE, item, live, wishes, dependent.body, owned)


def _has_run(item: Item) -> bool:
    return item.failedIn is not None or item.phase in (Phase.READY, *_PURGED)


def _has_ended(job: Raw) -> bool:
    conditions = by_type((job.get("status") or {}).get("conditions"))
    return any(conditions.get(name, {}).get("status") == "True" for name in ("Complete", "Failed"))


def _digest(live: Raw) -> object:
    return (live["metadata"].get("annotations") or {}).get(DIGEST)
