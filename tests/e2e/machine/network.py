"""Makes Services reachable by name and Pods by address, through proxies, since the tests have no network interface.

Connections are balanced, not requests, as with kube-proxy, and the list of endpoints is slightly outdated.
"""

from __future__ import annotations

import asyncio
import itertools
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.common.http import AsyncClient
from tests.support.types import Object

HOST = "127.0.0.1"
ENDPOINT_LAG = 1.0
"""Seconds for which a list of endpoints is cached."""
_HEAD = re.compile(rb"^(\S+) (?:https?://)?([^/: ]+)(?::(\d+))?")  # the method, the host and the port
_REQUEST = re.compile(rb"[A-Z]+ http://([^/: ]+)\S* HTTP/1.1\r\n")
_SERVICE = re.compile(r"([-a-z0-9]+)\.([-a-z0-9]+)\.svc(?:\.cluster\.local)?\.?")
SLICES = "/apis/discovery.k8s.io/v1/namespaces/{}/endpointslices"


class Streams(NamedTuple):
    reader: asyncio.StreamReader
    writer: asyncio.StreamWriter


class Target(NamedTuple):
    host: str
    port: int


class Network:
    """`pods` maps the addresses of Pods in the cluster to their addresses on this machine."""

    def __init__(self, kube: AsyncClient, pods: Mapping[str, str]) -> None:
        self._kube = kube
        self._pods = pods
        self._round_robin = itertools.count()
        self._cache: dict[tuple[str, str], tuple[float, list[Object], Object]] = {}  # expiry, EndpointSlices, Service
        self._servers: list[asyncio.Server] = []
        self._open: set[asyncio.Task[None]] = set()
        self.proxy = ""
        """The value of HTTP_PROXY and HTTPS_PROXY for a process that calls Services."""

    async def start(self, egress: str) -> None:
        served = await asyncio.start_server(self._serve, HOST, 0)
        self.proxy = f"http://{HOST}:{served.sockets[0].getsockname()[1]}"
        self._servers = [served, await asyncio.start_unix_server(self._serve, egress)]

    async def stop(self) -> None:
        for server in self._servers:
            server.close()
        for task in self._open:
            task.cancel()
        await asyncio.gather(*self._open, return_exceptions=True)

    def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.ensure_future(self._handle(Streams(reader, writer)))
        self._open.add(task)
        task.add_done_callback(self._open.discard)

    async def _handle(self, caller: Streams) -> None:
        """Reads the destination, connects to it, and copies all data in both directions."""
        try:
            head = await caller.reader.readuntil(b"\r\n\r\n")
            while head:
                head = await self._relay(caller, head)
        except (OSError, asyncio.IncompleteReadError):
            pass
        finally:
            caller.writer.close()

    async def _relay(self, caller: Streams, head: bytes) -> bytes:
        """Returns the start of a request for another host: Go uses one connection to a proxy for all of them."""
        method, host, port = _HEAD.match(head).groups()  # type: ignore[union-attr]
        target = await self._resolve(host.decode(), int(port or 80))
        if target is None:
            caller.writer.write(b"HTTP/1.1 502 No endpoint\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
            return b""
        called = Streams(*await asyncio.open_connection(*target))
        if method == b"CONNECT":
            caller.writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
        else:
            called.writer.write(head)
        replies = asyncio.ensure_future(_copy(called.reader, caller.writer))
        try:
            if not (following := await _copy(caller.reader, called.writer, b"" if method == b"CONNECT" else host)):
                await replies
            return following
        finally:
            replies.cancel()
            called.writer.close()

    async def _resolve(self, host: str, port: int) -> Target | None:
        if host in self._pods:
            return Target(self._pods[host], port)
        named = _SERVICE.fullmatch(host)
        return await self._endpoint(named[2], named[1], port) if named else None  # the host is NAME.NAMESPACE.svc

    async def _endpoint(self, namespace: str, name: str, port: int) -> Target | None:
        """Returns a ready endpoint, or one that is still serving if none is ready (KEP-1669)."""
        slices, service = await self._read_endpoints(namespace, name)
        port_name = next((p.get("name") for p in service.get("spec", {}).get("ports", ()) if p["port"] == port), None)
        found = [
            (endpoint["conditions"], Target(self._pods[endpoint["addresses"][0]], at["port"]))
            for item in slices
            for at in item.get("ports") or ()
            for endpoint in item.get("endpoints") or ()
            if at.get("name") == port_name and endpoint["addresses"][0] in self._pods
        ]
        ready = [target for conditions, target in found if conditions.get("ready")]
        usable = ready or [target for conditions, target in found if conditions.get("serving")]
        return usable[next(self._round_robin) % len(usable)] if usable else None

    async def _read_endpoints(self, namespace: str, name: str) -> tuple[list[Object], Object]:
        now = asyncio.get_running_loop().time()
        cached = self._cache.get((namespace, name))
        if cached is None or cached[0] < now:
            query = {"labelSelector": f"kubernetes.io/service-name={name}"}
            slices = (await self._kube.get(SLICES.format(namespace), params=query)).json().get("items", [])
            service = (await self._kube.get(f"/api/v1/namespaces/{namespace}/services/{name}")).json()
            cached = self._cache[namespace, name] = (now + ENDPOINT_LAG, slices, service)
        return cached[1], cached[2]


async def _copy(source: asyncio.StreamReader, sink: asyncio.StreamWriter, host: bytes = b"") -> bytes:
    """Copies until the source ends or the connection breaks, and then closes the sink.

    It stops at a request that is not for `host`, and returns what it has read of it.
    """
    with suppress(OSError):
        while data := await source.read(65536):
            if host and (request := _REQUEST.match(data)) and request[1] != host:
                return data
            sink.write(data)
            await sink.drain()
    with suppress(OSError, RuntimeError):
        sink.close()
    return b""
