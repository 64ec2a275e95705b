"""Updates the records of the inventory to match the manifests.

The annotation `reconcile-at` marks each record as due. So the request outlasts a wait for a wave, and depends on no
clock.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.decide.applying.past_readiness import (
    as_after_success,
    last_ready_digest,
    with_older_fault_noted,
)
from hooks.component.engine.decide.rules import Guard, Rules
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.decide.volumes.stateful_sets import record_stateful_set
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.described import former_key
from hooks.component.model.descriptions import Kinds
from hooks.component.model.kinds import COMPONENT_KIND, NAMESPACE
from hooks.component.model.owners import is_owned_by
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item, Phase

_MAX_FORMER_NAMES = 8


def update_records(inventory: Sequence[Item], snapshot: Snapshot) -> dict[Key, Item]:
    """Returns the record of each object: as the manifests say, or marked as no longer needed."""
    previous = {item.key: as_after_success(item) if snapshot.nothing_written else item for item in inventory}
    records = {key: _record_dropped(item, snapshot) for key, item in previous.items() if key not in snapshot.dependents}
    never_shrinks = Guard.IRREVERSIBLE in snapshot.rules.guard
    for key, dependent in snapshot.dependents.items():
        # An orphaned object has lost its record, but still has the owner label.
        live = snapshot.live.get(key) if key[:2] == NAMESPACE or snapshot.policies.may_roll_back else None
        adopts = live is not None and (key not in previous or not is_owned_by(live, snapshot.owner))
        adopts |= key in snapshot.offers.givers
        item = records[key] = build_record(dependent, previous.get(key), adopts, snapshot.operation)
        if key in snapshot.offers.guarded and not item.received:
            item = records[key] = item.model_copy(update={"received": True})
        seen = record_stateful_set(item.statefulSet, dependent, snapshot.live.get(key), never_shrinks)
        rolled_back = item.rolledBack or _is_brought_back(previous.get(key), snapshot.live.get(key), snapshot.rules)
        names = _former_names(dependent, previous, snapshot.policies.kinds)
        if (seen, rolled_back, names) != (item.statefulSet, item.rolledBack, item.formerNames):
            changes = {"statefulSet": seen, "rolledBack": rolled_back, "formerNames": names}
            records[key] = item.model_copy(update=changes)
        if snapshot.nothing_written and snapshot.policies.keeps_history:
            records[key] = with_older_fault_noted(records[key], snapshot)
    return records


def _record_dropped(item: Item, snapshot: Snapshot) -> Item:
    changes: dict[str, object] = {}
    if item.key in snapshot.settled and not item.settled:
        changes["settled"] = True
    if item.is_needed and snapshot.policies.finished and not snapshot.deleting:
        changes["vanished"] = True
    if item.is_needed and Guard.MARK_DROPPED in snapshot.policies.rules.guard:
        changes["rolledBack"] = True
    if item.key in snapshot.unmanaged:  # recorded, so that it outlasts the manifest with the annotation `moved`
        changes["deletePolicy"] = DeletePolicy.ORPHAN
    dropped = mark_unneeded(item, snapshot.now)
    return dropped.model_copy(update=changes) if changes else dropped


def _former_names(dependent: Dependent, previous: Mapping[Key, Item], kinds: Kinds) -> tuple[str, ...]:
    """Returns the names under which a stored revision may have the object, the latest first."""
    key, old = dependent.key, former_key(dependent.key, dependent.body, kinds)
    own = previous[key].formerNames if key in previous else ()
    if old is None or f"{old.namespace}/{old.name}" in own:
        return own
    inherited = previous[old].formerNames if old in previous else ()
    return tuple(dict.fromkeys((f"{old.namespace}/{old.name}", *inherited, *own)))[:_MAX_FORMER_NAMES]


def _is_brought_back(previous: Item | None, live: Raw | None, rules: Rules) -> bool:
    """Says whether a rollback applies an object that the source lacks, and whose data nobody has asked to delete.

    Either the rollback creates the object with new data, or only a lookup had removed it from the manifests.
    """
    if Guard.MARK_RESTORED not in rules.guard or (previous and previous.is_needed):
        return False
    return live is None or is_deleting(live) or bool(previous and previous.vanished)


def without_rollback_marks(records: dict[Key, Item], rules: Rules) -> dict[Key, Item]:
    """Returns the records after a success. The objects of an upgrade are in the source, and are pruned as usual."""
    if Guard.MARK_RESTORED in rules.guard:
        return records
    marked = (item for item in records.values() if item.rolledBack and item.is_needed)
    return records | {item.key: item.model_copy(update={"rolledBack": False}) for item in marked}


def has_applied_changes(before: Sequence[Item], after: Sequence[Item]) -> bool:
    """Says whether an object has got a new manifest, or has been pruned. A reapply and a repair do not count.

    It compares records, so it also finds the writes of a pass whose reply was lost.
    """
    applied = {item.key: item.digest for item in before if item.phase is not Phase.SCHEDULED_FOR_APPLICATION}
    for item in after:
        is_waiting = item.phase in (Phase.SCHEDULED_FOR_APPLICATION, Phase.SCHEDULED_FOR_DELETION)
        if item.phase is Phase.DELETING or not (is_waiting or applied.get(item.key) == item.digest):
            return True
    remaining = {item.key for item in after}
    return any(item.lastAppliedAt and item.key not in remaining for item in before)


def mark_unneeded(item: Item, now: datetime) -> Item:
    """Schedules the record for deletion. From its time `since` on, no new pass creates the object (inventory §4.1)."""
    changes = {"digest": "", "phase": Phase.SCHEDULED_FOR_DELETION, "since": now, "readyWith": last_ready_digest(item)}
    return item if item.since else item.model_copy(update=changes)


def build_record(dependent: Dependent, previous: Item | None = None, adopts: bool = False, operation: int = 0) -> Item:
    unchanged = previous is not None and previous.since is None and previous.digest == dependent.digest
    group, kind, namespace, name = dependent.key
    changed_in = previous.changedIn if previous and unchanged else operation
    ready_with = None
    if previous:
        ready_with = previous.readyWith if unchanged else last_ready_digest(previous)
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
        chartCrd=dependent.is_chart_crd,
        digest=dependent.digest,
        standsFor=dependent.stands_for,
        phase=previous.phase if previous and unchanged else Phase.SCHEDULED_FOR_APPLICATION,
        status=previous.status if previous else None,
        failedIn=previous.failedIn if previous and unchanged else None,
        lastAppliedAt=previous.lastAppliedAt if previous else None,
        due=bool(previous and previous.due) and not dependent.tracks_result,
        changedIn=changed_in if (group, kind) == COMPONENT_KIND else None,
        readyWith=ready_with,
        wasUnready=bool(previous and previous.wasUnready),
        failedBefore=bool(previous and previous.failedBefore),
        carried=previous.carried if previous else None,
        statefulSet=previous.statefulSet if previous else None,
        adopted=adopts or bool(previous and previous.adopted),
        rolledBack=bool(previous and previous.rolledBack),
        received=bool(previous and previous.received),
        formerNames=previous.formerNames if previous else (),
    )
    return previous if previous == item else item
