"""Gives Helm's library the cluster and the login that the command has resolved.

The library gets a kubeconfig whose credential plugin asks this process. So Helm renews an expiring token, but never
runs the user's plugin, which may need the terminal, and no token or key is written to a file.
"""

import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from socketserver import BaseRequestHandler, UnixStreamServer
from tempfile import TemporaryDirectory, gettempdir
from threading import Thread

from hooks.cli.connection.credential_plugin import API_VERSIONS, Login
from hooks.cli.connection.kubeconfigs import ClusterAccess, describe_cluster
from hooks.cli.output.formatting import print_stderr
from hooks.common.clock import SystemClock
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time
from hooks.kube.connection import BearerToken
from hooks.kube.kubeconfig import KubeconfigError

CONTEXT = "aruba-hooks"
TOKEN_FILE_TTL = timedelta(seconds=10)
"""After this time Helm asks again for the token of a file, which may have been rotated."""
_ASK = (
    "import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); "
    "text = s.makefile().read(); print(text); sys.exit(not text)"
)


@contextmanager
def lend_access(access: ClusterAccess) -> Iterator[Raw]:
    """Yields the arguments for Helm's `Config`. They work until the block ends."""
    # The path of a socket may have only about 100 bytes.
    parent = None if len(gettempdir().encode()) < 80 else "/tmp"  # noqa: S108 - the folder in it is private
    with TemporaryDirectory(dir=parent) as folder, _LoginServer(Path(folder, "s"), access) as server:
        Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            kubeconfig = _build_kubeconfig(access, Path(folder, "s"))
            yield {"kubeconfig_content": json.dumps(kubeconfig, ensure_ascii=False), "kube_context": CONTEXT}
        finally:
            server.shutdown()


def _build_kubeconfig(access: ClusterAccess, socket: Path) -> Raw:
    config, other = access.config, access.config.impersonation
    user: Raw = {"as": other.user, "as-uid": other.uid, "as-groups": other.groups, "as-user-extra": dict(other.extra)}
    if config.basic_auth:
        user["username"], user["password"] = config.basic_auth
    if access.plugin or config.token or config.certificate:
        program = {"command": sys.executable, "args": ["-I", "-S", "-c", _ASK, str(socket)]}
        user["exec"] = {"apiVersion": API_VERSIONS[0], "interactiveMode": "Never", **program}
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": CONTEXT,
        "contexts": [{"name": CONTEXT, "context": {"cluster": CONTEXT, "user": CONTEXT}}],
        "clusters": [{"name": CONTEXT, "cluster": describe_cluster(config)}],
        "users": [{"name": CONTEXT, "user": user}],
    }


class _LoginServer(UnixStreamServer):
    """Writes an ExecCredential to each connection. Only this user can enter the socket's folder."""

    def __init__(self, socket: Path, access: ClusterAccess) -> None:
        super().__init__(str(socket), _LoginHandler)
        self._access = access
        self._token = BearerToken(access.config.token)
        self._last: Login | None = None

    def next_login(self) -> Login:
        """Helm asks again only if its last login has expired or was rejected."""
        config, plugin = self._access.config, self._access.plugin
        if plugin is None:
            expiry = SystemClock().now() + TOKEN_FILE_TTL if isinstance(config.token, Path) else None
            return Login(self._token.current(), config.certificate, config.certificate and config.key, expiry)
        self._last = plugin.log_in(rejected=self._last)
        return self._last


class _LoginHandler(BaseRequestHandler):
    server: _LoginServer

    def handle(self) -> None:
        try:
            login = self.server.next_login()
        except KubeconfigError as error:
            print_stderr("helm", str(error))
            return
        status = {
            "token": login.token,
            "clientCertificateData": login.certificate.decode(),
            "clientKeyData": login.key.decode(),
            "expirationTimestamp": login.expiry and format_time(login.expiry),
        }
        credential = {"apiVersion": API_VERSIONS[0], "kind": "ExecCredential", "status": status}
        self.request.sendall(json.dumps(credential).encode())
