"""Divides a part of the rate limit equally among Namespaces, and the part of a Namespace among its projects."""

from __future__ import annotations

from collections import Counter, deque
from typing import NamedTuple

from hooks.clock import Clock, Random

DIVIDED = 0.8
"""The part that present Namespaces divide. The rest stays free for one that arrives."""
FEWEST = 5
"""Requests are counted for a second; at a low rate, for as long as this many take."""
LONGEST_REQUEUE = 30.0


class Lane(NamedTuple):
    """The objects of one Namespace in one project."""

    namespace: str
    project: str


class Share:
    """Counts the recent requests of each lane."""

    def __init__(self, clock: Clock, per_second: float) -> None:
        self._clock = clock
        self._size = max(per_second, FEWEST)
        self._window = self._size / per_second
        self._recent: deque[tuple[float, Lane]] = deque()
        self._used: dict[str, Counter[str]] = {}

    def count(self, lane: Lane) -> None:
        self._recent.append((self._clock.monotonic() + self._window, lane))
        self._used.setdefault(lane.namespace, Counter())[lane.project] += 1

    def used_up(self) -> bool:
        """Whether all lanes together have used the whole share."""
        self._expire()
        return len(self._recent) >= self._size

    def has_room(self, lane: Lane) -> bool:
        """Whether both the Namespace and the project have used less than their part."""
        self._expire()
        projects = self._used.get(lane.namespace)
        if projects is None:
            return True
        part = self._size * DIVIDED / len(self._used)
        # The projects leave one part free, for a project that arrives.
        return projects.total() < part and projects[lane.project] < part / (len(projects) + 1)

    def _expire(self) -> None:
        now = self._clock.monotonic()
        while self._recent and self._recent[0][0] <= now:
            _, (namespace, project) = self._recent.popleft()
            projects = self._used[namespace]
            projects[project] -= 1
            if not projects[project]:
                del projects[project]
            if not projects:
                del self._used[namespace]


class Requeues:
    """Spreads the passes that got no turn, so that about `per_second` of them return, from all lanes alike."""

    def __init__(self, clock: Clock, chance: Random, per_second: float) -> None:
        self._clock = clock
        self._chance = chance
        self._interval = 1.0 / per_second
        self._last: dict[str, dict[str, float]] = {}
        """When the last pass returns, by Namespace and project."""
        self._expired_at = clock.monotonic()

    def book(self, lane: Lane, gap: float = 0.0) -> float:
        """Returns the seconds after which a pass should return, at least `gap` after the last one of its lane."""
        now = self._clock.monotonic()
        self._expire(now)
        projects = self._last.setdefault(lane.namespace, {})
        last = max(now, projects.setdefault(lane.project, now))
        due = last + max(gap, self._interval * len(self._last) * len(projects))
        if due - now > LONGEST_REQUEUE:
            return self._chance.uniform(LONGEST_REQUEUE / 2, LONGEST_REQUEUE)
        projects[lane.project] = due
        return due - now

    def _expire(self, now: float) -> None:
        if now - self._expired_at < 1.0:
            return
        self._expired_at = now
        waiting = {name: {one: at for one, at in lanes.items() if at > now} for name, lanes in self._last.items()}
        self._last = {name: lanes for name, lanes in waiting.items() if lanes}
