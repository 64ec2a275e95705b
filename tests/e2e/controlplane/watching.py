"""Follows the objects of one collection of a real API server."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator

from hooks.common.http import AsyncClient
from tests.support.types import Object


async def changes(
    kube: AsyncClient, path: str, started: asyncio.Event | None = None, **params: str
) -> AsyncIterator[tuple[str, Object]]:
    """Yields each existing object as ADDED, and then every change: ADDED, MODIFIED or DELETED. It never ends.

    `started` is set as soon as no later change can be missed.
    """
    listed = (await kube.get(path, params=params)).raise_for_status().json()
    if started:
        started.set()
    for item in listed["items"]:
        yield "ADDED", item
    params |= {"watch": "true", "allowWatchBookmarks": "true", "resourceVersion": listed["metadata"]["resourceVersion"]}
    while True:
        async with kube.stream("GET", path, params=params, timeout=None) as response:
            if response.status_code == 429:  # the cache of a new kind is not ready yet
                await asyncio.sleep(0.2)
                continue
            assert response.status_code == 200, await response.aread()
            async for line in response.aiter_lines():
                event = json.loads(line)
                assert event["type"] != "ERROR", event
                params["resourceVersion"] = event["object"]["metadata"]["resourceVersion"]
                if event["type"] != "BOOKMARK":
                    yield event["type"], event["object"]
