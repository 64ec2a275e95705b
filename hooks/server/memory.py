"""Limits the memory that the bodies of running calls take together."""

from __future__ import annotations

import asyncio

MAX_GROWTH = 40
"""How many times its size JSON can take as Python objects, if it consists of empty lists and mappings."""
_NOT_DELIMITERS = bytes(set(range(256)) - set(b",{["))


def estimate_memory(text: bytes) -> int:
    """Estimates the bytes that this JSON takes as Python objects."""
    text_bytes = len(text) if text.isascii() else 4 * len(text)
    delimiters = text.translate(None, _NOT_DELIMITERS)
    return min(MAX_GROWTH * len(text), text_bytes + 200 * len(delimiters) - 100 * delimiters.count(b","))


class MemoryBudget:
    """Hands out bytes in the order of the requests, so that smaller ones cannot starve a large one."""

    def __init__(self, size: int) -> None:
        self._size = self._free = size
        self._waiters = 0
        self._queue_lock = asyncio.Lock()
        self._released = asyncio.Event()

    async def reserve(self, size: int, seconds: float | None = None) -> Reservation | None:
        """Waits until `size` bytes are free, or all of them if there are fewer. Returns None after `seconds`."""
        size = min(size, self._size)
        if self._waiters or self._free < size:
            self._waiters += 1
            try:
                async with asyncio.timeout(seconds), self._queue_lock:
                    while self._free < size:
                        self._released.clear()
                        await self._released.wait()
            except TimeoutError:
                return None
            finally:
                self._waiters -= 1
        self._free -= size
        return Reservation(self, size)

    def release(self, size: int) -> None:
        self._free += size
        self._released.set()


class Reservation:
    """The bytes reserved for one call. It never grows, because two calls that both wait for more would deadlock."""

    def __init__(self, budget: MemoryBudget, size: int) -> None:
        self._budget = budget
        self._size = size

    def shrink(self, size: int) -> None:
        if size < self._size:
            self._budget.release(self._size - size)
            self._size = size
