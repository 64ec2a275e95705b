"""Assembles the Aruba operator from its settings and two HTTP clients."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Callable
from functools import partial
from typing import Any, TypeVar

from hooks.aruba.cloud.client import ClientLimits, CloudClient
from hooks.aruba.cloud.shapes import BodyParser
from hooks.aruba.credential_selection import VaultPort, credential_source
from hooks.aruba.derived_settings import cloud_urls, engine_settings
from hooks.aruba.disabled_groups import find_groups_in_use
from hooks.aruba.engine.controllers import build_controllers
from hooks.aruba.engine.read.summary import summarize
from hooks.aruba.engine.reply_delay import ReplyDelayer
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP, VERSION
from hooks.aruba.model.ports import Outputs, Ports
from hooks.aruba.monitoring import PeerMonitor, log_kept_resource
from hooks.aruba.names import NAME
from hooks.aruba.schedules.controller import schedule_controller
from hooks.aruba.schedules.model import SCHEDULE, has_schedules
from hooks.aruba.settings import Settings
from hooks.common.clock import Clock, Random
from hooks.common.http import AsyncClient
from hooks.common.settings import SettingsWatcher
from hooks.common.telemetry import Telemetry
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds
from hooks.server import OPEN_ACCESS, AccessPolicy, assembly, startup

T = TypeVar("T")
METRICS_PREFIX = "aruba"
"""Prefix of metric names."""


async def serve(settings: SettingsWatcher[Settings], args: Namespace) -> int:
    """Serves the webhooks until SIGTERM and returns the exit code."""
    return await startup.serve(settings, args, start, user_agent=NAME, metrics=METRICS_PREFIX)


async def start(
    settings: SettingsWatcher[Settings] | Settings,
    *,
    kube: AsyncClient,
    clock: Clock,
    access: AccessPolicy = OPEN_ACCESS,
    **ports: Any,
) -> assembly.OperatorApp:
    """Assembles the operator for the groups of kinds that are enabled, and for those that still have objects."""
    enabled, kinds = assembly.settings_reader(settings)().kind_groups, discover()
    client = OwnKinds(KubeClient(kube, clock, NAME), GROUP, VERSION, summarize=partial(summarize, kinds))
    in_use = await find_groups_in_use(kinds, enabled, client)
    with_notes = access._replace(notes=lambda: (*access.notes(), *in_use.values()))
    catalog = kinds.only({*enabled, *in_use})
    operator = assemble(settings, kube=kube, clock=clock, access=with_notes, catalog=catalog, **ports)
    for line in in_use.values():
        operator.telemetry.log.warning(line)
    return operator


def assemble(  # noqa: PLR0913 - the assembly gets every port by name
    settings: SettingsWatcher[Settings] | Settings,
    *,
    kube: AsyncClient,
    http: AsyncClient,
    clock: Clock,
    rng: Random,
    telemetry: Telemetry,
    access: AccessPolicy = OPEN_ACCESS,
    vault: VaultPort | None = None,
    catalog: Catalog | None = None,
) -> assembly.OperatorApp:
    """Returns the operator. `kube` is the client for Kubernetes, `http` the one for the cloud and its token endpoint.

    `access` authenticates callers; `vault` replaces the calls to Vault in tests; `catalog` replaces `kind-groups`.
    """
    read_settings = assembly.settings_reader(settings)
    current = read_settings()
    catalog = catalog or discover(current.kind_groups)
    monitoring = PeerMonitor(catalog, telemetry, clock, read_settings)
    client = KubeClient(kube, clock, NAME, monitoring.record_kubernetes)
    kube_port = OwnKinds(client, GROUP, VERSION, partial(summarize, catalog))
    limits = ClientLimits(rate=current.rate_limit / current.replicas)
    credentials = credential_source(read_settings, clock, monitoring.record_vault, vault)
    cloud_port = CloudClient(
        _derive_from_settings(read_settings, cloud_urls),
        credentials,
        http,
        kube_port,
        rng,
        limits,
        monitoring.record_cloud,
        monitoring.record_listing_age,
        shapes=BodyParser((kind.collection for kind in catalog), lambda: read_settings().cloud_overrides),
        observe_refusal=monitoring.record_refused_key,
    )
    new_delayer = partial(ReplyDelayer, clock.sleep, current.replicas)
    outputs = Outputs(kube_port.secrets, cloud_port.download)
    log_kept = partial(log_kept_resource, telemetry)
    ports = Ports(cloud_port, kube_port, kube_port, outputs, log_kept, read_health=cloud_port.download)
    read_engine_settings = _derive_from_settings(read_settings, engine_settings)
    by_plural = build_controllers(catalog, ports, read_engine_settings, new_delayer)
    if has_schedules(catalog):
        by_plural[SCHEDULE.plural] = schedule_controller(catalog, kube_port, cloud_port, read_engine_settings)
    return assembly.assemble_app(
        [by_plural], settings, kube=kube_port, clock=clock, telemetry=telemetry, access=access, peers=monitoring.peers
    )


def _derive_from_settings(read_settings: Callable[[], Settings], derive: Callable[[Settings], T]) -> Callable[[], T]:
    """Returns a function for a value that follows the settings. It derives the value again only when they change."""
    source = read_settings()
    value = derive(source)

    def current() -> T:
        nonlocal source, value
        if (settings := read_settings()) is not source:
            source, value = settings, derive(settings)
        return value

    return current
