"""Redacts the messages of a pass before they reach the status, Events, notifications or the log.

The secrets are learned only at the end of the pass. Quoted and cut values are recognized too, because Helm and the API
server change a text before the operator sees it.

All messages pass this one filter, so no other code has to hide secrets. Until then, a pass works with the unfiltered
text.
"""

import asyncio
import traceback
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from cachetools import LRUCache

from hooks.common.advice import Message
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.report.outcome import DELETED, Result
from hooks.component.fair_share import FairShareLimiter
from hooks.component.model.component import Component
from hooks.component.model.status import State, Waits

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
        redactor.allow(f" {item.key} " for item in records)
        redactor.allow([f" Component {component.namespace}/{component.name} "])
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
        message = await self._redact_message(component, result.message)
        waits = result.waits and await self._redact_waits(component, result.waits)
        return result._replace(message=message, waits=waits)

    async def _redact_message(self, component: Component, message: Message) -> Message:
        """Redacts the cause, and omits the objects with a secret name, together with their advice.

        Advice quotes nothing else from a manifest. Its own words are kept, or a secret such as `json` would break it.
        """
        recorded = {item.key for item in (*component.status.inventory, *component.hooks)}
        names = {part for name in message.objects if name not in recorded for part in (name.namespace, name.name)}
        secret = {name for name in sorted(names) if await self.redact(component, name) != name}
        return Message(
            await self.redact(component, message.cause),
            tuple(advice for advice in message.advice if not any(name in str(advice) for name in secret)),
            tuple(name for name in message.objects if secret.isdisjoint((name.namespace, name.name))),
        )

    async def _redact_waits(self, component: Component, waits: Waits) -> Waits:
        """The objects themselves are in the inventory."""
        texts = [await self.redact(component, item.message) for item in waits.objects]
        objects = (item.model_copy(update={"message": text}) for item, text in zip(waits.objects, texts, strict=True))
        return Waits(objects=tuple(objects), summary=waits.summary and await self.redact(component, waits.summary))

    @asynccontextmanager
    async def redact_exceptions(self, component: Component) -> AsyncIterator[None]:
        """Redacts the traceback of an unexpected exception, which is logged."""
        try:
            yield
        except Exception:  # noqa: BLE001 - any exception can quote a value
            raise PassFailed(await self.redact(component, traceback.format_exc())) from None
