"""Assembles the Component operator from its settings and a client for Kubernetes."""

from __future__ import annotations

from argparse import Namespace
from functools import partial

from cachetools import LRUCache

from hooks import stack
from hooks.clock import Clock, Random
from hooks.component.clusters.remotes import Connect, Remotes
from hooks.component.clusters.target import Clusters
from hooks.component.controllers import controllers
from hooks.component.controllers.cascade import Cascade
from hooks.component.controllers.dependencies import Dependencies
from hooks.component.controllers.health import Health
from hooks.component.controllers.history_store import HistoryStore
from hooks.component.controllers.hook_store import HookStore
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.dependencies import summary
from hooks.component.model.names import GROUP, NAME, VERSION
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.dependent_events import DependentEvents
from hooks.component.monitoring.events import ComponentEvents
from hooks.component.monitoring.health import RemoteMonitor, RenderMonitor, sandbox_warning
from hooks.component.monitoring.messages import Messages
from hooks.component.monitoring.notifications import Notifications
from hooks.component.monitoring.recorder import Recorder
from hooks.component.monitoring.states import States
from hooks.component.render.pool import Pool
from hooks.component.render.process import WorkerProcess
from hooks.component.render.renderer import Renderer
from hooks.component.render.sandbox import landlock_version
from hooks.component.settings import Settings
from hooks.component.sources.resolve import Sources
from hooks.edge import OPEN, Front, Peer
from hooks.http import AsyncClient
from hooks.kube import Kube
from hooks.kube.config import foreign_client
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.settings import Watched
from hooks.telemetry import Telemetry

METRICS = "component"
"""Prefix of metric names."""

REMEMBERED_COMPONENTS = 20_000
"""Size of `Ports.absent`, which only saves requests."""


async def serve(settings: Watched[Settings], args: Namespace) -> int:
    """Serves the webhooks until SIGTERM and returns the exit code."""
    return await stack.serve(settings, args, assemble, user_agent=NAME, metrics=METRICS)


def worker_pool(settings: Settings) -> Pool:
    return Pool([WorkerProcess() for _ in range(settings.render_workers)])


def assemble(  # noqa: PLR0913 - tests replace each part
    settings: Watched[Settings] | Settings,
    *,
    kube: AsyncClient,
    http: AsyncClient,
    clock: Clock,
    chance: Random,
    telemetry: Telemetry,
    front: Front = OPEN,
    workers: Pool | None = None,
    connect: Connect | None = None,
) -> stack.Operator:
    """Returns the operator. In tests, `workers` replaces the render processes, and `connect` other clusters."""
    peer, counters = Peer(clock), Counters(telemetry.metrics)

    def observe(verb: str, resource: str, status: int, seconds: float) -> None:
        telemetry.metrics.kubernetes(verb, resource, status, seconds)
        counters.request(verb)
        peer.answered(status)

    port = Kube(kube, clock, GROUP, VERSION, NAME, observe, summary)
    objects = Objects(kube, clock, NAME, observe)
    current = stack.reader(settings)
    sources = Sources(
        objects,
        http,
        clock,
        lambda: current().cross_namespace_sources,
        lambda: current().mode == "manage",
        lambda: current().http_sources,
    )
    remotes = Remotes(connect or partial(foreign_client, user_agent=NAME), clock, counters.request)
    renderer = Renderer(workers or worker_pool(current()))
    notifications = Notifications(http, lambda: current().events_address, clock, counters, telemetry.log)
    messages = Messages()

    def all_events() -> bool:
        return current().events == "all"

    recorder = Recorder(
        counters,
        ComponentEvents(objects.wire, notifications, counters, all_events),
        DependentEvents(port, counters, messages, all_events),
        messages,
    )
    monitor, states = RenderMonitor(renderer), States(objects)
    for collector in (monitor, states, RemoteMonitor(remotes)):
        telemetry.metrics.registry.register(collector)
    telemetry.metrics.before_scrape.append(states.refresh)
    if warning := sandbox_warning(landlock_version()):
        telemetry.log.warning(warning)

    async def close(deadline: Deadline) -> None:
        await recorder.drain(deadline.remaining(clock.monotonic()))
        await sources.aclose()
        await remotes.close_unused(keep=0)
        await renderer.pool.aclose()

    clusters, dependencies = Clusters(objects, port, remotes, current), Dependencies(port, current)
    table = controllers(
        Ports(
            objects,
            port,
            renderer,
            sources,
            current().namespace,
            clusters,
            dependencies,
            current,
            recorder,
            Cascade(objects),
            HookStore(objects),
            HistoryStore(objects),
            Health(renderer.pool, clock),
            LRUCache(REMEMBERED_COMPONENTS),
        )
    )
    return stack.assemble(
        [table],
        settings,
        kube=port,
        clock=clock,
        telemetry=telemetry,
        front=front,
        peers={"kubernetes": peer, "render": monitor},
        closing=(close,),
    )
