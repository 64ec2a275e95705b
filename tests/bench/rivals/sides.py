"""What all sides have in common, and the two without an operator: a plain client, and Helm."""

from __future__ import annotations

import asyncio
import json
import os
import resource
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from pathlib import Path
from typing import Protocol

from tests.bench.objects import for_each
from tests.bench.process import family, family_cpu_seconds, peak_memory
from tests.bench.rivals.loads import FIRST, NAMESPACE, Chart, Load, Manifests
from tests.bench.rivals.stage import WORKERS, Admin, Stage
from tests.bench.rivals.watched import Watched
from tests.e2e.programs import binary
from tests.support.types import Object


class Side(Protocol):
    async def roll_out(self, load: Load, version: str, revision: str) -> None:
        """Returns when this version is ready. `revision` is what the source shows."""

    async def delete(self, load: Load) -> None:
        """Returns when the side says that all is gone."""

    def cpu(self) -> dict[str, float]:
        """Returns the CPU seconds so far, by program."""

    def memory(self) -> dict[str, float]:
        """Returns the peak megabytes so far, by program."""


Start = Callable[[Stage], AbstractAsyncContextManager[Side]]


class Operator(ABC):
    """A side that is given objects, and says in their status when they are ready. `pids` has its programs."""

    def __init__(self, stage: Stage, watched: Watched, pids: dict[str, list[int]]) -> None:
        self._admin, self._watched, self._pids = stage.admin, watched, pids

    @abstractmethod
    def orders(self, load: Load, version: str) -> list[Object]:
        """Returns the objects that ask for this version."""

    def shows(self, status: Object, revision: str) -> bool:
        return bool(status.get("lastAppliedRevision") == revision)

    async def roll_out(self, load: Load, version: str, revision: str) -> None:
        orders, generations = self.orders(load, version), {}

        async def apply(item: Object) -> None:
            generations[item["metadata"]["name"]] = (await self._admin.apply(item))["metadata"]["generation"]

        def ready(item: Object | None) -> bool:
            if not item or not (status := item.get("status")):
                return False
            conditions = {condition["type"]: condition["status"] for condition in status.get("conditions", ())}
            current = status.get("observedGeneration") == generations.get(item["metadata"]["name"], 1)
            return current and conditions.get("Ready") == "True" and self.shows(status, revision)

        if version == FIRST or orders != self.orders(load, FIRST):
            await for_each(orders, apply, WORKERS)
        await self._watched.until(_names(orders), ready)

    async def delete(self, load: Load) -> None:
        orders = self.orders(load, FIRST)
        await for_each(orders, self._admin.remove, WORKERS)
        await self._watched.until(_names(orders), lambda item: item is None)

    def cpu(self) -> dict[str, float]:
        return {name: sum(map(family_cpu_seconds, pids)) for name, pids in self._pids.items()}

    def memory(self) -> dict[str, float]:
        return {
            name: sum(peak_memory(item) for pid in pids for item in family(pid)) for name, pids in self._pids.items()
        }


def order(api: str, kind: str, name: str, **spec: object) -> Object:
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
async def plain(stage: Stage) -> AsyncIterator[Side]:
    async with stage.cluster.client(await stage.account("client"), lean=True) as kube:
        yield Plain(Admin(kube))


class Helm:
    """The command, with `--wait`. It reads the chart from a file."""

    def __init__(self, folder: Path, kubeconfig: Path) -> None:
        self._folder, self._kubeconfig = folder, kubeconfig

    async def roll_out(self, load: Chart, version: str, _revision: str) -> None:
        await self.with_chart("install" if version == FIRST else "upgrade", load, version, "--wait")

    async def delete(self, load: Chart) -> None:
        await self._run("uninstall", load.name, "--wait")

    def cpu(self) -> dict[str, float]:
        return {"helm": sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])}

    def memory(self) -> dict[str, float]:
        return {}

    async def with_chart(self, command: str, load: Chart, version: str, *flags: str) -> bytes:
        archive, values = self._folder / f"{load.name}.tgz", self._folder / "values.json"
        if not archive.exists():
            archive.write_bytes(load.releases()[FIRST])
        values.write_text(json.dumps(load.values(version)))
        return await self._run(command, load.name, str(archive), f"--values={values}", *flags)

    async def _run(self, *words: str) -> bytes:
        own = {"HOME": str(self._folder), "KUBECONFIG": str(self._kubeconfig), "PATH": os.environ["PATH"]}
        pipe = asyncio.subprocess.PIPE
        command = binary("helm"), f"--namespace={NAMESPACE}", *words
        process = await asyncio.create_subprocess_exec(*command, env=own, stdout=pipe, stderr=pipe)
        printed, error = await process.communicate()
        assert process.returncode == 0, error.decode()
        return printed


@asynccontextmanager
async def helm(stage: Stage) -> AsyncIterator[Side]:
    yield Helm(stage.folder, await stage.account("helm"))
