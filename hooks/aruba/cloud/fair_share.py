"""Divides a part of the rate limit equally among Namespaces, and the part of a Namespace among its projects."""

from collections import Counter, deque
from typing import NamedTuple

from hooks.common.clock import Clock, Random

DIVIDED_FRACTION = 0.8
"""The fraction that active Namespaces divide. The rest is kept free for a new Namespace."""
MIN_WINDOW_REQUESTS = 5
"""Requests are counted over one second or, at a low rate, over the time that this many take."""
MAX_REQUEUE = 30.0


class Flow(NamedTuple):
    """The unit of fair sharing: the objects of one Namespace in one project."""

    namespace: str
    project: str


class RateShare:
    """A part of the rate limit. It counts the recent requests of each flow."""

    def __init__(self, clock: Clock, per_second: float) -> None:
        self._clock = clock
        self._capacity = max(per_second, MIN_WINDOW_REQUESTS)
        self._window = self._capacity / per_second
        self._recent: deque[tuple[float, Flow]] = deque()
        self._used: dict[str, Counter[str]] = {}

    def record_request(self, flow: Flow) -> None:
        self._recent.append((self._clock.monotonic() + self._window, flow))
        self._used.setdefault(flow.namespace, Counter())[flow.project] += 1

    def is_exhausted(self) -> bool:
        """Whether all flows together have used the whole share."""
        self._expire()
        return len(self._recent) >= self._capacity

    def has_room(self, flow: Flow) -> bool:
        """Whether both the Namespace and the project have used less than their part."""
        self._expire()
        projects = self._used.get(flow.namespace)
        if projects is None:
            return True
        part = self._capacity * DIVIDED_FRACTION / len(self._used)
        # The projects leave one part free, for a project that arrives.
        return projects.total() < part and projects[flow.project] < part / (len(projects) + 1)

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


class RequeueSpreader:
    """Spreads the requeues of rejected passes, so that about `per_second` return, equally from all flows."""

    def __init__(self, clock: Clock, rng: Random, per_second: float) -> None:
        self._clock = clock
        self._rng = rng
        self._interval = 1.0 / per_second
        self._last_due: dict[str, dict[str, float]] = {}
        """When the last pass returns, by Namespace and project."""
        self._expired_at = clock.monotonic()

    def schedule(self, flow: Flow, gap: float = 0.0) -> float:
        """Returns the seconds after which to requeue a pass, at least `gap` after the previous pass of its flow."""
        now = self._clock.monotonic()
        self._expire(now)
        projects = self._last_due.setdefault(flow.namespace, {})
        last = max(now, projects.setdefault(flow.project, now))
        due = last + max(gap, self._interval * len(self._last_due) * len(projects))
        if due - now > MAX_REQUEUE:
            return self._rng.uniform(MAX_REQUEUE / 2, MAX_REQUEUE)
        projects[flow.project] = due
        return due - now

    def _expire(self, now: float) -> None:
        if now - self._expired_at < 1.0:
            return
        self._expired_at = now
        waiting = {name: {key: at for key, at in due.items() if at > now} for name, due in self._last_due.items()}
        self._last_due = {name: due for name, due in waiting.items() if due}
