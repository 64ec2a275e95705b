"""The interface of a compared tool (a side), and the two tools without an operator: a plain client, and Helm."""

from __future__ import annotations

import json
import resource
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from pathlib import Path
from typing import Protocol

from benchmarks.objects import for_each
from benchmarks.process import peak_memory, process_tree, tree_cpu_seconds
from benchmarks.rivals.cluster import WORKERS, Admin, BenchCluster
from benchmarks.rivals.loads import FIRST, NAMESPACE, Chart, Load, Manifests
from benchmarks.rivals.watches import WatchedCollection
from tests.e2e.controlplane.processes import run_helm
from tests.support.types import Object


class Side(Protocol):
    """One of the tools that are compared."""

    async def roll_out(self, load: Load, version: str, revision: str) -> None:
        """Returns when this version is ready. `revision` is what the source shows."""

    async def delete(self, load: Load) -> None:
        """Returns when the side says that all is gone."""

    def cpu(self) -> dict[str, float]:
        """Returns the CPU seconds so far, by program."""

    def memory(self) -> dict[str, float]:
        """Returns the peak megabytes so far, by program."""


Start = Callable[[BenchCluster], AbstractAsyncContextManager[Side]]


class Operator(ABC):
    """A side that reconciles custom objects and reports in their status. `pids` has the processes of each program."""

    def __init__(self, bench: BenchCluster, watched: WatchedCollection, pids: dict[str, list[int]]) -> None:
        self._admin, self._watched, self.pids = bench.admin, watched, pids

    @abstractmethod
    def manifests(self, load: Load, version: str) -> list[Object]:
        """Returns the objects that ask for this version."""

    def has_revision(self, status: Object, revision: str) -> bool:
        """Says whether the status is about this revision of the source."""
        return bool(status.get("lastAppliedRevision") == revision)

    async def roll_out(self, load: Load, version: str, revision: str) -> None:
        manifests, generations = self.manifests(load, version), {}

        async def apply(item: Object) -> None:
            generations[item["metadata"]["name"]] = (await self._admin.apply(item))["metadata"]["generation"]

        def ready(item: Object | None) -> bool:
            if not item or not (status := item.get("status")):
                return False
            conditions = {condition["type"]: condition["status"] for condition in status.get("conditions", ())}
            current = status.get("observedGeneration") == generations.get(item["metadata"]["name"], 1)
            return current and conditions.get("Ready") == "True" and self.has_revision(status, revision)

        if version == FIRST or manifests != self.manifests(load, FIRST):
            await for_each(manifests, apply, WORKERS)
        await self._watched.until(_names(manifests), ready)

    async def delete(self, load: Load) -> None:
        manifests = self.manifests(load, FIRST)
        await for_each(manifests, self._admin.remove, WORKERS)
        await self._watched.until(_names(manifests), lambda item: item is None)

    def cpu(self) -> dict[str, float]:
        return {name: sum(map(tree_cpu_seconds, pids)) for name, pids in self.pids.items()}

    def memory(self) -> dict[str, float]:
        return {
            name: sum(peak_memory(item) for pid in pids for item in process_tree(pid))
            for name, pids in self.pids.items()
        }


def resource_manifest(api: str, kind: str, name: str, **spec: object) -> Object:
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec}


def _names(items: list[Object]) -> list[str]:
    return [item["metadata"]["name"] for item in items]


class Plain:
    """Applies each object on the server side. It keeps no order and no inventory, and waits for nothing."""

    def __init__(self, user: Admin) -> None:
        self._user = user

    async def roll_out(self, load: Manifests, version: str, _revision: str) -> None:
        await for_each(load.objects(version), self._user.apply, WORKERS)

    async def delete(self, load: Manifests) -> None:
        await for_each(load.objects(FIRST), self._user.remove, WORKERS)

    def cpu(self) -> dict[str, float]:
        return {"client": time.process_time()}

    def memory(self) -> dict[str, float]:
        return {}


@asynccontextmanager
async def plain(bench: BenchCluster) -> AsyncIterator[Side]:
    async with bench.cluster.client(await bench.account_kubeconfig("client"), lean=True) as kube:
        yield Plain(Admin(kube))


def chart_arguments(folder: Path, load: Chart, version: str) -> list[str]:
    """Writes the chart and its values into the folder. Returns the arguments for `helm install` or `deploy`."""
    archive = folder / f"{load.name}.tgz"
    if not archive.exists():
        archive.write_bytes(load.releases()[FIRST])
    values = folder / "values.json"
    values.write_text(json.dumps(load.values(version)))
    return [load.name, str(archive), f"--values={values}"]


def cpu_of_commands() -> float:
    """Returns the user and system time of the child processes that have ended."""
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


class Helm:
    """The command, with `--wait`. It reads the chart from a file."""

    def __init__(self, folder: Path, kubeconfig: Path) -> None:
        self._folder, self._kubeconfig = folder, kubeconfig

    async def roll_out(self, load: Chart, version: str, _revision: str) -> None:
        await self.with_chart("install" if version == FIRST else "upgrade", load, version, "--wait")

    async def delete(self, load: Chart) -> None:
        await self._run("uninstall", load.name, "--wait")

    def cpu(self) -> dict[str, float]:
        return {"helm": cpu_of_commands()}

    def memory(self) -> dict[str, float]:
        return {}

    async def with_chart(self, command: str, load: Chart, version: str, *flags: str) -> str:
        return await self._run(command, *chart_arguments(self._folder, load, version), *flags)

    async def _run(self, *arguments: str) -> str:
        result = await run_helm(self._kubeconfig, f"--namespace={NAMESPACE}", *arguments)
        assert result.returncode == 0, result.stderr
        return result.stdout


@asynccontextmanager
async def helm(bench: BenchCluster) -> AsyncIterator[Side]:
    yield Helm(bench.folder, await bench.account_kubeconfig("helm"))
