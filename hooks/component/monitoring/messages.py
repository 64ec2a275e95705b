"""What status, Events, notifications and log may show of a text from a pass."""

from __future__ import annotations

import asyncio
import traceback
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from cachetools import LRUCache

from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import GONE, Result
from hooks.component.model.status import State
from hooks.component.turns import Turns
from hooks.meta.outcomes import KubeFailure

LARGE = 32 * 2**10
"""Characters of secrets from which the filter runs in a thread. A megabyte can take seconds."""
KEPT = 2**22
"""Characters of its results that are kept, because a pass that fails is repeated."""


class PassFailed(Exception):
    """A bug. The text is its traceback without secrets."""


class Messages:
    def __init__(self) -> None:
        self._thread = Turns(1)
        self._kept: LRUCache[bytes, str] = LRUCache(KEPT, lambda text: 200 + len(text))

    async def shown(self, component: Component, text: str) -> str:
        """Returns the text without the secrets that the pass has met."""
        hider, status = component.hider, component.status
        hider.allow((component.namespace, component.name, status.cluster or ""))
        records = (*status.inventory, *component.hooks)
        hider.allow(name for one in records for name in (one.api_version, one.kind, one.namespace, one.name))
        if hider.size <= LARGE:
            return hider.message(text)
        key = hider.digest(text)
        if key not in self._kept:
            async with self._thread.take(component.namespace):
                self._kept[key] = await asyncio.to_thread(hider.message, text)
        return self._kept[key]

    async def without_secrets(self, component: Component, result: Result) -> Result:
        if isinstance(result, KubeFailure):
            return result._replace(text=await self.shown(component, result.text))
        if result.state is State.READY or result is GONE:  # these quote nobody, and a pass at rest should cost little
            return result
        return result._replace(message=await self.shown(component, result.message))

    @asynccontextmanager
    async def hiding_in_bugs(self, component: Component) -> AsyncIterator[None]:
        """Filters an unexpected exception, which the log shows."""
        try:
            yield
        except Exception:  # noqa: BLE001 - any exception can quote a value
            raise PassFailed(await self.shown(component, traceback.format_exc())) from None
