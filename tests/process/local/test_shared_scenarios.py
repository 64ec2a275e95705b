"""Runs the shared scenarios against `hooks local`, a separate process with real sockets."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.process.local.command import Local
from tests.process.local.system import local_system
from tests.support.results import check_result
from tests.support.shared_scenarios import SCENARIOS

pytestmark = pytest.mark.real_time


@pytest.fixture(scope="module")
def local(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Local]:
    running = Local(tmp_path_factory.mktemp("local"), "--timings", "fast")
    yield running
    assert running.stop() == 0


@pytest.mark.parametrize("name", SCENARIOS)
async def test_scenario(name: str, local: Local) -> None:
    """One process runs all scenarios, so each must leave it empty."""
    async with local_system(local) as system:
        await check_result(system, name)
        assert (await system.objects(), await system.resources()) == ([], [])
