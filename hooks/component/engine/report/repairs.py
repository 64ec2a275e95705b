"""The outcome of a pass that has repaired a stored revision, because the wanted release cannot proceed."""

from hooks.common.text import MAX_LISTED
from hooks.component.engine.report.outcome import NextPass, Outcome, Progress, StatusChanges
from hooks.component.model.component import Component
from hooks.component.model.status import OperationStage, State, StoredRelease


def with_running_outcome(blocked: Outcome, running: Outcome, component: Component) -> Outcome:
    """Adds the rollout of the running revision to the outcome of a release that cannot start, which keeps its advice.

    Only an unfinished operation has a timeout.
    """
    operation = running.changes.operation
    is_unfinished = operation is not None and operation.stage is not OperationStage.DONE
    delays = [delay for delay in (blocked.next_pass.after, running.next_pass.after) if delay is not None]
    outcome = blocked._replace(
        state=State.ERROR if running.state is State.ERROR else blocked.state,
        reason=running.reason if running.state is State.ERROR and blocked.state is not State.ERROR else blocked.reason,
        next_pass=running.next_pass,
        changes=running.changes,
        progress=running.progress if is_unfinished else Progress(recreated=running.progress.recreated),
        own_message=blocked.own_message or blocked.message,
        unconfirmed=running.unconfirmed,
    )
    outcome = outcome.merge(
        blocked.changes, blocked.next_pass, NextPass(min(delays, default=None)), Progress(is_repair=True)
    )
    details = running.kept_data if running.state is State.READY else running.message.cause
    return with_repairs(outcome.with_sentences(after=details), component)


def with_repairs(outcome: Outcome, component: Component) -> Outcome:
    """Names the objects that this pass and the earlier ones have created again."""
    earlier = component.status.release or StoredRelease()
    created = sorted(map(str, outcome.progress.recreated))
    repaired = tuple(dict.fromkeys((*created, *earlier.repaired)))[:MAX_LISTED]
    if not repaired:
        return outcome
    release = (outcome.changes.release or earlier).model_copy(update={"repaired": repaired})
    outcome = outcome.merge(StatusChanges(release=release))
    return outcome.with_sentences(after=f"Meanwhile, the running version was repaired: {', '.join(repaired)}")
