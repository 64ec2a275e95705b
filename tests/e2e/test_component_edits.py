"""Ordinary edits go through on a real API server, or the advice comes first."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.support.component.scenarios_edits import SCENARIOS

pytestmark = pytest.mark.real_time


async def test_ordinary_edits(cluster: Cluster, tmp_path: Path) -> None:
    """Each scenario runs to its end, so that one run shows all that fail."""
    async with real_components(cluster, tmp_path) as user:
        results = await asyncio.gather(*(play(user, name) for name, play in SCENARIOS.items()), return_exceptions=True)
    if failures := {name: result for name, result in zip(SCENARIOS, results, strict=True) if result}:
        raise BaseExceptionGroup(", ".join(failures), list(failures.values()))
