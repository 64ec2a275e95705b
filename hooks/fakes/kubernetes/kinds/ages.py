"""Formats ages like kubectl: `5s`, `4m30s`, `3h`, `12d`."""

from datetime import datetime
from typing import Any

_SECOND, _MINUTE, _HOUR, _DAY = 1, 60, 3600, 86400
_YEAR = 365 * _DAY
_SUFFIXES = {_SECOND: "s", _MINUTE: "m", _HOUR: "h", _DAY: "d", _YEAR: "y"}
_STEPS = (
    (2 * _MINUTE, _SECOND, None),
    (10 * _MINUTE, _MINUTE, _SECOND),
    (3 * _HOUR, _MINUTE, None),
    (8 * _HOUR, _HOUR, _MINUTE),
    (2 * _DAY, _HOUR, None),
    (8 * _DAY, _DAY, _HOUR),
    (2 * _YEAR, _DAY, None),
    (8 * _YEAR, _YEAR, _DAY),
)
"""Upper limit in seconds, unit, and the smaller unit that is also shown."""
UNKNOWN = "<unknown>"


def format_age(moment: Any, now: datetime) -> str:
    """Returns the age of an RFC 3339 timestamp."""
    if not isinstance(moment, str):
        return UNKNOWN
    try:
        return human_duration((now - datetime.fromisoformat(moment)).total_seconds())
    except (TypeError, ValueError):
        return "<invalid>"


def human_duration(span: float) -> str:
    """Formats seconds with at most two units, like apimachinery's `HumanDuration`."""
    seconds = int(span)
    if seconds < 0:
        return "0s" if seconds >= -1 else "<invalid>"
    unit, subunit = next(((unit, subunit) for limit, unit, subunit in _STEPS if seconds < limit), (_YEAR, None))
    rest = seconds % unit // subunit if subunit else 0
    whole = f"{seconds // unit}{_SUFFIXES[unit]}"
    return f"{whole}{rest}{_SUFFIXES[subunit]}" if subunit and rest else whole
