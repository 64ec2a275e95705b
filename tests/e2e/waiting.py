"""Waits for a state of a real cluster."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from typing import TypeVar

PATIENCE = 300.0
"""Seconds to wait for a state. A busy machine often needs ten times longer than usual."""

T = TypeVar("T")


async def until(what: Callable[[], Awaitable[T]], told: Callable[[], object] = str, every: float = 0.2) -> T:
    """Waits until `what` returns something true and returns it. Fails with the result of `told`."""
    end = asyncio.get_running_loop().time() + PATIENCE
    while not (found := await what()):
        assert asyncio.get_running_loop().time() < end, f"not within {PATIENCE:.0f} s: {told()}"
        await asyncio.sleep(every)
    return found
