"""Unpacks each archive once, within the fair share of a Namespace, and keeps its files in memory."""

import asyncio
from contextlib import AsyncExitStack
from hashlib import sha256
from itertools import islice
from typing import NamedTuple

from cachetools import TTLCache

from hooks.common.clock import Clock
from hooks.component import archive
from hooks.component.archive import MAX_UNPACKED_BYTES, MIB, Budget, Files
from hooks.component.fair_share import FairShareLimiter

IDLE_TTL = 15 * 60.0
"""Seconds after which unused files are dropped. Metacontroller calls for each Component more often."""
REFUSAL_TTL = 15 * 60.0
"""Seconds for which a refused archive is not tried again."""
UNPACK_TIMEOUT = 20.0
SLOTS = 2
"""Archives that are unpacked at the same time. A Namespace has at most one."""
MAX_SHARED_BYTES = 32 * MIB
"""Only one archive at a time may grow beyond this size, because it can need all the memory that an archive may have."""
STEPS_PER_YIELD = 25
"""Steps of unpacking, about a millisecond in all, after which other tasks run."""
MAX_INLINE_HASH_BYTES = 4 * MIB


class ContentKey(NamedTuple):
    """Identifies the result of unpacking. Only a caller that has had the archive itself gets its key."""

    digest: bytes
    limit: int


class Unpacked(NamedTuple):
    key: ContentKey
    files: Files
    """All callers share them, so nobody may change them."""


class Unpacker:
    """Holds at most `size` bytes, by default enough for the largest archive, and drops the least recently used."""

    def __init__(self, clock: Clock, size: int = MAX_UNPACKED_BYTES) -> None:
        self._files: TTLCache[ContentKey, tuple[Files, int]] = TTLCache(
            size, IDLE_TTL, clock.monotonic, getsizeof=lambda entry: entry[1]
        )
        self._faults: TTLCache[ContentKey, str] = TTLCache(1000, REFUSAL_TTL, clock.monotonic)
        self._running: dict[ContentKey, asyncio.Task[Unpacked | str]] = {}
        self._slots = FairShareLimiter(SLOTS)
        self._large_slot = FairShareLimiter(1)

    async def unpack(self, data: bytes, namespace: str, limit: int = MAX_UNPACKED_BYTES) -> Unpacked | str:
        """Returns the files, or what is wrong with the archive. If this call is cancelled, the work continues."""
        checksum = await asyncio.to_thread(sha256, data) if len(data) > MAX_INLINE_HASH_BYTES else sha256(data)
        key = ContentKey(checksum.digest(), limit)
        if (files := self.get_cached(key)) is not None:
            return Unpacked(key, files)
        if fault := self._faults.get(key):
            return fault
        if key not in self._running:
            self._running[key] = asyncio.create_task(self._load(key, data, namespace))
        return await asyncio.shield(self._running[key])

    def get_cached(self, key: ContentKey) -> Files | None:
        entry = self._files.get(key)
        if entry is None:
            return None
        self._files[key] = entry  # restarts its TTL
        return entry[0]

    async def aclose(self) -> None:
        for task in self._running.values():
            task.cancel()
        await asyncio.gather(*self._running.values(), return_exceptions=True)

    async def _load(self, key: ContentKey, data: bytes, namespace: str) -> Unpacked | str:
        try:
            result = await self._run_steps(data, Budget(key.limit), namespace)
        except TimeoutError:
            result = f"the archive takes more than {UNPACK_TIMEOUT:.0f} s to unpack: leave files out"
        finally:
            del self._running[key]
        if isinstance(result, str):
            self._faults[key] = result
            return result
        if (size := _estimate_size(result)) <= self._files.maxsize:
            self._files[key] = result, size
        return Unpacked(key, result)

    async def _run_steps(self, data: bytes, budget: Budget, namespace: str) -> Files | str:
        steps, is_large = archive.unpack_in_steps(data, budget), False
        async with self._slots.acquire(namespace), AsyncExitStack() as held, asyncio.timeout(UNPACK_TIMEOUT) as timeout:
            while True:
                for result in islice(steps, STEPS_PER_YIELD):
                    if result is not None:
                        return result
                if budget.size > MAX_SHARED_BYTES and not is_large:
                    timeout.reschedule(None)  # waiting for another archive is no fault of this archive
                    await held.enter_async_context(self._large_slot.acquire(namespace))
                    timeout.reschedule(asyncio.get_running_loop().time() + UNPACK_TIMEOUT)
                    is_large = True
                await asyncio.sleep(0)


def _estimate_size(files: Files) -> int:
    """Returns the bytes in memory, with an estimate for Python's own."""
    return 512 + sum(len(path) + len(content) + 128 for path, content in files.items())
