"""Connects to the API server with a kubeconfig or with the pod's service account."""

import os
from collections.abc import Mapping
from math import inf
from pathlib import Path

from hooks.common.http import AsyncBaseTransport, AsyncClient, Timeout
from hooks.common.http.clients import ApiServerClient
from hooks.common.parsing.text import read_pem
from hooks.kube.connection import ApiServerTransport, BearerToken, tls_context
from hooks.kube.kubeconfig import KubeconfigError, RestConfig, read_kubeconfig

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
    config = read_kubeconfig(kubeconfig) if kubeconfig else in_cluster_config(environ, account)
    return client_for(config, user_agent, lean=lean)


def client_for(config: RestConfig, user_agent: str, *, lean: bool = False) -> AsyncClient:
    """Returns a client with the server as its base URL. Raises `KubeconfigError`."""
    if lean and not (config.impersonation.user or config.basic_auth):
        return _lean_client(config, user_agent, "gzip", inf)
    return library_client(config, user_agent, ApiServerTransport(config))


def library_client(config: RestConfig, user_agent: str, transport: AsyncBaseTransport) -> AsyncClient:
    return AsyncClient(
        base_url=config.server,
        transport=transport,
        auth=config.basic_auth,
        timeout=Timeout(10.0),
        headers={"User-Agent": user_agent},
        trust_env=False,  # ignores proxy variables and ~/.netrc
    )


def untrusted_client(config: RestConfig, user_agent: str) -> AsyncClient:
    """Returns a client for a server that a user has chosen, and that may be hostile. Raises `KubeconfigError`."""
    return _lean_client(config, user_agent, "identity", MAX_REMOTE_RESPONSE)


def _lean_client(config: RestConfig, user_agent: str, encoding: str, max_bytes: float) -> AsyncClient:
    common, token = {"user-agent": user_agent, "accept-encoding": encoding}, BearerToken(config.token)
    return ApiServerClient(
        config.server,
        tls_context(config) if config.uses_tls or config.proxy else None,
        lambda: {**common, "authorization": f"Bearer {token.current()}"} if config.token else common,
        max_bytes,
        config.server_name,
        config.proxy,
    )


def in_cluster_config(environ: Mapping[str, str], account: Path) -> RestConfig:
    """Returns the server and the service account of this pod. Raises `KubeconfigError`."""
    host, port = environ.get("KUBERNETES_SERVICE_HOST"), environ.get("KUBERNETES_SERVICE_PORT", "443")
    if not host:
        raise KubeconfigError("not inside a cluster (KUBERNETES_SERVICE_HOST is unset): pass --kubeconfig FILE")
    token, authority = account / "token", account / "ca.crt"
    if not token.is_file() or not authority.is_file():
        raise KubeconfigError(f"no service account at {account}: mount its token, or pass --kubeconfig FILE")
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    return RestConfig(server, token=token, authority=read_pem(authority.read_bytes()))
