"""Both operators on the real control plane, with one real Metacontroller, Flux's sources and the simulated cloud."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import yaml

from benchmarks.long_run.replicas import Replicas, replicas
from benchmarks.process import Process, running
from benchmarks.rivals.cluster import CHART, CONTROLLERS, Admin, definitions
from benchmarks.rivals.watches import background_tasks
from benchmarks.rivals.workloads import report_ready
from benchmarks.shipped import metacontroller_flags
from hooks.aruba import names as aruba_names
from hooks.aruba.kinds import discover
from hooks.aruba.manifests.secrets import secrets_role
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.cli.commands.local.stack import serve_app
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.component import names as component_names
from hooks.fakes.aruba_cloud import FAST, Simulator
from hooks.manifests import all_controllers
from tests.e2e.components import install_components
from tests.e2e.controlplane.cluster import HOST, ControlPlane, free_ports
from tests.e2e.flux import controller
from tests.e2e.metacontroller import MC_ACCOUNT, MC_NAMESPACE, METACONTROLLER_BINARY, install_controllers
from tests.e2e.system import install
from tests.support.artifacts import FakeSourceController, serving_artifacts
from tests.support.waiting import REAL_TIMEOUT

CLOUD_TOKEN_LIFE = 120
KUBERNETES_TOKEN_LIFE = 600
"""Seconds. The API server issues no token for a shorter time."""
API_KEY = {"client-id": "aruba-local", "client-secret": "aruba-local-secret"}
SECRET_ACCESS = f"""
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{name: {SECRETS_ROLE}}}
roleRef: {{kind: ClusterRole, name: {SECRETS_ROLE}}}
subjects: [{{kind: ServiceAccount, name: {aruba_names.ACCOUNT}, namespace: {aruba_names.NAMESPACE}}}]
"""
"""Lets the Aruba operator read passwords and write connection Secrets in each new Namespace."""


class Installation(NamedTuple):
    admin: Admin
    flux: FakeSourceController
    cloud: Simulator
    operators: dict[str, Replicas]
    metacontroller: Process


@asynccontextmanager
async def installation() -> AsyncIterator[Installation]:
    async with AsyncExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="bench-")))
        cluster = stack.enter_context(ControlPlane(folder, controllers=(*CONTROLLERS, "namespace-controller")))
        kube = await stack.enter_async_context(cluster.client())
        kube.timeout = REAL_TIMEOUT
        await install(kube)
        await install_components(kube)
        admin = Admin(kube)
        await admin.apply(secrets_role(), SECRET_ACCESS)
        flux = await _start_flux(stack, cluster, admin)
        workloads = [report_ready(kube, plural, delay=1) for plural in ("deployments", "jobs")]
        await stack.enter_async_context(background_tasks(*workloads))

        cloud = Simulator(SystemClock(), timings=FAST)
        cloud.world.tokens.lifetime = CLOUD_TOKEN_LIFE
        operators = {
            "aruba": await _start_aruba(stack, cluster, kube, await serve_app(stack, cloud.app)),
            "component": await _start_component(stack, cluster, kube),
        }
        for names in (
            aruba_names.operator_names(discover(), operators["aruba"].url),
            component_names.operator_names(operators["component"].url, ("gitrepositories",)),
        ):
            await install_controllers(kube, all_controllers(names))
        yield Installation(admin, flux, cloud, operators, await _start_metacontroller(stack, cluster))


async def _start_flux(stack: AsyncExitStack, cluster: ControlPlane, admin: Admin) -> FakeSourceController:
    arguments = admin, await stack.enter_async_context(serving_artifacts()), definitions("SOURCE_CONTROLLER_CRDS")
    if controller.BINARY:
        flux = await stack.enter_async_context(controller.real_flux(*arguments, cluster, cluster.folder))
    else:
        flux = FakeSourceController(*arguments)
    flux.interval = "1h"  # each commit has a tag, which the source is told to fetch
    return await flux.install()


async def _start_aruba(stack: AsyncExitStack, cluster: ControlPlane, kube: AsyncClient, cloud_url: str) -> Replicas:
    kubeconfig = await _rotating_kubeconfig(stack, cluster, kube, aruba_names.NAMESPACE, aruba_names.ACCOUNT)
    config = {"api-gateway": cloud_url, "keycloak-url": f"{cloud_url}/auth", "kind-groups": ",".join(GROUPS)}
    pair = replicas(cluster.folder / "aruba", config=config, secret=API_KEY, kubeconfig=kubeconfig)
    return await stack.enter_async_context(pair)


async def _start_component(stack: AsyncExitStack, cluster: ControlPlane, kube: AsyncClient) -> Replicas:
    kubeconfig = await _rotating_kubeconfig(stack, cluster, kube, component_names.NAMESPACE, component_names.ACCOUNT)
    pair = replicas(cluster.folder / "component", "--operator=component", secret={}, kubeconfig=kubeconfig)
    return await stack.enter_async_context(pair)


async def _start_metacontroller(stack: AsyncExitStack, cluster: ControlPlane) -> Process:
    kubeconfig = await cluster.account_kubeconfig(MC_NAMESPACE, MC_ACCOUNT)
    (metrics,) = free_ports(1)
    ports = f"--metrics-address={HOST}:{metrics}", "--health-probe-bind-address=0"
    command = [METACONTROLLER_BINARY, f"--kubeconfig={kubeconfig}", *metacontroller_flags(CHART), *ports]
    return await stack.enter_async_context(running(command, cluster.folder / "metacontroller.log", metrics))


async def _rotating_kubeconfig(
    stack: AsyncExitStack, cluster: ControlPlane, kube: AsyncClient, namespace: str, account: str
) -> Path:
    """Returns a kubeconfig with a token file, whose token is replaced before it expires, as the kubelet does."""
    kubeconfig = await cluster.account_kubeconfig(namespace, account)
    token_file = kubeconfig.with_suffix(".token")
    content = yaml.safe_load(kubeconfig.read_text())
    content["users"][0]["user"] = {"tokenFile": str(token_file)}
    kubeconfig.write_text(yaml.safe_dump(content))

    async def write_token() -> None:
        path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{account}/token"
        response = await kube.post(path, json={"spec": {"expirationSeconds": KUBERNETES_TOKEN_LIFE}})
        new_file = token_file.with_suffix(".new")
        new_file.write_text(response.raise_for_status().json()["status"]["token"])
        new_file.replace(token_file)

    async def rotate() -> None:
        while True:
            await asyncio.sleep(KUBERNETES_TOKEN_LIFE / 2)
            await write_token()

    await write_token()
    await stack.enter_async_context(background_tasks(rotate()))
    return kubeconfig
