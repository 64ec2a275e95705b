"""The rules of `spec.wait: false`, with which a hotfix passes objects that are not ready.

An object then counts as soon as it is written. The exceptions protect data: a Job is often a migration, so it neither
starts early nor is passed, and neither is a CRD or new data, which later objects cannot work without.
"""

from collections.abc import Iterable, Sequence

from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.applying.jobs import PURGE_PHASES
from hooks.component.engine.decide.applying.past_readiness import has_been_ready
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.component import Component, ready_reason, waits_for_readiness
from hooks.component.model.dependencies import has_applied_version
from hooks.component.model.kinds import COMPONENT_KIND, CRD, JOB
from hooks.component.model.status import Item, Phase, Reason

_PATCH = {"spec": {"wait": False}}


def can_be_passed(item: Item, snapshot: Snapshot) -> bool:
    """Says whether later waves and the pruning can do without this object, which is written but not ready."""
    kind = item.key[:2]
    if kind in (JOB, CRD) or snapshot.dependents[item.key].purge_order is not None:
        return False
    has_data = snapshot.policies.kinds[kind].data and kind != COMPONENT_KIND
    return not has_data or has_been_ready(item, snapshot)


def has_unfinished_job(items: Iterable[Item]) -> bool:
    """Says whether one of these objects is a Job that has not succeeded with its current manifest."""
    return any(item.key[:2] == JOB and item.phase not in (Phase.READY, *PURGE_PHASES) for item in items)


def advise_not_waiting(unready: Sequence[Item], goal: str, snapshot: Snapshot) -> Message:
    """Returns the advice to set `spec.wait`, once these objects have had the whole timeout to become ready."""
    written = (item.lastAppliedAt or snapshot.now for item in unready)
    if not snapshot.waits or any(snapshot.now < time + snapshot.timeout for time in written):
        return Message()
    return snapshot.advisor.for_component(remedies.STOP_WAITING, _PATCH, goal=goal)


def advise_passing_dependency(component: Component, dependency: Raw) -> Message:
    """Returns the advice to set `spec.wait`, if a change waits for a dependency that is overdue or rolled back.

    The Component's own field is enough if the dependency has finished its last operation. Otherwise the dependency
    must pass its own objects first.
    """
    status, operation = component.status, component.status.operation
    has_change = operation is not None and operation.processingDigest != status.processingDigest
    if not has_change or ready_reason(dependency) not in (Reason.TIMEOUT, Reason.ROLLED_BACK):
        return Message()
    goal = f"apply the change of {component.name}"
    if has_applied_version(dependency):
        return component.advisor.for_component(remedies.STOP_WAITING, _PATCH, goal=goal)
    if waits_for_readiness(dependency) and not dig(dependency, "status", "operation", "rollback"):
        return Advisor(dependency).for_component(remedies.STOP_WAITING, _PATCH, goal=goal)
    return Message()
