"""Logins that expire during a command, and what the commands do where kubectl is no oracle."""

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
from hooks.cli.install.helm import Helm
from hooks.cli.install.helm_access import lend_access
from hooks.cli.shared.credential_plugin import RETRY_DELAY
from hooks.cli.shared.kubeconfigs import resolve_access
from hooks.common.clock import SystemClock
from hooks.common.http import ConnectError
from hooks.common.http.clients import outbound_client
from hooks.common.http.pool import RequestLimits
from hooks.kube import KubeconfigError, connect
from hooks.kube.config import untrusted_client
from hooks.kube.kubeconfig import parse_untrusted
from tests.process.connections.certificates import CA, CLIENT_CA, HOSTS, issue
from tests.process.connections.workstation import V1, Workstation, kubeconfig, plugin, printing, workstation

pytestmark = pytest.mark.real_time

COUNT = "echo >>$DIR/runs; n=$(($(wc -l <$DIR/runs))); test ! -e $DIR/fail || exit 3"
POD = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": "$PORT"}
START = datetime(2020, 1, 1, tzinfo=UTC)


class SetClock(SystemClock):
    seconds = 0.0

    def now(self) -> datetime:
        return START + timedelta(seconds=self.seconds)

    def monotonic(self) -> float:
        return self.seconds


def counting(folder: Path, **status: str):
    """A workstation whose plugin prints the number of its run as the token."""
    return workstation(
        folder, {"config": kubeconfig(user=plugin()), "login": printing(V1, COUNT, token="$n", **status)}
    )


def tokens(here: Workstation) -> list[str]:
    return [caller.authorization.removeprefix("Bearer ") for caller in here.api.callers]


async def test_a_plugin_runs_once_for_all_requests_until_its_token_expires(tmp_path) -> None:
    clock = SetClock()
    with counting(tmp_path, expirationTimestamp="2020-01-01T00:0$n:00Z") as here:
        async with here.access(clock).client("test") as client:
            for clock.seconds in (59, 60):
                await asyncio.gather(client.get("/version"), client.get("/version"))
        assert tokens(here) == ["1", "1", "2", "2"]


async def test_a_rejected_request_is_sent_again_with_a_new_token(tmp_path) -> None:
    with counting(tmp_path) as here:
        async with here.access(SetClock()).client("test") as client:
            for valid in "123":
                here.api.accepts = lambda caller, valid=valid: caller.authorization == f"Bearer {valid}"
                async with client.stream("GET", "/version") as watch:
                    assert watch.status_code == 200
        assert tokens(here) == ["1", "1", "2", "2", "3"]


async def test_a_plugin_that_does_not_help_runs_only_now_and_then(tmp_path) -> None:
    clock = SetClock()
    with counting(tmp_path) as here:
        here.api.accepts = lambda _: False
        async with here.access(clock).client("test") as client:
            assert [(await client.get("/version")).status_code for _ in range(3)] == [401] * 3
            (tmp_path / "fail").touch()
            clock.seconds += RETRY_DELAY
            for _ in range(2):
                with pytest.raises(ConnectError, match="exit code 3: log in again"):
                    await client.get("/version")
            (tmp_path / "fail").unlink()
            clock.seconds += RETRY_DELAY
            await client.get("/version")
        assert sorted(set(tokens(here))) == ["1", "2", "4"]


async def test_a_new_certificate_gets_a_new_connection(tmp_path) -> None:
    files = {"config": kubeconfig(user=plugin())}
    for name in ("login", "next"):
        issued = issue(name, CLIENT_CA)
        files[name] = printing(clientCertificateData=issued.pem, clientKeyData=issued.key())
    with workstation(tmp_path, files) as here:
        here.api.accepts = lambda caller: caller.certificate == "next"
        async with here.access().client("test") as client:
            (tmp_path / "next").replace(tmp_path / "login")
            assert (await client.get("/version")).status_code == 200


def test_helm_gets_the_login_of_the_command_and_a_new_one_after_a_rejection(tmp_path) -> None:
    with counting(tmp_path) as here:
        access = here.access()
        access.plugin.log_in()
        with lend_access(access) as connection, Config(**connection) as helm:
            helm.list()
            here.api.accepts = lambda caller: caller.authorization != "Bearer 1"
            with pytest.raises(HelmError):  # Helm does not repeat a request; its waits do
                helm.list()
            helm.list()
        assert list(dict.fromkeys(tokens(here))) == ["1", "2"]


async def test_helm_renews_an_expired_token_before_it_is_rejected(tmp_path, monkeypatch) -> None:
    (too_long_for_a_socket := tmp_path / ("t" * 100)).mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(too_long_for_a_socket))
    with counting(tmp_path, expirationTimestamp="2020-01-01T00:00:00Z") as here:
        here.api.accepts = lambda _: len(set(tokens(here))) == len(tokens(here))
        assert await Helm(here.access()).read("app", "default") is None
        assert len(tokens(here)) > 1


@pytest.mark.parametrize(
    ("files", "listed", "message"),
    [
        ({"config": kubeconfig(user={"auth-provider": {"name": "oidc"}})}, "$DIR/config", "use an exec plugin"),
        ({".kube/config": kubeconfig()}, ":", "names no file that exists"),
        ({"config": kubeconfig(**{"current-context": ""})}, "$DIR/config", "set current-context"),
    ],
)
async def test_no_other_user_or_cluster_is_used_instead(files, listed, message, tmp_path) -> None:
    with workstation(tmp_path, files, POD | {"KUBECONFIG": listed}) as here:
        assert message in await here.call()


async def test_a_closed_port_is_named(tmp_path) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        config = kubeconfig({"server": f"https://127.0.0.1:{closed.getsockname()[1]}"})
        with workstation(tmp_path, {"config": config}) as here:
            for lean in (False, True):
                assert (await here.call(lean=lean)).endswith("could not be reached: the connection was refused")


async def test_a_service_account_and_a_secret_get_the_same_certificate_rules(tmp_path) -> None:
    files = {"token": "\ufeffpod\r\n", "ca.crt": CA.pem, "namespace": "shop", "config": ""}
    files["remote"] = kubeconfig({"tls-server-name": "kube.test"})
    with workstation(tmp_path, files, POD) as here:
        command = resolve_access(None, "", here.environ, SystemClock(), tmp_path)
        remote = untrusted_client(parse_untrusted((tmp_path / "remote").read_text()), "test")
        for client in (connect(None, "test", here.environ, tmp_path, lean=True), command.client("test"), remote):
            async with client:
                await client.get("/version")
        assert (tokens(here), command.namespace) == (["pod", "pod", "t"], "shop")


async def test_vault_and_other_servers_get_the_same_certificate_rules(tmp_path, monkeypatch) -> None:
    middle = issue("middle", CA, ca=True)
    with workstation(tmp_path, {"ca": middle.pem}, chain=(issue("server", middle, hosts=HOSTS),)) as here:
        url = f"https://127.0.0.1:{here.api.port}"
        with pytest.raises(VaultDownError, match="not from Vault"):
            vault.is_token_valid(VaultConfig(address=url, ca_file=str(tmp_path / "ca")), "t")
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca"))
        async with outbound_client(60) as http:
            assert (await http.get(url)).is_success
            assert (await http.pool_for(url).exchange("GET", "/version", {}, None, RequestLimits())).is_success


@pytest.mark.parametrize("user", [plugin(), {"tokenFile": "token"}, {"client-key": "key"}, {"as": "root"}])
def test_a_kubeconfig_from_a_secret_runs_no_program_and_reads_no_file(user) -> None:
    with pytest.raises(KubeconfigError, match=repr(next(iter(user)))):
        parse_untrusted(kubeconfig(user=user))
