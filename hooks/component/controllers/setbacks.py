"""Remembers temporary failures of the Kubernetes API, here or in another cluster: their duration and the next attempt.

Each replica knows only its own passes. This memory only saves requests and status writes: without it, a failure appears
in the status later, and the next attempt can be earlier. The waits of sources are in `hooks.component.sources.waits`.
"""

from __future__ import annotations

from datetime import timedelta
from math import ceil
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.engine.read.digest import digest
from hooks.component.engine.report.outcome import RETRY, Outcome, Result, deletion_pending, failed, retrying
from hooks.contract.replies import RetryLater
from hooks.contract.requests import Parent
from hooks.meta.outcomes import KubeFailure
from hooks.meta.times import format_time
from hooks.runtime.ports import Clock
from hooks.runtime.requeue import retry_kubernetes

LASTING = 30.0
"""Seconds after which a temporary failure appears in the status. A longer wait appears at once."""
FORGOTTEN = 120.0
"""Seconds after the due attempt. If none has failed here by then, another replica has probably succeeded."""
REMEMBERED = 10_000


class _Setback(NamedTuple):
    since: float
    due: float
    throttled_request: str | None
    """After a 429: the digest of what the user had asked for at that time."""


class Setbacks:
    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._known: LRUCache[str, _Setback] = LRUCache(REMEMBERED)

    def held(self, parent: Parent) -> RetryLater | None:
        """Returns the rest of the wait after a 429, unless the user has edited or deleted the Component since.

        Any event makes Metacontroller call before the end of the wait.
        """
        known, now = self._known.get(parent.metadata.uid), self._clock.monotonic()
        if known and now < known.due and known.throttled_request == _request(parent):
            return RetryLater(ceil(known.due - now), "a server has asked to wait")
        return None

    def retry(self, parent: Parent, failure: KubeFailure) -> RetryLater:
        """Notes a temporary failure, and returns the reply that leaves the status as it is."""
        later, now = retry_kubernetes(parent, failure, self._clock.now()), self._clock.monotonic()
        known = self._known.get(parent.metadata.uid)
        since = known.since if known and now < known.due + FORGOTTEN else now
        request = _request(parent) if failure.throttled else None
        self._known[parent.metadata.uid] = _Setback(since, now + later.retry_after, request)
        return later

    def outcome(self, parent: Parent, result: Result) -> Outcome | RetryLater:
        """Returns what the status shows of a pass. That is nothing after a temporary failure, unless it lasts."""
        result = failed(result.text) if isinstance(result, KubeFailure) and result.permanent else result
        if isinstance(result, Outcome):
            if not result.throttled:
                self._known.pop(parent.metadata.uid, None)
                return result
            wait: float = self.retry(parent, result.throttled).retry_after
            message = self._with_next_attempt(result.message, wait) if wait > LASTING else result.message
            return result._replace(message=message, after=wait)
        later = self.retry(parent, result)
        lasted = self._clock.monotonic() - self._known[parent.metadata.uid].since
        if lasted < LASTING and later.retry_after <= LASTING:
            return later
        pending = deletion_pending if parent.metadata.deleting else retrying
        wait = later.retry_after if result.retry_after else RETRY
        return pending(self._with_next_attempt(result.text, wait), wait)

    def _with_next_attempt(self, text: str, wait: float) -> str:
        """Names the time only for a long wait, because each new time costs a status write."""
        when = f" at {format_time(self._clock.now() + timedelta(seconds=wait))}" if wait > LASTING else ""
        return f"{text.rstrip('.')}. The operator tries again{when}"


def _request(parent: Parent) -> str:
    """Returns a digest that changes with the spec, the annotations and the start of the deletion."""
    meta = parent.metadata
    return digest([meta.generation, meta.annotations, meta.deleting])
