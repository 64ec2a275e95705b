"""The deadline of the running pass: the point in monotonic time after which it must not start another call.

Whoever starts a pass sets it, and the code that sends a request or waits for one reads it. A task inherits the deadline
of its creator. So a task that outlives a pass, or that several passes share, must set its own.
"""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from math import inf
from typing import NamedTuple, Protocol


class MonotonicClock(Protocol):
    def monotonic(self) -> float: ...


def _never() -> bool:
    return False


class Deadline(NamedTuple):
    """Expires at `at`, a value of `Clock.monotonic`, or as soon as `abandoned` returns True."""

    at: float
    abandoned: Callable[[], bool] = _never


_NO_DEADLINE = Deadline(inf)
_current = ContextVar("deadline", default=_NO_DEADLINE)


def current_deadline() -> Deadline:
    return _current.get()


def time_left(clock: MonotonicClock) -> float:
    """Returns the seconds until the deadline, never less than 0."""
    deadline = _current.get()
    return 0.0 if deadline.abandoned() else max(0.0, deadline.at - clock.monotonic())


@contextmanager
def until(deadline: Deadline) -> Iterator[None]:
    """Replaces the deadline inside the block."""
    token = _current.set(deadline)
    try:
        yield
    finally:
        _current.reset(token)


def own_deadline(clock: MonotonicClock, seconds: float) -> AbstractContextManager[None]:
    """Gives the block this much time, however much its caller has."""
    return until(Deadline(clock.monotonic() + seconds))


def time_limit(clock: MonotonicClock, seconds: float) -> AbstractContextManager[None]:
    """Gives the block this much time, or less if its caller has less."""
    deadline = _current.get()
    return until(deadline._replace(at=min(deadline.at, clock.monotonic() + seconds)))


def half_of_time_left(clock: MonotonicClock) -> AbstractContextManager[None]:
    """Leaves the other half to the work after the block."""
    return time_limit(clock, time_left(clock) / 2)
