"""Sends requests through the proxy that the environment names, except those to this machine.

The HTTP library would send those to the proxy too, and its errors would name only the target.
"""

import ssl
from collections.abc import Mapping
from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import NamedTuple

from socksio import SOCKSError

from hooks.common.http import (
    URL,
    AsyncBaseTransport,
    AsyncHTTPTransport,
    ConnectError,
    InvalidURL,
    Limits,
    Proxy,
    ProxyError,
    Request,
    Response,
    TransportError,
)
from hooks.common.http.tls import server_name_of, system_context

LOOPBACK_HOSTS = "localhost,127.0.0.0/8,::1"
LIMITS = Limits(max_connections=100, max_keepalive_connections=50)


class ProxyAddress(NamedTuple):
    """A proxy, and the variable or field that names it."""

    url: URL
    source: str

    @property
    def note(self) -> str:
        """For the error of a request."""
        return f"through the proxy {self.url.netloc.decode()} of {self.source}"


def parse_proxy(text: str, source: str) -> ProxyAddress:
    """Raises ValueError if the text is not the address of a proxy."""
    with suppress(InvalidURL, UnicodeError):
        url = URL(text if "://" in text else f"http://{text}")
        if url.scheme in ("http", "https", "socks5", "socks5h") and url.host and 0 <= (url.port or 0) < 1 << 16:
            return ProxyAddress(url, source)
    # The value is not shown, because it can contain a password.
    raise ValueError(f"{source} is not the address of a proxy: set it to http://HOST:PORT or socks5://HOST:PORT")


def proxy_variable(url: URL, environ: Mapping[str, str]) -> str:
    """Returns the name of the variable with the proxy for this URL, or an empty text for a direct connection."""
    exceptions = f"{LOOPBACK_HOSTS},{environ.get('no_proxy') or environ.get('NO_PROXY', '')}"
    if any(_matches_no_proxy(entry, url, dot_is_optional=True) for entry in exceptions.split(",")):
        return ""
    names = (f"{url.scheme}_proxy", f"{url.scheme.upper()}_PROXY", "all_proxy", "ALL_PROXY")
    return next((name for name in names if environ.get(name)), "")


def find_proxy(url: URL, environ: Mapping[str, str]) -> ProxyAddress | None:
    """Raises ConnectError if the proxy for this URL has an invalid address."""
    variable = proxy_variable(url, environ)
    try:
        return parse_proxy(environ[variable], variable) if variable else None
    except ValueError as error:
        raise ConnectError(str(error)) from None


def go_proxy_variable(url: URL, environ: Mapping[str, str]) -> str:
    """Returns the variable that kubectl and Helm use for this URL.

    Go prefers the names in capitals, ignores ALL_PROXY, and matches only subdomains if an entry begins with a dot.
    """
    exceptions = f"127.0.0.0/8,::1,{environ.get('NO_PROXY') or environ.get('no_proxy', '')}".split(",")
    if url.host == "localhost" or any(_matches_no_proxy(entry, url, dot_is_optional=False) for entry in exceptions):
        return ""
    return next((name for name in (f"{url.scheme.upper()}_PROXY", f"{url.scheme}_proxy") if environ.get(name)), "")


def _matches_no_proxy(entry: str, url: URL, *, dot_is_optional: bool) -> bool:
    """Matches an entry of NO_PROXY: `*`, a network, or an address or a domain with or without a port."""
    entry, port = entry.strip().lower(), f":{url.port or (443 if url.scheme == 'https' else 80)}"
    for network in (entry, entry.removesuffix(port)):
        with suppress(ValueError):
            return ip_address(url.host) in ip_network(network.strip("[]"), strict=False)
    domain, host = entry.lstrip("*.").removesuffix(port).rstrip("."), url.host.rstrip(".")
    with_itself = dot_is_optional or not entry.startswith((".", "*."))
    return entry == "*" or host.endswith(f".{domain}") or (with_itself and host == domain)


class FixedProxyTransport(AsyncBaseTransport):
    """Sends all requests through one proxy, which its errors name. As in Go, `tls` also verifies an HTTPS proxy."""

    def __init__(self, proxy: ProxyAddress, tls: ssl.SSLContext, limits: Limits) -> None:
        self._note = proxy.note
        via = Proxy(proxy.url, ssl_context=tls if proxy.url.scheme == "https" else None)
        self._transport = AsyncHTTPTransport(verify=tls, limits=limits, proxy=via)

    async def handle_async_request(self, request: Request) -> Response:
        try:
            return await self._transport.handle_async_request(request)
        except TransportError as cause:
            # The type tells callers whether the request may have arrived. Without a tunnel, it has not.
            error = (ConnectError if isinstance(cause, ProxyError) else type(cause))(str(cause))
            error.add_note(self._note)
            raise error from cause
        except SOCKSError as cause:  # the library does not convert it
            raise ConnectError(f"the proxy does not use SOCKS5 ({self._note})") from cause

    async def aclose(self) -> None:
        await self._transport.aclose()


class ProxyTransport(AsyncBaseTransport):
    """Chooses the proxy for each request. An invalid proxy address fails only the requests that need that proxy."""

    def __init__(self, environ: Mapping[str, str]) -> None:
        self._environ = environ
        self._tls = system_context()
        self._pools: dict[ProxyAddress | None, AsyncBaseTransport] = {
            None: AsyncHTTPTransport(verify=self._tls, limits=LIMITS)
        }

    async def handle_async_request(self, request: Request) -> Response:
        proxy = find_proxy(request.url, self._environ)
        if proxy is not None and proxy not in self._pools:
            self._pools[proxy] = FixedProxyTransport(proxy, self._tls, LIMITS)
        request.extensions = {**request.extensions, "sni_hostname": server_name_of(request.url.raw_host.decode())}
        return await self._pools[proxy].handle_async_request(request)

    async def aclose(self) -> None:
        for pool in self._pools.values():
            await pool.aclose()
