"""Serves several ASGI apps in one event loop, each on its own port, and stops them without losing a response."""

import asyncio
import signal
import socket
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager

import uvicorn
from starlette.types import ASGIApp

from hooks.common.clock import Clock
from hooks.common.deadline import Deadline, until
from hooks.server.connections import Listener, PortLimits
from hooks.server.in_flight import InFlightLimiter

BACKLOG = 2048
KEEP_ALIVE = 120
"""Seconds; more than the 90 s for which Metacontroller keeps an idle connection (mc §2.1)."""
SHUTDOWN_TIMEOUT = 5.0
SHUTDOWN_DELAY = 1.0
"""Seconds in which calls on open connections still get a response, with `Connection: close`. Such connections continue
after the Pod has left the endpoints of its Service.
"""
DRAIN_TIMEOUT = 2.0
"""Seconds that running passes get after that."""
FLUSH_TIMEOUT = 1
"""Seconds to finish the last responses; uvicorn takes an integer."""


class Server:
    """Serves one app on one socket; port 0 selects a free port."""

    def __init__(
        self,
        app: ASGIApp,
        host: str = "127.0.0.1",
        port: int = 0,
        tls: ssl.SSLContext | None = None,
        limits: PortLimits | None = None,
    ) -> None:
        self._socket = listen(host, port)
        self._scheme = "http" if tls is None else "https"
        self.host = host
        self.port: int = self._socket.getsockname()[1]
        self._server = uvicorn.Server(_uvicorn_config(app))
        self._tls = tls
        self._limits = limits or PortLimits()
        self._listener: Listener | None = None
        self._main_loop: asyncio.Task[None] | None = None

    @property
    def url(self) -> str:
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{self._scheme}://{host}:{self.port}"

    async def start(self) -> None:
        """Starts to serve. Does not use uvicorn's `serve`, because that installs signal handlers."""
        config = self._server.config
        config.load()
        self._server.lifespan = config.lifespan_class(config)
        await self._server.startup(sockets=[])
        self._listener = Listener(self._socket, self._server, self._tls, self._limits)
        self._main_loop = asyncio.get_running_loop().create_task(self._server.main_loop())

    async def stop(self) -> None:
        """Closes the port, sends the remaining responses, then closes the connections."""
        if self._main_loop is not None and self._listener is not None:
            self._server.should_exit = True
            await self._main_loop
            self._listener.close()
            await self._server.shutdown(sockets=[self._socket])
        self._socket.close()


def _uvicorn_config(app: ASGIApp) -> uvicorn.Config:
    return uvicorn.Config(
        app,
        http="httptools",
        ws="none",
        loop="none",
        lifespan="off",
        log_config=None,
        access_log=False,
        workers=1,
        proxy_headers=False,
        server_header=False,
        date_header=False,  # the local Kubernetes API adds its own; the webhooks need none
        timeout_keep_alive=KEEP_ALIVE,
        timeout_graceful_shutdown=FLUSH_TIMEOUT,
    )


class CannotListen(Exception):
    """The port is in use, or the address does not belong to this machine."""


def listen(host: str, port: int) -> socket.socket:
    """Returns a listening socket. Raises `CannotListen`.

    The protocol is explicit, because asyncio turns Nagle's algorithm off only then. With it, each response on an open
    connection takes 44 ms longer.
    """
    listener: socket.socket | None = None
    try:
        family, kind, _, _, address = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
        listener = socket.socket(family, kind, socket.IPPROTO_TCP)
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(address)
        listener.listen(BACKLOG)
    except OSError as error:
        if listener is not None:
            listener.close()
        raise CannotListen(f"cannot listen on {host} port {port}: {error.strerror}") from None
    return listener


@asynccontextmanager
async def stop_signal() -> AsyncIterator[asyncio.Event]:
    """Yields an event that SIGTERM and SIGINT set."""
    loop, stop = asyncio.get_running_loop(), asyncio.Event()
    signals = (signal.SIGTERM, signal.SIGINT)
    for number in signals:
        loop.add_signal_handler(number, stop.set)
    try:
        yield stop
    finally:
        for number in signals:
            loop.remove_signal_handler(number)


async def run_servers(
    servers: Sequence[Server],
    limiter: InFlightLimiter,
    clock: Clock,
    stop: asyncio.Event,
    closing: Sequence[Callable[[], Awaitable[None]]] = (),
) -> None:
    """Serves until `stop` is set, then ends within `SHUTDOWN_TIMEOUT` seconds.

    It first reports that it is not ready, then closes open connections, waits for running passes, awaits `closing` (for
    example to send the last Events), and closes the sockets.
    """
    for server in servers:
        await server.start()
    await stop.wait()
    deadline = Deadline(clock.monotonic() + SHUTDOWN_TIMEOUT - 1.5 * FLUSH_TIMEOUT)
    limiter.stopping = True
    await clock.sleep(SHUTDOWN_DELAY)
    await limiter.drain(DRAIN_TIMEOUT)
    with until(deadline):
        await asyncio.gather(*(close() for close in closing))
    await asyncio.gather(*(server.stop() for server in servers))
