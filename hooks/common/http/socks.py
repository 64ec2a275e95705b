"""Connects through a SOCKS5 proxy (RFC 1928, RFC 1929), such as `ssh -D`. As in Go, the proxy resolves the name."""

import ssl
from ipaddress import ip_address
from types import MappingProxyType
from typing import Any

from hooks.common.http import (
    URL,
    AnyIOBackend,
    AsyncConnectionPool,
    AsyncHTTPTransport,
    AsyncNetworkStream,
    Limits,
    ProxyError,
)

_VERSION, _CONNECT = b"\5", b"\1\0"
_ANONYMOUS, _PASSWORD = b"\0", b"\2"
_IPV4, _NAME, _IPV6 = b"\1", b"\3", b"\4"
_REPLIES = MappingProxyType(
    {2: "not allowed by its rules", 3: "network unreachable", 4: "host unreachable", 5: "refused by the server"}
)


class SocksTransport(AsyncHTTPTransport):
    def __init__(self, proxy: URL, tls: ssl.SSLContext, limits: Limits) -> None:
        super().__init__(verify=tls)
        # The library's transport takes no backend, and its own SOCKS support needs another package.
        self._pool = AsyncConnectionPool(
            ssl_context=tls,
            max_connections=limits.max_connections,
            max_keepalive_connections=limits.max_keepalive_connections,
            keepalive_expiry=limits.keepalive_expiry,
            network_backend=_SocksBackend(proxy),
        )


class _SocksBackend(AnyIOBackend):
    def __init__(self, proxy: URL) -> None:
        self._proxy = proxy

    async def connect_tcp(
        self, host: str, port: int, timeout: float | None = None, *_more: Any, **_named: Any
    ) -> AsyncNetworkStream:
        stream = await super().connect_tcp(self._proxy.host, self._proxy.port or 1080, timeout)
        try:
            await _Handshake(stream, timeout).run(self._proxy, host, port)
        except BaseException:
            await stream.aclose()
            raise
        return stream


class _Handshake:
    def __init__(self, stream: AsyncNetworkStream, timeout: float | None) -> None:
        self._stream = stream
        self._timeout = timeout

    async def run(self, proxy: URL, host: str, port: int) -> None:
        await self._log_in(proxy)
        reply = await self._ask(_VERSION + _CONNECT + _encode_address(host) + port.to_bytes(2), 4)
        if reply[1]:
            raise ProxyError(_REPLIES.get(reply[1], f"SOCKS error {reply[1]}"))
        length = {_IPV4: 4, _IPV6: 16}.get(reply[3:]) or (await self._read(1))[0]
        await self._read(length + 2)  # the proxy's own address and port

    async def _log_in(self, proxy: URL) -> None:
        reply = await self._ask(_VERSION + _with_length(_ANONYMOUS + (_PASSWORD if proxy.username else b"")), 2)
        if reply[:1] != _VERSION:
            raise ProxyError("it does not use SOCKS5")
        if reply[1:] == _ANONYMOUS:
            return
        login = b"\1" + _with_length(proxy.username.encode()) + _with_length(proxy.password.encode())
        if reply[1:] != _PASSWORD or (await self._ask(login, 2))[1]:
            raise ProxyError("it needs a valid user and password")

    async def _ask(self, message: bytes, length: int) -> bytes:
        await self._stream.write(message, self._timeout)
        return await self._read(length)

    async def _read(self, length: int) -> bytes:
        received = b""
        while len(received) < length:
            if not (part := await self._stream.read(length - len(received), self._timeout)):
                raise ProxyError("it closed the connection")
            received += part
        return received


def _encode_address(host: str) -> bytes:
    try:
        address = ip_address(host)
    except ValueError:
        return _NAME + _with_length(host.encode())
    return (_IPV4 if address.version == 4 else _IPV6) + address.packed


def _with_length(value: bytes) -> bytes:
    if len(value) > 255:
        raise ProxyError("SOCKS5 allows at most 255 bytes for a host, user or password")
    return bytes([len(value)]) + value
