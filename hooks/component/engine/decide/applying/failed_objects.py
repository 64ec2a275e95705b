"""Decides when a true `failed` expression of a health check turns the Component to Error.

That normally happens at once, as for a Job. But the object is never replaced, because its own controller may repair it.

An object that had failed before a change was written gets a grace period, in which its controller can react. Its
generation cannot tell whether it has: the fix may be in another object, such as the Gateway of a route, and some
controllers report no generation. Without the grace period, a pipeline would report the hotfix as failed.

Without `spec.bundledHealthChecks`, a bundled rule only *reports* a failure. The waves, the hooks, the pruning and the
rollback proceed as if the rule did not exist, because any of them may be what the failed object needs.
"""

from collections.abc import Iterable

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.rules import Guard, find_rules
from hooks.component.engine.decide.steps import Plan, ReportedFailure, Snapshot
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.model.kinds import JOB
from hooks.component.model.messages import object_wait
from hooks.component.model.operations import FAILURE_GRACE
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
    return isinstance(found, ReadinessResult) and fails_check(found)


def fails_check(found: ReadinessResult) -> bool:
    return found.has_failed_check or bool(found.reported_failure)


def describe_earlier_failure(failure: str) -> str:
    return f"it had failed before the last change: {failure}"


def note_reported_failures(plan: Plan, snapshot: Snapshot) -> Plan:
    """Adds the failures that are only reported to a plan that has nothing more to write."""
    if plan.steps:
        return plan
    failures: list[ReportedFailure] = []
    records: dict[Key, Item] = {}
    for item in plan.inventory:
        if cause := _find_reported_failure(item, snapshot):
            may_recover = may_still_recover(item, plan.inventory, snapshot)
            state, cause = ("is not ready", describe_earlier_failure(cause)) if may_recover else ("failed", cause)
            failures.append(ReportedFailure(object_wait(item.key, f"{item.key} {state}: {cause}", cause), may_recover))
            readiness = Readiness.IN_PROGRESS if may_recover else Readiness.FAILED
            records[item.key] = item.model_copy(update={"status": readiness})
    inventory = tuple(records.get(item.key, item) for item in plan.inventory)
    return plan._replace(inventory=inventory, reported_failures=tuple(failures))


def _find_reported_failure(item: Item, snapshot: Snapshot) -> str:
    """An object that has yet to get its manifest, or that is to be deleted, does not count."""
    if item.key[:2] not in snapshot.checked_kinds or item.phase not in (Phase.CREATING, Phase.UPDATING, Phase.READY):
        return ""
    live = snapshot.live.get(item.key)
    found = snapshot.readiness(live, snapshot.now) if live and item.key in snapshot.dependents else None
    return found.reported_failure if isinstance(found, ReadinessResult) else ""


def may_still_recover(item: Item, inventory: Iterable[Item], snapshot: Snapshot) -> bool:
    """Says whether the object had failed before the last change, and its grace period is still running."""
    if not item.failedBefore:
        return False
    write_times = (other.lastAppliedAt for other in inventory if other.lastAppliedAt)
    return any(snapshot.now < time + min(FAILURE_GRACE, snapshot.timeout) for time in write_times)


def rolls_back_only_after_timeout(operation: Operation, inventory: Iterable[Item]) -> bool:
    """Says whether the upgrade keeps waiting for its failed objects, so that its conversion starts no rollback."""
    has_failed_job = any(item.key[:2] == JOB and item.status is Readiness.FAILED for item in inventory)
    return Guard.WAITS in find_rules(operation).guard and not has_failed_job
