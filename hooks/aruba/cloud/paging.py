"""Reads a whole collection page by page, and determines whether the result is complete (api §5.1).

It requests pages by offset and never follows links in responses: a link to another host would receive the token.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property, partial
from itertools import pairwise
from typing import Any, NamedTuple

from hooks.aruba.cloud.monotonic import monotonic_now
from hooks.aruba.cloud.paths import project_of
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.cloud.session import CloudSession
from hooks.aruba.cloud.shapes import DEFAULT_PARSER, BodyParser
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.common.clock import Clock
from hooks.common.http.responses import RawResponse

PAGE_SIZE = 100
MAX_PAGES = 500
MAX_PAGE_WAIT = 10.0
"""Maximum seconds that a page waits for a rate slot. It is long because giving up wastes the earlier pages."""
MAX_ROUNDS = 3
"""How often a collection of several pages is read, at most, until two reads return the same IDs."""
MAX_DEPTH = 8
"""Deeper members are not deduplicated, so that no response can exhaust the stack."""


@dataclass(frozen=True)
class CollectionRead:
    """One read of a collection; `started` is in monotonic time.

    `count_matches`: the number of rows equals `total`, which was the same on all pages. Without a `total`, the read
    ended with an empty page. `confirmed`: two reads returned the same IDs. `missing`: the API returned 404, as it does
    for some empty collections.
    """

    by_id: Mapping[str, Live]
    """The resources by ID in lower case, because the API varies the case."""
    pages: int
    count_matches: bool
    started: timedelta
    confirmed: bool = False
    missing: bool = False

    @cached_property
    def rows(self) -> tuple[Live, ...]:
        return tuple(self.by_id.values())

    @cached_property
    def by_name(self) -> Mapping[str, tuple[Live, ...]]:
        groups: dict[str, list[Live]] = {}
        for row in self.rows:
            groups.setdefault(row.name, []).append(row)
        return {name: tuple(rows) for name, rows in groups.items()}

    @property
    def proves_absence(self) -> bool:
        """Whether this read proves absence. Resources can move between pages, so several pages need a second read."""
        return self.count_matches and (self.pages <= 1 or self.confirmed)

    def find(self, resource_id: str) -> Live | None:
        return self.by_id.get(resource_id.lower())


class ListingPage(NamedTuple):
    """One page; `length` includes entries that are not resources, and `total` is None if the API does not return it."""

    rows: tuple[Live, ...]
    length: int
    total: int | None
    has_next_link: bool = False
    missing: bool = False


class Pager:
    """Reads collections with one session."""

    def __init__(
        self, session: CloudSession, clock: Clock, size: int = PAGE_SIZE, shapes: BodyParser = DEFAULT_PARSER
    ) -> None:
        self._parser = shapes
        self._session = session
        self._clock = clock
        self._size = size

    async def read(self, path: str, *, proof: bool) -> CollectionRead | Failure:
        """Reads the collection once; with `proof`, up to `MAX_ROUNDS` times until the result proves absence."""
        first = await self._read_all_pages(path)
        for _ in range(MAX_ROUNDS - 1):
            if isinstance(first, Failure) or not proof or first.proves_absence:
                break
            second = await self._read_all_pages(path)
            if isinstance(second, Failure):
                return second
            if first.count_matches and second.count_matches and first.by_id.keys() == second.by_id.keys():
                return replace(second, started=first.started, confirmed=True)
            first = second
        return first

    async def _read_all_pages(self, path: str) -> CollectionRead | Failure:
        started = monotonic_now(self._clock)
        rows: dict[str, Live] = {}
        totals: set[int | None] = set()
        previous_rows: tuple[Live, ...] = ()
        offset = 0
        for number in range(1, MAX_PAGES + 1):
            page = await self._read_page(path, offset)
            if isinstance(page, Failure):
                return page
            totals.add(page.total)
            count_before = len(rows)
            rows |= {row.id.lower() or f"?{offset + index}": row for index, row in enumerate(page.rows)}
            offset += page.length
            if page.length and (len(rows) == count_before or page.rows == previous_rows):  # the offset is ignored
                return CollectionRead(rows, number, False, started)
            previous_rows = page.rows
            if not _has_next(page, offset):
                ends_without_total = totals == {None} and offset == len(rows) and not page.has_next_link
                count_ok = totals == {len(rows)} or ends_without_total
                empty_last_page = number > 1 and not page.length and offset < self._size
                return CollectionRead(rows, number - empty_last_page, count_ok, started, missing=page.missing)
        return CollectionRead(rows, MAX_PAGES, False, started)

    async def _read_page(self, path: str, offset: int) -> ListingPage | Failure:
        params = {"limit": str(self._size), "offset": str(offset)}
        response = await self._session.read(path, params, MAX_PAGE_WAIT)
        if isinstance(response, Failure):
            return ListingPage((), 0, offset, missing=True) if response.cause is Cause.GONE else response
        page = _parse_page(response, partial(self._parser.parse, path))
        rows = page.rows if isinstance(page, ListingPage) else ()
        for row in rows[:1] if project_of(path) else rows:  # one row is enough to show that a project is not empty
            self._session.record_seen(f"{path}/{row.id}")
        return page


def _parse_page(response: RawResponse, parse: Callable[[Mapping[str, Any]], Live]) -> ListingPage | Failure:
    """Parses a page. An empty body means an empty collection only with status 204."""
    body = read_json(response.body)
    if response.status == 204:
        return ListingPage((), 0, 0)
    if not isinstance(body, Mapping) or not _is_page(body):
        return Failure(Cause.TECHNICAL, f"the response to a list request (HTTP {response.status}) is not a list")
    values = body.get("values")
    values = values if isinstance(values, list) else []
    compact_rows(values)
    rows = tuple(parse(row) for row in values if isinstance(row, dict))
    return ListingPage(rows, len(values), _total_of(body), bool(body.get("next")))


def _is_page(body: Mapping[str, Any]) -> bool:
    """Whether the body has rows, or null in their place, or at least a total."""
    values = body.get("values")
    return isinstance(values, list) or (values is None and ("values" in body or _total_of(body) is not None))


def _total_of(body: Mapping[str, Any]) -> int | None:
    """Returns the total, which has two names (api §5.1)."""
    totals = (body.get("total"), body.get("totalCount"))
    return next((total for total in totals if isinstance(total, int) and not isinstance(total, bool)), None)


def _has_next(page: ListingPage, offset: int) -> bool:
    """Whether to request another page. A short page is not the last one, because the API may limit the page size.

    Without a total, the collection ends with an empty page.
    """
    return page.length > 0 and (page.total is None or offset < page.total)


def compact_rows(rows: list[Any]) -> None:
    """Shares equal members between consecutive rows, because cached listings dominate the memory at scale.

    Most of a row repeats its neighbour: location, project, account, billing plan. Rows must not be modified afterwards.
    """
    for previous, row in pairwise(rows):
        if isinstance(row, dict) and isinstance(previous, dict):
            _share_members(row, previous, MAX_DEPTH)


def _share_members(row: dict[str, Any], previous: dict[str, Any], depth: int) -> bool:
    """Shares equal members, and returns whether all were equal. It avoids `==` on containers, where 1 equals True."""
    same = row.keys() == previous.keys()
    for name, value in row.items():
        counterpart = previous.get(name)
        if value is counterpart:
            continue
        if isinstance(value, dict):
            equal = depth > 0 and isinstance(counterpart, dict) and _share_members(value, counterpart, depth - 1)
        else:
            equal = (isinstance(value, str) or value == []) and value == counterpart
        if equal:
            row[name] = counterpart
        else:
            same = False
    return same
