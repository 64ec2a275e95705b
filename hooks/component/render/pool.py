"""Renders the objects of Components, and remembers them."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping
from typing import Protocol

from cachetools import LRUCache

from hooks.component.render.files import Content, manifests
from hooks.component.render.process import Rendered, RenderFault, WorkerProcess
from hooks.meta.objects import Raw

CACHE_BYTES = 64 * 2**20
"""Memory for results that are kept."""

_MEMORY_PER_BYTE = 8
"""Python objects take about eight times the memory of their JSON text."""


class Worker(Protocol):
    async def ask(self, request: bytes) -> Rendered | RenderFault:
        """Returns the reply of the worker. Calls do not overlap."""

    async def aclose(self) -> None: ...


class Renderer:
    """Renders for all Components, one at a time. The same files are rendered once, as long as the cache has room."""

    def __init__(self, worker: Worker | None = None, cache_bytes: int = CACHE_BYTES) -> None:
        self._worker = worker or WorkerProcess()
        self._turn = asyncio.Lock()
        self._results: LRUCache[tuple[str, str], Rendered | RenderFault] = LRUCache(cache_bytes, _memory)

    async def render(self, digest: str, files: Mapping[str, Content], path: str) -> list[Raw] | RenderFault:
        """Returns the objects below the path. `digest` identifies the files.

        Several callers get the same objects: do not modify them.
        """
        key = (digest, path)
        result = self._results.get(key)
        if result is None:
            async with self._turn:
                # Another caller may have rendered the same files meanwhile.
                result = self._results.get(key) or await self._render(files, path)
                if _memory(result) <= self._results.maxsize and not _may_change(result):
                    self._results[key] = result
        return result if isinstance(result, RenderFault) else result.objects

    async def _render(self, files: Mapping[str, Content], path: str) -> Rendered | RenderFault:
        selected = manifests(files, path)
        if isinstance(selected, str):
            return RenderFault(selected, permanent=True)
        return await self._worker.ask(json.dumps({"manifests": _texts(selected)}).encode())

    async def aclose(self) -> None:
        """Ends the worker, after the request that it is working on."""
        async with self._turn:
            await self._worker.aclose()


def _texts(files: Mapping[str, Content]) -> dict[str, str]:
    """Returns the files as texts for JSON. The worker reports bytes that are no UTF-8."""
    return {
        name: content if isinstance(content, str) else content.decode(errors="surrogateescape")
        for name, content in files.items()
    }


def _may_change(result: Rendered | RenderFault) -> bool:
    return isinstance(result, RenderFault) and not result.permanent


def _memory(result: Rendered | RenderFault) -> int:
    return len(result.text) if isinstance(result, RenderFault) else _MEMORY_PER_BYTE * result.size
