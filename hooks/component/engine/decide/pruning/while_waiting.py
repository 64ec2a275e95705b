"""Prunes what need not wait, while the waves wait for objects that are not ready. `removal_waits` has the rule."""

from collections.abc import Sequence

from hooks.common.advice import Message
from hooks.component.engine.decide.applying.not_waiting import advise_not_waiting
from hooks.component.engine.decide.applying.past_readiness import has_been_ready, has_older_fault, is_child_at_gate
from hooks.component.engine.decide.applying.records import without_rollback_marks
from hooks.component.engine.decide.handover.takers import without_replaced
from hooks.component.engine.decide.pruning.early_pruning import describe_in_the_way
from hooks.component.engine.decide.pruning.inventory_verdicts import find_dropped
from hooks.component.engine.decide.pruning.planner import PrunePlanner
from hooks.component.engine.decide.pruning.removal_waits import find_awaited
from hooks.component.engine.decide.rules import Prune
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.model.messages import sentences
from hooks.component.model.status import Item, Readiness


def prune_while_waiting(waiting: Plan, passable: Sequence[Item], snapshot: Snapshot, stops_for_hooks: bool) -> Plan:
    """Adds the deletions that need not wait to a plan that only waits.

    `passable` are the objects that it waits for, if `spec.wait: false` would end these waits.
    """
    if Prune.NOT_EARLY in snapshot.rules.prune:
        return waiting
    if all(item.is_needed for item in waiting.inventory) and not waiting.has_only_older_faults:
        return waiting
    needed = [item for item in waiting.inventory if item.is_needed]
    starting = [item for item in needed if not has_been_ready(item, snapshot)]
    if snapshot.reads_children:
        starting = [item for item in starting if not is_child_at_gate(item, snapshot)]
    if stops_for_hooks:  # a hook may need anything, so each object counts as not ready
        waiting, starting = waiting._replace(all_written=False), needed
    if not starting:
        unready = (item for item in needed if item.status not in (None, Readiness.CURRENT))
        has_succeeded = waiting.has_only_older_faults and all(has_older_fault(item, snapshot) for item in unready)
        return _with_pruning(waiting._replace(has_succeeded=has_succeeded), snapshot)
    awaited = find_awaited(waiting, starting, snapshot, stops_for_hooks)
    if not waiting.all_written:
        dropped = find_dropped(waiting.inventory, snapshot)
        advice = Message() if stops_for_hooks else _advise_pruning_now(waiting, passable, snapshot)
        advice = describe_in_the_way(waiting, dropped, snapshot) or advice
        waiting = waiting._replace(held_back=sentences(waiting.held_back, advice))
    if all(item.is_needed or item.key in awaited for item in waiting.inventory):
        return waiting
    pruning = _with_pruning(waiting, snapshot._replace(awaited=awaited))
    # An obstacle may be an object that is not written yet. Otherwise it is reported when all objects are ready.
    return waiting._replace(prunes=True, removals=pruning.removals) if pruning.blocked else pruning


def _with_pruning(waiting: Plan, snapshot: Snapshot) -> Plan:
    records = {item.key: item for item in waiting.inventory}
    if waiting.has_succeeded:
        records = without_rollback_marks(records, snapshot.rules)
    pruning = PrunePlanner(records, snapshot).plan_pruning()
    pruning = pruning._replace(
        all_written=waiting.all_written,
        has_only_older_faults=waiting.has_only_older_faults,
        has_succeeded=waiting.has_succeeded,
    )
    if pruning.steps or pruning.faults or pruning.left_resources is not None:
        return pruning
    is_over = not (pruning.waits or pruning.settled_at or pruning.removals)
    return pruning._replace(
        waits=(*waiting.waits, *pruning.waits),
        remarks=(*waiting.remarks, *pruning.remarks),
        held_back=waiting.held_back,
        has_failure=waiting.has_failure,
        waits_at_gates=waiting.waits_at_gates,
        unready=waiting.unready if is_over else (),
        must_store=False,  # data that is postponed waits for the end of the upgrade, and not only for the next pass
        retry_at=None,
    )


def _advise_pruning_now(waiting: Plan, passable: Sequence[Item], snapshot: Snapshot) -> Message:
    """Names `spec.wait` if it would let a removal proceed. In a rename, it would delete the Pods that still serve."""
    if not passable or waiting.held_back:
        return Message()
    dropped = (item.key for item in find_dropped(waiting.inventory, snapshot))
    if all(map(snapshot.has_data, without_replaced(dropped, snapshot.dependents))):
        return Message()
    return advise_not_waiting(passable, "prune even the objects that the running Pods may need", snapshot)
