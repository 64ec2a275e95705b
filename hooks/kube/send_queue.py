"""Sends messages to one server in the background, with limited memory."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Generic, TypeVar

T = TypeVar("T")
MAX_IN_FLIGHT = 4
"""Messages that are on their way at the same time. Passes need the other connections."""
MAX_QUEUED = 5000
"""Messages in all queues together."""


class SendQueue(Generic[T]):
    """Queues up to `length` messages for each sender. Each queue keeps its order; the queues are served round-robin."""

    def __init__(self, send: Callable[[T], Awaitable[None]], length: int) -> None:
        self._send = send
        self._max_length = length
        self._queued_count = 0
        self._slots = asyncio.Semaphore(MAX_IN_FLIGHT)
        self._queues: dict[str, tuple[deque[T], asyncio.Task[None]]] = {}

    @property
    def busy(self) -> bool:
        return bool(self._queues)

    def put(self, message: T, sender: str) -> bool:
        """Queues a message. Returns False if there was no room, so that the sender's oldest one was dropped."""
        if sender not in self._queues:
            self._queues[sender] = deque(), asyncio.get_running_loop().create_task(self._send_all(sender))
        queue, _ = self._queues[sender]
        queue.append(message)
        if len(queue) > self._max_length or self._queued_count >= MAX_QUEUED:
            queue.popleft()
            return False
        self._queued_count += 1
        return True

    async def drain(self, seconds: float) -> None:
        """Sends the queued messages for at most this time, and drops the rest."""
        if workers := [worker for _, worker in self._queues.values()]:
            await asyncio.wait(workers, timeout=seconds)
            for worker in workers:
                worker.cancel()
            await asyncio.wait(workers)

    async def _send_all(self, sender: str) -> None:
        queue, _ = self._queues[sender]
        try:
            while queue:
                async with self._slots:
                    self._queued_count -= 1
                    await self._send(queue.popleft())
        finally:
            self._queued_count -= len(queue)
            del self._queues[sender]
