"""Finds the planned removals that would wait for an object which is not ready, and which the commit does not change.

The passes of a plan treat every object as ready, so that they reach the pruning. This asks the engine's rule again with
the true state of those objects.
"""

from collections.abc import Collection, Container, Iterable, Mapping

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.applying.past_readiness import has_been_ready
from hooks.component.engine.decide.pruning.admission_rules import find_due_rules
from hooks.component.engine.decide.pruning.inventory_verdicts import decide_deletions
from hooks.component.engine.decide.pruning.removal_waits import find_awaited
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.engine.observe.kstatus import in_progress
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.status import Item, Phase
from hooks.component.planning.changes import ChangeVerb, ObjectChange


def mark_waiting_removals(
    changes: Iterable[ObjectChange],
    records: Mapping[Key, Item],
    unready: Collection[Item],
    changed_children: Container[Key],
    snapshot: Snapshot,
) -> list[ObjectChange]:
    """`records` are those after the plan, and `unready` are the records of the unready objects before it.

    `changed_children` are the children among them that must become ready again, because the commit changes them.
    """
    changes = list(changes)
    snapshot = snapshot._replace(readiness=lambda *_: in_progress("it does not change"))
    starting = [item for item in unready if item.key[:2] != COMPONENT_KIND and not has_been_ready(item, snapshot)]
    starting += (item for item in unready if item.key in changed_children)
    first = min(unready, key=lambda item: item.applyOrder)
    later = (change.key for change in changes if not change.wave.deletes and change.wave.order > first.applyOrder)
    scheduled = {"phase": Phase.SCHEDULED_FOR_APPLICATION}
    held_back = {key: records[key].model_copy(update=scheduled) for key in later if snapshot.waits and key in records}
    if not (starting or held_back):
        return changes
    # An object that one pass has dropped and deleted still has its earlier record.
    deleted = {change.key for change in changes if change.verb is ChangeVerb.DELETE and not change.after}
    pruned = (item for key, item in records.items() if key in deleted and not (item.since or item.hook))
    dropped = {item.key: item.model_copy(update={"since": snapshot.now}) for item in pruned}
    inventory = {**records, **{item.key: item for item in unready}, **dropped, **held_back}
    plan = Plan(tuple(inventory.values()), all_written=not snapshot.waits)
    awaited = find_awaited(plan, [*starting, *held_back.values()], snapshot)
    first_wave = min((inventory[key].deleteOrder for key in awaited), default=0)
    due_rules, _ = find_due_rules(plan.inventory, snapshot)
    ahead = {key for key in due_rules if inventory[key].deleteOrder <= first_wave}
    awaited = {key: cause for key, cause in awaited.items() if key not in ahead}
    postponed = deleted & _find_postponed(inventory, awaited, snapshot, is_finished=not starting)
    awaited = dict.fromkeys(postponed, starting[0].key if starting else first.key) | awaited

    def mark(change: ObjectChange) -> ObjectChange:
        if change.key not in awaited or change.verb not in (ChangeVerb.DELETE, ChangeVerb.HOLD):
            return change
        cause = first.key if awaited[change.key] in held_back else awaited[change.key]
        return change._replace(remarks=(*change.remarks, f"waits until {cause} is ready"))

    return list(map(mark, changes))


def _find_postponed(
    inventory: Mapping[Key, Item], awaited: Mapping[Key, Key], snapshot: Snapshot, is_finished: bool
) -> set[Key]:
    """Also finds the data that stays while the upgrade can be rolled back, and what a waiting object needs."""
    policies = snapshot.policies._replace(finished=is_finished)
    deletions = decide_deletions(inventory, snapshot._replace(awaited=awaited, policies=policies))
    return {key for key, deletion in deletions.objects.items() if deletion.is_postponed}
