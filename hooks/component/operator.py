"""Assembles the Component operator from its settings and a client for Kubernetes."""

from __future__ import annotations

from argparse import Namespace

from hooks import stack
from hooks.clock import Clock, Random
from hooks.component.controllers import controllers
from hooks.component.model.names import GROUP, NAME, VERSION
from hooks.component.ports import Ports
from hooks.component.render.pool import Renderer
from hooks.component.settings import Settings
from hooks.edge import OPEN, Front, Peer
from hooks.http import AsyncClient
from hooks.kube import Kube
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.settings import Watched
from hooks.telemetry import Telemetry

METRICS = "component"
"""Prefix of metric names."""


async def serve(settings: Watched[Settings], args: Namespace) -> int:
    """Serves the webhooks until SIGTERM and returns the exit code."""
    return await stack.serve(settings, args, assemble, user_agent=NAME, metrics=METRICS)


def assemble(
    settings: Watched[Settings] | Settings,
    *,
    kube: AsyncClient,
    http: AsyncClient,
    clock: Clock,
    chance: Random,
    telemetry: Telemetry,
    front: Front = OPEN,
    renderer: Renderer | None = None,
) -> stack.Operator:
    """Returns the operator. `renderer` replaces the worker process in tests."""
    peer = Peer(clock)

    def observe(verb: str, resource: str, status: int, seconds: float) -> None:
        telemetry.metrics.kubernetes(verb, resource, status, seconds)
        peer.answered(status)

    port = Kube(kube, clock, GROUP, VERSION, NAME, observe=observe)
    worker = renderer or Renderer()

    async def close(_deadline: Deadline) -> None:
        await worker.aclose()

    table = controllers(Ports(Objects(kube, clock, NAME, observe), port, worker))
    return stack.assemble(
        [table],
        settings,
        kube=port,
        clock=clock,
        telemetry=telemetry,
        front=front,
        peers={"kubernetes": peer},
        closing=(close,),
    )
