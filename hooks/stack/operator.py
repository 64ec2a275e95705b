"""Puts the controllers of an operator into an HTTP app with limits, health, log and metrics."""

from __future__ import annotations

import os
import sys
from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass

from starlette.applications import Starlette

from hooks.clock import Clock
from hooks.contract.controller import Controller
from hooks.edge import OPEN, Front, Gate, Health, Limits, build
from hooks.edge.health import Viewed
from hooks.http import AsyncClient
from hooks.kube import Kube
from hooks.meta.deadline import Deadline
from hooks.settings import CommonSettings, Watched
from hooks.settings.common import S
from hooks.stack.proxies import Proxies, variable_for
from hooks.telemetry import Telemetry
from hooks.telemetry.log import adopt, logger
from hooks.telemetry.metrics import Metrics
from hooks.transport.clients import OutboundClient

PASS_BUDGET = 22.0
"""Seconds of one pass; less than the hook timeout in the CompositeControllers."""


Close = Callable[[Deadline], Awaitable[None]]


@dataclass(frozen=True)
class Operator:
    """The webhooks as an ASGI app, and the parts that must be stopped."""

    app: Starlette
    gate: Gate
    health: Health
    telemetry: Telemetry
    closing: tuple[Close, ...]
    """Called at the end, after the last pass."""


def assemble(
    tables: Iterable[Mapping[str, Controller]],
    settings: Watched[S] | S,
    *,
    kube: Kube,
    clock: Clock,
    telemetry: Telemetry,
    peers: Mapping[str, Viewed],
    front: Front = OPEN,
    closing: tuple[Close, ...] = (),
) -> Operator:
    """Builds the operator with one app for all controllers. Each table maps a plural to its controller.

    `peers` are the systems that the operator calls. `/readyz` lists them by name. `closing` ends what passes use.
    """
    current = reader(settings)()
    gate = Gate(Limits(body=current.body_limit, budget=PASS_BUDGET, in_flight=current.in_flight))
    health = Health(own=front.own, notes=lambda: (*_notes(settings), *front.notes()), peers=peers)
    controllers = {plural: controller for table in tables for plural, controller in table.items()}
    app = build(controllers, gate=gate, clock=clock, telemetry=telemetry, health=health, authorise=front.authorise)
    return Operator(app, gate, health, telemetry, (kube.drain, *closing))


def reader(settings: Watched[S] | S) -> Callable[[], S]:
    """Returns a function for the present settings. It reads mounted files again if they have changed."""

    def read() -> S:
        if not isinstance(settings, Watched):
            return settings
        settings.refresh()
        if settings.current is None:
            raise ValueError("the settings are not valid yet")
        return settings.current

    return read


def _notes(settings: Watched[S] | S) -> tuple[str, ...]:
    """Returns the errors and warnings of the present files; with errors, the last valid settings stay in force."""
    if not isinstance(settings, Watched):
        return ()
    settings.refresh()
    return (*settings.faults, *settings.warnings)


def start_telemetry(settings: CommonSettings, clock: Clock, metrics: str) -> Telemetry:
    """Returns log and metrics for a process; `metrics` is the prefix of metric names."""
    log = logger(sys.stderr, settings.log_level, clock.now)
    adopt(log)
    return Telemetry(log, Metrics(metrics))


def pool(timeout: float = 5.0) -> AsyncClient:
    """Returns the HTTP client for all calls but those to Kubernetes. It uses proxies, and follows no redirects."""
    return OutboundClient(Proxies(os.environ), timeout, lambda url: not variable_for(url, os.environ))
