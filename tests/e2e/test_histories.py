"""The real Helm is the oracle for what a Component does with a chart. `make compare-histories` plays more seeds."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.histories.play import play

pytestmark = pytest.mark.real_time

SEEDS = range(1, 10)


async def test_a_component_does_what_helm_does(cluster: Cluster, tmp_path: Path) -> None:
    results = await play(cluster, tmp_path, SEEDS, len(SEEDS))
    if reports := [result.difference for result in results if result.difference]:
        pytest.fail("\n\n".join(reports), pytrace=False)
    assert any(result.kills for result in results)
    assert any(result.hooks for result in results)
