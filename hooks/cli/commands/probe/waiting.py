"""`Wait`, one polling loop of the probe, which tells the user what it waits for."""

from collections.abc import Callable

from hooks.common.clock import Clock

POLL_INTERVAL = 3.0
"""Seconds between two reads of a wait, far below any rate limit."""


class Wait:
    """Prints what the probe waits for before the first pause, and again whenever that changes."""

    def __init__(self, clock: Clock, log: Callable[[str], None]) -> None:
        self._clock = clock
        self._log = log
        self._text = ""
        self._since = clock.monotonic()

    async def pause(self, text: str, seconds: float = POLL_INTERVAL) -> float:
        """Sleeps, and returns for how many seconds the wait has had this text, which follows the word "waiting"."""
        if text != self._text:
            self._log(f"waiting {text}")
            self._text = text
            self._since = self._clock.monotonic()
        await self._clock.sleep(seconds)
        return self._clock.monotonic() - self._since
