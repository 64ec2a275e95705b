"""The rate limit of one credential: the operator's own, and the pause that the API requests with a 429 (cases 89)."""

from __future__ import annotations

from collections import deque

from hooks.clock import Clock

RESERVED_FOR = 15.0
"""Seconds for which a slot stays reserved. The fenced PATCH takes place before the POST uses it (protocol §5)."""


class Rate:
    """Allows `per_second` requests on average, and a fifth of that number in a burst."""

    def __init__(self, clock: Clock, per_second: float) -> None:
        self._clock = clock
        self._interval = 1.0 / per_second
        self._burst = max(0.0, per_second / 5 - 1) * self._interval
        self._next = clock.monotonic()
        self._paused_until = self._next
        self._reserved: deque[float] = deque()

    def take(self, longest: float) -> float | None:
        """Takes the next slot and returns the wait in seconds, or None, without a slot, if it exceeds `longest`."""
        wait = self.wait()
        if wait > longest:
            return None
        self._next = max(self._next, self._clock.monotonic()) + self._interval
        return wait

    def wait(self) -> float:
        """Returns the seconds until the next free slot."""
        return max(0.0, self._next - self._burst - self._clock.monotonic())

    def reserve(self) -> None:
        """Stores a slot that was taken and is due, for a later request."""
        self._reserved.append(self._clock.monotonic() + RESERVED_FOR)

    def use_reserved(self) -> bool:
        """Uses a reserved slot. Returns False if there is none."""
        now = self._clock.monotonic()
        while self._reserved:
            if self._reserved.popleft() > now:
                return True
        return False

    def pause(self, seconds: float) -> None:
        """Starts or extends the pause that the API requested."""
        self._paused_until = max(self._paused_until, self._clock.monotonic() + seconds)

    @property
    def paused(self) -> float:
        """The seconds that are left of the pause."""
        return max(0.0, self._paused_until - self._clock.monotonic())
