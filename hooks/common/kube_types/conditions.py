"""`metav1.Condition` and the rule for its `lastTransitionTime`."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.text import one_line

MAX_CONDITION_MESSAGE = 1024
"""Characters of a condition's message. `status.message` has the full text."""


class Condition(NamedTuple):
    """A condition without its time, which `with_transition_time` adds."""

    type: str
    status: str
    reason: str
    message: str
    observedGeneration: int = 0


def with_transition_time(condition: Condition, before: Mapping[str, Any] | None, now: str) -> dict[str, Any]:
    """Returns the condition for the status. `lastTransitionTime` changes only if the condition's status changes."""
    unchanged = before is not None and before.get("status") == condition.status and before.get("lastTransitionTime")
    since = before["lastTransitionTime"] if unchanged and before is not None else now
    return {
        "type": str(condition.type),  # members of an enum take much longer to encode
        "status": condition.status,
        "reason": str(condition.reason),
        "message": _clean_message(condition.message),
        "observedGeneration": condition.observedGeneration,
        "lastTransitionTime": since,
    }


def _clean_message(message: str) -> str:
    """Returns short printable text unchanged, with its repeated spaces."""
    is_clean = len(message) <= MAX_CONDITION_MESSAGE and message.isprintable()
    return message if is_clean else one_line(message, MAX_CONDITION_MESSAGE)


def conditions_by_type(conditions: Any) -> dict[str, dict[str, Any]]:
    """Returns the conditions of a status by type, without malformed items."""
    found = {}
    for item in conditions if isinstance(conditions, list) else ():
        if isinstance(item, dict) and isinstance(item.get("type"), str):
            found[item["type"]] = item
    return found


def ready_condition(live: Raw) -> Raw:
    """Returns the condition `Ready` of an object, or an empty dict."""
    return condition_of(dict_at(live, "status"), "Ready")


def has_condition(live: Raw, name: str) -> bool:
    """Whether this condition of an object is True."""
    return condition_of(dict_at(live, "status"), name).get("status") == "True"


def condition_of(status: dict[str, Any] | None, name: object) -> dict[str, Any]:
    """Returns one condition of a status as `conditions_by_type` would, or an empty one."""
    conditions = status.get("conditions") if status and name else None
    for item in reversed(conditions) if isinstance(conditions, list) else ():
        if isinstance(item, dict) and item.get("type") == name:
            return item
    return {}
