"""The content of `/readyz`.

Failures of other systems do not make the process unready. Otherwise an outage of the cloud would take all replicas out
of service, and no status could report it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol

from hooks.clock import Clock

Reasons = Callable[[], tuple[str, ...]]


class Viewed(Protocol):
    def view(self) -> dict[str, Any]:
        """Returns what `/readyz` shows of something that the operator calls."""


class Peer:
    """The state of another system by its last response: `unknown` before the first call, then `ok` or `failing`."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._state = "unknown"
        self._text = ""
        self._seen: float | None = None
        self._since: float | None = None

    def ok(self) -> None:
        self._record("ok", "")

    def failed(self, text: str) -> None:
        self._record("failing", text)

    def answered(self, status: int) -> None:
        """Records a response by its HTTP status; 0 means that there was none."""
        if status == 0 or status >= 500:
            self.failed(f"answered {status}" if status else "no answer")
        else:
            self.ok()

    def view(self) -> dict[str, Any]:
        """Returns the state, with the seconds since the last call (`age`) and since the last change (`for`)."""
        now = self._clock.monotonic()
        ages = {"age": self._seen, "for": self._since}
        shown: dict[str, Any] = {"state": self._state}
        shown |= {name: None if at is None else round(now - at, 1) for name, at in ages.items()}
        return {**shown, "detail": self._text} if self._text else shown

    def _record(self, state: str, text: str) -> None:
        self._seen = self._clock.monotonic()
        if state != self._state:
            self._since = self._seen
        self._state, self._text = state, text


def nothing() -> tuple[str, ...]:
    return ()


@dataclass(frozen=True)
class Health:
    """`own` returns the reasons why the process is not ready, `notes` other problems."""

    own: Reasons = nothing
    notes: Reasons = nothing
    peers: Mapping[str, Viewed] = field(default_factory=dict)

    def report(self, draining: bool) -> tuple[bool, dict[str, Any]]:
        """Returns whether the process is ready, and the body of `/readyz`."""
        reasons = (*(("draining",) if draining else ()), *self.own())
        peers = {name: peer.view() for name, peer in self.peers.items()}
        return not reasons, {"ready": not reasons, "reasons": reasons, "notes": self.notes(), "peers": peers}
