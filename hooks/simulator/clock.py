"""The clock of the simulator. It follows the system clock until a test changes it through the admin API.

Transitions, token lifetimes, lags and injected delays all use this clock, so one `advance` moves all of them.
"""

from __future__ import annotations

import asyncio
from datetime import datetime, timedelta
from typing import Literal

from hooks.clock import Clock

Mode = Literal["real", "manual"]
_SHORTEST_NAP = 0.001  # avoids a busy loop when rounding leaves a tiny remainder


class SteeredClock:
    """Real mode: the system clock plus all advances. Manual mode: the time changes only through `advance`."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._ahead = timedelta()
        self._standing: datetime | None = None
        self._moved = asyncio.Event()

    @property
    def mode(self) -> Mode:
        return "real" if self._standing is None else "manual"

    def now(self) -> datetime:
        """Returns the simulated time in UTC, timezone-aware."""
        return self._clock.now() + self._ahead if self._standing is None else self._standing

    def advance(self, seconds: float) -> None:
        """Moves the clock forward, in either mode."""
        step = timedelta(seconds=seconds)
        if self._standing is None:
            self._ahead += step
        else:
            self._standing += step
        self._wake()

    def switch(self, mode: Mode) -> None:
        """Changes the mode without changing the current time."""
        now = self.now()
        self._standing = now if mode == "manual" else None
        self._ahead = now - self._clock.now()
        self._wake()

    async def sleep(self, seconds: float) -> None:
        """Waits until this much simulated time has passed, also if a test advances the clock."""
        due = self.now() + timedelta(seconds=seconds)
        while (left := (due - self.now()).total_seconds()) > 0:
            await self._nap(max(left, _SHORTEST_NAP))

    async def _nap(self, seconds: float) -> None:
        waits = {asyncio.ensure_future(self._moved.wait())}
        if self._standing is None:
            waits.add(asyncio.ensure_future(_rest(self._clock, seconds)))
        try:
            await asyncio.wait(waits, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for wait in waits:
                wait.cancel()

    def _wake(self) -> None:
        self._moved.set()
        self._moved = asyncio.Event()


async def _rest(clock: Clock, seconds: float) -> Literal[True]:
    await clock.sleep(seconds)
    return True
