"""Decides when a true `failed` expression of a health check turns the Component to Error.

That normally happens at once, as for a Job. But the object is never replaced, because its own controller may repair it.

An object that had failed before a change was written gets a grace period, in which its controller can react. Its
generation cannot tell whether it has: the fix may be in another object, such as the Gateway of a route, and some
controllers report no generation. Without the grace period, a pipeline would report the hotfix as failed.
"""

from collections.abc import Iterable

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.release.operation import began_under_older_rules
from hooks.component.engine.decide.rollback.history import FAILURE_GRACE
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.model.kinds import JOB
from hooks.component.model.status import Item, Operation, Phase, Readiness


def note_earlier_failures(plan: Plan, snapshot: Snapshot) -> Plan:
    """Marks the records of the objects that have already failed, if the plan writes a new manifest."""
    if not snapshot.checked_kinds:
        return plan
    scheduled = {item.key for item in plan.inventory if item.phase is Phase.SCHEDULED_FOR_APPLICATION}
    if not any(step.item.key in scheduled for step in plan.steps):
        return plan
    checked = (key for key in snapshot.live if key[:2] in snapshot.checked_kinds and key[:2] != JOB)
    failed = {key for key in checked if _has_failed(snapshot.live[key], snapshot)}

    def mark(item: Item) -> Item:
        return item.model_copy(update={"failedBefore": True}) if item.key in failed else item

    steps = tuple(step._replace(item=mark(step.item)) for step in plan.steps)
    return plan._replace(inventory=tuple(map(mark, plan.inventory)), steps=steps)


def _has_failed(live: Raw, snapshot: Snapshot) -> bool:
    found = snapshot.readiness(live, snapshot.now)
    return isinstance(found, ReadinessResult) and found.has_failed_check


def may_still_recover(item: Item, inventory: Iterable[Item], snapshot: Snapshot) -> bool:
    """Says whether the object had failed before the last change, and its grace period is still running."""
    if not item.failedBefore:
        return False
    write_times = (other.lastAppliedAt for other in inventory if other.lastAppliedAt)
    return any(snapshot.now < time + min(FAILURE_GRACE, snapshot.timeout) for time in write_times)


def rolls_back_only_after_timeout(operation: Operation, inventory: Iterable[Item]) -> bool:
    """Says whether an older operator has begun this upgrade, and may still be waiting for its failed objects."""
    has_failed_job = any(item.key[:2] == JOB and item.status is Readiness.FAILED for item in inventory)
    return began_under_older_rules(operation) and not has_failed_job
