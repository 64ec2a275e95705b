"""Detects a failed installation or upgrade, and retries it or starts a rollback."""

from collections.abc import Iterable

from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.applying.failed_objects import rolls_back_only_after_timeout
from hooks.component.engine.decide.rollback.history import (
    end_of_grace,
    find_dropped_policies,
    rollback_operation,
    were_unready_before,
)
from hooks.component.engine.report.gate import without_gate_status
from hooks.component.engine.report.outcome import AT_ONCE, NextPass, Outcome, Progress, StatusChanges
from hooks.component.engine.report.status import stored_message
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.messages import EDITS_REMAIN, describe_rolling_back, sentences
from hooks.component.model.operations import has_nothing_to_undo, has_retry, is_upgrading, retry_limit
from hooks.component.model.status import Item, Operation, OperationType, Phase, Reason, State

_MAX_FAILURE_LENGTH = 1000
_GRACE_POLL_DELAY = 10.0
"""Seconds between two passes that see whether the error was temporary."""
_ROLLBACK_FOLLOWS = "If the error persists, an automatic rollback follows"
_RETRY_FOLLOWS = "If the error persists, a retry follows"
_NO_HISTORY = "No rollback is possible, because no earlier revision is stored: deploy or commit the previous files"


async def remediate(context: PassContext, outcome: Outcome) -> Outcome:
    """Turns the outcome of a failed release into a retry or a rollback. Any other outcome is returned unchanged."""
    component, now = context.component, context.ports.clock.now()
    policy = component.spec.rollback if component.spec else None
    operation, since = outcome.changes.operation, component.status.processingSince
    if operation is None or outcome.progress.is_pruning_blocked or outcome.progress.has_only_older_faults:
        return outcome
    if policy and policy.automatic and is_upgrading(operation):
        timed_out = since is not None and now >= since + component.timeout
        if timed_out and _has_advanced(component, outcome):  # after downtime of the operator, a wave gets its full time
            return outcome.merge(Progress(resets_timeout=True))
        if not _has_upgrade_failed(outcome, operation, timed_out) or has_nothing_to_undo(component, operation):
            return outcome
        is_older_outage = outcome.progress.waits_for_objects and were_unready_before(outcome.inventory_of(component))
        if is_older_outage and await _would_keep_policy(context, outcome):
            return outcome
    elif not (has_retry(component, operation) and _has_failed_run(outcome)):
        return outcome
    is_retry = has_retry(component, operation)
    if (remaining := (end_of_grace(component, now, is_retry) - now).total_seconds()) > 0:
        return _announce(outcome, remaining, is_retry) if is_retry or component.status.history else outcome
    if is_retry:
        return _retry(component, outcome, operation)
    return await _roll_back(context, outcome, operation)


def _has_upgrade_failed(outcome: Outcome, operation: Operation, timed_out: bool) -> bool:
    has_failed = outcome.state is State.ERROR
    if not outcome.progress.waits_for_objects:
        return has_failed
    return timed_out or (has_failed and not rolls_back_only_after_timeout(operation, outcome.changes.inventory or ()))


def _has_failed_run(outcome: Outcome) -> bool:
    """The operator tries everything else again anyway, so that needs no retry unless a rollback would follow."""
    records = (*(outcome.changes.inventory or ()), *(outcome.changes.hooks or ()))
    return outcome.state is State.ERROR and any(item.failedIn for item in records)


def _as_processing(outcome: Outcome) -> Outcome:
    return outcome._replace(state=State.PROCESSING).without_timeout().merge(AT_ONCE)


def _retry(component: Component, outcome: Outcome, operation: Operation) -> Outcome:
    number, limit = operation.retries + 1, retry_limit(component, operation)
    subject = "installation" if operation.type is OperationType.INSTALL else "upgrade"
    count = f"{number} of {limit}" if limit > 0 else f"attempt {number + 1}"
    processing = _as_processing(outcome).with_sentences(before=f"Retrying the {subject} ({count})")
    return processing._replace(reason=Reason.RETRYING).merge(
        StatusChanges(operation=operation.model_copy(update={"retries": number}))
    )


async def _roll_back(context: PassContext, outcome: Outcome, operation: Operation) -> Outcome:
    component, release, _, ports = context
    history = outcome.changes.history or component.status.history
    if not history:
        return outcome.with_sentences(after=_NO_HISTORY)
    try:
        await ports.releases.check(component, release, history[-1])
    except (FaultError, RequestFailed) as error:
        return outcome.with_sentences(after=f"No rollback is possible: {error}")
    # The advice for the upgrade is omitted, because the rollback ends the situation that it is for.
    target = history[-1]
    progress = describe_rolling_back(target.revision, is_requested=False)
    message = sentences(f"The upgrade failed: {outcome.message.cause}", progress)
    keeps_policy = await _would_keep_policy(context, outcome)
    failure = _quote_failure(component, outcome)
    rollback = rollback_operation(target, operation, component, failure, keeps_policy=keeps_policy)
    return (
        _as_processing(outcome)
        ._replace(reason=Reason.ROLLING_BACK, message=message, waits=None)
        .merge(StatusChanges(operation=rollback))
    )


async def _would_keep_policy(context: PassContext, outcome: Outcome) -> bool:
    """Says whether the target of a rollback has a network policy that the upgrade has yet to prune."""
    component, release, _, ports = context
    history, dropped = component.status.history, find_dropped_policies(outcome.inventory_of(component))
    if not (history and dropped):
        return False
    try:
        stored = await ports.releases.read(component, release, history[-1])
    except (FaultError, RequestFailed):
        return False
    return any((obj.get("kind"), dig(obj, "metadata", "name")) in dropped for obj in stored.objects)


def _announce(outcome: Outcome, remaining: float, is_retry: bool) -> Outcome:
    """Says that a retry or a rollback is coming, and requeues for the time when it is due."""
    delay = min(outcome.next_pass.after or max(_GRACE_POLL_DELAY, remaining / 2), remaining)
    return outcome.with_sentences(after=_RETRY_FOLLOWS if is_retry else _ROLLBACK_FOLLOWS).merge(NextPass(after=delay))


def _quote_failure(component: Component, outcome: Outcome) -> str:
    """Returns the cause from the stored status, because that is redacted.

    The sentences about waiting removals and manual edits are left out. The rollback names those objects itself.
    """
    cause = without_gate_status(stored_message(component).cause).replace(f". {_ROLLBACK_FOLLOWS}", "")
    if outcome.waiting_removals:
        cause = cause.replace(f". {outcome.waiting_removals}", "")
    return cause.partition(f". {EDITS_REMAIN}")[0][:_MAX_FAILURE_LENGTH]


def _has_advanced(component: Component, outcome: Outcome) -> bool:
    """Says whether this pass has reached another stage, or has begun with another object or hook."""
    if outcome.changes.inventory is None:
        return False
    before = _progress_marker(component.status.operation, (*component.status.inventory, *component.hooks))
    return before != _progress_marker(
        outcome.changes.operation, (*outcome.changes.inventory, *(outcome.changes.hooks or ()))
    )


def _progress_marker(operation: Operation | None, records: Iterable[Item]) -> object:
    waiting = {item.key for item in records if item.phase is Phase.SCHEDULED_FOR_APPLICATION}
    return operation and operation.stage, waiting
