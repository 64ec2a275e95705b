"""Installs an operator on a real cluster, and runs Metacontroller for it with the rights of the generated roles only.

Metacontroller is the simulated one, or a real one if METACONTROLLER is the path of its binary and METACONTROLLER_CRDS
that of the manifest with its CRDs.
"""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.fakes.metacontroller import Metacontroller
from hooks.manifests import OperatorNames
from hooks.server import Server
from tests.e2e.controlplane.cluster import Cluster, apply, documents
from tests.e2e.waiting import until
from tests.support.types import Object

BINARY, DEFINITIONS = os.environ.get("METACONTROLLER", ""), os.environ.get("METACONTROLLER_CRDS", "")
RBAC = "/apis/rbac.authorization.k8s.io/v1"
PATHS = {
    "Namespace": "/api/v1/namespaces",
    "ServiceAccount": "/api/v1/namespaces/{}/serviceaccounts",
    "CustomResourceDefinition": "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    "ClusterRole": f"{RBAC}/clusterroles",
    "ClusterRoleBinding": f"{RBAC}/clusterrolebindings",
    "CompositeController": "/apis/metacontroller.k8s.io/v1alpha1/compositecontrollers",
    "DecoratorController": "/apis/metacontroller.k8s.io/v1alpha1/decoratorcontrollers",
}
MC_NAMESPACE, MC_ACCOUNT = "metacontroller", "metacontroller"
FLAGS = ("--metrics-address=0", "--health-probe-bind-address=0", "--client-go-qps=500", "--client-go-burst=1000")


async def install_operator(kube: AsyncClient, names: OperatorNames, crds: list[Object], rights: list[Object]) -> None:
    """Installs what `kubectl apply -k` does with the generated files. Metacontroller gets only the generated role."""
    await apply(kube, PATHS["Namespace"], _named("Namespace", names.namespace, "v1"))
    await apply(kube, PATHS["Namespace"], _named("Namespace", MC_NAMESPACE, "v1"))
    account = _named("ServiceAccount", MC_ACCOUNT, "v1", MC_NAMESPACE)
    binding = {
        **_named("ClusterRoleBinding", names.metacontroller_role, "rbac.authorization.k8s.io/v1"),
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": names.metacontroller_role},
        "subjects": [{"kind": "ServiceAccount", "name": MC_ACCOUNT, "namespace": MC_NAMESPACE}],
    }
    for item in [*crds, *rights, account, binding]:
        await apply(kube, PATHS[item["kind"]].format(item["metadata"].get("namespace", "")), item)
    await _established(kube, [item["metadata"]["name"] for item in crds])
    for item in crds:
        await _served_now(kube, f"/apis/{names.group}/{names.version}/{item['spec']['names']['plural']}")


async def install_controllers(kube: AsyncClient, controllers: list[Object]) -> None:
    """Installs the CRDs of a real Metacontroller, and these controllers."""
    theirs = _definitions()
    for item in theirs:
        await apply(kube, PATHS[item["kind"]], item)
    await _established(kube, [item["metadata"]["name"] for item in theirs])
    for item in controllers:
        await apply(kube, PATHS[item["kind"]], item)


@asynccontextmanager
async def metacontroller(cluster: Cluster, controllers: list[Object], folder: Path) -> AsyncIterator[None]:
    """Runs Metacontroller for these controllers. `folder` gets the log of a real one."""
    account = await cluster.account(MC_NAMESPACE, MC_ACCOUNT)
    async with _real(cluster, controllers, account, folder) if BINARY else _small(cluster, controllers, account):
        yield


@asynccontextmanager
async def serving(app: Any, port: int = 0) -> AsyncIterator[Server]:
    """Serves an app on loopback."""
    server = Server(app, port=port)
    await server.start()
    try:
        yield server
    finally:
        await server.stop()


async def _established(kube: AsyncClient, names: Iterable[str]) -> None:
    async def established(name: str) -> bool:
        found = (await kube.get(f"{PATHS['CustomResourceDefinition']}/{name}")).json()
        told = {c["type"]: c["status"] for c in found.get("status", {}).get("conditions") or ()}
        assert told.get("NonStructuralSchema") != "True", found
        return told.get("Established") == "True"

    for name in names:
        await until(lambda name=name: established(name), lambda name=name: f"{name} is not established")


async def _served_now(kube: AsyncClient, path: str) -> None:
    """After a change of its schema, a kind answers 429 for a short time, although it is established."""

    async def served() -> bool:
        return (await kube.get(path)).status_code == 200

    await until(served, lambda: f"{path} is not served")


@asynccontextmanager
async def _small(cluster: Cluster, controllers: list[Object], account: Path) -> AsyncIterator[None]:
    async with cluster.client(account) as kube, AsyncClient(timeout=None) as hooks:
        engine = Metacontroller(controllers, kube=kube, hooks=hooks, clock=SystemClock())
        running = asyncio.ensure_future(engine.run())
        try:
            await engine.started()
            if running.done():
                running.result()
            yield
        finally:
            running.cancel()
            await asyncio.gather(running, return_exceptions=True)


@asynccontextmanager
async def _real(cluster: Cluster, controllers: list[Object], account: Path, folder: Path) -> AsyncIterator[None]:
    async with cluster.client() as kube:
        await install_controllers(kube, controllers)
    with (folder / "metacontroller.log").open("ab") as log:
        process = await asyncio.create_subprocess_exec(
            BINARY, f"--kubeconfig={account}", *FLAGS, stdout=log, stderr=log
        )
        try:
            yield
        finally:
            process.terminate()
            await process.wait()


def _definitions() -> list[Object]:
    """Returns Metacontroller's CRDs."""
    return documents(Path(DEFINITIONS).read_text())


def _named(kind: str, name: str, version: str, namespace: str = "") -> Object:
    metadata = {"name": name, "namespace": namespace} if namespace else {"name": name}
    return {"apiVersion": version, "kind": kind, "metadata": metadata}
