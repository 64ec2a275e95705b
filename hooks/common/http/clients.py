"""Clients of the HTTP library that also offer a `ConnectionPool`. Other clients work too, but more slowly."""

import os
import ssl
from collections.abc import Callable, Mapping
from functools import cache
from math import inf
from typing import Any

from hooks.common.http import URL, AsyncBaseTransport, AsyncClient, ByteStream, ReadError, Request, Response
from hooks.common.http.errors import BROKEN_RESPONSE
from hooks.common.http.pool import ConnectionPool, MemoryAllowance, RequestLimits
from hooks.common.http.proxies import ProxyTransport, proxy_variable
from hooks.common.http.tls import system_context

_FRAMING_HEADERS = ("host", "content-length")
"""The pool adds these headers."""
_USED_HEADERS = ("content-type", "date", "etag", "retry-after")
"""The headers of an API server's response that anybody reads."""


class ApiServerClient(AsyncClient):
    """A client for one API server. It has no time limits: the caller cancels a request, which closes its connection.

    `headers` returns those of every request. `max_bytes` limits the bytes of a response.
    """

    def __init__(
        self,
        server: str,
        tls: ssl.SSLContext | None,
        headers: Callable[[], Mapping[str, str]],
        max_bytes: float = inf,
        server_name: str = "",
    ) -> None:
        # The API server keeps a connection for 90 s.
        pool = ConnectionPool(URL(server), tls, idle=30.0, connections=50, server_name=server_name)
        self.cluster = _ClusterTransport(pool, headers, max_bytes)
        super().__init__(base_url=server, transport=self.cluster, trust_env=False)


class _ClusterTransport(AsyncBaseTransport):
    def __init__(self, pool: ConnectionPool, headers: Callable[[], Mapping[str, str]], max_bytes: float) -> None:
        self._pool = pool
        self._headers = headers
        self._max_bytes = max_bytes

    async def send(
        self,
        method: str,
        target: str,
        headers: Mapping[str, str],
        content: bytes | None,
        allowance: MemoryAllowance | None,
    ) -> Response:
        """Sends a request without the library."""
        limits = RequestLimits(max_bytes=self._max_bytes, allowance=allowance)
        response = await self._pool.exchange(method, target, {**headers, **self._headers()}, content, limits)
        if not response.complete:
            raise ReadError(BROKEN_RESPONSE)
        pairs = [(name, response.headers[name].encode("latin-1")) for name in _USED_HEADERS if name in response.headers]
        return _DecodedResponse(response.status, pairs, response.body)

    async def handle_async_request(self, request: Request) -> Response:
        headers = {name: value for name, value in request.headers.items() if name not in _FRAMING_HEADERS}
        target, allowance = request.url.raw_path.decode(), request.extensions.get("allowance")
        return await self.send(request.method, target, headers, request.content or None, allowance)

    async def aclose(self) -> None:
        self._pool.close()


class _DecodedResponse(Response):
    """A response whose content needs none of the library's decoders."""

    def __init__(self, status: int, headers: Any, body: bytes) -> None:
        super().__init__(status, headers=headers, stream=ByteStream(body))
        self._body = body

    @property
    def content(self) -> bytes:
        return self._body


class OutboundClient(AsyncClient):
    """A client for any server. `direct` says whether a server needs no proxy."""

    def __init__(self, transport: AsyncBaseTransport, timeout: float, direct: Callable[[URL], bool]) -> None:
        super().__init__(transport=transport, timeout=timeout, follow_redirects=False)
        self._needs_no_proxy = direct
        self._pools: dict[str, ConnectionPool | None] = {}
        self._tls = cache(system_context)

    def pool_for(self, origin: str) -> ConnectionPool | None:
        """Returns the pool for a server that the settings name, or None if only the library can reach it."""
        if origin not in self._pools:
            url = URL(origin)
            self._pools[origin] = None
            if url.scheme in ("http", "https") and url.host and not url.userinfo and self._needs_no_proxy(url):
                # A write that meets a closing connection has an unknown result, and gateways close them early.
                tls = self._tls() if url.scheme == "https" else None
                self._pools[origin] = ConnectionPool(url, tls, idle=4.0, connections=100)
        return self._pools[origin]

    async def aclose(self) -> None:
        for pool in filter(None, self._pools.values()):
            pool.close()
        await super().aclose()

    async def __aexit__(self, *_exc_info: object, **_kwargs: object) -> None:
        await self.aclose()


def outbound_client(timeout: float = 5.0) -> AsyncClient:
    """Returns the HTTP client for all calls but those to Kubernetes. It uses proxies, and follows no redirects."""
    return OutboundClient(ProxyTransport(os.environ), timeout, lambda url: not proxy_variable(url, os.environ))
