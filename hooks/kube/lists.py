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

from hooks.common.clock import Clock
from hooks.common.deadline import time_left
from hooks.common.http import Response
from hooks.common.http.responses import MemoryAllowance
from hooks.common.json_depth import parse_any_depth
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.kube.coalescing import ReadCoalescer
from hooks.kube.responses import SLIM_DECODER, json_body, to_error
from hooks.kube.transport import KubeTransport

PAGE = 100
MAX_PAGE_BYTES = 3 * 2**20
"""A larger response is dropped, and its objects are read in small pages."""
SMALL_PAGE = 10
"""Objects in a response of any size. Only one such request of a kind runs at a time."""
OBJECTS_PER_REQUEST = 20
"""How many more objects in a list cost as much as one more request."""
COUNT_TTL = 30.0
"""Seconds for which it remembers that a kind has many objects."""

_Listed = list[Raw] | KubeFailure
"""What a shared list has found for one selector. The failure of one selector does not concern the others."""
Summarize = Callable[[Raw], Raw]
"""Returns the parts of an object that stay in memory."""


class _Body(TypedDict):
    metadata: NotRequired[Any]
    items: list[msgspec.Raw]
    """Each is parsed and summarised on its own, so that a whole page is never in memory as objects."""


_BODY_DECODER = Decoder(_Body)


class _Page(NamedTuple):
    by_selector: dict[str, list[Raw]]
    continue_token: str
    """The token for the next page; empty if this is the last one."""
    has_large_items: bool
    """Whether its objects are so large that the next page should be a small one."""


class KindLister:
    """Lists the collection at `path`. `plural` is its name in metrics."""

    def __init__(self, transport: KubeTransport, clock: Clock, path: str, plural: str, summarize: Summarize) -> None:
        self._transport = transport
        self._path = path
        self._plural = plural
        self._summarize = summarize
        self._coalescer: ReadCoalescer[dict[str, _Listed]] = ReadCoalescer(clock)
        self._min_count: TTLCache[None, int] = TTLCache(1, COUNT_TTL, clock.monotonic)
        self._small_page_lock = asyncio.Lock()

    async def read(self, selector: str) -> list[Raw]:
        """Returns the summaries of the objects that match the label selector; of all objects if it is empty."""
        found = (await self._coalescer.join(not selector, self._list_selectors, selector))[selector]
        if isinstance(found, KubeFailure):
            raise RequestFailed(found)
        return found

    async def _list_selectors(self, selectors: Sequence[str]) -> dict[str, _Listed]:
        """Answers several selectors from one list of the whole kind, unless the kind has too many objects."""
        limit = min(OBJECTS_PER_REQUEST * len(selectors), PAGE)
        if len(selectors) > 1 and limit > self._min_count.get(None, 0):
            page = await self._read_page({}, limit, selectors)
            if not page.continue_token:
                return dict(page.by_selector)
            self._min_count[None] = limit
        found = await asyncio.gather(*map(partial(self._read_all_pages), selectors))
        return dict(zip(selectors, found, strict=True))

    async def _read_all_pages(self, selector: str) -> _Listed:
        found: list[Raw] = []
        query, limit = {"labelSelector": selector} if selector else {}, PAGE
        while True:
            try:
                page = await self._read_page(query, limit, [""])
            except RequestFailed as error:
                return error.failure
            found += page.by_selector[""]
            if not page.continue_token:
                return found
            query["continue"], limit = page.continue_token, SMALL_PAGE if page.has_large_items else PAGE

    async def _read_page(self, query: Mapping[str, str], limit: int, selectors: Sequence[str]) -> _Page:
        """Reads at most `limit` objects, or a small page if these are too large."""
        allowance = None if limit == SMALL_PAGE else MemoryAllowance(MAX_PAGE_BYTES, per_value=0)
        try:
            response = await self._request({"limit": str(limit), **query}, allowance)
        except RequestFailed:
            if allowance and allowance.remaining < 0:
                return await self._read_page(query, SMALL_PAGE, selectors)
            raise
        page = json_body(response, _BODY_DECODER)
        if response.status_code != 200 or not page:
            raise to_error(response)
        try:
            selected = self._select(page["items"], selectors)
        except ValueError:
            text = "the Kubernetes API answered 200 with a list of something other than objects"
            raise RequestFailed(KubeFailure(text)) from None
        token = str((page.get("metadata") or {}).get("continue") or "")
        has_large_items = len(response.content) * PAGE > MAX_PAGE_BYTES * len(page["items"])
        return _Page(selected, token, has_large_items=has_large_items)

    async def _request(self, query: Mapping[str, str], allowance: MemoryAllowance | None) -> Response:
        transport = self._transport.with_allowance(allowance)
        send = partial(transport.request, "GET", self._path, resource=self._plural, query=query)
        if allowance:
            return await send()
        try:
            async with asyncio.timeout(time_left(self._transport.time)), self._small_page_lock:
                return await send()
        except TimeoutError:
            text = f"the Kubernetes API did not list the large objects among the {self._plural} in time"
            raise RequestFailed(KubeFailure(text)) from None

    def _select(self, texts: list[msgspec.Raw], selectors: Sequence[str]) -> dict[str, list[Raw]]:
        selected: dict[str, list[Raw]] = {selector: [] for selector in selectors}
        for text in texts:
            item = dict(parse_any_depth(SLIM_DECODER.decode, text))
            if matching := [selector for selector in selectors if selector_matches(selector, item)]:
                item = self._summarize(item)
                for selector in matching:
                    selected[selector].append(item)
        return selected
