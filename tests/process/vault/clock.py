"""A clock that a test can advance: the operator's pauses end at once, while Vault's own times do not change."""

from __future__ import annotations

from hooks.common.clock import SystemClock


class AdjustableClock(SystemClock):
    """`off` is in seconds."""

    off = 0.0

    def monotonic(self) -> float:
        return super().monotonic() + self.off
