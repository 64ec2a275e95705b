"""Systems whose parts run in other processes and in real time, and the one for `hooks local`.

The scenarios of tests/support/shared_scenarios.py run in them unchanged.
"""

from __future__ import annotations

import io
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any

from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.kube import connect
from tests.e2e.controlplane.cluster import merge_patch
from tests.process.local.process import LocalModeProcess
from tests.support.console import last_call_number
from tests.support.system import PLURALS, System
from tests.support.types import Object


class RealTimeSystem(System):
    """A system that the test reaches only through sockets."""

    def __init__(self, cloud: AsyncClient, kube: AsyncClient, log: io.StringIO) -> None:
        self.clock = SystemClock()
        self.cloud = cloud
        self.kube = kube
        self.log = log

    async def objects(self) -> list[Object]:
        """Reads the objects from the API. Items of a list have no kind there."""
        return [{"kind": kind, **item} for kind in PLURALS for item in await self.list(kind)]

    async def until(self, condition: Callable[[], Any], within: float | None = None, every: float | None = None) -> Any:
        """Waits in real time, three times as long as in the simulated system, since machines may be busy."""
        return await super().until(condition, 3 * (within or self.timeout), every)

    async def clean_up(self) -> None:
        """Removes what a failed scenario left behind."""
        for item in await self.objects():
            url = f"{self.path(item)}/{item['metadata']['name']}"
            await self.kube.delete(url)
            await merge_patch(self.kube, url, {"metadata": {"finalizers": None}})


class LocalSystem(RealTimeSystem):
    """A system in a process that has run other scenarios before. It ignores their calls and resources."""

    _last_earlier_call = 0
    _earlier_resource_ids: frozenset[str] = frozenset()

    async def remember_existing(self) -> None:
        self._last_earlier_call = await last_call_number(self)
        self._earlier_resource_ids = frozenset(row["id"] for row in await self.resources(include_deleted=True))

    async def calls(self, since: int = 0, method: str = "", path: str = "") -> list[Object]:
        return await super().calls(max(since, self._last_earlier_call), method, path)

    async def resources(self, kind: str = "", include_deleted: bool = False) -> list[Object]:
        rows = await super().resources(kind, include_deleted)
        return [row for row in rows if row["id"] not in self._earlier_resource_ids]

    async def clean_up(self) -> None:
        await super().clean_up()
        for row in await self.resources():
            await self.admin("DELETE", f"resources/{row['id']}")


class _Errors(io.StringIO):
    """Everything that a process has written to stderr so far."""

    def __init__(self, local: LocalModeProcess) -> None:
        super().__init__()
        self._local = local

    def getvalue(self) -> str:
        return self._local.errors


@asynccontextmanager
async def local_system(local: LocalModeProcess) -> AsyncIterator[LocalSystem]:
    """Yields a system for a running `hooks local`. It is empty before and after."""
    async with AsyncExitStack() as stack:
        cloud = await stack.enter_async_context(AsyncClient(base_url=local.endpoints["cloud"], timeout=30))
        kube = await stack.enter_async_context(connect(Path(local.endpoints["kubeconfig"]), "test"))
        system = LocalSystem(cloud, kube, _Errors(local))
        await system.remember_existing()
        try:
            yield system
        finally:
            await system.clean_up()
