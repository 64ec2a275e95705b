"""Creates and deletes objects, and waits for them with watches, because polling lists would load the machine."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from typing import TypeVar

from hooks.aruba.kinds import discover
from hooks.aruba.model.phases import API_VERSION
from hooks.common.http import AsyncClient
from tests.support.checks import is_active_and_ready
from tests.support.manifests import name_of
from tests.support.types import Object

T = TypeVar("T")
PATHS = {kind.names.kind: f"/apis/{API_VERSION}/namespaces/default/{kind.names.plural}" for kind in discover()}
TIMEOUT = 600.0
"""Seconds to wait for the next object that becomes Active or disappears."""


def path_of(item: Object) -> str:
    return f"{PATHS[item['kind']]}/{name_of(item)}"


async def for_each(items: Iterable[T], work: Callable[[T], Awaitable[object]], workers: int = 20) -> None:
    queue = iter(items)

    async def worker() -> None:
        for item in queue:
            await work(item)

    await asyncio.gather(*(worker() for _ in range(workers)))


class Objects:
    """The objects of the Namespace `default`."""

    def __init__(self, kube: AsyncClient) -> None:
        self._kube = kube
        self._active: set[str] = set()
        self._gone: set[str] = set()
        self._progress = asyncio.Event()

    async def create(self, item: Object) -> Object:
        return (await self._kube.post(PATHS[item["kind"]], json=item, timeout=None)).raise_for_status().json()

    async def get(self, item: Object) -> Object:
        return (await self._kube.get(path_of(item), timeout=None)).raise_for_status().json()

    async def delete(self, item: Object) -> None:
        response = await self._kube.delete(path_of(item), timeout=None)
        assert response.status_code in (200, 202, 404), response.text  # its parent may have deleted it already

    async def until_active(self, items: list[Object]) -> None:
        await self._until(self._active, items, "Active")

    async def until_gone(self, items: list[Object]) -> None:
        await self._until(self._gone, items, "gone")

    @asynccontextmanager
    async def watching(self) -> AsyncIterator[None]:
        async with asyncio.TaskGroup() as group:
            watches = []
            for path in PATHS.values():
                listed = (await self._kube.get(path, params={"limit": 1}, timeout=None)).raise_for_status().json()
                watches.append(group.create_task(self._watch(path, listed["metadata"]["resourceVersion"])))
            yield
            for watch in watches:
                watch.cancel()

    async def _until(self, reached: set[str], items: list[Object], state: str) -> None:
        wanted = set(map(path_of, items))
        while not wanted <= reached:
            self._progress.clear()
            try:
                await asyncio.wait_for(self._progress.wait(), TIMEOUT)
            except TimeoutError:
                pending = wanted - reached
                example = (await self._kube.get(min(pending))).text
                raise AssertionError(f"{len(pending)} objects are not {state}, such as {example}") from None

    async def _watch(self, path: str, version: str) -> None:
        while True:
            query = {"watch": "true", "resourceVersion": version}
            async with self._kube.stream("GET", path, params=query, timeout=None) as response:
                async for line in response.raise_for_status().aiter_lines():
                    event = json.loads(line)
                    assert event["type"] != "ERROR", event
                    version = event["object"]["metadata"]["resourceVersion"]
                    self._note(event["type"], event["object"])

    def _note(self, change: str, item: Object) -> None:
        if change == "DELETED" or is_active_and_ready(item):
            (self._gone if change == "DELETED" else self._active).add(path_of(item))
            self._progress.set()
        else:
            self._active.discard(path_of(item))
