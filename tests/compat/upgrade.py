"""A cluster and a cloud on which the release and the checkout run in turn, in real time.

The fakes run in the test's process. Each version brings what it would install: its CRDs, its controllers, and the
process `serve`. So nothing here depends on the internal modules of the release.
"""

from __future__ import annotations

import asyncio
import io
import socket
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from tempfile import mkdtemp
from urllib.parse import urlsplit

from hooks.cli.commands.local.stack import serve_app, start_task
from hooks.common.clock import SystemClock, system_random
from hooks.fakes.aruba_cloud import Simulator
from hooks.fakes.aruba_cloud.quirks import Quirks
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.fakes.metacontroller import Metacontroller
from tests.compat.trees import Tree
from tests.e2e.controlplane.cluster import apply
from tests.e2e.metacontroller import COLLECTION_PATHS
from tests.process.local.system import RealTimeSystem
from tests.process.serve.process import ServeProcess
from tests.support.component.app import AppUser
from tests.support.system import CLOUD, KUBE, System
from tests.support.types import Object


class UpgradeCluster(RealTimeSystem):
    """The system of either operator. `user` is a client for Components and for objects of any other kind."""

    timeout = 60.0
    objects = System.objects  # reads the store directly, which also works for kinds that the release lacks

    def __init__(self, operator: str, folder: Path) -> None:
        self.simulator = Simulator(SystemClock())
        self.simulator.world.set_quirks(Quirks(unique_names=False))  # unique names would hide a second create
        self.kubernetes = KubernetesApi(SystemClock(), system_random())
        self.net = Loopback({CLOUD: self.simulator.app, KUBE: self.kubernetes.app})
        super().__init__(self._client(CLOUD), self._client(KUBE), io.StringIO())
        self.user = AppUser(self.kube, self.clock, lambda: "\n".join(self.serve.lines[-10:]), restart_hooks=None)
        self.operator_name = operator
        self.folder = folder
        self.kubeconfig = folder / "kubeconfig"
        self.environ: dict[str, str] = {}
        self.closed_url = ""
        """The URL of a reserved port on which nothing listens."""
        self.serve: ServeProcess | None = None
        self.tree: Tree | None = None
        """The version that was started last."""

    def _client(self, host: str, manager: str = "kubectl") -> LeanClient:
        return LeanClient(transport=self.net, base_url=f"http://{host}", headers={"User-Agent": manager}, timeout=None)

    async def listen(self, stack: AsyncExitStack) -> None:
        """Serves the fakes on loopback, and sets the variables that lead other processes to them."""
        cloud_url = await serve_app(stack, self.simulator.app)
        self.kubeconfig.write_text(kubeconfig(await serve_app(stack, self.kubernetes.app)))
        stack.push_async_callback(self.kubernetes.aclose)
        reserved = stack.enter_context(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        self.closed_url = f"http://127.0.0.1:{reserved.getsockname()[1]}"
        self.environ = {
            "KUBECONFIG": str(self.kubeconfig),
            "ARUBA_API_GATEWAY": cloud_url,
            "ARUBA_KEYCLOAK_URL": f"{cloud_url}/auth",
            "ARUBA_CLIENT_ID": "aruba-local",
            "ARUBA_CLIENT_SECRET": "aruba-local-secret",
        }

    @asynccontextmanager
    async def running(self, tree: Tree, keeps_crds: bool = False) -> AsyncIterator[None]:
        """Runs this version of the operator during the block, with all its kinds. A downgrade keeps the newer CRDs."""
        async with AsyncExitStack() as stack:
            self.tree = tree
            self.serve = self._start_webhooks(tree)
            stack.push_async_callback(asyncio.to_thread, self.serve.stop)
            urls = await asyncio.to_thread(self.serve.wait_until_serving)
            for crd in () if keeps_crds else tree.crds(self.operator_name):
                await apply(self.kube, COLLECTION_PATHS[crd["kind"]], crd)
            controllers = tree.controllers(self.operator_name)
            for webhook in webhooks_of(controllers):
                webhook["url"] = urls["url"] + urlsplit(webhook["url"]).path
            hooks = await stack.enter_async_context(LeanClient(timeout=None, trust_env=False))
            kube = self._client(KUBE, "metacontroller")
            metacontroller = Metacontroller(controllers, kube=kube, hooks=hooks, clock=self.clock)
            start_task(stack, metacontroller.run())
            await metacontroller.started()
            yield

    def _start_webhooks(self, tree: Tree) -> ServeProcess:
        groups = [file.parent.name for file in tree.root.glob("crds/*/kustomization.yaml")]
        arguments = ["--operator=component"] if self.operator_name == "component" else []  # the first release lacks it
        return ServeProcess(
            Path(mkdtemp(dir=self.folder)),
            *arguments,
            config={"hook-auth": "none"},
            secret={},
            kubeconfig=self.kubeconfig,
            checkout=str(tree.root),
            PYTHONPATH=str(tree.root),
            PYTHONDONTWRITEBYTECODE="",  # otherwise each process would compile the release again
            ARUBA_KIND_GROUPS=",".join(groups),
            **self.environ,
        )

    async def run_commands(self, tree: Tree, *lines: str) -> dict[str, Object]:
        """Runs command lines of a version in `folder`. Returns `code`, `stdout` and `stderr` for each line."""
        request = {"lines": lines, "environ": self.environ, "folder": str(self.folder)}
        return await asyncio.to_thread(tree.run_script, "run_commands.py", request)

    async def describe(self) -> str:
        if self.operator_name == "component":
            return await self.user.describe()
        return "\n".join([await super().describe(), *self.serve.lines[-10:]])


@asynccontextmanager
async def upgrade_cluster(operator: str, folder: Path) -> AsyncIterator[UpgradeCluster]:
    """Starts an empty cluster and cloud for the operator `aruba` or `component`."""
    async with AsyncExitStack() as stack:
        cluster = UpgradeCluster(operator, folder)
        await cluster.listen(stack)
        await cluster.ensure_namespace(f"{operator}-system")
        yield cluster


def webhooks_of(controllers: list[Object]) -> list[Object]:
    return [hook["webhook"] for controller in controllers for hook in controller["spec"]["hooks"].values()]
