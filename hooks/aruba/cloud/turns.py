"""Decides whether a pass may use the rate limit of a credential now (docs/design.md#fair-shares).

Only a few passes wait for their turn: each blocks a worker of Metacontroller, and with it the objects behind it. A pass
that has its turn keeps it, because giving up would waste its earlier requests.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from cachetools import TTLCache

from hooks.aruba.cloud.errors import busy
from hooks.aruba.cloud.paths import label, project
from hooks.aruba.cloud.rate import Rate
from hooks.aruba.cloud.share import Lane, Requeues, Share
from hooks.aruba.model.asker import Asker, Standing
from hooks.aruba.model.failure import Failure
from hooks.clock import Clock, Random

PROMISED = 0.5
"""The part of the rate that working objects get in equal parts. They also get whatever nobody else uses."""
FOR_FAILING = 0.4
"""The part of the rate that failing objects get at most."""
STREAK = 5
"""After this many failed writes in a row, all objects of the Namespace in that collection count as failing."""
SLOW = 1.0
"""If such writes take this many seconds to fail, only one starts in the time that the last one took."""
LONGEST_WAIT = 2.0
"""Seconds of the rate that waiting passes may fill. A requeue takes at least a second, and costs another pass."""
WAITING_PER_KIND = 16
"""At most a third of this replica's rate, so that all replicas together leave some of 20 workers free."""
WAITING_PER_COLLECTION = 2
IN_LINE = busy("the pass may wait for its turn")
_STREAKS, _STREAK_KEPT = 1024, 60.0


@dataclass
class Pass:
    """One pass, and the share on which it got its turn; None if it uses what nobody else needs."""

    asker: Asker
    has_turn: bool = False
    share: Share | None = None
    requests: int = 0

    @property
    def lane(self) -> Lane:
        return Lane(self.asker.namespace, project(self.asker.path or "/"))

    @property
    def collection(self) -> tuple[str, str]:
        return self.asker.namespace, self.asker.path


@dataclass
class _Streak:
    """Writes that failed in a row."""

    length: int = 0
    gap: float = 0.0
    next_write: float = 0.0


class Turns:
    """The turns of one credential. `current` returns the pass that asks; commands such as `import` have none."""

    def __init__(self, clock: Clock, chance: Random, per_second: float, current: Callable[[], Pass | None]) -> None:
        self.rate = Rate(clock, per_second)
        self.current = current
        self._clock = clock
        self._working = Share(clock, per_second * PROMISED)
        self._failing = Share(clock, per_second * FOR_FAILING)
        self._working_later = Requeues(clock, chance, per_second)
        self._failing_later = Requeues(clock, chance, per_second * FOR_FAILING / 2)
        self._streaks: TTLCache[tuple[str, str], _Streak] = TTLCache(_STREAKS, _STREAK_KEPT, clock.monotonic)
        self._had_failures: TTLCache[str, None] = TTLCache(_STREAKS, _STREAK_KEPT, clock.monotonic)
        self._per_second = per_second
        self._line = asyncio.Lock()
        self._waiting: Counter[object] = Counter()

    async def wait(self) -> None:
        """After `IN_LINE`: gives the pass a turn that nobody else needs, or any turn after `LONGEST_WAIT`."""
        one, until = self.current(), self._clock.monotonic() + LONGEST_WAIT
        assert one is not None, "only a pass gets a place in the line"
        places = Counter(self._places(one).keys())
        self._waiting += places
        try:
            async with self._line:
                while True:
                    await self._clock.sleep(1 / self._per_second)
                    if self.rate.has_spare() or self._clock.monotonic() >= until:
                        break
        finally:
            self._waiting -= places
        one.has_turn = True

    def _places(self, one: Pass) -> dict[object, float]:
        """Returns how many passes may wait in each group that this one belongs to."""
        per_kind = min(self._per_second / 3, WAITING_PER_KIND)
        return {
            one.collection: WAITING_PER_COLLECTION,
            label(one.asker.path or "/"): per_kind,
            None: self._per_second * LONGEST_WAIT,
        }

    def to_read(self) -> Failure | None:
        """Gives the pass its turn, or says when to return. Objects at rest need none: one read serves many of them."""
        one = self.current()
        return None if one is None or one.asker.standing is Standing.AT_REST else self._admit(one)

    def to_write(self) -> Failure | None:
        """Gives the pass its turn, or says when to return."""
        one, now = self.current(), self._clock.monotonic()
        if one is None:
            return None
        streak = self._streak(one)
        if streak is not None and now < streak.next_write:
            text = "the last writes to this collection failed slowly, so the operator sends one at a time"
            return busy(text, self._failing_later.book(one.lane, streak.gap))
        failure = self._admit(one)
        if streak is not None and failure is None:
            streak.next_write = now + streak.gap
        return failure

    def take_slot(self, longest: float) -> float | None:
        """Takes a slot of the rate limit for one request, as `Rate.take` does, and counts it for the pass."""
        one = self.current()
        if one is None or not one.has_turn:
            return self.rate.take(longest)
        one.requests += 1
        if one.share is not None and one.requests > 1:  # the first was counted with the turn
            one.share.count(one.lane)
        return self.rate.take(longest, has_turn=True)

    def record_write(self, failed: bool, seconds: float) -> None:
        """Remembers how a write ended, so that not every new object has to fail before it counts as failing."""
        one = self.current()
        if one is None:
            return
        streak = self._streaks.pop(one.collection, _Streak())
        if failed:
            self._had_failures[one.asker.namespace] = None
            gap = seconds if seconds >= SLOW else 0.0
            self._streaks[one.collection] = _Streak(streak.length + 1, gap, streak.next_write)

    def _streak(self, one: Pass) -> _Streak | None:
        streak = self._streaks.get(one.collection)
        return streak if streak is not None and streak.length >= STREAK else None

    def _admit(self, one: Pass) -> Failure | None:
        if one.has_turn:
            return None
        lane = one.lane
        if one.asker.standing is Standing.FAILING or self._streak(one) is not None:
            if self._failing.used_up() or not self._failing.has_room(lane):
                text = "failing objects have used their share of the rate limit for this API key"
                return busy(text, self._failing_later.book(lane))
            one.share = self._failing
        elif self._working.has_room(lane):
            one.share = self._working
        elif self._waiting or not self.rate.has_spare():
            healthy = lane.namespace not in self._had_failures
            if healthy and all(self._waiting[group] + 1 <= most for group, most in self._places(one).items()):
                return IN_LINE
            text = "this Namespace or project has used its share of the rate limit for this API key"
            return busy(text, self._working_later.book(lane))
        one.has_turn = True
        if one.share is not None:
            one.share.count(lane)
        return None
