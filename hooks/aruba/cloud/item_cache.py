"""Reads single resources by ID, with a GET or from a shared listing, whichever needs fewer requests (protocol §8)."""

import asyncio
from collections.abc import MutableMapping
from datetime import timedelta
from typing import NamedTuple

from cachetools import TTLCache

from hooks.aruba.cloud import listing_cache, paths
from hooks.aruba.cloud.listing_cache import ListingCache
from hooks.aruba.cloud.monotonic import monotonic_now
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.cloud.session import CloudSession
from hooks.aruba.cloud.shapes import DEFAULT_PARSER, BodyParser
from hooks.aruba.cloud.tasks import DetachedTasks, wait_for
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import AFFECT_ALL_REQUESTS, Cause, Failure
from hooks.aruba.model.live import Live, last_segment
from hooks.common.clock import Clock
from hooks.common.deadline import own_deadline, time_left

CACHE_SIZE = 2_000
CACHE_TTL = listing_cache.CACHE_TTL + listing_cache.READ_TIMEOUT
"""Seconds. A GET outlasts each listing that started before it, because such a listing may show an older state."""
READ_TIMEOUT = 20.0
"""Time limit in seconds of a GET that several callers share."""


class ItemRead(NamedTuple):
    """The result of reading one resource; `live` is None if it was not found. `started` is in monotonic time."""

    live: Live | None
    started: timedelta
    name_conflicts: tuple[Live, ...] | None = None
    """Other resources with the same name in the collection; None if the read was not a listing."""


class _SharedGet(NamedTuple):
    """A GET that is running or was successful."""

    task: asyncio.Task[ItemRead | Failure]
    started: timedelta


class ItemCache:
    """Reads single resources with one credential, and caches the results."""

    def __init__(
        self,
        session: CloudSession,
        listings: ListingCache,
        tasks: DetachedTasks,
        clock: Clock,
        shapes: BodyParser = DEFAULT_PARSER,
    ) -> None:
        self._parser = shapes
        self._session = session
        self._listings = listings
        self._tasks = tasks
        self._clock = clock
        self._gets: MutableMapping[str, _SharedGet] = TTLCache(CACHE_SIZE, CACHE_TTL, clock.monotonic)

    async def find(self, path: str, resource_id: str, since: timedelta) -> ItemRead | Failure:
        """Looks for a resource in any read that started at or after `since`. A miss does not prove absence."""
        url = paths.item_path(path, resource_id)
        cached, listed = self._cached_read(url, since), self._listings.cached(path, since)
        if cached is not None and (listed is None or listed.started <= cached.started):
            return cached  # the newer of the two: the older one may not show the operator's last change
        if listed is None and not self._prefers_listing(path, resource_id, since):
            return await self.get(path, resource_id, since)
        read = listed or await self._listings.get(path, since, proof=False)
        if isinstance(read, Failure):
            return await self._fall_back_to_get(read, path, resource_id, since)
        live = _unless_deleted(read.find(resource_id))
        if live is None:
            return ItemRead(None, read.started)
        namesakes = tuple(row for row in read.by_name[live.name] if row is not live and row.id != live.id)
        return ItemRead(live, read.started, namesakes)

    async def _fall_back_to_get(
        self, failure: Failure, path: str, resource_id: str, since: timedelta
    ) -> ItemRead | Failure:
        """Reads the resource itself if its collection cannot be listed, unless the failure concerns every request."""
        if failure.cause in AFFECT_ALL_REQUESTS:
            return failure
        read = await self.get(path, resource_id, since)
        return failure if isinstance(read, Failure) else read

    def _cached_read(self, url: str, since: timedelta) -> ItemRead | None:
        get = self._gets.get(url)
        found = get.task.result() if get is not None and get.started >= since and get.task.done() else None
        return found if isinstance(found, ItemRead) else None

    def _prefers_listing(self, path: str, resource_id: str, since: timedelta) -> bool:
        """Prefers a listing once as many resources were requested as the listing has pages."""
        if self._listings.is_running(path, since):
            return True
        last = self._listings.last_listing(path)
        if last is None:
            return True
        last.requested.add(resource_id.lower())
        return last.read.pages <= len(last.requested)

    async def get(self, path: str, resource_id: str, since: timedelta) -> ItemRead | Failure:
        """Reads a resource by its own URL. Callers share a GET that is running or recent enough."""
        url = paths.item_path(path, resource_id)
        get = self._gets.get(url)
        if get is not None and get.started < since:
            get = None
        if get is None or not get.task.done():
            failure = self._session.admit_read(url, joins=get is not None)
            if failure is not None:
                return failure
        get = get or self._start_get(url)
        remaining = time_left(self._clock)
        text = f"the Aruba API did not answer GET {url} within {remaining:.0f} s"
        return await wait_for(get.task, remaining) or Failure(Cause.TECHNICAL, text, sent=False)

    def _start_get(self, url: str) -> _SharedGet:
        get = self._gets[url] = _SharedGet(self._tasks.start(self._fetch(url)), monotonic_now(self._clock))
        get.task.add_done_callback(lambda _: self._forget_failure(url, get))
        return get

    def _forget_failure(self, url: str, get: _SharedGet) -> None:
        failed = get.task.cancelled() or get.task.exception() or isinstance(get.task.result(), Failure)
        if failed and self._gets.get(url) is get:
            del self._gets[url]

    async def _fetch(self, url: str) -> ItemRead | Failure:
        started = monotonic_now(self._clock)
        with own_deadline(self._clock, READ_TIMEOUT):
            response = await self._session.read(url)
        if isinstance(response, Failure):
            return ItemRead(None, started) if response.cause is Cause.GONE else response
        body = read_json(response.body)
        path, _, item_id = url.rpartition("/")
        live = self._parser.parse(path, body) if isinstance(body, dict) else None
        has_other_id = live is not None and item_id != live.id
        is_namesake = live is not None and strip_id_suffix(item_id).lower() == live.name.lower() != item_id.lower()
        if has_other_id and is_namesake:
            return ItemRead(None, started)  # another resource has this name now
        if live is None or last_segment(url) not in (live.id.lower(), live.name.lower()):
            text = f"the response to GET {url} (HTTP {response.status}) does not contain this resource"
            if live is not None and not live.id:
                text += f": it lacks {self._parser.id_member(path)}"
            return Failure(Cause.TECHNICAL, text)
        self._session.record_seen(url)
        return ItemRead(_unless_deleted(live), started)


def _unless_deleted(live: Live | None) -> Live | None:
    """Returns None for a resource in state `Deleted`, which means the same as a 404 (api §7.2)."""
    return None if live is None or live.state.lower() == "deleted" else live
