"""Remembers the last status that this replica replied for each object, so that most passes need no live read.

Metacontroller calls with a cached object, which may not show our last reply yet (mc §3.5). A replica that remembers
nothing reads the live object to find that out, so this memory only saves requests.

With several replicas, a pass that skips the live read may overwrite a newer status once. The create protocol allows for
that.
"""

from collections.abc import Callable
from enum import Enum, auto
from typing import NamedTuple

from cachetools import LRUCache, TTLCache
from msgspec.json import encode

from hooks.common.kube_types.objects import Raw
from hooks.common.webhook_api.replies import RetryLater, SyncReply
from hooks.common.webhook_api.requests import Parent

MAX_OBJECTS = 10_000
TTL = 60.0
"""Seconds; longer than the longest wait of an object that is not at rest."""
MIN_LAG, MAX_LAG = 2.0, 10.0
"""A reply that no call shows may be lost after half its requeue time, kept between these seconds."""
USUAL_VERSIONS = 4
"""Versions that an object has once it is ready, for example while it gets its user."""
RETRY_WHEN_STORED = RetryLater(15, "the object in the call does not reflect the last reply yet")
"""The event of that reply starts the next pass. The time only counts if the reply was lost."""


class CallFreshness(Enum):
    """What a webhook call shows, compared with this replica's last reply."""

    CURRENT = auto()
    """The status of that reply."""
    BEHIND = auto()
    """The status from before that reply. Metacontroller calls again when its cache has the new one."""
    UNKNOWN = auto()


class _LastReply(NamedTuple):
    """Digests of the status in a call and in its reply."""

    received: int | None
    replied: int
    version: str | None
    """The version that had the status already; None if the object got a new version."""
    store_deadline: float


class ReplyCache:
    """The last reply for each object, by UID."""

    def __init__(self, monotonic: Callable[[], float]) -> None:
        self._monotonic = monotonic
        self._last: TTLCache[str, _LastReply] = TTLCache(MAX_OBJECTS, TTL, monotonic)
        self._versions: LRUCache[str, tuple[str, int]] = LRUCache(MAX_OBJECTS // 10)

    def classify(self, parent: Parent) -> CallFreshness:
        """Classifies a call. Returns BEHIND once per reply, because Metacontroller may have failed to store it.

        A reply counts for one version only. Two replicas that each confirmed their own status in every new version
        would overwrite each other without end.
        """
        meta = parent.metadata
        last = self._last.get(meta.uid)
        if last is None:
            return CallFreshness.UNKNOWN
        received = _digest(parent.status)
        if received == last.replied:
            return CallFreshness.CURRENT if last.version in (None, meta.resourceVersion) else CallFreshness.UNKNOWN
        if received != last.received or self._monotonic() > last.store_deadline:
            return CallFreshness.UNKNOWN
        self._last[meta.uid] = last._replace(received=None)
        return CallFreshness.BEHIND

    def is_flapping(self, parent: Parent) -> bool:
        """Counts the versions of a ready object, and says whether this call shows a new one beyond the usual number.

        Two statuses that each look final replace each other without end if every call shows the one before.
        """
        meta = parent.metadata
        version, count = self._versions.get(meta.uid, ("", 0))
        if version == meta.resourceVersion:
            return False
        self._versions[meta.uid] = meta.resourceVersion, count + 1
        return count >= USUAL_VERSIONS

    def record(self, parent: Parent, reply: SyncReply) -> None:
        """Remembers the reply to a call that showed the current status."""
        meta, received = parent.metadata, _digest(parent.status)
        deadline = self._monotonic() + min(max(MIN_LAG, reply.resyncAfterSeconds / 2), MAX_LAG)
        if reply.status == parent.status:
            self._last[meta.uid] = _LastReply(None, received, meta.resourceVersion, deadline)
        else:
            self._last[meta.uid] = _LastReply(received, _digest(reply.status), None, deadline)


def _digest(status: Raw | None) -> int:
    """Returns a hash of the status that ignores the order of fields, which the API server changes."""
    return hash(encode(status or {}, order="sorted"))
