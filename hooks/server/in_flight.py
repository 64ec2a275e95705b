"""Limits the running passes, and ends them at shutdown.

Each pass runs in its own task, so that it finishes even if the caller closes the connection.
"""

import asyncio
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, TypeVar

from hooks.common.clock import wait_for_task
from hooks.server.memory import MemoryBudget

Result = TypeVar("Result")
CANCEL_TIMEOUT = 0.5
"""Seconds that cancelled passes get to end."""


@dataclass(frozen=True)
class ServerLimits:
    """Limits of one process: bytes of a body, seconds of a pass (below the webhook timeout), concurrent passes."""

    body: int = 64 * 2**20
    budget: float = 20.0
    in_flight: int = 200
    memory: int = 192 * 2**20
    """Bytes that the parsed bodies of all calls may take."""

    @property
    def memory_per_call(self) -> int:
        """Bytes that one parsed body may take. It leaves room for other large calls."""
        return self.memory // 2

    @property
    def hard_timeout(self) -> float:
        """Seconds after which a pass that ignores its deadline is cancelled."""
        return 3 * self.budget


class InFlightLimiter:
    def __init__(self, limits: ServerLimits) -> None:
        self.limits = limits
        self.stopping = False
        """The process is stopping: it is not ready, and each response closes its connection."""
        self.draining = False
        """No new pass starts."""
        self.large_calls = MemoryBudget(limits.memory * 4 // 6)
        self.small_calls = MemoryBudget(limits.memory // 6)
        self.customize_calls = MemoryBudget(limits.memory // 6)
        """Each type of call has its own memory budget, so that it never waits for a slower type."""
        self._start_lock = asyncio.Lock()
        self._running_uids: set[str] = set()
        self._passes: set[asyncio.Task[Any]] = set()
        self._released_slots = 0

    @property
    def full(self) -> bool:
        return len(self._passes) - self._released_slots >= self.limits.in_flight

    async def pace(self) -> None:
        """Lets only one pass start in each iteration of the event loop.

        Iterations then stay short under load, which matters because customize calls and probes need several each.
        """
        await self._start_lock.acquire()
        asyncio.get_running_loop().call_soon(self._start_lock.release)

    @contextmanager
    def exclusive(self, uid: str) -> Iterator[bool]:
        """Yields False if another pass for this object is running, for example after a timeout."""
        if uid in self._running_uids:
            yield False
            return
        self._running_uids.add(uid)
        try:
            yield True
        finally:
            self._running_uids.discard(uid)

    @contextmanager
    def release_slot(self) -> Iterator[None]:
        """Releases the in-flight slot of a pass that only waits to send its response."""
        self._released_slots += 1
        try:
            yield
        finally:
            self._released_slots -= 1

    async def run(self, work: Coroutine[Any, Any, Result]) -> Result | None:
        """Runs the work in its own task, which continues if the caller of this method is cancelled.

        Returns None if `cancel_all` cancelled the work.
        """
        task = asyncio.get_running_loop().create_task(work)
        self._passes.add(task)
        task.add_done_callback(self._passes.discard)
        await wait_for_task(task)
        return None if task.cancelled() else task.result()

    async def drain(self, seconds: float) -> None:
        """Stops new passes, waits for the running ones, and cancels those that take longer than `seconds`."""
        self.stopping = self.draining = True
        if self._passes:
            await asyncio.wait(self._passes, timeout=seconds)
        unfinished = list(self._passes)
        self.cancel_all()
        if unfinished:
            await asyncio.wait(unfinished, timeout=CANCEL_TIMEOUT)

    def cancel_all(self) -> None:
        """Cancels all running passes."""
        for task in list(self._passes):
            task.cancel()
