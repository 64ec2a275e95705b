"""The one way for a test to wait for a state, in virtual time and in real time."""

from __future__ import annotations

import asyncio
import inspect
import time
from collections.abc import Callable
from typing import Any

REAL_TIMEOUT = 300.0
"""Seconds to wait for real processes. A busy machine often needs ten times longer than usual."""


async def until(
    condition: Callable[[], Any],
    within: float = REAL_TIMEOUT,
    every: float | Callable[[float], float] | None = None,
    describe: Callable[[], Any] = str,
) -> Any:
    """Calls `condition` until it returns something true, and returns that.

    After `within` seconds on the event loop's clock, the test fails with the text that `describe` returns. Both
    functions may be asynchronous. Without `every`, the pauses grow with the time waited, so that a long wait needs few
    calls. A function as `every` gets the time waited, and returns the next pause.
    """
    now = asyncio.get_running_loop().time
    began = now()
    while not (result := await _call(condition)):
        waited = now() - began
        if waited > within:
            raise AssertionError(f"not within {within} s:\n{await _call(describe)}")
        await asyncio.sleep(every(waited) if callable(every) else every or _pause(waited))
    return result


def until_blocking(
    condition: Callable[[], Any],
    within: float = REAL_TIMEOUT,
    every: float | None = None,
    describe: Callable[[], Any] = str,
) -> Any:
    """Works like `until`, for code that is not asynchronous. It always waits in real time."""
    began = time.monotonic()
    while not (result := condition()):
        waited = time.monotonic() - began
        if waited > within:
            raise AssertionError(f"not within {within} s:\n{describe()}")
        time.sleep(every or _pause(waited))
    return result


class Waiting:
    """Gives a harness the method `until`, with its own default timeout and its own description of a failure."""

    timeout: float = REAL_TIMEOUT
    poll_interval: float | None = None

    async def describe(self) -> str:
        """Returns the state of the system, for the message of a failing test."""
        return ""

    async def until(self, condition: Callable[[], Any], within: float | None = None, every: float | None = None) -> Any:
        """Calls `condition` until it returns something true, and returns that."""
        within = self.timeout if within is None else within
        return await until(condition, within, every or self.poll_interval, self.describe)

    async def seconds_until(
        self, condition: Callable[[], Any], within: float | None = None, every: float | None = None
    ) -> float:
        """Waits like `until`, and returns how many seconds that took."""
        now = asyncio.get_running_loop().time
        began = now()
        await self.until(condition, within, every)
        return now() - began


async def _call(function: Callable[[], Any]) -> Any:
    result = function()
    return await result if inspect.isawaitable(result) else result


def _pause(waited: float) -> float:
    return max(0.1, waited / 30)
