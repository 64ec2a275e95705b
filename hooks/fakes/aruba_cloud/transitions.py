"""Ends the transitions of resources: at once, after some simulated time, or after a number of reads.

A resource has at most one transition. There is no background task: each request first ends the transitions that are
due, in the order of their times.
"""

import heapq
from dataclasses import dataclass
from datetime import datetime, timedelta

from hooks.fakes.aruba_cloud.resource import OnDone, Resource, Transition


@dataclass(frozen=True)
class Immediately:
    """The transition ends before the response to the request that started it."""


@dataclass(frozen=True)
class AfterSeconds:
    """The transition ends after this much simulated time."""

    seconds: float


@dataclass(frozen=True)
class AfterReads:
    """The transition ends after this many reads of the resource."""

    count: int


TransitionDuration = Immediately | AfterSeconds | AfterReads


class Timeline:
    """All transitions in progress. Those of the kind `stuck_kind` never end (quirk `neverSettle`)."""

    def __init__(self) -> None:
        self.stuck_kind: str | None = None
        self._queue: list[tuple[datetime, int, Resource, Transition]] = []
        self._sequence = 0

    def start(self, resource: Resource, duration: TransitionDuration, done: OnDone, now: datetime) -> None:
        """Starts a transition, which replaces the current one of the resource."""
        transition = resource.transition = Transition(done)
        match duration:
            case AfterSeconds(seconds):
                self._push(now + timedelta(seconds=seconds), resource, transition)
            case AfterReads(count):
                transition.reads_left = count
            case Immediately():
                self._push(now, resource, transition)
                self.settle(now)

    def settle(self, now: datetime) -> None:
        """Ends all transitions that are due."""
        stuck = []
        while self._queue and self._queue[0][0] <= now:
            due, _, resource, transition = heapq.heappop(self._queue)
            if resource.transition is not transition:
                continue
            if resource.kind.name == self.stuck_kind:
                stuck.append((due, resource, transition))
                continue
            self.finish(resource, transition, due)
        for due, resource, transition in stuck:
            self._push(due, resource, transition)

    def count_read(self, resource: Resource, now: datetime) -> None:
        """Counts one read of the resource, which can end its transition."""
        transition = resource.transition
        if transition is None or transition.reads_left is None or resource.kind.name == self.stuck_kind:
            return
        transition.reads_left -= 1
        if transition.reads_left < 0:
            self.finish(resource, transition, now)

    def _push(self, due: datetime, resource: Resource, transition: Transition) -> None:
        self._sequence += 1
        heapq.heappush(self._queue, (due, self._sequence, resource, transition))

    def finish(self, resource: Resource, transition: Transition, when: datetime) -> None:
        resource.transition = None
        transition.done(when)
