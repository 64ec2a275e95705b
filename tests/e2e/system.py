"""Runs the shared scenarios on a real cluster, in real time, with only the rights of the generated roles."""

from __future__ import annotations

import io
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.names import ACCOUNT, NAMESPACE, operator_names
from hooks.aruba.operator import assemble
from hooks.aruba.settings import Settings
from hooks.common.clock import SystemClock, system_random
from hooks.common.http import AsyncClient, clients
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.fakes.aruba_cloud import FAST, Simulator
from hooks.manifests import composite_controllers, metacontroller_rbac, webhooks_rbac
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.installed import install_operator, metacontroller, serving
from tests.e2e.passes import Passes
from tests.process.local.system import Outside


class RealSystem(Outside):
    """A system for one scenario on a shared cluster, which has no objects before and after."""

    def __init__(self, cluster: Cluster, cloud: str, kube: AsyncClient) -> None:
        super().__init__(AsyncClient(base_url=cloud, timeout=30), kube, io.StringIO())
        self.cluster = cluster
        self.passes: Counter[str] = Counter()
        """The number of webhook calls for each object so far."""
        self.environ = {
            "ARUBA_API_GATEWAY": cloud,
            "ARUBA_KEYCLOAK_URL": f"{cloud}/auth",
            "ARUBA_CLIENT_ID": "aruba-local",
            "ARUBA_CLIENT_SECRET": "aruba-local-secret",
        }


@asynccontextmanager
async def real_system(cluster: Cluster, folder: Path) -> AsyncIterator[RealSystem]:
    """Starts everything for the cluster, and stops it in order at the end."""
    async with AsyncExitStack() as opened:
        cloud = await opened.enter_async_context(serving(Simulator(SystemClock(), timings=FAST).app))
        kube = await opened.enter_async_context(cluster.client())
        system = RealSystem(cluster, cloud.url, kube)
        opened.push_async_callback(system.cloud.aclose)
        await install(kube)
        hooks = await _hooks(opened, system)
        controllers = composite_controllers(operator_names(discover(), hooks))
        await opened.enter_async_context(metacontroller(cluster, controllers, folder))
        try:
            yield system
        finally:
            await system.clean_up()


async def install(kube: AsyncClient) -> None:
    """Installs what `kubectl apply -k metacontroller` does."""
    kinds = list(discover())
    names = operator_names(kinds)
    await install_operator(kube, names, crds(kinds), [*metacontroller_rbac(names), *webhooks_rbac(names)])


async def _hooks(opened: AsyncExitStack, system: RealSystem) -> str:
    """Starts the webhooks with the rights of their own service account."""
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    account = await system.cluster.account(NAMESPACE, ACCOUNT)
    operator = assemble(
        settings,
        kube=await opened.enter_async_context(system.cluster.client(account)),
        http=await opened.enter_async_context(clients.outbound_client()),
        clock=system.clock,
        rng=system_random(),
        catalog=discover(),
        telemetry=Telemetry(create_logger(system.log, "info", system.clock.now), Metrics("aruba")),
    )
    system.operator = operator
    opened.push_async_callback(operator.limiter.drain, 2.0)
    counted = Passes(operator.app)
    system.passes = counted.seen
    return (await opened.enter_async_context(serving(counted))).url
