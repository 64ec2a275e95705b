"""Limits the connections of a port: their number, their duration, and the bytes outside of bodies.

A connection is untrusted until the app has authenticated a call on it. Untrusted connections have their own slots, and
a new one replaces the oldest. They can therefore neither close Metacontroller's connections nor block a new one.
"""

from __future__ import annotations

import asyncio
import socket
import ssl
from contextlib import suppress
from dataclasses import dataclass

import uvicorn
from starlette.types import Scope
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

TRUST_CALLBACK = "accept_connection"
ACCEPTS_AT_ONCE = 16
"""New connections per iteration of the event loop: few enough that each is read before a later one replaces it."""
CHUNK_OVERHEAD = 16
"""Bytes around a chunk of a body that do not count as headers."""


@dataclass(frozen=True)
class PortLimits:
    """Limits of one port, and of each request on it. Times are in seconds."""

    untrusted: int = 400
    trusted: int = 1000
    header_bytes: int = 32 * 2**10
    """Includes the URL, trailers and chunk extensions."""
    header_lines: int = 100
    header_time: float = 10.0
    """Includes the TLS handshake. The rest of a body may take as long after its response."""
    body_time: float = 60.0
    unread_bytes: int = 2**20
    """Body bytes that an untrusted caller may send after its response. Closing at once could destroy the response."""
    pipelined: int = 8


def trust_connection(scope: Scope) -> None:
    """Tells the listener that the caller of this request is authenticated."""
    if promote := scope.get("state", {}).get(TRUST_CALLBACK):
        promote()


class Listener:
    """Accepts the connections of a socket. The event loop's own server would hide them until the end of a handshake."""

    def __init__(
        self, sock: socket.socket, server: uvicorn.Server, tls: ssl.SSLContext | None, limits: PortLimits
    ) -> None:
        self.server = server
        self.limits = limits
        self._socket = sock
        self._tls = tls
        self._loop = asyncio.get_running_loop()
        self._untrusted: dict[LimitedConnection, None] = {}
        self._trusted: dict[LimitedConnection, None] = {}
        self._opening: dict[LimitedConnection, asyncio.Task[None]] = {}
        sock.setblocking(False)
        self._tick()

    def close(self) -> None:
        """Stops accepting connections, and ends unfinished handshakes. uvicorn closes the other connections."""
        if self._timer.cancelled():
            return
        self._timer.cancel()
        self._loop.remove_reader(self._socket.fileno())
        for connection in list(self._opening):
            connection.drop()

    def promote(self, connection: LimitedConnection) -> None:
        """Marks a connection as trusted, unless all slots for trusted connections are busy."""
        if connection in self._untrusted and _make_room(self._trusted, self.limits.trusted):
            self._trusted[connection] = self._untrusted.pop(connection)

    def is_untrusted(self, connection: LimitedConnection) -> bool:
        return connection not in self._trusted

    def forget(self, connection: LimitedConnection) -> None:
        self._untrusted.pop(connection, None)
        self._trusted.pop(connection, None)

    def _tick(self) -> None:
        """Drops connections that have timed out, and accepts new ones again after an error."""
        self._timer = self._loop.call_later(self.limits.header_time / 10, self._tick)
        self._loop.add_reader(self._socket.fileno(), self._accept)
        for connection in (*self._untrusted, *self._trusted):
            connection.check_timeout()

    def _accept(self) -> None:
        for _ in range(ACCEPTS_AT_ONCE):
            try:
                client, _ = self._socket.accept()
            except (BlockingIOError, ConnectionError):
                return
            except OSError:  # no file descriptor is left
                if not _make_room(self._untrusted, 0):
                    self._loop.remove_reader(self._socket.fileno())
                return
            if _make_room(self._untrusted, self.limits.untrusted):
                connection = LimitedConnection(self, client)
                self._untrusted[connection] = None
                self._opening[connection] = self._loop.create_task(self._open(connection, client))
            else:
                client.close()

    async def _open(self, connection: LimitedConnection, client: socket.socket) -> None:
        try:
            await self._loop.connect_accepted_socket(lambda: connection, client, ssl=self._tls)
        except OSError:  # includes a failed handshake
            self.forget(connection)
        finally:
            del self._opening[connection]


def _make_room(connections: dict[LimitedConnection, None], slots: int) -> bool:
    """Drops the oldest idle connection if all slots are taken. Returns whether a slot is free now."""
    if len(connections) < slots:
        return True
    oldest = next((connection for connection in connections if not connection.busy), None)
    if oldest is not None:
        oldest.drop()
    return oldest is not None


class _OverLimit(Exception):
    """Stops the parser; uvicorn then answers 400 and closes the connection."""


class LimitedConnection(HttpToolsProtocol):
    """uvicorn's HTTP protocol with the limits of `PortLimits`. uvicorn has no such limits itself."""

    def __init__(self, listener: Listener, client: socket.socket) -> None:
        app_state = {TRUST_CALLBACK: lambda: listener.promote(self)}
        super().__init__(listener.server.config, listener.server.server_state, app_state)
        self._listener = listener
        self._limits = listener.limits
        self._socket = client
        self._receiving = True
        self._in_body = False
        self._non_body_bytes = self._header_bytes = self._unread_bytes = 0
        self._set_timeout(self._limits.header_time)

    @property
    def busy(self) -> bool:
        """Whether the caller is waiting for the server, as in a pass or a watch. It then does not time out."""
        return not (self._receiving or self.cycle.response_complete or self.flow.write_paused)

    def check_timeout(self) -> None:
        if self.busy:
            self._set_timeout(self.timeout_keep_alive)
        elif self.loop.time() > self._timeout_at:
            self.drop()

    def drop(self) -> None:
        """Closes the connection without waiting for the caller."""
        self._listener.forget(self)
        with suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)  # during a handshake there is no transport yet
        if self in self.connections:
            self.transport.abort()

    def connection_lost(self, exc: Exception | None) -> None:
        self._listener.forget(self)
        self._unset_keepalive_if_required()  # after a reset, uvicorn's timer would keep the request in memory
        if self in self.connections:
            super().connection_lost(exc)

    def data_received(self, data: bytes) -> None:
        self._begin_request()  # also for empty lines, which the parser skips
        self._non_body_bytes += len(data)  # the parser reports a line only at its end
        if self._in_body and self.cycle.response_complete and self._listener.is_untrusted(self):
            self._unread_bytes += len(data)
        super().data_received(data)
        if self._non_body_bytes > self._limits.header_bytes or self._unread_bytes > self._limits.unread_bytes:
            self.drop()

    def on_message_begin(self) -> None:
        if len(self.pipeline) >= self._limits.pipelined:
            raise _OverLimit
        self._begin_request()
        super().on_message_begin()

    def on_url(self, url: bytes) -> None:
        self._count_header(len(url))
        super().on_url(url)

    def on_header(self, name: bytes, value: bytes) -> None:
        self._count_header(len(name) + len(value))
        super().on_header(name, value)

    def on_headers_complete(self) -> None:
        super().on_headers_complete()
        self._in_body = True
        self._set_timeout(self._limits.body_time)

    def on_body(self, body: bytes) -> None:
        self._non_body_bytes = max(0, self._non_body_bytes - len(body) - CHUNK_OVERHEAD)
        super().on_body(body)

    def on_message_complete(self) -> None:
        self._receiving = self._in_body = False
        self._non_body_bytes = self._header_bytes = self._unread_bytes = 0
        self._set_timeout(self.timeout_keep_alive)
        super().on_message_complete()

    def on_response_complete(self) -> None:
        self._set_timeout(self._limits.header_time if self._receiving else self.timeout_keep_alive)
        if self.cycle.response_complete:
            self.cycle.body = bytearray()  # what the app did not read would stay until the next request
        super().on_response_complete()

    def _begin_request(self) -> None:
        if not self._receiving:
            self._receiving = True
            self._set_timeout(self._limits.header_time)

    def _set_timeout(self, seconds: float) -> None:
        self._timeout_at = self.loop.time() + seconds

    def _count_header(self, size: int) -> None:
        self._header_bytes += size
        if self._header_bytes > self._limits.header_bytes or len(self.headers) >= self._limits.header_lines:
            raise _OverLimit
