"""Runs the Component operator for the comparison: its webhooks with default settings, and a real Metacontroller."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

from benchmarks.objects import for_each
from benchmarks.process import Process, port_of, running, start_webhooks
from benchmarks.rivals.cluster import CHART, WORKERS, BenchCluster
from benchmarks.rivals.loads import FIRST, NAMESPACE, Chart, Load
from benchmarks.rivals.sides import Operator, chart_arguments, cpu_of_commands, resource_manifest
from benchmarks.rivals.watches import WatchedCollection, watching
from benchmarks.service import service
from benchmarks.shipped import REPLICAS, metacontroller_flags
from hooks.component.model.names import API_VERSION
from hooks.component.names import ACCOUNT, operator_names
from hooks.component.names import NAMESPACE as OPERATOR_NAMESPACE
from hooks.component.sources.blueprints import revision_of
from hooks.manifests import all_controllers
from tests.e2e.controlplane.cluster import HOST, free_ports
from tests.e2e.controlplane.processes import run_plugin
from tests.e2e.metacontroller import MC_ACCOUNT, MC_NAMESPACE, METACONTROLLER_BINARY, install_controllers
from tests.support.types import Object


class Ours(Operator):
    def __init__(
        self, bench: BenchCluster, watched: WatchedCollection, replicas: list[Process], metacontroller: Process
    ) -> None:
        pids = {"hooks": [item.child.pid for item in replicas], "metacontroller": [metacontroller.child.pid]}
        super().__init__(bench, watched, pids)
        self._replicas = replicas
        self._blueprint_revision = ""

    async def roll_out(self, load: Load, version: str, revision: str) -> None:
        """Also stores the Blueprints, which must all have the same generation."""

        async def store(item: Object) -> None:
            self._blueprint_revision = revision_of((await self._admin.apply(item))["metadata"]["generation"])

        await for_each(_blueprints(load, version), store, WORKERS)
        await super().roll_out(load, version, revision)

    def has_revision(self, status: Object, revision: str) -> bool:
        return status.get("lastAppliedRevision") in (revision, self._blueprint_revision)

    async def delete(self, load: Load) -> None:
        await super().delete(load)
        if blueprints := _blueprints(load, FIRST):
            path = f"/apis/{API_VERSION}/namespaces/{NAMESPACE}/blueprints"
            async with watching(self._admin.client, path) as watched:
                names = [item["metadata"]["name"] for item in blueprints]
                await watched.until(names, bool)  # until the watch has seen each of them
                await for_each(blueprints, self._admin.remove, WORKERS)
                await watched.until(names, lambda item: item is None)

    def manifests(self, load: Load, version: str) -> list[Object]:
        def component(name: str, path: str, **spec: object) -> Object:
            return resource_manifest(
                API_VERSION, "Component", name, **{"sourceRef": load.source.ref, "path": path} | spec
            )

        if isinstance(load, Chart):
            return [component(load.name, load.name, values=load.values(version))]
        if load.as_waves:
            return [component(load.name, "apps")]
        return [
            component(
                folder.name,
                f"apps/{folder.name}",
                **({"dependencies": [{"name": folder.after}]} if folder.after else {}),
                **({"sourceRef": {"blueprint": {"name": folder.name}}} if folder.own_source else {}),
            )
            for folder in load.folders
        ]

    def cpu(self) -> dict[str, float]:
        """`workers` is the part of `hooks` that the render workers have used."""
        used = super().cpu()
        return used | {"workers": used["hooks"] - sum(replica.cpu() for replica in self._replicas)}

    async def calls(self) -> list[float]:
        """Returns the number of passes so far, for each replica."""
        pages = [await item.metrics() for item in self._replicas]
        # The space in `hook` means "or".
        return [page.total("component_hook_duration_seconds_count", hook="sync finalize") for page in pages]


def _blueprints(load: Load, version: str) -> list[Object]:
    folders = [] if isinstance(load, Chart) else [folder for folder in load.folders if folder.own_source]
    return [resource_manifest(API_VERSION, "Blueprint", folder.name, files=folder.files(version)) for folder in folders]


@asynccontextmanager
async def ours(bench: BenchCluster, replicas: int = REPLICAS, checkout: str | None = None) -> AsyncIterator[Ours]:
    """`checkout` has another version of the webhooks. The CRDs and controllers are those of this version."""
    version = {"checkout": checkout, "PYTHONPATH": checkout} if checkout else {}
    async with AsyncExitStack() as stack:
        kubeconfig, hooks, ports = await bench.cluster.account_kubeconfig(OPERATOR_NAMESPACE, ACCOUNT), [], []
        for number in range(replicas):
            folder = bench.folder / f"hooks-{number}"
            process, url = await start_webhooks(
                stack, folder, "--operator=component", secret={}, kubeconfig=kubeconfig, **version
            )
            hooks.append(process)
            ports.append(port_of(url))
        address = ports[0] if replicas == 1 else await stack.enter_async_context(service(ports))
        names = operator_names(f"http://{HOST}:{address}", ("gitrepositories", "helmcharts"))
        await install_controllers(bench.admin.client, all_controllers(names))
        (metrics,) = free_ports(1)
        command = [
            METACONTROLLER_BINARY,
            f"--kubeconfig={await bench.cluster.account_kubeconfig(MC_NAMESPACE, MC_ACCOUNT)}",
        ]
        command += [
            *metacontroller_flags(CHART),
            f"--metrics-address={HOST}:{metrics}",
            "--health-probe-bind-address=0",
        ]
        process = await stack.enter_async_context(running(command, bench.folder / "metacontroller.log", metrics))
        path = f"/apis/{API_VERSION}/namespaces/{NAMESPACE}/components"
        yield Ours(bench, await stack.enter_async_context(watching(bench.admin.client, path)), hooks, process)


class Deploy:
    """The commands `deploy` and `remove`, with the operator that does their work. The chart is a file."""

    def __init__(self, operator: Ours, folder: Path, kubeconfig: Path) -> None:
        self._operator = operator
        self._folder = folder
        self._kubeconfig = kubeconfig

    async def roll_out(self, load: Chart, version: str, _revision: str) -> None:
        await self._run("deploy", *chart_arguments(self._folder, load, version))

    async def delete(self, load: Chart) -> None:
        await self._run("remove", load.name, "--delete-data")

    def cpu(self) -> dict[str, float]:
        return self._operator.cpu() | {"command": cpu_of_commands()}

    def memory(self) -> dict[str, float]:
        return self._operator.memory()

    async def _run(self, *arguments: str) -> None:
        result = await run_plugin(self._kubeconfig, *arguments, f"--namespace={NAMESPACE}")
        assert result.returncode == 0, result.stdout + result.stderr


@asynccontextmanager
async def deploy(bench: BenchCluster) -> AsyncIterator[Deploy]:
    async with ours(bench) as operator:
        yield Deploy(operator, bench.folder, await bench.account_kubeconfig("command"))
