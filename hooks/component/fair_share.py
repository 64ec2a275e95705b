"""Shares a limited number of slots, such as render workers, fairly among Namespaces."""

import asyncio
import math
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field


class NamespaceBusyError(Exception):
    """Slow work of the same Namespace occupies all slots that the Namespace may have."""


@dataclass(eq=False)
class Slot:
    namespace: str
    limit: int
    """How many slots its Namespace may have, including this slot."""
    granted: asyncio.Event = field(default_factory=asyncio.Event)
    started: float = 0.0
    ordinal: int = 0
    """How many slots its Namespace had when this slot was granted, including this slot."""

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Excludes the time in this context from the time after which the work counts as slow."""
        now = asyncio.get_running_loop().time
        worked, self.started = now() - self.started, math.inf
        try:
            yield
        finally:
            self.started = now() - worked


class FairShareLimiter:
    """Grants a free slot to the Namespace with the fewest slots, and among those to the one that has waited longest."""

    def __init__(self, slots: int) -> None:
        self._capacity = slots
        self._running: list[Slot] = []
        self._waiting: dict[str, list[Slot]] = {}

    @property
    def has_waiters(self) -> bool:
        return any(self._waiting.values())

    @asynccontextmanager
    async def acquire(self, namespace: str, limit: int = 1, slow_after: float | None = None) -> AsyncIterator[Slot]:
        """Waits for a slot. Raises `NamespaceBusyError` if all work of the Namespace is older than `slow_after`."""
        slot = Slot(namespace, limit)
        self._waiting.setdefault(namespace, []).append(slot)
        try:
            self._grant()
            await self._wait(slot, slow_after)
            yield slot
        finally:
            (self._running if slot.granted.is_set() else self._waiting[namespace]).remove(slot)
            if namespace in self._waiting and (queue := self._waiting.pop(namespace)):
                self._waiting[namespace] = queue  # moves the Namespace to the end of the queue
            self._grant()

    async def _wait(self, slot: Slot, slow_after: float | None) -> None:
        now = asyncio.get_running_loop().time
        while not slot.granted.is_set():
            running = self._slots_of(slot.namespace)
            if slow_after is not None and running and all(now() >= other.started + slow_after for other in running):
                raise NamespaceBusyError
            try:
                async with asyncio.timeout(slow_after):
                    await slot.granted.wait()
            except TimeoutError:
                continue

    def _grant(self) -> None:
        while len(self._running) < self._capacity:
            counts = {namespace: len(self._slots_of(namespace)) for namespace in self._waiting}
            queued = (item for queue in self._waiting.values() for item in queue)
            eligible = (item for item in queued if counts[item.namespace] < item.limit)
            slot = min(eligible, key=lambda other: counts[other.namespace], default=None)
            if slot is None:
                return
            self._waiting[slot.namespace].remove(slot)
            self._running.append(slot)
            slot.started, slot.ordinal = asyncio.get_running_loop().time(), counts[slot.namespace] + 1
            slot.granted.set()

    def _slots_of(self, namespace: str) -> list[Slot]:
        return [other for other in self._running if other.namespace == namespace]
