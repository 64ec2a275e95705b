"""Calls the webhooks cheaply. A complete HTTP client would need more CPU for a call than the pass that is measured."""

from __future__ import annotations

import asyncio
import json
import threading
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import NamedTuple

from hooks.common.http import AsyncBaseTransport, ReadError, Request, Response
from tests.support.manifests import vpc

HOST = "127.0.0.1"
TOKEN = "bench-" * 8
MAX_IDLE_SECONDS = 2.0
"""Seconds after which a connection is not used again, because the server may be closing it."""
PROBE_INTERVAL = 0.25


class Reply(NamedTuple):
    status: int
    headers: dict[str, str]
    body: bytes


class Caller(AsyncBaseTransport):
    """Sends requests to a port on loopback. As a transport, it counts the calls that Metacontroller sees as failed."""

    def __init__(self, port: int) -> None:
        self.failed = 0
        self._port = port
        self._idle: list[tuple[asyncio.StreamReader, asyncio.StreamWriter, float]] = []

    async def send(self, method: str, path: str, body: bytes = b"") -> Reply:
        reader, writer = await self._connection()
        head = (
            f"{method} {path} HTTP/1.1\r\nHost: {HOST}\r\nAuthorization: Bearer {TOKEN}\r\n"
            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n"
        )
        try:
            writer.write(head.encode() + body)
            response = await _read(reader)
        except BaseException:
            writer.close()
            raise
        if response.headers.get("connection") == "close":
            writer.close()
        else:
            self._idle.append((reader, writer, time.monotonic()))
        return response

    async def handle_async_request(self, request: Request) -> Response:
        status = 0
        try:
            status, headers, body = await self.send(request.method, request.url.path, request.content)
        except (OSError, EOFError) as fault:
            raise ReadError(str(fault), request=request) from fault
        finally:
            self.failed += status not in (200, 429)  # 429 only asks Metacontroller to call again later
        return Response(status, headers=headers, content=body)

    async def aclose(self) -> None:
        while self._idle:
            self._idle.pop()[1].close()  # the writer

    async def _connection(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        while self._idle:
            reader, writer, since = self._idle.pop()
            if time.monotonic() - since < MAX_IDLE_SECONDS and not reader.at_eof():
                return reader, writer
            writer.close()
        return await asyncio.open_connection(HOST, self._port)


async def _read(reader: asyncio.StreamReader) -> Reply:
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().lower().split("\r\n")
    headers = dict(line.split(": ", 1) for line in lines)
    body = await reader.readexactly(int(headers.get("content-length", 0)))
    more = headers.get("transfer-encoding") == "chunked"
    while more:
        size = int(await reader.readline(), 16)
        body += (await reader.readexactly(size + 2))[:size]  # each chunk ends with CRLF
        more = size > 0
    return Reply(int(first.split()[1]), headers, body)


@asynccontextmanager
async def probing_customize(port: int) -> AsyncIterator[list[float]]:
    """Calls `customize` again and again, each time on a new connection, and collects the seconds of each call.

    The webhooks cannot see how long a call waits before they read it, and Metacontroller does not record calls that
    time out. The probe has its own thread, so that it does not wait for the fakes.
    """
    parent, done, seconds = vpc(), threading.Event(), []
    parent["metadata"] |= {"uid": "00000000-0000-4000-8000-000000000000", "resourceVersion": "1", "generation": 1}
    body = json.dumps({"controller": {}, "parent": parent}).encode()

    async def probe() -> None:
        while not (seconds and done.is_set()):
            began = time.monotonic()
            async with Caller(port) as caller:
                response = await caller.send("POST", "/v2/vpcs/customize", body)
            assert response.status == 200, response
            seconds.append(time.monotonic() - began)
            await asyncio.sleep(PROBE_INTERVAL)

    thread = asyncio.ensure_future(asyncio.to_thread(asyncio.run, probe()))
    try:
        yield seconds
    finally:
        done.set()
        await thread
