"""Reads the status of a custom object for a health check: whether it is outdated, and what it says in its own words.

Conditions can be in `status.conditions`, or in the items of a list such as a route's `status.parents`.
"""

import re
from collections.abc import Iterator, Sequence

from hooks.common.advice.responses import without_attempt
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.text import one_line

_MAX_QUOTE_LENGTH = 200
_MAX_QUOTED_CONDITIONS = 2
_GENERATION = re.compile("[0-9]{1,18}")
_BAD_IF_TRUE = re.compile("Conflict|Degraded|Error|Fail|Invalid|Paused|Stalled")
_UNKNOWN = {"status": "Unknown", "reason": "", "message": ""}


def find_conditions(live: Raw) -> Iterator[Raw]:
    for holder in _condition_holders(dict_at(live, "status")):
        yield from (condition for condition in holder["conditions"] if isinstance(condition, dict))


def _condition_holders(status: Raw) -> Iterator[Raw]:
    items = (item for value in status.values() if isinstance(value, list) for item in value)
    for holder in (status, *items):
        if isinstance(holder, dict) and isinstance(holder.get("conditions"), list):
            yield holder


def is_current(part: Raw, live: Raw) -> bool:
    """Says whether a status or a condition may be about the current spec. Argo Rollouts writes the number as text."""
    observed, generation = str(part.get("observedGeneration")), live["metadata"].get("generation")
    return generation is None or not _GENERATION.fullmatch(observed) or int(observed) >= generation


def is_status_outdated(live: Raw) -> bool:
    """Says whether the whole status is about an older spec. Without a generation of its own, its conditions tell."""
    status = dict_at(live, "status")
    parts = [status] if "observedGeneration" in status else find_conditions(live)
    dated = [part for part in parts if "observedGeneration" in part]
    return bool(dated) and not any(is_current(part, live) for part in dated)


def with_only_conditions(live: Raw, kept: Sequence[Raw]) -> Raw:
    """Returns the object with all other conditions Unknown. Removing them would make an expression with `all` true."""
    hidden_ids = set(map(id, find_conditions(live))) - set(map(id, kept))

    def copy(value: object) -> object:
        if isinstance(value, list):
            return [copy(item) for item in value]
        if not isinstance(value, dict):
            return value
        if id(value) in hidden_ids:
            return value | _UNKNOWN
        return {name: copy(member) for name, member in value.items()}

    return live | {"status": copy(live["status"])}


def describe_status(live: Raw) -> str:
    """Returns what the status says about an object that is not ready, or an empty text."""
    status = dict_at(live, "status")
    if message := _join(status.get("message")):
        return message
    if status.get("phaseReason"):  # as in CloudNativePG
        return _join(status.get("phase"), status["phaseReason"])
    unmet = (entry for entry in find_conditions(live) if is_current(entry, live) and _is_unmet(entry))
    quotes = list(dict.fromkeys(map(describe_condition, unmet)))[:_MAX_QUOTED_CONDITIONS]
    states = (f"its {name} is {_join(status[name])}" for name in ("phase", "health") if _join(status.get(name)))
    return "; ".join(quotes) or ", and ".join(states)


def describe_condition(condition: Raw) -> str:
    summary = _join(f"condition {condition.get('type')} is {condition.get('status')}")
    detail = _join(condition.get("reason"), condition.get("message"))
    if condition.get("message"):
        return detail
    return f"{summary} ({detail})" if detail else summary


def _is_unmet(condition: Raw) -> bool:
    is_bad_if_true = bool(_BAD_IF_TRUE.search(str(condition.get("type"))))
    return (condition.get("status") == "True") == is_bad_if_true


def _join(*parts: object) -> str:
    return ": ".join(
        one_line(without_attempt(part), _MAX_QUOTE_LENGTH) for part in parts if part and isinstance(part, str)
    )
