"""The environment for tests that install the operators: a new cluster that runs Pods, a simulated cloud and a shell.

Commands run in bash as the cluster's administrator, with the real kubectl and Helm, and with `aruba-hooks`.
"""

from __future__ import annotations

import asyncio
import json
import os
import re
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from subprocess import STDOUT

import yaml

from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import ADMIN_PATH, FAST, Simulator
from hooks.manifests.metacontroller import VERSION
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.processes import run_program
from tests.e2e.machine.node import Node, running_node
from tests.e2e.metacontroller import serving
from tests.e2e.programs import binary
from tests.support.offline import write_files
from tests.support.pages import REPO_ROOT
from tests.support.scripts import PYTHON
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, Waiting
from tools.charts import merge_values

METACONTROLLER_CRDS = os.environ.get("METACONTROLLER_CRDS") or str(
    REPO_ROOT / "helm/aruba-cloud-operator/charts/metacontroller/crds/kinds.yaml"
)
API_KEY = {"client-id": "aruba-local", "client-secret": "aruba-local-secret"}  # of the simulated cloud


FAST_METACONTROLLER_FLAGS = ["--discovery-interval=1s", "--client-go-qps=500", "--client-go-burst=1000", "--workers=20"]
"""Flags with which Metacontroller does not slow the tests down."""


METACONTROLLER_MANIFESTS = """
apiVersion: v1
kind: Namespace
metadata: {name: metacontroller, labels: {pod-security.kubernetes.io/enforce: restricted}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: metacontroller, namespace: metacontroller}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: metacontroller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: metacontroller, namespace: metacontroller}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: metacontroller
  namespace: metacontroller
  labels: &labels {app.kubernetes.io/name: metacontroller-helm}
spec:
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      serviceAccountName: metacontroller
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: metacontroller
          image: ghcr.io/metacontroller/metacontroller:vVERSION
          args: FLAGS
          readinessProbe: {httpGet: {path: /readyz, port: 8081}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
"""


class AdminShell(Waiting):
    """Runs commands in `folder`, as the administrator of any cluster."""

    poll_interval = 0.5  # most conditions start kubectl

    def __init__(self, cluster: ControlPlane, folder: Path) -> None:
        self.cluster = cluster
        self.folder = folder
        folder.mkdir(exist_ok=True)
        for name in ("helm", "crds", "metacontroller", "component-operator"):  # the pages assume a checkout
            (folder / name).symlink_to(REPO_ROOT / name)
        self.write("bin/aruba-hooks", f'#!/bin/sh\nexec {PYTHON} -m hooks "$@"\n')
        (folder / "bin/aruba-hooks").chmod(0o755)
        folders = [folder / "bin", Path(sys.executable).parent, binary("helm").parent]
        inherited = {name: text for name, text in os.environ.items() if not name.startswith("ARUBA_")}
        self.environ = {
            **inherited,
            "PATH": ":".join([*map(str, folders), os.environ["PATH"]]),
            "KUBECONFIG": str(cluster.admin),
            "HOME": str(folder),
            "PYTHONPATH": str(REPO_ROOT),
        }

    async def sh(self, text: str, *, fails: bool = False) -> str:
        """Runs a command and returns its output, including stderr.

        The command's own timeouts are raised to `REAL_TIMEOUT`, since test machines may be busy.
        """
        text = re.sub(r"--timeout=\d+s", f"--timeout={REAL_TIMEOUT:.0f}s", text)
        command = run_program("bash", "-euo", "pipefail", "-c", text, cwd=self.folder, env=self.environ, stderr=STDOUT)
        result = await asyncio.wait_for(command, 1.5 * REAL_TIMEOUT)
        assert (result.returncode != 0) == fails, f"$ {text}\n{result.stdout}\n{await self.describe()}"
        return result.stdout

    async def until_prints(self, command: str, text: str) -> str:
        """Runs a command, which may fail, until its output contains the text. Returns that output."""

        async def read() -> str:
            output = await self.sh(f"{command} || true")
            return output if text in output else ""

        return await self.until(read)

    async def items(self, arguments: str) -> list[Object]:
        """Returns the objects that `kubectl get` lists for these arguments."""
        return json.loads(await self.sh(f"kubectl get {arguments} -o json"))["items"]

    async def secret_value(self, namespace: str, name: str, key: str) -> str:
        return await self.sh(
            f"kubectl -n {namespace} get secret {name} --template='{{{{.data.{key} | base64decode}}}}'"
        )

    def write(self, name: str, content: str | Object) -> None:
        write_files(
            self.folder, {name: content if isinstance(content, str) else yaml.safe_dump(content, sort_keys=False)}
        )


class InstallEnvironment(AdminShell):
    """`cloud` is the URL of the simulated cloud. The files `client-id` and `client-secret` have its API key."""

    def __init__(self, cluster: ControlPlane, node: Node, cloud: str, folder: Path, simulator: Simulator) -> None:
        super().__init__(cluster, folder)
        self.simulator = simulator
        self.node = node
        self.cloud = cloud
        self.kube = node.kube
        self.simulator_client = AsyncClient(base_url=f"{cloud}{ADMIN_PATH}", timeout=30)
        write_files(folder, API_KEY)

    def read_logs(self) -> str:
        """Returns the end of the log of each Pod."""
        logs = sorted(self.node.folder.glob("*/*/log"))
        return "\n".join(f"== {file.parent.name}\n{file.read_text()[-1500:]}" for file in logs)

    async def describe(self) -> str:
        return self.read_logs()

    def with_simulator_url(self, values: str) -> str:
        """Returns the chart's values with the simulated cloud in place of the real one."""
        gateway = {"config": {"gateway": self.cloud, "auth": {"idp": f"{self.cloud}/auth"}}}
        return yaml.safe_dump(merge_values(yaml.safe_load(values), gateway))

    async def cloud_resources(self) -> list[Object]:
        return list((await self.simulator_client.get("state")).json()["resources"])

    async def cloud_writes(self) -> list[str]:
        """Returns all calls that could have changed the cloud."""
        calls = (await self.simulator_client.get("calls")).json()
        writes = (call for call in calls if call["method"] != "GET" and not call["path"].startswith("/auth"))
        return [f"{call['method']} {call['path']}" for call in writes]


@asynccontextmanager
async def install_environment(folder: Path) -> AsyncIterator[InstallEnvironment]:
    """Starts a new cluster with a simulated node and a simulated cloud, and stops everything afterwards."""
    for name in ("cluster", "pods"):
        (folder / name).mkdir()
    simulator = Simulator(SystemClock(), timings=FAST)
    with ControlPlane(folder / "cluster") as cluster:
        async with serving(simulator.app) as server, running_node(cluster, folder / "pods") as node:
            env = InstallEnvironment(cluster, node, server.url, folder / "work", simulator)
            async with env.simulator_client:
                yield env


async def install_metacontroller(
    env: InstallEnvironment, flags: list[str] = FAST_METACONTROLLER_FLAGS, version: str = VERSION
) -> None:
    """Installs what Metacontroller's own chart does: CRDs, an account with all permissions, and a StatefulSet."""
    await env.sh(f"kubectl apply --server-side -f {METACONTROLLER_CRDS}")
    env.write(
        "metacontroller.yaml", METACONTROLLER_MANIFESTS.replace("FLAGS", json.dumps(flags)).replace("VERSION", version)
    )
    await env.sh("kubectl apply -f metacontroller.yaml && kubectl -n metacontroller rollout status sts/metacontroller")


async def replace_metacontroller_chart(env: InstallEnvironment, command: str) -> str:
    """Replaces a page's command that installs Metacontroller from a public registry. It keeps the page's flags."""
    (flags,) = re.findall(r"commandArgs=\{(.*?)\}", command)
    await install_metacontroller(env, flags.split(","))
    return ""
