"""One Namespace has 1,500 addresses whose creates fail: the time that a new address of another Namespace needs."""

from __future__ import annotations

import asyncio

from hooks.aruba.settings import Settings
from tests.bench.figures import Figure
from tests.support.crowding import Crowding
from tests.support.house import running_house

FAILING = 1500
ARRIVALS = (0.0, 3.0, 7.5, 15.0, 30.0, 45.3, 60.5, 64.0)
"""Seconds after the crowd at which an address arrives. After a minute, the first creates are repeated."""


async def fairness() -> list[Figure]:
    async with running_house(environ={"ARUBA_LOG_LEVEL": "error"}) as house:
        crowd = Crowding(house)
        usual = await crowd.prepare()
        began, before = house.clock.monotonic(), crowd.requests
        await crowd.arrive(FAILING)
        times = []
        for at in ARRIVALS:
            await asyncio.sleep(max(0.0, began + at - house.clock.monotonic()))
            times.append(await crowd.time_to_active())
        rate = (crowd.requests - before) / (house.clock.monotonic() - began)
    return [
        Figure("fairness_failing_objects", FAILING, "objects"),
        Figure("fairness_usual_to_active", usual, "seconds"),
        Figure("fairness_slowest_to_active", max(times), "seconds"),
        Figure("fairness_ratio", max(times) / usual, "of-usual-time", 2),
        Figure("fairness_rate_used", rate / Settings().rate_limit, "of-rate-limit"),
    ]
