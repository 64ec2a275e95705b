"""Runs the scenarios shared with local mode and e2e in virtual time. Writes and phases must match results.json."""

from __future__ import annotations

import pytest

from tests.support.results import recorded_results, run_and_check_scenario
from tests.support.shared_scenarios import SCENARIOS
from tests.support.system import running_system


@pytest.mark.sample(5)
@pytest.mark.parametrize("name", SCENARIOS)
async def test_a_scenario_has_its_recorded_result(name: str) -> None:
    async with running_system() as system:
        await run_and_check_scenario(system, name)  # compares with tests/support/results.json


def test_every_scenario_has_a_result_without_leftovers() -> None:
    assert [*recorded_results()] == [*SCENARIOS]
    # The cloud has refused no write, and has no resource left.
    assert {(found["refused"], *found["left"]) for found in recorded_results().values()} == {(0,)}
