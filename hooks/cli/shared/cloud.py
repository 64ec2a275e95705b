"""The cloud client for commands: it retries reads. Only `probe` writes."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from copy import copy
from types import TracebackType
from typing import Self, TypeVar

from hooks.aruba.cloud.client import Cloud, Limits
from hooks.aruba.cloud.shapes import Shapes
from hooks.aruba.kinds import discover
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call, Listing, Reading
from hooks.aruba.operator import origin
from hooks.aruba.settings import Settings
from hooks.aruba.sources import sources
from hooks.clock import Clock, unpredictable
from hooks.http import AsyncClient
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw

READ_WITHIN = 60.0
"""Seconds for one collection."""
ATTEMPTS = 4
LONGEST_PAUSE = 60.0
"""Seconds. If the cloud asks for a longer pause, the read fails instead."""
TEMPORARY = frozenset({Cause.THROTTLED, Cause.TRANSIENT, Cause.TECHNICAL, Cause.BUSY})
"""Failures that are worth a retry."""

T = TypeVar("T")


class RetryingCloud:
    """Reads the cloud with the settings of `serve`, retries temporary failures, and reports each one with `log`."""

    def __init__(
        self, settings: Settings, http: AsyncClient, clock: Clock, tenant: str, log: Callable[[str], None]
    ) -> None:
        limits = Limits(rate=settings.rate_limit / settings.replicas)
        credentials = sources(lambda: settings, clock)
        shapes = Shapes(kind.collection for kind in discover())
        self._cloud = Cloud(lambda: origin(settings), credentials, http, clock, unpredictable(), limits, shapes=shapes)
        self._clock = clock
        self._tenant = tenant
        self._log = log

    def of(self, tenant: str) -> Self:
        """Returns the same client with the credentials of another tenant."""
        other = copy(self)
        other._tenant = tenant  # noqa: SLF001 - an instance of this class
        return other

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, fault: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self._cloud.drain(1.0)

    async def listing(self, path: str) -> Listing | Failure:
        """Reads a collection, and checks that it is complete as far as the cloud allows it."""
        return await self._retried(
            lambda: self._cloud.list_resources(self._tenant, path, self._clock.now(), self._deadline(), proof=True)
        )

    async def item(self, path: str, resource_id: str) -> Reading | Failure:
        """Reads a resource by its own URL."""
        return await self._retried(
            lambda: self._cloud.get_resource(
                self._tenant, path, resource_id, self._clock.now(), self._deadline(), proof=True
            )
        )

    async def download(self, path: str) -> Raw | Failure:
        return await self._retried(lambda: self._cloud.download(self._tenant, path, self._deadline()))

    async def write(self, call: Call) -> Live | Failure:
        """Sends a write once, because it may have had an effect even if it failed."""
        return await self._cloud.write(self._tenant, call, self._deadline())

    def _deadline(self) -> Deadline:
        return Deadline(self._clock.monotonic() + READ_WITHIN)

    async def _retried(self, read: Callable[[], Awaitable[T | Failure]]) -> T | Failure:
        answer = await read()
        for attempt in range(1, ATTEMPTS):
            if not isinstance(answer, Failure) or answer.cause not in TEMPORARY:
                break
            pause = float(attempt) if answer.retry_after is None else answer.retry_after
            if pause > LONGEST_PAUSE:
                break
            self._log(f"{answer.text}; next attempt in {pause:.0f} s")
            await self._clock.sleep(pause)
            answer = await read()
        return answer
