"""Connects to the API server with a kubeconfig or with the pod's service account."""

import os
import ssl
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path

from hooks.common.http import AsyncClient, Limits, Request, Timeout
from hooks.common.http.clients import ApiServerClient
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.text import read_token
from hooks.kube.kubeconfig import KubeconfigError, RestConfig, read_kubeconfig

__all__ = ["SERVICE_ACCOUNT_DIR", "KubeconfigError", "client_for", "connect", "untrusted_client"]

SERVICE_ACCOUNT_DIR = Path("/var/run/secrets/kubernetes.io/serviceaccount")
MAX_REMOTE_RESPONSE = 16 * 2**20
"""Bytes of a response from another cluster."""


def connect(
    kubeconfig: Path | None,
    user_agent: str,
    environ: Mapping[str, str] = os.environ,
    account: Path = SERVICE_ACCOUNT_DIR,
    *,
    lean: bool = False,
) -> AsyncClient:
    """Returns a client with the server as its base URL. Without a kubeconfig, it uses the pod's service account.

    `lean`: only `KubeTransport` uses the client, so the cheaper `ApiServerClient` will do. Raises `KubeconfigError`.
    """
    config = read_kubeconfig(kubeconfig) if kubeconfig else _in_cluster_config(environ, account)
    return client_for(config, user_agent, lean=lean)


def client_for(config: RestConfig, user_agent: str, *, lean: bool = False) -> AsyncClient:
    """Returns a client with the server as its base URL. Raises `KubeconfigError`."""
    token, tls = config.token, _tls_context(config)
    if lean:
        return ApiServerClient(config.server, tls, _header_source(config, user_agent, "gzip"))
    return AsyncClient(
        base_url=config.server,
        verify=tls or True,
        auth=_BearerAuth(token) if token else None,
        timeout=Timeout(10.0),
        limits=Limits(max_connections=50, max_keepalive_connections=20, keepalive_expiry=30.0),
        headers={"User-Agent": user_agent},
        trust_env=False,  # ignores proxy variables and ~/.netrc
    )


def untrusted_client(config: RestConfig, user_agent: str) -> AsyncClient:
    """Returns a client for a server that a user has chosen, and that may be hostile. Raises `KubeconfigError`."""
    return ApiServerClient(
        config.server, _tls_context(config), _header_source(config, user_agent, "identity"), MAX_REMOTE_RESPONSE
    )


def _header_source(config: RestConfig, user_agent: str, encoding: str) -> Callable[[], Mapping[str, str]]:
    headers = {"user-agent": user_agent, "accept-encoding": encoding}
    bearer = _BearerAuth(config.token) if config.token else None
    return lambda: {**headers, "authorization": f"Bearer {bearer.current()}"} if bearer else headers


def _in_cluster_config(environ: Mapping[str, str], account: Path) -> RestConfig:
    host, port = environ.get("KUBERNETES_SERVICE_HOST"), environ.get("KUBERNETES_SERVICE_PORT", "443")
    if not host:
        raise KubeconfigError("not inside a cluster (KUBERNETES_SERVICE_HOST is unset): pass --kubeconfig FILE")
    token, authority = account / "token", account / "ca.crt"
    if not token.is_file() or not authority.is_file():
        raise KubeconfigError(f"no service account at {account}: mount its token, or pass --kubeconfig FILE")
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    return RestConfig(server, token=token, authority=authority.read_text("utf-8"))


def _tls_context(config: RestConfig) -> ssl.SSLContext | None:
    if config.server.startswith("http://"):
        return None
    try:
        context = ssl.create_default_context(cadata=config.authority or None)
        if config.insecure:
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
        if config.certificate:
            _load_client_certificate(context, config)
    except (OSError, ValueError) as error:  # ssl.SSLError is an OSError
        raise KubeconfigError(f"the certificates for {config.server} are not valid: {error}") from None
    return context


def _load_client_certificate(context: ssl.SSLContext, config: RestConfig) -> None:
    """Loads the client certificate from a temporary file, because the ssl module reads only files."""
    with tempfile.TemporaryDirectory() as directory:
        pem = Path(directory) / "client.pem"
        pem.touch(mode=0o600)
        pem.write_bytes(config.certificate + b"\n" + config.key)
        context.load_cert_chain(pem, password=_refuse_password)


def _refuse_password() -> str:
    """Refuses an encrypted key. Trying any password takes as long as the key's author wants, and blocks the process."""
    raise ValueError("the client key is encrypted: store it without a password")


class _BearerAuth:
    """Adds the token. Reads a token file again when it changes, because the kubelet rotates it."""

    def __init__(self, token: str | Path) -> None:
        self._file = token if isinstance(token, Path) else None
        self._token = token if isinstance(token, str) else ""
        self._mtime = 0

    def __call__(self, request: Request) -> Request:
        request.headers["Authorization"] = f"Bearer {self.current()}"
        return request

    def current(self) -> str:
        if self._file is not None:
            try:
                mtime = self._file.stat().st_mtime_ns
                if mtime != self._mtime:
                    self._token, self._mtime = read_token(str(self._file), self._file.read_bytes()), mtime
            except (OSError, InvalidFileError):
                pass  # the file may be missing during a rotation; the previous token is still valid
        return self._token
