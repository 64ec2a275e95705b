from __future__ import annotations

import asyncio
import ssl
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from math import inf

from hooks.common.http import AsyncClient
from hooks.common.http.clients import ApiServerClient

OK = b"HTTP/1.1 200 OK\r\n"
CLOSE = b"<close>"
"""In a scripted response, this makes the server close the connection."""


@asynccontextmanager
async def answering(
    *responses: bytes,
    largest: float = inf,
    tls: ssl.SSLContext | None = None,
    encoding: str = "gzip",
    heads: list[bytes] | None = None,
) -> AsyncIterator[tuple[AsyncClient, asyncio.Queue[int]]]:
    """Yields a client, and a queue with the source port of each request. The same port means the same connection.

    `largest` limits the bytes of a response, and `encoding` is the client's Accept-Encoding. `heads` receives
    the request line and the headers of each request.
    """
    remaining, ports = list(responses), asyncio.Queue[int]()

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(asyncio.IncompleteReadError, OSError):
            close_marker = b""
            while not close_marker:
                head = await reader.readuntil(b"\r\n\r\n")
                if heads is not None:
                    heads.append(head)
                ports.put_nowait(writer.get_extra_info("peername")[1])
                response, close_marker, _ = remaining.pop(0).partition(CLOSE)
                writer.write(response)

    async with await asyncio.start_server(serve, "127.0.0.1", ssl=tls) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        async with ApiServerClient(url, None, lambda: {"accept-encoding": encoding}, largest) as client:
            yield client, ports
