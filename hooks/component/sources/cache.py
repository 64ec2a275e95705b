"""Remembers which archive each address has served, so that each version is downloaded once."""

import asyncio

from cachetools import TTLCache

from hooks.common.clock import Clock
from hooks.common.deadline import time_left
from hooks.common.http import AsyncClient
from hooks.component.archive import Files
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.sources.download import ArchiveAddress, Downloader
from hooks.component.sources.unpacker import IDLE_TTL, REFUSAL_TTL, ContentKey, Unpacked, Unpacker
from hooks.component.sources.untrusted_http import Throttled

DOWNLOAD_WAIT = 5.0
"""Seconds for which a pass waits. The download continues, and a later pass finds the result."""
STILL_DOWNLOADING = Fault(FaultCause.DOWNLOADING, "waiting for the download to finish")
MAX_ADDRESSES = 50_000

ArchiveResult = Files | Fault | Throttled


class ArchiveCache:
    """The files are in the `Unpacker`. An archive that it has dropped is downloaded again."""

    def __init__(self, client: AsyncClient, unpacker: Unpacker, clock: Clock) -> None:
        self._downloader = Downloader(client, unpacker)
        self._unpacker = unpacker
        self._clock = clock
        self._keys: TTLCache[ArchiveAddress, ContentKey] = TTLCache(MAX_ADDRESSES, IDLE_TTL, clock.monotonic)
        self._faults: TTLCache[ArchiveAddress, Fault | Throttled] = TTLCache(1000, REFUSAL_TTL, clock.monotonic)
        self._running: dict[ArchiveAddress, asyncio.Task[ArchiveResult]] = {}

    async def get(self, address: ArchiveAddress, namespace: str = "") -> ArchiveResult:
        """Returns the files of an archive. All callers share them, so nobody may change them."""
        if (files := self.get_cached(address)) is not None:
            return files
        result = self._faults.get(address) or await self._await_download(address, namespace)
        if isinstance(result, Throttled) or (isinstance(result, Fault) and result.cause is not FaultCause.REFUSED):
            self._faults.pop(address, None)  # this pass reports it, and the next pass tries again
        return result

    def get_cached(self, address: ArchiveAddress) -> Files | None:
        """Returns the files of an archive if they need no download."""
        key = self._keys.get(address)
        if key is None:
            return None
        self._keys[address] = key  # restarts its TTL
        return self._unpacker.get_cached(key)

    async def aclose(self) -> None:
        for task in self._running.values():
            task.cancel()
        await asyncio.gather(*self._running.values(), return_exceptions=True)

    async def _await_download(self, address: ArchiveAddress, namespace: str) -> ArchiveResult:
        if address not in self._running:
            self._running[address] = asyncio.create_task(self._load(address, namespace))
        task = self._running[address]
        await asyncio.wait([task], timeout=min(DOWNLOAD_WAIT, time_left(self._clock)))
        return task.result() if task.done() else STILL_DOWNLOADING

    async def _load(self, address: ArchiveAddress, namespace: str) -> ArchiveResult:
        try:
            result = await self._downloader.download(address, namespace)
        finally:
            del self._running[address]
        if isinstance(result, Unpacked):
            self._keys[address] = result.key
            return result.files
        self._faults[address] = result
        return result
