"""Which proxy a request uses, and the messages when a proxy fails."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.http import URL, AsyncClient, ConnectError
from hooks.common.http.clients import outbound_client
from hooks.common.http.errors import describe_connection_error
from hooks.common.http.proxies import ProxyTransport, go_proxy_variable, proxy_variable


@pytest.mark.parametrize(
    ("url", "no_proxy", "variable"),
    [
        ("https://api.example", "", "HTTPS_PROXY"),
        ("https://api.example.", ",", "HTTPS_PROXY"),
        ("http://api.example", "", "all_proxy"),
        ("http://127.0.0.2:8080", "", ""),
        ("http://localhost:8080", "other", ""),
        ("http://[::1]:8080", "", ""),
        ("https://localhost.example", "", "HTTPS_PROXY"),
        ("https://api.example", "*", ""),
        ("https://api.example", "other, Example", ""),
        ("https://api.example", "ample", "HTTPS_PROXY"),
        ("https://api.example", "api.example:443", ""),
        ("https://api.example", "api.example:444", "HTTPS_PROXY"),
        ("http://source.flux.svc.cluster.local./x", ".cluster.local", ""),
        ("https://10.1.2.3", "10.0.0.0/8", ""),
        ("https://11.1.2.3", "10.0.0.0/8", "HTTPS_PROXY"),
    ],
)
def test_which_proxy_a_request_uses(url, no_proxy, variable):  # `variable` names the proxy; "" means no proxy
    assert proxy_variable(URL(url), {"HTTPS_PROXY": "one", "all_proxy": "two", "NO_PROXY": no_proxy}) == variable


@pytest.mark.parametrize(
    ("url", "no_proxy", "variable"),
    [
        ("https://api.example", "", "HTTPS_PROXY"),
        ("http://api.example", "", ""),
        ("https://localhost:6443", "", ""),
        ("https://api.example", ".example", ""),
        ("https://api.example", "api.example", ""),
        ("https://api.example", ".api.example,*.api.example", "HTTPS_PROXY"),
        ("https://[fd00::1]:6443", "[fd00::1]:6443", ""),
        ("https://[fd00::1]:6443", "[fd00::1]:443", "HTTPS_PROXY"),
    ],
)
def test_which_proxy_a_command_uses_for_kubernetes(url, no_proxy, variable):
    environ = {"HTTPS_PROXY": "one", "https_proxy": "two", "ALL_PROXY": "three", "NO_PROXY": no_proxy}
    assert go_proxy_variable(URL(url), environ) == variable  # by the rules of Go, as in kubectl


@pytest.mark.real_time
async def test_a_refused_tunnel_is_a_connect_error_that_names_the_proxy_without_its_password(monkeypatch):
    requests = []

    async def refuse(reader, writer):
        requests.append(await reader.readuntil(b"\r\n\r\n"))
        writer.write(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
        address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        monkeypatch.setenv("https_proxy", f"me:example@{address}")
        monkeypatch.setenv("no_proxy", "other")
        async with outbound_client(timeout=90) as http:
            with pytest.raises(ConnectError) as caught:
                await http.post("https://api.example/projects")
    cause = f"the proxy refused the connection: 403 Forbidden (through the proxy {address} of https_proxy)"
    assert describe_connection_error(caught.value) == cause
    assert requests[0].startswith(b"CONNECT api.example:443 ")
    assert b"Proxy-Authorization: Basic " in requests[0]


@pytest.mark.parametrize("value", ["socks4://proxy:1080", "http://proxy:port", "http://", "proxy:99999"])
async def test_an_invalid_proxy_is_named(value):
    async with AsyncClient(transport=ProxyTransport({"HTTPS_PROXY": value})) as http:
        with pytest.raises(ConnectError, match="HTTPS_PROXY is not the address of a proxy"):
            await http.get("https://api.example")


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.real_time
async def test_a_proxy_that_does_not_use_socks_is_named(monkeypatch, failed_socks_handshake):
    """The fixture `failed_socks_handshake` ignores the warning about a socket that the HTTP library leaves open."""

    async def respond(reader, writer):
        await reader.read(1)
        writer.write(b"HTTP/1.1 400 Bad Request\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(respond, "127.0.0.1", 0) as server:
        monkeypatch.setenv("https_proxy", f"socks5://127.0.0.1:{server.sockets[0].getsockname()[1]}")
        monkeypatch.setenv("no_proxy", "other")
        async with outbound_client(timeout=90) as http:
            with pytest.raises(ConnectError, match=r"does not use SOCKS5 .* of https_proxy"):
                await http.post("https://api.example/projects")
