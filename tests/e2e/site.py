"""A cluster before the installation of the operator: it runs Pods, has a simulated cloud, and the tools are real.

Commands run in bash as the administrator, with kubectl, helm and `aruba-hooks` on the path.
"""

from __future__ import annotations

import asyncio
import os
import re
import sys
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import yaml

from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import ADMIN_PATH, FAST, Simulator
from hooks.server import Server
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.machine.node import Node, running
from tests.e2e.programs import binary
from tests.e2e.waiting import PATIENCE, until
from tests.support.pages import TOP
from tests.support.types import Object
from tools.charts import merge_values

DEFINITIONS = os.environ.get("METACONTROLLER_CRDS") or str(
    TOP / "helm/aruba-cloud-operator/charts/metacontroller/crds/kinds.yaml"
)
RESTRICTED = {"pod-security.kubernetes.io/enforce": "restricted"}
KEYS = {"client-id": "aruba-local", "client-secret": "aruba-local-secret"}


class Desk:
    """Runs commands in `folder`, for any cluster."""

    def __init__(self, cluster: Cluster, folder: Path) -> None:
        self.cluster = cluster
        self.folder = folder
        for name in ("helm", "crds", "metacontroller", "component-operator"):  # the pages assume a checkout
            (folder / name).symlink_to(TOP / name)
        self._command("aruba-hooks", f'exec {sys.executable} -m hooks "$@"')
        own = [folder / "bin", Path(sys.executable).parent, binary("helm").parent]
        keep = {name: text for name, text in os.environ.items() if not name.startswith("ARUBA_")}
        self.environ = {
            **keep,
            "PATH": ":".join([*map(str, own), os.environ["PATH"]]),
            "KUBECONFIG": str(cluster.admin),
            "HOME": str(folder),
            "PYTHONPATH": str(TOP),
        }

    def _command(self, name: str, text: str) -> None:
        """Creates a command that an installed package would provide."""
        (self.folder / "bin").mkdir()
        file = self.folder / "bin" / name
        file.write_text(f"#!/bin/sh\n{text}\n")
        file.chmod(0o755)

    async def sh(self, text: str, *, fails: bool = False) -> str:
        """Runs a command and returns its output, including stderr.

        The command's own timeouts are raised to `PATIENCE`, since test machines may be busy.
        """
        text = re.sub(r"--timeout=\d+s", f"--timeout={PATIENCE:.0f}s", text)
        process = await asyncio.create_subprocess_exec(
            "bash",
            "-euo",
            "pipefail",
            "-c",
            text,
            cwd=self.folder,
            env=self.environ,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
        )
        printed = (await asyncio.wait_for(process.communicate(), 1.5 * PATIENCE))[0].decode()
        assert (process.returncode != 0) == fails, f"$ {text}\n{printed}\n{self.story()}"
        return printed

    def story(self) -> str:
        return ""

    def write(self, name: str, content: str | Object) -> None:
        text = content if isinstance(content, str) else yaml.safe_dump(content, sort_keys=False)
        file = self.folder / name
        file.parent.mkdir(exist_ok=True)
        file.write_text(text)


class Site(Desk):
    """`cloud` is the URL of the simulated cloud, and `books` a client for its admin API."""

    def __init__(self, cluster: Cluster, node: Node, cloud: str, folder: Path, simulator: Simulator) -> None:
        super().__init__(cluster, folder)
        self.simulator = simulator
        self.node = node
        self.cloud = cloud
        self.kube = node.kube
        self.books = AsyncClient(base_url=cloud, timeout=30)

    def story(self) -> str:
        """Returns the end of every log."""
        logs = sorted(self.node.folder.glob("*/*/log"))
        return "\n".join(f"== {file.parent.name}\n{file.read_text()[-1500:]}" for file in logs)

    def keys(self) -> None:
        """Writes the API key of the simulated cloud to files."""
        for name, text in KEYS.items():
            self.write(name, text)

    def with_cloud(self, values: str) -> str:
        """Returns the chart's values with the simulated cloud in place of the real one."""
        gateway = {"config": {"gateway": self.cloud, "auth": {"idp": f"{self.cloud}/auth"}}}
        return yaml.safe_dump(merge_values(yaml.safe_load(values), gateway))

    async def until(self, what: Callable[[], Awaitable[Any]]) -> Any:
        return await until(what, self.story)

    async def resources(self) -> list[Object]:
        """Returns the resources in the cloud."""
        return list((await self.books.get(f"{ADMIN_PATH}/state")).json()["resources"])

    async def calls(self) -> list[Object]:
        """Returns all calls to the cloud."""
        return list((await self.books.get(f"{ADMIN_PATH}/calls")).json())

    async def writes(self) -> list[str]:
        """Returns all calls that could have changed the cloud."""
        asked = [call for call in await self.calls() if not call["path"].startswith("/auth")]
        return [f"{call['method']} {call['path']}" for call in asked if call["method"] != "GET"]


@asynccontextmanager
async def site(folder: Path) -> AsyncIterator[Site]:
    """Starts a new cluster with a machine and a cloud, and stops everything afterwards."""
    for name in ("cluster", "pods", "desk"):
        (folder / name).mkdir()
    cluster = Cluster(folder / "cluster")
    simulator = Simulator(SystemClock(), timings=FAST)
    server = Server(simulator.app)
    try:
        await asyncio.to_thread(cluster.start)
        await server.start()
        async with running(cluster, folder / "pods") as node:
            made = Site(cluster, node, server.url, folder / "desk", simulator)
            async with made.books:
                yield made
    finally:
        await server.stop()
        await asyncio.to_thread(cluster.stop)


async def metacontroller(here: Site, flags: list[str]) -> None:
    """Installs what Metacontroller's own chart does: CRDs, an account with all rights, and a StatefulSet."""
    await here.sh(f"kubectl apply --server-side -f {DEFINITIONS}")
    meta = {"name": "metacontroller", "namespace": "metacontroller"}
    labels = {"app.kubernetes.io/name": "metacontroller-helm"}
    container = {
        "name": "metacontroller",
        "image": "ghcr.io/metacontroller/metacontroller:v4.17.2",
        "args": flags,
        "readinessProbe": {"httpGet": {"path": "/readyz", "port": 8081}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
    }
    pod = {
        "serviceAccountName": "metacontroller",
        "securityContext": {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}},
        "containers": [container],
    }
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}
    subject = {"kind": "ServiceAccount", **meta}
    items: list[Object] = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "metacontroller", "labels": RESTRICTED}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": meta},
        {
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "ClusterRoleBinding",
            "metadata": {"name": "metacontroller"},
            "roleRef": role,
            "subjects": [subject],
        },
        {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": {**meta, "labels": labels},
            "spec": {
                "serviceName": "",
                "replicas": 1,
                "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": pod},
            },
        },
    ]
    here.write("metacontroller.yaml", yaml.safe_dump_all(items))
    await here.sh("kubectl apply -f metacontroller.yaml && kubectl -n metacontroller rollout status sts/metacontroller")
