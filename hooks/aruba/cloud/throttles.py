"""Tracks the throttles that the API requests with a 429.

A 429 does not say what is limited, so it throttles its collection. If several collections of a project are throttled
with no success in between, the whole project is throttled. Likewise, several projects throttle the credential.
"""

from hooks.aruba.cloud.paths import collection_label, project_of
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.clock import Clock

INITIAL_SCOPE_THROTTLE = 5.0
"""Seconds for which two throttled parts throttle their scope. Each further part doubles it, up to `Retry-After`."""
_MAX_DOUBLINGS = 7
_SCOPE_NAMES = ("this API key", "this project", "this collection")

Scope = tuple[str, ...]
"""An empty tuple for the credential, a project, or a project and a collection."""


class Throttles:
    """The throttles of one credential."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._until: dict[Scope, float] = {}
        self._throttled: dict[Scope, dict[str, float]] = {}
        """The parts of each scope that got a 429 since its last success, and when their throttles end."""

    def check(self, path: str) -> Failure | None:
        """Returns a failure if a request to `path` is throttled. An empty path checks only the credential."""
        if not self._until:
            return None
        scope, now = _scope_of(path) if path else (), self._clock.monotonic()
        until, depth = max((self._until.get(scope[:depth], now), depth) for depth in range(len(scope) + 1))
        text = f"the Aruba API limits the request rate of {_SCOPE_NAMES[depth]}"
        return Failure(Cause.THROTTLED, text, retry_after=until - now, sent=False) if until > now else None

    def record_throttled(self, path: str, seconds: float) -> None:
        scope, now = _scope_of(path), self._clock.monotonic()
        self._expire(now)
        self._extend(scope, now + seconds)
        for depth, part in enumerate(scope):
            parts = self._throttled.setdefault(scope[:depth], {})
            parts[part] = now + seconds
            if len(parts) > 1:
                duration = INITIAL_SCOPE_THROTTLE * 2 ** min(len(parts) - 2, _MAX_DOUBLINGS)
                self._extend(scope[:depth], now + min(seconds, duration))

    def record_success(self, path: str) -> None:
        """Forgets the evidence that the project or the credential is limited. Active throttles remain."""
        self._throttled.pop((), None)
        self._throttled.pop((project_of(path),), None)

    def _extend(self, scope: Scope, until: float) -> None:
        self._until[scope] = max(until, self._until.get(scope, until))

    def _expire(self, now: float) -> None:
        self._until = {scope: until for scope, until in self._until.items() if until > now}
        active = {
            scope: {key: end for key, end in parts.items() if end > now} for scope, parts in self._throttled.items()
        }
        self._throttled = {scope: parts for scope, parts in active.items() if parts}


def _scope_of(path: str) -> Scope:
    return project_of(path), collection_label(path)
