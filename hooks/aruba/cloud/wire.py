"""Sends one HTTP request within a deadline. Only this module uses the HTTP client.

Sessions and the token endpoint share one `Wire`, and with it the connection pool, the limits and the metrics.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from typing import NamedTuple
from urllib.parse import urlencode
from weakref import WeakValueDictionary

from hooks.aruba.cloud.errors import busy, unanswered
from hooks.aruba.cloud.tasks import Tasks, wait_for
from hooks.aruba.model.failure import Cause, Failure
from hooks.clock import Clock
from hooks.http import URL, AsyncClient, HTTPError, InvalidURL, Request, Response, StreamError, Timeout
from hooks.meta.deadline import Deadline
from hooks.transport.clients import OutboundClient
from hooks.transport.pool import Answer, Bounds

SHORTEST = 0.3
"""No request starts with less than this time left, in seconds."""
CONNECT = 5.0
PATIENCE = 2.0
"""Longest time in seconds that a request waits for a free slot."""
OVERTIME = 10.0
"""Seconds after the deadline when a request that still runs is cancelled."""
PER_PROJECT = 16
"""Parallel reads, and parallel writes, in one project: one that hangs must not take all slots."""
LARGEST = 32 * 1024 * 1024

Observer = Callable[[str, str, int, float], None]
"""Receives method, collection, status (0 without a response) and duration of every request."""


def ignore(method: str, collection: str, status: int, seconds: float) -> None:
    """Default observer: does nothing."""


class Message(NamedTuple):
    """A request to send; `label` names it in metrics. It is not sent after `leave_by`, in monotonic seconds."""

    method: str
    url: str
    label: str
    headers: Mapping[str, str]
    params: Mapping[str, str] | None = None
    content: bytes | None = None
    data: Mapping[str, str] | None = None
    leave_by: float | None = None

    def __repr__(self) -> str:
        return f"Message({self.method} {self.url})"


class Wire:
    """The shared HTTP client and its limits. Writes have a limit of their own, so that reads cannot delay a create."""

    def __init__(
        self, http: AsyncClient, clock: Clock, agent: str, in_flight: int = 50, observe: Observer = ignore
    ) -> None:
        self._http = http
        self._clock = clock
        self._headers = {"accept-encoding": "gzip", "user-agent": agent}
        self._observe = observe
        self._reads = asyncio.Semaphore(in_flight)
        self._writes = asyncio.Semaphore(in_flight)
        self._projects: WeakValueDictionary[tuple[str, bool], asyncio.Semaphore] = WeakValueDictionary()
        self.tasks = Tasks()

    async def exchange(self, message: Message, deadline: Deadline, project: str = "") -> Answer | Failure:
        """Sends the request once. It continues if the deadline passes or the caller is cancelled."""
        patience = deadline.within(self._clock.monotonic(), PATIENCE + SHORTEST)
        with ExitStack() as taken:
            for slots in self._limits(project, message.method == "GET"):
                if not await self._acquire(slots, patience):
                    return busy("the operator's limit of parallel requests to the cloud is reached")
                taken.callback(slots.release)
            now = self._clock.monotonic()
            left = deadline.remaining(now)
            too_late = _too_late(message, now, left)
            if too_late is not None:
                return too_late
            held = taken.pop_all()
        task = self.tasks.start(self._send(message, left))
        task.add_done_callback(lambda _: held.close())
        return await wait_for(task, left) or Failure(
            Cause.TECHNICAL, f"{URL(message.url).host} did not answer {message.method} within {left:.0f} s"
        )

    def _limits(self, project: str, reads: bool) -> tuple[asyncio.Semaphore, ...]:
        shared = self._reads if reads else self._writes
        if not project:
            return (shared,)
        return self._projects.setdefault((project, reads), asyncio.Semaphore(PER_PROJECT)), shared

    async def _acquire(self, slots: asyncio.Semaphore, deadline: Deadline) -> bool:
        if not slots.locked():
            return await slots.acquire()
        left = deadline.remaining(self._clock.monotonic()) - SHORTEST
        try:
            async with asyncio.timeout(left):
                return await slots.acquire()
        except TimeoutError:
            return False

    async def _send(self, message: Message, left: float) -> Answer | Failure:
        began = self._clock.monotonic()
        answer: Answer | Failure
        try:
            async with asyncio.timeout(left + OVERTIME):
                answer = await self._deliver(message, left)
        except (HTTPError, InvalidURL, StreamError, TimeoutError) as error:
            answer = unanswered(error, URL(message.url).host)
        self._observe(message.method, message.label, answer.status, self._clock.monotonic() - began)
        return answer

    async def _deliver(self, message: Message, left: float) -> Answer:
        """Sends the request without the client's defaults, which include cookies set for other credentials."""
        start = min(left - 0.1, self._start_time(message))
        url = f"{message.url}?{urlencode(message.params)}" if message.params else message.url
        headers, content = {**self._headers, **message.headers}, message.content
        if message.data is not None:
            headers["content-type"], content = "application/x-www-form-urlencoded", urlencode(message.data).encode()
        origin = "/".join(url.split("/", 3)[:3])
        if isinstance(self._http, OutboundClient) and (pool := self._http.pool_for(origin)):
            bounds = Bounds(connect=min(CONNECT, 2 * start, left - 0.1), respond=left - 0.1, largest=LARGEST)
            return await pool.exchange(message.method, url.removeprefix(origin), headers, content, bounds)
        times = {"timeout": Timeout(left - 0.1, connect=min(CONNECT, start), pool=min(PATIENCE, start)).as_dict()}
        return await self._exchange(Request(message.method, url, headers=headers, content=content, extensions=times))

    def _start_time(self, message: Message) -> float:
        """Returns the time limit for each of the three steps before sending: pool, connection, TLS handshake."""
        if message.leave_by is None:
            return CONNECT
        return max(0.1, (message.leave_by - self._clock.monotonic()) / 3)

    async def _exchange(self, request: Request) -> Answer:
        response = await self._http.send(request, stream=True, follow_redirects=False, auth=None)
        try:
            body = await _body(response)
        except (HTTPError, StreamError):
            return Answer(response.status_code, response.headers, b"", whole=False)
        finally:
            await response.aclose()
        return Answer(response.status_code, response.headers, body)


def _too_late(message: Message, now: float, left: float) -> Failure | None:
    if message.leave_by is not None and now > message.leave_by:
        return busy("the request was delayed for too long and was not sent", 1.0)
    return busy("no time is left in this pass for another request") if left < SHORTEST else None


async def _body(response: Response) -> bytes:
    body = bytearray()
    async for chunk in response.aiter_bytes():
        body += chunk
        if len(body) > LARGEST:
            raise StreamError(f"the response is larger than {LARGEST} bytes")
    return bytes(body)
