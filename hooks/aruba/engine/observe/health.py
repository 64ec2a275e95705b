"""Reads the `Health` of a resource, such as the connection state of a tunnel. No failure of this read fails a pass.

No listing has these values, so each resource costs requests of its own. A replica therefore asks once per listing age,
and the passes in between keep what the status says. It remembers only when it asked: if it cached the answer, two
replicas would write their different answers in turn.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import NamedTuple

from cachetools import LRUCache

from hooks.aruba.engine.observe.observation import HealthReading, Observation, ResourceState
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.health import UNKNOWN, EventList, Health
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import Ports, ReadUncached
from hooks.common.deadline import time_limit
from hooks.common.kube_types.objects import Raw

TIMEOUT = 3.0
"""Seconds for all requests of one reading."""
RECHECK_AFTER = timedelta(seconds=30)
"""A known verdict outlasts one failed reading, so that a short fault does not change the status twice."""
EARLY_FACTOR = 0.9
"""A reading is due slightly early, so that the regular pass of an object at rest does not just miss it."""
PAGE_SIZE = 50
MAX_RESOURCES = 10_000

Fields = Mapping[str, str | None]


class _NextReading(NamedTuple):
    due: datetime
    is_recheck: bool = False


class HealthSchedule(LRUCache[str, _NextReading]):
    """When this replica next reads the health of each resource, by its path."""

    def __init__(self) -> None:
        super().__init__(MAX_RESOURCES)


async def observe_health(ctx: Context, observed: Observation, schedule: HealthSchedule, ports: Ports) -> Observation:
    """Adds the health of the resource, if a reading is due."""
    health, live = ctx.kind.health, observed.ready
    if health is None or ports.read_health is None or ctx.goal is not Goal.KEEP:
        return observed
    if observed.state in (ResourceState.NOT_CHECKED, ResourceState.IN_PROGRESS):
        return observed
    verdict = ctx.previous.text_of(health.fields[0])
    if live is None or not is_id(live.id):
        schedule.pop(f"{ctx.path}/{ctx.previous.resource_id}", None)
        return observed._replace(health=HealthReading(health.fields_for(UNKNOWN if verdict else None)))
    path = f"{ctx.path}/{live.id}"
    planned = schedule.get(path, _NextReading(ctx.now))
    if verdict and ctx.now < planned.due and not ctx.reconcile_requested:
        return observed._replace(health=HealthReading({}, planned.due if planned.is_recheck else None))
    reader = _HealthReader(ctx.tenant, ports.read_health)
    with time_limit(ports.clock, TIMEOUT):
        fields = await reader.read(health, f"{path}/{health.name}")
    is_first_failure = verdict in health.values and not (planned.is_recheck or ctx.reconcile_requested)
    if fields is None and (is_first_failure or (verdict and reader.was_postponed)):
        schedule[path] = _NextReading(ctx.now + RECHECK_AFTER, is_recheck=True)
        return observed._replace(health=HealthReading({}, ctx.now + RECHECK_AFTER))
    schedule[path] = _NextReading(ctx.now + ctx.settings.listing_age * EARLY_FACTOR)
    return observed._replace(health=HealthReading(fields or health.fields_for(UNKNOWN)))


class _HealthReader:
    """The requests of one reading. None means that the cloud has given no usable response."""

    def __init__(self, tenant: str, get: ReadUncached) -> None:
        self._tenant = tenant
        self._get = get
        self.was_postponed = False
        """Whether the operator's own rate limit has held a request back, which says nothing about the cloud."""

    async def read(self, health: Health, path: str) -> Fields | None:
        if health.events is not None:
            return await self._read_newest(health, health.events, path)
        body = await self._request(path, {})
        return health.read(Live(body)) if body else None

    async def _read_newest(self, health: Health, events: EventList, path: str) -> Fields | None:
        rows = await self._list_both_ends(path)
        if rows is None:
            return None
        if not rows:
            return health.fields_for(events.if_empty)
        if len(rows) > 1 and not all(map(events.time, rows)):
            return None
        newest = max(reversed(rows), key=lambda row: events.time(row) or "")
        if newest.get(events.result) is not None or not is_id(newest.id):
            return health.read(newest)
        body = await self._request(f"{path}/{newest.id}", {})
        return health.read(Live(body)) if body else None

    async def _list_both_ends(self, path: str) -> list[Live] | None:
        """Returns the first and the last page. The order is not published, so either may have the newest event."""
        first = await self._request(path, {"limit": str(PAGE_SIZE)})
        rows = _rows_of(first)
        total = first.get("total")
        if rows is None or not isinstance(total, int) or total <= len(rows):
            return rows
        if not rows:
            return None
        last = await self._request(path, {"limit": str(len(rows)), "offset": str(total - len(rows))})
        last_rows = _rows_of(last)
        return [*rows, *last_rows] if last_rows and last_rows != rows else None

    async def _request(self, path: str, query: Mapping[str, str]) -> Raw:
        """Returns the body of the response, which is empty after a failure."""
        response = await self._get(self._tenant, path, query)
        if not isinstance(response, Failure):
            return response
        self.was_postponed = response.cause is Cause.BUSY
        return {}


def _rows_of(page: Raw) -> list[Live] | None:
    values = page.get("values")
    if not isinstance(values, list) or not all(isinstance(row, dict) for row in values):
        return None
    return [Live(row) for row in values]
