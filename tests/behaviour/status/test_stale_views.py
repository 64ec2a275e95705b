"""Metacontroller often shows the webhooks an outdated status (mc §3.5). The status must still become stable."""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.fakes.metacontroller import Resource
from tests.support.stacks import stack_of
from tests.support.system import System, running_system


class Lagging:
    """Delays every watch event, so that a webhook gets the status before the last."""

    async def deliver(self, resource: Resource, event: Any) -> None:
        await asyncio.sleep(0.9)


async def versions(system: System) -> dict[str, str]:
    return {o["metadata"]["uid"]: o["metadata"]["resourceVersion"] for o in await system.objects()}


async def test_the_status_is_stable_while_metacontrollers_cache_lags() -> None:
    async with running_system(delivery=Lagging()) as system:
        system.net.latency = 0.3  # slow enough that calls for one object fall into different seconds
        await system.apply(*stack_of("group"))
        await system.until(system.all_active)
        await asyncio.sleep(5)
        before, calls = await versions(system), system.metacontroller.calls.total()
        await asyncio.sleep(120)
        assert await versions(system) == before
        assert system.metacontroller.calls.total() - calls <= 2 * len(before)
