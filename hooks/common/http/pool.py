"""Sends the webhooks' frequent requests over kept HTTP/1.1 connections.

The library's client and transport took a third of all CPU time (RELEASING.md#http). This one can do less: no proxy,
no cookies, no redirects, and no streams, so no watches. The parser is that of uvicorn.

It never sends a request twice, and its errors say whether a request may have arrived. Behind a proxy, the requests to
the cloud use the library instead.
"""

from __future__ import annotations

import asyncio
import re
import select
import socket
import ssl
import sys
import zlib
from collections.abc import Mapping
from contextlib import suppress
from math import inf
from typing import NamedTuple, cast

from aiohappyeyeballs import start_connection
from httptools import HttpParserError, HttpParserUpgrade, HttpResponseParser

from hooks.common.http import URL, ConnectError, ConnectTimeout, PoolTimeout, ReadError, ReadTimeout, WriteError
from hooks.common.http.errors import BROKEN_RESPONSE
from hooks.common.http.tls import server_name_of

MAX_HEADERS = 200
"""The most headers that are read of a response. Further ones are ignored."""
COMPRESSIONS = ("gzip", "x-gzip", "deflate")
_PLAIN_TARGET = re.compile(r"(?:/[\w~%-][\w.~%:-]*)+(?:\?[\w.~%=&+-]+)?", re.ASCII)


class RawResponse(NamedTuple):
    """A response, with header names in lower case. It is not `complete` if its body broke off or was too large."""

    status: int
    headers: Mapping[str, str]
    body: bytes
    complete: bool = True

    @property
    def is_success(self) -> bool:
        return 200 <= self.status < 300


class MemoryAllowance:
    """The memory that the responses to some requests may take together.

    `per_value`: once parsed, even an empty JSON value takes about 64 bytes. With 0, only the text counts.
    """

    def __init__(self, size: int, per_value: int = 64) -> None:
        self.remaining = size
        self._per_value = per_value

    def take(self, data: bytes) -> bool:
        """Subtracts the cost of these bytes, and returns whether they still fit."""
        self.remaining -= len(data) + (self._per_value and self._per_value * sum(map(data.count, b"{[,\n")))
        return self.remaining >= 0


class RequestLimits(NamedTuple):
    """Limits of one request: seconds to connect, seconds for the response, and its size."""

    connect: float | None = None
    respond: float | None = None
    max_bytes: float = inf
    allowance: MemoryAllowance | None = None


class ConnectionPool:
    """The connections to the server at `root`. One that was unused for `idle` seconds is not used again.

    After ConnectError, ConnectTimeout or PoolTimeout the server has not got the request. Nothing is sent twice.
    """

    def __init__(
        self, root: URL, tls: ssl.SSLContext | None, idle: float, connections: int, server_name: str = ""
    ) -> None:
        """`server_name` is the name in the server's certificate, if that is not the host."""
        self._server_name = server_name
        self._root = root
        self._host = f"host: {root.netloc.decode()}"
        self._tls = tls
        self._idle_time = idle
        self._closed = False
        self._slots = asyncio.Semaphore(connections)
        self._idle: list[_Connection] = []

    async def exchange(
        self, method: str, target: str, headers: Mapping[str, str], content: bytes | None, limits: RequestLimits
    ) -> RawResponse:
        """Sends one request. `target` is the path with the query."""
        if not _PLAIN_TARGET.fullmatch(target):
            target = URL(f"http://host{target}").raw_path.decode()
        lines = [f"{method} {target} HTTP/1.1", self._host, *map(": ".join, headers.items())]
        if content is not None or method in ("POST", "PUT", "PATCH"):
            lines.append(f"content-length: {len(content or b'')}")
        if not "".join(lines).isprintable():
            raise WriteError("a header contains a line break or another control character")
        message = "\r\n".join([*lines, "", ""]).encode() + (content or b"")
        if limits.connect is not None and self._slots.locked():  # waiting could delay it beyond its time
            raise PoolTimeout("all connections are in use")
        async with self._slots:
            connection = self._idle_connection(check_closed=method != "GET") or await self._connect(limits.connect)
            try:
                received = await connection.exchange(message, limits)
            except BaseException:
                connection.close()  # otherwise the next request would get this one's response
                raise
            self._idle.append(connection)
        if self._closed:
            self.close()
        if received.headers.get("content-encoding", "").lower() not in COMPRESSIONS or not received.body:
            return received
        # A hostile server could make us inflate for seconds.
        asked_for_gzip = "gzip" in headers.get("accept-encoding", "")
        return _decompress(received, limits) if asked_for_gzip else received._replace(body=b"", complete=False)

    def close(self) -> None:
        self._closed = True
        while self._idle:
            self._idle.pop().close()

    def _idle_connection(self, check_closed: bool) -> _Connection | None:
        """Returns a usable idle connection. `check_closed` costs a system call; it is for requests with effects."""
        while self._idle:
            connection = self._idle.pop()
            if connection.is_usable(self._idle_time) and not (check_closed and connection.is_readable()):
                return connection
            connection.close()
        return None

    async def _connect(self, seconds: float | None) -> _Connection:
        host, port = self._root.raw_host.decode(), self._root.port or (443 if self._tls else 80)
        try:
            async with asyncio.timeout(seconds):
                opening = asyncio.get_running_loop().create_connection(
                    _Connection,
                    sock=await _dial(host, port),
                    ssl=self._tls,
                    server_hostname=server_name_of(self._server_name or host) if self._tls else None,
                )
                return (await opening)[1]
        except TimeoutError:
            raise ConnectTimeout("no connection in time") from None
        except (OSError, UnicodeError) as error:  # UnicodeError: not a host name
            raise ConnectError(str(error)) from error


async def _dial(host: str, port: int) -> socket.socket:
    """Tries the addresses of a host concurrently, so that a dead route, as for IPv6, only costs a moment."""
    if port >= 1 << 16:  # the resolver would use its last 16 bits
        raise OSError(f"{port} is not a port")
    loop = asyncio.get_running_loop()
    addresses = await loop.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    return await start_connection(addresses, happy_eyeballs_delay=0.25)


def _decompress(received: RawResponse, limits: RequestLimits) -> RawResponse:
    """Decompresses a body, but never beyond the limits."""
    inflate = zlib.decompressobj(zlib.MAX_WBITS | 32)  # gzip or deflate
    max_bytes = sys.maxsize if limits.allowance is None else max(0, limits.allowance.remaining) + 1
    with suppress(zlib.error):
        body = inflate.decompress(received.body, int(min(limits.max_bytes, max_bytes)))
        if (limits.allowance is None or limits.allowance.take(body)) and inflate.eof:
            return received._replace(body=body)
    return received._replace(body=b"", complete=False)


class _Connection(asyncio.Protocol):
    """One connection, with one request at a time. The parser calls the methods `on_…`."""

    def __init__(self) -> None:
        self._idle_since = self._bytes_left = -inf
        self._allowance: MemoryAllowance | None = None
        self._loop = asyncio.get_running_loop()
        self._parser = HttpResponseParser(self)
        self._response: asyncio.Future[RawResponse] | None = None
        self._status = 0
        self._headers: dict[str, str] = {}
        self._body: list[bytes] = []

    def is_usable(self, max_idle: float) -> bool:
        return self._loop.time() - self._idle_since < max_idle and not self._socket.is_closing()

    def is_readable(self) -> bool:
        """Whether something has arrived that the event loop has not handled yet, such as the end of the connection."""
        poll = select.poll()
        poll.register(self._socket.get_extra_info("socket").fileno(), select.POLLIN)
        return bool(poll.poll(0))

    async def exchange(self, message: bytes, limits: RequestLimits) -> RawResponse:
        if self._socket.is_closing():
            raise ConnectError("the server closed the connection")
        self._bytes_left, self._allowance = limits.max_bytes, limits.allowance
        response: asyncio.Future[RawResponse] = self._loop.create_future()
        self._response = response
        timer = None if limits.respond is None else self._loop.call_later(limits.respond, self.close, True)
        try:
            self._socket.write(message)
            return await response
        finally:
            if timer is not None:
                timer.cancel()

    def close(self, timed_out: bool = False, cause: Exception | None = None) -> None:
        """Ends the connection, and a running request with what it has got so far."""
        self._socket.abort()
        if self._status:
            self._finish_response(complete=False)
        elif self._response is not None and not self._response.done():
            failure = ReadTimeout("no response in time") if timed_out else ReadError(BROKEN_RESPONSE)
            failure.__cause__ = cause
            self._response.set_exception(failure)
        self._idle_since = -inf

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._socket = cast(asyncio.Transport, transport)

    def connection_lost(self, exc: Exception | None) -> None:
        if exc is None and self._headers.keys().isdisjoint(("content-length", "transfer-encoding")):
            self._finish_response(complete=True)  # such a body ends with the connection
        self.close(cause=exc)
        del self._parser  # it refers to this object, and that cycle would keep 256 KiB of TLS buffers in memory

    def data_received(self, data: bytes) -> None:
        self._bytes_left -= len(data)
        if self._bytes_left < 0 or (self._allowance and not self._allowance.take(data)):
            self.close()
            return
        try:
            self._parser.feed_data(data)
        except (HttpParserError, HttpParserUpgrade):
            self.close()

    def on_message_begin(self) -> None:
        if self._response is None or self._response.done():  # nobody asked, as with a proxy's 408
            self.close()

    def on_header(self, name: bytes, value: bytes) -> None:
        if len(self._headers) < MAX_HEADERS:
            self._headers[name.decode("latin-1").lower()] = value.decode("latin-1").strip()

    def on_headers_complete(self) -> None:
        status = self._parser.get_status_code()
        self._status = status if status >= 200 else 0

    def on_body(self, part: bytes) -> None:
        self._body.append(part)

    def on_message_complete(self) -> None:
        self._idle_since = self._loop.time() if self._response and self._parser.should_keep_alive() else -inf
        self._finish_response(complete=True)

    def _finish_response(self, complete: bool) -> None:
        received = RawResponse(self._status, self._headers, b"".join(self._body) if complete else b"", complete)
        self._status, self._headers, self._body = 0, {}, []
        if received.status and self._response is not None and not self._response.done():
            self._response.set_result(received)
            self._response = None
