"""Keeps a copy of one collection of the Kubernetes API, with a list and a watch."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Generic, TypeVar

from hooks.cli.shared.cluster import PAGE
from hooks.clock import Clock
from hooks.http import AsyncClient, HTTPError, Response
from hooks.kube import Unusable
from hooks.kube.answers import trouble
from hooks.meta.objects import Raw

WATCH = 300
"""Seconds after which the server ends a watch. One that is silent for much longer has lost its connection."""
RETRY = 2.0
RETRY_REFUSED = 30.0
"""Seconds between attempts for a kind that is not installed or not allowed."""


T = TypeVar("T")


class Mirror(Generic[T]):
    """`items` have what `keep` makes of each object, by UID. They stay while `problem` says why they may be stale."""

    def __init__(
        self, kube: AsyncClient, path: str, keep: Callable[[Raw], T], changed: Callable[[], None], fields: str = ""
    ) -> None:
        self._kube = kube
        self._path = path
        self._keep = keep
        self._changed = changed
        self._query = {"fieldSelector": fields} if fields else {}
        self._version = ""
        """Where the next watch starts. Empty if a list must come first."""
        self.items: dict[str, T] = {}
        self.problem = ""
        self.status: int | None = None
        """That of the last response, 0 if there was none, and None during the first list."""

    async def follow(self, clock: Clock) -> None:
        """Runs until it is cancelled."""
        while True:
            try:
                if self._version or await self._list():
                    await self._watch()
            except (HTTPError, OSError, Unusable, ValueError, KeyError) as fault:
                self.status, self._version = 0, ""
                self.problem = f"the request to the Kubernetes API failed: {str(fault) or type(fault).__name__}"
            await clock.sleep(RETRY_REFUSED if self.status in (403, 404) else RETRY)

    async def _list(self) -> bool:
        found: dict[str, T] = {}
        query = self._query | {"limit": PAGE}
        while (answer := await self._kube.get(self._path, params=query, timeout=30)).status_code == 200:
            page = answer.json()
            found |= {item["metadata"]["uid"]: self._keep(item) for item in page["items"] or ()}
            if not page["metadata"].get("continue"):
                self._version = page["metadata"]["resourceVersion"]
                self._replace(found)
                break
            query["continue"] = page["metadata"]["continue"]
        return await self._accepted(answer)

    async def _watch(self) -> None:
        query = self._query | {"watch": "true", "resourceVersion": self._version, "timeoutSeconds": str(WATCH)}
        query["allowWatchBookmarks"] = "true"
        async with self._kube.stream("GET", self._path, params=query, timeout=WATCH + 30) as watch:
            if await self._accepted(watch):
                rest = b""
                async for chunk in watch.aiter_bytes():  # `aiter_lines` also splits at characters inside messages
                    *lines, rest = (rest + chunk).split(b"\n")
                    for line in lines:
                        self._take(json.loads(line))

    def _take(self, change: Raw) -> None:
        """Applies a change. After one of the type ERROR, the server ends the watch."""
        item = change["object"]
        self._version = "" if change["type"] == "ERROR" else item["metadata"]["resourceVersion"]
        if change["type"] == "DELETED":
            self.items.pop(item["metadata"]["uid"], None)
            self._changed()
        elif change["type"] in ("ADDED", "MODIFIED"):
            self.items[item["metadata"]["uid"]] = self._keep(item)
            self._changed()

    def _replace(self, items: dict[str, T]) -> None:
        if items or self.items:
            self.items = items
            self._changed()

    async def _accepted(self, answer: Response) -> bool:
        self.status, self.problem = answer.status_code, ""
        if self.status != 200:
            self._version = ""
        if self.status == 404:
            self._replace({})
        elif self.status != 200:
            await answer.aread()
            self.problem = trouble(answer).text
        return self.status == 200
