"""Tracks the sources whose server has asked to wait. Only the requests to such a source are delayed.

A Component stores the wait in `status.sourceWait`, so all replicas honour it, also after a restart.
"""

from datetime import UTC, datetime
from math import ceil

from cachetools import LRUCache

from hooks.common.clock import Clock
from hooks.common.http.retry_after import parse_retry_after
from hooks.common.times import format_time, parse_time
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.status import SourceWait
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

    def record(self, namespace: str, source: str, response: Throttled) -> SourceWait:
        """Records the wait that a server has asked for. `source` is the `throttle_key` of the source."""
        now = self._clock.now()
        requested = parse_retry_after(response.retry_after, now)
        seconds = DEFAULT_WAIT if requested is None else min(max(requested, MIN_WAIT), MAX_WAIT)
        until = datetime.fromtimestamp(ceil(now.timestamp() + seconds), UTC)
        wait = SourceWait(source=source, httpStatus=response.status, until=format_time(until))
        self._waits[namespace, wait.source] = wait
        return wait

    def restore(self, namespace: str, stored: SourceWait | None) -> None:
        """Takes over the wait from the status of a Component, unless it has ended."""
        if stored and 0 < self.remaining(stored) <= MAX_WAIT + CLOCK_SKEW:
            self._waits[namespace, stored.source] = stored

    def current(self, namespace: str, source: str) -> SourceWait | None:
        wait = self._waits.get((namespace, source))
        return wait if wait and self.remaining(wait) > 0 else None

    def remaining(self, wait: SourceWait) -> float:
        """Returns the seconds until the wait ends."""
        now = self._clock.now()
        return ((parse_time(wait.until) or now) - now).total_seconds()


def throttle_fault(source: str, wait: SourceWait) -> Fault:
    """Says why no request may be sent to this source now."""
    text = (
        f"the server of {source} answered {wait.httpStatus} and asked the operator to wait: the next attempt is at "
        f"{wait.until}"
    )
    return Fault(FaultCause.SOURCE_UNREACHABLE, text)
