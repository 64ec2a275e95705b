"""Redacts the messages of a pass before they reach the status, Events, notifications or the log."""

import asyncio
import traceback
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from cachetools import LRUCache

from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import DELETED, Result
from hooks.component.fair_share import FairShareLimiter
from hooks.component.model.status import State

MAX_INLINE_CHARS = 32 * 2**10
"""With more characters of secrets, redaction runs in a thread. A megabyte can take seconds."""
CACHE_CHARS = 2**22
"""The size of the cache for redacted messages. A failing pass repeats the same message."""


class PassFailed(Exception):
    """A bug. The text is its traceback without secrets."""


class MessageRedactor:
    def __init__(self) -> None:
        self._thread_limiter = FairShareLimiter(1)
        self._cache: LRUCache[bytes, str] = LRUCache(CACHE_CHARS, lambda text: 200 + len(text))

    async def redact(self, component: Component, text: str) -> str:
        """Returns the text without the secrets that the pass has encountered."""
        redactor, status = component.redactor, component.status
        redactor.allow((component.namespace, component.name, status.cluster or ""))
        records = (*status.inventory, *component.hooks)
        redactor.allow(name for item in records for name in (item.api_version, item.kind, item.namespace, item.name))
        if redactor.size <= MAX_INLINE_CHARS:
            return redactor.redact_message(text)
        key = redactor.cache_key(text)
        if key not in self._cache:
            async with self._thread_limiter.acquire(component.namespace):
                self._cache[key] = await asyncio.to_thread(redactor.redact_message, text)
        return self._cache[key]

    async def redact_result(self, component: Component, result: Result) -> Result:
        if isinstance(result, KubeFailure):
            return result._replace(text=await self.redact(component, result.text))
        if result.state is State.READY or result is DELETED:  # these quote nothing, and an idle pass must be cheap
            return result
        return result._replace(message=await self.redact(component, result.message))

    @asynccontextmanager
    async def redact_exceptions(self, component: Component) -> AsyncIterator[None]:
        """Redacts the traceback of an unexpected exception, which is logged."""
        try:
            yield
        except Exception:  # noqa: BLE001 - any exception can quote a value
            raise PassFailed(await self.redact(component, traceback.format_exc())) from None
