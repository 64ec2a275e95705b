"""The Component operator with the small Kubernetes API and the small Metacontroller, in virtual time."""

from __future__ import annotations

import asyncio
import io
import json
import os
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient, Request
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.component.model.resources import COMPONENT
from hooks.component.names import operator_names
from hooks.component.operator import assemble
from hooks.component.render.pool import WorkerPool
from hooks.component.settings import Settings
from hooks.component.sources import flux
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.metacontroller import Delivery, Metacontroller
from hooks.manifests import OperatorNames, all_controllers
from hooks.server import assembly
from tests.support.component.app import AppUser
from tests.support.component.cluster import KUBE, FakeCluster
from tests.support.faults import KUBE_FOR_HOOKS
from tests.support.rendering import InProcessWorker
from tests.support.types import Object
from tests.support.waiting import Waiting

HOOKS = "hooks.test"


def controllers_with_flux(names: OperatorNames) -> list[Object]:
    """Returns the controllers that the chart installs in a cluster with Flux."""
    return all_controllers(operator_names(names.base_url, tuple(kind.plural for kind in flux.KINDS)))


def settings_of(chosen: dict[str, Any]) -> Settings:
    """Returns the operator's settings, with the variable that the marker `prune_automatic` sets."""
    return Settings(**{"prune": os.environ.get("COMPONENT_PRUNE", ""), **chosen})


class ComponentSystem(FakeCluster, Waiting):
    """The Component operator with all that it talks to. A test acts through `user()`."""

    timeout = 60.0

    def __init__(
        self,
        delivery: Delivery | None = None,
        controllers=all_controllers,
        api: KubernetesApi | None = None,
        **settings: Any,
    ) -> None:
        """`controllers` returns the installed controllers for the operator's names."""
        super().__init__(api)
        self.log = io.StringIO()
        self.requests: list[tuple[str, str]] = []
        """Method and path of each request of the webhooks to the Kubernetes API."""
        self.net.hosts[KUBE_FOR_HOOKS] = self.api.app
        self._delivery = delivery
        self.names = operator_names(f"http://{HOOKS}")
        self._controllers = controllers
        self.operator = self.start_hooks(**settings)
        self.metacontroller = self.new_metacontroller()

    def new_metacontroller(self) -> Metacontroller:
        return Metacontroller(
            self._controllers(self.names),
            kube=self._client(KUBE),
            hooks=LeanClient(transport=self.net, timeout=None),
            clock=self.clock,
            delivery=self._delivery,
        )

    def start_hooks(self, host: str = HOOKS, **settings: Any) -> assembly.OperatorApp:
        """Starts a new replica of the webhooks under a host name."""
        operator = assemble(
            settings_of(settings),
            kube=self._client(KUBE_FOR_HOOKS, self._record_request),
            http=AsyncClient(transport=self.net),
            clock=self.clock,
            rng=seeded_random(1),
            telemetry=Telemetry(create_logger(self.log, "info", self.clock.now), Metrics("component")),
            workers=WorkerPool([InProcessWorker()]),
            connect=lambda access: LeanClient(transport=self.net, base_url=access.server),
        )
        self.net.hosts[host] = operator.app
        return operator

    def user(self) -> AppUser:
        return AppUser(self.client, self.clock, lambda: self.log.getvalue()[-3000:], self.restart_hooks)

    async def restart_hooks(self, **settings: Any) -> None:
        """Kills the webhooks in the middle of their work, and starts a new replica."""
        self.net.cut(HOOKS)
        self.operator = self.start_hooks(**settings)

    def _client(self, host: str, *observers: Callable[[Request], Awaitable[None]]) -> AsyncClient:
        hooks = {"request": list(observers)}
        return LeanClient(transport=self.net, base_url=f"http://{host}", timeout=30, event_hooks=hooks)

    async def _record_request(self, request: Request) -> None:
        self.requests.append((request.method, request.url.path))

    async def status(self, name: str = "app") -> Object:
        return ((await self.get(COMPONENT, name)) or {}).get("status", {})

    async def until_state(self, state: str, name: str = "app", within: float = 60.0) -> Object:
        """Waits until the Component shows this state for its present generation. Returns its status."""

        async def has_state() -> bool:
            live = await self.get(COMPONENT, name) or {}
            status = live.get("status", {})
            current = status.get("observedGeneration") == live.get("metadata", {}).get("generation")
            return current and status.get("state") == state

        await self.until(has_state, within)
        return await self.status(name)

    async def until_gone(self, name: str = "app", within: float = 60.0) -> float:
        async def gone() -> bool:
            return await self.get(COMPONENT, name) is None

        return await self.seconds_until(gone, within)

    async def describe(self) -> str:
        """Returns all Components and the end of the log, for a failing test."""
        components = [json.dumps(item.get("status"), indent=1) for item in await self.list(COMPONENT)]
        return "\n".join([*components, self.log.getvalue()[-3000:]])


@asynccontextmanager
async def running_components(
    before_start: Callable[[ComponentSystem], Awaitable[None]] | None = None, **settings: Any
) -> AsyncIterator[ComponentSystem]:
    """Starts the operator and all that it needs, and stops it in order at the end.

    `before_start` runs when the CRDs exist, before the first pass.
    """
    cluster = ComponentSystem(**settings)
    await cluster.prepare()
    if before_start:
        await before_start(cluster)
    running = asyncio.ensure_future(cluster.metacontroller.run())
    try:
        async with asyncio.timeout(300):
            await cluster.metacontroller.started()
        yield cluster
    finally:
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        await cluster.api.aclose()
        cluster.operator.limiter.cancel_all()
        await asyncio.sleep(0)


@asynccontextmanager
async def running_user() -> AsyncIterator[AppUser]:
    """Starts the operator, for tests that only do what a user can do."""
    async with running_components() as cluster:
        yield cluster.user()
