"""Assembles the Component operator from its settings and a client for Kubernetes."""

from __future__ import annotations

from argparse import Namespace
from functools import partial

from cachetools import LRUCache

from hooks.common.clock import Clock, Random
from hooks.common.deadline import time_left
from hooks.common.http import AsyncClient
from hooks.common.settings import SettingsWatcher
from hooks.common.telemetry import Telemetry
from hooks.component.clusters import lookup_reader
from hooks.component.clusters.remotes import Connect, RemoteClusterCache
from hooks.component.clusters.target import ClusterResolver
from hooks.component.controllers import build_controllers
from hooks.component.controllers.dependencies import DependencyChecker
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.input_guard import summarize_component
from hooks.component.controllers.ports import PassSteps, Ports
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.stores.cascade import CascadeDetector
from hooks.component.controllers.stores.random_key import RandomKey
from hooks.component.controllers.stores.releases import ReleaseStore
from hooks.component.controllers.stores.revision_secrets import RevisionSecrets
from hooks.component.controllers.wake_labels import LabelWriter
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME, VERSION
from hooks.component.monitoring.collectors import RemoteMonitor, RenderMonitor, StateCollector, sandbox_warning
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.dependent_events import DependentEventRecorder
from hooks.component.monitoring.events import ComponentEventRecorder
from hooks.component.monitoring.message_redactor import MessageRedactor
from hooks.component.monitoring.notifications import FluxNotifier
from hooks.component.monitoring.recorder import Recorder
from hooks.component.render.pool import IDLE_SECONDS, WorkerPool
from hooks.component.render.process import WorkerProcess
from hooks.component.render.renderer import Renderer
from hooks.component.render.sandbox import landlock_version
from hooks.component.settings import Settings
from hooks.component.sources.resolve import SourceResolver
from hooks.kube import KubeClient
from hooks.kube.config import untrusted_client
from hooks.kube.own_kinds import OwnKinds
from hooks.server import OPEN_ACCESS, AccessPolicy, PeerHealth, assembly, startup

METRICS = "component"
"""Prefix of metric names."""

ABSENT_CACHE_SIZE = 20_000
"""Size of `Ports.absent_cache`, which only saves requests."""
LOOKUP_CACHE_BYTES = 16 * 2**20
"""Memory for `Ports.lookup_cache`, which only saves requests."""


async def serve(settings: SettingsWatcher[Settings], args: Namespace) -> int:
    """Serves the webhooks until SIGTERM and returns the exit code."""
    return await startup.serve(settings, args, assemble, user_agent=SAP_OPERATOR_NAME, metrics=METRICS)


def worker_pool(settings: Settings) -> WorkerPool:
    workers = [WorkerProcess() for _ in range(settings.render_workers)]
    return WorkerPool(workers, settings.render_timeout, idle_seconds=IDLE_SECONDS)


def assemble(  # noqa: PLR0913 - tests replace each part
    settings: SettingsWatcher[Settings] | Settings,
    *,
    kube: AsyncClient,
    http: AsyncClient,
    clock: Clock,
    rng: Random,
    telemetry: Telemetry,
    access: AccessPolicy = OPEN_ACCESS,
    workers: WorkerPool | None = None,
    connect: Connect | None = None,
) -> assembly.OperatorApp:
    """Returns the operator. In tests, `workers` replaces the render processes, and `connect` other clusters."""
    api_health, counters = PeerHealth(clock), Counters(telemetry.metrics)

    def on_response(verb: str, resource: str, status: int, seconds: float) -> None:
        telemetry.metrics.record_kube_request(verb, resource, status, seconds)
        counters.count_request(verb)
        api_health.record_response(status)

    client = KubeClient(kube, clock, SAP_OPERATOR_NAME, on_response)
    own_kinds = OwnKinds(client, GROUP, VERSION, summarize_component)
    current = assembly.settings_reader(settings)
    sources = SourceResolver(
        client,
        http,
        clock,
        lambda: current().mode == "manage",
        lambda: current().http_sources,
        lambda: current().artifact_servers,
    )
    connect_remote = connect or partial(untrusted_client, user_agent=SAP_OPERATOR_NAME)
    remotes = RemoteClusterCache(connect_remote, clock, counters.count_request)
    renderer = Renderer(workers or worker_pool(current()))
    notifications = FluxNotifier(http, lambda: current().events_address, clock, counters, telemetry.log)
    redactor = MessageRedactor()

    def all_events() -> bool:
        return current().events == "all"

    component_events = ComponentEventRecorder(client.transport, notifications, counters, all_events)
    dependent_events = DependentEventRecorder(own_kinds, counters, redactor, all_events)
    recorder = Recorder(counters, component_events, dependent_events, redactor)
    monitor, states = RenderMonitor(renderer), StateCollector(client)
    for collector in (monitor, states, RemoteMonitor(remotes)):
        telemetry.metrics.registry.register(collector)
    telemetry.metrics.before_scrape.append(states.refresh)
    if warning := sandbox_warning(landlock_version()):
        telemetry.log.warning(warning)

    async def close() -> None:
        await recorder.drain(time_left(clock))
        await sources.aclose()
        await remotes.close_unused(keep=0)
        await renderer.pool.aclose()

    clusters = ClusterResolver(client, own_kinds, remotes, current)
    search = ComponentSearch(client, own_kinds, current)
    dependencies = DependencyChecker(search)
    key = RandomKey(client, current().namespace)
    ports = Ports(
        client,
        own_kinds,
        PassSteps(dependencies.read, clusters.resolve, sources.resolve, renderer.render, recorder.listener),
        sources,
        clusters,
        search,
        LabelWriter(client, own_kinds, telemetry.log),
        dependencies,
        current,
        CascadeDetector(client),
        ReleaseStore(client, key),
        RevisionSecrets(client, key),
        HealthChecker(renderer.pool, clock),
        LRUCache(ABSENT_CACHE_SIZE),
        LRUCache(LOOKUP_CACHE_BYTES, lookup_reader.size_of),
    )
    return assembly.assemble_app(
        [build_controllers(ports, recorder)],
        settings,
        kube=own_kinds,
        clock=clock,
        telemetry=telemetry,
        access=access,
        peers={"kubernetes": api_health, "render": monitor},
        closing=(close,),
    )
