"""Records changes of objects through watches of the Kubernetes API, on every backend.

tests/support/history.py does more, but only in the simulated system.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import NamedTuple

from tests.support.system import API, System
from tests.support.types import Object


class Event(NamedTuple):
    """The type (ADDED, MODIFIED or DELETED) and the object at that time."""

    verb: str
    item: Object

    @property
    def key(self) -> str:
        meta = self.item["metadata"]
        return f"{self.item['kind']} {meta['namespace']}/{meta['name']}"

    @property
    def phase(self) -> str:
        return str((self.item.get("status") or {}).get("phase") or "")


@asynccontextmanager
async def watching(system: System) -> AsyncIterator[list[Event]]:
    """Records every change of the operator's objects until the block ends and all deletions have been seen."""
    seen: list[Event] = []
    starts = {plural: await _version(system, plural) for plural in system.plurals.values()}
    tasks = [asyncio.ensure_future(_follow(system, plural, start, seen)) for plural, start in starts.items()]

    async def caught_up() -> bool:
        """Whether the deletion of each missing object was seen. Raises the exception of a watch that has ended."""
        for task in tasks:
            if task.done():
                task.result()
        existing_keys = {
            f"{i['kind']} {i['metadata']['namespace']}/{i['metadata']['name']}" for i in await system.objects()
        }
        return {event.key for event in seen} - {e.key for e in seen if e.verb == "DELETED"} <= existing_keys

    try:
        yield seen
        await system.until(caught_up, within=20)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


async def _version(system: System, plural: str) -> str:
    return str((await system.kube.get(f"{API}/{plural}")).json()["metadata"]["resourceVersion"])


async def _follow(system: System, plural: str, start: str, seen: list[Event]) -> None:
    query = {"watch": "1", "resourceVersion": start}
    async with system.kube.stream("GET", f"{API}/{plural}", params=query, timeout=None) as response:
        async for line in response.aiter_lines():
            event = json.loads(line)
            assert event["type"] in ("ADDED", "MODIFIED", "DELETED"), event
            seen.append(Event(event["type"], event["object"]))
    raise AssertionError(f"the watch of {plural} was ended")
