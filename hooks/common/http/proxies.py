"""Sends requests through the proxy that the environment names, except those to this machine.

The HTTP library would send those to the proxy too, and its errors would name only the target.
"""

from collections.abc import Mapping
from contextlib import suppress
from ipaddress import ip_address, ip_network

from hooks.common.http import (
    URL,
    AsyncBaseTransport,
    AsyncHTTPTransport,
    ConnectError,
    InvalidURL,
    Limits,
    ProxyError,
    Request,
    Response,
    TransportError,
)

LOOPBACK_HOSTS = "localhost,127.0.0.0/8,::1"
LIMITS = Limits(max_connections=100, max_keepalive_connections=50)


def proxy_variable(url: URL, environ: Mapping[str, str]) -> str:
    """Returns the name of the variable with the proxy for this URL, or an empty text for a direct connection."""
    exceptions = f"{LOOPBACK_HOSTS},{environ.get('no_proxy') or environ.get('NO_PROXY', '')}"
    if any(_matches_no_proxy(entry.strip().lower(), url) for entry in exceptions.split(",")):
        return ""
    names = (f"{url.scheme}_proxy", f"{url.scheme.upper()}_PROXY", "all_proxy", "ALL_PROXY")
    return next((name for name in names if environ.get(name)), "")


def _matches_no_proxy(entry: str, url: URL) -> bool:
    """Matches an entry of NO_PROXY: `*`, an address, a network, or a domain with or without a port."""
    with suppress(ValueError):
        return ip_address(url.host) in ip_network(entry.strip("[]"), strict=False)
    domain = entry.lstrip("*.").removesuffix(f":{url.port or (443 if url.scheme == 'https' else 80)}").rstrip(".")
    return entry == "*" or f".{url.host.rstrip('.')}".endswith(f".{domain}")


class ProxyTransport(AsyncBaseTransport):
    """Chooses the proxy for each request. An invalid proxy address fails only the requests that need that proxy."""

    def __init__(self, environ: Mapping[str, str]) -> None:
        self._environ = environ
        self._pools = {"": AsyncHTTPTransport(limits=LIMITS)}

    async def handle_async_request(self, request: Request) -> Response:
        variable = proxy_variable(request.url, self._environ)
        if not variable:
            return await self._pools[""].handle_async_request(request)
        proxy = self._proxy_url(variable)
        if variable not in self._pools:
            self._pools[variable] = AsyncHTTPTransport(limits=LIMITS, proxy=proxy)
        try:
            return await self._pools[variable].handle_async_request(request)
        except TransportError as cause:
            # The type tells callers whether the request may have arrived. Without a tunnel, it has not.
            error = ConnectError if isinstance(cause, ProxyError) else type(cause)
            reason = str(cause) or type(cause).__name__
            raise error(f"{reason} (through the proxy {proxy.netloc.decode()} of {variable})") from cause

    def _proxy_url(self, variable: str) -> URL:
        text = self._environ[variable]
        with suppress(InvalidURL, UnicodeError):
            proxy = URL(text if "://" in text else f"http://{text}")
            if proxy.scheme in ("http", "https") and proxy.host and 0 <= (proxy.port or 0) < 1 << 16:
                return proxy
        # The value is not shown, because it can contain a password.
        raise ConnectError(f"{variable} is not the address of an HTTP proxy: set it to http://HOST:PORT")

    async def aclose(self) -> None:
        for pool in self._pools.values():
            await pool.aclose()
