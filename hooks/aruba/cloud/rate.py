"""The operator's own rate limit for one credential."""

from __future__ import annotations

from collections import deque

from hooks.clock import Clock

RESERVED_FOR = 15.0
"""Seconds for which a slot stays reserved. The fenced PATCH takes place before the POST uses it (protocol §5)."""
AHEAD = 1.0
"""Seconds of the rate that passes with a turn may use at once: requeued passes return together, after whole seconds."""


class Rate:
    """Allows `per_second` requests on average, and a fifth of that number in a burst; with a turn, `AHEAD` more."""

    def __init__(self, clock: Clock, per_second: float) -> None:
        self._clock = clock
        self._interval = 1.0 / per_second
        self._burst = max(0.0, per_second / 5 - 1) * self._interval
        self._next = clock.monotonic()
        self._next_without_turn = self._next
        self._reserved: deque[float] = deque()

    def take(self, longest: float, *, has_turn: bool = False) -> float | None:
        """Takes the next slot and returns the wait in seconds, or None, without a slot, if it exceeds `longest`."""
        wait, now = self.wait(has_turn=has_turn), self._clock.monotonic()
        if wait > longest:
            return None
        self._next = max(self._next, now) + self._interval
        if not has_turn:
            self._next_without_turn = max(self._next_without_turn, now) + self._interval
        return wait

    def wait(self, *, has_turn: bool = False) -> float:
        """Returns the seconds until the next free slot."""
        due = self._next - AHEAD if has_turn else max(self._next - AHEAD, self._next_without_turn)
        return max(0.0, due - self._burst - self._clock.monotonic())

    def has_spare(self) -> bool:
        """Whether a pass with a turn can take a slot and still leave a burst for others."""
        return self._next - AHEAD < self._clock.monotonic()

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
