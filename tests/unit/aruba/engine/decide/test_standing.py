"""Which share of the rate limit an object uses."""

import pytest

from hooks.aruba.engine.decide.standing import asker
from hooks.aruba.model.asker import Standing
from tests.unit.aruba.engine.scene import ago, scene


@pytest.mark.parametrize(
    ("reason", "generation", "next_attempt", "expected"),
    [
        ("Available", 1, None, Standing.AT_REST),
        ("CreateOutcomeUnknown", 1, None, Standing.FAILING),
        ("CreateOutcomeUnknown", 0, None, Standing.WORKING),
        ("InUse", 1, None, Standing.WORKING),
        ("InUse", 1, ago(1), Standing.FAILING),
    ],
)
def test_only_a_failure_of_the_present_generation_counts(reason, generation, next_attempt, expected):
    ready = {"type": "Ready", "status": str(reason == "Available"), "reason": reason, "observedGeneration": generation}
    status = {"conditions": [ready], "nextAttemptTime": next_attempt}
    assert asker(scene("VPC", status=status).context()).standing is expected
