"""The verdicts of `make compare-incidents` follow from the observations of both sides."""

from __future__ import annotations

import pytest

from comparisons.incidents.results import Result, Verdict, compare
from comparisons.incidents.run import Observation


def result(*states: bool, error: str = "") -> Result:
    return Result("drill", "side", tuple(Observation("state", is_met) for is_met in states), error)


@pytest.mark.parametrize(
    ("ours", "flux", "verdict"),
    [
        (result(True, False), result(True, False), Verdict.EQUAL),
        (result(True, True), result(True, False), Verdict.BETTER),
        (result(True, False), result(True, True), Verdict.WORSE),
        (result(True, True, False), result(False, False, True), Verdict.WORSE),
        (result(True), None, Verdict.NOT_COMPARED),
        (result(True), result(error="gave up"), Verdict.FAILED),
        (result(error="gave up"), None, Verdict.FAILED),
    ],
)
def test_the_verdict_follows_from_the_states_that_each_side_has_reached(ours, flux, verdict) -> None:
    assert compare(ours, flux) is verdict


def test_an_observation_that_is_not_compared_must_still_be_as_expected() -> None:
    held = Observation("the hotfix is applied", is_met=False, is_expected=False, is_compared=False)
    ours = Result("drill", "ours", (held,))
    not_held = Result("drill", "flux", (held._replace(is_met=True),))
    assert compare(ours, not_held) is Verdict.EQUAL
    assert not ours.describe_surprises()
    assert "expected False for: the hotfix is applied" in not_held.describe_surprises()
