"""The work queue of a controller, with the rules of client-go (mc §3.2, §3.6, §2.6).

Only one worker processes a key at a time. A key that is added several times is processed once; if it is added while it
is processed, it returns to the queue afterwards.

The backoff of a key doubles with each failure, and a success resets it. All retries of one controller share a token
bucket.
"""

import asyncio
from collections import Counter
from typing import NamedTuple

from hooks.common.clock import Clock
from hooks.fakes.metacontroller.token_bucket import TokenBucket

INITIAL_BACKOFF = 0.005
MAX_BACKOFF = 1000.0
RETRY_INTERVAL = 0.1
RETRY_BURST = 100


class _Timer(NamedTuple):
    due: float
    task: asyncio.Task[None]


class WorkQueue:
    """Holds the keys to process, the timers, and the number of failures in a row per key."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._ready: asyncio.Queue[str] = asyncio.Queue()
        self._dirty: set[str] = set()
        self._processing: set[str] = set()
        self._timers: dict[str, _Timer] = {}
        self._failures: Counter[str] = Counter()
        self._retries = TokenBucket(RETRY_INTERVAL, RETRY_BURST)

    def add(self, key: str) -> None:
        if key in self._dirty:
            return
        self._dirty.add(key)
        if key not in self._processing:
            self._ready.put_nowait(key)

    async def get(self) -> str:
        """Returns the next key. The caller must call `done` for it."""
        key = await self._ready.get()
        self._dirty.discard(key)
        self._processing.add(key)
        return key

    def done(self, key: str) -> None:
        self._processing.discard(key)
        if key in self._dirty:
            self._ready.put_nowait(key)

    def add_after(self, key: str, seconds: float) -> None:
        """Adds the key after a delay. Each key has one timer, which can only be moved to an earlier time (mc §3.6)."""
        if seconds <= 0:
            self.add(key)
            return
        due = self._clock.monotonic() + seconds
        pending = self._timers.get(key)
        if pending is not None:
            if pending.due <= due:
                return
            pending.task.cancel()
        self._timers[key] = _Timer(due, asyncio.create_task(self._add_later(key, seconds)))

    async def _add_later(self, key: str, seconds: float) -> None:
        await self._clock.sleep(seconds)
        del self._timers[key]
        self.add(key)

    def retry(self, key: str) -> None:
        """Adds the key after its backoff: 5 ms, doubled after each failure. All retries share a rate limit."""
        backoff = min(INITIAL_BACKOFF * 2.0 ** min(self._failures[key], 64), MAX_BACKOFF)
        self._failures[key] += 1
        self.add_after(key, max(backoff, self._retries.reserve(self._clock.monotonic())))

    def forget(self, key: str) -> None:
        """Resets the backoff after a success."""
        self._failures.pop(key, None)

    async def close(self) -> None:
        """Cancels all timers."""
        tasks = [timer.task for timer in self._timers.values()]
        self._timers.clear()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
