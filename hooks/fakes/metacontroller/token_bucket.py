"""Limits the rate of retries and Events."""


class TokenBucket:
    """Starts with `burst` tokens and gains one every `interval` seconds."""

    def __init__(self, interval: float, burst: int) -> None:
        self._interval = interval
        self._slack = interval * (burst - 1)
        self._next = float("-inf")

    def reserve(self, now: float) -> float:
        """Takes a token and returns the seconds until it is valid."""
        due = max(self._next, now)
        self._next = due + self._interval
        return max(0.0, due - self._slack - now)

    def allow(self, now: float) -> bool:
        """Takes a token if one is available, and returns whether it did."""
        if max(self._next, now) - self._slack > now:
            return False
        self.reserve(now)
        return True
