"""Converts between the time of the Kubernetes API server and monotonic time.

Callers say in the API server's time how recent a read must be. That clock can jump, when the machine's clock is set or
a `Date` header corrects it. So the start of a read is stored in monotonic time, and `client` converts.
"""

from datetime import datetime, timedelta

from hooks.common.clock import Clock


def monotonic_now(clock: Clock) -> timedelta:
    """Returns the monotonic time, rounded to microseconds like a datetime, so that the two can be compared."""
    return timedelta(seconds=clock.monotonic())


def to_monotonic(clock: Clock, at: datetime) -> timedelta:
    return monotonic_now(clock) - (clock.now() - at)


def to_datetime(clock: Clock, at: timedelta) -> datetime:
    return clock.now() - (monotonic_now(clock) - at)
