"""The HTTP server on real sockets: its ports, and how it stops."""

from __future__ import annotations

import asyncio
import os
import signal
import socket

import pytest
from starlette.applications import Starlette
from starlette.responses import JSONResponse
from starlette.routing import Route

from hooks.common.clock import SystemClock
from hooks.common.deadline import time_left
from hooks.common.http import AsyncClient, ConnectError
from hooks.server import CannotListen, Server, run_servers, stop_signal
from hooks.server.lifecycle import listen
from tests.unit.server.harness import WebhookHarness, hook_call, vpc

pytestmark = pytest.mark.real_time


def _app():
    async def hello(_request):
        return JSONResponse({"hello": "x" * 5000})

    return Starlette(routes=[Route("/hello", hello)])


async def test_responses_on_a_keep_alive_connection_are_not_delayed_by_nagle():
    server, clock = Server(_app()), SystemClock()
    await server.start()
    async with AsyncClient(base_url=server.url) as client:
        await client.get("/hello")
        began = clock.monotonic()
        for _ in range(10):
            await client.get("/hello")
        spent = clock.monotonic() - began
    await server.stop()
    assert spent < 0.3  # with Nagle's algorithm, each takes 44 ms


async def test_several_servers_use_free_ports_and_close_them():
    servers = [Server(_app()), Server(_app())]
    for server in servers:
        await server.start()
    ports = {server.port for server in servers}
    assert 0 not in ports
    assert len(ports) == 2
    async with AsyncClient() as client:
        for server in servers:
            assert (await client.get(f"{server.url}/hello")).status_code == 200
        await asyncio.gather(*(server.stop() for server in servers))
        with pytest.raises(ConnectError):
            await client.get(f"{servers[0].url}/hello")


async def test_a_port_in_use_is_reported_and_an_unstarted_server_can_be_stopped():
    first = Server(_app())
    with pytest.raises(CannotListen, match=f"cannot listen on 127.0.0.1 port {first.port}: .*in use"):
        Server(_app(), port=first.port)
    with pytest.raises(CannotListen, match=r"cannot listen on 192\.0\.2\.1 port 0: "):
        Server(_app(), "192.0.2.1")  # not an address of this machine
    await first.stop()


async def test_sockets_have_the_protocol_tcp():
    created = listen("127.0.0.1", 0)
    assert created.proto == socket.IPPROTO_TCP
    assert created.getsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR)
    created.close()


async def test_a_stopping_server_closes_connections_and_ends_its_passes():
    """Keep-alive connections are served for a short time and then closed. After that no new call is accepted."""
    harness, clock = WebhookHarness(), SystemClock()  # the webhook app, whose `limiter` tracks the running passes
    server, seconds_left, proceed = Server(harness.app), [], asyncio.Event()
    harness.engine.before_reply = proceed.wait  # each pass waits until `proceed` is set

    async def close():  # a cleanup that runs last; it records the time that is left for it
        seconds_left.append(time_left(clock))

    async with stop_signal() as stop, AsyncClient(base_url=server.url) as client:
        serving = asyncio.ensure_future(run_servers([server], harness.limiter, clock, stop, [close]))
        running = asyncio.ensure_future(client.post("/v2/vpcs/sync", json=hook_call()))
        await asyncio.wait({running}, timeout=0.2)
        os.kill(os.getpid(), signal.SIGTERM)
        await stop.wait()
        await asyncio.sleep(0)
        ready = await client.get("/readyz")
        related = await client.post("/v2/vpcs/customize", json=hook_call())
        assert [ready.status_code, related.status_code] == [503, 200]
        assert [ready.headers.get("connection"), related.headers.get("connection")] == [None, "close"]
        proceed.set()
        served = await client.post("/v2/vpcs/sync", json=hook_call(vpc("u-2")))
        assert [served.status_code, served.headers.get("connection")] == [200, "close"]
        assert (await running).headers.get("connection") == "close"
        await asyncio.wait_for(serving, 4)
    assert 1.5 < seconds_left[0] <= 2.6  # SHUTDOWN_TIMEOUT, less 1.5 s for the last responses and SHUTDOWN_DELAY
