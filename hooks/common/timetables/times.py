"""The times of a cron expression in a time zone, as UTC.

As in Debian's cron, a fixed hour runs once when daylight saving time ends, and right after the gap when it begins.
"""

import re
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from difflib import get_close_matches
from functools import cache, lru_cache
from itertools import islice
from typing import NamedTuple
from zoneinfo import ZoneInfo, available_timezones

from cronsim import CronSim, CronSimError

from hooks.common.timetables.cron import EXPRESSION_PATTERN, EXPRESSION_RULE, to_debian

_REFERENCE_TIME = datetime(2024, 1, 1, tzinfo=UTC)
"""Spans are measured from a fixed time, so that they do not change from pass to pass."""
_SAMPLED_SPANS = 200
_OFFSET = re.compile(r"(?i)(?:gmt|utc)? ?([-+])(\d\d?)(?::?00)?")
_FIELD_RULES = {
    "minute": "use a number from 0 to 59",
    "hour": "use 0 to 23. A range must not wrap around, so write 22-2 as 22-23,0-2",
    "day-of-month": "use days that the month has. A range must not wrap around, so write 28-3 as 28-31,1-3",
    "month": "use 1 to 12, or JAN to DEC. A range must not wrap around, so write NOV-FEB as NOV-DEC,JAN-FEB",
    "day-of-week": (
        "use 0 to 6, or SUN to SAT. A range must not wrap around, so write SAT-SUN as SAT,SUN and FRI-MON as "
        "FRI-SAT,SUN-MON"
    ),
}
"""How to write each field, by its name in the library's errors."""


class Timetable(NamedTuple):
    """A valid cron expression in Debian's dialect, with its time zone."""

    expression: str
    zone: str

    def times_after(self, start: datetime) -> Iterator[datetime]:
        """Yields the times in order. The library can repeat a time at a change of daylight saving time."""
        for local in CronSim(self.expression, start.astimezone(ZoneInfo(self.zone))):
            if (time := local.astimezone(UTC)) > start:
                yield (start := time)

    def next_after(self, start: datetime) -> datetime:
        return next(self.times_after(start))

    def latest(self, after: datetime, now: datetime) -> datetime | None:
        """Returns the last time in this period. It searches the recent past first, because an outage may be long."""
        for start in (now - timedelta(days=1), now - timedelta(days=32), after):
            found = None
            for time in self.times_after(max(start, after)):
                if time > now:
                    break
                found = time
            if found or start <= after:
                return found
        return None


@lru_cache(256)
def longest_span(timetable: Timetable, runs: int) -> timedelta:
    """Returns the longest time from one run until this many further runs have started."""
    times: list[datetime] = []
    for time in islice(timetable.times_after(_REFERENCE_TIME), runs + _SAMPLED_SPANS):
        times.append(time)
        if time.year > _REFERENCE_TIME.year + 30:  # longer than any retention, and the calendar has an end
            break
    spans = (end - start for start, end in zip(times, times[runs:], strict=False))
    return max(spans, default=times[-1] - times[0])


def parse_timetable(expression: str, zone: str, place: str = "spec") -> Timetable | str:
    """Returns the timetable, or what is wrong with the fields `schedule` and `timeZone` below `place`."""
    if zone not in _zones():
        return f"{place}.timeZone {zone!r} is unknown: {_suggest_zone(zone)}"
    timetable = Timetable(to_debian(expression), zone)
    if not (re.fullmatch(EXPRESSION_PATTERN, expression) and timetable.expression):
        return f"{place}.schedule {expression!r} {EXPRESSION_RULE}"
    try:
        timetable.next_after(_REFERENCE_TIME)
    except CronSimError as error:
        field = str(error).removeprefix("Bad ")
        step = _FIELD_RULES.get(field, "use minute, hour, day, month and day of the week")
        return f"{place}.schedule {expression!r} has an invalid {field}: {step}"
    except StopIteration:
        return f"{place}.schedule {expression!r} matches no date: correct its day or month"
    return timetable


def _suggest_zone(zone: str) -> str:
    """Suggests only similar names of places. Similar abbreviations, such as PST and EST, are hours apart."""
    if offset := _OFFSET.fullmatch(zone):
        fixed = f"Etc/GMT{'-' if offset[1] == '+' else '+'}{int(offset[2])}"
        if fixed in _zones():
            return (
                f"use a place such as Europe/Rome, which follows daylight saving time, or {fixed} for this fixed "
                "offset (these names have the opposite sign)"
            )
    names = {name.lower(): name for name in sorted(_zones())}
    places = {lower: name for lower, name in names.items() if "/" in name and not name.startswith("Etc/")}
    places |= {lower.rpartition("/")[2]: name for lower, name in places.items()}
    similar = (places[lower] for lower in get_close_matches(zone.lower(), places, 1, cutoff=0.75) if len(zone) > 4)
    return f"use a name such as {(places | names).get(zone.lower()) or next(similar, 'Europe/Rome')}"


@cache
def _zones() -> frozenset[str]:
    """Returns the names of the time zones, without `localtime`, which differs between machines."""
    return frozenset(available_timezones() - {"localtime"})
