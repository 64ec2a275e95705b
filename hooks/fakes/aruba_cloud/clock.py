"""The clock of the simulator. It follows the system clock until a test changes it through the admin API.

Transitions, token lifetimes, lags and injected delays all use this clock, so one `advance` moves all of them.
"""

import asyncio
from datetime import datetime, timedelta
from typing import Any, Literal

from hooks.common.clock import Clock

Mode = Literal["real", "manual"]
_MIN_SLEEP = 0.001  # avoids a busy loop when rounding leaves a tiny remainder


class AdjustableClock:
    """Real mode: the system clock plus all advances. Manual mode: the time changes only through `advance`."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._offset = timedelta()
        self._manual_time: datetime | None = None
        self._changed = asyncio.Event()

    @property
    def mode(self) -> Mode:
        return "real" if self._manual_time is None else "manual"

    def now(self) -> datetime:
        """Returns the simulated time in UTC, timezone-aware."""
        return self._clock.now() + self._offset if self._manual_time is None else self._manual_time

    def advance(self, seconds: float) -> None:
        """Moves the clock forward, in either mode."""
        step = timedelta(seconds=seconds)
        if self._manual_time is None:
            self._offset += step
        else:
            self._manual_time += step
        self._wake()

    def switch(self, mode: Mode) -> None:
        """Changes the mode without changing the current time."""
        now = self.now()
        self._manual_time = now if mode == "manual" else None
        self._offset = now - self._clock.now()
        self._wake()

    async def sleep(self, seconds: float) -> None:
        """Waits until this much simulated time has passed, also if a test advances the clock."""
        due = self.now() + timedelta(seconds=seconds)
        while (remaining := (due - self.now()).total_seconds()) > 0:
            await self._sleep_until_changed(max(remaining, _MIN_SLEEP))

    async def _sleep_until_changed(self, seconds: float) -> None:
        waits: set[asyncio.Future[Any]] = {asyncio.ensure_future(self._changed.wait())}
        if self._manual_time is None:
            waits.add(asyncio.ensure_future(self._clock.sleep(seconds)))
        try:
            await asyncio.wait(waits, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for wait in waits:
                wait.cancel()

    def _wake(self) -> None:
        self._changed.set()
        self._changed = asyncio.Event()
