"""Delays a reply that changes nothing: for a lookup that is about to be due, or while related objects are changing.

Metacontroller calls for each change of a related object, but merges all events that arrive during a call (mc §3.2).
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from hooks.aruba.engine.report.reply import CLAIMED
from hooks.aruba.model.annotations import user_label
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.contract.replies import Reply, SyncReply
from hooks.contract.requests import SyncCall
from hooks.meta.conditions import condition_of
from hooks.meta.objects import Raw
from hooks.runtime.replies import BEHIND

SHORT = 0.2
"""Seconds if the object may have work as soon as the cloud finishes a job."""
LONG = 0.6
"""Seconds if it is at rest, or a related object has not even sent its request."""
IN_A_CROWD = 5
"""How many times longer both are while a third of the workers wait."""
PER_OBJECT = 0.01
"""Seconds for each related object. The owner of thousands would otherwise take a whole core while they are deleted."""
LONGEST = 5.0
FOR_LOOKUPS = 0.6
"""Seconds that a call waits in all for lookups that are about to be due."""
LOOKING = 2
"""Calls that may wait for a lookup. A crowd of new objects would otherwise hold all workers, and delay other users."""
WORKERS = 18
"""Metacontroller's workers of one kind that all replicas together may keep waiting; the docs ask for 20 or more."""
_CHANGING = (None, Phase.PENDING, Phase.DELETED, *TIMED)


class Pauses:
    """The delayed replies of one kind."""

    def __init__(self, sleep: Callable[[float], Awaitable[None]], replicas: int) -> None:
        self._sleep = sleep
        self._waiting, self._most = 0, max(1, WORKERS // replicas)

    async def reply(self, call: SyncCall, reconcile: Callable[[], Awaitable[Reply]]) -> Reply:
        """Returns the reply of `reconcile`. If a lookup is about to be due, it waits and reconciles again."""
        reply, left = await reconcile(), FOR_LOOKUPS
        if _suspended(call):
            return reply
        while (seconds := _until_lookup(call, reply)) <= left and await self._wait(seconds, LOOKING):
            reply, left = await reconcile(), left - seconds
        return reply

    def delay(self, call: SyncCall, reply: Reply) -> Awaitable[object] | None:
        """See `Controller.delay`."""
        seconds = 0.0 if _suspended(call) else _for_related(call, reply, crowded=self._waiting >= self._most / 3)
        return self._wait(seconds, self._most) if seconds else None

    async def _wait(self, seconds: float, most: int) -> bool:
        """Waits, unless `most` calls wait already: other objects need workers too. Returns whether it did."""
        if not seconds or self._waiting >= min(most, self._most):
            return False
        self._waiting += 1
        try:
            await self._sleep(seconds)
        finally:
            self._waiting -= 1
        return True


def _suspended(call: SyncCall) -> bool:
    """`undelete` writes the status of such an object, and a late reply would replace it."""
    return condition_of(call.parent.status, "Suspended").get("status") == "True"


def _until_lookup(call: SyncCall, reply: Reply) -> float:
    """Returns the seconds until the next lookup if the reply would only ask for a call at that time, else 0."""
    if isinstance(reply, SyncReply) and _waits_for_cloud(reply.status) and reply.status == call.parent.status:
        return reply.resyncAfterSeconds and reply.resyncAfterSeconds + 0.001  # it is rounded
    return 0.0


def _for_related(call: SyncCall, reply: Reply, crowded: bool) -> float:
    """`crowded`: many objects wait, so each step of a related object takes seconds, and only its last one is urgent."""
    own = call.parent.status or {}
    unchanged = reply is BEHIND or reply is CLAIMED or (isinstance(reply, SyncReply) and reply.status == own)
    if not unchanged or _waits_for_cloud(own):
        return 0.0
    groups = (group for name, group in call.related.items() if name != "Namespace.v1")
    related = [item for group in groups for item in group.values()]
    if not call.finalizing and own.get("phase") != Phase.ACTIVE:  # it does not wait for its own users
        label = user_label(call.parent.metadata.uid)
        related = [item for item in related if label not in (item["metadata"].get("labels") or {})]
    changing = [item.get("status") or {} for item in related if _changes(item, call.finalizing)]
    if not changing:
        return 0.0
    at_rest = own.get("phase") == Phase.ACTIVE and not call.finalizing
    soon = all(map(_nearly_done, changing)) if crowded else not any(map(_waits_for_others, changing))
    usual = (SHORT if soon and not at_rest else LONG) * (IN_A_CROWD if crowded else 1)
    longest = min(LONGEST, reply.resyncAfterSeconds / 3) if isinstance(reply, SyncReply) else LONGEST
    return min(max(usual, PER_OBJECT * len(related)), longest)


def _changes(item: Raw, finalizing: bool) -> bool:
    """A deletion counts only for another deletion. Other objects do not wait for it, and may be deleted next."""
    phase = (item.get("status") or {}).get("phase")
    return finalizing and phase != Phase.FAILED if item["metadata"].get("deletionTimestamp") else phase in _CHANGING


def _waits_for_cloud(status: Raw) -> bool:
    return condition_of(status, status.get("phase")).get("reason") == Reason.SYNCHRONIZING


def _nearly_done(status: Raw) -> bool:
    return _waits_for_cloud(status) or status.get("phase") == Phase.DELETED


def _waits_for_others(status: Raw) -> bool:
    reason = condition_of(status, "Ready").get("reason")
    return reason in ("WaitingForReferences", "ChildrenExist", "InUse")
