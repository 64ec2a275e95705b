"""Puts the controllers of an operator into an HTTP app with limits, health, log and metrics."""

from __future__ import annotations

import sys
from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass

from starlette.applications import Starlette

from hooks.common.clock import Clock
from hooks.common.settings import CommonSettings, SettingsWatcher
from hooks.common.settings.base import S
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger, redirect_loggers
from hooks.common.telemetry.metrics import Metrics
from hooks.common.webhook_api.controller import Controller
from hooks.kube.own_kinds import OwnKinds
from hooks.server import OPEN_ACCESS, AccessPolicy, HealthChecks, InFlightLimiter, ServerLimits, build_webhook_app
from hooks.server.health import HealthSource

PASS_BUDGET = 22.0
"""Seconds of one pass; less than the webhook timeout in the CompositeControllers."""


Close = Callable[[], Awaitable[None]]


@dataclass(frozen=True)
class OperatorApp:
    """The webhooks as an ASGI app, and the parts that must be stopped."""

    app: Starlette
    limiter: InFlightLimiter
    health: HealthChecks
    telemetry: Telemetry
    closing: tuple[Close, ...]
    """Called at the end, after the last pass."""


def assemble_app(
    groups: Iterable[Mapping[str, Controller]],
    settings: SettingsWatcher[S] | S,
    *,
    kube: OwnKinds,
    clock: Clock,
    telemetry: Telemetry,
    peers: Mapping[str, HealthSource],
    access: AccessPolicy = OPEN_ACCESS,
    closing: tuple[Close, ...] = (),
) -> OperatorApp:
    """Builds the operator with one app for all controllers. Each group maps a plural to its controller.

    `peers` are the systems that the operator calls. `/readyz` lists them by name. `closing` ends what passes use.
    """
    current = settings_reader(settings)()
    limiter = InFlightLimiter(ServerLimits(body=current.body_limit, budget=PASS_BUDGET, in_flight=current.in_flight))
    health = HealthChecks(
        unready=access.unready, notes=lambda: (*_settings_notes(settings), *access.notes()), peers=peers
    )
    controllers = {plural: controller for group in groups for plural, controller in group.items()}
    app = build_webhook_app(
        controllers, limiter=limiter, clock=clock, telemetry=telemetry, health=health, authorise=access.authorise
    )
    return OperatorApp(app, limiter, health, telemetry, (kube.drain, *closing))


def settings_reader(settings: SettingsWatcher[S] | S) -> Callable[[], S]:
    """Returns a function for the present settings. It reads mounted files again if they have changed."""

    def read() -> S:
        if not isinstance(settings, SettingsWatcher):
            return settings
        settings.refresh()
        if settings.current is None:
            raise ValueError("the settings are not valid yet")
        return settings.current

    return read


def _settings_notes(settings: SettingsWatcher[S] | S) -> tuple[str, ...]:
    """Returns the errors and warnings of the present files; with errors, the last valid settings stay in force."""
    if not isinstance(settings, SettingsWatcher):
        return ()
    settings.refresh()
    return (*settings.faults, *settings.warnings)


def start_telemetry(settings: CommonSettings, clock: Clock, metrics: str) -> Telemetry:
    """Returns log and metrics for a process; `metrics` is the prefix of metric names."""
    log = create_logger(sys.stderr, settings.log_level, clock.now)
    redirect_loggers(log)
    return Telemetry(log, Metrics(metrics))
