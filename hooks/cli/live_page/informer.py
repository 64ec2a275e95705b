"""Caches one collection of the Kubernetes API, with a list and a watch."""

import json
from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Generic, TypeVar

from hooks.cli.live_page.heartbeat import describe_failed_request
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError, Response
from hooks.common.kube_types.objects import Raw
from hooks.kube.client import PAGE
from hooks.kube.responses import to_failure
from hooks.kube.transport import path_of

WATCH_TIMEOUT = 60
"""Seconds after which the server ends a watch. A watch that is silent for much longer has lost its connection."""
RETRY_DELAY = 2.0
REFUSED_RETRY_DELAY = 30.0
"""Maximum seconds between attempts for a kind that is not installed or not allowed."""


T = TypeVar("T")


def retry_delays() -> Iterator[float]:
    """Yields growing delays. They start short, because a cluster that has just started may lack CRDs and roles."""
    delay = RETRY_DELAY
    while True:
        yield delay
        delay = min(2 * delay, REFUSED_RETRY_DELAY)


class Informer(Generic[T]):
    """Holds the result of `transform` for each object in `items`, by UID.

    After an error the items are kept, and `problem` says why they may be stale.
    """

    def __init__(
        self,
        api: str,
        plural: str,
        namespace: str,
        transform: Callable[[Raw], T],
        on_change: Callable[[], object],
        selector: str = "",
    ) -> None:
        self.api = api
        self.plural = plural
        self._path = path_of(api, plural, namespace)
        self._transform = transform
        self._on_change = on_change
        self._query = {"fieldSelector": selector} if selector else {}
        self._resource_version = ""
        """Where the next watch starts. Empty if a list must come first."""
        self.items: dict[str, T] = {}
        self.problem = ""
        self.status: int | None = None
        """The HTTP status of the last response, 0 if there was no response, and None during the first list."""
        self.current_at: datetime | None = None
        """The last time at which the items were known to be current."""

    @property
    def is_current(self) -> bool:
        return self.status in (200, 404)

    def confirm(self, now: datetime) -> None:
        """Notes that the cluster responds, so that a silent watch means that nothing has changed."""
        if self.is_current:
            self.current_at = now

    def interrupt(self, problem: str = "") -> None:
        """Notes that changes may be missed from now on, so that only a new list makes the items current again."""
        self._set_status(0, problem)

    async def run(self, kube: AsyncClient, clock: Clock) -> None:
        """Lists and watches until it is cancelled."""
        delays = retry_delays()
        while True:
            try:
                if not self._resource_version:
                    await self._list(kube)
                    self.confirm(clock.now())
                if self._resource_version:
                    await self._watch(kube, clock)
            except (HTTPError, OSError, ValueError, KeyError) as error:
                self.interrupt(describe_failed_request(error))
            await clock.sleep(next(delays) if self.status in (403, 404) else RETRY_DELAY)

    async def _list(self, kube: AsyncClient) -> None:
        found: dict[str, T] = {}
        query = self._query | {"limit": str(PAGE)}
        while (response := await kube.get(self._path, params=query, timeout=30)).status_code == 200:
            page = response.json()
            found |= {item["metadata"]["uid"]: self._transform(item) for item in page["items"] or ()}
            if not page["metadata"].get("continue"):
                self._resource_version = page["metadata"]["resourceVersion"]
                self._replace_items(found)
                break
            query["continue"] = page["metadata"]["continue"]
        await self._read_status(response)

    async def _watch(self, kube: AsyncClient, clock: Clock) -> None:
        query = self._query | {"watch": "true", "resourceVersion": self._resource_version}
        query["timeoutSeconds"] = str(WATCH_TIMEOUT)
        query["allowWatchBookmarks"] = "true"
        async with kube.stream("GET", self._path, params=query, timeout=WATCH_TIMEOUT + 10) as watch:
            await self._read_status(watch)
            if watch.status_code == 200:
                rest = b""
                async for chunk in watch.aiter_bytes():  # `aiter_lines` also splits at characters inside messages
                    *lines, rest = (rest + chunk).split(b"\n")
                    for line in lines:
                        self._apply_event(json.loads(line))
                    self.confirm(clock.now())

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

    async def _read_status(self, response: Response) -> None:
        problem = ""
        if response.status_code == 404:
            self._replace_items({})
        elif response.status_code != 200:
            await response.aread()
            problem = to_failure(response).text
        self._set_status(response.status_code, problem)

    def _set_status(self, status: int, problem: str) -> None:
        if status != self.status:
            self._on_change()
        if status != 200:
            self._resource_version = ""
        self.status = status
        self.problem = problem
