"""Rollbacks, ignored fields and expressions on a real API server, with the real workload controllers."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.histories.kills import Router
from tests.support.component.scenarios_daily import SCENARIOS

pytestmark = pytest.mark.real_time


async def test_with_hooks_that_are_killed_at_random(cluster: Cluster, tmp_path: Path) -> None:
    """Each scenario runs to its end, so that one run shows all that fail."""
    router = Router(cluster)
    async with real_components(cluster, tmp_path, router.before) as user, kubelet(cluster):
        async with router.killing("default", seed=1) as victim:
            plays = (play(user, name) for name, play in SCENARIOS.items())
            results = await asyncio.gather(*plays, return_exceptions=True)
    if failures := {name: result for name, result in zip(SCENARIOS, results, strict=True) if result}:
        raise BaseExceptionGroup(", ".join(failures), list(failures.values()))
    assert victim.kills > 10
