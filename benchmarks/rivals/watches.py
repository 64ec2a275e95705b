"""Follows collections with watches, so that waiting for a state costs no requests and no time."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from typing import Any

from hooks.common.http import AsyncClient
from tests.e2e.controlplane.watching import changes
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT

Wanted = Callable[[Object | None], bool]
"""Gets None for an object that does not exist."""


class WatchedCollection:
    """The objects of one collection, by name."""

    def __init__(self) -> None:
        self.objects: dict[str, Object] = {}
        self._changed = asyncio.Event()

    async def follow(self, kube: AsyncClient, path: str) -> None:
        async for change, item in changes(kube, path):
            self.objects[item["metadata"]["name"]] = item
            if change == "DELETED":
                del self.objects[item["metadata"]["name"]]
            self._changed.set()

    async def until(self, names: list[str], wanted: Wanted) -> None:
        """Waits until each of the objects has been as wanted. Fails if nothing happens for a long time."""
        for name in names:
            while not wanted(self.objects.get(name)):
                self._changed.clear()
                with suppress(TimeoutError):
                    await asyncio.wait_for(self._changed.wait(), REAL_TIMEOUT)
                assert self._changed.is_set(), (
                    f"{name} is stuck: {str(self.objects.get(name, {}).get('status'))[:2000]}"
                )


@asynccontextmanager
async def watching(kube: AsyncClient, path: str) -> AsyncIterator[WatchedCollection]:
    watched = WatchedCollection()
    async with background_tasks(watched.follow(kube, path)):
        yield watched


@asynccontextmanager
async def background_tasks(*jobs: Coroutine[Any, Any, None]) -> AsyncIterator[None]:
    """Runs the jobs during the block. If one fails, the block ends."""
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(job) for job in jobs]
        yield
        for task in tasks:
            task.cancel()
