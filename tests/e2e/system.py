"""Runs the Aruba operator on a real cluster, in real time, with only the permissions of the generated roles."""

from __future__ import annotations

import asyncio
import io
import json
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.manifests.access import access_objects
from hooks.aruba.names import ACCOUNT, NAMESPACE, operator_names
from hooks.aruba.operator import assemble
from hooks.aruba.settings import Settings
from hooks.cli.commands.local.stack import serve_app
from hooks.common.clock import SystemClock, system_random
from hooks.common.http import AsyncClient, clients
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.fakes.aruba_cloud import FAST, Simulator
from hooks.manifests import composite_controllers, metacontroller_rbac, webhooks_rbac
from hooks.server.lifecycle import DRAIN_TIMEOUT
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.metacontroller import install_operator, metacontroller
from tests.process.local.system import RealTimeSystem
from tests.support.types import Object
from tests.support.waiting import until


class RealSystem(RealTimeSystem):
    """A system for one scenario on a shared cluster, which has no objects before and after."""

    restart_metacontroller: Callable[[], Awaitable[None]]

    def __init__(self, cluster: ControlPlane, cloud: str, kube: AsyncClient) -> None:
        super().__init__(AsyncClient(base_url=cloud, timeout=30), kube, io.StringIO())
        self.cluster = cluster
        self.passes: Counter[str] = Counter()
        """The number of sync and finalize calls for each object so far."""
        self.environ = {
            "ARUBA_API_GATEWAY": cloud,
            "ARUBA_KEYCLOAK_URL": f"{cloud}/auth",
            "ARUBA_CLIENT_ID": "aruba-local",
            "ARUBA_CLIENT_SECRET": "aruba-local-secret",
        }

    async def versions(self) -> dict[str, tuple[str, int]]:
        """Returns the resourceVersion and the generation of each object."""
        metadata = {display_name(item): item["metadata"] for item in await self.objects()}
        return {name: (meta["resourceVersion"], meta["generation"]) for name, meta in metadata.items()}

    async def until_no_writes(self) -> dict[str, tuple[str, int]]:
        """Waits until no object was written for four seconds. Returns the versions."""
        return await until_stable(self.versions, interval=4.0)

    async def assert_idle(self) -> None:
        """Checks for ten seconds that no object is written, and that none is reconciled in a loop."""
        versions, passes = await self.until_no_writes(), self.passes.copy()
        await asyncio.sleep(10)
        assert await self.versions() == versions
        # An idle object gets up to three calls: at its own request, for the resync, and for an earlier event.
        assert {name: count for name, count in (self.passes - passes).items() if count > 3} == {}


@asynccontextmanager
async def real_system(cluster: ControlPlane, folder: Path, **variables: str) -> AsyncIterator[RealSystem]:
    """Starts everything for the cluster, and stops it in order at the end. `variables` are further settings."""
    async with AsyncExitStack() as stack:
        cloud = await serve_app(stack, Simulator(SystemClock(), timings=FAST).app)
        kube = await stack.enter_async_context(cluster.client())
        system = RealSystem(cluster, cloud, kube)
        system.environ |= variables
        stack.push_async_callback(system.cloud.aclose)
        await install(kube)
        hooks = await _start_webhooks(stack, system)
        controllers = composite_controllers(operator_names(discover(), hooks))
        running = await stack.enter_async_context(AsyncExitStack())

        async def restart_metacontroller() -> None:
            await running.aclose()
            await running.enter_async_context(metacontroller(cluster, controllers, folder))

        system.restart_metacontroller = restart_metacontroller
        await restart_metacontroller()
        try:
            yield system
        finally:
            await system.clean_up()


async def install(kube: AsyncClient) -> None:
    """Installs what `kubectl apply -k metacontroller` does."""
    kinds = list(discover())
    names = operator_names(kinds)
    access = [*metacontroller_rbac(names), *webhooks_rbac(names), *access_objects()]
    await install_operator(kube, names, crds(kinds), access)


async def _start_webhooks(stack: AsyncExitStack, system: RealSystem) -> str:
    """Starts the webhooks with the permissions of their own service account."""
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    account = await system.cluster.account_kubeconfig(NAMESPACE, ACCOUNT)
    operator = assemble(
        settings,
        kube=await stack.enter_async_context(system.cluster.client(account)),
        http=await stack.enter_async_context(clients.outbound_client()),
        clock=system.clock,
        rng=system_random(),
        catalog=discover(),
        telemetry=Telemetry(create_logger(system.log, "info", system.clock.now), Metrics("aruba")),
    )
    system.operator = operator
    stack.push_async_callback(operator.limiter.drain, DRAIN_TIMEOUT)

    async def count_passes(scope: Any, receive: Any, send: Any) -> None:
        body = bytearray()

        async def read() -> Any:
            message = await receive()
            body.extend(message.get("body", b""))
            return message

        await operator.app(scope, read, send)
        if scope["type"] == "http" and scope["path"].endswith(("/sync", "/finalize")):
            system.passes[display_name(json.loads(body)["parent"])] += 1

    return await serve_app(stack, count_passes)


def display_name(item: Object) -> str:
    return f"{item['kind']} {item['metadata']['name']}"


async def until_stable(read: Callable[[], Awaitable[Any]], interval: float) -> Any:
    """Waits until two results of `read` that are `interval` seconds apart are equal. Returns that result."""
    results = [object()]  # differs from the first result

    async def is_unchanged() -> bool:
        results.append(await read())
        return results[-1] == results[-2]

    await until(is_unchanged, every=interval)
    return results[-1]
