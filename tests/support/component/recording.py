"""Records all versions of the Components."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from hooks.common.http import AsyncClient
from hooks.component.model.names import API_VERSION
from tests.support.types import Object

COMPONENTS_PATH = f"/apis/{API_VERSION}/namespaces/default/components"


@asynccontextmanager
async def recording_components(client: AsyncClient) -> AsyncIterator[list[Object]]:
    """Yields a list that grows with each change of a Component."""
    seen: list[Object] = []
    started = asyncio.Event()

    async def watch() -> None:
        async with client.stream("GET", COMPONENTS_PATH, params={"watch": "true"}) as events:
            started.set()
            async for line in events.aiter_lines():
                seen.append(json.loads(line)["object"])

    task = asyncio.create_task(watch())
    try:
        await started.wait()
        yield seen
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)
