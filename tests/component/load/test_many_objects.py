"""How many passes and Kubernetes requests a large Component needs."""

from __future__ import annotations

import asyncio
from collections import Counter

import pytest

from tests.support.component.recording import COMPONENTS_PATH
from tests.support.component.running import ComponentSystem
from tests.support.component.user import config_map

READ_OF_COMPONENT = ("GET", f"{COMPONENTS_PATH}/app")
"""The first request of each pass."""


def count_and_clear_requests(cluster: ComponentSystem) -> tuple[int, Counter[str]]:
    """Returns the number of passes, and that of the operator's requests by method, since the last call."""
    requests = list(cluster.requests)
    cluster.requests.clear()
    return requests.count(READ_OF_COMPONENT), Counter(method for method, _ in requests)


@pytest.mark.parametrize("count", [200, pytest.param(1000, marks=pytest.mark.sample(0))])
async def test_many_config_maps_in_ten_waves_need_few_passes_and_requests(cluster, user, count) -> None:
    await user.install(*(config_map(f"c{number}", apply_order=number * 10 // count) for number in range(count)))
    await asyncio.sleep(1)
    passes, requests = count_and_clear_requests(cluster)
    assert passes == 2, "one for all waves, and one that reads the source again"
    assert requests["PATCH"] == count + 2, "one for each object, and two for the version and label of the Blueprint"
    assert requests["GET"] <= 11 * passes  # independent of the number of objects

    await asyncio.sleep(1300)  # two requeue intervals
    passes, requests = count_and_clear_requests(cluster)
    assert passes >= 2
    assert requests.keys() == {"GET"}
    assert requests["GET"] <= 9 * passes + 3 * 7, "the Blueprint has up to seven passes with three searches"

    await user.remove()  # deletes the Component and its Blueprint, and waits until both are gone
    passes, requests = count_and_clear_requests(cluster)
    assert passes == 1, "the objects have existed for long, so nothing is left to wait for"
    assert requests["DELETE"] == count + 2  # the objects, the release and the BlueprintVersion
