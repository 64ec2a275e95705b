"""Lists the objects of a kind in all namespaces, with few requests and limited memory.

Anybody who may create objects can make each of them 1.5 MiB large, and give it the labels of any selector.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple, NotRequired, TypedDict

import msgspec
from cachetools import TTLCache
from msgspec.json import Decoder

from hooks.clock import Clock
from hooks.http import Response
from hooks.kube.answers import SLIM, body, trouble
from hooks.kube.shared import SharedReads
from hooks.kube.wire import Wire
from hooks.meta.deadline import Deadline
from hooks.meta.labels import selects
from hooks.meta.nesting import parsed
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.transport.pool import Allowance

PAGE = 100
PAGE_BYTES = 3 * 2**20
"""A larger response is dropped, and its objects are read in small pages."""
SMALL_PAGE = 10
"""Objects in a response of any size. Only one such request of a kind runs at a time."""
PER_SELECTOR = 20
"""How many more objects in a list cost as much as one more request."""
REMEMBERED = 30.0
"""Seconds for which it remembers that a kind has many objects."""

Listed = list[Raw] | KubeFailure
Summary = Callable[[Raw], Raw]
"""Returns the parts of an object that stay in memory."""


class _Body(TypedDict):
    metadata: NotRequired[Any]
    items: list[msgspec.Raw]
    """Each is parsed and summarised on its own, so that a whole page is never in memory as objects."""


_BODY = Decoder(_Body)


class _Page(NamedTuple):
    selected: dict[str, list[Raw]]
    more: str
    """The token for the next page; empty if this is the last one."""
    large: bool
    """Whether its objects are so large that the next page should be a small one."""


class Lists:
    """The lists of the collection at `path`. `plural` is its name in metrics."""

    def __init__(self, wire: Wire, clock: Clock, path: str, plural: str, summary: Summary) -> None:
        self._wire = wire
        self._path = path
        self._plural = plural
        self._summary = summary
        self._shared: SharedReads[dict[str, Listed]] = SharedReads(clock)
        self._more_than: TTLCache[None, int] = TTLCache(1, REMEMBERED, clock.monotonic)
        self._small_page = asyncio.Lock()

    async def read(self, selector: str, deadline: Deadline) -> Listed:
        """Returns the summaries of the objects that match the label selector; of all objects if it is empty."""
        found = await self._shared.join(not selector, self._answer, deadline, selector)
        return found if isinstance(found, KubeFailure) else found[selector]

    async def _answer(self, selectors: Sequence[str], deadline: Deadline) -> dict[str, Listed]:
        """Answers several selectors from one list of the whole kind, unless the kind has too many objects."""
        limit = min(PER_SELECTOR * len(selectors), PAGE)
        if len(selectors) > 1 and limit > self._more_than.get(None, 0):
            page = await self._page({}, limit, selectors, deadline)
            if isinstance(page, KubeFailure):
                return dict.fromkeys(selectors, page)
            if not page.more:
                return dict(page.selected)
            self._more_than[None] = limit
        found = await asyncio.gather(*map(partial(self._all_pages, deadline=deadline), selectors))
        return dict(zip(selectors, found, strict=True))

    async def _all_pages(self, selector: str, deadline: Deadline) -> Listed:
        found: list[Raw] = []
        query, limit = {"labelSelector": selector} if selector else {}, PAGE
        while True:
            page = await self._page(query, limit, [""], deadline)
            if isinstance(page, KubeFailure):
                return page
            found += page.selected[""]
            if not page.more:
                return found
            query["continue"], limit = page.more, SMALL_PAGE if page.large else PAGE

    async def _page(
        self, query: Mapping[str, str], limit: int, selectors: Sequence[str], deadline: Deadline
    ) -> _Page | KubeFailure:
        """Reads at most `limit` objects, or a small page if these are too large."""
        room = None if limit == SMALL_PAGE else Allowance(PAGE_BYTES, per_value=0)
        answer = await self._ask({"limit": str(limit), **query}, room, deadline)
        if room and room.left < 0:
            return await self._page(query, SMALL_PAGE, selectors, deadline)
        if isinstance(answer, KubeFailure):
            return answer
        page = body(answer, _BODY)
        if answer.status_code != 200 or not page:
            return trouble(answer)
        try:
            selected = self._select(page["items"], selectors)
        except ValueError:
            return KubeFailure("the Kubernetes API answered 200 with a list of something other than objects")
        more = str((page.get("metadata") or {}).get("continue") or "")
        return _Page(selected, more, large=len(answer.content) * PAGE > PAGE_BYTES * len(page["items"]))

    async def _ask(
        self, query: Mapping[str, str], room: Allowance | None, deadline: Deadline
    ) -> Response | KubeFailure:
        ask = partial(self._wire.within(room).ask, "GET", self._path, deadline, what=self._plural, query=query)
        if room:
            return await ask()
        try:
            async with asyncio.timeout(deadline.remaining(self._wire.time.monotonic())), self._small_page:
                return await ask()
        except TimeoutError:
            return KubeFailure(f"the Kubernetes API did not list the large objects among the {self._plural} in time")

    def _select(self, texts: list[msgspec.Raw], selectors: Sequence[str]) -> dict[str, list[Raw]]:
        selected: dict[str, list[Raw]] = {selector: [] for selector in selectors}
        for text in texts:
            item = dict(parsed(SLIM.decode, text))
            if matching := [selector for selector in selectors if selects(selector, item)]:
                item = self._summary(item)
                for selector in matching:
                    selected[selector].append(item)
        return selected
