"""Lets passes that ask at about the same time share one request.

A caller joins only a request that has not been sent yet. So its answer is as recent as that of a request of its own.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Sequence
from typing import Generic, TypeVar
from weakref import WeakValueDictionary

from hooks.clock import Clock, ended
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure

GATHER = 0.03
"""Seconds that a request waits for more callers. One event wakes a whole family of objects within this time."""
BEHIND_ANOTHER = 0.25
"""Seconds that it waits at most while the same request is running. A slow API server so gets fewer of them."""

Answer = TypeVar("Answer")
Read = Callable[[Sequence[str], Deadline], Awaitable[Answer]]
"""Called with the different questions of all callers, and with the latest of their deadlines."""


class SharedReads(Generic[Answer]):
    """The requests that wait for more callers, by key. Callers must not change an answer."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._waiting: dict[Hashable, tuple[asyncio.Task[Answer], list[tuple[str, Deadline]]]] = {}
        self._running: WeakValueDictionary[Hashable, asyncio.Task[Answer]] = WeakValueDictionary()

    async def join(
        self, key: Hashable, read: Read[Answer], deadline: Deadline, question: str = ""
    ) -> Answer | KubeFailure:
        """Returns the answer of the next request with this key."""
        left = deadline.remaining(self._clock.monotonic())
        if left <= GATHER + BEHIND_ANOTHER:
            return await read([question], deadline)
        if key not in self._waiting:
            self._waiting[key] = asyncio.get_running_loop().create_task(self._send(key, read)), []
        task, callers = self._waiting[key]
        callers.append((question, deadline))
        await ended(task, left)
        return task.result() if task.done() else KubeFailure(f"the Kubernetes API did not answer within {left:.0f} s")

    async def _send(self, key: Hashable, read: Read[Answer]) -> Answer:
        try:
            await self._clock.sleep(GATHER)
            if earlier := self._running.get(key):
                await ended(earlier, BEHIND_ANOTHER)
        finally:
            self._running[key], callers = self._waiting.pop(key)
        questions = list(dict.fromkeys(question for question, _ in callers))
        return await read(questions, Deadline(max(deadline.at for _, deadline in callers)))
