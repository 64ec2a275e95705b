"""Applies a `RestConfig` to requests: certificates, token, impersonation and proxy."""

import ssl
from pathlib import Path

from hooks.common.http import AsyncBaseTransport, AsyncHTTPTransport, Headers, Limits, Request, Response, tls
from hooks.common.http.proxies import FixedProxyTransport
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.text import read_token
from hooks.kube.kubeconfig import KubeconfigError, RestConfig

_LIMITS = Limits(max_connections=50, max_keepalive_connections=20, keepalive_expiry=30.0)


def tls_context(config: RestConfig) -> ssl.SSLContext:
    """Raises `KubeconfigError` if a certificate or the key is not valid."""
    try:
        if config.insecure:
            context = tls.unverified_context()
        else:
            context = tls.authority_context(config.authority) if config.authority else tls.system_context()
        if config.certificate:
            tls.load_client_certificate(context, config.certificate, config.key)
    except (OSError, ValueError) as error:
        raise KubeconfigError(f"the certificates for {config.server} are not valid: {error}") from None
    return context


class BearerToken:
    """A token, or a token file, which is read again when it changes, because the kubelet rotates it."""

    def __init__(self, token: str | Path) -> None:
        self._file = token if isinstance(token, Path) else None
        self._token = token if isinstance(token, str) else ""
        self._mtime = 0

    def current(self) -> str:
        if self._file is not None:
            try:
                mtime = self._file.stat().st_mtime_ns
                if mtime != self._mtime:
                    self._token, self._mtime = read_token(str(self._file), self._file.read_bytes()), mtime
            except (OSError, InvalidFileError):
                pass  # the file may be missing during a rotation; the previous token is still valid
        return self._token


class ApiServerTransport(AsyncBaseTransport):
    """The connections of httpx2 to one API server, for commands with few requests, and for watches."""

    def __init__(self, config: RestConfig) -> None:
        self._config = config
        self._token = BearerToken(config.token)
        uses_tls = config.uses_tls or (config.proxy and config.proxy.url.scheme == "https")
        context = tls_context(config) if uses_tls else tls.empty_context()
        self._transport = (
            FixedProxyTransport(config.proxy, context, _LIMITS)
            if config.proxy
            else AsyncHTTPTransport(verify=context, limits=_LIMITS)
        )

    async def handle_async_request(self, request: Request) -> Response:
        added = [("Authorization", f"Bearer {token}")] if (token := self._token.current()) else []
        if "Impersonate-User" not in request.headers:  # as in kubectl, a request's own user replaces that of `as`
            added += self._config.impersonation.headers()
        request.headers.update(Headers(added, encoding="utf-8"))
        name = tls.server_name_of(self._config.server_name or request.url.raw_host.decode())
        request.extensions = {**request.extensions, "sni_hostname": name}
        return await self._transport.handle_async_request(request)

    async def aclose(self) -> None:
        await self._transport.aclose()
