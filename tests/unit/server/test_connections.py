"""The limits of the webhook server's TCP port, on real sockets. Timeouts are long, except in the tests of a timeout."""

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
from tests.process.serve.process import CALL_BODY  # the JSON body of a webhook call for a VPC
from tests.unit.server.harness import WebhookHarness

pytestmark = pytest.mark.real_time

GET_HEALTHZ = b"GET /healthz HTTP/1.1\r\n\r\n"
UNAUTHENTICATED_POST = b"POST /v2/vpcs/sync HTTP/1.1\r\n"
POST = UNAUTHENTICATED_POST + b"Authorization: x\r\n"
SYNC = POST + b"Content-Length: %d\r\n\r\n%b" % (len(CALL_BODY), CALL_BODY)
CHUNKED = POST + b"Transfer-Encoding: chunked\r\n\r\n"


class Connection:
    def __init__(self, reader, writer):
        self.reader, self.writer = reader, writer

    async def send_and_read_status(self, data=b""):
        self.writer.write(data)
        head = await self.reader.readuntil(b"\r\n\r\n")
        await self.reader.readexactly(int(head.split(b"content-length: ")[1].split()[0]))
        return int(head.split()[1])

    async def until_closed(self):
        """If the server does not close the connection, the timeout of `listening_port` fails the test."""
        with suppress(OSError):
            await self.reader.read()


@asynccontextmanager
async def listening_port(app=None, tls=None, **limits):
    """Starts a server and yields `connect`. `trusted` limits the authenticated connections, `untrusted` the others."""
    harness = WebhookHarness(authorise=lambda headers: None if "authorization" in headers else "no token")
    harness.limiter.limits = replace(harness.limiter.limits, budget=600)  # the seconds that a pass may take
    server = Server(app or harness.app, tls=tls, limits=replace(PortLimits(header_time=600, body_time=600), **limits))
    connections = []

    async def connect(data=b"", tls=None):
        connections.append(Connection(*await asyncio.open_connection(server.host, server.port, ssl=tls)))
        connections[-1].writer.write(data)
        return connections[-1]

    await server.start()
    try:
        async with asyncio.timeout(60):
            yield connect
    finally:
        for connection in connections:
            connection.writer.transport.abort()
        await server.stop()


def tls_contexts():
    ca, context = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    ca.issue_cert("127.0.0.1").configure_cert(context)
    return context, trusting(ca)  # the server's context, and a client's context that trusts it


# The defaults of PortLimits are 100 header lines, 32 KiB of headers, 1 MiB of unread body and 8 pipelined requests.
OVERSIZED_REQUESTS = {
    "many header lines": POST + b"a: b\r\n" * 200,
    "endless header line": POST + b"a: " + b"b" * 40_000,
    "long header line": GET_HEALTHZ[:-2] + b"a: " + b"b" * 40_000 + b"\r\n\r\n",
    "long url": b"GET /" + b"a" * 40_000 + b" HTTP/1.1\r\n\r\n",
    "empty lines": b"\r\n" * 20_000,
    "many trailers": CHUNKED + b"1\r\n{\r\n0\r\n" + b"a: b\r\n" * 200,
    "endless trailer": CHUNKED + b"1\r\n{\r\n0\r\na: " + b"b" * 40_000,
    "long chunk extension": CHUNKED + b"1;" + b"a" * 40_000,
    "unread body": UNAUTHENTICATED_POST + b"Content-Length: 99999999\r\n\r\n" + b"a" * 2**21,
    "many pipelined requests": GET_HEALTHZ * 50,
}


@pytest.mark.parametrize("name", OVERSIZED_REQUESTS)
async def test_too_many_bytes_close_the_connection(name):
    async with listening_port() as connect:
        await (await connect(OVERSIZED_REQUESTS[name])).until_closed()
        assert await (await connect()).send_and_read_status(GET_HEALTHZ) == 200


async def test_bodies_and_earlier_requests_do_not_count_as_headers():
    async with listening_port(header_bytes=200) as connect:
        connection = await connect()
        chunks = b"".join(b"1\r\n%c\r\n" % byte for byte in CALL_BODY)
        chunks += b"100000\r\n" + b" " * 2**20  # a chunk of 1 MiB
        assert await connection.send_and_read_status(CHUNKED + chunks + b"\r\n0\r\n\r\n") == 200
        assert {await connection.send_and_read_status(SYNC) for _ in range(10)} == {200}


async def test_slow_callers_are_dropped():
    unfinished = b"Content-Length: 9\r\n\r\n{"
    async with listening_port(header_time=0.1) as connect:
        for connection in [
            await connect(data) for data in (b"", POST, GET_HEALTHZ + b"G", UNAUTHENTICATED_POST + unfinished)
        ]:
            await connection.until_closed()
        connection = await connect(POST + b"a: ")
        closed = asyncio.ensure_future(connection.until_closed())
        while not closed.done():
            connection.writer.write(b"b")
            await asyncio.wait([closed], timeout=0.02)
    async with listening_port(header_time=0.1, body_time=0.1) as connect:
        await (await connect(POST + unfinished)).until_closed()
    async with listening_port(tls=tls_contexts()[0], header_time=0.1) as connect:
        await (await connect(b"\x16\x03\x01")).until_closed()  # the start of a TLS handshake


@pytest.mark.parametrize("encrypted", [False, True])
async def test_unauthenticated_connections_displace_only_each_other(encrypted):
    tls, trust = tls_contexts() if encrypted else (None, None)
    async with listening_port(tls=tls, untrusted=3) as connect:
        metacontroller, denied = await connect(SYNC, trust), await connect(UNAUTHENTICATED_POST + b"\r\n", trust)
        assert (await metacontroller.send_and_read_status(), await denied.send_and_read_status()) == (200, 401)
        silent = [await connect() for _ in range(10)]
        for connection in (denied, *silent[:7]):  # only the newest three are kept
            await connection.until_closed()
        assert await metacontroller.send_and_read_status(SYNC) == 200
        assert await (await connect(GET_HEALTHZ, trust)).send_and_read_status() == 200
        assert await (await connect(SYNC, trust)).send_and_read_status() == 200


async def test_authenticated_connections_are_limited_too():
    async with listening_port(trusted=2) as connect:
        connections = [await connect() for _ in range(3)]
        assert [await connection.send_and_read_status(SYNC) for connection in connections] == [200] * 3
        await connections[0].until_closed()
        assert await connections[1].send_and_read_status(SYNC) == 200


async def test_idle_connections_do_not_displace_a_streaming_response():
    proceed = asyncio.Event()

    async def app(_scope, _receive, send):
        await send({"type": "http.response.start", "status": 200})
        await proceed.wait()
        await send({"type": "http.response.body", "body": b"event"})

    async with listening_port(app, untrusted=2) as connect:
        watch = await connect(GET_HEALTHZ)
        await watch.reader.readline()
        silent = [await connect() for _ in range(2)]
        await silent[0].until_closed()
        proceed.set()
        await watch.reader.readuntil(b"event")
