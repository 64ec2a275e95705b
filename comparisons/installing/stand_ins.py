"""Stands in for what a chart needs from containers and storage, since none of them exists on this control plane.

- The API server stores admission webhooks, but does not call them.
- Each APIService reaches one server, which serves no kind.
- Claims are marked as bound.
"""

from __future__ import annotations

import asyncio
import json
import ssl
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from typing import Any

import trustme

from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.controlplane.watching import changes

API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices"


@asynccontextmanager
async def running_stand_ins(cluster: ControlPlane) -> AsyncIterator[None]:
    server = EmptyApi()
    async with cluster.client() as kube:
        with closing(await asyncio.start_unix_server(server.serve, cluster.egress)):
            tasks = asyncio.gather(bind_claims(kube), server.inject_ca(kube))
            try:
                yield
            finally:
                tasks.cancel()
                with suppress(asyncio.CancelledError):
                    await tasks


class EmptyApi:
    """Answers on the socket to which the API server sends all that is meant for Services."""

    def __init__(self) -> None:
        self._ca = trustme.CA()

    async def inject_ca(self, kube: AsyncClient) -> None:
        """Adds its CA to each APIService that leaves this to a container of the chart."""
        bundle = {"spec": {"caBundle": b64encode(self._ca.cert_pem.bytes()).decode()}}
        async for _, item in changes(kube, API_SERVICES):
            if item["spec"].keys() & {"service", "caBundle", "insecureSkipTLSVerify"} == {"service"}:
                await merge_patch(kube, f"{API_SERVICES}/{item['metadata']['name']}", bundle)

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError, asyncio.IncompleteReadError):
            await reader.readuntil(b"\r\n\r\n")  # CONNECT
            writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
            context = self._context("service.test")
            context.sni_callback = self._select_certificate
            await writer.start_tls(context)
            path = (await reader.readuntil(b"\r\n\r\n")).split()[1].decode().partition("?")[0]
            found = path.startswith("/apis/") and path.count("/") == 3  # /apis/GROUP/VERSION
            kinds = {"kind": "APIResourceList", "groupVersion": path.removeprefix("/apis/"), "resources": []}
            head = f"HTTP/1.0 {'200 OK' if found else '404 Not Found'}\r\nContent-Type: application/json\r\n\r\n"
            writer.write((head + json.dumps(kinds if found else {})).encode())
            await writer.drain()

    def _select_certificate(self, connection: Any, name: str | None, _context: ssl.SSLContext) -> None:
        if name:
            connection.context = self._context(name)

    def _context(self, name: str) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self._ca.issue_cert(name).configure_cert(context)
        return context


async def bind_claims(kube: AsyncClient) -> None:
    async for change, claim in changes(kube, "/api/v1/persistentvolumeclaims"):
        if change == "ADDED":
            path = "/api/v1/namespaces/{namespace}/persistentvolumeclaims/{name}/status".format(**claim["metadata"])
            await merge_patch(kube, path, {"status": {"phase": "Bound"}})
