"""Caches one collection of the Kubernetes API, with a list and a watch."""

import json
from collections.abc import Callable
from typing import Generic, TypeVar

from hooks.cli.connection.cluster import PAGE_SIZE
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError, Response
from hooks.common.http.errors import describe_connection_error
from hooks.common.kube_types.objects import Raw
from hooks.kube.responses import to_failure

WATCH_TIMEOUT = 300
"""Seconds after which the server ends a watch. A watch that is silent for much longer has lost its connection."""
RETRY_DELAY = 2.0
REFUSED_RETRY_DELAY = 30.0
"""Seconds between attempts for a kind that is not installed or not allowed."""


T = TypeVar("T")


class Informer(Generic[T]):
    """Holds the result of `transform` for each object in `items`, by UID.

    After an error the items are kept, and `problem` says why they may be stale.
    """

    def __init__(
        self,
        kube: AsyncClient,
        path: str,
        transform: Callable[[Raw], T],
        on_change: Callable[[], object],
        selector: str = "",
    ) -> None:
        self._kube = kube
        self._path = path
        self._transform = transform
        self._on_change = on_change
        self._query = {"fieldSelector": selector} if selector else {}
        self._resource_version = ""
        """Where the next watch starts. Empty if a list must come first."""
        self.items: dict[str, T] = {}
        self.problem = ""
        self.status: int | None = None
        """The HTTP status of the last response, 0 if there was no response, and None during the first list."""

    async def run(self, clock: Clock) -> None:
        """Lists and watches until it is cancelled."""
        while True:
            try:
                if self._resource_version or await self._list():
                    await self._watch()
            except (HTTPError, OSError, ValueError, KeyError) as error:
                self.status, self._resource_version = 0, ""
                self.problem = f"the request to the Kubernetes API failed: {describe_connection_error(error)}"
            await clock.sleep(REFUSED_RETRY_DELAY if self.status in (403, 404) else RETRY_DELAY)

    async def _list(self) -> bool:
        found: dict[str, T] = {}
        query = self._query | {"limit": PAGE_SIZE}
        while (response := await self._kube.get(self._path, params=query, timeout=30)).status_code == 200:
            page = response.json()
            found |= {item["metadata"]["uid"]: self._transform(item) for item in page["items"] or ()}
            if not page["metadata"].get("continue"):
                self._resource_version = page["metadata"]["resourceVersion"]
                self._replace_items(found)
                break
            query["continue"] = page["metadata"]["continue"]
        return await self._check_response(response)

    async def _watch(self) -> None:
        query = self._query | {"watch": "true", "resourceVersion": self._resource_version}
        query["timeoutSeconds"] = str(WATCH_TIMEOUT)
        query["allowWatchBookmarks"] = "true"
        async with self._kube.stream("GET", self._path, params=query, timeout=WATCH_TIMEOUT + 30) as watch:
            if await self._check_response(watch):
                rest = b""
                async for chunk in watch.aiter_bytes():  # `aiter_lines` also splits at characters inside messages
                    *lines, rest = (rest + chunk).split(b"\n")
                    for line in lines:
                        self._apply_event(json.loads(line))

    def _apply_event(self, event: Raw) -> None:
        """Applies a watch event. After an ERROR event, the server ends the watch."""
        item = event["object"]
        self._resource_version = "" if event["type"] == "ERROR" else item["metadata"]["resourceVersion"]
        if event["type"] == "DELETED":
            self.items.pop(item["metadata"]["uid"], None)
            self._on_change()
        elif event["type"] in ("ADDED", "MODIFIED"):
            self.items[item["metadata"]["uid"]] = self._transform(item)
            self._on_change()

    def _replace_items(self, items: dict[str, T]) -> None:
        if items or self.items:
            self.items = items
            self._on_change()

    async def _check_response(self, response: Response) -> bool:
        self.status, self.problem = response.status_code, ""
        if self.status != 200:
            self._resource_version = ""
        if self.status == 404:
            self._replace_items({})
        elif self.status != 200:
            await response.aread()
            self.problem = to_failure(response).text
        return self.status == 200
