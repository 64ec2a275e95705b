"""Sends one HTTP request within a deadline. Only this module uses the HTTP client.

Sessions and the token endpoint share one `CloudTransport`, with its connection pool, its limits and its observer.
"""

import asyncio
from collections.abc import Mapping
from contextlib import ExitStack
from typing import NamedTuple
from urllib.parse import urlencode, urlsplit
from weakref import WeakValueDictionary

from hooks.aruba.cloud.errors import busy_failure, connection_failure
from hooks.aruba.cloud.exchanges import Exchange, ExchangeObserver, ignore_exchange
from hooks.aruba.cloud.tasks import DetachedTasks, wait_for
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.clock import Clock
from hooks.common.deadline import time_left, time_limit
from hooks.common.http import URL, AsyncClient, HTTPError, InvalidURL, Request, Response, StreamError, Timeout
from hooks.common.http.clients import OutboundClient
from hooks.common.http.responses import RawResponse, RequestLimits

MIN_REQUEST_TIME = 0.3
"""No request starts with fewer seconds than this before its deadline."""
CONNECT_TIMEOUT = 5.0
MAX_SLOT_WAIT = 2.0
"""Longest time in seconds that a request waits for a free slot."""
CANCEL_GRACE = 10.0
"""Seconds after the deadline when a request that still runs is cancelled."""
SLOTS_PER_PROJECT = 16
"""Parallel reads, and parallel writes, in one project: one that hangs must not take all slots."""
MAX_RESPONSE_BYTES = 32 * 1024 * 1024


class CloudRequest(NamedTuple):
    """A request to send; `label` names it in metrics. It is not sent after `leave_by`, in monotonic seconds."""

    method: str
    url: str
    label: str
    headers: Mapping[str, str]
    params: Mapping[str, str] | None = None
    content: bytes | None = None
    data: Mapping[str, str] | None = None
    leave_by: float | None = None
    credentials: tuple[str, ...] = ()
    """The token and the API key, which an observer must not show."""

    def __repr__(self) -> str:
        return f"Message({self.method} {self.url})"


class CloudTransport:
    """The shared HTTP client and its limits. Writes have a limit of their own, so that reads cannot delay a create."""

    def __init__(
        self,
        http: AsyncClient,
        clock: Clock,
        agent: str,
        in_flight: int = 50,
        observe: ExchangeObserver = ignore_exchange,
    ) -> None:
        self._http = http
        self._clock = clock
        self._headers = {"accept-encoding": "gzip", "user-agent": agent}
        self._observe = observe
        self._reads = asyncio.Semaphore(in_flight)
        self._writes = asyncio.Semaphore(in_flight)
        self._projects: WeakValueDictionary[tuple[str, bool], asyncio.Semaphore] = WeakValueDictionary()
        self.tasks = DetachedTasks()

    async def exchange(self, message: CloudRequest, project: str = "") -> RawResponse | Failure:
        """Sends the request once. It continues if the deadline passes or the caller is cancelled."""
        with ExitStack() as acquired:
            with time_limit(self._clock, MAX_SLOT_WAIT + MIN_REQUEST_TIME):
                for slots in self._semaphores(project, message.method == "GET"):
                    if not await self._acquire(slots):
                        return busy_failure("the operator's limit of parallel requests to the cloud is reached")
                    acquired.callback(slots.release)
            now = self._clock.monotonic()
            remaining = time_left(self._clock)
            too_late = _check_time_left(message, now, remaining)
            if too_late is not None:
                return too_late
            held_slots = acquired.pop_all()
        task = self.tasks.start(self._send_and_observe(message, remaining))
        task.add_done_callback(lambda _: held_slots.close())
        return await wait_for(task, remaining) or Failure(
            Cause.TECHNICAL, f"{URL(message.url).host} did not answer {message.method} within {remaining:.0f} s"
        )

    def _semaphores(self, project: str, reads: bool) -> tuple[asyncio.Semaphore, ...]:
        shared = self._reads if reads else self._writes
        if not project:
            return (shared,)
        return self._projects.setdefault((project, reads), asyncio.Semaphore(SLOTS_PER_PROJECT)), shared

    async def _acquire(self, slots: asyncio.Semaphore) -> bool:
        if not slots.locked():
            return await slots.acquire()
        remaining = time_left(self._clock) - MIN_REQUEST_TIME
        try:
            async with asyncio.timeout(remaining):
                return await slots.acquire()
        except TimeoutError:
            return False

    async def _send_and_observe(self, message: CloudRequest, remaining: float) -> RawResponse | Failure:
        began = self._clock.monotonic()
        response: RawResponse | Failure
        try:
            async with asyncio.timeout(remaining + CANCEL_GRACE):
                response = await self._send_request(message, remaining)
        except (HTTPError, InvalidURL, StreamError, TimeoutError) as error:
            response = connection_failure(error, URL(message.url).host)
        self._observe(
            Exchange(
                method=message.method,
                path=urlsplit(message.url).path,
                label=message.label,
                query=message.params or {},
                content=message.content,
                response=response,
                seconds=self._clock.monotonic() - began,
                credentials=message.credentials,
            )
        )
        return response

    async def _send_request(self, message: CloudRequest, remaining: float) -> RawResponse:
        """Sends the request without the client's defaults, which include cookies set for other credentials."""
        setup_time = min(remaining - 0.1, self._setup_timeout(message))
        url = f"{message.url}?{urlencode(message.params)}" if message.params else message.url
        headers, content = {**self._headers, **message.headers}, message.content
        if message.data is not None:
            headers["content-type"], content = "application/x-www-form-urlencoded", urlencode(message.data).encode()
        origin = "/".join(url.split("/", 3)[:3])
        if isinstance(self._http, OutboundClient):
            connect = min(CONNECT_TIMEOUT, 2 * setup_time, remaining - 0.1)
            bounds = RequestLimits(connect=connect, respond=remaining - 0.1, max_bytes=MAX_RESPONSE_BYTES)
            session = self._http.session_for(origin)
            return await session.exchange(message.method, url.removeprefix(origin), headers, content, bounds)
        # Any other client calls a simulated cloud in this process.
        connect = min(CONNECT_TIMEOUT, setup_time)
        timeout = Timeout(remaining - 0.1, connect=connect, pool=min(MAX_SLOT_WAIT, setup_time))
        extensions = {"timeout": timeout.as_dict()}
        request = Request(message.method, url, headers=headers, content=content, extensions=extensions)
        return await self._send_httpx(request)

    def _setup_timeout(self, message: CloudRequest) -> float:
        """Returns the time limit for each of the three steps before sending: pool, connection, TLS handshake."""
        if message.leave_by is None:
            return CONNECT_TIMEOUT
        return max(0.1, (message.leave_by - self._clock.monotonic()) / 3)

    async def _send_httpx(self, request: Request) -> RawResponse:
        response = await self._http.send(request, stream=True, follow_redirects=False, auth=None)
        try:
            body = await _read_body(response)
        except (HTTPError, StreamError):
            return RawResponse(response.status_code, response.headers, b"", complete=False)
        finally:
            await response.aclose()
        return RawResponse(response.status_code, response.headers, body)


def _check_time_left(message: CloudRequest, now: float, remaining: float) -> Failure | None:
    if message.leave_by is not None and now > message.leave_by:
        return busy_failure("the request was delayed for too long and was not sent", 1.0)
    return busy_failure("no time is left in this pass for another request") if remaining < MIN_REQUEST_TIME else None


async def _read_body(response: Response) -> bytes:
    body = bytearray()
    async for chunk in response.aiter_bytes():
        body += chunk
        if len(body) > MAX_RESPONSE_BYTES:
            raise StreamError(f"the response is larger than {MAX_RESPONSE_BYTES} bytes")
    return bytes(body)
