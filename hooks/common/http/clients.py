"""Clients of httpx2 that also offer a `ServerSession`. Other clients work too, but more slowly."""

from __future__ import annotations

import os
import ssl
from collections.abc import Callable, Mapping
from functools import cache
from math import inf
from typing import TYPE_CHECKING, Any

from hooks.common.http import URL, AsyncBaseTransport, AsyncClient, ByteStream, ReadError, Request, Response
from hooks.common.http.errors import BROKEN_RESPONSE
from hooks.common.http.proxies import ProxyAddress, ProxyTransport, find_proxy
from hooks.common.http.responses import MemoryAllowance, RequestLimits
from hooks.common.http.tls import system_context

if TYPE_CHECKING:
    from hooks.common.http.session import ServerSession

_FRAMING_HEADERS = ("host", "content-length")
"""The session adds these headers."""
_USED_HEADERS = ("content-type", "date", "etag", "retry-after", "warning")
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
        proxy: ProxyAddress | None = None,
    ) -> None:
        # The API server keeps a connection for 90 s.
        session = _open_session(URL(server), tls, idle=30.0, connections=50, server_name=server_name, proxy=proxy)
        self.cluster = _ClusterTransport(session, headers, max_bytes)
        super().__init__(base_url=server, transport=self.cluster, trust_env=False)


class _ClusterTransport(AsyncBaseTransport):
    def __init__(self, session: ServerSession, headers: Callable[[], Mapping[str, str]], max_bytes: float) -> None:
        self._session = session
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
        """Sends a request without httpx2's client."""
        limits = RequestLimits(max_bytes=self._max_bytes, allowance=allowance)
        response = await self._session.exchange(method, target, {**headers, **self._headers()}, content, limits)
        if not response.complete:
            raise ReadError(BROKEN_RESPONSE)
        used = ((name, value) for name, value in response.headers.items() if name.lower() in _USED_HEADERS)
        pairs = [(name, value.encode(errors="surrogateescape")) for name, value in used]
        return _DecodedResponse(response.status, pairs, response.body)

    async def handle_async_request(self, request: Request) -> Response:
        headers = {name: value for name, value in request.headers.items() if name not in _FRAMING_HEADERS}
        target, allowance = request.url.raw_path.decode(), request.extensions.get("allowance")
        return await self.send(request.method, target, headers, request.content or None, allowance)

    async def aclose(self) -> None:
        await self._session.aclose()


class _DecodedResponse(Response):
    """A response whose content needs none of the library's decoders."""

    def __init__(self, status: int, headers: Any, body: bytes) -> None:
        super().__init__(status, headers=headers, stream=ByteStream(body))
        self._body = body

    @property
    def content(self) -> bytes:
        return self._body


class OutboundClient(AsyncClient):
    """A client for any server, which uses the proxies of the environment."""

    def __init__(self, environ: Mapping[str, str], timeout: float) -> None:
        super().__init__(transport=ProxyTransport(environ), timeout=timeout, follow_redirects=False)
        self._environ = environ
        self._sessions: dict[str, ServerSession] = {}
        self._tls = cache(system_context)

    def session_for(self, origin: str) -> ServerSession:
        """Returns the session for a server that the settings name. Raises ConnectError if its proxy is invalid."""
        if origin not in self._sessions:
            url = URL(origin)
            proxy = find_proxy(url, self._environ)
            tls = self._tls() if url.scheme == "https" or proxy else None
            # A write that meets a closing connection has an unknown result, and gateways close them early.
            self._sessions[origin] = _open_session(url, tls, idle=4.0, connections=100, proxy=proxy)
        return self._sessions[origin]

    async def aclose(self) -> None:
        for session in self._sessions.values():
            await session.aclose()
        await super().aclose()

    async def __aexit__(self, *_exc_info: object, **_kwargs: object) -> None:
        await self.aclose()


def outbound_client(timeout: float = 5.0) -> AsyncClient:
    """Returns the HTTP client for all calls but those to Kubernetes. It uses proxies, and follows no redirects."""
    return OutboundClient(os.environ, timeout)


def _open_session(root: URL, tls: ssl.SSLContext | None, **options: Any) -> ServerSession:
    from hooks.common.http.session import ServerSession  # noqa: PLC0415 - most commands do not need aiohttp's 0.1 s

    return ServerSession(root, tls, **options)
