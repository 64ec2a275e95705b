"""The functions for durations that Helm has since 4.3, and that its library lacks.

Each argument arrives as the text that Go prints for it, because JSON would turn a `time.Duration` into a number of
nanoseconds, and a number counts as seconds. The calculations repeat Go's steps, so that they round alike.
"""

import re
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import NamedTuple

from hooks.component.render.fault import BadInput

_SECOND, _MINUTE, _HOUR = 10**9, 60 * 10**9, 3600 * 10**9
_UNITS = {"ns": 1, "us": 10**3, "µs": 10**3, "μs": 10**3, "ms": 10**6, "s": _SECOND, "m": _MINUTE, "h": _HOUR}
_MIN, _MAX = -(2**63), 2**63 - 1
_PART = re.compile(rf"(?=\.?\d)(\d*)(?:\.(\d*))?({'|'.join(_UNITS)})", re.ASCII)
_DURATION = re.compile(rf"[-+]?(?:{_PART.pattern})+", re.ASCII)
_HEXADECIMAL = re.compile(r"[-+]?0x[0-9a-f_.]+p[-+]?[0-9_]+", re.IGNORECASE)
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_TO_DATE = 'toDate "2006-01-02T15:04:05Z07:00"'
_AS_DURATION = f' | {_TO_DATE} | ({_TO_DATE} "{_EPOCH.isoformat()}").Sub'
"""Subtracting two times is the only way in which a template gets a `time.Duration`, with all its methods."""


class DurationFunction(NamedTuple):
    call: Callable[..., object]
    cast: str
    """Template code that gives the result its Go type."""


def _parse(text: str) -> int | None:
    """Returns the nanoseconds of a duration such as `1h30m`, or of a number of seconds."""
    text = text.strip()
    if _DURATION.fullmatch(text):
        total = sum(_parse_part(*part) for part in _PART.findall(text))
        nanoseconds = -total if text.startswith("-") else total
        return nanoseconds if _MIN <= nanoseconds <= _MAX else None
    with suppress(ValueError, OverflowError):
        seconds = float.fromhex(text.replace("_", "")) if _HEXADECIMAL.fullmatch(text) else float(text)
        nanoseconds = int(seconds * _SECOND)
        if text.isascii() and _MIN <= nanoseconds <= _MAX:
            return nanoseconds
    return None


def _parse_part(whole: str, fraction: str, unit: str) -> int:
    digits = fraction[:18]  # Go ignores the digits that do not fit into an integer
    return int(whole or 0) * _UNITS[unit] + int(int(digits or 0) * (_UNITS[unit] / 10.0 ** len(digits)))


def _divide(nanoseconds: int, unit: int) -> tuple[int, int]:
    """Returns the quotient and the remainder, with rounding toward zero."""
    whole, rest = divmod(abs(nanoseconds), unit)
    return (-whole, -rest) if nanoseconds < 0 else (whole, rest)


def _count_whole(unit: int, text: str) -> int:
    return _divide(_parse(text) or 0, unit)[0]


def _count(unit: int, text: str) -> float:
    whole, rest = _divide(_parse(text) or 0, unit)
    return whole + rest / unit


def _require(text: str) -> str:
    nanoseconds = _parse(text)
    if nanoseconds is None:
        raise BadInput("the argument must be a duration such as 1h30m, or a number of seconds")
    return _time_before_epoch(nanoseconds)


def _to_multiple(is_rounded: bool, text: str, step_text: str) -> str:
    nanoseconds, step = _parse(text) or 0, _parse(step_text) or 0
    if step > 0:
        whole, rest = _divide(nanoseconds, step)
        if is_rounded and 2 * abs(rest) >= step:
            whole += 1 if rest > 0 else -1
        nanoseconds = max(_MIN, min(whole * step, _MAX))
    return _time_before_epoch(nanoseconds)


def _time_before_epoch(nanoseconds: int) -> str:
    """Returns the input of `_AS_DURATION`."""
    seconds, rest = divmod(-nanoseconds, _SECOND)
    return f"{_EPOCH + timedelta(seconds=seconds):%Y-%m-%dT%H:%M:%S}.{rest:09}Z"


FUNCTIONS = {
    "mustToDuration": DurationFunction(_require, _AS_DURATION),
    "durationRoundTo": DurationFunction(partial(_to_multiple, True), _AS_DURATION),
    "durationTruncateTo": DurationFunction(partial(_to_multiple, False), _AS_DURATION),
    "durationNanoseconds": DurationFunction(partial(_count_whole, 1), " | int64"),
    "durationMicroseconds": DurationFunction(partial(_count_whole, 10**3), " | int64"),
    "durationMilliseconds": DurationFunction(partial(_count_whole, 10**6), " | int64"),
    "durationSeconds": DurationFunction(partial(_count, _SECOND), " | float64"),
    "durationMinutes": DurationFunction(partial(_count, _MINUTE), " | float64"),
    "durationHours": DurationFunction(partial(_count, _HOUR), " | float64"),
    "durationDays": DurationFunction(lambda text: _count(_HOUR, text) / 24, " | float64"),
    "durationWeeks": DurationFunction(lambda text: _count(_HOUR, text) / 24 / 7, " | float64"),
}
