"""Runs the shared scenarios against a real API server with RBAC."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.system import real_system
from tests.support.results import check_result
from tests.support.shared_scenarios import SCENARIOS

pytestmark = pytest.mark.real_time


@pytest.mark.parametrize("name", SCENARIOS)
async def test_scenario(name: str, cluster: Cluster, tmp_path: Path) -> None:
    async with real_system(cluster, tmp_path) as system:
        await check_result(system, name)
        assert "refused a request" not in system.log.getvalue()
