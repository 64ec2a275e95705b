"""Records Events in the background, so that they never delay or fail a pass.

The name of an Event contains a hash of its text, without trace IDs. If a retry or another replica records the same
text, the count of the existing Event increases.
"""

import hashlib
from contextlib import suppress
from datetime import datetime
from typing import Any, NamedTuple

from cachetools import TTLCache

from hooks.common.advice.responses import without_traces
from hooks.common.deadline import own_deadline, time_left
from hooks.common.http import Response
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.kube.responses import event_text, json_body
from hooks.kube.send_queue import SendQueue
from hooks.kube.transport import MERGE_PATCH, KubeTransport, path_of

CORE_API = "/api/v1"
QUEUE_LENGTH = 1000
"""Events in the queue of one Namespace. A full queue drops its oldest Event. The queues are served round-robin."""
REPEAT_AFTER = 600.0
"""Seconds until the same text about the same object is sent again."""
TIMEOUT = 5.0
"""Seconds for one request."""
CREATED, EXISTS = 201, 409


class EventContent(NamedTuple):
    """What an Event says."""

    warning: bool
    reason: str
    message: str


class EventSender:
    """Sends each text at most once in `REPEAT_AFTER` seconds, and counts its repeats in one Event."""

    def __init__(self, transport: KubeTransport, component: str) -> None:
        self._transport = transport
        self._component = component
        self._queue = SendQueue(self._send, QUEUE_LENGTH)
        self._recent: TTLCache[str, None] = TTLCache(4 * QUEUE_LENGTH, REPEAT_AFTER, transport.time.monotonic)

    def record(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        """Queues an Event about the object `raw`, unless the last ten minutes had the same one on this occasion."""
        content, now = EventContent(warning, reason, message), self._transport.time.now()
        event = build_event({**raw, "kind": kind}, content, self._component, now, *filter(None, [occasion]))
        if event["metadata"]["name"] not in self._recent:
            self._recent[event["metadata"]["name"]] = None
            self._queue.put(event, sender=event["metadata"]["namespace"])

    async def drain(self) -> None:
        """Sends the queued Events until the deadline."""
        await self._queue.drain(time_left(self._transport.time))

    async def _send(self, event: Raw) -> None:
        status = await create_event(self._transport, event)
        if not (await self._increment_count(event) if status == EXISTS else status == CREATED):
            self._recent.pop(event["metadata"]["name"], None)  # the next identical Event is sent again

    async def _increment_count(self, event: Raw) -> bool:
        """Increases the count of the Event with the same name."""
        # The role has no `get`.
        existing = await _request(self._transport, "PATCH", event, content={}, media=MERGE_PATCH)
        if existing is None or existing.status_code != 200:
            return False
        count = json_body(existing).get("count")
        update = {"count": (count if isinstance(count, int) else 1) + 1, "lastTimestamp": event["lastTimestamp"]}
        response = await _request(self._transport, "PATCH", event, content=update, media=MERGE_PATCH)
        return response is not None and response.is_success


def build_event(raw: Raw, content: EventContent, source: str, now: datetime, *occasion: object) -> Raw:
    """Returns an Event about the object `raw`. The same content on the same `occasion` gets the same name."""
    metadata = raw.get("metadata") or {}
    # Events wait in queues, and another cluster can answer with fields of any size.
    fields = ("namespace", "name", "uid", "resourceVersion")
    involved = {field: str(metadata.get(field) or "")[:512] for field in fields}
    severity, message, time = "Warning" if content.warning else "Normal", event_text(content.message), format_time(now)
    key = (involved["uid"], severity, content.reason, event_text(without_traces(content.message)), *occasion)
    stem = involved["name"][:230].rstrip(".-")
    name = f"{stem}.{hashlib.sha256(repr(key).encode()).hexdigest()[:16]}"
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": name, "namespace": involved["namespace"] or "default"},
        "involvedObject": {"apiVersion": str(raw.get("apiVersion", "")), "kind": raw["kind"], **involved},
        "type": severity,
        "reason": content.reason,
        "message": message,
        "source": {"component": source},
        "reportingComponent": source,
        "reportingInstance": "",
        "firstTimestamp": time,
        "lastTimestamp": time,
        "count": 1,
    }


async def create_event(transport: KubeTransport, event: Raw) -> int:
    """Creates the Event. Returns the HTTP status, or 0 if there was no response."""
    response = await _request(transport, "POST", event, content=event)
    return 0 if response is None else response.status_code


async def _request(transport: KubeTransport, method: str, event: Raw, **request: Any) -> Response | None:
    metadata = event["metadata"]
    try:
        path = path_of(CORE_API, "events", metadata["namespace"], None if method == "POST" else metadata["name"])
    except ValueError:
        return None
    with own_deadline(transport.time, TIMEOUT), suppress(RequestFailed):
        return await transport.request(method, path, resource="events", **request)
    return None
