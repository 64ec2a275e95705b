"""Remembers temporary failures of passes, which write no status: how long they have lasted, and how long to wait.

Each replica knows only its own passes. After a restart, both times begin again.
"""

from __future__ import annotations

from math import ceil
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.engine.report.outcome import RETRY, Outcome, Result, deletion_pending, failed, retrying
from hooks.contract.replies import RetryLater
from hooks.contract.requests import Parent
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.ports import Clock
from hooks.runtime.requeue import retry_kubernetes

LASTING = 30.0
"""Seconds after which a temporary failure appears in the status."""
FORGOTTEN = 120.0
"""Seconds after the due attempt. If none has failed here by then, another replica has probably succeeded."""
LONGEST_WAIT = 3600.0
"""A server that a user has chosen can ask for any time."""
REMEMBERED = 10_000


class _Setback(NamedTuple):
    since: float
    due: float
    throttled: bool


class Setbacks:
    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._known: LRUCache[str, _Setback] = LRUCache(REMEMBERED)

    def held(self, parent: Parent) -> RetryLater | None:
        """Returns the rest of the wait after a 429. Any event makes Metacontroller call before its end."""
        known, now = self._known.get(parent.metadata.uid), self._clock.monotonic()
        if known and known.throttled and now < known.due:
            return RetryLater(ceil(known.due - now), "a server has asked to wait")
        return None

    def retry(self, parent: Parent, failure: KubeFailure) -> RetryLater:
        """Notes a temporary failure, and returns the reply that leaves the status as it is."""
        failure = failure._replace(retry_after=failure.retry_after and min(failure.retry_after, LONGEST_WAIT))
        later, now = retry_kubernetes(parent, failure, self._clock.now()), self._clock.monotonic()
        known = self._known.get(parent.metadata.uid)
        since = known.since if known and now < known.due + FORGOTTEN else now
        self._known[parent.metadata.uid] = _Setback(since, now + later.retry_after, failure.throttled)
        return later

    def outcome(self, parent: Parent, result: Result) -> Outcome | RetryLater:
        """Returns what the status shows of a pass. That is nothing after a temporary failure, unless it has lasted."""
        result = failed(result.text) if isinstance(result, KubeFailure) and result.permanent else result
        if isinstance(result, Outcome):
            if result.throttled:
                return result._replace(after=self.retry(parent, result.throttled).retry_after)
            self._known.pop(parent.metadata.uid, None)
            return result
        later = self.retry(parent, result)
        if self._clock.monotonic() < self._known[parent.metadata.uid].since + LASTING:
            return later
        pending = deletion_pending if parent.metadata.deleting else retrying
        after = later.retry_after if result.retry_after else RETRY
        return pending(f"{result.text.rstrip('.')}. The operator tries again", after)
