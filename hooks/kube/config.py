"""Connects to the API server with a kubeconfig or with the pod's service account."""

from __future__ import annotations

import os
import ssl
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path

from hooks.http import AsyncClient, Limits, Request, Timeout
from hooks.kube.kubeconfig import Access, Unusable, read_kubeconfig
from hooks.reading.fault import Unreadable
from hooks.reading.text import read_word
from hooks.transport.clients import ClusterClient

__all__ = ["ACCOUNT", "Unusable", "client_for", "connect", "foreign_client"]

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
LARGEST_FOREIGN = 16 * 2**20
"""Bytes of a response from another cluster."""


def connect(
    kubeconfig: Path | None,
    user_agent: str,
    environ: Mapping[str, str] = os.environ,
    account: Path = ACCOUNT,
    *,
    lean: bool = False,
) -> AsyncClient:
    """Returns a client with the server as its base URL. Without a kubeconfig, it uses the pod's service account.

    `lean`: only `Wire` uses the client, so the cheaper `ClusterClient` will do. Raises `Unusable` with the reason.
    """
    return client_for(
        read_kubeconfig(kubeconfig) if kubeconfig else _in_cluster(environ, account), user_agent, lean=lean
    )


def client_for(access: Access, user_agent: str, *, lean: bool = False) -> AsyncClient:
    """Returns a client with the server as its base URL. Raises `Unusable`."""
    token, tls = access.token, _trust(access)
    if lean:
        return ClusterClient(access.server, tls, _headers(access, user_agent, "gzip"))
    return AsyncClient(
        base_url=access.server,
        verify=tls or True,
        auth=_Bearer(token) if token else None,
        timeout=Timeout(10.0),
        limits=Limits(max_connections=50, max_keepalive_connections=20, keepalive_expiry=30.0),
        headers={"User-Agent": user_agent},
        trust_env=False,  # ignores proxy variables and ~/.netrc
    )


def foreign_client(access: Access, user_agent: str) -> AsyncClient:
    """Returns a client for a server that a user has chosen, and that may be hostile. Raises `Unusable`."""
    return ClusterClient(access.server, _trust(access), _headers(access, user_agent, "identity"), LARGEST_FOREIGN)


def _headers(access: Access, user_agent: str, encoding: str) -> Callable[[], Mapping[str, str]]:
    fixed = {"user-agent": user_agent, "accept-encoding": encoding}
    bearer = _Bearer(access.token) if access.token else None
    return lambda: {**fixed, "authorization": f"Bearer {bearer.current()}"} if bearer else fixed


def _in_cluster(environ: Mapping[str, str], account: Path) -> Access:
    host, port = environ.get("KUBERNETES_SERVICE_HOST"), environ.get("KUBERNETES_SERVICE_PORT", "443")
    if not host:
        raise Unusable("not inside a cluster (KUBERNETES_SERVICE_HOST is unset): pass --kubeconfig FILE")
    token, authority = account / "token", account / "ca.crt"
    if not token.is_file() or not authority.is_file():
        raise Unusable(f"no service account at {account}: mount its token, or pass --kubeconfig FILE")
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    return Access(server, token=token, authority=authority.read_text("utf-8"))


def _trust(access: Access) -> ssl.SSLContext | None:
    if access.server.startswith("http://"):
        return None
    try:
        context = ssl.create_default_context(cadata=access.authority or None)
        if access.insecure:
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
        if access.certificate:
            _identify(context, access)
    except (OSError, ValueError) as fault:  # ssl.SSLError is an OSError
        raise Unusable(f"the certificates for {access.server} are not valid: {fault}") from None
    return context


def _identify(context: ssl.SSLContext, access: Access) -> None:
    """Loads the client certificate from a temporary file, because the ssl module reads only files."""
    with tempfile.TemporaryDirectory() as directory:
        pem = Path(directory) / "client.pem"
        pem.touch(mode=0o600)
        pem.write_bytes(access.certificate + b"\n" + access.key)
        context.load_cert_chain(pem, password=_no_password)


def _no_password() -> str:
    """Refuses an encrypted key. Trying any password takes as long as the key's author wants, and blocks the process."""
    raise ValueError("the client key is encrypted: store it without a password")


class _Bearer:
    """Adds the token. Reads a token file again when it changes, because the kubelet rotates it."""

    def __init__(self, token: str | Path) -> None:
        self._file = token if isinstance(token, Path) else None
        self._token = token if isinstance(token, str) else ""
        self._seen = 0

    def __call__(self, request: Request) -> Request:
        request.headers["Authorization"] = f"Bearer {self.current()}"
        return request

    def current(self) -> str:
        if self._file is not None:
            try:
                changed = self._file.stat().st_mtime_ns
                if changed != self._seen:
                    self._token, self._seen = read_word(str(self._file), self._file.read_bytes()), changed
            except (OSError, Unreadable):
                pass  # the file may be missing during a rotation; the previous token is still valid
        return self._token
