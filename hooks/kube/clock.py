"""The API server's time, so that all replicas calculate the same age of an object's annotations (protocol §6)."""

from datetime import datetime, timedelta

from hooks.common.clock import Clock
from hooks.common.http.retry_after import parse_http_date

TOLERANCE = timedelta(seconds=1)
"""Smaller differences come from network and scheduling, and do not change the correction."""


class ServerClock:
    """A clock that is corrected in whole seconds by the `Date` header of responses."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._offset = timedelta()

    def now(self) -> datetime:
        return self._clock.now() + self._offset

    def monotonic(self) -> float:
        return self._clock.monotonic()

    async def sleep(self, seconds: float) -> None:
        await self._clock.sleep(seconds)

    def adjust(self, date: str | None, sent_at: datetime) -> None:
        """Updates the correction from a response's `Date`; `sent_at` is the local time when the request was sent."""
        server_time = parse_http_date(date or "", assume_utc=True)
        if server_time is None:
            return
        # The server wrote the header between `sent_at` and now, and cut it to whole seconds.
        min_offset, max_offset = server_time - self._clock.now(), server_time + timedelta(seconds=1) - sent_at
        if not min_offset - TOLERANCE <= self._offset <= max_offset + TOLERANCE:
            self._offset = timedelta(seconds=round(((min_offset + max_offset) / 2).total_seconds()))
