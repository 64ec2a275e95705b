"""Tracks the sources whose server has asked to wait. Only the requests to such a source are delayed.

A Component stores the wait in `status.sourceWait`, so all replicas honour it, also after a restart.
"""

from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from math import ceil

from cachetools import LRUCache

from hooks.common.clock import Clock
from hooks.common.times import format_time, parse_time
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.spec import SourceRef
from hooks.component.model.status import SourceWait
from hooks.component.sources import flux, http
from hooks.component.sources.untrusted_http import Throttled

MIN_WAIT, DEFAULT_WAIT, MAX_WAIT = 5.0, 30.0, 3600.0
"""Seconds of a wait. The default is for a response without a valid `Retry-After`."""
CLOCK_SKEW = 60.0
"""Seconds by which the clocks of two replicas may differ."""
CACHE_SIZE = 10_000


class SourceThrottles:
    """Keeps the waits by Namespace and source, so that no Namespace can delay the requests of another one."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._waits: LRUCache[tuple[str, str], SourceWait] = LRUCache(CACHE_SIZE)

    def record(self, namespace: str, ref: SourceRef, response: Throttled) -> Fault:
        """Records the wait that a server has asked for, and returns the fault for the status."""
        now = self._clock.now()
        seconds = min(max(_parse_retry_after(response.retry_after, now), MIN_WAIT), MAX_WAIT)
        until = datetime.fromtimestamp(ceil(now.timestamp() + seconds), UTC)
        wait = SourceWait(source=_source_name(namespace, ref), httpStatus=response.status, until=format_time(until))
        self._waits[namespace, wait.source] = wait
        return _as_fault(namespace, ref, wait)

    def restore(self, namespace: str, stored: SourceWait | None) -> None:
        """Takes over the wait from the status of a Component, unless it has ended."""
        if stored and 0 < self.remaining(stored) <= MAX_WAIT + CLOCK_SKEW:
            self._waits[namespace, stored.source] = stored

    def current(self, namespace: str, ref: SourceRef) -> SourceWait | None:
        wait = self._waits.get((namespace, _source_name(namespace, ref)))
        return wait if wait and self.remaining(wait) > 0 else None

    def check(self, namespace: str, ref: SourceRef) -> Fault | None:
        """Says why no request may be sent to this source now."""
        wait = self.current(namespace, ref)
        return _as_fault(namespace, ref, wait) if wait else None

    def remaining(self, wait: SourceWait) -> float:
        """Returns the seconds until the wait ends."""
        now = self._clock.now()
        return ((parse_time(wait.until) or now) - now).total_seconds()


def _source_name(namespace: str, ref: SourceRef) -> str:
    """Identifies a source. The whole URL counts, because it can contain credentials."""
    return ref.httpRepository.url if ref.httpRepository else str(flux.source_of(namespace, ref))


def _as_fault(namespace: str, ref: SourceRef, wait: SourceWait) -> Fault:
    source = flux.source_of(namespace, ref) or f"{http.FIELD}.url"
    text = (
        f"the server of {source} answered {wait.httpStatus} and asked the operator to wait: the next attempt is at "
        f"{wait.until}"
    )
    return Fault(FaultCause.SOURCE_UNREACHABLE, text)


def _parse_retry_after(retry_after: str, now: datetime) -> float:
    """Reads the header `Retry-After`, which is a number of seconds or a date."""
    if retry_after.isascii() and retry_after.isdecimal():
        return float(retry_after)
    try:
        date = parsedate_to_datetime(retry_after)
        return ((date if date.tzinfo else date.replace(tzinfo=UTC)) - now).total_seconds()
    except (ValueError, OverflowError):
        return DEFAULT_WAIT
