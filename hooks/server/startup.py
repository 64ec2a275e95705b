"""`serve`: waits for valid settings, then serves the webhooks until the process is stopped."""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import Namespace
from collections.abc import Awaitable, Callable
from contextlib import suppress
from ipaddress import ip_address

from hooks.common.clock import SystemClock, system_random
from hooks.common.http.clients import outbound_client
from hooks.common.settings import CommonSettings, SettingsWatcher
from hooks.common.telemetry.log import Log
from hooks.kube import KubeconfigError, connect
from hooks.server import (
    AccessPolicy,
    CertificateReloader,
    HealthChecks,
    Server,
    TokenAuthenticator,
    build_metrics_app,
    build_not_ready_app,
    run_servers,
    stop_signal,
)
from hooks.server.assembly import OperatorApp, start_telemetry
from hooks.server.garbage import tuned_collector

LOOPBACK = "127.0.0.1"
SETTINGS_INTERVAL = 1.0
"""Seconds between two checks of settings that are not valid yet."""
LOOPBACK_ONLY = (
    "the webhooks listen on 127.0.0.1 only, because callers cannot be authenticated: set hook-token or "
    "--client-ca-file ({variable}=none accepts all callers)"
)


Assemble = Callable[..., OperatorApp | Awaitable[OperatorApp]]
"""Called with the `SettingsWatcher` settings, and with kube, http, clock, rng, telemetry and access as keywords."""


async def serve(
    settings: SettingsWatcher[CommonSettings], args: Namespace, assemble: Assemble, *, user_agent: str, metrics: str
) -> int:
    """Serves the webhooks until SIGTERM. Returns 2, with a line on stderr, if there is no way to the API server."""
    clock = SystemClock()
    certificates = CertificateReloader(args.tls_dir, args.client_ca_file) if args.tls_dir else None
    async with stop_signal() as stop:
        if settings.current is None:
            await _wait_for_settings(settings, args, stop)
        if settings.current is None:
            return 0
        try:
            kube = connect(args.kubeconfig, user_agent, os.environ, lean=True)
        except KubeconfigError as error:
            sys.stderr.write(f"serve: {error}\n")
            return 2
        telemetry = start_telemetry(settings.current, clock, metrics)
        security = ListenerSecurity(settings, args, certificates)
        async with kube, outbound_client() as http:
            assembled = assemble(
                settings,
                kube=kube,
                http=http,
                clock=clock,
                rng=system_random(),
                telemetry=telemetry,
                access=AccessPolicy(security.authorise, security.reasons, security.notes),
            )
            operator = assembled if isinstance(assembled, OperatorApp) else await assembled
            security.log(telemetry.log)
            servers = _create_servers(operator, security, args)
            telemetry.log.info("serving", url=servers[0].url, watch=servers[-1].url)
            with tuned_collector():
                await run_servers(servers, operator.limiter, clock, stop, closing=operator.closing)
    return 0


class ListenerSecurity:
    """Decides at startup which address the webhooks listen on and how callers are authenticated."""

    def __init__(
        self, settings: SettingsWatcher[CommonSettings], args: Namespace, certificates: CertificateReloader | None
    ) -> None:
        def tokens() -> tuple[str, ...]:
            settings.refresh()
            return settings.current.hook_token if settings.current is not None else ()

        current = settings.current
        assert current is not None, "there are settings by now"
        authenticated = bool(tokens()) or args.client_ca_file is not None
        open_to_all = current.hook_auth == "none"
        self.certificates = certificates
        self.host = args.host if authenticated or open_to_all or _is_loopback(args.host) else LOOPBACK
        self._loopback_reason = (
            "" if self.host == args.host else LOOPBACK_ONLY.format(variable=current.variable("hook_auth"))
        )
        self._unencrypted = bool(tokens()) and certificates is None and not _is_loopback(self.host)
        # Without a token at startup, loopback or TLS protects the webhooks. Once a token is removed, all calls fail.
        self.authorise = TokenAuthenticator(tokens, trusted=open_to_all or not tokens())
        self._settings = settings

    def reasons(self) -> tuple[str, ...]:
        """Returns why the process is not ready."""
        errors = self.certificates.blocking_errors if self.certificates else ()
        return (*errors, *([self._loopback_reason] if self._loopback_reason else []))

    def notes(self) -> tuple[str, ...]:
        """Returns problems that do not make the process unready."""
        faults = self.certificates.errors if self.certificates and not self.certificates.blocking_errors else ()
        return (*faults, *(["hook-token is sent unencrypted: set --tls-dir"] if self._unencrypted else []))

    def log(self, log: Log) -> None:
        for line in (*self._settings.warnings, *self.reasons(), *self.notes()):
            log.warning(line)


def _create_servers(operator: OperatorApp, security: ListenerSecurity, args: Namespace) -> list[Server]:
    """Returns the server of the webhooks, and one for health and metrics if `--metrics-port` is set."""
    tls = security.certificates.context() if security.certificates else None
    servers = [Server(operator.app, security.host, args.port, tls)]
    if args.metrics_port is not None:
        metrics_app = build_metrics_app(operator.telemetry.metrics, operator.limiter, operator.health)
        servers.append(Server(metrics_app, args.host, args.metrics_port))
    return servers


def _is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


async def _wait_for_settings(settings: SettingsWatcher[CommonSettings], args: Namespace, stop: asyncio.Event) -> None:
    """Serves health with the errors until the settings are valid or the process is stopped.

    The process waits instead of exiting, because somebody may repair the mounted files while it runs.
    """
    health = HealthChecks(unready=lambda: ("no valid settings yet", *settings.faults))
    ports = [args.port, *([args.metrics_port] if args.metrics_port is not None else [])]
    servers = [Server(build_not_ready_app(health), args.host, port) for port in ports]
    for server in servers:
        await server.start()
    sys.stderr.write("serve: waiting for valid settings; /readyz lists the errors\n")
    try:
        while settings.current is None and not stop.is_set():
            settings.refresh()
            with suppress(TimeoutError):
                async with asyncio.timeout(SETTINGS_INTERVAL):
                    await stop.wait()
    finally:
        for server in servers:
            await server.stop()
