"""Limits the renders with throw-away seeds, so that they cannot make a chart exceed its time limit."""

from collections.abc import Callable

USABLE_SHARE = 0.8
"""The rest of the limit is for renders that take longer than the one before."""


class TrialBudget:
    """Measures the renders of one job. `clock` returns seconds, and `limit` is the job's time limit."""

    def __init__(self, clock: Callable[[], float], limit: float) -> None:
        self._clock = clock
        self._last_end = clock()
        self._deadline = self._last_end + USABLE_SHARE * limit
        self._duration = 0.0

    def note_render(self) -> None:
        now = self._clock()
        self._duration = now - self._last_end
        self._last_end = now

    def allows_trial(self) -> bool:
        """Whether there is time for a trial, and then for the render with the seeds that were matched."""
        return self._clock() + 2 * self._duration <= self._deadline
