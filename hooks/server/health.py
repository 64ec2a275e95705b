"""The content of `/readyz`.

Failures of other systems do not make the process unready. Otherwise an outage of the cloud would take all replicas out
of service, and no status could report it.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol

from hooks.common.clock import Clock

Reasons = Callable[[], tuple[str, ...]]


class HealthSource(Protocol):
    def view(self) -> dict[str, Any]:
        """Returns what `/readyz` shows of something that the operator calls."""


class PeerHealth:
    """The state of another system by its last response: `unknown` before the first call, then `ok` or `failing`."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._state = "unknown"
        self._detail = ""
        self._last_call: float | None = None
        self._changed_at: float | None = None

    def record_success(self) -> None:
        self._record("ok", "")

    def record_failure(self, text: str) -> None:
        self._record("failing", text)

    def record_response(self, status: int) -> None:
        """Records a response by its HTTP status; 0 means that there was none."""
        if status == 0 or status >= 500:
            self.record_failure(f"answered {status}" if status else "no answer")
        else:
            self.record_success()

    def view(self) -> dict[str, Any]:
        """Returns the state, with the seconds since the last call (`age`) and since the last change (`for`)."""
        now = self._clock.monotonic()
        ages = {"age": self._last_call, "for": self._changed_at}
        report: dict[str, Any] = {"state": self._state}
        report |= {name: None if at is None else round(now - at, 1) for name, at in ages.items()}
        return {**report, "detail": self._detail} if self._detail else report

    def _record(self, state: str, text: str) -> None:
        self._last_call = self._clock.monotonic()
        if state != self._state:
            self._changed_at = self._last_call
        self._state, self._detail = state, text


def no_reasons() -> tuple[str, ...]:
    return ()


@dataclass(frozen=True)
class HealthChecks:
    """The checks of `/readyz`: `unready` returns why the process is not ready, and `notes` returns other problems."""

    unready: Reasons = no_reasons
    notes: Reasons = no_reasons
    peers: Mapping[str, HealthSource] = field(default_factory=dict)

    def report(self, draining: bool) -> tuple[bool, dict[str, Any]]:
        """Returns whether the process is ready, and the body of `/readyz`."""
        reasons = (*(("draining",) if draining else ()), *self.unready())
        peers = {name: peer.view() for name, peer in self.peers.items()}
        return not reasons, {"ready": not reasons, "reasons": reasons, "notes": self.notes(), "peers": peers}
