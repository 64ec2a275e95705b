"""Runs the `exec` plugin of a kubeconfig, and runs it again when its credentials expire or are rejected.

This module is part of `hooks.cli`, so that no operator can import it.
"""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from math import inf
from threading import Lock
from typing import NamedTuple

from hooks.common.clock import Clock
from hooks.common.http import AsyncBaseTransport, ConnectError, Request, Response
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.text import read_pem
from hooks.common.text import one_line
from hooks.common.times import parse_time
from hooks.kube.connection import ApiServerTransport
from hooks.kube.kubeconfig import KubeconfigError, RestConfig, mappings, read_bearer_token

API_VERSIONS = ("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1")
RETRY_DELAY = 10.0
"""Seconds before the plugin runs again, after it has failed or its new credentials were rejected too."""


class Login(NamedTuple):
    """What a credential plugin returns. The certificate and the key are PEM."""

    token: str
    certificate: bytes
    key: bytes
    expiry: datetime | None


class CredentialPlugin:
    """Caches the plugin's login. Threads share it, so a person is asked once, however many requests are waiting."""

    def __init__(self, settings: Raw, cluster_info: Raw, environ: Mapping[str, str], clock: Clock) -> None:
        """`settings` is the field `exec`. Raises `KubeconfigError` if it is not valid."""
        _check_settings(settings)
        self._settings = settings
        self._cluster_info = cluster_info
        self._environ = environ
        self._clock = clock
        self._name = f"the credential plugin {settings['command']}"
        self._lock = Lock()
        self._login: Login | None = None
        self._failure = ""
        self._paused_until = -inf

    @property
    def may_interact(self) -> bool:
        """Whether the kubeconfig allows the plugin to ask a person."""
        return self._settings.get("interactiveMode") != "Never"

    def cached(self) -> Login | None:
        """Returns the last login, unless it has expired."""
        login = self._login
        return login if login and (login.expiry is None or self._clock.now() < login.expiry) else None

    def log_in(self, rejected: Login | None = None) -> Login:
        """Runs the plugin, unless the cached login is valid and not `rejected`. Raises `KubeconfigError`."""
        with self._lock:
            cached, is_paused = self.cached(), self._clock.monotonic() < self._paused_until
            if cached and (cached is not rejected or (is_paused and not self._failure)):
                return cached
            if is_paused and self._failure:
                raise KubeconfigError(self._failure)
            try:
                self._login, self._failure = self._parse(self._run()), ""
            except KubeconfigError as error:
                self._failure = str(error)
                raise
            finally:
                if cached or self._failure:
                    self._paused_until = self._clock.monotonic() + RETRY_DELAY
            return self._login

    def record_acceptance(self) -> None:
        """Notes that the server has accepted a login, so that the next rejection runs the plugin at once."""
        self._paused_until = -inf

    def _run(self) -> bytes:
        """Returns the plugin's output. It shares stderr and has no time limit, because a person may have to log in."""
        settings, mode = self._settings, self._settings.get("interactiveMode")
        interactive = self.may_interact and sys.stdin is not None and sys.stdin.isatty()
        if mode == "Always" and not interactive:
            raise KubeconfigError(f"{self._name} has interactiveMode: Always, so run the command in a terminal")
        spec = {"interactive": interactive} | (
            {"cluster": self._cluster_info} if settings.get("provideClusterInfo") else {}
        )
        request = json.dumps(
            {"apiVersion": settings["apiVersion"], "kind": "ExecCredential", "spec": spec}, default=str
        )
        variables = {str(item.get("name")): str(item.get("value") or "") for item in mappings(settings.get("env"))}
        try:
            return subprocess.check_output(  # noqa: S603 - the user's own kubeconfig names the program
                [str(word) for word in (settings["command"], *(settings.get("args") or ()))],
                env={**self._environ, **variables, "KUBERNETES_EXEC_INFO": request},
                stdin=None if interactive else subprocess.DEVNULL,
            )
        except OSError as error:
            hint = one_line(str(settings.get("installHint") or "install it"))
            raise KubeconfigError(f"{self._name} cannot be started ({error.strerror}): {hint}") from None
        except subprocess.CalledProcessError as error:
            raise KubeconfigError(f"{self._name} ended with exit code {error.returncode}: log in again") from None

    def _parse(self, output: bytes) -> Login:
        wanted = self._settings["apiVersion"]
        with suppress(InvalidFileError, LookupError, TypeError, AttributeError):  # their texts may quote credentials
            document = read_map(self._name, output)
            status, version = document["status"], document.get("apiVersion") or wanted
            if version != wanted:
                raise KubeconfigError(f"{self._name} does not use {wanted}: update it, or correct exec.apiVersion")
            token = read_bearer_token(self._name, status.get("token") or "")
            certificate, key = (read_pem(status.get(f"client{part}Data") or "") for part in ("Certificate", "Key"))
            if (token or certificate) and bool(certificate) == bool(key):
                return Login(token, certificate.encode(), key.encode(), parse_time(status.get("expirationTimestamp")))
        raise KubeconfigError(f"{self._name} printed no token, and no certificate with its key: try kubectl")


def _check_settings(settings: object) -> None:
    if not isinstance(settings, dict) or not settings.get("command"):
        raise KubeconfigError("the user of the kubeconfig has no exec.command: add it")
    if settings.get("apiVersion") not in API_VERSIONS:
        raise KubeconfigError(f"exec.apiVersion of the kubeconfig must be {' or '.join(API_VERSIONS)}")
    if not all(isinstance(settings.get(field) or [], list) for field in ("args", "env")):
        raise KubeconfigError("exec.args and exec.env of the kubeconfig must be lists")
    if (settings.get("interactiveMode") or "IfAvailable") not in ("Never", "IfAvailable", "Always"):
        raise KubeconfigError("exec.interactiveMode of the kubeconfig must be Never, IfAvailable or Always")


class PluginTransport(AsyncBaseTransport):
    """Sends requests with a plugin's login. After a 401, the request had no effect, so it is sent with a new login."""

    def __init__(self, config: RestConfig, plugin: CredentialPlugin) -> None:
        """Logs in at once, before the time limit of any request applies. Raises `KubeconfigError`."""
        self._config = config
        self._plugin = plugin
        self._certificate = b""
        self._transports: list[ApiServerTransport] = []
        self._use_certificate(plugin.log_in())

    async def handle_async_request(self, request: Request) -> Response:
        try:
            login = self._plugin.cached()
            if login is None:
                login = await asyncio.to_thread(self._plugin.log_in)
            response = await self._send(request, login)
            if response.status_code == 401:
                await response.aread()
                if (renewed := await asyncio.to_thread(self._plugin.log_in, login)) is not login:
                    response = await self._send(request, renewed)
        except KubeconfigError as error:
            raise ConnectError(str(error)) from None
        if response.status_code != 401:
            self._plugin.record_acceptance()
        return response

    async def _send(self, request: Request, login: Login) -> Response:
        if login.certificate != self._certificate:
            self._use_certificate(login)
        while len(self._transports) > 2:  # requests with the previous certificate may still be running
            await self._transports.pop(0).aclose()
        if login.token:
            request.headers["Authorization"] = f"Bearer {login.token}"
        return await self._transports[-1].handle_async_request(request)

    def _use_certificate(self, login: Login) -> None:
        """Starts new connections, because a connection keeps the certificate that it was opened with."""
        self._transports.append(ApiServerTransport(self._config._replace(certificate=login.certificate, key=login.key)))
        self._certificate = login.certificate

    async def aclose(self) -> None:
        for transport in self._transports:
            await transport.aclose()
