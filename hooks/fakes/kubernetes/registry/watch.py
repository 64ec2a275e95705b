"""Watches: existing objects, changes and bookmarks as events.

Each watch has its own queue, so a slow client does not delay others.
"""

import asyncio
from collections.abc import AsyncGenerator, Mapping

from hooks.common.clock import Random
from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, key_of, with_metadata
from hooks.fakes.kubernetes.registry.errors import expired
from hooks.fakes.kubernetes.registry.listing import int_parameter, select, selector_of
from hooks.fakes.kubernetes.registry.store import Store, StoreEvent, WatchQueue

TIME_EPSILON = 1e-6
"""A remaining time in seconds that counts as zero, because rounding can leave it."""
BOOKMARK_INTERVAL = 60.0
"""Seconds between bookmarks, similar to the real API server."""
DEFAULT_TIMEOUT = 1800
"""Minimum seconds of a watch without `timeoutSeconds`; the maximum is twice as long."""
INITIAL_EVENTS_END = "k8s.io/initial-events-end"

Event = tuple[str, Object]


class Watch:
    """A watch. It subscribes to the store when it is created, so that it misses no change."""

    def __init__(
        self, store: Store, resource: Resource, namespace: str, name: str, query: Mapping[str, str], rng: Random
    ) -> None:
        version = int_parameter(query, "resourceVersion")
        self._store = store
        self._resource = resource
        self._namespace = namespace
        self._seconds = int_parameter(query, "timeoutSeconds") or DEFAULT_TIMEOUT * (1 + rng.random())
        self._matches = selector_of(resource, query, name)
        self._bookmarks = query.get("allowWatchBookmarks") in ("true", "1")
        self._mark_initial = query.get("sendInitialEvents") in ("true", "1")
        starts_with_objects = self._mark_initial or (
            version == 0 and query.get("sendInitialEvents") not in ("false", "0")
        )
        existing = select(store, resource, namespace, self._matches) if starts_with_objects else []
        self._initial_objects = sorted(existing, key=key_of)
        self._last_version = store.version if starts_with_objects or not version else version
        self._queue = store.subscribe(resource.table, self._last_version)

    async def events(self) -> AsyncGenerator[Event, None]:
        """Yields events until the timeout or the end of the store. Too old a version causes an ERROR event."""
        if self._queue is None:
            too_old = f"too old resource version: {self._last_version} ({self._store.version})"
            yield "ERROR", expired(too_old).status()
            return
        try:
            for obj in self._initial_objects:
                yield "ADDED", obj
            if self._mark_initial and self._bookmarks:
                yield self._bookmark({INITIAL_EVENTS_END: "true"})
            async for event in self._change_events(self._queue):
                yield event
        finally:
            self.close()

    def close(self) -> None:
        """Ends the subscription. Also needed if the client leaves before it reads the first event."""
        if self._queue is not None:
            self._store.unsubscribe(self._resource.table, self._queue)

    async def _change_events(self, queue: WatchQueue) -> AsyncGenerator[Event, None]:
        loop = asyncio.get_running_loop()
        deadline = loop.time() + self._seconds
        while (remaining := deadline - loop.time()) > TIME_EPSILON:
            try:
                async with asyncio.timeout(min(remaining, BOOKMARK_INTERVAL)):
                    change = await queue.get()
            except TimeoutError:
                if self._bookmarks:
                    yield self._bookmark()
                continue
            if change is None:
                return
            self._last_version = change.version
            event = self._to_event(change)
            if event is not None:
                yield event

    def _to_event(self, change: StoreEvent) -> Event | None:
        """Returns the event for this watch's selector. An object that no longer matches counts as deleted."""
        if self._namespace and key_of(change.new)[0] != self._namespace:
            return None
        new = self._resource.from_storage(change.new)
        old = self._resource.from_storage(change.old) if change.old else None
        matched_before = old is not None and self._matches(old)
        if change.verb == "DELETED":
            return ("DELETED", new) if matched_before else None
        if self._matches(new):
            return ("MODIFIED" if matched_before else "ADDED"), new
        if old is None or not matched_before:
            return None
        return "DELETED", with_metadata(old, resourceVersion=str(change.version))

    def _bookmark(self, annotations: Object | None = None) -> Event:
        """Returns a bookmark. If no change is pending, it has the latest version of the store."""
        drained = self._queue is None or self._queue.empty()
        version = self._store.version if drained else self._last_version
        bare = {"kind": self._resource.kind, "apiVersion": self._resource.api_version}
        return "BOOKMARK", with_metadata(bare, resourceVersion=str(version), annotations=annotations)
