"""The limits of a port, on real sockets. Only tests of a time limit have a short one."""

from __future__ import annotations

import asyncio
import ssl
from contextlib import asynccontextmanager, suppress
from dataclasses import replace

import pytest
import trustme

from hooks.server import Server
from hooks.server.connections import PortLimits
from tests.process.serve.certificates import trusting
from tests.process.serve.process import CALL
from tests.unit.server.world import World

pytestmark = pytest.mark.real_time

PROBE = b"GET /healthz HTTP/1.1\r\n\r\n"
STRANGE = b"POST /v2/vpcs/sync HTTP/1.1\r\n"
POST = STRANGE + b"Authorization: x\r\n"
SYNC = POST + b"Content-Length: %d\r\n\r\n%b" % (len(CALL), CALL)
CHUNKED = POST + b"Transfer-Encoding: chunked\r\n\r\n"


class Line:
    def __init__(self, reader, writer):
        self.reader, self.writer = reader, writer

    async def ask(self, data=b""):
        self.writer.write(data)
        head = await self.reader.readuntil(b"\r\n\r\n")
        await self.reader.readexactly(int(head.split(b"content-length: ")[1].split()[0]))
        return int(head.split()[1])

    async def closed(self):
        with suppress(OSError):
            await self.reader.read()


@asynccontextmanager
async def port(app=None, tls=None, **limits):
    """Yields a function that opens a connection and sends its first bytes."""
    world = World(authorise=lambda headers: None if "authorization" in headers else "no token")
    world.gate.limits = replace(world.gate.limits, budget=600)
    server = Server(app or world.app, tls=tls, limits=replace(PortLimits(header_time=600, body_time=600), **limits))
    lines = []

    async def connect(data=b"", tls=None):
        lines.append(Line(*await asyncio.open_connection(server.host, server.port, ssl=tls)))
        lines[-1].writer.write(data)
        return lines[-1]

    await server.start()
    try:
        async with asyncio.timeout(60):
            yield connect
    finally:
        for line in lines:
            line.writer.transport.abort()
        await server.stop()


def certified():
    ca, context = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    ca.issue_cert("127.0.0.1").configure_cert(context)
    return context, trusting(ca)


TOO_MUCH = {
    "lines": POST + b"a: b\r\n" * 200,
    "endless line": POST + b"a: " + b"b" * 40_000,
    "complete line": PROBE[:-2] + b"a: " + b"b" * 40_000 + b"\r\n\r\n",
    "url": b"GET /" + b"a" * 40_000 + b" HTTP/1.1\r\n\r\n",
    "empty lines": b"\r\n" * 20_000,
    "trailers": CHUNKED + b"1\r\n{\r\n0\r\n" + b"a: b\r\n" * 200,
    "endless trailer": CHUNKED + b"1\r\n{\r\n0\r\na: " + b"b" * 40_000,
    "chunk line": CHUNKED + b"1;" + b"a" * 40_000,
    "unread body": STRANGE + b"Content-Length: 99999999\r\n\r\n" + b"a" * 2**21,
    "pipeline": PROBE * 50,
}


@pytest.mark.parametrize("name", TOO_MUCH)
async def test_too_many_bytes_close_the_connection(name):
    async with port() as connect:
        await (await connect(TOO_MUCH[name])).closed()
        assert await (await connect()).ask(PROBE) == 200


async def test_bodies_and_earlier_requests_do_not_count_as_headers():
    async with port(header_bytes=200) as connect:
        line = await connect()
        chunks = b"".join(b"1\r\n%c\r\n" % byte for byte in CALL) + b"100000\r\n" + b" " * 2**20
        assert await line.ask(CHUNKED + chunks + b"\r\n0\r\n\r\n") == 200
        assert {await line.ask(SYNC) for _ in range(10)} == {200}


async def test_slow_callers_are_dropped():
    unfinished = b"Content-Length: 9\r\n\r\n{"
    async with port(header_time=0.1) as connect:
        for line in [await connect(data) for data in (b"", POST, PROBE + b"G", STRANGE + unfinished)]:
            await line.closed()
        line = await connect(POST + b"a: ")
        closed = asyncio.ensure_future(line.closed())
        while not closed.done():
            line.writer.write(b"b")
            await asyncio.wait([closed], timeout=0.02)
    async with port(header_time=0.1, body_time=0.1) as connect:
        await (await connect(POST + unfinished)).closed()
    async with port(tls=certified()[0], header_time=0.1) as connect:
        await (await connect(b"\x16\x03\x01")).closed()


@pytest.mark.parametrize("encrypted", [False, True])
async def test_strangers_push_out_only_each_other(encrypted):
    tls, trust = certified() if encrypted else (None, None)
    async with port(tls=tls, untrusted=3) as connect:
        metacontroller, denied = await connect(SYNC, trust), await connect(STRANGE + b"\r\n", trust)
        assert (await metacontroller.ask(), await denied.ask()) == (200, 401)
        silent = [await connect() for _ in range(10)]
        for line in (denied, *silent[:7]):
            await line.closed()
        assert await metacontroller.ask(SYNC) == 200
        assert await (await connect(PROBE, trust)).ask() == 200
        assert await (await connect(SYNC, trust)).ask() == 200


async def test_accepted_connections_are_limited_too():
    async with port(trusted=2) as connect:
        lines = [await connect() for _ in range(3)]
        assert [await line.ask(SYNC) for line in lines] == [200] * 3
        await lines[0].closed()
        assert await lines[1].ask(SYNC) == 200


async def test_a_watch_is_not_pushed_out():
    go = asyncio.Event()

    async def app(_scope, _receive, send):
        await send({"type": "http.response.start", "status": 200})
        await go.wait()
        await send({"type": "http.response.body", "body": b"event"})

    async with port(app, untrusted=2) as connect:
        watch = await connect(PROBE)
        await watch.reader.readline()
        silent = [await connect() for _ in range(2)]
        await silent[0].closed()
        go.set()
        await watch.reader.readuntil(b"event")
