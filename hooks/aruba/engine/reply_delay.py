"""Delays a reply that changes nothing: for a lookup that is about to be due, or while related objects are changing.

Metacontroller calls for each change of a related object, but merges all events that arrive during a call (mc §3.2).
"""

from collections.abc import Awaitable, Callable

from hooks.aruba.engine.report.reply import METADATA_PATCHED
from hooks.aruba.model.annotations import user_label
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.objects import Raw
from hooks.common.reconcile.reply_cache import RETRY_WHEN_STORED
from hooks.common.webhook_api.replies import Reply, SyncReply
from hooks.common.webhook_api.requests import SyncCall

SHORT_DELAY = 0.2
"""Seconds of delay if the object may have work as soon as the cloud finishes a job."""
LONG_DELAY = 0.6
"""Seconds of delay if the object is at rest, or a related object has not sent its request yet."""
BUSY_FACTOR = 5
"""Multiplies both delays while a third of the workers are waiting."""
DELAY_PER_OBJECT = 0.01
"""Seconds for each related object. The owner of thousands would otherwise take a whole core while they are deleted."""
MAX_DELAY = 5.0
MAX_POLL_WAIT = 0.6
"""Maximum total seconds that a call may block until the next polls."""
MAX_POLL_WAITERS = 2
"""Maximum number of calls that may block until a poll. Many new objects would otherwise occupy all workers."""
MAX_WAITING_WORKERS = 18
"""Metacontroller's workers of one kind that all replicas together may keep waiting; the docs ask for 20 or more."""
_CHANGING_PHASES = (None, Phase.PENDING, Phase.DELETED, *TIMED)


class ReplyDelayer:
    """Delays the replies of one kind."""

    def __init__(self, sleep: Callable[[float], Awaitable[None]], replicas: int) -> None:
        self._sleep = sleep
        self._waiting, self._max_waiting = 0, max(1, MAX_WAITING_WORKERS // replicas)

    async def reconcile_through_polls(self, call: SyncCall, reconcile: Callable[[], Awaitable[Reply]]) -> Reply:
        """Returns the reply of `reconcile`. If a lookup is about to be due, it waits and reconciles again."""
        reply, budget = await reconcile(), MAX_POLL_WAIT
        if _is_suspended(call):
            return reply
        while (seconds := _seconds_until_poll(call, reply)) <= budget and await self._wait(seconds, MAX_POLL_WAITERS):
            reply, budget = await reconcile(), budget - seconds
        return reply

    def delay(self, call: SyncCall, reply: Reply) -> Awaitable[object] | None:
        """Returns the wait before the reply is sent, or None. Implements `Controller.delay`."""
        busy = self._waiting >= self._max_waiting / 3
        seconds = 0.0 if _is_suspended(call) else _delay_for_related(call, reply, busy=busy)
        return self._wait(seconds, self._max_waiting) if seconds else None

    async def _wait(self, seconds: float, limit: int) -> bool:
        """Sleeps and returns True, unless `limit` calls are already waiting: other objects need workers too."""
        if not seconds or self._waiting >= min(limit, self._max_waiting):
            return False
        self._waiting += 1
        try:
            await self._sleep(seconds)
        finally:
            self._waiting -= 1
        return True


def _is_suspended(call: SyncCall) -> bool:
    """Whether the object is suspended. Its reply is not delayed, as it could overwrite what `undelete` writes."""
    return condition_of(call.parent.status, "Suspended").get("status") == "True"


def _seconds_until_poll(call: SyncCall, reply: Reply) -> float:
    """Returns the seconds until the next lookup if the reply would only ask for a call at that time, else 0."""
    if isinstance(reply, SyncReply) and _waits_for_cloud(reply.status) and reply.status == call.parent.status:
        return reply.resyncAfterSeconds and reply.resyncAfterSeconds + 0.001  # it is rounded
    return 0.0


def _delay_for_related(call: SyncCall, reply: Reply, busy: bool) -> float:
    """Returns the delay while related objects change. If `busy`, only their last step is worth a quick reply."""
    status = call.parent.status or {}
    same_status = isinstance(reply, SyncReply) and reply.status == status
    unchanged = reply is RETRY_WHEN_STORED or reply is METADATA_PATCHED or same_status
    if not unchanged or _waits_for_cloud(status):
        return 0.0
    related = _awaited_objects(call, status)
    changing = [item.get("status") or {} for item in related if _is_changing(item, call.finalizing)]
    if not changing:
        return 0.0
    at_rest = status.get("phase") == Phase.ACTIVE and not call.finalizing
    soon = all(map(_is_nearly_done, changing)) if busy else not any(map(_waits_for_others, changing))
    delay = (SHORT_DELAY if soon and not at_rest else LONG_DELAY) * (BUSY_FACTOR if busy else 1)
    max_delay = min(MAX_DELAY, reply.resyncAfterSeconds / 3) if isinstance(reply, SyncReply) else MAX_DELAY
    return min(max(delay, DELAY_PER_OBJECT * len(related)), max_delay)


def _awaited_objects(call: SyncCall, status: Raw) -> list[Raw]:
    """Returns the related objects without the Namespaces. Until it is Active, its users and children wait for it."""
    related = [item for name, group in call.related.items() if name != "Namespace.v1" for item in group.values()]
    if call.finalizing or status.get("phase") == Phase.ACTIVE:
        return related
    return [item for item in related if not _depends_on(item, call.parent.metadata.uid)]


def _depends_on(item: Raw, uid: str) -> bool:
    labels = item["metadata"].get("labels") or {}
    return user_label(uid) in labels or uid in labels.values()


def _is_changing(item: Raw, finalizing: bool) -> bool:
    """Whether a related object is changing. Its deletion counts only if this object is being deleted too."""
    phase = (item.get("status") or {}).get("phase")
    deleting = item["metadata"].get("deletionTimestamp")
    return finalizing and phase != Phase.FAILED if deleting else phase in _CHANGING_PHASES


def _waits_for_cloud(status: Raw) -> bool:
    return condition_of(status, status.get("phase")).get("reason") == Reason.SYNCHRONIZING


def _is_nearly_done(status: Raw) -> bool:
    return _waits_for_cloud(status) or status.get("phase") == Phase.DELETED


def _waits_for_others(status: Raw) -> bool:
    reason = condition_of(status, "Ready").get("reason")
    return reason in ("WaitingForReferences", "ChildrenExist", "InUse")
