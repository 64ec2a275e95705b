"""The API server's time, so that all replicas calculate the same age of an object's annotations (protocol §6)."""

from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from functools import lru_cache

from hooks.common.clock import Clock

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
        server_time = _parse_date(date)
        if server_time is None:
            return
        # The server wrote the header between `sent_at` and now, and cut it to whole seconds.
        min_offset, max_offset = server_time - self._clock.now(), server_time + timedelta(seconds=1) - sent_at
        if not min_offset - TOLERANCE <= self._offset <= max_offset + TOLERANCE:
            self._offset = timedelta(seconds=round(((min_offset + max_offset) / 2).total_seconds()))


@lru_cache(2)
def _parse_date(date: str | None) -> datetime | None:
    try:
        at = parsedate_to_datetime(date) if date else None
    except ValueError:
        return None
    return at.replace(tzinfo=UTC) if at is not None and at.tzinfo is None else at
