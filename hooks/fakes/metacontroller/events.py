"""Emits Warning Events on parents, like client-go: in the background, counted and rate-limited (mc §5.2)."""

import asyncio
import logging
from typing import NamedTuple

from cachetools import LRUCache

from hooks.common.clock import Clock
from hooks.common.times import format_time
from hooks.fakes.metacontroller.api import KubeApi, Object
from hooks.fakes.metacontroller.errors import ApiError
from hooks.fakes.metacontroller.token_bucket import TokenBucket

log = logging.getLogger(__name__)

BURST = 25
REFILL_INTERVAL = 300.0
"""After `BURST` Events, an object gets one more in this many seconds, as in client-go."""
CACHE_SIZE = 4096
MAX_MESSAGE_LENGTH = 1024


class _WrittenEvent(NamedTuple):
    path: str
    times: int


class EventRecorder:
    def __init__(self, api: KubeApi, clock: Clock) -> None:
        self._api = api
        self._clock = clock
        self._serial = 0
        self._queue: asyncio.Queue[tuple[Object, str, str]] = asyncio.Queue()
        self._buckets: LRUCache[str, TokenBucket] = LRUCache(CACHE_SIZE)
        self._written: LRUCache[tuple[str, str, str], _WrittenEvent] = LRUCache(CACHE_SIZE)

    def warn(self, obj: Object, reason: str, message: str) -> None:
        """Queues a Warning Event. Drops it if the object has had too many."""
        bucket = self._buckets.setdefault(obj["metadata"]["uid"], TokenBucket(REFILL_INTERVAL, BURST))
        if bucket.allow(self._clock.monotonic()):
            self._queue.put_nowait((obj, reason, message[:MAX_MESSAGE_LENGTH]))

    async def run(self) -> None:
        while True:
            obj, reason, message = await self._queue.get()
            try:
                await self._write(obj, reason, message)
            except ApiError as failure:
                log.warning("event not written: %s (%s)", message, failure)

    async def _write(self, obj: Object, reason: str, message: str) -> None:
        key = (obj["metadata"]["uid"], reason, message)
        previous = self._written.get(key)
        now = format_time(self._clock.now())
        if previous is None:
            self._written[key] = await self._create(obj, reason, message, now)
            return
        self._written[key] = previous._replace(times=previous.times + 1)
        await self._api.merge_patch(previous.path, {"count": previous.times + 1, "lastTimestamp": now})

    async def _create(self, obj: Object, reason: str, message: str, now: str) -> _WrittenEvent:
        meta = obj["metadata"]
        namespace = meta.get("namespace") or "default"
        self._serial += 1
        name = f"{meta['name']}.{int(self._clock.now().timestamp() * 1e9) + self._serial:x}"
        subject = {"apiVersion": obj["apiVersion"], "kind": obj["kind"]} | {
            field: meta[field] for field in ("namespace", "name", "uid", "resourceVersion") if field in meta
        }
        path = f"/api/v1/namespaces/{namespace}/events"
        await self._api.create(
            path,
            {
                "apiVersion": "v1",
                "kind": "Event",
                "metadata": {"name": name, "namespace": namespace},
                "involvedObject": subject,
                "type": "Warning",
                "reason": reason,
                "message": message,
                "count": 1,
                "firstTimestamp": now,
                "lastTimestamp": now,
                "source": {"component": "metacontroller"},
                "reportingComponent": "metacontroller",
            },
        )
        return _WrittenEvent(f"{path}/{name}", 1)
