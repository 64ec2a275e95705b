"""Tests the client of the cloud API with its real connection pool, against a server on a local socket."""

import asyncio
import re

import pytest

from hooks.aruba.cloud.client import ClientLimits, CloudClient
from hooks.aruba.cloud.session import CloudUrls
from hooks.aruba.credentials.credential import StaticCredentials
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.common.http import Limits as PoolLimits
from tests.support.time import within

BODY = b'{"access_token": "token-1", "expires_in": 3600}'  # answers the token request, and each write too


class FixedResponder:
    """Sends the same response to every request on a connection."""

    def __init__(self):
        self.handlers = []

    async def handle(self, reader, writer):
        self.handlers.append(asyncio.current_task())
        try:
            while head := await reader.readuntil(b"\r\n\r\n"):
                length = re.search(rb"\r\ncontent-length: *(\d+)", head.lower())
                await reader.readexactly(int(length[1]) if length else 0)
                writer.write(b"HTTP/1.1 200 OK\r\ncontent-type: application/json\r\n")
                writer.write(b"content-length: %d\r\n\r\n%b" % (len(BODY), BODY))
                await writer.drain()
        except (asyncio.IncompleteReadError, ConnectionError):
            pass
        finally:
            writer.close()
            await asyncio.gather(writer.wait_closed(), return_exceptions=True)


@pytest.mark.real_time
@pytest.mark.field_case(88)
@pytest.mark.sweep
async def test_the_pool_still_works_after_many_cancelled_calls():
    responder = FixedResponder()
    server = await asyncio.start_server(responder.handle, "127.0.0.1", 0)
    base = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
    clock = SystemClock()
    async with AsyncClient(limits=PoolLimits(max_connections=10)) as http:
        urls, credentials = CloudUrls(base, f"{base}/token"), StaticCredentials(lambda: ("id-1", "secret-1"))
        cloud = CloudClient(lambda: urls, credentials, http, clock, seeded_random(1), ClientLimits(rate=100_000.0))

        def call():
            return within(8, cloud.write("t", Call("PUT", "/projects/p1", {})))  # tenant "t"

        for attempt in range(300):
            task = asyncio.create_task(call())
            for _ in range(attempt % 13):  # cancels before connecting, while connecting, or during the response
                await asyncio.sleep(0)
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)
        responses = await asyncio.gather(*(call() for _ in range(10)))
        await cloud.drain(5)  # waits up to 5 s for the requests that still run
    await asyncio.gather(*responder.handlers)
    server.close()
    await server.wait_closed()
    assert all(isinstance(response, Live) for response in responses), responses
