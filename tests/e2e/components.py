"""Runs the Component operator on a real cluster, in real time, with only the permissions of the generated roles."""

from __future__ import annotations

import asyncio
import io
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from hooks.common.clock import SystemClock, system_random
from hooks.common.deadline import own_deadline
from hooks.common.http import AsyncClient, clients
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.component.manifests import crds
from hooks.component.manifests.access import access_objects
from hooks.component.manifests.rbac import metacontroller_watch_rbac, operator_rbac
from hooks.component.model.names import API_VERSION
from hooks.component.names import ACCOUNT, NAMESPACE, operator_names
from hooks.component.operator import assemble
from hooks.component.render.pool import WorkerPool
from hooks.component.settings import Settings
from hooks.manifests import all_controllers
from hooks.server import assembly
from hooks.server.lifecycle import DRAIN_TIMEOUT
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.metacontroller import install_operator, metacontroller, serving
from tests.support.component.app import AppUser
from tests.support.component.scenarios_access import AuditedUser, AuditEntry
from tests.support.rendering import InProcessWorker


class Replica:
    """Serves the webhooks. `restart` replaces them in the middle of their work, as a new process would."""

    def __init__(self, kube: AsyncClient, http: AsyncClient, *, processes: bool = False) -> None:
        """With `processes`, it renders in the real worker processes, which have limits and take time to start."""
        self._processes = processes
        self.log = io.StringIO()
        self._clients = kube, http
        self._operator = self._assemble()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        await self._operator.app(scope, receive, send)

    async def restart(self, **settings: Any) -> None:
        self._operator.limiter.cancel_all()
        self._operator = self._assemble(**settings)

    async def stop(self) -> None:
        await self._operator.limiter.drain(DRAIN_TIMEOUT)
        for close in self._operator.closing:
            with own_deadline(SystemClock(), DRAIN_TIMEOUT):
                await close()

    def _assemble(self, **settings: Any) -> assembly.OperatorApp:
        kube, http = self._clients
        clock = SystemClock()
        return assemble(
            Settings(**settings),
            kube=kube,
            http=http,
            clock=clock,
            rng=system_random(),
            telemetry=Telemetry(create_logger(self.log, "info", clock.now), Metrics("component")),
            workers=None if self._processes else WorkerPool([InProcessWorker()]),
        )


@asynccontextmanager
async def real_components(
    cluster: ControlPlane,
    folder: Path,
    wrap: Callable[[Replica], Any] = lambda replica: replica,
    *,
    processes: bool = False,
) -> AsyncIterator[AppUser]:
    """Runs the Component operator with Metacontroller, and yields the cluster's administrator as its user.

    `wrap` returns the ASGI app that gets the calls of the webhooks.
    """
    async with cluster.client() as admin:
        await install_components(admin)
        account = await cluster.account_kubeconfig(NAMESPACE, ACCOUNT)
        async with cluster.client(account, lean=True) as kube, clients.outbound_client() as http:
            replica = Replica(kube, http, processes=processes)
            user = AppUser(admin, SystemClock(), lambda: replica.log.getvalue()[-3000:], replica.restart)
            async with serving(wrap(replica)) as server:
                controllers = all_controllers(operator_names(server.url))
                async with metacontroller(cluster, controllers, folder):
                    try:
                        yield user
                    finally:
                        await _clean_up(admin)
                await replica.stop()


@asynccontextmanager
async def audited_components(cluster: ControlPlane, folder: Path) -> AsyncIterator[AuditedUser]:
    """Is like `real_components`, with the API server's audit log."""

    def audit() -> list[AuditEntry]:
        return [
            AuditEntry(
                event.get("impersonatedUser", {}).get("username", ""),
                event["verb"],
                *(event["objectRef"].get(part, "") for part in ("resource", "namespace", "name")),
                event["responseStatus"]["code"],
            )
            for event in map(json.loads, cluster.audit_lines()[earlier:])
            if "objectRef" in event
        ]

    async with real_components(cluster, folder) as user:
        earlier = len(cluster.audit_lines())
        yield AuditedUser(user, audit)


async def install_components(kube: AsyncClient, default_account: str = "") -> None:
    """Installs what `kubectl apply -k component-operator/metacontroller` does."""
    names = operator_names()
    access = [
        *metacontroller_watch_rbac(names),
        *operator_rbac(names),
        *access_objects(default_account=default_account),
    ]
    await install_operator(kube, names, crds(), access)


async def _clean_up(kube: AsyncClient) -> None:
    """Removes what a failed scenario left behind, without the operator."""
    for plural in ("components", "blueprints", "blueprintversions"):
        for item in (await kube.get(f"/apis/{API_VERSION}/{plural}")).json()["items"]:
            meta = item["metadata"]
            path = f"/apis/{API_VERSION}/namespaces/{meta['namespace']}/{plural}/{meta['name']}"
            await kube.delete(path)
            await merge_patch(kube, path, {"metadata": {"finalizers": None}})


async def run_concurrently(user: AppUser, scenarios: Mapping[str, Callable[[AppUser, str], Awaitable[None]]]) -> None:
    """Runs scenarios at the same time, each with its own name. All run to their end, so one run shows all failures."""
    results = await asyncio.gather(*(run(user, name) for name, run in scenarios.items()), return_exceptions=True)
    if failures := {name: result for name, result in zip(scenarios, results, strict=True) if result}:
        raise BaseExceptionGroup(", ".join(failures), list(failures.values()))
