"""Runs what all drills share: the kubelet, Flux's controllers, and two replicas of the Component operator."""

from __future__ import annotations

import json
import os
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from itertools import cycle
from typing import Any, NamedTuple

from hooks.common.http import AsyncClient, clients
from hooks.component.names import ACCOUNT, NAMESPACE, operator_names
from hooks.manifests import all_controllers
from tests.bench.rivals.cluster import Admin, definitions
from tests.e2e.components import Replica, install_components
from tests.e2e.controlplane.cluster import CONTROLLERS, ControlPlane
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.controlplane.processes import background_process
from tests.e2e.flux import controller
from tests.e2e.flux.definitions import flux_definitions
from tests.e2e.incidents.projects import ready_projects
from tests.e2e.metacontroller import metacontroller, serving
from tests.support.artifacts import KINDS, FakeSourceController, serving_artifacts
from tests.support.waiting import REAL_TIMEOUT

CONTROLLERS_WITH_QUOTAS = (*CONTROLLERS, "resourcequota-controller")
"""The controllers that the control plane of the drills must run."""
KUSTOMIZE_CONTROLLER = os.environ.get("KUSTOMIZE_CONTROLLER", "")
HAS_FLUX = bool(KUSTOMIZE_CONTROLLER and controller.BINARY)
FLUX_FLAGS = ("--metrics-addr=0", "--health-addr=0", "--no-remote-bases", "--requeue-dependency=2s", "--concurrent=64")
"""With these addresses, the controller listens on no socket. Each health check occupies a worker until it ends."""
REPLICAS = 2


class WebhookService:
    """Sends the calls of the webhooks to the replicas in turn, so that no drill can depend on a replica's memory."""

    def __init__(self, replicas: list[Replica]) -> None:
        self.passes: Counter[tuple[str, str]] = Counter()
        """How many passes have begun, by the Namespace and name of the Component."""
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


class Environment(NamedTuple):
    cluster: ControlPlane
    kube: AsyncClient
    sources: FakeSourceController
    webhooks: WebhookService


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
        if with_flux:
            await _start_kustomize_controller(stack, admin, cluster)
        await stack.enter_async_context(kubelet(cluster))
        webhooks = await _start_operator(stack, cluster)
        yield Environment(cluster, kube, sources, webhooks)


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


async def _start_kustomize_controller(stack: AsyncExitStack, admin: Admin, cluster: ControlPlane) -> None:
    crds = definitions("KUSTOMIZE_CONTROLLER_CRDS") or flux_definitions("Kustomization")
    await admin.apply(*crds)
    await admin.until_served("Kustomization")
    env = {"KUBECONFIG": str(cluster.admin), "HOME": str(cluster.folder), "TMPDIR": str(cluster.folder)}
    log = cluster.folder / "kustomize-controller.log"
    stack.enter_context(background_process([KUSTOMIZE_CONTROLLER, *FLUX_FLAGS], log, env=env))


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
    controllers = all_controllers(operator_names(server.url, ("gitrepositories",)))
    await stack.enter_async_context(metacontroller(cluster, controllers, cluster.folder))
    return webhooks
