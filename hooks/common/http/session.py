"""Sends the frequent requests to one server with aiohttp, which needs a fraction of httpx2's CPU time.

It keeps no cookies, follows no redirects and never sends a request twice. Its errors are those of httpx2: after
ConnectError or ConnectTimeout, the server has not got the request.
"""

import ssl
from collections.abc import Mapping
from functools import cached_property
from math import inf
from typing import Any

import aiohttp
import aiohttp_socks
import yarl

from hooks.common.http import URL, ConnectError, ConnectTimeout, ReadError, ReadTimeout, TransportError
from hooks.common.http.errors import BAD_HEADER, BROKEN_RESPONSE, describe_refusal
from hooks.common.http.proxies import ProxyAddress
from hooks.common.http.responses import RawResponse, RequestLimits, inflate
from hooks.common.http.tls import server_name_of

MAX_HEADERS = 256
"""A response with more is refused. The API server sends one for each warning."""
MAX_HEADER_BYTES = 64 * 1024
"""The longest header of a response. The default of aiohttp, 8,190 bytes, is too little for a gateway's cookies."""
_COMPRESSIONS = ("gzip", "x-gzip", "deflate")


class ServerSession:
    """The connections to the server at `root`. One that was unused for `idle` seconds is not used again.

    `server_name` is the name in the server's certificate, if that is not the host.
    """

    def __init__(
        self,
        root: URL,
        tls: ssl.SSLContext | None,
        *,
        idle: float,
        connections: int,
        server_name: str = "",
        proxy: ProxyAddress | None = None,
    ) -> None:
        self._origin = f"{root.scheme}://{root.netloc.decode()}"
        self._server_name = server_name_of(server_name) if server_name and root.scheme == "https" else None
        self._proxy = proxy
        self._connector_options: dict[str, Any] = {"ssl": tls or True, "keepalive_timeout": idle, "limit": connections}

    async def exchange(
        self, method: str, target: str, headers: Mapping[str, str], content: bytes | None, limits: RequestLimits
    ) -> RawResponse:
        """Sends one request. `target` is the path with the query."""
        if not all(value.isprintable() for value in headers.values()):
            raise ConnectError(BAD_HEADER)
        if self._proxy:
            _check_login(self._proxy)
        if self._session.closed:
            raise ConnectError("the client is closed")
        request = self._session.request(
            method,
            self._url_of(target),
            headers=headers,
            data=content,
            skip_auto_headers=() if content else ("Content-Type",),
            allow_redirects=False,
            server_hostname=self._server_name,
            timeout=aiohttp.ClientTimeout(connect=limits.connect, total=limits.respond, ceil_threshold=inf),
        )
        try:
            async with request as response:
                body = await _read_body(response, limits)
        except TimeoutError:
            raise ReadTimeout("no response in time") from None
        except TransportError as error:
            if self._proxy:
                error.add_note(self._proxy.note)
            raise
        if body and response.headers.get("content-encoding", "").lower() in _COMPRESSIONS:
            # Without this condition, a hostile server could make us inflate for seconds.
            body = inflate(body, limits) if "gzip" in headers.get("accept-encoding", "") else None
        return RawResponse(response.status, response.headers, body or b"", complete=body is not None)

    async def aclose(self) -> None:
        await self._session.close()

    @cached_property
    def _session(self) -> aiohttp.ClientSession:
        """It is created on first use, because it needs the running event loop."""
        proxy = self._proxy.url if self._proxy else None
        connector: aiohttp.TCPConnector
        if proxy is not None and proxy.scheme.startswith("socks"):
            address = str(proxy.copy_with(scheme="socks5", port=proxy.port or 1080))
            connector = _SocksConnector.from_url(address, rdns=True, **self._connector_options)
            proxy = None
        else:
            connector = _Connector(use_dns_cache=False, **self._connector_options)
        return aiohttp.ClientSession(
            connector=connector,
            proxy=None if proxy is None else str(proxy),
            cookie_jar=aiohttp.DummyCookieJar(),
            auto_decompress=False,
            max_headers=MAX_HEADERS,
            max_field_size=MAX_HEADER_BYTES,
            middlewares=(_send_once,),
        )

    def _url_of(self, target: str) -> yarl.URL:
        try:
            return yarl.URL(self._origin + target)
        except ValueError as error:
            raise ConnectError(str(error)) from None


def _check_login(proxy: ProxyAddress) -> None:
    """Raises ConnectError for a login that the libraries cannot encode. Their own error would quote it."""
    encoding = "ASCII" if proxy.url.scheme.startswith("socks") else "Latin-1"
    try:
        f"{proxy.url.username}{proxy.url.password}".encode(encoding)
    except UnicodeEncodeError:
        cause = f"the login of the proxy in {proxy.source} has a character outside of {encoding}"
        raise ConnectError(f"{cause}: use a user name and a password without such characters") from None


class _Connector(aiohttp.TCPConnector):
    async def connect(self, *args: Any, **kwargs: Any) -> aiohttp.connector.Connection:
        """Whatever fails here, including a proxy's tunnel and TLS, the request has not been sent."""
        try:
            return await super().connect(*args, **kwargs)
        except (TimeoutError, aiohttp_socks.ProxyTimeoutError):
            raise ConnectTimeout("no connection in time") from None
        except aiohttp.ClientHttpProxyError as error:
            raise ConnectError(describe_refusal(f"{error.status} {error.message}")) from None
        except aiohttp_socks.ProxyError as error:
            raise ConnectError(describe_refusal(str(error))) from None
        except Exception as error:  # noqa: BLE001 - each library below has its own errors
            raise ConnectError("the connection failed") from _unwrap(error)


class _SocksConnector(_Connector, aiohttp_socks.ProxyConnector):
    pass


async def _send_once(request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
    """Converts errors before aiohttp sees them. It would repeat a PUT or DELETE whose connection has ended."""
    try:
        return await send(request)
    except TimeoutError:
        raise
    except (aiohttp.ClientError, OSError) as error:
        raise ReadError(BROKEN_RESPONSE) from _unwrap(error)


def _unwrap(error: BaseException) -> BaseException:
    """The error that aiohttp has wrapped has the details, for example of TLS."""
    return error.__cause__ or error


async def _read_body(response: aiohttp.ClientResponse, limits: RequestLimits) -> bytes | None:
    """Returns None if the body breaks off, or as soon as it exceeds a limit."""
    parts, size = [], 0
    try:
        while part := await response.content.readany():
            size += len(part)
            if size > limits.max_bytes or (limits.allowance and not limits.allowance.take(part)):
                return None
            parts.append(part)
    except (aiohttp.ClientError, aiohttp.http.HttpProcessingError, OSError):
        return None
    return b"".join(parts)
