"""An HTTP transport that sends requests to ASGI apps in the same process, with the behaviour of a network.

If a caller hangs up (timeout, cancellation), the handler continues, as on a real server; only its `receive` reports the
disconnect. Bodies are streamed, so a watch arrives line by line. After `cut`, a host no longer responds: its running
calls are dropped and cancelled, as if the process was killed.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, MutableMapping
from typing import Any

from hooks.common.http import (
    AsyncBaseTransport,
    AsyncByteStream,
    ConnectError,
    ReadError,
    ReadTimeout,
    Request,
    Response,
)

App = Callable[..., Awaitable[None]]
Message = MutableMapping[str, Any]


class _Exchange(AsyncByteStream):
    """One request: what the handler has sent so far, and whether the caller still waits."""

    def __init__(self, request: Request, body: bytes) -> None:
        self.request = request
        self.body: bytes | None = body
        self.sent: asyncio.Queue[Message | None] = asyncio.Queue()
        self.disconnected = asyncio.Event()
        self.is_cut = False
        self.task: asyncio.Task[None] | None = None

    async def receive(self) -> Message:
        if self.body is not None:
            body, self.body = self.body, None
            return {"type": "http.request", "body": body, "more_body": False}
        await self.disconnected.wait()
        return {"type": "http.disconnect"}

    async def send(self, message: Message) -> None:
        if self.disconnected.is_set():
            return
        self.sent.put_nowait(message)

    async def run(self, app: App, scope: dict[str, Any]) -> None:
        try:
            await app(scope, self.receive, self.send)
        finally:
            self.sent.put_nowait(None)

    def cut(self) -> None:
        self.is_cut = True
        self.disconnected.set()
        self.sent.put_nowait(None)
        if self.task is not None:
            self.task.cancel()

    async def next_message(self, timeout: float | None) -> Message | None:
        try:
            if timeout is None:
                message = await self.sent.get()
            else:
                async with asyncio.timeout(timeout):
                    message = await self.sent.get()
        except TimeoutError:
            self.disconnected.set()
            raise ReadTimeout("no answer in time", request=self.request) from None
        if self.is_cut:
            raise ReadError("connection lost", request=self.request)
        return message

    async def __aiter__(self) -> AsyncIterator[bytes]:
        while True:
            message = await self.next_message(None)
            if message is None:
                return
            if message.get("body"):
                yield message["body"]
            if not message.get("more_body", False):
                return

    async def aclose(self) -> None:
        self.disconnected.set()


class Loopback(AsyncBaseTransport):
    """Routes by host name: `hosts` maps a name to an ASGI app. A request arrives after `latency` seconds."""

    def __init__(self, hosts: dict[str, App], latency: float = 0.0) -> None:
        self.hosts = hosts
        self.latency = latency
        self.running: dict[str, dict[_Exchange, None]] = {}
        """In the order of their start. A set would cut them in a different order in each process."""

    def cut(self, host: str) -> None:
        """Drops the running requests of a host and rejects new ones until `hosts` has an app for it again."""
        self.hosts.pop(host, None)
        for exchange in list(self.running.get(host, ())):
            exchange.cut()

    async def handle_async_request(self, request: Request) -> Response:
        body = await request.aread()
        if self.latency:
            await asyncio.sleep(self.latency)
        host = request.url.host
        app = self.hosts.get(host)
        if app is None:
            raise ConnectError(f"nobody listens at {host}", request=request)
        exchange = _Exchange(request, body)
        self.running.setdefault(host, {})[exchange] = None
        exchange.task = asyncio.get_running_loop().create_task(exchange.run(app, _asgi_scope(request)))
        exchange.task.add_done_callback(lambda task: self._on_done(host, exchange, task))
        timeout = request.extensions.get("timeout", {}).get("read")
        try:
            start = await exchange.next_message(timeout)
        except asyncio.CancelledError:
            exchange.disconnected.set()
            raise
        if start is None:
            raise ReadError("connection closed without an answer", request=request)
        return Response(start["status"], headers=start.get("headers", []), stream=exchange, request=request)

    def _on_done(self, host: str, exchange: _Exchange, task: asyncio.Task[None]) -> None:
        del self.running[host][exchange]
        if not task.cancelled():
            task.exception()  # the caller sees an exception of the handler as a lost connection


def _asgi_scope(request: Request) -> dict[str, Any]:
    url = request.url
    return {
        "type": "http",
        "asgi": {"version": "3.0", "spec_version": "2.3"},
        "http_version": "1.1",
        "method": request.method,
        "scheme": url.scheme,
        "path": url.path,
        "raw_path": url.raw_path.split(b"?")[0],
        "query_string": url.query,
        "root_path": "",
        "headers": [(name.lower(), value) for name, value in request.headers.raw],
        "client": ("127.0.0.1", 50000),
        "server": (url.host, url.port or 80),
        "state": {},
        "extensions": {},
    }
