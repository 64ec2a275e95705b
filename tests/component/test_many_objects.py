"""How many hook calls and requests a large Component needs."""

from __future__ import annotations

import asyncio
from collections import Counter

from tests.support.component.recording import COMPONENTS
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import config_map

COUNT = 1000
SELF = ("GET", f"{COMPONENTS}/app")
"""The first request of each pass."""


def _since_the_last_look(cluster: ComponentSystem) -> tuple[int, Counter[str]]:
    """Returns the passes of the Component, and the requests of the webhooks by method."""
    requests, cluster.requests[:] = list(cluster.requests), []
    return requests.count(SELF), Counter(method for method, _ in requests)


async def test_a_thousand_config_maps_in_ten_waves() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.deploy(*(config_map(f"c{number}", apply_order=number // 100) for number in range(COUNT)))
        await user.until_ready()
        passes, requests = _since_the_last_look(cluster)
        assert passes <= 4, "one to see it, one to store the inventory, one for all waves, perhaps one for a late event"
        assert requests["PATCH"] == COUNT + 1, "one for each object, and one for the version of the Blueprint"
        assert requests["GET"] <= 10 * passes

        await asyncio.sleep(1300)
        passes, requests = _since_the_last_look(cluster)
        assert passes >= 2
        assert requests.keys() == {"GET"}
        assert requests["GET"] <= 10 * passes + 3 * 6, "the Blueprint has up to six passes with three searches"

        await user.remove()
        passes, requests = _since_the_last_look(cluster)
        assert passes == 1, "the objects have existed for long, so nothing is left to wait for"
        assert requests["DELETE"] == COUNT + 1
