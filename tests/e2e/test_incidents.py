"""A revert, a hotfix or a rollback ends each incident of comparisons/incidents.

`make compare-incidents ONLY=NAME` repeats one drill.
"""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from comparisons.incidents.chart_sides import ImportedComponents
from comparisons.incidents.drills import DRILLS
from comparisons.incidents.environment import CONTROLLERS_WITH_QUOTAS, drill_environment
from comparisons.incidents.playing import Pace, play_all
from comparisons.incidents.sides import Components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.support.waiting import REAL_TIMEOUT

pytestmark = pytest.mark.real_time

PACE = Pace(timeout=4, at_once=10, min_patience=REAL_TIMEOUT)


@pytest.fixture
def cluster_with_quotas(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    with ControlPlane(tmp_path_factory.mktemp("incidents"), controllers=CONTROLLERS_WITH_QUOTAS) as cluster:
        yield cluster


async def test_each_drill_ends_as_expected(cluster_with_quotas: ControlPlane) -> None:
    """The drills are one test, because they mostly wait and can share a control plane."""
    async with drill_environment(cluster_with_quotas) as env:
        results = await play_all(env, DRILLS, [Components, ImportedComponents], PACE)
    surprises = [text for result in results if (text := result.describe_surprises())]
    assert not surprises, "\n".join(surprises)
