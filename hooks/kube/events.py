"""Records Events in the background, so that they never delay or fail a pass.

The name of an Event contains a hash of its text. If another replica records the same text, the count of the existing
Event increases.
"""

from __future__ import annotations

import asyncio
import hashlib
from collections import deque
from typing import Any, NamedTuple

from cachetools import TTLCache

from hooks.http import Response
from hooks.kube.answers import body, one_line
from hooks.kube.wire import MERGE_PATCH, Wire, path_of
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.times import format_time

CORE = "/api/v1"
QUEUE_LENGTH = 1000
"""Events in the queue; if it is full, the oldest is dropped."""
REPEAT_AFTER = 600.0
"""Seconds until the same text about the same object is sent again."""
TIMEOUT = 5.0
"""Seconds for one request."""

_Key = tuple[str, str, str, str]


class _Queued(NamedTuple):
    key: _Key
    namespace: str
    name: str
    event: Raw


class Events:
    """A queue with limited length, and the task that sends its Events."""

    def __init__(self, wire: Wire, component: str) -> None:
        self._wire = wire
        self._component = component
        self._queue: deque[_Queued] = deque(maxlen=QUEUE_LENGTH)
        self._recent: TTLCache[_Key, None] = TTLCache(4 * QUEUE_LENGTH, REPEAT_AFTER, wire.time.monotonic)
        self._worker: asyncio.Task[None] | None = None

    def record(self, raw: Raw, kind: str, warning: bool, reason: str, message: str) -> None:
        """Queues an Event about the object `raw`, unless the same one was queued in the last ten minutes."""
        queued = self._compose(raw, kind, "Warning" if warning else "Normal", reason, one_line(message))
        if queued.key in self._recent:
            return
        self._recent[queued.key] = None
        self._queue.append(queued)
        if self._worker is None or self._worker.done():
            self._worker = asyncio.get_running_loop().create_task(self._work())

    async def drain(self, deadline: Deadline) -> None:
        """Sends the queued Events until the deadline."""
        if self._worker is None:
            return
        await asyncio.wait({self._worker}, timeout=deadline.remaining(self._wire.time.monotonic()))
        self._queue.clear()
        self._worker.cancel()
        await asyncio.wait({self._worker})

    async def _work(self) -> None:
        while self._queue:
            queued = self._queue.popleft()
            if not await self._send(queued):
                self._recent.pop(queued.key, None)  # the next identical Event is sent again

    async def _send(self, queued: _Queued) -> bool:
        answer = await self._ask("POST", queued, None, content=queued.event)
        if isinstance(answer, Response) and answer.status_code == 409:
            return await self._count_up(queued)
        return _succeeded(answer)

    async def _count_up(self, queued: _Queued) -> bool:
        """Increases the count of the Event with the same name."""
        existing = await self._ask("GET", queued, queued.name)
        if not isinstance(existing, Response) or existing.status_code != 200:
            return False
        count = body(existing).get("count")
        update = {
            "count": (count if isinstance(count, int) else 1) + 1,
            "lastTimestamp": queued.event["lastTimestamp"],
        }
        return _succeeded(await self._ask("PATCH", queued, queued.name, content=update, media=MERGE_PATCH))

    async def _ask(self, method: str, queued: _Queued, name: str | None, **request: Any) -> object:
        try:
            path = path_of(CORE, "events", queued.namespace, name)
        except ValueError:
            return None
        deadline = Deadline(self._wire.time.monotonic() + TIMEOUT)
        return await self._wire.ask(method, path, deadline, what="events", **request)

    def _compose(self, raw: Raw, kind: str, severity: str, reason: str, message: str) -> _Queued:
        metadata = raw.get("metadata") or {}
        name, uid = str(metadata.get("name", "")), str(metadata.get("uid", ""))
        namespace = str(metadata.get("namespace") or "default")
        key = (uid, severity, reason, message)
        at = format_time(self._wire.time.now())
        event_name = f"{name[:230].rstrip('.-')}.{hashlib.sha256(repr(key).encode()).hexdigest()[:16]}"
        event = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": event_name, "namespace": namespace},
            "involvedObject": {
                "apiVersion": str(raw.get("apiVersion", "")),
                "kind": kind,
                "namespace": str(metadata.get("namespace") or ""),
                "name": name,
                "uid": uid,
                "resourceVersion": str(metadata.get("resourceVersion", "")),
            },
            "type": severity,
            "reason": reason,
            "message": message,
            "source": {"component": self._component},
            "reportingComponent": self._component,
            "reportingInstance": "",
            "firstTimestamp": at,
            "lastTimestamp": at,
            "count": 1,
        }
        return _Queued(key, namespace, event_name, event)


def _succeeded(answer: object) -> bool:
    return isinstance(answer, Response) and answer.is_success
