"""Assembles the Aruba operator from its settings and two HTTP clients."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Callable
from functools import partial
from typing import Any, TypeVar

from hooks import stack
from hooks.aruba.cloud.client import Cloud, Limits
from hooks.aruba.cloud.session import Origin
from hooks.aruba.cloud.shapes import Shapes
from hooks.aruba.engine.controllers import controllers
from hooks.aruba.engine.pause import Pauses
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.summary import summary
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP, VERSION
from hooks.aruba.model.ports import Outputs, Ports
from hooks.aruba.monitoring import Monitoring
from hooks.aruba.names import NAME
from hooks.aruba.settings import Settings
from hooks.aruba.sources import VaultPort, sources
from hooks.aruba.still_used import still_used
from hooks.clock import Clock, Random
from hooks.edge import OPEN, Front
from hooks.http import AsyncClient
from hooks.kube import Kube
from hooks.settings import Watched
from hooks.telemetry import Telemetry

T = TypeVar("T")
METRICS = "aruba"
"""Prefix of metric names."""


async def serve(settings: Watched[Settings], args: Namespace) -> int:
    """Serves the webhooks until SIGTERM and returns the exit code."""
    return await stack.serve(settings, args, start, user_agent=NAME, metrics=METRICS)


async def start(
    settings: Watched[Settings] | Settings, *, kube: AsyncClient, clock: Clock, front: Front = OPEN, **ports: Any
) -> stack.Operator:
    """Assembles the operator for the groups of kinds that are enabled, and for those that still have objects."""
    enabled, kinds = stack.reader(settings)().kind_groups, discover()
    kept = await still_used(kinds, enabled, Kube(kube, clock, GROUP, VERSION, NAME, summary=partial(summary, kinds)))
    noted = front._replace(notes=lambda: (*front.notes(), *kept.values()))
    operator = assemble(settings, kube=kube, clock=clock, front=noted, catalog=kinds.only({*enabled, *kept}), **ports)
    for line in kept.values():
        operator.telemetry.log.warning(line)
    return operator


def assemble(  # noqa: PLR0913 - the assembly gets every port by name
    settings: Watched[Settings] | Settings,
    *,
    kube: AsyncClient,
    http: AsyncClient,
    clock: Clock,
    chance: Random,
    telemetry: Telemetry,
    front: Front = OPEN,
    vault: VaultPort | None = None,
    catalog: Catalog | None = None,
) -> stack.Operator:
    """Returns the operator. `kube` is the client for Kubernetes, `http` the one for the cloud and its token endpoint.

    `front` authenticates callers; `vault` replaces the calls to Vault in tests; `catalog` replaces `kind-groups`.
    """
    now = stack.reader(settings)
    current = now()
    catalog = catalog or discover(current.kind_groups)
    monitoring = Monitoring(catalog, telemetry, clock, now)
    kube_port = Kube(kube, clock, GROUP, VERSION, NAME, monitoring.kubernetes, partial(summary, catalog))
    limits = Limits(rate=current.rate_limit / current.replicas)
    credentials = sources(now, clock, monitoring.vault, vault)
    cloud_port = Cloud(
        _derived(now, origin),
        credentials,
        http,
        kube_port,
        chance,
        limits,
        monitoring.cloud,
        monitoring.listing_age,
        shapes=Shapes(kind.collection for kind in catalog),
    )
    pauses = partial(Pauses, clock.sleep, current.replicas)
    ports = Ports(cloud_port, kube_port, kube_port, Outputs(kube_port.secrets, cloud_port.download))
    table = controllers(catalog, ports, _derived(now, policy), pauses)
    return stack.assemble(
        [table], settings, kube=kube_port, clock=clock, telemetry=telemetry, front=front, peers=monitoring.peers
    )


def _derived(now: Callable[[], Settings], derive: Callable[[Settings], T]) -> Callable[[], T]:
    """Returns a function for a value that follows the settings. It derives the value again only when they change."""
    source = now()
    value = derive(source)

    def current() -> T:
        nonlocal source, value
        if (settings := now()) is not source:
            source, value = settings, derive(settings)
        return value

    return current


def policy(settings: Settings) -> EngineSettings:
    """Returns the settings that the engine needs."""
    return EngineSettings(
        phase_timeout=settings.phase_timeout,
        deletion_delay=settings.deletion_delay,
        create_window=settings.create_window,
        act_within=min(EngineSettings().act_within, settings.create_window / 5),
        listing_age=settings.listing_age,
        default_policies=settings.policies,
        vault=settings.vault_enabled,
        tenants=settings.tenant_policy,
        references=settings.reference_policy,
        adoption=settings.adoption_scope,
        cluster_name=settings.cluster_name,
        all_events=settings.events == "all",
    )


def origin(settings: Settings) -> Origin:
    """Returns the URLs of the API and of its token endpoint."""
    return Origin(settings.api_gateway, settings.token_url)
