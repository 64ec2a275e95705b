"""Lets passes that ask at about the same time share one request.

A caller joins only a request that has not been sent yet. Its result is thus as recent as that of its own request.
"""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Sequence
from typing import Generic, TypeVar
from weakref import WeakValueDictionary

from hooks.common.clock import Clock, wait_for_task
from hooks.common.deadline import Deadline, current_deadline, time_left, until
from hooks.common.kube_types.results import KubeFailure, RequestFailed

BATCH_WINDOW = 0.03
"""Seconds that a request waits for more callers. One event wakes a whole family of objects within this time."""
MAX_EXTRA_WAIT = 0.25
"""The most seconds that a request also waits while the same one is running. A slow API server thus gets fewer."""

Result = TypeVar("Result")
Read = Callable[[Sequence[str]], Awaitable[Result]]
"""Called with the distinct queries of all callers. It has the latest of their deadlines."""


class ReadCoalescer(Generic[Result]):
    """Combines the reads that have the same key. Callers share the result, and must not change it."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._waiting: dict[Hashable, tuple[asyncio.Task[Result | KubeFailure], list[tuple[str, Deadline]]]] = {}
        self._running: WeakValueDictionary[Hashable, asyncio.Task[Result | KubeFailure]] = WeakValueDictionary()

    async def join(self, key: Hashable, read: Read[Result], query: str = "") -> Result:
        """Returns the result of the next request with this key."""
        remaining = time_left(self._clock)
        if remaining <= BATCH_WINDOW + MAX_EXTRA_WAIT:
            return await read([query])
        if key not in self._waiting:
            self._waiting[key] = asyncio.get_running_loop().create_task(self._send(key, read)), []
        task, callers = self._waiting[key]
        callers.append((query, current_deadline()))
        if not await wait_for_task(task, remaining):
            raise RequestFailed(KubeFailure(f"the Kubernetes API did not answer within {remaining:.0f} s"))
        result = task.result()
        if isinstance(result, KubeFailure):
            raise RequestFailed(result)
        return result

    async def _send(self, key: Hashable, read: Read[Result]) -> Result | KubeFailure:
        """Keeps a failure for the callers, of whom none may still be waiting."""
        try:
            await self._clock.sleep(BATCH_WINDOW)
            if earlier := self._running.get(key):
                await wait_for_task(earlier, MAX_EXTRA_WAIT)
        finally:
            self._running[key], callers = self._waiting.pop(key)
        queries = list(dict.fromkeys(query for query, _ in callers))
        try:
            with until(Deadline(max(deadline.at for _, deadline in callers))):
                return await read(queries)
        except RequestFailed as error:
            return error.failure
