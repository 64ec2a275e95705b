"""Brings the records of the inventory in line with the manifests."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from hooks.component.engine.decide.steps import View
from hooks.component.engine.observe.ownership import is_ours
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import NAMESPACE
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item, Key, Phase


def records_of(inventory: Sequence[Item], view: View) -> dict[Key, Item]:
    """Returns the record of each object: as the manifests say, or marked as no longer needed."""
    before = {item.key: item for item in inventory}
    records = {}
    for key, item in before.items():
        if key not in view.dependents:
            records[key] = unneeded(item, view.now)
            if item.since is None and view.wishes.finished and not view.deleting:
                records[key] = records[key].model_copy(update={"vanished": True})
            if key in view.moved:  # recorded, so that it still holds when the manifest with that word is gone
                records[key] = records[key].model_copy(update={"deletePolicy": DeletePolicy.ORPHAN})
    for key, dependent in view.dependents.items():
        # One that was left behind has lost its record, but still has the label.
        live = view.live.get(key) if key[:2] == NAMESPACE or view.wishes.keeps_history else None
        found = live is not None and (key not in before or not is_ours(live, view.owner))
        records[key] = record_of(dependent, before.get(key), found)
    return records


def unneeded(item: Item, now: datetime) -> Item:
    """Returns the record with the time from which no new pass creates its object (inventory §4.1)."""
    marks = {"digest": "", "phase": Phase.SCHEDULED_FOR_DELETION, "since": now}
    return item if item.since else item.model_copy(update=marks)


def record_of(dependent: Dependent, before: Item | None = None, adopts: bool = False) -> Item:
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
        failedIn=before.failedIn if before and unchanged else None,
        lastAppliedAt=before.lastAppliedAt if before else None,
        due=bool(before and before.due) and not dependent.held,
        adopted=adopts or bool(before and before.adopted),
    )
    return before if before == item else item
