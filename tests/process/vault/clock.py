"""A clock that a test can advance: the operator's pauses end at once, while Vault's own times do not change."""

from __future__ import annotations

from datetime import datetime, timedelta

from hooks.common.clock import SystemClock


class AdjustableClock(SystemClock):
    """Runs `offset` seconds ahead of the system's clocks."""

    offset = 0.0

    def monotonic(self) -> float:
        return super().monotonic() + self.offset

    def now(self) -> datetime:
        return super().now() + timedelta(seconds=self.offset)
