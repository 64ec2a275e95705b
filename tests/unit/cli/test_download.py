"""`download` against the simulated cloud, and against a file server on a real socket that misbehaves."""

from __future__ import annotations

import asyncio
import gzip
import os
import resource
import signal
import socket
import sys
from threading import Event, Thread
from typing import NamedTuple

import pytest

from hooks.__main__ import main
from hooks.cli.objects import backup_link
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient, AsyncHTTPTransport, Limits, clients
from hooks.fakes.aruba_cloud import Simulator
from hooks.fakes.loopback import Loopback  # routes requests by host name to apps in this process
from tests.support.foreign_project import make_foreign_project

UNKNOWN_ID = "0" * 24
SIGNATURE = "example-signature"
OK = b"HTTP/1.1 200 OK\r\n"
CHUNKED = OK + b"Transfer-Encoding: chunked\r\n\r\n4\r\ndata\r\n"  # lacks the final chunk
COMPLETE = OK + b"Content-Length: 4\r\n\r\ndata"
TRUNCATED = OK + b"Content-Length: 9\r\n\r\ndata"


class NetworkWithLoopbackSockets(Loopback):
    async def handle_async_request(self, request):
        if request.url.host == "127.0.0.1":
            sockets = AsyncHTTPTransport(verify=False, limits=Limits(max_keepalive_connections=0))
            return await sockets.handle_async_request(request)
        return await super().handle_async_request(request)


class CommandResult(NamedTuple):
    code: int
    printed: str


class Account:
    """A project with one database backup, whose database and DBaaS were deleted."""

    def __init__(self, capsys) -> None:
        self.simulator, self.capsys, self.requests, self.threads = Simulator(SystemClock()), capsys, [], []
        self.foreign = asyncio.run(self._make_project())  # a project that was made without the operator
        self.project = self.foreign.project
        used = {"vpc": ("VPC", "Shop-Net"), "subnet": ("Subnet", "Shop-Front")}
        used["securityGroup"] = ("SecurityGroup", "Shop-Db")
        network = {f"{name}Uri": self.foreign.resources[key]["uri"] for name, key in used.items()}
        server = self._add("DBaaS", "shop-server", networking=network)
        self.database = self._add("DBaaSDatabase", "shop")
        source = {"dbaas": {"uri": self.simulator.world.store.find(server).uri}, "database": {"name": "shop"}}
        self.backup = self._add("DBaaSBackup", "nightly", dataCenter="ITBG-1", **source)
        self.admin("DELETE", f"resources/{server}")

    def client(self):
        return AsyncClient(
            transport=NetworkWithLoopbackSockets({"cloud.test": self.simulator.app}), base_url="http://cloud.test"
        )

    async def _make_project(self):
        async with self.client() as http:
            return await make_foreign_project(http, server=False)

    def _add(self, kind, name, **properties):
        new = {"kind": kind, "name": name, "projectId": self.project, "properties": properties}
        return self.admin("POST", "resources", new)["id"]

    def admin(self, method, path, body=None):
        self.foreign.http = self.client()
        return asyncio.run(self.foreign.admin(method, path, body))

    def change_backup(self, **changes):
        self.admin("POST", f"resources/{self.backup}", changes)

    def set_link_response(self, **effect):  # the cloud's response to the next request for a download link
        self.admin("POST", "faults", [{"match": {"path": "/download$"}, "times": 1, "then": effect}])

    def serve(self, *responses, before_close=lambda: None):
        """Lets the next link lead to a server that sends these bytes. It uses one connection for each response."""
        server = socket.create_server(("127.0.0.1", 0))
        server.settimeout(30)

        def respond():
            with server:
                for response in responses:
                    with server.accept()[0] as connection:
                        self.requests.append(connection.recv(65536))
                        connection.sendall(response)
                        before_close()

        link = f"http://127.0.0.1:{server.getsockname()[1]}/file?signature={SIGNATURE}"
        self.set_link_response(status=200, body={"temporaryLink": link})
        self.threads.append(Thread(target=respond))
        self.threads[-1].start()

    def run(self, *words):
        code, printed = main(["download", "--project", self.project, *words]), "".join(self.capsys.readouterr())
        assert "signature" not in printed
        return CommandResult(code, printed)

    def save(self, *words):
        return self.run("--backup", self.backup, "--output", "shop.sql", *words)


@pytest.fixture
def account(monkeypatch, tmp_path, capsys):
    account = Account(capsys)
    monkeypatch.setattr(clients, "outbound_client", account.client)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", "/nonexistent")
    monkeypatch.setenv("ARUBA_API_GATEWAY", "http://cloud.test")
    monkeypatch.setenv("ARUBA_KEYCLOAK_URL", "http://cloud.test/auth")
    monkeypatch.setenv("ARUBA_CLIENT_ID", "aruba-local")
    monkeypatch.setenv("ARUBA_CLIENT_SECRET", "aruba-local-secret")
    yield account
    for thread in account.threads:
        thread.join()


def files(folder):
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def test_a_backup_is_found_and_saved_without_its_dbaas_and_without_a_cluster(account, tmp_path):
    code, table = account.run()
    backup, database, server, _, size, state = table.splitlines()[1].split()  # the row below the header
    assert (code, backup, database, server, state) == (0, account.backup, "shop", "shop-server", "Active")
    account.set_link_response(status=503, headers={"Retry-After": "0"})  # the request for the link is retried
    code, printed = account.run("--backup", backup)
    [file] = tmp_path.iterdir()
    assert (code, printed.splitlines()[0]) == (0, f"Saved {size} bytes to {file.name}")
    assert (file.name.startswith("mysql_shop_"), file.stat().st_mode & 0o777) == (True, 0o600)
    assert account.database in file.read_text()


def test_a_backup_name_with_a_path_cannot_put_the_file_in_another_folder(account, tmp_path):
    account.simulator.world.store.find(account.backup).overrides["name"] = "../outside"  # the name in responses
    assert account.run("--backup", account.backup).code == 0
    assert list(files(tmp_path)) == [f"{account.backup}.backup"]


def test_only_force_overwrites_and_only_with_a_complete_file(account, tmp_path):
    target = tmp_path / "shop.sql"
    account.serve(OK + b"\r\n" + b"x" * 999, before_close=lambda: target.write_text("old"))
    for _ in ("appears during the download", "exists before it"):
        code, printed = account.save()
        assert (code, files(tmp_path)) == (1, {"shop.sql": b"old"})
        assert "pass another --output, or --force" in printed
    account.serve(TRUNCATED)
    assert (account.save("--force").code, files(tmp_path)) == (1, {"shop.sql": b"old"})
    # No response is prepared, so the simulated cloud serves the complete backup.
    assert (account.save("--force").code, account.database in target.read_text()) == (0, True)
    (tmp_path / "link").symlink_to(target)
    assert "not a regular file" in account.save("--force", "--output=link").printed


def test_a_redirect_gets_no_token_and_the_file_is_saved_as_it_is_sent(account, tmp_path):
    packed = gzip.compress(b"data")
    redirect = b"HTTP/1.1 302 Found\r\nLocation: /other?signature=2\r\nConnection: close\r\n\r\n"
    account.serve(redirect, OK + b"Content-Encoding: gzip\r\nContent-Length: %d\r\n\r\n%s" % (len(packed), packed))
    code, printed = account.save()
    assert (code, files(tmp_path), "warning: the cloud lists" in printed) == (0, {"shop.sql": packed}, True)
    assert [b"authorization" in request.lower() for request in account.requests] == [False, False]


@pytest.mark.parametrize(
    ("response", "text"),
    [
        (TRUNCATED, "ended without a complete"),
        (CHUNKED, "ended without a complete"),
        (OK + b"\r\ndata", "ended after 4 of"),  # without a length, the size that the cloud lists counts
        (OK + b"Content-Length: 0\r\n\r\n", "empty file"),
        (OK + b"Content-Type: text/html\r\nContent-Length: 4\r\n\r\n<h1>", "web page"),
        (COMPLETE.replace(b"200", b"206"), "HTTP 206"),
        (b"HTTP/1.1 403 No\r\n\r\n" + SIGNATURE.encode(), "HTTP 403"),
        (b"HTTP/1.1 302 Found\r\nLocation: file:///signature\r\n\r\n", "not an HTTP URL"),
    ],
)
def test_a_bad_response_leaves_no_file(account, tmp_path, response, text):
    account.serve(response)
    code, printed = account.save()
    assert (code, text in printed, files(tmp_path)) == (1, True, {}), printed


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("body", [{}, {"temporaryLink": 1}, {"temporaryLink": "/file?signature=1"}, "signature"])
def test_a_response_without_a_link_is_explained(account, body):
    account.set_link_response(status=200, body=body)
    assert "no HTTP URL in temporaryLink" in account.save().printed


def test_an_http_link_from_an_https_api_needs_allow_http(account, monkeypatch, tmp_path):
    monkeypatch.setenv("ARUBA_API_GATEWAY", "https://cloud.test")
    account.set_link_response(status=200, body={"temporaryLink": "http://cloud.test/file"})
    assert "pass --allow-http" in account.save().printed
    account.serve(CHUNKED + b"0\r\n\r\n")
    assert (account.save("--allow-http").code, files(tmp_path)) == (0, {"shop.sql": b"data"})


@pytest.mark.parametrize("stop", [signal.SIGINT, signal.SIGTERM, None])
def test_a_signal_or_a_silent_server_leaves_no_file(account, monkeypatch, tmp_path, stop):
    ended = Event()

    def hang():
        if stop:
            os.kill(os.getpid(), stop)
        ended.wait(30)

    if not stop:
        monkeypatch.setattr(backup_link, "STALL_TIMEOUT", 0.2)
    account.serve(TRUNCATED, before_close=hang)
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job inherits SIG_IGN
    code, _ = account.save()
    signal.signal(signal.SIGINT, previous)
    ended.set()
    assert (code, files(tmp_path)) == (130 if stop else 1, {})  # 130 is the exit code after an interrupt


def test_a_full_disk_leaves_no_file(account, tmp_path):
    account.serve(OK + b"\r\n" + b"x" * 999)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (10, limits[1]))  # files of at most ten bytes
    try:
        code, printed = account.save()
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    assert (code, "cannot write shop.sql" in printed, files(tmp_path)) == (1, True, {})


def test_only_a_terminal_gets_a_progress_bar(account, monkeypatch):
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm")
    assert "\x1b" not in account.save().printed
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    assert "━" in account.save("--force").printed


def test_an_unknown_or_unfinished_backup_is_refused(account, tmp_path):
    assert "has no database backup with the ID" in account.run("--backup", UNKNOWN_ID).printed
    assert "is not an ID" in account.run("--backup", "a/b").printed
    assert "was not found" in account.run("--project", UNKNOWN_ID).printed
    assert [account.run(word).code for word in ("name", "--output=-", "--output=missing/")] == [2, 2, 2]
    account.change_backup(state="InCreation")
    assert ("wait until it is complete" in account.save().printed, files(tmp_path)) == (True, {})


def test_without_a_cluster_a_backup_name_gets_the_advice_to_pass_ids(account, capsys):
    assert (main(["download", "nightly"]), "pass --project ID" in capsys.readouterr().err) == (2, True)
