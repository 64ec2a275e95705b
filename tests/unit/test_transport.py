"""Tests the HTTP transport to the API server and the cloud, against a local server that sends scripted bytes."""

from __future__ import annotations

import asyncio
import gzip
import socket
import ssl
from base64 import b64encode
from contextlib import aclosing
from pathlib import Path

import pytest
import trustme
import uvloop

from hooks.aruba.cloud.transport import CloudRequest, CloudTransport
from hooks.aruba.model.failure import Failure
from hooks.common.clock import SystemClock
from hooks.common.http import URL, ConnectError, ConnectTimeout, ReadError, ReadTimeout
from hooks.common.http.clients import ApiServerClient, outbound_client
from hooks.common.http.responses import RawResponse, RequestLimits
from hooks.common.http.session import MAX_HEADERS, ServerSession
from tests.support.time import within
from tests.unit.scripted_server import CLOSE, OK, answering

pytestmark = pytest.mark.real_time

PLAIN = OK + b"Content-Length: 2\r\n\r\n{}"  # a complete, uncompressed response
ZIPPED = gzip.compress(b"{}")
GZIP_BOMB = OK + b"Content-Encoding: gzip\r\n\r\n" + gzip.compress(b" " * 10_000) + CLOSE


COMPLETE_RESPONSES = {
    "Content-Length": (PLAIN, True),
    "chunks": (OK + b"Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n1\r\n}\r\n0\r\n\r\n", True),
    "gzip": (OK + b"Content-Encoding: gzip\r\nContent-Length: %d\r\n\r\n%s" % (len(ZIPPED), ZIPPED), True),
    "unknown encoding": (PLAIN.replace(OK, OK + b"Content-Encoding: UTF-8\r\n"), True),
    "100 Continue": (b"HTTP/1.1 100 Continue\r\n\r\n" + PLAIN, True),
    "close header": (OK + b"Connection: close\r\nContent-Length: 2\r\n\r\n{}", False),
    "body ends with the connection": (OK + b"\r\n{}" + CLOSE, False),
    "unrequested response": (PLAIN + b"HTTP/1.1 408 Timeout\r\nContent-Length: 0\r\n\r\n", False),
}
"""Complete responses, and whether the connection can be used again after each."""


@pytest.mark.parametrize(("response", "kept"), COMPLETE_RESPONSES.values(), ids=COMPLETE_RESPONSES)
async def test_a_response_is_read_and_its_connection_kept_if_possible(response: bytes, kept: bool) -> None:
    async with answering(response, PLAIN) as (client, ports):
        assert [(await client.get("/")).json() for _ in range(2)] == [{}, {}]
        assert (await ports.get() == await ports.get()) is kept


@pytest.mark.parametrize("response", [CLOSE, PLAIN[:-1] + CLOSE, b"SSH-2.0\r\n"], ids=["empty", "cut off", "SSH"])
async def test_a_broken_response_fails_only_its_own_request(response: bytes) -> None:
    async with answering(response, PLAIN) as (client, _):
        with pytest.raises(ReadError):
            await client.get("/")
        assert (await client.get("/")).json() == {}


async def test_the_connection_of_a_cancelled_request_is_not_used_again() -> None:
    async with answering(b"", PLAIN) as (client, ports):
        waiting = asyncio.ensure_future(client.get("/"))
        first = await ports.get()
        waiting.cancel()
        await asyncio.wait({waiting})
        assert (await client.get("/")).json() == {}
        assert await ports.get() != first


async def test_all_warnings_of_the_api_server_reach_the_caller() -> None:
    warnings = b'Warning: 299 - "first"\r\nWarning: 299 - "second"\r\n'
    async with answering(PLAIN.replace(OK, OK + warnings)) as (client, _):
        assert (await client.get("/")).headers["Warning"] == '299 - "first", 299 - "second"'


async def test_header_injection_and_a_closed_port_are_errors() -> None:
    async with ApiServerClient("http://127.0.0.1:1", tls=None, headers=dict) as client:
        with pytest.raises(ConnectError, match="header has a character"):
            await client.get("/", headers={"Impersonate-User": "a\r\nImpersonate-Group: system:masters"})
        with pytest.raises(ConnectError):
            await client.get("/")


@pytest.mark.parametrize("response", [GZIP_BOMB, OK + b"\r\n" + b" " * 1000 + CLOSE], ids=["gzip", "long"])
async def test_a_response_that_could_fill_the_memory_is_refused(response: bytes) -> None:
    async with answering(response, PLAIN, largest=500) as (client, _):
        with pytest.raises(ReadError):
            await client.get("/")
        assert (await client.get("/")).json() == {}


async def test_a_gzip_response_is_an_error_unless_the_request_accepted_gzip() -> None:
    async with answering(COMPLETE_RESPONSES["gzip"][0], encoding="identity") as (client, _):
        with pytest.raises(ReadError):
            await client.get("/")


@pytest.mark.parametrize("url", ["http://a..localhost", "http://127.0.0.1:65537"])
async def test_an_impossible_address_is_a_failure_and_nothing_is_sent(url: str) -> None:
    assert not (await create_at(url)).sent  # `sent`: the request may have had an effect


async def create_at(url: object) -> RawResponse | Failure:
    """Sends a create request to the cloud at this URL, as `serve` does."""
    async with outbound_client() as http:
        message, clock = CloudRequest("POST", f"{url}/projects", "projects", {}), SystemClock()
        return await within(60, CloudTransport(http, clock, "test").exchange(message))


async def test_a_create_counts_as_not_sent_only_without_a_connection() -> None:
    assert not (await create_at("http://127.0.0.1:1")).sent
    async with answering(CLOSE, PLAIN[:-1] + CLOSE) as (client, ports):
        assert (await create_at(client.base_url)).sent
        assert ports.qsize() == 1
        cut = await create_at(client.base_url)  # a response whose body breaks off is not `complete`
        assert (cut.status, cut.body, cut.complete) == (200, b"", False)


@pytest.mark.parametrize(("name", "trusted"), [("localhost", True), ("other.test", True), ("localhost", False)])
def test_the_cloud_needs_a_trusted_certificate_for_its_name(
    name: str, trusted: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    authority, tls = trustme.CA(), ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    authority.issue_cert(name).configure_cert(tls)
    authority.cert_pem.write_to_path(tmp_path / "ca.pem")
    for variable in ("SSL_CERT_FILE", "SSL_CERT_DIR"):
        monkeypatch.delenv(variable, raising=False)
    if trusted:
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca.pem"))

    async def create() -> RawResponse | Failure:
        async with answering(PLAIN, tls=tls) as (client, _):
            return await create_at(f"https://localhost:{client.base_url.port}")

    result = uvloop.run(create())  # the event loop of `serve`
    if trusted and name == "localhost":
        assert result.body == b"{}"
    else:
        assert ("another name" if trusted else "not signed by a trusted CA") in result.text
        assert result.sent is False


async def test_requests_to_the_cloud_honour_the_variable_http_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    async with answering(PLAIN) as (proxy, _):
        monkeypatch.setenv("http_proxy", str(proxy.base_url))
        assert (await create_at("http://cloud.invalid")).body == b"{}"


@pytest.mark.parametrize("method", ["GET", "POST", "PUT", "DELETE"])
async def test_a_request_is_not_sent_again_if_a_kept_connection_ends(method: str) -> None:
    async with answering(PLAIN, CLOSE, PLAIN) as (client, ports):
        await client.get("/")
        with pytest.raises(ReadError):
            await client.request(method, "/")
        assert ports.qsize() == 2


@pytest.mark.parametrize(
    ("scheme", "limits", "error"),
    [("https", RequestLimits(connect=0.01), ConnectTimeout), ("http", RequestLimits(respond=0.01), ReadTimeout)],
)
async def test_a_request_times_out_at_its_limits_for_connecting_and_responding(scheme, limits, error) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = URL(f"{scheme}://127.0.0.1:{silent.getsockname()[1]}")
        async with aclosing(ServerSession(url, None, idle=1, connections=1)) as session:
            with pytest.raises(error):
                await session.exchange("POST", "/", {}, None, limits)


async def test_a_connection_that_was_idle_too_long_is_replaced() -> None:
    async with answering(PLAIN, PLAIN) as (client, ports):
        async with aclosing(ServerSession(client.base_url, None, idle=0, connections=1)) as session:
            for _ in range(2):
                await session.exchange("GET", "/", {}, None, RequestLimits())
        assert await ports.get() != await ports.get()


async def test_a_response_with_endless_headers_is_refused() -> None:
    async with answering(OK + b"A: b\r\n" * 2 * MAX_HEADERS) as (client, _):
        with pytest.raises(ReadError):
            await client.get("/")


async def test_a_write_succeeds_although_its_response_has_a_long_header() -> None:
    async with answering(PLAIN.replace(OK, OK + b"Set-Cookie: " + b"a" * 60_000 + b"\r\n")) as (server, _):
        assert (await create_at(str(server.base_url).rstrip("/"))).body == b"{}"


async def test_a_post_without_a_body_has_no_content_type() -> None:
    heads: list[bytes] = []
    async with answering(PLAIN, heads=heads) as (server, _):
        await create_at(str(server.base_url).rstrip("/"))
    [head] = heads
    assert b"content-length: 0" in head.lower()
    assert b"content-type" not in head.lower()


@pytest.mark.parametrize(
    ("scheme", "password", "encoding"), [("http", "dummy€", "Latin-1"), ("socks5", "dummyä", "ASCII")]
)
async def test_a_proxy_password_that_cannot_be_sent_is_explained(scheme, password, encoding, monkeypatch) -> None:
    async with answering() as (proxy, ports):
        monkeypatch.setenv("https_proxy", f"{scheme}://user:{password}@127.0.0.1:{proxy.base_url.port}")
        failure = await create_at("https://cloud.invalid")
    assert not failure.sent
    assert ports.empty()
    assert f"the login of the proxy in https_proxy has a character outside of {encoding}" in failure.text
    assert "dummy" not in failure.text


async def test_a_proxy_gets_a_password_in_latin_1(monkeypatch: pytest.MonkeyPatch) -> None:
    heads: list[bytes] = []
    async with answering(PLAIN, heads=heads) as (proxy, _):
        monkeypatch.setenv("http_proxy", f"http://user:dummyä@127.0.0.1:{proxy.base_url.port}")
        await create_at("http://cloud.invalid")
    assert b64encode("user:dummyä".encode("latin-1")) in heads[0]


async def test_a_redirect_is_not_followed() -> None:
    redirect = b"HTTP/1.1 307 Moved\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n"
    async with answering(redirect, PLAIN) as (client, ports):
        assert (await create_at(client.base_url)).status == 307
        assert ports.qsize() == 1


async def test_a_body_that_does_not_end_in_time_is_incomplete() -> None:
    async with answering(PLAIN[:-1]) as (client, _):
        async with aclosing(ServerSession(client.base_url, None, idle=1, connections=1)) as session:
            assert not (await session.exchange("GET", "/", {}, None, RequestLimits(respond=1))).complete


@pytest.mark.parametrize("reply", [CLOSE, b"SSH-2.0\r\n"])
async def test_a_create_counts_as_not_sent_if_the_proxy_opens_no_tunnel(reply, monkeypatch) -> None:
    async with answering(reply) as (proxy, _):
        monkeypatch.setenv("https_proxy", str(proxy.base_url))
        failure = await create_at("https://cloud.invalid")
    assert not failure.sent
    assert "through the proxy" in failure.text
