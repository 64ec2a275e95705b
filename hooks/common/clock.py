"""The only source of time and of random numbers, so that tests can control both.

All other modules take a `Clock` or a `Random` as an argument; ruff bans direct use.
"""

from __future__ import annotations

import asyncio
import random
import secrets
import time
from datetime import UTC, datetime
from random import Random
from typing import Any, Protocol

__all__ = ["Clock", "Polling", "Random", "SystemClock", "seeded_random", "system_random"]


class Clock(Protocol):
    def now(self) -> datetime:
        """Returns the wall-clock time in UTC, with a time zone."""

    def monotonic(self) -> float:
        """Returns seconds that never decrease; only differences are meaningful."""

    async def sleep(self, seconds: float) -> None:
        """Suspends the calling task."""


class SystemClock:
    def now(self) -> datetime:
        return datetime.now(UTC)

    def monotonic(self) -> float:
        return time.monotonic()

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)


class Polling:
    """Paces a loop that asks again every `interval` seconds, for `timeout` seconds from now."""

    def __init__(self, clock: Clock, timeout: float, interval: float) -> None:
        self._clock = clock
        self._deadline = clock.monotonic() + timeout
        self._interval = interval

    async def again(self) -> bool:
        """Sleeps until the next attempt. If the time is up, returns False at once."""
        if self._clock.monotonic() >= self._deadline:
            return False
        await self._clock.sleep(self._interval)
        return True


def seeded_random(seed: int) -> Random:
    """Returns a source that gives the same numbers for the same seed."""
    return random.Random(seed)


def system_random() -> Random:
    """Returns a source for jitter and names in production."""
    return random.Random(secrets.randbits(64))


async def wait_for_task(task: asyncio.Future[Any], seconds: float | None = None) -> bool:
    """Waits for a task without cancelling it, and returns whether it is done. It costs half of `asyncio.wait`."""
    if task.done():
        return True
    waiter = task.get_loop().create_future()

    def wake(_task: object = None) -> None:
        if not waiter.done():
            waiter.set_result(None)

    timer = None if seconds is None else task.get_loop().call_later(seconds, wake)
    task.add_done_callback(wake)
    try:
        await waiter
    finally:
        task.remove_done_callback(wake)
        if timer is not None:
            timer.cancel()
    return task.done()
