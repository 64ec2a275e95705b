"""Records Events in the background, so that they never delay or fail a pass.

The name of an Event contains a hash of its text. If another replica records the same text, the count of the existing
Event increases.
"""

from __future__ import annotations

import hashlib
from datetime import datetime
from typing import Any, NamedTuple

from cachetools import TTLCache

from hooks.http import Response
from hooks.kube.answers import body, one_line
from hooks.kube.outbox import Outbox
from hooks.kube.wire import MERGE_PATCH, Wire, path_of
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.times import format_time

CORE = "/api/v1"
QUEUE_LENGTH = 1000
"""Events in the queue of one Namespace; if it is full, the oldest is dropped. The Namespaces take turns."""
REPEAT_AFTER = 600.0
"""Seconds until the same text about the same object is sent again."""
TIMEOUT = 5.0
"""Seconds for one request."""
CREATED, EXISTS = 201, 409


class News(NamedTuple):
    """What an Event says."""

    warning: bool
    reason: str
    message: str


class Events:
    """Sends each text once in a while, and counts its repeats in one Event."""

    def __init__(self, wire: Wire, component: str) -> None:
        self._wire = wire
        self._component = component
        self._outbox = Outbox(self._send, QUEUE_LENGTH)
        self._recent: TTLCache[str, None] = TTLCache(4 * QUEUE_LENGTH, REPEAT_AFTER, wire.time.monotonic)

    def record(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        """Queues an Event about the object `raw`, unless the last ten minutes had the same one on this occasion."""
        news, now = News(warning, reason, message), self._wire.time.now()
        event = compose({**raw, "kind": kind}, news, self._component, now, *filter(None, [occasion]))
        if event["metadata"]["name"] not in self._recent:
            self._recent[event["metadata"]["name"]] = None
            self._outbox.put(event, sender=event["metadata"]["namespace"])

    async def drain(self, deadline: Deadline) -> None:
        """Sends the queued Events until the deadline."""
        await self._outbox.drain(deadline.remaining(self._wire.time.monotonic()))

    async def _send(self, event: Raw) -> None:
        status = await create(self._wire, event)
        if not (await self._count_up(event) if status == EXISTS else status == CREATED):
            self._recent.pop(event["metadata"]["name"], None)  # the next identical Event is sent again

    async def _count_up(self, event: Raw) -> bool:
        """Increases the count of the Event with the same name."""
        existing = await _ask(self._wire, "PATCH", event, content={}, media=MERGE_PATCH)  # the role has no `get`
        if existing is None or existing.status_code != 200:
            return False
        count = body(existing).get("count")
        update = {"count": (count if isinstance(count, int) else 1) + 1, "lastTimestamp": event["lastTimestamp"]}
        answer = await _ask(self._wire, "PATCH", event, content=update, media=MERGE_PATCH)
        return answer is not None and answer.is_success


def compose(raw: Raw, news: News, source: str, now: datetime, *occasion: object) -> Raw:
    """Returns an Event about the object `raw`. The same news on the same `occasion` gets the same name."""
    metadata = raw.get("metadata") or {}
    # Events wait in queues, and another cluster can answer with fields of any size.
    about = {field: str(metadata.get(field) or "")[:512] for field in ("namespace", "name", "uid", "resourceVersion")}
    severity, message, at = "Warning" if news.warning else "Normal", one_line(news.message), format_time(now)
    key = (about["uid"], severity, news.reason, message, *occasion)
    stem = about["name"][:230].rstrip(".-")
    name = f"{stem}.{hashlib.sha256(repr(key).encode()).hexdigest()[:16]}"
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": name, "namespace": about["namespace"] or "default"},
        "involvedObject": {"apiVersion": str(raw.get("apiVersion", "")), "kind": raw["kind"], **about},
        "type": severity,
        "reason": news.reason,
        "message": message,
        "source": {"component": source},
        "reportingComponent": source,
        "reportingInstance": "",
        "firstTimestamp": at,
        "lastTimestamp": at,
        "count": 1,
    }


async def create(wire: Wire, event: Raw) -> int:
    """Creates the Event. Returns the HTTP status, or 0 if there was no response."""
    answer = await _ask(wire, "POST", event, content=event)
    return 0 if answer is None else answer.status_code


async def _ask(wire: Wire, method: str, event: Raw, **request: Any) -> Response | None:
    metadata = event["metadata"]
    try:
        path = path_of(CORE, "events", metadata["namespace"], None if method == "POST" else metadata["name"])
    except ValueError:
        return None
    answer = await wire.ask(method, path, Deadline(wire.time.monotonic() + TIMEOUT), what="events", **request)
    return answer if isinstance(answer, Response) else None
