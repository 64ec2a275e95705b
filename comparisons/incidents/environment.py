"""Runs what all drills share: the kubelet, Flux's controllers, and two replicas of the Component operator."""

from __future__ import annotations

import json
import os
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from itertools import cycle
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks.rivals.cluster import Admin, definitions
from comparisons.incidents.projects import ready_projects
from hooks.common.http import AsyncClient, clients
from hooks.component.names import ACCOUNT, NAMESPACE, operator_names
from hooks.manifests import all_controllers
from tests.e2e.components import Replica, install_components
from tests.e2e.controlplane.cluster import CONTROLLERS, ControlPlane
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.controlplane.processes import background_process
from tests.e2e.flux import controller
from tests.e2e.flux.definitions import flux_definitions
from tests.e2e.metacontroller import metacontroller, serving
from tests.support.artifacts import KINDS, FakeSourceController, serving_artifacts
from tests.support.waiting import REAL_TIMEOUT

CONTROLLERS_WITH_QUOTAS = (*CONTROLLERS, "resourcequota-controller")
"""The controllers that the control plane of the drills must run."""
KUSTOMIZE_CONTROLLER = os.environ.get("KUSTOMIZE_CONTROLLER", "")
HELM_CONTROLLER = os.environ.get("HELM_CONTROLLER", "")
HAS_FLUX = bool(KUSTOMIZE_CONTROLLER and HELM_CONTROLLER and controller.BINARY)
FLUX_FLAGS = ("--metrics-addr=0", "--health-addr=0", "--requeue-dependency=2s", "--concurrent=64")
"""With these addresses, the controller listens on no socket. Each health check occupies a worker until it ends."""
REPLICAS = 2


class WebhookService:
    """Sends the calls of the webhooks to the replicas in turn, so that no drill can depend on a replica's memory."""

    def __init__(self, replicas: list[Replica]) -> None:
        self.passes: Counter[tuple[str, str]] = Counter()
        """How many passes have begun, by the Namespace and name of the Component."""
        self.replicas = replicas
        self._turns = cycle(replicas)

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        body = bytearray()

        async def receive_and_count() -> Any:
            message = await receive()
            body.extend(message.get("body", b""))
            is_complete = message["type"] == "http.request" and not message.get("more_body")
            if is_complete and scope["path"].endswith("/components/sync"):
                meta = json.loads(body)["parent"]["metadata"]
                self.passes[meta["namespace"], meta["name"]] += 1
            return message

        await next(self._turns)(scope, receive_and_count, send)


class FluxController:
    """The process of one of Flux's controllers. It runs from `start` until the end of the stack."""

    def __init__(self, stack: AsyncExitStack, cluster: ControlPlane, *command: str) -> None:
        self._cluster = cluster
        self._command = [*command, *FLUX_FLAGS]
        self._running = stack.enter_context(ExitStack())

    def start(self) -> None:
        """Kills an earlier process first."""
        folder = self._cluster.folder
        env = {"KUBECONFIG": str(self._cluster.admin), "HOME": str(folder), "TMPDIR": str(folder)}
        self._running.close()
        log = folder / f"{Path(self._command[0]).name}.log"
        self._running.enter_context(background_process(self._command, log, env=env))


class Environment(NamedTuple):
    cluster: ControlPlane
    kube: AsyncClient
    sources: FakeSourceController
    webhooks: WebhookService
    flux_controllers: dict[str, FluxController]
    """By the kind that they reconcile."""


@asynccontextmanager
async def drill_environment(cluster: ControlPlane, *, with_flux: bool = False) -> AsyncIterator[Environment]:
    """Starts everything in an empty cluster. The objects of the drills are left in that cluster."""
    async with AsyncExitStack() as stack:
        kube = await stack.enter_async_context(cluster.client())
        kube.timeout = REAL_TIMEOUT
        admin = Admin(kube)
        await install_components(kube)
        await stack.enter_async_context(ready_projects(admin))
        sources = await _start_sources(stack, admin, cluster)
        flux_controllers = {
            "Kustomization": FluxController(stack, cluster, KUSTOMIZE_CONTROLLER, "--no-remote-bases"),
            "HelmRelease": FluxController(stack, cluster, HELM_CONTROLLER),
        }
        if with_flux:
            await _install_kind(admin, "Kustomization", "KUSTOMIZE_CONTROLLER_CRDS")
            await _install_kind(admin, "HelmRelease", "HELM_CONTROLLER_CRDS")
            for flux_controller in flux_controllers.values():
                flux_controller.start()
        await stack.enter_async_context(kubelet(cluster))
        webhooks = await _start_operator(stack, cluster)
        yield Environment(cluster, kube, sources, webhooks, flux_controllers)


async def _start_sources(stack: AsyncExitStack, admin: Admin, cluster: ControlPlane) -> FakeSourceController:
    artifacts = await stack.enter_async_context(serving_artifacts())
    if controller.BINARY:
        crds = definitions("SOURCE_CONTROLLER_CRDS") or flux_definitions(*KINDS, "HelmRepository", "ExternalArtifact")
        sources = await stack.enter_async_context(controller.real_flux(admin, artifacts, crds, cluster, cluster.folder))
    else:
        sources = FakeSourceController(admin, artifacts)
    sources.interval = "1h"  # each commit requests a fetch
    await sources.install()
    await admin.until_served("GitRepository")
    return sources


async def _install_kind(admin: Admin, kind: str, variable: str) -> None:
    await admin.apply(*(definitions(variable) or flux_definitions(kind)))
    await admin.until_served(kind)


async def _start_operator(stack: AsyncExitStack, cluster: ControlPlane) -> WebhookService:
    account = await cluster.account_kubeconfig(NAMESPACE, ACCOUNT)
    http = await stack.enter_async_context(clients.outbound_client())
    replicas = []
    for _ in range(REPLICAS):
        kube = await stack.enter_async_context(cluster.client(account, lean=True))
        replica = Replica(kube, http)
        stack.push_async_callback(replica.stop)
        replicas.append(replica)
    webhooks = WebhookService(replicas)
    server = await stack.enter_async_context(serving(webhooks))
    controllers = all_controllers(operator_names(server.url, ("gitrepositories", "ocirepositories")))
    await stack.enter_async_context(metacontroller(cluster, controllers, cluster.folder))
    return webhooks
