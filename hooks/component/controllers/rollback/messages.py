"""The state and the message of a Component during and after a rollback."""

from hooks.common.advice import Message
from hooks.common.text import list_first
from hooks.component.engine.decide.rollback.history import UNREADY, existing_removed
from hooks.component.engine.report.outcome import NextPass, Outcome
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.helm import ROLLBACK_EVENTS
from hooks.component.model.messages import describe_rolling_back, explain, sentences
from hooks.component.model.status import HookResult, Operation, OperationStage, Phase, Reason, Rollback, State


def with_rollback_status(outcome: Outcome, operation: Operation, component: Component) -> Outcome:
    """Rewrites state and message for a rollback. It is never Ready, because the objects differ from the spec."""
    rollback = operation.rollback
    assert rollback is not None, "only a rollback gets here"
    outcome = outcome.without_advice(*remedies.MANIFEST_EDITS)
    if rollback.is_automatic:
        outcome = outcome.without_advice(remedies.RETRY, remedies.RESTORE_EDITED)
    if outcome.state is State.READY or _is_finished_but_unready(outcome, operation):
        return _report_finished(outcome, rollback, component)
    return _report_unfinished(outcome, rollback, component)


def describe_unusable_source(problem: Message) -> Message:
    return problem.with_cause(f"The current version cannot be applied: {problem.cause}")


def _is_finished_but_unready(outcome: Outcome, operation: Operation) -> bool:
    """Says whether the rollback has nothing left to do, although an object is not ready."""
    inventory = outcome.changes.inventory or ()
    if operation.stage is not OperationStage.DONE or any(item.phase is Phase.DELETING for item in inventory):
        return False
    has_unready = any(item.is_needed and item.status in UNREADY for item in inventory)
    return outcome.progress.has_only_older_faults or (outcome.progress.waits_for_objects and has_unready)


def _report_unfinished(outcome: Outcome, rollback: Rollback, component: Component) -> Outcome:
    hooks = outcome.changes.hooks or ()
    failed_runs = (item.hook for item in hooks if item.hook and item.hook.result is HookResult.FAILED)
    advice = Message()
    if any(run.event in ROLLBACK_EVENTS for run in failed_runs):
        advice = component.advisor.for_component(remedies.SKIP_HOOKS, {"spec": {"skipHooks": True}}, verb="roll back")
    if outcome.state is State.ERROR and all(step.destroys_data for step in outcome.message.advice):
        advice = sentences(advice, _advise_undo(rollback, component))
    if component.status.state is State.ERROR:  # the rollback has had its time
        advice = sentences(advice, _advise_not_waiting(rollback, component))
    progress = describe_rolling_back(rollback.to, is_requested=not rollback.is_automatic)
    removed = _describe_removed(outcome, rollback, component)
    outcome = outcome.with_sentences(
        before=sentences(_describe_failure(rollback), progress), after=sentences(removed, advice)
    )
    return outcome._replace(reason=Reason.ROLLING_BACK) if outcome.state is State.PROCESSING else outcome


def _report_finished(outcome: Outcome, rollback: Rollback, component: Component) -> Outcome:
    result = f"Rolled back to revision {rollback.to}{'' if rollback.is_automatic else ', as requested'}"
    before = sentences(_describe_failure(rollback), result)
    retry = component.advisor.for_component(remedies.RETRY_UPGRADE) if rollback.is_automatic else Message()
    advice = explain("Correct the source or the values to upgrade again", retry, _advise_undo(rollback, component))
    after = sentences(_describe_removed(outcome, rollback, component), advice)
    is_ready = outcome.state is State.READY
    if is_ready:
        message = sentences(before, after, outcome.kept_data)
        outcome = outcome._replace(message=message).merge(NextPass(after=component.requeue_interval.total_seconds()))
    else:
        after = sentences(_advise_not_waiting(rollback, component), after)
        unready = outcome.message.with_cause(f"Not everything is ready: {outcome.message.cause}")
        outcome = outcome._replace(message=unready).with_sentences(before=before, after=after)
    outcome = outcome._replace(reason=Reason.ROLLED_BACK)
    if not (is_ready or rollback.is_automatic):  # the timeout applies, so that a lasting outage becomes an error
        return outcome
    state = State.ERROR if rollback.is_automatic else State.PENDING
    return outcome._replace(state=state).without_timeout()


def _describe_failure(rollback: Rollback) -> str:
    return f"The upgrade failed: {rollback.failure}".rstrip(": ") if rollback.is_automatic else ""


def _describe_removed(outcome: Outcome, rollback: Rollback, component: Component) -> str:
    """Names what the source has removed in vain. It may be a firewall rule or a permission that must not remain."""
    inventory = outcome.inventory_of(component)
    names = existing_removed(rollback, inventory)
    return f"Removed from the source, but restored or kept by the rollback: {list_first(names)}" if names else ""


def _advise_undo(rollback: Rollback, component: Component) -> Message:
    return Message() if rollback.is_automatic else component.advisor.for_component(remedies.UNDO_ROLLBACK)


def _advise_not_waiting(rollback: Rollback, component: Component) -> Message:
    if not rollback.keepsPolicy:
        return Message()
    goal = "end the rollback and prune the removed network policy"
    return component.advisor.for_component(remedies.STOP_WAITING, {"spec": {"wait": False}}, goal=goal)
