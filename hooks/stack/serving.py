"""`serve`: waits for valid settings, then serves the webhooks until the process is stopped."""

from __future__ import annotations

import asyncio
import gc
import os
import sys
from argparse import Namespace
from collections.abc import Awaitable, Callable
from contextlib import suppress
from ipaddress import ip_address

from hooks.clock import SystemClock, unpredictable
from hooks.edge import Callers, Certificates, Front, Health, Server, stop_signal, waiting_app, watch_app
from hooks.edge import serve as serve_apps
from hooks.kube import Unusable, connect
from hooks.settings import CommonSettings, Watched
from hooks.stack.operator import Operator, pool, start_telemetry
from hooks.telemetry.log import Log

LOOPBACK = "127.0.0.1"
SETTINGS_INTERVAL = 1.0
"""Seconds between two checks of settings that are not valid yet."""
CLOSED = (
    "the hooks listen on 127.0.0.1 only, because callers cannot be authenticated: set hook-token or --client-ca-file "
    "({variable}=none accepts all callers)"
)


Assemble = Callable[..., Operator | Awaitable[Operator]]
"""Called with the `Watched` settings, and with kube, http, clock, chance, telemetry and front as keywords."""


async def serve(
    settings: Watched[CommonSettings], args: Namespace, assemble: Assemble, *, user_agent: str, metrics: str
) -> int:
    """Serves the webhooks until SIGTERM. Returns 2, with a line on stderr, if there is no way to the API server."""
    clock = SystemClock()
    certificates = Certificates(args.tls_dir, args.client_ca_file) if args.tls_dir else None
    async with stop_signal() as stop:
        if settings.current is None:
            await _wait_for(settings, args, stop)
        if settings.current is None:
            return 0
        try:
            kube = connect(args.kubeconfig, user_agent, os.environ, lean=True)
        except Unusable as fault:
            sys.stderr.write(f"serve: {fault}\n")
            return 2
        telemetry = start_telemetry(settings.current, clock, metrics)
        access = Access(settings, args, certificates)
        async with kube, pool() as http:
            made = assemble(
                settings,
                kube=kube,
                http=http,
                clock=clock,
                chance=unpredictable(),
                telemetry=telemetry,
                front=Front(access.authorise, access.reasons, access.notes),
            )
            operator = made if isinstance(made, Operator) else await made
            access.log(telemetry.log)
            servers = _servers(operator, access, args)
            telemetry.log.info("serving", url=servers[0].url, watch=servers[-1].url)
            # What exists now stays, and the objects of a pass are freed without the collector.
            gc.freeze()
            gc.set_threshold(10_000)
            await serve_apps(servers, operator.gate, clock, stop, closing=operator.closing)
    return 0


class Access:
    """Decides at startup which address the webhooks listen on and how callers are authenticated."""

    def __init__(self, settings: Watched[CommonSettings], args: Namespace, certificates: Certificates | None) -> None:
        def tokens() -> tuple[str, ...]:
            settings.refresh()
            return settings.current.hook_token if settings.current is not None else ()

        current = settings.current
        assert current is not None, "there are settings by now"
        authenticated = bool(tokens()) or args.client_ca_file is not None
        open_to_all = current.hook_auth == "none"
        self.certificates = certificates
        self.host = args.host if authenticated or open_to_all or _is_loopback(args.host) else LOOPBACK
        self._closed = "" if self.host == args.host else CLOSED.format(variable=current.variable("hook_auth"))
        self._unencrypted = bool(tokens()) and certificates is None and not _is_loopback(self.host)
        # Without a token at startup, loopback or TLS protects the hooks. Once a token is removed, all calls fail.
        self.authorise = Callers(tokens, trusted=open_to_all or not tokens())
        self._settings = settings

    def reasons(self) -> tuple[str, ...]:
        """Returns why the process is not ready."""
        missing = self.certificates.missing if self.certificates else ()
        return (*missing, *([self._closed] if self._closed else []))

    def notes(self) -> tuple[str, ...]:
        """Returns problems that do not make the process unready."""
        faults = self.certificates.faults if self.certificates and not self.certificates.missing else ()
        return (*faults, *(["hook-token is sent unencrypted: set --tls-dir"] if self._unencrypted else []))

    def log(self, log: Log) -> None:
        for line in (*self._settings.warnings, *self.reasons(), *self.notes()):
            log.warning(line)


def _servers(operator: Operator, access: Access, args: Namespace) -> list[Server]:
    """Returns the server of the webhooks, and one for health and metrics if `--metrics-port` is set."""
    tls = access.certificates.context() if access.certificates else None
    servers = [Server(operator.app, access.host, args.port, tls)]
    if args.metrics_port is not None:
        watch = watch_app(operator.telemetry.metrics, operator.gate, operator.health)
        servers.append(Server(watch, args.host, args.metrics_port))
    return servers


def _is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


async def _wait_for(settings: Watched[CommonSettings], args: Namespace, stop: asyncio.Event) -> None:
    """Serves health with the errors until the settings are valid or the process is stopped."""
    health = Health(own=lambda: ("no valid settings yet", *settings.faults))
    ports = [args.port, *([args.metrics_port] if args.metrics_port is not None else [])]
    servers = [Server(waiting_app(health), args.host, port) for port in ports]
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
