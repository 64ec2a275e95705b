"""Installs an operator on a real cluster, and runs Metacontroller for it with only the generated roles.

Metacontroller is the simulated one, or a real one if METACONTROLLER is the path of its binary and METACONTROLLER_CRDS
that of the manifest with its CRDs.
"""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import AbstractContextManager, AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any

from hooks.cli.commands.local.stack import start_task
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.fakes.metacontroller import Metacontroller
from hooks.manifests import OperatorNames
from hooks.server import Server
from tests.e2e.controlplane.cluster import ControlPlane, apply, documents
from tests.e2e.controlplane.processes import background_process
from tests.support.rbac import bare_object
from tests.support.types import Object
from tests.support.waiting import until

METACONTROLLER_BINARY, METACONTROLLER_CRDS = (
    os.environ.get("METACONTROLLER", ""),
    os.environ.get("METACONTROLLER_CRDS", ""),
)
RBAC = "/apis/rbac.authorization.k8s.io/v1"
ADMISSION = "/apis/admissionregistration.k8s.io/v1"
COLLECTION_PATHS = {
    "Namespace": "/api/v1/namespaces",
    "ServiceAccount": "/api/v1/namespaces/{}/serviceaccounts",
    "CustomResourceDefinition": "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    "ClusterRole": f"{RBAC}/clusterroles",
    "ClusterRoleBinding": f"{RBAC}/clusterrolebindings",
    "ValidatingAdmissionPolicy": f"{ADMISSION}/validatingadmissionpolicies",
    "ValidatingAdmissionPolicyBinding": f"{ADMISSION}/validatingadmissionpolicybindings",
    "CompositeController": "/apis/metacontroller.k8s.io/v1alpha1/compositecontrollers",
    "DecoratorController": "/apis/metacontroller.k8s.io/v1alpha1/decoratorcontrollers",
}
MC_NAMESPACE, MC_ACCOUNT = "metacontroller", "metacontroller"
FLAGS = ("--metrics-address=0", "--health-probe-bind-address=0", "--client-go-qps=500", "--client-go-burst=1000")


async def install_operator(
    kube: AsyncClient, names: OperatorNames, crds: list[Object], access_objects: list[Object]
) -> None:
    """Installs what `kubectl apply -k` does with the generated files. Metacontroller gets only the generated role."""
    await apply(kube, COLLECTION_PATHS["Namespace"], bare_object("Namespace", names.namespace))
    await apply(kube, COLLECTION_PATHS["Namespace"], bare_object("Namespace", MC_NAMESPACE))
    account = bare_object("ServiceAccount", MC_ACCOUNT, MC_NAMESPACE)
    binding = {
        **bare_object("ClusterRoleBinding", names.metacontroller_role, api_version="rbac.authorization.k8s.io/v1"),
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": names.metacontroller_role},
        "subjects": [{"kind": "ServiceAccount", "name": MC_ACCOUNT, "namespace": MC_NAMESPACE}],
    }
    for item in [*crds, *access_objects, account, binding]:
        await apply(kube, COLLECTION_PATHS[item["kind"]].format(item["metadata"].get("namespace", "")), item)
    await _until_established(kube, crds)
    for item in crds:  # after a change of its schema, an established kind responds with 429 for a short time
        await until_found(kube, f"/apis/{names.group}/{names.version}/{item['spec']['names']['plural']}")


async def install_controllers(kube: AsyncClient, controllers: list[Object]) -> None:
    """Installs the CRDs of a real Metacontroller, and these controllers."""
    theirs = documents(await asyncio.to_thread(Path(METACONTROLLER_CRDS).read_text))
    for item in theirs:
        await apply(kube, COLLECTION_PATHS[item["kind"]], item)
    await _until_established(kube, theirs)
    for item in controllers:
        await apply(kube, COLLECTION_PATHS[item["kind"]], item)


@asynccontextmanager
async def metacontroller(cluster: ControlPlane, controllers: list[Object], folder: Path) -> AsyncIterator[None]:
    """Runs Metacontroller for these controllers. `folder` gets the log of a real one."""
    account = await cluster.account_kubeconfig(MC_NAMESPACE, MC_ACCOUNT)
    async with AsyncExitStack() as stack:
        if METACONTROLLER_BINARY:
            await install_controllers(await stack.enter_async_context(cluster.client()), controllers)
            stack.enter_context(metacontroller_process(account, folder))
        else:
            kube = await stack.enter_async_context(cluster.client(account))
            hooks = await stack.enter_async_context(AsyncClient(timeout=None))
            simulated = Metacontroller(controllers, kube=kube, hooks=hooks, clock=SystemClock())
            task = start_task(stack, simulated.run())
            await simulated.started()
            if task.done():
                task.result()  # raises the error of a failed start
        yield


def metacontroller_process(kubeconfig: Path, folder: Path) -> AbstractContextManager[object]:
    return background_process(
        [METACONTROLLER_BINARY, f"--kubeconfig={kubeconfig}", *FLAGS], folder / "metacontroller.log"
    )


@asynccontextmanager
async def serving(app: Any, port: int = 0) -> AsyncIterator[Server]:
    """Serves an app on loopback."""
    server = Server(app, port=port)
    await server.start()
    try:
        yield server
    finally:
        await server.stop()


async def _until_established(kube: AsyncClient, crds: list[Object]) -> None:
    async def is_established(name: str) -> bool:
        crd = (await kube.get(f"{COLLECTION_PATHS['CustomResourceDefinition']}/{name}")).json()
        conditions = {item["type"]: item["status"] for item in crd.get("status", {}).get("conditions") or ()}
        assert conditions.get("NonStructuralSchema") != "True", crd
        return conditions.get("Established") == "True"

    for name in (crd["metadata"]["name"] for crd in crds):
        await until(partial(is_established, name))


async def until_found(kube: AsyncClient, path: str) -> None:

    async def is_found() -> bool:
        return (await kube.get(path)).is_success

    await until(is_found, describe=lambda: f"{path} is not found")
