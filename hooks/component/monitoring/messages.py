"""What status, Events, notifications and log may show of a text from a pass."""

from __future__ import annotations

import asyncio
import traceback
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import GONE, Result
from hooks.component.model.status import State
from hooks.meta.outcomes import KubeFailure

LARGE = 32 * 2**10
"""Characters of secrets from which the filter runs in a thread, so that other passes go on."""


class PassFailed(Exception):
    """A bug. The text is its traceback without secrets."""


async def shown(component: Component, text: str) -> str:
    """Returns the text without the secrets that the pass has met."""
    hider, status = component.hider, component.status
    hider.allow((component.namespace, component.name, status.cluster or ""))
    hider.allow(name for item in status.inventory for name in (item.api_version, item.kind, item.namespace, item.name))
    return await asyncio.to_thread(hider.message, text) if hider.size > LARGE else hider.message(text)


async def without_secrets(component: Component, result: Result) -> Result:
    if isinstance(result, KubeFailure):
        return result._replace(text=await shown(component, result.text))
    if result.state is State.READY or result is GONE:  # these quote nobody, and a pass at rest should cost little
        return result
    return result._replace(message=await shown(component, result.message))


@asynccontextmanager
async def hiding_in_bugs(component: Component) -> AsyncIterator[None]:
    """Filters an unexpected exception, which the log shows."""
    try:
        yield
    except Exception:  # noqa: BLE001 - any exception can quote a value
        raise PassFailed(await shown(component, traceback.format_exc())) from None
