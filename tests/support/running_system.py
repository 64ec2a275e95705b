"""Like `running_system` of system.py, but the test fails if the webhooks are called in an endless loop.

In virtual time a loop of status writes takes no time, so the test would hang instead of failing.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from hooks.common.http import ConnectError, Request, Response
from tests.support import system as whole
from tests.support.system import HOOKS, System

MOST = 150
"""The highest number of webhook calls at one moment for up to ten objects. They need less than half of it."""


class _LoopGuard:
    """Rejects webhook calls when too many arrive at one moment."""

    def __init__(self, system: System) -> None:
        self.struck = ""
        self._system, self._pass_on = system, system.net.handle_async_request
        self._moment, self._count = -1.0, 0

    async def __call__(self, request: Request) -> Response:
        if request.url.host == HOOKS:
            self._count = self._count + 1 if self._moment == self._system.clock.monotonic() else 1
            self._moment = self._system.clock.monotonic()
            if self.struck or (self._count > MOST and self._count > MOST * len(await self._system.objects()) / 10):
                self.struck = self.struck or f"{request.url} at {self._system.clock.now()}"
                raise ConnectError("too many hook calls at one moment", request=request)
        return await self._pass_on(request)


@asynccontextmanager
async def running_system(**options: Any) -> AsyncIterator[System]:
    """Starts a complete system. The test fails if its webhooks are called in an endless loop."""
    async with whole.running_system(**options) as system:
        guard = _LoopGuard(system)
        system.net.handle_async_request = guard  # type: ignore[method-assign]
        try:
            yield system
        finally:
            assert not guard.struck, f"a loop of passes without a rest: {guard.struck}\n{await system.describe()}"
