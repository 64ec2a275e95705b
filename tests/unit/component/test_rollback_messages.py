"""What the status and the command `rollback` say about a rollback."""

import pytest

from hooks.cli.commands.rollback.progress import RollbackProgress
from hooks.common.advice import Advice, Message
from hooks.component.controllers.rollback.messages import with_rollback_status
from hooks.component.engine.report.outcome import Outcome, Progress, StatusChanges
from hooks.component.model.status import Readiness, Reason, State
from tests.unit.component.engine.deletions import EARLIER, component, live, record
from tests.unit.component.stores.prepared_stores import operation

UNREADY = record(live("Deployment", "web"), since=None, phase="Ready", status="InProgress", lastAppliedAt=EARLIER)
PRUNED = record(live("ConfigMap", "new"), phase="Deleting")
WAITING = Outcome(State.PROCESSING, Reason.PROCESSING, Message("It is not ready")).merge(
    StatusChanges(inventory=(UNREADY,)), Progress(waits_for_objects=True)
)
FAILED = WAITING._replace(state=State.ERROR, reason=Reason.ERROR, progress=Progress())
REMOVED = "Removed from the source, but restored or kept by the rollback: Deployment home/web"


def report(outcome, stage):
    rollback = operation(stage, type="Rollback", rollback={"to": 1, "removed": ["Deployment home/web"]})
    return with_rollback_status(outcome, rollback, component())


@pytest.mark.parametrize("outcome", [WAITING, FAILED.merge(Progress(has_only_older_faults=True))])
def test_a_finished_rollback_says_so_and_names_what_is_not_ready(outcome):
    result = report(outcome, "Done")
    assert (result.state, result.reason) == (outcome.state, Reason.ROLLED_BACK)
    assert not result.progress.resets_timeout
    expected = f"Rolled back to revision 1, as requested. Not everything is ready: It is not ready. {REMOVED}"
    assert result.message.cause.startswith(expected)


@pytest.mark.parametrize(
    ("outcome", "stage", "reason"),
    [
        (WAITING, "Objects", Reason.ROLLING_BACK),
        (WAITING.merge(StatusChanges(inventory=(UNREADY, PRUNED))), "Done", Reason.ROLLING_BACK),
        (FAILED, "Done", Reason.ERROR),
    ],
)
def test_a_rollback_is_not_finished_while_it_applies_prunes_or_fails(outcome, stage, reason):
    result = report(outcome, stage)
    assert result.reason is reason
    assert result.message.cause == f"Rolling back to revision 1, as requested. It is not ready. {REMOVED}"


def test_a_rollback_is_not_finished_while_it_waits_only_for_an_object_that_it_removes():
    ready = UNREADY.model_copy(update={"status": Readiness.CURRENT})
    dropped = record(live("Deployment", "new"), status="InProgress")
    assert report(WAITING.merge(StatusChanges(inventory=(ready, dropped))), "Done").reason is Reason.ROLLING_BACK


def test_an_automatic_rollback_quotes_the_failure_and_is_an_error():
    rollback = operation(type="Rollback", rollback={"to": 1, "failure": "It broke"})
    result = with_rollback_status(Outcome(State.READY, Reason.READY, Message("Ready")), rollback, component())
    assert (result.state, result.reason) == (State.ERROR, Reason.ROLLED_BACK)
    assert [advice.name for advice in result.message.advice] == ["retry-upgrade"]
    assert result.message.cause.startswith("The upgrade failed: It broke. Rolled back to revision 1. Correct the")


def test_the_progress_says_each_sentence_and_advice_once(capsys):
    progress, advice = RollbackProgress(Message("Before"), "Rolling back"), (Advice("wait", "Wait"),)
    progress.print_step(Message("Before"))
    progress.print_step(Message("Rolling back"))
    progress.print_step(Message("Rolling back. A waits. B is kept", advice))
    progress.print_result(Message("Rolled back. B is kept", advice))
    assert capsys.readouterr().out.replace(".", "").split() == "A waits B is kept Wait Rolled back".split()
