"""A point in monotonic time after which a pass must not start another call."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple


def _never() -> bool:
    return False


class Deadline(NamedTuple):
    """Expires at `at`, a value of `Clock.monotonic`, or as soon as `abandoned` returns True."""

    at: float
    abandoned: Callable[[], bool] = _never

    def remaining(self, monotonic: float) -> float:
        """Returns the seconds left, never less than 0."""
        return 0.0 if self.abandoned() else max(0.0, self.at - monotonic)

    def within(self, monotonic: float, seconds: float) -> Deadline:
        """Returns the earlier of this deadline and one `seconds` from now."""
        return self._replace(at=min(self.at, monotonic + seconds))
