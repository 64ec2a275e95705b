"""Cron expressions with five fields, in UTC: numbers, `*`, ranges, steps, lists, and names of months and weekdays."""

import re
from datetime import datetime, timedelta
from typing import NamedTuple

_LIMITS = ((0, 59), (0, 23), (1, 31), (1, 12), (0, 7))
_NAMES = ("", "", "", "jan feb mar apr may jun jul aug sep oct nov dec", "sun mon tue wed thu fri sat")
_ITEM = re.compile(r"(?:\*|([0-9]{1,2})(?:-([0-9]{1,2}))?)(?:/([1-9][0-9]?))?")
_MAX_DAYS_AHEAD = 8 * 366
"""The longest gap between two leap days."""


class Cron(NamedTuple):
    minutes: list[int]
    hours: list[int]
    days: list[int]
    months: list[int]
    weekdays: list[int]
    day_or_weekday: bool
    """Both the days and the weekdays are limited, so one of the two is enough."""

    def next_after(self, moment: datetime) -> datetime | None:
        """Returns the next time, or None if there is none, as for February 30."""
        midnight = moment.replace(hour=0, minute=0, second=0, microsecond=0)
        for day in filter(self._matches_day, (midnight + timedelta(days=ahead) for ahead in range(_MAX_DAYS_AHEAD))):
            times = (day.replace(hour=hour, minute=minute) for hour in self.hours for minute in self.minutes)
            if found := next((time for time in times if time > moment), None):
                return found
        return None

    def _matches_day(self, day: datetime) -> bool:
        matches = (day.day in self.days, any(weekday % 7 == day.isoweekday() % 7 for weekday in self.weekdays))
        return day.month in self.months and (any(matches) if self.day_or_weekday else all(matches))


def parse(text: str) -> Cron:
    """Parses a cron expression. Raises ValueError if it is invalid."""
    fields = text.lower().split()
    minutes, hours, days, months, weekdays = (_parse_field(*spec) for spec in zip(fields, _LIMITS, _NAMES, strict=True))
    return Cron(minutes, hours, days, months, weekdays, not (fields[2].startswith("*") or fields[4].startswith("*")))


def _parse_field(field: str, limits: tuple[int, int], names: str) -> list[int]:
    for number, name in enumerate(names.split(), limits[0]):
        field = field.replace(name, str(number))
    found: set[int] = set()
    for item in field.split(","):
        if (parts := _ITEM.fullmatch(item)) is None:
            raise ValueError(item)
        first = int(parts[1] or limits[0])
        last = int(parts[2] or (first if parts[1] and not parts[3] else limits[1]))
        if not limits[0] <= first <= last <= limits[1]:
            raise ValueError(item)
        found.update(range(first, last + 1, int(parts[3] or 1)))
    return sorted(found)
