"""Admits passes to the rate limit of a credential, or queues or requeues them.

Only a few passes may wait in the queue, because each blocks a worker of Metacontroller. A pass remains admitted until
it ends, because stopping it would waste its earlier requests.

Many Namespaces can share one API key, and so one rate limit. If passes were served in the order of their arrival,
failing objects would take nearly all of the rate. A long fair queue would not help, because the waiting passes would
block all workers. So most passes get their turn at once or are requeued, and failing objects have a limited share.

The turns are divided equally among Namespaces (`fair_share`). Whoever can create Namespaces can therefore get more
turns.
"""

import asyncio
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from cachetools import TTLCache

from hooks.aruba.cloud.errors import busy_failure
from hooks.aruba.cloud.fair_share import Flow, RateShare, RequeueSpreader
from hooks.aruba.cloud.paths import collection_label, project_of
from hooks.aruba.cloud.rate_limit import RateLimiter
from hooks.aruba.model.asker import Activity, Requester
from hooks.aruba.model.failure import Failure
from hooks.common.clock import Clock, Random

WORKING_FRACTION = 0.5
"""The fraction of the rate that working objects share equally. They also get whatever nobody else uses."""
FAILING_FRACTION = 0.4
"""The maximum fraction of the rate for failing objects."""
FAILING_STREAK = 5
"""After this many failed writes in a row, all objects of the Namespace in that collection count as failing."""
SLOW_FAILURE = 1.0
"""If the writes of a streak take this many seconds to fail, they are sent one at a time."""
MAX_QUEUE_WAIT = 2.0
"""Maximum seconds in the queue. Waiting is cheaper than a requeue, which takes a second and another pass."""
MAX_QUEUED_PER_KIND = 16
"""Also capped at a third of this replica's rate, so that all replicas together leave some of 20 workers free."""
MAX_QUEUED_PER_COLLECTION = 2
QUEUED = busy_failure("the pass may wait for its turn")
_MAX_STREAKS, _STREAK_TTL = 1024, 60.0


@dataclass
class PassTicket:
    """The scheduling state of one pass. `share` is the share that admitted it; None if it uses spare capacity."""

    requester: Requester
    admitted: bool = False
    share: RateShare | None = None
    requests: int = 0

    @property
    def flow(self) -> Flow:
        return Flow(self.requester.namespace, project_of(self.requester.path or "/"))

    @property
    def collection(self) -> tuple[str, str]:
        return self.requester.namespace, self.requester.path


@dataclass
class _FailureStreak:
    """Writes that failed in a row."""

    length: int = 0
    gap: float = 0.0
    next_write: float = 0.0


class PassScheduler:
    """Schedules the passes of one credential. `current_pass` returns None for commands such as `import`."""

    def __init__(
        self, clock: Clock, rng: Random, per_second: float, current_pass: Callable[[], PassTicket | None]
    ) -> None:
        self.limiter = RateLimiter(clock, per_second)
        self.current_pass = current_pass
        self._clock = clock
        self._working = RateShare(clock, per_second * WORKING_FRACTION)
        self._failing = RateShare(clock, per_second * FAILING_FRACTION)
        self._working_requeues = RequeueSpreader(clock, rng, per_second)
        self._failing_requeues = RequeueSpreader(clock, rng, per_second * FAILING_FRACTION / 2)
        self._streaks: TTLCache[tuple[str, str], _FailureStreak] = TTLCache(_MAX_STREAKS, _STREAK_TTL, clock.monotonic)
        self._had_failures: TTLCache[str, None] = TTLCache(_MAX_STREAKS, _STREAK_TTL, clock.monotonic)
        self._per_second = per_second
        self._queue = asyncio.Lock()
        self._queued: Counter[object] = Counter()

    async def wait_in_queue(self) -> None:
        """Admits a `QUEUED` pass as soon as the rate limit has a spare slot, or after `MAX_QUEUE_WAIT`."""
        ticket, until = self.current_pass(), self._clock.monotonic() + MAX_QUEUE_WAIT
        assert ticket is not None, "only a pass gets a place in the line"
        groups = Counter(self._queue_limits(ticket).keys())
        self._queued += groups
        try:
            async with self._queue:
                while True:
                    await self._clock.sleep(1 / self._per_second)
                    if self.limiter.has_spare_slot() or self._clock.monotonic() >= until:
                        break
        finally:
            self._queued -= groups
        ticket.admitted = True

    def _queue_limits(self, ticket: PassTicket) -> dict[object, float]:
        """Returns the maximum number of queued passes for each group that this pass belongs to."""
        per_kind = min(self._per_second / 3, MAX_QUEUED_PER_KIND)
        kind = collection_label(ticket.requester.path or "/")
        return {ticket.collection: MAX_QUEUED_PER_COLLECTION, kind: per_kind, None: self._per_second * MAX_QUEUE_WAIT}

    def admit_read(self) -> Failure | None:
        """Admits the pass, or returns a failure. Objects at rest are exempt, because one read serves many of them."""
        ticket = self.current_pass()
        return None if ticket is None or ticket.requester.activity is Activity.AT_REST else self._admit(ticket)

    def admit_write(self) -> Failure | None:
        """Admits the pass, or returns a failure with a requeue time."""
        ticket, now = self.current_pass(), self._clock.monotonic()
        if ticket is None:
            return None
        streak = self._failure_streak(ticket)
        if streak is not None and now < streak.next_write:
            text = "the last writes to this collection failed slowly, so the operator sends one at a time"
            return busy_failure(text, self._failing_requeues.schedule(ticket.flow, streak.gap))
        failure = self._admit(ticket)
        if streak is not None and failure is None:
            streak.next_write = now + streak.gap
        return failure

    def take_slot(self, max_wait: float) -> float | None:
        """Takes a slot of the rate limit for one request, and counts it against the share of the pass."""
        ticket = self.current_pass()
        if ticket is None or not ticket.admitted:
            return self.limiter.take_slot(max_wait)
        ticket.requests += 1
        if ticket.share is not None and ticket.requests > 1:  # the first was counted at the admission
            ticket.share.record_request(ticket.flow)
        return self.limiter.take_slot(max_wait, admitted=True)

    def record_write(self, failed: bool, seconds: float) -> None:
        """Remembers how a write ended, so that not every new object has to fail before it counts as failing."""
        ticket = self.current_pass()
        if ticket is None:
            return
        streak = self._streaks.pop(ticket.collection, _FailureStreak())
        if failed:
            self._had_failures[ticket.requester.namespace] = None
            gap = seconds if seconds >= SLOW_FAILURE else 0.0
            self._streaks[ticket.collection] = _FailureStreak(streak.length + 1, gap, streak.next_write)

    def _failure_streak(self, ticket: PassTicket) -> _FailureStreak | None:
        streak = self._streaks.get(ticket.collection)
        return streak if streak is not None and streak.length >= FAILING_STREAK else None

    def _admit(self, ticket: PassTicket) -> Failure | None:
        if ticket.admitted:
            return None
        flow = ticket.flow
        if ticket.requester.activity is Activity.FAILING or self._failure_streak(ticket) is not None:
            if self._failing.is_exhausted() or not self._failing.has_room(flow):
                text = "failing objects have used their share of the rate limit for this API key"
                return busy_failure(text, self._failing_requeues.schedule(flow))
            ticket.share = self._failing
        elif self._working.has_room(flow):
            ticket.share = self._working
        elif self._queued or not self.limiter.has_spare_slot():
            healthy = flow.namespace not in self._had_failures
            if healthy and all(self._queued[group] + 1 <= limit for group, limit in self._queue_limits(ticket).items()):
                return QUEUED
            text = "this Namespace or project has used its share of the rate limit for this API key"
            return busy_failure(text, self._working_requeues.schedule(flow))
        ticket.admitted = True
        if ticket.share is not None:
            ticket.share.record_request(flow)
        return None
