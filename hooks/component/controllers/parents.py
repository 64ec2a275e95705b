"""How a parent and its child wait for each other when both read the same commit."""

from contextlib import suppress
from datetime import datetime, timedelta

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.other_components.parents import (
    has_yet_to_read,
    is_held_by_parent,
    is_undecided_at_gate,
    must_wait_for_parent,
)
from hooks.component.engine.observe.kstatus import ReadinessResult, in_progress
from hooks.component.engine.observe.readiness import ReadinessCheck
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.engine.report.outcome import RETRY_DELAY, NextPass, Outcome, Progress, StatusChanges, retrying
from hooks.component.model import remedies
from hooks.component.model.component import Component, ready_reason
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.owners import owner_of
from hooks.component.model.parents import parent_of
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import OperationStage, Reason, State

MIN_POLL_DELAY = 0.2
"""Seconds. A parent usually needs about this long, and its write of a new spec starts the next pass at once."""
USUAL_WAIT = timedelta(seconds=5)


async def wait_for_parent(component: Component, ports: Ports) -> Outcome | Key | None:
    """Returns an outcome while the parent may still change this Component with the revision that it has just read.

    If that change waits at the parent's gate, it returns the parent's name.
    A plan runs the parents first. If the parent cannot be read, the child does not wait.
    """
    status, name = component.status, parent_of(component.raw)
    has_new_files = _may_have_other_files(component) and not _has_started(component)
    if name is None or not has_new_files or status.revisedAt is None:
        return None
    if is_dropped(component.raw) or ports.client.is_preview:
        return None
    parent = await if_readable(ports.kube.get_shared(COMPONENT.plural, name.namespace, name.name))
    if parent is None:
        return None
    if is_held_by_parent(component.raw, parent, status.lastAttemptedDigest):
        return name
    waited = ports.clock.now() - status.revisedAt
    if not must_wait_for_parent(component.raw, parent, status.lastAttemptedDigest, waited, component.timeout):
        return name if is_undecided_at_gate(component.raw, parent, status.lastAttemptedDigest) else None
    cause = f"Waiting for {name}, which may change this Component from the same source"
    delay = min(max(waited.total_seconds() / 2, MIN_POLL_DELAY), RETRY_DELAY)
    return Outcome(State.PROCESSING, Reason.PROCESSING, Message(cause, objects=(name,)), NextPass(delay))


def with_reading_children(check: ReadinessCheck, parent: Component, ports: Ports) -> ReadinessCheck:
    """Distrusts a Ready child for a moment after a commit. Nothing would wake its parent if the commit broke it."""
    status = parent.status
    if ports.client.is_preview or status.revisedAt is None or ports.clock.now() > status.revisedAt + USUAL_WAIT:
        return check

    def check_child(live: Raw, now: datetime) -> ReadinessResult | HintFault:
        found = check(live, now)
        is_ready_child = Key.of(live)[:2] == COMPONENT_KIND and isinstance(found, ReadinessResult) and found.ready
        if is_ready_child and has_yet_to_read(live, parent.raw, status.lastAttemptedDigest):
            return in_progress("it has not read this version of the source yet")
        return found

    return check_child


def has_waited_long(component: Component, ports: Ports) -> bool:
    """Says whether the wait for the parent is longer than usual. A shorter wait is not worth another render."""
    revised_at = component.status.revisedAt
    return revised_at is not None and ports.clock.now() - revised_at > USUAL_WAIT


async def wake_parent_after_handover(component: Component, ports: Ports) -> None:
    """Tells the parent that it can prune this Component, or must ask, once the stored status shows that.

    A parent that waits only for a confirmation is Ready, and would not look again for minutes. After a failure, the
    next pass tries again.
    """
    name = parent_of(component.raw)
    reason = ready_reason(component.raw)
    if name is None or reason not in (Reason.HANDED_OVER, Reason.PARTLY_HANDED_OVER):
        return
    with suppress(RequestFailed):
        if parent := await ports.kube.get_shared(COMPONENT.plural, name.namespace, name.name):
            await ports.labels.wake([parent], (component.uid, reason))


def explain_dropped(component: Component, outcome: Outcome) -> Outcome:
    """Replaces the error of a dropped child that has lost its files or its source, usually in the same commit."""
    name = parent_of(component.raw)
    cannot_render = outcome.state in (State.ERROR, State.PENDING) and outcome.changes.operation is None
    if name is None or not is_dropped(component.raw) or not cannot_render:
        return outcome
    cause = f"{name} no longer has this Component in its manifests, and has not deleted it yet"
    waiting = retrying(Message(cause, objects=(name,)), component.retry_after)
    return waiting.merge(StatusChanges(attempt=outcome.changes.attempt), Progress(waits_for_dependencies=True))


def _may_have_other_files(component: Component) -> bool:
    """The revert of a commit that has not succeeded brings back the files that were last applied."""
    status, operation = component.status, component.status.operation
    has_succeeded = operation is None or (operation.stage is OperationStage.DONE and not operation.rollback)
    return status.lastAttemptedDigest != status.lastAppliedDigest or not has_succeeded


def _has_started(component: Component) -> bool:
    operation = component.status.operation
    return operation is not None and operation.processingDigest == component.status.processingDigest


def with_advice_for_root(outcome: Outcome, component: Component) -> Outcome:
    """A Component that cannot render its source does not get a correction of its own manifest from there.

    If a child applies that manifest, the child still follows the source, so a commit is enough.
    """
    applies_itself = owner_of(component.raw).endswith(f"/{component.namespace}/{component.name}")
    has_applied_source = outcome.changes.inventory is not None and not outcome.progress.is_repair
    if not applies_itself or outcome.state is not State.ERROR or has_applied_source:
        return outcome
    return outcome.with_sentences(after=component.advisor.for_component(remedies.REPAIR_ROOT))
