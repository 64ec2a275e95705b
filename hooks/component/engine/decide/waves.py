"""Decides what happens next to the dependents of a Component.

`plan` is called again after its steps were carried out, until nothing is left to do or something must be waited for.
The rules protect two promises: no object exists that the stored inventory does not name, and no foreign object is
deleted (docs/background/component-inventory.md).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from itertools import groupby

from hooks.component.engine.decide.drift import due_correction
from hooks.component.engine.decide.order import Stage, apply_key, delete_key
from hooks.component.engine.decide.protection import Purpose, Verdict, Wishes, consent_for, may_delete
from hooks.component.engine.decide.steps import Action, Plan, Step, View
from hooks.component.engine.observe.ownership import OwnerId, has_owner, is_foreign, is_ours, judge
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.hints import HintFault
from hooks.component.model.kinds import CONTAINERS, NAMESPACE, manages
from hooks.component.model.names import DIGEST, NAME
from hooks.component.model.policies import DeletePolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.status import Item, Key, Phase, Readiness
from hooks.meta.objects import Raw

SETTLED = timedelta(seconds=3)
"""How long the record of an unneeded object stays at least. By then, no abandoned pass can create the object."""


def plan(inventory: Sequence[Item], view: View) -> Plan:
    """Returns the next steps. An object is only created if the stored inventory already had a record that needs it."""
    recorded = {item.key for item in inventory if item.since is None}
    new = [dependent for key, dependent in view.dependents.items() if key not in recorded]
    conflicts = (judge(view.live[one.key], view.owner, one.adoption) for one in new if one.key in view.live)
    if faults := tuple(filter(None, conflicts)):
        return Plan(tuple(inventory), faults=faults)
    work = _Work(_records(inventory, view), view)
    if new:
        return work.plan(store=True)
    return work.apply() or work.remove()


def _records(inventory: Sequence[Item], view: View) -> dict[Key, Item]:
    """Returns the record of each object: as the manifests say, or marked as no longer needed."""
    before = {item.key: item for item in inventory}
    records = {}
    for key, item in before.items():
        if key not in view.dependents:
            dropped = {"digest": "", "phase": Phase.SCHEDULED_FOR_DELETION, "since": view.now}
            records[key] = item if item.since else item.model_copy(update=dropped)
            if key in view.moved:  # recorded, so that it still holds when the manifest with that word is gone
                records[key] = records[key].model_copy(update={"deletePolicy": DeletePolicy.ORPHAN})
    for key, dependent in view.dependents.items():
        # One that was left behind has lost its record, but still has the label.
        live = view.live.get(key) if key[:2] == NAMESPACE else None
        found = live is not None and (key not in before or not is_ours(live, view.owner))
        records[key] = _record(dependent, before.get(key), found)
    return records


def _record(dependent: Dependent, before: Item | None, adopts: bool) -> Item:
    unchanged = before is not None and before.since is None and before.digest == dependent.digest
    group, kind, namespace, name = dependent.key
    item = Item(
        group=group,
        version=dependent.version,
        kind=kind,
        namespace=namespace,
        name=name,
        adoptionPolicy=dependent.adoption,
        reconcilePolicy=dependent.reconcile,
        updatePolicy=dependent.update,
        deletePolicy=dependent.delete,
        applyOrder=dependent.apply_order,
        deleteOrder=dependent.delete_order,
        managedTypes=dependent.managed_types,
        digest=dependent.digest,
        standsFor=dependent.stands_for,
        phase=before.phase if before and unchanged else Phase.SCHEDULED_FOR_APPLICATION,
        status=before.status if before else None,
        lastAppliedAt=before.lastAppliedAt if before else None,
        adopted=adopts or bool(before and before.adopted),
    )
    return before if before == item else item


class _Work:
    """Collects the steps of one plan, and keeps the records up to date."""

    def __init__(self, records: dict[Key, Item], view: View) -> None:
        self._records = records
        self._view = view
        self._steps: list[Step] = []
        self._waits: list[str] = []
        self._faults: list[str] = []
        self._settled_at: datetime | None = None
        self._unconfirmed: dict[Key, str] = {}
        self._bases = [
            item for item in records.values() if item.since and (item.managedTypes or item.key[:2] == NAMESPACE)
        ]
        self._types = (*view.additional_types, *(one for item in records.values() for one in item.managedTypes))

    def plan(self, store: bool = False) -> Plan:
        inventory = sorted(self._records.values(), key=lambda item: delete_key(item, self._types))
        steps = () if self._faults else tuple(self._steps)
        waits, faults, unconfirmed = tuple(self._waits), tuple(self._faults), tuple(self._unconfirmed.values())
        return Plan(tuple(inventory), steps, waits, faults, store, self._settled_at, unconfirmed)

    @property
    def _busy(self) -> bool:
        return bool(self._steps or self._waits or self._faults)

    # applying

    def apply(self) -> Plan | None:
        """Plans the first wave that is not ready yet. Returns None if all are."""
        waves = sorted(self._view.dependents.values(), key=lambda one: apply_key(one, self._types))
        last = waves[-1].apply_order if waves else 0
        reached: list[Dependent] = []
        for (order, _), group in groupby(waves, key=self._part):
            part = list(group)
            if reached and reached[-1].apply_order < order and self._complete(reached, reached[-1].apply_order):
                return self.plan(store=True)
            for dependent in part:
                self._advance(dependent)
            if self._busy:
                return self.plan()
            reached += part
        return self.plan(store=True) if self._complete(reached, last, final=True) else None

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

    def _advance(self, dependent: Dependent) -> None:
        """Plans the next step of one object that the manifests ask for, or says what it waits for."""
        key, view = dependent.key, self._view
        item, live = self._records[key], view.live.get(key)
        if item.phase in (Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED):
            self._purge(dependent, item, live)
        elif live is None:
            self._write(Action.CREATE, Phase.CREATING, dependent)
        elif _deleting(live) and _holds(live) and is_ours(live, view.owner):
            self._release(item, live)
        elif _deleting(live):
            self._note(key, status=Readiness.TERMINATING)
            self._waits.append(f"{key} is being deleted{_finalizers(live)}; then it is created again")
        elif self._in_sync(dependent, item, live):
            self._keep(dependent, live)
        elif conflict := judge(live, view.owner, dependent.adoption) if self._foreign(item, live) else None:
            self._faults.append(conflict)
        elif must_recreate(dependent, item, live, view.owner, view.wishes):
            self._write(Action.DELETE, Phase.UPDATING, dependent, live)
        else:
            self._write(Action.UPDATE, Phase.UPDATING, dependent, live)

    def _write(self, action: Action, phase: Phase, dependent: Dependent, live: Raw | None = None) -> None:
        written = {"phase": phase, "status": Readiness.IN_PROGRESS, "lastAppliedAt": self._view.now}
        item = self._records[dependent.key].model_copy(update=written)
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
        once = dependent.reconcile is ReconcilePolicy.ONCE
        return once or self._view.now < item.lastAppliedAt + dependent.reapply_interval

    def _foreign(self, item: Item, live: Raw) -> bool:
        """Says whether the adoption policy counts: for other owners always, without owner until our first write."""
        return not is_ours(live, self._view.owner) and (item.lastAppliedAt is None or has_owner(live))

    def _keep(self, dependent: Dependent, live: Raw) -> None:
        """Corrects the drift of an object that is in sync, or notes whether it is ready."""
        key = dependent.key
        if corrected := due_correction(dependent, self._records[key], self._view):
            self._write(Action.UPDATE, Phase.UPDATING, corrected, live)
            return
        found = self._view.readiness(live, self._view.now)
        if isinstance(found, HintFault):
            self._faults.append(f"{key}: {found.text}")
            return
        self._note(key, status=found.readiness, **({"phase": Phase.READY} if found.ready else {}))
        if not found.ready:
            self._waits.append(f"{key} is not ready: {found.text}")

    def _purge(self, dependent: Dependent, item: Item, live: Raw | None) -> None:
        """Deletes an object that has done its work, also if an abandoned pass has created it again."""
        if live is None or not is_ours(live, self._view.owner):
            self._note(item.key, phase=Phase.COMPLETED, status=None)
        elif _deleting(live):
            self._waits.append(f"{item.key} is being deleted")
        elif may_delete(Purpose.PURGE, item, live, self._view.wishes, dependent.body) is Verdict.YES:
            self._delete(item, Phase.COMPLETING, live)
        else:
            self._note(item.key, phase=Phase.COMPLETED, status=None)

    # removing

    def remove(self) -> Plan:
        """Plans the first wave of unneeded objects that still exist, and drops the records of those that are gone."""
        unneeded = [item for item in self._records.values() if item.since]
        for item in unneeded:
            live = self._view.live.get(item.key)
            if live and not _deleting(live) and self._verdict(item, live) is Verdict.AFTER_CONSENT:
                self._unconfirmed[item.key] = consent_for(live)
        waves = sorted(unneeded, key=lambda item: delete_key(item, self._types))
        for _, part in groupby(waves, key=lambda item: delete_key(item, self._types)[:2]):
            for item in part:
                self._remove(self._records[item.key])  # an earlier one may have changed the record
            if self._busy:
                break
        return self.plan()

    def _remove(self, item: Item) -> None:
        live, owner = self._view.live.get(item.key), self._view.owner
        if live is None or is_foreign(live, owner):
            self._drop(item)
            return
        if is_ours(live, owner) and self._verdict(item, live) is Verdict.NO:
            self._keep_bases(item)
        if _holds(live) and (self._stays(item, live) or _deleting(live)):
            self._release(item, live)
        elif item.key in self._view.moved and is_ours(live, owner):
            self._steps.append(Step(Action.DISOWN, item, delete_key(item, ()).priority, live=live))
        elif self._stays(item, live):
            self._drop(item)
        elif _deleting(live):
            self._note(item.key, status=Readiness.TERMINATING)
            self._waits.append(f"{item.key} is being deleted{_finalizers(live)}")
        elif item.key in self._unconfirmed or (self._unconfirmed and item.key[:2] in CONTAINERS):
            pass  # a container may hold an object that waits for consent
        elif item.key[:2] == NAMESPACE and (inner := next(self._inside(item.name), None)):
            self._waits.append(f"{item.key} is deleted after {inner}")
        else:
            self._delete(item, Phase.DELETING, live)

    def _stays(self, item: Item, live: Raw) -> bool:
        """Says whether the operator leaves the object as it is.

        The Component's own Namespace can only disappear after the Component.
        """
        if self._view.deleting and _deleting(live) and item.key == (*NAMESPACE, "", self._view.owner.namespace):
            return True
        return self._verdict(item, live) is Verdict.NO

    def _verdict(self, item: Item, live: Raw) -> Verdict:
        view = self._view
        purpose = Purpose.DELETE if view.deleting else Purpose.PRUNE
        return may_delete(purpose, item, live, view.wishes) if is_ours(live, view.owner) else Verdict.NO

    def _keep_bases(self, item: Item) -> None:
        """Keeps the Namespace of an object that stays, and the definition of its kind, with which it would go."""
        for base in self._bases:
            defines = manages(base.managedTypes, item.group, item.version, item.kind)
            if defines or base.key == (*NAMESPACE, "", item.namespace):
                self._note(base.key, deletePolicy=DeletePolicy.ORPHAN)

    def _release(self, item: Item, live: Raw) -> None:
        """Removes the operator's finalizer."""
        self._steps.append(Step(Action.RELEASE, item, delete_key(item, ()).priority, live=live))

    def _delete(self, item: Item, phase: Phase, live: Raw) -> None:
        going = item.model_copy(update={"phase": phase, "status": Readiness.TERMINATING})
        self._steps.append(Step(Action.DELETE, going, delete_key(item, ()).priority, live=live))

    def _drop(self, item: Item) -> None:
        assert item.since is not None, "only records of unneeded objects are dropped"
        settled = item.since + SETTLED
        if self._view.now >= settled:
            del self._records[item.key]
        else:
            self._settled_at = max(settled, self._settled_at or settled)

    def _inside(self, namespace: str) -> Iterator[Key]:
        """Yields the unneeded objects in a Namespace that still exist."""
        for key, item in self._records.items():
            live = self._view.live.get(key)
            if key.namespace == namespace and item.since and live and is_ours(live, self._view.owner):
                yield key

    def _note(self, key: Key, **changes: object) -> None:
        item = self._records[key]
        if any(getattr(item, name) != value for name, value in changes.items()):
            self._records[key] = item.model_copy(update=changes)


def must_recreate(dependent: Dependent, item: Item, live: Raw, owner: OwnerId, wishes: Wishes) -> bool:
    """Says whether to delete the object first. One that is taken over, kept, or only applied again, is updated."""
    wanted = dependent.update is UpdatePolicy.RECREATE and _digest(live) != dependent.digest and is_ours(live, owner)
    return wanted and may_delete(Purpose.RECREATE, item, live, wishes, dependent.body) is Verdict.YES


def _digest(live: Raw) -> object:
    return (live["metadata"].get("annotations") or {}).get(DIGEST)


def _deleting(live: Raw) -> bool:
    return bool(live["metadata"].get("deletionTimestamp"))


def _holds(live: Raw) -> bool:
    """Says whether the object has the operator's own finalizer, as CustomResourceDefinitions and APIServices have."""
    return NAME in (live["metadata"].get("finalizers") or ())


def _finalizers(live: Raw) -> str:
    found = live["metadata"].get("finalizers") or ()
    return f" and waits for its finalizers {', '.join(found)}" if found else ""
