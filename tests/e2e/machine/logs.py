"""Serves the logs of Pods to the API server, as a kubelet does."""

from __future__ import annotations

import asyncio
import ssl
from contextlib import closing, suppress
from pathlib import Path

import trustme

from tests.e2e.machine.network import HOST


async def serve_logs(folder: Path) -> asyncio.Server:
    """Answers `GET /containerLogs/NAMESPACE/POD/CONTAINER`. The API server does not verify the certificate."""

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError, asyncio.IncompleteReadError):
            namespace, pod = (await reader.readuntil(b"\r\n\r\n")).decode().split("/")[2:4]
            log = (folder / namespace / pod / "log").read_bytes()
            writer.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (len(log), log))
            await writer.drain()

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    trustme.CA().issue_cert(HOST).configure_cert(context)
    return await asyncio.start_server(serve, HOST, 0, ssl=context)
