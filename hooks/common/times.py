"""RFC 3339 times and Go durations, as objects and settings contain them.

Durations follow Go's rules. The library durationpy accepts `1d` and negative values, and reads `1mm` as 30 days.
"""

import re
from datetime import UTC, datetime, timedelta

MAX_DURATION = 8760 * 3600.0
"""A year in seconds. Times could overflow with longer durations."""
MAX_TEXT_LENGTH = 64
"""Characters of a duration or a time. The search for units takes quadratic time in a text of digits."""
EARLIEST, LATEST = datetime(1000, 1, 1, tzinfo=UTC), datetime(9000, 1, 1, tzinfo=UTC)
"""Between these times, neither adding a duration nor changing the time zone overflows."""
_UNITS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1.0, "m": 60.0, "h": 3600.0}
_PART = re.compile(r"(\d+(?:\.\d*)?|\.\d+)(ns|us|µs|ms|s|m|h)")


def parse_duration(text: str, limit: float = MAX_DURATION) -> timedelta:
    """Parses a Go duration such as `10m`, `1h30m` or `500ms`. Raises ValueError for anything else, also for signs.

    A longer duration counts as `limit` seconds, because users write a huge one to say "never".
    """
    total, offset = 0.0, 0
    for part in _PART.finditer(text[:MAX_TEXT_LENGTH]):
        if part.start() != offset:
            break
        total += float(part[1]) * _UNITS[part[2]]
        offset = part.end()
    if text == "0":
        return timedelta()
    if not text or offset != len(text):
        raise ValueError(f"{text[:MAX_TEXT_LENGTH]!r} is not a duration: write it like 90s, 10m or 1h30m")
    return timedelta(seconds=min(total, limit))


def format_duration(span: timedelta) -> str:
    """Formats a duration as Go does: `10m0s`, `1h0m0s`, `2.5s`."""
    seconds = span.total_seconds()
    hours, rest = divmod(seconds, 3600)
    minutes, rest = divmod(rest, 60)
    text = f"{rest:.3f}".rstrip("0").rstrip(".") + "s"
    if hours:
        return f"{int(hours)}h{int(minutes)}m{text}"
    return f"{int(minutes)}m{text}" if minutes else text


def parse_time(text: object) -> datetime | None:
    """Parses an RFC 3339 time, limited to EARLIEST and LATEST. Returns None for anything else."""
    if not isinstance(text, str) or len(text) > MAX_TEXT_LENGTH:
        return None
    try:
        at = datetime.fromisoformat(text)
    except ValueError:
        return None
    return min(max(at if at.tzinfo else at.replace(tzinfo=UTC), EARLIEST), LATEST)


def format_time(at: datetime) -> str:
    """Formats a time in UTC with whole seconds, as Kubernetes does: `2026-07-01T08:00:00Z`."""
    return at.astimezone(UTC).isoformat()[:19] + "Z"


def format_precise(at: datetime) -> str:
    """Formats a time in UTC with milliseconds, for times that a poll schedule starts at: `2026-07-01T08:00:00.250Z`."""
    return at.astimezone(UTC).isoformat(timespec="milliseconds")[:23] + "Z"
