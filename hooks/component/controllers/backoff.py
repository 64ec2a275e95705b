"""Tracks temporary failures of a Kubernetes API for each Component: how long they have lasted, and when to retry.

Each replica knows only its own passes. This state only saves requests and status writes: without it, a failure appears
in the status later, and a retry can come earlier. `hooks.component.sources.throttles` does the same for sources.

The failures are kept in memory, because a status write for each would add load to an API server that is in trouble.
"""

from datetime import timedelta
from math import ceil
from typing import NamedTuple

from cachetools import LRUCache

from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile.ports import PassClock
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.times import format_time
from hooks.common.webhook_api.replies import RetryLater
from hooks.common.webhook_api.requests import Parent
from hooks.component.engine.report.outcome import (
    RETRY_DELAY,
    NextPass,
    Outcome,
    Result,
    deletion_pending,
    request_refused,
    retrying,
)
from hooks.component.model.digest import digest

REPORT_AFTER = 30.0
"""Seconds after which a temporary failure appears in the status. A longer wait appears at once."""
FORGET_AFTER = 120.0
"""Seconds after a retry was due. If no pass has failed here by then, another replica has probably succeeded."""
CACHE_SIZE = 10_000


class _Backoff(NamedTuple):
    since: float
    retry_at: float
    request_digest: str | None
    """After a 429: the digest of what the user had asked for at that time."""


class BackoffTracker:
    def __init__(self, clock: PassClock) -> None:
        self._clock = clock
        self._backoffs: LRUCache[str, _Backoff] = LRUCache(CACHE_SIZE)

    def remaining_throttle(self, parent: Parent) -> RetryLater | None:
        """Returns the rest of the wait after a 429, unless the user has edited or deleted the Component since.

        Any watch event makes Metacontroller call again before the wait has ended.
        """
        backoff, now = self._backoffs.get(parent.metadata.uid), self._clock.monotonic()
        if backoff and now < backoff.retry_at and backoff.request_digest == _request_digest(parent):
            return RetryLater(ceil(backoff.retry_at - now), "a server asked the operator to wait")
        return None

    def record_failure(self, parent: Parent, failure: KubeFailure) -> RetryLater:
        """Records a temporary failure, and returns a reply that leaves the status unchanged."""
        reply, now = retry_kubernetes(parent, failure, self._clock.now()), self._clock.monotonic()
        backoff = self._backoffs.get(parent.metadata.uid)
        since = backoff.since if backoff and now < backoff.retry_at + FORGET_AFTER else now
        request = _request_digest(parent) if failure.throttled else None
        self._backoffs[parent.metadata.uid] = _Backoff(since, now + reply.retry_after, request)
        return reply

    def to_outcome(self, parent: Parent, result: Result) -> Outcome | RetryLater:
        """Returns the outcome for the status, or only a retry if a temporary failure has not lasted long yet."""
        if isinstance(result, KubeFailure) and result.permanent:
            result = request_refused(result, parent.metadata.namespace or "")
        if isinstance(result, Outcome):
            if not result.next_pass.throttled:
                self._backoffs.pop(parent.metadata.uid, None)
                return result
            wait: float = self.record_failure(parent, result.next_pass.throttled).retry_after
            result = result.with_sentences(after=self._next_attempt(wait)) if wait > REPORT_AFTER else result
            return result.merge(NextPass(after=wait))
        reply = self.record_failure(parent, result)
        failing_for = self._clock.monotonic() - self._backoffs[parent.metadata.uid].since
        if failing_for < REPORT_AFTER and reply.retry_after <= REPORT_AFTER:
            return reply
        make_outcome = deletion_pending if parent.metadata.deleting else retrying
        wait = reply.retry_after if result.retry_after else RETRY_DELAY
        return make_outcome(result.text, wait).with_sentences(after=self._next_attempt(wait))

    def _next_attempt(self, wait: float) -> str:
        """Announces the retry. Only a long wait gets a time, because each new time costs a status write."""
        when = f" at {format_time(self._clock.now() + timedelta(seconds=wait))}" if wait > REPORT_AFTER else ""
        return f"The operator tries again{when}"


def _request_digest(parent: Parent) -> str:
    """Returns a digest that changes with the spec, the annotations and the start of the deletion."""
    meta = parent.metadata
    return digest([meta.generation, meta.annotations, meta.deleting])
