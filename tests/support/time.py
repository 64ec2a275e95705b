"""Virtual time: a clock that follows the event loop. looptime advances it without waiting."""

from __future__ import annotations

import asyncio
import selectors
from collections.abc import Awaitable
from datetime import UTC, datetime, timedelta
from typing import TypeVar

import looptime

from hooks.common.deadline import own_deadline
from hooks.common.reconcile.requeue import MAX_WAIT

T = TypeVar("T")
EPOCH = datetime(2026, 7, 1, 8, 0, 0, tzinfo=UTC)


class _EventLoop(asyncio.SelectorEventLoop):
    async def shutdown_default_executor(self, timeout: float | None = None) -> None:
        """Waits for the threads without the timeout of `asyncio.Runner`, which would expire at once in virtual time."""
        await super().shutdown_default_executor()


def virtual_loop() -> asyncio.AbstractEventLoop:
    """Returns an event loop in virtual time. By default, looptime would idle for 42 cycles before each step."""
    selector = selectors.DefaultSelector()
    loop = looptime.patch_event_loop(_EventLoop(selector), noop_cycles=0)
    select_in_virtual_time = selector.select
    watched = selector.get_map()

    def select(timeout: float | None) -> list[tuple[selectors.SelectorKey, int]]:
        """Skips the system call while tasks are ready, unless the loop watches more than its own wake-up socket."""
        if timeout == 0 and len(watched) == 1:
            return []
        return select_in_virtual_time(timeout)

    selector.select = select
    return loop


class LoopClock:
    """Implements `hooks.common.clock.Clock` with the loop's time: 08:00 UTC on 1 July 2026 plus the loop's seconds."""

    skipped = timedelta()
    """Time that has passed without the loop's timers."""

    def now(self) -> datetime:
        return EPOCH + self.skipped + timedelta(seconds=self.monotonic())

    def monotonic(self) -> float:
        return asyncio.get_running_loop().time()

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def fast_forward(self, minutes: int) -> None:
        """Lets the time pass in ten jumps of the date. After each jump, every waiting object gets a pass."""
        pause = timedelta(seconds=MAX_WAIT + 1)
        jump = timedelta(minutes=minutes) / 10 - pause
        assert jump > timedelta(), "use sleep for a short time"
        for _ in range(10):
            self.skipped += jump
            await asyncio.sleep(pause.total_seconds())


async def within(seconds: float, work: Awaitable[T]) -> T:
    """Does the work as a pass that has this much time."""
    with own_deadline(LoopClock(), seconds):
        return await work
