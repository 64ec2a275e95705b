"""Tests Kubernetes logins that expire during a command, and the cases that test_kubectl_agrees.py cannot cover."""

from __future__ import annotations

import asyncio
import socket
import tempfile
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from helm_python import Config, HelmError

from hooks.aruba.credentials import vault
from hooks.aruba.credentials.vault_types import VaultConfig, VaultDownError
from hooks.cli.connection.credential_plugin import RETRY_DELAY
from hooks.cli.connection.kubeconfigs import resolve_access
from hooks.cli.installation.releases.helm import Helm
from hooks.cli.installation.releases.helm_access import lend_access
from hooks.common.clock import SystemClock
from hooks.common.http import ConnectError
from hooks.common.http.clients import outbound_client
from hooks.common.http.responses import RequestLimits
from hooks.kube import KubeconfigError, connect
from hooks.kube.config import untrusted_client
from hooks.kube.kubeconfig import parse_untrusted
from tests.process.connections.certificates import CA, CLIENT_CA, HOSTS, issue
from tests.process.connections.workstation import V1, Workstation, kubeconfig, plugin, plugin_script, workstation
from tests.support.skips import needs_linux

pytestmark = pytest.mark.real_time

COUNT_RUNS = "echo >>$DIR/runs; n=$(($(wc -l <$DIR/runs))); test ! -e $DIR/fail || exit 3"
"""A script that sets `n` to the number of its run. It fails while `fail` exists in $DIR, the test's folder."""
POD_VARIABLES = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": "$PORT"}  # $PORT: the API server's
START = datetime(2020, 1, 1, tzinfo=UTC)


class ManualClock(SystemClock):
    seconds = 0.0

    def now(self) -> datetime:
        return START + timedelta(seconds=self.seconds)

    def monotonic(self) -> float:
        return self.seconds


def with_counting_plugin(folder: Path, **status: str):
    """Sets up an API server and a kubeconfig whose exec plugin prints the number of its run as the token."""
    return workstation(
        folder, {"config": kubeconfig(user=plugin()), "login": plugin_script(V1, COUNT_RUNS, token="$n", **status)}
    )


def tokens(station: Workstation) -> list[str]:
    """Returns the token of each request that the API server has received."""
    return [caller.authorization.removeprefix("Bearer ") for caller in station.api.callers]


async def test_a_plugin_runs_once_for_all_requests_until_its_token_expires(tmp_path) -> None:
    clock = ManualClock()
    with with_counting_plugin(tmp_path, expirationTimestamp="2020-01-01T00:0$n:00Z") as station:
        async with station.access(clock).client("test") as client:
            for clock.seconds in (59, 60):  # the token of run 1 expires after one minute
                await asyncio.gather(client.get("/version"), client.get("/version"))
        assert tokens(station) == ["1", "1", "2", "2"]


async def test_a_rejected_request_is_sent_again_with_a_new_token(tmp_path) -> None:
    with with_counting_plugin(tmp_path) as station:
        async with station.access(ManualClock()).client("test") as client:
            for valid in "123":
                station.api.accepts = lambda caller, valid=valid: caller.authorization == f"Bearer {valid}"
                async with client.stream("GET", "/version") as watch:
                    assert watch.status_code == 200
        assert tokens(station) == ["1", "1", "2", "2", "3"]  # the tokens 1 and 2 are each accepted, and then rejected


async def test_a_plugin_that_fails_or_gives_rejected_tokens_runs_again_only_after_a_delay(tmp_path) -> None:
    clock = ManualClock()
    with with_counting_plugin(tmp_path) as station:
        station.api.accepts = lambda _: False
        async with station.access(clock).client("test") as client:
            assert [(await client.get("/version")).status_code for _ in range(3)] == [401] * 3
            (tmp_path / "fail").touch()
            clock.seconds += RETRY_DELAY  # the time until the plugin may run again
            for _ in range(2):
                with pytest.raises(ConnectError, match="exit code 3: log in again"):
                    await client.get("/version")
            (tmp_path / "fail").unlink()
            clock.seconds += RETRY_DELAY
            await client.get("/version")
        # A token is the number of the plugin's run; run 3 failed.
        assert sorted(set(tokens(station))) == ["1", "2", "4"]


async def test_a_new_certificate_gets_a_new_connection(tmp_path) -> None:
    files = {"config": kubeconfig(user=plugin())}  # the user has an exec plugin, the file `login`
    for name in ("login", "next"):
        issued = issue(name, CLIENT_CA)  # a client certificate with this name
        files[name] = plugin_script(clientCertificateData=issued.pem, clientKeyData=issued.key())
    with workstation(tmp_path, files) as station:
        station.api.accepts = lambda caller: caller.certificate == "next"
        async with station.access().client("test") as client:
            (tmp_path / "next").replace(tmp_path / "login")  # the plugin's next run prints the accepted certificate
            assert (await client.get("/version")).status_code == 200


def test_helm_gets_the_commands_token_and_a_new_token_after_a_401(tmp_path) -> None:
    with with_counting_plugin(tmp_path) as station:
        access = station.access()
        access.plugin.log_in()
        with lend_access(access) as connection, Config(**connection) as helm:  # `connection` passes our login to Helm
            helm.list()
            station.api.accepts = lambda caller: caller.authorization != "Bearer 1"
            with pytest.raises(HelmError):  # Helm repeats a request only while it waits for objects
                helm.list()
            helm.list()
        assert list(dict.fromkeys(tokens(station))) == ["1", "2"]


async def test_helm_renews_an_expired_token_before_it_is_rejected(tmp_path, monkeypatch) -> None:
    (too_long_for_a_socket := tmp_path / ("t" * 100)).mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(too_long_for_a_socket))
    with with_counting_plugin(tmp_path, expirationTimestamp="2020-01-01T00:00:00Z") as station:
        station.api.accepts = lambda _: len(set(tokens(station))) == len(tokens(station))  # each token only once
        assert await Helm(station.access()).read("app", "default") is None  # no such Helm release exists
        assert len(tokens(station)) > 1


@pytest.mark.parametrize(
    ("files", "listed", "message"),  # `listed` is the value of KUBECONFIG
    [
        ({"config": kubeconfig(user={"auth-provider": {"name": "oidc"}})}, "$DIR/config", "use an exec plugin"),
        ({".kube/config": kubeconfig()}, ":", "names no file that exists"),
        ({"config": kubeconfig(**{"current-context": ""})}, "$DIR/config", "set current-context"),
    ],
)
async def test_a_broken_kubeconfig_has_no_fallback_to_another_login(files, listed, message, tmp_path) -> None:
    with workstation(tmp_path, files, POD_VARIABLES | {"KUBECONFIG": listed}) as station:
        assert message in await station.call()  # `call` sends one request and returns its error


@needs_linux("macOS does not answer on a port that is bound but not listening")
async def test_the_error_for_a_closed_port_says_that_the_connection_was_refused(tmp_path) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        config = kubeconfig({"server": f"https://127.0.0.1:{closed.getsockname()[1]}"})
        with workstation(tmp_path, {"config": config}) as station:
            for lean in (False, True):  # the general HTTP client, and the cheaper `ApiServerClient`
                assert (await station.call(lean=lean)).endswith("could not be reached: the connection was refused")


async def test_a_service_account_and_a_kubeconfig_from_a_secret_both_connect_over_tls(tmp_path) -> None:
    files = {"token": "\ufeffpod\r\n", "ca.crt": CA.pem, "namespace": "shop", "config": ""}  # the token has a BOM
    files["remote"] = kubeconfig({"tls-server-name": "kube.test"})
    with workstation(tmp_path, files, POD_VARIABLES) as station:
        command = resolve_access(None, "", station.environ, SystemClock(), tmp_path)  # no kubeconfig and no context
        remote = untrusted_client(parse_untrusted((tmp_path / "remote").read_text()), "test")
        for client in (connect(None, "test", station.environ, tmp_path, lean=True), command.client("test"), remote):
            async with client:
                await client.get("/version")
        assert (tokens(station), command.namespace) == (["pod", "pod", "t"], "shop")  # "t" is from `remote`


async def test_the_clients_for_vault_and_other_servers_trust_an_intermediate_ca(tmp_path, monkeypatch) -> None:
    intermediate = issue("middle", CA, ca=True)
    with workstation(
        tmp_path, {"ca": intermediate.pem}, chain=(issue("server", intermediate, hosts=HOSTS),)
    ) as station:
        url = f"https://127.0.0.1:{station.api.port}"
        with pytest.raises(VaultDownError, match="not from Vault"):  # TLS has succeeded, but this server is no Vault
            vault.is_token_valid(VaultConfig(address=url, ca_file=str(tmp_path / "ca")), "t")
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca"))
        async with outbound_client(timeout=60) as http:
            assert (await http.get(url)).is_success
            assert (await http.session_for(url).exchange("GET", "/version", {}, None, RequestLimits())).is_success


@pytest.mark.parametrize("user", [plugin(), {"tokenFile": "token"}, {"client-key": "key"}, {"as": "root"}])
def test_a_kubeconfig_from_a_secret_runs_no_program_and_reads_no_file(user) -> None:
    with pytest.raises(KubeconfigError, match=repr(next(iter(user)))):
        parse_untrusted(kubeconfig(user=user))
