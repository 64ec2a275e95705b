"""Caches of watched resources, like Metacontroller's informers. All controllers share them (mc §3.1, §4.4).

A cache is always slightly stale. Tests use `Delivery` to delay it further.
"""

import asyncio
import json
import logging
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing
from typing import Protocol, TypeAlias

from hooks.common.clock import Clock
from hooks.common.http import HTTPError, Response
from hooks.fakes.metacontroller.api import KubeApi, Object, Resource, key_of
from hooks.fakes.metacontroller.errors import ApiError

log = logging.getLogger(__name__)

INITIAL_BACKOFF = 0.8
MAX_BACKOFF = 30.0
MIN_WATCH_SECONDS = 1.0
BACKOFF_RESET_AFTER = 120.0
"""After a watch of this many seconds, the backoff starts again at `INITIAL_BACKOFF`, as in client-go."""

Handler: TypeAlias = Callable[[Object | None, Object | None], Awaitable[None]]
"""Receives the old and the new object. The old one is None after a create; the new one is None after a deletion."""


class Delivery(Protocol):
    async def deliver(self, resource: Resource, event: Object) -> None:
        """Returns when the event may enter the cache. Later events wait too."""


class Informer:
    """The cache of one resource. `synced` is set after the first list."""

    def __init__(self, resource: Resource, api: KubeApi, delivery: Delivery | None, clock: Clock) -> None:
        self.resource = resource
        self.synced = asyncio.Event()
        self._api = api
        self._delivery = delivery
        self._clock = clock
        self._by_namespace: dict[str, dict[str, Object]] = {}
        self._handlers: list[Handler] = []
        self._changes: asyncio.Queue[tuple[Object | None, Object | None]] = asyncio.Queue()
        self._version = ""

    def get(self, key: str) -> Object | None:
        namespace, _, name = key.rpartition("/")
        return self._by_namespace.get(namespace, {}).get(name)

    def objects(self, namespace: str = "") -> list[Object]:
        """Returns all objects, or those of one Namespace."""
        if namespace and self.resource.namespaced:
            return list(self._by_namespace.get(namespace, {}).values())
        return [item for by_name in self._by_namespace.values() for item in by_name.values()]

    def subscribe(self, handler: Handler) -> None:
        """Calls `handler` for every later change, one at a time."""
        self._handlers.append(handler)

    async def run(self) -> None:
        async with asyncio.TaskGroup() as group:
            group.create_task(self._notify())
            group.create_task(self._list_and_watch())

    async def _notify(self) -> None:
        while True:
            old, new = await self._changes.get()
            for handler in self._handlers:
                await handler(old, new)

    async def _list_and_watch(self) -> None:
        """Lists and watches in a loop. Waits after a failure or an expired version, to protect the server."""
        backoff = INITIAL_BACKOFF
        while True:
            start = self._clock.monotonic()
            try:
                if not self._version:
                    self._replace(await self._api.list(self.resource))
                await self._watch()
            except (ApiError, HTTPError, json.JSONDecodeError) as error:
                log.warning("watch of %s failed, trying again: %s", self.resource.plural, error)
            else:
                if self._version:
                    backoff = INITIAL_BACKOFF
                    continue
            if self._clock.monotonic() - start >= BACKOFF_RESET_AFTER:
                backoff = INITIAL_BACKOFF
            await self._clock.sleep(backoff)
            backoff = min(backoff * 2, MAX_BACKOFF)

    def _replace(self, listing: Object) -> None:
        kind = {"apiVersion": self.resource.api_version, "kind": self.resource.kind}
        listed = {key_of(item): kind | item for item in listing["items"]}
        for deleted in [item for item in self.objects() if key_of(item) not in listed]:
            self._apply("DELETED", deleted)
        for item in listed.values():
            self._apply("MODIFIED", item)
        self._version = listing["metadata"]["resourceVersion"]
        self.synced.set()

    async def _watch(self) -> None:
        """Watches until the stream ends, and updates `_version`. Empties it if a new list is needed."""
        started = self._clock.monotonic()
        event_count = 0
        async with self._api.watch(self.resource, self._version) as response:
            if not response.is_success:
                await response.aread()
                self._on_watch_error(response.status_code, response.text)
                return
            async with aclosing(_iter_lines(response)) as lines:
                async for line in lines:
                    await self._receive(json.loads(line))
                    if not self._version:
                        return
                    event_count += 1
        if not event_count and self._clock.monotonic() - started < MIN_WATCH_SECONDS:
            raise ApiError(503, "the watch ended immediately")

    async def _receive(self, event: Object) -> None:
        item = event["object"]
        if event["type"] == "ERROR":
            self._on_watch_error(item.get("code", 500), item.get("message", ""))
            return
        if event["type"] != "BOOKMARK":
            if self._delivery is not None:
                await self._delivery.deliver(self.resource, event)
            self._apply(event["type"], item)
        self._version = item["metadata"]["resourceVersion"]

    def _on_watch_error(self, code: int, message: str) -> None:
        """Handles an error of the watch. 410 means that the version has expired, so a new list is needed."""
        if code == 410:
            self._version = ""
            return
        raise ApiError(code, message)

    def _apply(self, event: str, item: Object) -> None:
        namespace, _, name = key_of(item).rpartition("/")
        by_name = self._by_namespace.setdefault(namespace, {})
        old = by_name.get(name)
        if event == "DELETED":
            by_name.pop(name, None)
            self._changes.put_nowait((item, None))
        else:
            by_name[name] = item
            self._changes.put_nowait((old, item))


async def _iter_lines(response: Response) -> AsyncGenerator[bytes, None]:
    """Yields one event per line. `aiter_lines` would also split at characters such as U+2028 inside an object."""
    rest = b""
    async for chunk in response.aiter_bytes():
        *lines, rest = (rest + chunk).split(b"\n")
        for line in lines:
            yield line


class InformerFactory:
    """Starts one cache per resource on first use, and keeps it running."""

    def __init__(self, api: KubeApi, delivery: Delivery | None, clock: Clock, group: asyncio.TaskGroup) -> None:
        self._api = api
        self._delivery = delivery
        self._clock = clock
        self._group = group
        self._running: dict[tuple[str, str], Informer] = {}

    async def get(self, api_version: str, plural: str) -> Informer:
        """Returns the cache of a resource. Raises `ApiError` if the server does not serve it."""
        key = (api_version, plural)
        if key not in self._running:
            resource = await self._api.discover(api_version, plural)
            if key not in self._running:  # another pass may have started it in the meantime
                informer = self._running[key] = Informer(resource, self._api, self._delivery, self._clock)
                self._group.create_task(informer.run())
        return self._running[key]
