"""The operator's own rate limit for one credential.

The rate is a setting, and does not adapt. To find the cloud's limit, the operator would have to cause 429s, which would
also affect other users of the API key.
"""

from collections import deque

from hooks.common.clock import Clock

RESERVATION_TTL = 15.0
"""Seconds for which a slot stays reserved. The fenced PATCH takes place before the POST uses it (protocol §5)."""
ADMITTED_BURST = 1.0
"""Extra burst for admitted passes, in seconds of the rate. Requeued passes return together, after whole seconds."""


class RateLimiter:
    """Allows `per_second` requests on average, and a fifth of that in a burst. Admitted passes get a larger burst."""

    def __init__(self, clock: Clock, per_second: float) -> None:
        self._clock = clock
        self._interval = 1.0 / per_second
        self._burst = max(0.0, per_second / 5 - 1) * self._interval
        self._next_slot = clock.monotonic()
        self._next_unadmitted = self._next_slot
        self._reserved: deque[float] = deque()

    def take_slot(self, max_wait: float, *, admitted: bool = False) -> float | None:
        """Takes the next slot and returns the seconds to wait. Returns None and takes nothing beyond `max_wait`."""
        wait, now = self.next_slot_in(admitted=admitted), self._clock.monotonic()
        if wait > max_wait:
            return None
        self._next_slot = max(self._next_slot, now) + self._interval
        if not admitted:
            self._next_unadmitted = max(self._next_unadmitted, now) + self._interval
        return wait

    def next_slot_in(self, *, admitted: bool = False) -> float:
        """Returns the seconds until the next free slot."""
        earliest = self._next_slot - ADMITTED_BURST
        due = earliest if admitted else max(earliest, self._next_unadmitted)
        return max(0.0, due - self._burst - self._clock.monotonic())

    def has_spare_slot(self) -> bool:
        """Whether an admitted pass can take a slot and still leave a burst for others."""
        return self._next_slot - ADMITTED_BURST < self._clock.monotonic()

    def reserve(self) -> None:
        """Stores a slot that was taken and is due, for a later request."""
        self._reserved.append(self._clock.monotonic() + RESERVATION_TTL)

    def use_reserved(self) -> bool:
        """Uses a reserved slot. Returns False if there is none."""
        now = self._clock.monotonic()
        while self._reserved:
            if self._reserved.popleft() > now:
                return True
        return False
