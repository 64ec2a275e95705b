"""Polling times, backoff and jitter, as pure functions of an object's own times and UID.

So every replica computes the same times, and none has to remember anything (protocol §8).
"""

import hashlib
from bisect import bisect_left, bisect_right
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from math import ceil, floor

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.times import parse_time
from hooks.common.webhook_api.replies import RetryLater
from hooks.common.webhook_api.requests import Parent

FIRST_POLLS = (0.3, 0.5, 0.9, 2.2, 5.5, 15.3, 20.5, 31.0, 40.5, 50.5, 60.5)
"""Seconds after the start of a phase at which the first lookups are due; a platform's jobs often end at round times."""
USUAL_FIRST_POLL = 2.2
"""Lookups before this time are only for jobs that may be quick."""
POLL_INTERVAL = 15.0
"""Seconds between later lookups."""
MAX_WAIT = 30.0
"""Seconds after which every waiting object gets a pass, in case an event was lost."""
MAX_RETRY_AFTER = 60.0
"""Seconds of the longest wait that a Kubernetes API can ask for. A longer one would delay edits and deletions."""
CHANGE_VISIBLE_AFTER = 60.0
"""Seconds that the cloud has to show an accepted change, before the operator sends it again."""
GROUP_WINDOW = 0.1
"""The part of a resync period within which the objects of one group are due, so that they share a listing."""


def poll_times(
    start: datetime, now: datetime, at_once: bool = False, first: float = USUAL_FIRST_POLL
) -> tuple[datetime | None, datetime]:
    """Returns the last time at which a lookup was due (None before the first), and the next one.

    `at_once`: the first lookup is due at the start, for kinds that are ready as soon as they exist.
    `first`: leaves out the other lookups before this many seconds.
    """
    elapsed = (now - start).total_seconds()
    offsets = (0.0,) * at_once + FIRST_POLLS[bisect_left(FIRST_POLLS, first) :]
    index = bisect_right(offsets, elapsed)
    if index < len(offsets):
        last = None if index == 0 else start + timedelta(seconds=offsets[index - 1])
        return last, start + timedelta(seconds=offsets[index])
    intervals = int((elapsed - offsets[-1]) // POLL_INTERVAL)
    last = start + timedelta(seconds=offsets[-1] + intervals * POLL_INTERVAL)
    return last, last + timedelta(seconds=POLL_INTERVAL)


@lru_cache(1024)
def jitter(uid: str, cycle: int = 0) -> float:
    """Returns a number in [0, 1) that depends only on the object, so that no random source is needed."""
    digest = hashlib.sha256(f"{uid}/{cycle}".encode()).digest()
    return int.from_bytes(digest[:4], "big") / 2**32


def backoff(elapsed: float, uid: str, cap: float = 60.0) -> float:
    """Returns the seconds to wait after a failed request: half the time already spent, with jitter, up to `cap`."""
    base = min(max(2.0, elapsed * 0.5), cap)
    return base * (0.8 + 0.4 * jitter(uid, int(elapsed)))


def resync_times(period: timedelta, group: str, uid: str, now: datetime) -> tuple[datetime, datetime]:
    """Returns the last and the next time at which an object at rest is due.

    The objects of a group (a collection) are due close together, the groups spread over the whole period. The times are
    0.95 periods apart and a reading may be 0.1 periods older, so a change is noticed within 1.05 periods.
    """
    step = period.total_seconds() * 0.95
    offset = jitter(group) * step + jitter(uid) * step * GROUP_WINDOW
    cycle = floor((now.timestamp() - offset) / step)
    last = datetime.fromtimestamp(cycle * step + offset, UTC)
    return last, last + timedelta(seconds=step)


def retry_kubernetes(parent: Parent, failure: KubeFailure, now: datetime, prefix: str = "") -> RetryLater:
    """Returns a 429 after a failed call to Kubernetes: the pass knows too little to report anything.

    The API server chooses the wait, up to `MAX_RETRY_AFTER`. Otherwise it grows with the time in the phase.
    """
    delay = backoff(seconds_in_phase(parent, now), parent.metadata.uid, cap=POLL_INTERVAL)
    wait = min(failure.retry_after or min(delay, POLL_INTERVAL), MAX_RETRY_AFTER)
    return RetryLater(max(1, ceil(wait)), f"{prefix}{failure.text}")


def last_progress(status: Raw) -> datetime | None:
    """Returns when the phase began or last made progress."""
    return parse_time(status.get("lastProgressTime") or status.get("phaseStartTime"))


def seconds_in_phase(parent: Parent, now: datetime) -> float:
    """Returns the seconds since the phase began, or since the object was created."""
    start = last_progress(parent.status or {}) or parent.metadata.creationTimestamp or now
    return (now - start).total_seconds()
