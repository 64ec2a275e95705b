"""Caches the listings of one credential, so that many objects need few requests (protocol §8).

The caller decides how recent a listing must be.
"""

import asyncio
from collections.abc import MutableMapping
from datetime import timedelta
from typing import NamedTuple

from cachetools import TTLCache

from hooks.aruba.cloud.monotonic import monotonic_now
from hooks.aruba.cloud.paging import CollectionRead, Pager
from hooks.aruba.cloud.session import CloudSession
from hooks.aruba.cloud.tasks import DetachedTasks, wait_for
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.clock import Clock
from hooks.common.deadline import own_deadline, time_left

MAX_CACHED_ROWS = 50_000
"""Limit for the rows of all listings of one credential together."""
CACHE_TTL = 900.0
READ_TIMEOUT = 60.0
"""Time limit in seconds for reading a collection. Each caller waits only until its own deadline."""


class _RunningRead(NamedTuple):
    task: asyncio.Task[CollectionRead | Failure]
    started: timedelta
    proof: bool


class CachedListing(NamedTuple):
    """The last read of a collection, and the IDs that were requested one by one since then."""

    read: CollectionRead
    requested: set[str]


class ListingCache:
    """Caches the listings of one credential. Concurrent callers share one read."""

    def __init__(self, session: CloudSession, pager: Pager, tasks: DetachedTasks, clock: Clock) -> None:
        self._session = session
        self._pager = pager
        self._tasks = tasks
        self._clock = clock
        self._cache: MutableMapping[str, CachedListing] = TTLCache(MAX_CACHED_ROWS, CACHE_TTL, clock.monotonic, _weight)
        self._running: dict[str, _RunningRead] = {}

    def last_listing(self, path: str) -> CachedListing | None:
        """Returns the last read, however old."""
        return self._cache.get(path)

    def cached(self, path: str, since: timedelta, *, proof: bool = False) -> CollectionRead | None:
        """Returns the last read if it started at or after `since` and, with `proof`, proves absence."""
        last = self.last_listing(path)
        if last is None or last.read.started < since or (proof and not last.read.proves_absence):
            return None
        return last.read

    def is_running(self, path: str, since: timedelta, *, proof: bool = False) -> bool:
        """Whether a suitable read is running."""
        running = self._running.get(path)
        return running is not None and running.started >= since and (running.proof or not proof)

    async def get(self, path: str, since: timedelta, *, proof: bool) -> CollectionRead | Failure:
        """Returns a read that started at or after `since`, and starts one if none is cached or running."""
        found = self.cached(path, since, proof=proof)
        if found is not None:
            return found
        joins = self.is_running(path, since, proof=proof)
        failure = self._session.admit_read(path, joins=joins)
        if failure is not None:
            return failure
        if not joins:
            self._start_read(path, proof)
        remaining = time_left(self._clock)
        text = f"the Aruba API did not list {path} within {remaining:.0f} s"
        return await wait_for(self._running[path].task, remaining) or Failure(Cause.TECHNICAL, text, sent=False)

    def _start_read(self, path: str, proof: bool) -> None:
        running = _RunningRead(self._tasks.start(self._fetch(path, proof)), monotonic_now(self._clock), proof)
        self._running[path] = running
        running.task.add_done_callback(lambda _: self._forget_running(path, running))

    async def _fetch(self, path: str, proof: bool) -> CollectionRead | Failure:
        with own_deadline(self._clock, READ_TIMEOUT):
            read = await self._pager.read(path, proof=proof)
        if isinstance(read, CollectionRead):
            self._store(path, read)
        return read

    def _store(self, path: str, read: CollectionRead) -> None:
        """Replaces an older read. A read that is larger than the cache is not stored."""
        last = self.last_listing(path)
        entry = CachedListing(read, set())
        if _weight(entry) <= MAX_CACHED_ROWS and (last is None or last.read.started <= read.started):
            self._cache[path] = entry

    def _forget_running(self, path: str, running: _RunningRead) -> None:
        if self._running.get(path) is running:
            del self._running[path]


def _weight(cached: CachedListing) -> int:
    return len(cached.read.by_id) + 1
