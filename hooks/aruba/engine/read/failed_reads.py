"""Lets replicas agree on whether the cloud can be read, through the condition CloudUnreadable (protocol §8.1).

A failed read may only mean that this replica lacks the API key or a connection, while another replica has both. If each
reported its own result, they would overwrite each other without end, because every write starts another pass. So:

1. A failed read first only sets the condition. The next passes follow quickly, and may reach any replica.
2. A read that starts after the failure and succeeds clears the condition. It then stands in for the
   cache that the failing replica lacks: failures are ignored until the next read is due.
3. The rest of the status shows the failure only if no replica has cleared the condition in time.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from hooks.common.kube_types.conditions import Condition, condition_of, with_transition_time
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time, parse_time

UNREADABLE = "CloudUnreadable"
CONFIRMATION_TIME = timedelta(seconds=15)
"""How long all reads must fail before the status shows the failure."""
CONFIRMATION_INTERVAL = 2.0
"""Seconds between the passes during that time. Several passes are needed, so that each replica probably gets one."""
SUCCESS_VALIDITY = timedelta(seconds=15)
"""How long a read that has cleared the condition outweighs later failures, even if the next read is due earlier."""
_FAILED = Condition(UNREADABLE, "True", "ReadFailed", "The last attempt to read the cloud has failed")
_SUCCEEDED = Condition(UNREADABLE, "False", "ReadSucceeded", "")


class AgreedStatus(NamedTuple):
    """The status to store after a failed read."""

    status: Raw
    needs_confirmation: bool = False
    """Whether the next pass must follow after `CONFIRMATION_INTERVAL`."""


def has_failed_read(status: Raw) -> bool:
    """Whether a read has failed, and none has succeeded since."""
    return condition_of(status, UNREADABLE).get("status") == "True"


def not_before_failure(status: Raw, since: datetime, now: datetime) -> datetime:
    """Raises `since`, the earliest start of a usable reading, to the end of the failed read that the status records.

    A reading from before the failure proves nothing: the API key may have been revoked since. One second is added,
    because the recorded times have whole seconds.
    """
    first_failed_at = _transition_time(status) if has_failed_read(status) else None
    reported_at = parse_time(str(status.get("readFailure") or "").partition(" ")[0])
    failed_at = max(filter(None, (first_failed_at, reported_at)), default=None)
    if failed_at is None:
        return since
    return max(since, min(failed_at + timedelta(seconds=1), now))


def after_failed_read(
    stored: Raw, proposed: Raw, now: datetime, *, is_urgent: bool, fresh_since: datetime | None = None
) -> AgreedStatus:
    """Chooses between the stored status and the proposed one, which shows the failure.

    `is_urgent`: the proposed status must be stored at once, for example because it is the response to an edit.
    `fresh_since`: the time since which a reading would have been recent enough for this pass.
    """
    proposed = _with_condition(proposed, condition_of(stored, UNREADABLE))
    if proposed == stored:
        return AgreedStatus(stored)
    if is_urgent:
        return AgreedStatus(_with_transition(proposed, _FAILED, now))
    changed_at = _transition_time(stored)
    age = abs(now - changed_at) if changed_at else timedelta.max  # another replica's clock may be ahead
    if not has_failed_read(stored):
        is_recent_enough = fresh_since and changed_at and fresh_since <= changed_at <= now
        if is_recent_enough or age < SUCCESS_VALIDITY:
            return AgreedStatus(stored)
        return AgreedStatus(_with_transition(stored, _FAILED, now), needs_confirmation=True)
    if age < CONFIRMATION_TIME:
        return AgreedStatus(stored, needs_confirmation=True)
    return AgreedStatus(proposed)


def after_successful_read(stored: Raw, proposed: Raw, now: datetime) -> Raw:
    """Returns the proposed status with the condition cleared. An object whose reads never failed has no condition."""
    proposed = _with_condition(proposed, condition_of(stored, UNREADABLE))
    return _with_transition(proposed, _SUCCEEDED, now) if has_failed_read(stored) else proposed


def _transition_time(status: Raw) -> datetime | None:
    return parse_time(condition_of(status, UNREADABLE).get("lastTransitionTime"))


def _with_transition(status: Raw, condition: Condition, now: datetime) -> Raw:
    before = condition_of(status, UNREADABLE)
    condition = condition._replace(observedGeneration=status.get("observedGeneration", 0))
    return _with_condition(status, with_transition_time(condition, before, format_time(now)))


def _with_condition(status: Raw, condition: Mapping[str, Any]) -> Raw:
    """Sets the condition, unless it is empty. It keeps its position, because another order is another status."""
    if not condition:
        return status
    conditions = list(status.get("conditions", ()))
    if not condition_of(status, UNREADABLE):
        conditions.append(condition)
    return {**status, "conditions": [condition if item.get("type") == UNREADABLE else item for item in conditions]}
