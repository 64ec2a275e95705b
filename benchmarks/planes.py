"""The two control planes of the benchmark: the fakes in this process, and a real one with a real Metacontroller."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Self

from benchmarks.caller import HOST, TOKEN, Caller
from benchmarks.figures import Figure
from benchmarks.process import Process, cpu_seconds, running
from benchmarks.shipped import metacontroller_flags, workers
from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.names import ACCOUNT, NAMESPACE, operator_names
from hooks.cli.commands.local.stack import serve_app
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.fakes.metacontroller import Metacontroller
from hooks.manifests import composite_controllers
from hooks.manifests.controllers import SecretLocation, WebhookAuth
from tests.e2e.controlplane.cluster import ControlPlane, apply, free_ports
from tests.e2e.metacontroller import (
    COLLECTION_PATHS,
    MC_ACCOUNT,
    MC_NAMESPACE,
    METACONTROLLER_BINARY,
    install_controllers,
)
from tests.e2e.system import install

Report = Callable[[], Awaitable[list[Figure]]]
"""Returns the figures of Metacontroller since its start."""
WORKERS = workers("aruba-cloud-operator")
FLAGS = ("--zap-log-level=4", *metacontroller_flags("aruba-cloud-operator"))
"""At log level 4, the log shows when Metacontroller has started."""
FAILED_CALL = re.compile("http error:|unsupported status code:|can't read response body|webhookResponse")
SECRET = SecretLocation(NAMESPACE, "aruba-hook-token", "token")


class SmallPlane:
    """The fakes in this process. `kube` is an administrator's client, and `kubeconfig` is for the webhooks."""

    def __init__(self, kube: AsyncClient, config: Path) -> None:
        self.kube, self.kubeconfig = kube, config

    @classmethod
    async def start(cls, stack: AsyncExitStack, folder: Path) -> Self:
        api, config = KubernetesApi(SystemClock(), seeded_random(1)), folder / "kubeconfig"
        config.write_text(kubeconfig(await serve_app(stack, api.app)))
        stack.push_async_callback(api.aclose)
        direct = LeanClient(base_url="http://kubernetes", transport=Loopback({"kubernetes": api.app}), timeout=None)
        kube = await stack.enter_async_context(direct)
        for item in crds(discover()):
            await apply(kube, COLLECTION_PATHS[item["kind"]], item)
        return cls(kube, config)

    @asynccontextmanager
    async def metacontroller(self, port: int) -> AsyncIterator[Report]:
        """Runs Metacontroller for the webhooks at this port."""
        controllers, caller = composite_controllers(operator_names(discover())), Caller(port)

        async def report() -> list[Figure]:
            return [Figure("failed_calls", caller.failed, "calls", limit=0)]

        async with LeanClient(transport=caller) as hooks, asyncio.TaskGroup() as group:
            engine = Metacontroller(controllers, kube=self.kube, hooks=hooks, clock=SystemClock(), workers=WORKERS)
            task = group.create_task(engine.run())
            await engine.started()
            yield report
            task.cancel()


class RealPlane:
    """Like `SmallPlane`, with etcd, the API server and the binary that METACONTROLLER names."""

    def __init__(self, kube: AsyncClient, config: Path, cluster: ControlPlane) -> None:
        self.kube, self.kubeconfig, self._cluster = kube, config, cluster

    @classmethod
    async def start(cls, stack: AsyncExitStack, folder: Path) -> Self:
        cluster = stack.enter_context(ControlPlane(folder))
        kube = await stack.enter_async_context(cluster.client())
        await install(kube)
        await _share_token(kube)
        return cls(kube, await cluster.account_kubeconfig(NAMESPACE, ACCOUNT), cluster)

    @asynccontextmanager
    async def metacontroller(self, port: int) -> AsyncIterator[Report]:
        names = operator_names(discover(), f"http://{HOST}:{port}")
        await install_controllers(self.kube, composite_controllers(names, auth=WebhookAuth(bearer=SECRET)))
        account, (metrics,) = await self._cluster.account_kubeconfig(MC_NAMESPACE, MC_ACCOUNT), free_ports(1)
        ports = (f"--metrics-address={HOST}:{metrics}", "--health-probe-bind-address=0")
        command = [METACONTROLLER_BINARY, f"--kubeconfig={account}", *FLAGS, *ports]
        async with running(command, self._cluster.folder / "metacontroller.log", metrics) as process:
            await process.until_ready("Waiting for CompositeController caches to sync", len(names.plurals))
            await asyncio.sleep(1)  # it does not log when its caches are filled
            began, plane_began = process.cpu(), self._cpu()

            async def report() -> list[Figure]:
                return [*await _report(process, began), Figure("plane_cpu", self._cpu() - plane_began, "seconds")]

            yield report

    def _cpu(self) -> float:
        return sum(map(cpu_seconds, self._cluster.pids))


async def _share_token(kube: AsyncClient) -> None:
    """Stores the token for the webhooks. To read it, Metacontroller gets all permissions, as in its own chart."""
    secret = {"metadata": {"name": SECRET.name}, "stringData": {SECRET.key: TOKEN}}
    binding = {
        "metadata": {"name": MC_ACCOUNT},
        "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
        "subjects": [{"kind": "ServiceAccount", "name": MC_ACCOUNT, "namespace": MC_NAMESPACE}],
    }
    (await kube.post(f"/api/v1/namespaces/{NAMESPACE}/secrets", json=secret)).raise_for_status()
    (await kube.post(COLLECTION_PATHS["ClusterRoleBinding"], json=binding)).raise_for_status()


async def _report(process: Process, began: float) -> list[Figure]:
    cpu, metrics = process.cpu() - began, await process.metrics()
    customize = "metacontroller_customize_request_duration_histogram_seconds"
    calls = metrics.total(f"{customize}_count")
    assert calls, f"this Metacontroller has no metric {customize}"
    with process.log.open() as log:
        errors = [line for line in log if "failed to sync" in line]
    failed = sum(bool(FAILED_CALL.search(line)) for line in errors)
    return [
        Figure("failed_calls", failed, "calls", limit=0),
        Figure("customize_beyond_1s", calls - metrics.total(f"{customize}_bucket", le="1 1.0"), "calls", limit=0),
        Figure("metacontroller_other_errors", len(errors) - failed, "lines"),
        Figure("metacontroller_requests", metrics.total("rest_client_requests_total"), "calls"),
        Figure("metacontroller_cpu", cpu, "seconds"),
        Figure("metacontroller_memory", process.peak_memory(), "MB"),
    ]
