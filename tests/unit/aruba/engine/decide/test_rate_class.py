"""`Activity` says how an object's last pass ended, and selects the share of the rate limit for its next pass."""

import pytest

from hooks.aruba.engine.decide.rate_class import rate_limit_identity
from hooks.aruba.model.asker import Activity
from tests.unit.aruba.engine.builders import object_under_test, time_ago


@pytest.mark.parametrize(
    ("reason", "observed", "next_attempt", "expected"),
    [
        ("Available", 1, None, Activity.AT_REST),  # Ready, and not being deleted
        ("CreateOutcomeUnknown", 1, None, Activity.FAILING),  # it is unknown whether a POST has created a resource
        ("CreateOutcomeUnknown", 0, None, Activity.WORKING),  # observedGeneration is 0, but the generation is 1
        ("InUse", 1, None, Activity.WORKING),  # it only waits for another object
        ("InUse", 1, time_ago(seconds=1), Activity.FAILING),  # a request has failed, so there is a backoff
    ],
)
def test_an_object_counts_as_failing_only_for_its_current_generation(reason, observed, next_attempt, expected):
    ready = {"type": "Ready", "status": str(reason == "Available"), "reason": reason, "observedGeneration": observed}
    status = {"conditions": [ready], "nextAttemptTime": next_attempt}
    assert rate_limit_identity(object_under_test("VPC", status=status).context()).activity is expected
