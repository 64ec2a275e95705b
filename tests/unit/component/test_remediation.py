"""Which errors of an upgrade count as its failure, and so start a retry or an automatic rollback."""

from types import SimpleNamespace

import pytest

from hooks.common.advice import Message
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.rollback.remediation import remediate
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.report.outcome import Outcome, Progress, StatusChanges
from hooks.component.model.operations import combined_digest
from hooks.component.model.status import Reason, State
from tests.unit.component.engine.deletions import EARLIER, NOW, component
from tests.unit.component.stores.prepared_stores import operation, status

UPGRADE = operation("Objects", revision=2)
ERROR = Outcome(State.ERROR, Reason.ERROR, Message("It has failed"), changes=StatusChanges(operation=UPGRADE))


async def is_retried(outcome=ERROR, ready_manifests="of revision 1"):
    """The Component has shown an error for an hour. It has one retry left, so that no stored revision is read."""
    failing = {"type": "Ready", "status": "False", "reason": "Error", "lastTransitionTime": EARLIER.isoformat()}
    history = [{"revision": 1, "secret": "s1", "manifests": ready_manifests}]
    spec = {"rollback": {"history": 3, "retries": 1}}
    stored = component(spec=spec, status=status(operation=UPGRADE, conditions=[failing], history=history))
    ports = SimpleNamespace(clock=SimpleNamespace(now=lambda: NOW))
    return (await remediate(PassContext(stored, Release(), None, ports), outcome)).reason is Reason.RETRYING


async def test_a_lasting_error_is_a_failure():
    assert await is_retried()


@pytest.mark.parametrize("fields", [{"is_pruning_blocked": True}, {"has_only_older_faults": True}])
async def test_an_error_that_a_rollback_would_not_end_is_no_failure(fields):
    assert not await is_retried(ERROR.merge(Progress(**fields)))


async def test_a_later_commit_that_cannot_start_is_no_failure_of_the_running_upgrade():
    assert not await is_retried(ERROR._replace(changes=StatusChanges()))


async def test_an_upgrade_that_is_still_in_progress_has_not_failed():
    assert not await is_retried(ERROR._replace(state=State.PROCESSING))


async def test_an_upgrade_that_this_pass_has_finished_has_not_failed():
    assert not await is_retried(ERROR.merge(StatusChanges(operation=operation("Done", revision=2))))


async def test_a_return_to_the_last_ready_revision_is_not_undone():
    assert not await is_retried(ready_manifests=combined_digest(()))
