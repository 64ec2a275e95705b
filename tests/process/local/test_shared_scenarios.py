"""Runs tests/support/shared_scenarios.py against `hooks local`, a separate process with real sockets."""

from __future__ import annotations

import pytest

from tests.process.local.process import LocalModeProcess
from tests.process.local.system import local_system
from tests.support.results import run_and_check_scenario
from tests.support.shared_scenarios import SCENARIOS

pytestmark = pytest.mark.real_time


@pytest.mark.parametrize("name", SCENARIOS)
@pytest.mark.sample(2)
async def test_the_scenario_passes(name: str, local: LocalModeProcess) -> None:
    """One process runs all scenarios, so each must leave no object and no resource behind."""
    async with local_system(local) as system:
        await run_and_check_scenario(system, name)  # runs it, and compares with results.json
        assert (await system.objects(), await system.resources()) == ([], [])
