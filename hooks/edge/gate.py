"""Limits the running passes, and ends them at shutdown.

Each pass runs in its own task, so that it finishes even if the caller closes the connection.
"""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, TypeVar

from hooks.clock import ended
from hooks.edge.memory import Memory

Answer = TypeVar("Answer")
CUT_OFF = 0.5
"""Seconds that cancelled passes get to end."""


@dataclass(frozen=True)
class Limits:
    """Limits of one process: bytes of a body, seconds of a pass (less than the hook's timeout), concurrent passes."""

    body: int = 64 * 2**20
    budget: float = 20.0
    in_flight: int = 200
    memory: int = 192 * 2**20
    """Bytes that the parsed bodies of all calls may take."""

    @property
    def one_call(self) -> int:
        """Bytes that one parsed body may take. It leaves room for other large calls."""
        return self.memory // 2

    @property
    def patience(self) -> float:
        """Seconds after which a pass that ignores its deadline is cancelled."""
        return 3 * self.budget


class Gate:
    def __init__(self, limits: Limits) -> None:
        self.limits = limits
        self.leaving = False
        """The process is stopping: it is not ready, and each response closes its connection."""
        self.draining = False
        """No new pass starts."""
        self.large_calls = Memory(limits.memory * 4 // 6)
        self.small_calls = Memory(limits.memory // 6)
        self.customize_calls = Memory(limits.memory // 6)
        """Each sort of call has its own memory, so that it never waits for a slower sort."""
        self._turn = asyncio.Lock()
        self._objects: set[str] = set()
        self._passes: set[asyncio.Task[Any]] = set()
        self._aside = 0

    @property
    def full(self) -> bool:
        return len(self._passes) - self._aside >= self.limits.in_flight

    async def turn(self) -> None:
        """Lets one pass start in a round of the event loop.

        Rounds then stay short, however many calls arrive together. Customize calls and probes need a few rounds each.
        """
        await self._turn.acquire()
        asyncio.get_running_loop().call_soon(self._turn.release)

    @contextmanager
    def alone(self, uid: str) -> Iterator[bool]:
        """Yields False if another pass for this object is running, for example after a timeout."""
        if uid in self._objects:
            yield False
            return
        self._objects.add(uid)
        try:
            yield True
        finally:
            self._objects.discard(uid)

    @contextmanager
    def aside(self) -> Iterator[None]:
        """Frees the place of a pass that only waits to send its response."""
        self._aside += 1
        try:
            yield
        finally:
            self._aside -= 1

    async def run(self, work: Coroutine[Any, Any, Answer]) -> Answer | None:
        """Runs the work in its own task, which continues if the caller of this method is cancelled.

        Returns None if `cut_off` cancelled the work.
        """
        task = asyncio.get_running_loop().create_task(work)
        self._passes.add(task)
        task.add_done_callback(self._passes.discard)
        await ended(task)
        return None if task.cancelled() else task.result()

    async def drain(self, seconds: float) -> None:
        """Stops new passes, waits for the running ones, and cancels those that take longer than `seconds`."""
        self.leaving = self.draining = True
        if self._passes:
            await asyncio.wait(self._passes, timeout=seconds)
        rest = list(self._passes)
        self.cut_off()
        if rest:
            await asyncio.wait(rest, timeout=CUT_OFF)

    def cut_off(self) -> None:
        """Cancels all running passes."""
        for task in list(self._passes):
            task.cancel()
