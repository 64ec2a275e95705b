"""With which identity the clients call the API server, and which servers and kubeconfigs they accept."""

import asyncio
import json
import os
import ssl
from base64 import b64encode
from contextlib import asynccontextmanager, closing, suppress

import pytest
import trustme

from hooks.common.clock import SystemClock
from hooks.common.http.proxies import parse_proxy
from hooks.common.http.responses import MemoryAllowance
from hooks.kube import KubeClient, KubeconfigError, config, connect
from hooks.kube.connection import tls_context
from hooks.kube.kubeconfig import Impersonation, KubeconfigTooLarge, RestConfig, parse_untrusted, read_kubeconfig
from hooks.kube.transport import KubeTransport
from tests.support.failures import raised_failure


def kubeconfig(cluster=None, user=None):
    content = {
        "current-context": "here",
        "contexts": [{"name": "here", "context": {"cluster": "c", "user": "u"}}],
        "clusters": [{"name": "c", "cluster": {"server": "https://kube.test", **(cluster or {})}}],
        "users": [{"name": "u", "user": user or {}}],
    }
    return json.dumps(content)


@asynccontextmanager
async def echo_server(authority, name="127.0.0.1", *, needs_certificate=False):
    """Yields the port of a local TLS server that responds with the headers of each request, as JSON."""

    async def respond(reader, writer):
        with closing(writer):
            head = await reader.readuntil(b"\r\n\r\n")
            pairs = (line.split(": ", 1) for line in head.decode().strip().splitlines()[1:])
            body = json.dumps({header.lower(): value for header, value in pairs}).encode()
            writer.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
        with suppress(OSError):
            await writer.wait_closed()

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert(name).configure_cert(context)
    if needs_certificate:
        authority.configure_trust(context)
        context.verify_mode = ssl.CERT_REQUIRED
    handlers = []

    def accept(reader, writer):
        handlers.append(asyncio.create_task(respond(reader, writer)))

    async with await asyncio.start_server(accept, "127.0.0.1", 0, ssl=context) as server:
        yield server.sockets[0].getsockname()[1]
        await asyncio.gather(*handlers)


@pytest.fixture(scope="module")
def authority():
    return trustme.CA()


def rest_config(port, authority, **fields):
    return RestConfig(f"https://127.0.0.1:{port}", authority=authority.cert_pem.bytes().decode(), **fields)


async def sent_headers(client, user=""):
    """Calls the `echo_server` as an operator calls Kubernetes. Returns the headers that arrived, or the failure."""
    clock = SystemClock()
    kube = KubeClient(client, clock, "test")
    if user:
        kube = kube.impersonating(user)
    return await kube.version()


@pytest.mark.real_time
@pytest.mark.parametrize("lean", [True, False], ids=["client of the operators", "client of the commands"])
class TestBothClients:
    async def test_a_rotated_service_account_token_is_sent_with_the_next_request(self, tmp_path, authority, lean):
        def mount_token(text, modified_at):
            """Replaces the file through a link, as the kubelet does."""
            (tmp_path / text).write_text(text)
            os.utime(tmp_path / text, (modified_at, modified_at))
            (tmp_path / "next").symlink_to(text)
            (tmp_path / "next").replace(tmp_path / "token")

        authority.cert_pem.write_to_path(tmp_path / "ca.crt")
        mount_token("first", modified_at=1)
        async with echo_server(authority) as port:
            environ = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(port)}
            async with connect(None, "test", environ, tmp_path, lean=lean) as client:
                before = await sent_headers(client)
                mount_token("second", modified_at=2)
                after = await sent_headers(client)
        assert before["authorization"] == "Bearer first"
        assert after["authorization"] == "Bearer second"

    async def test_the_client_certificate_and_the_server_name_are_used(self, authority, lean):
        issued = authority.issue_cert("user.test")
        fields = {"certificate": issued.cert_chain_pems[0].bytes(), "key": issued.private_key_pem.bytes()}
        async with echo_server(authority, "kube.test", needs_certificate=True) as port:
            access = rest_config(port, authority, server_name="kube.test", **fields)
            async with config.client_for(access, "test", lean=lean) as client:
                headers = await sent_headers(client)
        assert headers["user-agent"] == "test"
        assert "authorization" not in headers

    @pytest.mark.parametrize("wrong", ["authority", "name"])
    async def test_a_server_with_a_wrong_certificate_is_refused(self, authority, lean, wrong):
        server = echo_server(trustme.CA()) if wrong == "authority" else echo_server(authority, "other.test")
        async with server as port, config.client_for(rest_config(port, authority), "test", lean=lean) as client:
            failure = await raised_failure(sent_headers(client))
        assert "certificate" in failure.text

    async def test_the_user_of_a_request_replaces_the_impersonation_of_the_kubeconfig(self, authority, lean):
        async with echo_server(authority) as port:
            access = rest_config(port, authority, impersonation=Impersonation("ada", groups=("admins",)))
            async with config.client_for(access, "test", lean=lean) as client:
                default = await sent_headers(client)
                replaced = await sent_headers(client, "team")
        assert (default["impersonate-user"], default["impersonate-group"]) == ("ada", "admins")
        assert (replaced["impersonate-user"], replaced.get("impersonate-group")) == ("team", None)

    async def test_the_proxy_of_the_kubeconfig_is_not_bypassed(self, authority, lean):
        async with echo_server(authority) as port:
            # The server acts as the proxy. It would not understand a direct request, which has no TLS.
            proxy = parse_proxy(f"https://127.0.0.1:{port}", "proxy-url")
            access = rest_config(port, authority, proxy=proxy)._replace(server=f"http://127.0.0.1:{port}")
            async with config.client_for(access, "test", lean=lean) as client:
                headers = await sent_headers(client)
        assert headers["user-agent"] == "test"

    async def test_a_password_is_sent(self, authority, lean):
        async with echo_server(authority) as port:
            access = rest_config(port, authority, basic_auth=("a", "b"))
            async with config.client_for(access, "test", lean=lean) as client:
                headers = await sent_headers(client)
        assert headers["authorization"] == "Basic YTpi"


@pytest.mark.real_time
async def test_responses_of_a_remote_cluster_are_uncompressed_and_limited(authority, monkeypatch):
    async with echo_server(authority) as port:
        async with config.untrusted_client(rest_config(port, authority), "test") as client:
            headers = await sent_headers(client, "team")
        assert (headers["accept-encoding"], headers["impersonate-user"]) == ("identity", "team")
        monkeypatch.setattr(config, "MAX_REMOTE_RESPONSE", 10)
        async with config.untrusted_client(rest_config(port, authority), "test") as client:
            await raised_failure(sent_headers(client))


@pytest.mark.parametrize(("value", "insecure"), [(True, True), (False, False), ("false", False), (None, False)])
def test_only_true_turns_the_verification_of_the_server_off(value, insecure):
    assert parse_untrusted(kubeconfig({"insecure-skip-tls-verify": value})).insecure == insecure


@pytest.mark.parametrize("field", ["tokenFile", "client-certificate", "client-key", "certificate-authority"])
def test_the_kubeconfig_of_a_user_cannot_name_a_file_of_the_operator(tmp_path, field):
    file = tmp_path / "private"
    file.write_text("made-up")
    section = "cluster" if field == "certificate-authority" else "user"
    with pytest.raises(KubeconfigError, match=f"'{field}' names a file"):
        parse_untrusted(kubeconfig(**{section: {field: str(file)}}))


@pytest.mark.parametrize("field", ["exec", "password", "as", "as-groups", "as-uid", "as-user-extra"])
def test_a_field_that_would_change_the_identity_is_not_ignored(field):
    with pytest.raises(KubeconfigError, match=f"'{field}' is not supported"):
        parse_untrusted(kubeconfig(user={field: "value"}))


@pytest.mark.parametrize(
    "server", ["https://kube.test/a?", "https://kube.test/a#", "https://", "https://kube.test:65536"]
)
def test_a_server_url_to_which_no_path_can_be_appended_is_refused(server):
    with pytest.raises(KubeconfigError, match="URL"):
        parse_untrusted(kubeconfig({"server": server}))


@pytest.mark.parametrize("token", ["first\r\nsecond", "a\x7fb", "caffè"])
def test_a_token_that_a_header_cannot_carry_is_refused(token):
    with pytest.raises(KubeconfigError, match="token is not valid"):
        parse_untrusted(kubeconfig(user={"token": token}))


@pytest.mark.parametrize(
    "text", ["a: " + "x" * 2**17, f"a: {[0] * 2001}", "a: &a [1]\nb: *a"], ids=["long", "many entries", "alias"]
)
def test_a_kubeconfig_that_could_be_expensive_to_parse_is_refused(text):
    with pytest.raises(KubeconfigTooLarge):
        parse_untrusted(text)


def test_a_token_file_takes_precedence_if_it_can_be_read(tmp_path):
    file = tmp_path / "config"
    file.write_text(kubeconfig(user={"token": "inline", "tokenFile": "token"}))
    assert read_kubeconfig(file).token == "inline"
    (tmp_path / "token").write_text("rotating")
    assert read_kubeconfig(file).token == tmp_path / "token"


@pytest.mark.parametrize("present", ["token", "ca.crt"])
def test_a_service_account_needs_both_its_token_and_its_authority(tmp_path, present):
    (tmp_path / present).touch()
    with pytest.raises(KubeconfigError, match="no service account"):
        config.in_cluster_config({"KUBERNETES_SERVICE_HOST": "kube.test"}, tmp_path)


@pytest.mark.real_time
async def test_a_response_beyond_the_memory_allowance_is_a_failure(authority):
    clock = SystemClock()
    async with echo_server(authority) as port, config.untrusted_client(rest_config(port, authority), "test") as client:
        transport = KubeTransport(client, clock, None, MemoryAllowance(10))
        failure = await raised_failure(transport.request("GET", "/version", resource=""))
    assert "too large for one pass" in failure.text


@pytest.mark.parametrize(("insecure", "mode"), [(False, ssl.CERT_REQUIRED), (True, ssl.CERT_NONE)])
def test_a_server_without_an_authority_is_verified_unless_the_kubeconfig_turns_that_off(insecure, mode):
    assert tls_context(RestConfig("https://kube.test", insecure=insecure)).verify_mode == mode


@pytest.mark.parametrize(
    "change",
    [{"clusters": None}, {"clusters": ["c"]}, {"clusters": [{"name": "c"}]}],
    ids=["no list", "no mapping", "no server"],
)
def test_a_kubeconfig_file_with_a_malformed_cluster_is_refused(tmp_path, change):
    file = tmp_path / "config"
    file.write_text(json.dumps(json.loads(kubeconfig()) | change))
    with pytest.raises(KubeconfigError):
        read_kubeconfig(file)


def test_a_service_account_is_not_used_without_the_address_of_its_cluster(tmp_path):
    with pytest.raises(KubeconfigError, match="not inside a cluster"):
        config.in_cluster_config({}, tmp_path)


def test_the_named_user_is_found_among_several():
    users = [{"name": "admin", "user": {"token": "other"}}, {"name": "u", "user": {"token": "own"}}]
    content = json.loads(kubeconfig()) | {"users": users}
    assert parse_untrusted(json.dumps(content)).token == "own"


def test_the_certificates_and_the_server_name_of_a_kubeconfig_are_read(authority):
    issued = authority.issue_cert("user.test")
    pems = (authority.cert_pem.bytes(), issued.cert_chain_pems[0].bytes(), issued.private_key_pem.bytes())
    trusted, certificate, key = (b64encode(pem).decode() for pem in pems)
    cluster = {"certificate-authority-data": trusted, "tls-server-name": "inner.test"}
    access = parse_untrusted(kubeconfig(cluster, {"client-certificate-data": certificate, "client-key-data": key}))
    assert (access.authority.encode(), access.certificate, access.key) == pems
    assert access.server_name == "inner.test"


def test_an_impersonation_has_all_its_groups_and_extra_values():
    extra = (("scopes", ("read", "write")), ("site", ("rome",)))
    headers = Impersonation("ada", groups=("blue", "red"), extra=extra).headers()
    assert [value for _, value in headers] == ["ada", "blue", "red", "read", "write", "rome"]
