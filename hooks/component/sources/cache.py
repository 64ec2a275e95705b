"""Keeps the files of archives in memory, so that each version is downloaded once."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from cachetools import TTLCache

from hooks.clock import Clock
from hooks.component.archive import UNPACKED, Files
from hooks.component.model.faults import Cause, Fault, missing
from hooks.component.sources.download import Address, Downloaded
from hooks.component.sources.web import Throttled
from hooks.meta.deadline import Deadline

UNUSED = 15 * 60.0
"""Seconds after which unused files are dropped. Metacontroller calls for each Component more often."""
REFUSED = 15 * 60.0
"""Seconds for which a refused archive is not downloaded again."""
WAIT = 5.0
"""Seconds for which a pass waits. The download continues, and a later pass finds the result."""
RUNNING = "the download is still running: waiting for its end"


class Cache:
    """Holds at most `size` bytes, by default enough for the largest archive, and drops the least recently used."""

    def __init__(
        self, download: Callable[[Address, str], Awaitable[Downloaded]], clock: Clock, size: int = UNPACKED
    ) -> None:
        self._download = download
        self._clock = clock
        self._files: TTLCache[Address, tuple[Files, int]] = TTLCache(
            size, UNUSED, clock.monotonic, getsizeof=lambda entry: entry[1]
        )
        self._faults: TTLCache[Address, Fault | Throttled] = TTLCache(1000, REFUSED, clock.monotonic)
        self._running: dict[Address, asyncio.Task[Downloaded]] = {}

    async def files(self, address: Address, deadline: Deadline, namespace: str = "") -> Downloaded:
        """Returns the files of an archive. All callers share them, so nobody may change them."""
        if (files := self.cached(address)) is not None:
            return files
        result = self._faults.get(address) or await self._wait(address, deadline, namespace)
        if isinstance(result, Throttled) or (isinstance(result, Fault) and result.reason is not Cause.REFUSED):
            self._faults.pop(address, None)  # a pass has heard of it, and the next one tries again
        return result

    def cached(self, address: Address) -> Files | None:
        """Returns the files of an archive if they need no download."""
        entry = self._files.get(address)
        if entry is None:
            return None
        self._files[address] = entry  # starts its time again
        return entry[0]

    async def aclose(self) -> None:
        for task in self._running.values():
            task.cancel()
        await asyncio.gather(*self._running.values(), return_exceptions=True)

    async def _wait(self, address: Address, deadline: Deadline, namespace: str) -> Downloaded:
        if address not in self._running:
            self._running[address] = asyncio.create_task(self._load(address, namespace))
        task = self._running[address]
        await asyncio.wait([task], timeout=min(WAIT, deadline.remaining(self._clock.monotonic())))
        return task.result() if task.done() else missing(RUNNING)

    async def _load(self, address: Address, namespace: str) -> Downloaded:
        try:
            result = await self._download(address, namespace)
        finally:
            del self._running[address]
        if not isinstance(result, dict):
            self._faults[address] = result
        elif (size := _size(result)) <= self._files.maxsize:
            self._files[address] = result, size
        return result


def _size(files: Files) -> int:
    """Returns the bytes in memory, with an estimate for Python's own."""
    return 512 + sum(len(path) + len(content) + 128 for path, content in files.items())
