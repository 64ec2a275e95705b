"""The status keeps whether the cloud accepted the DELETE, even if later reads of the resource (lookups) fail."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from hooks.aruba.engine.act.outcome import Done
from hooks.aruba.engine.decide.step import Step, classify_situation, decide
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.lookup.not_found import is_deletion_accepted
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.report.reply import build_reply
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.webhook_api.replies import SyncReply
from tests.unit.aruba.engine.builders import NOW, ObjectUnderTest, object_under_test, time_ago

CLOUD_UNAVAILABLE = Failure(Cause.TECHNICAL, "down", 503)  # the class of the failure, its text and the HTTP status


def deleting_vpc(**status: Any) -> ObjectUnderTest:
    """Returns a VPC whose DELETE was sent a minute ago. It has a `nextAttemptTime` if the DELETE was not accepted."""
    names = {"Active": "False", "Deleting": "True", "Ready": "False"}
    conditions = [
        {"type": name, "status": value, "reason": "Synchronizing", "observedGeneration": 1}
        for name, value in names.items()
    ]
    ids = {"resourceID": "thing-id", "projectID": "shop-prod-id", "cloudState": "Active"}
    start = {"phase": "Deleting", "phaseStartTime": time_ago(seconds=60), "observedGeneration": 1}
    return object_under_test("VPC", deleting=True, status={**ids, **start, "conditions": conditions, **status})


def after_a_failed_lookup(item: ObjectUnderTest) -> ObjectUnderTest:
    """Returns the object with the status after a failed lookup. A *situation* has all facts that decide the step."""
    observation = Observation(ResourceState.UNREACHABLE, None, CLOUD_UNAVAILABLE)
    situation = classify_situation(item.context(), observation, Diff(), (), Dependents())  # no changes or violations
    assert decide(situation) is Step.WAIT
    ctx = replace(item.assessment(situation), observation=observation)  # the state of the pass
    reply = build_reply(Step.WAIT, ctx, Done(), NOW)  # `Done()` is the outcome of a step without a failure
    assert isinstance(reply, SyncReply)
    assert reply.status["phase"] == "Deleting"
    return replace(item, status=dict(reply.status))


def test_an_accepted_delete_stays_accepted_after_a_failed_lookup() -> None:
    item = deleting_vpc()
    assert is_deletion_accepted(item.context())
    assert is_deletion_accepted(after_a_failed_lookup(item).context())


@pytest.mark.parametrize("seconds_ago", [5, -5], ids=["retry due", "retry not yet due"])
def test_a_rejected_delete_does_not_become_accepted_after_a_failed_lookup(seconds_ago: float) -> None:
    """Otherwise the operator would accept the next 404 without a check, although the cloud rejected the DELETE."""
    item = deleting_vpc(nextAttemptTime=time_ago(seconds_ago))
    assert not is_deletion_accepted(item.context())
    assert not is_deletion_accepted(after_a_failed_lookup(item).context())
