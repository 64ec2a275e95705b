"""A stand-in for a Kubernetes Service in front of the replicas of an operator."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from itertools import count

from tests.e2e.controlplane.cluster import HOST


@asynccontextmanager
async def service(ports: list[int]) -> AsyncIterator[int]:
    """Yields one port for all replicas. Like a Service, it chooses a replica for each connection, not for each call.

    The caller may change the list of ports meanwhile.
    """
    turns = count()

    async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError):
            while data := await reader.read(1 << 16):
                writer.write(data)
                await writer.drain()

    async def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError):  # the replica may have just stopped
            from_replica, to_replica = await asyncio.open_connection(HOST, ports[next(turns) % len(ports)])
            await asyncio.gather(copy(reader, to_replica), copy(from_replica, writer))

    with closing(await asyncio.start_server(connect, HOST, 0)) as server:
        yield server.sockets[0].getsockname()[1]
