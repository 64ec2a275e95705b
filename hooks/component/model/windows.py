"""The windows of `spec.release`. A window opens at a local time, and stays open for its duration in elapsed time."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from hooks.common.times import parse_duration
from hooks.common.timetables.times import Timetable, parse_timetable
from hooks.component.model.faults import FaultError, invalid
from hooks.component.model.spec import ReleaseRules, Window

MIN_DURATION = timedelta(minutes=1)
"""A pass may begin a few seconds late, and would miss a shorter window."""


class _ValidWindow(NamedTuple):
    openings: Timetable
    duration: timedelta


def window_faults(rules: ReleaseRules | None) -> Iterator[str]:
    for index, window in enumerate(rules.windows if rules else ()):
        if isinstance(found := _read_window(window, f"spec.release.windows[{index}]"), str):
            yield found


def next_opening(rules: ReleaseRules, now: datetime) -> datetime | None:
    """Returns when the next window opens, in its own time zone. None means that a release may begin now."""
    openings = []
    for index, window in enumerate(rules.windows):
        valid = _read_window(window, f"status.gate.rules.windows[{index}]")
        if isinstance(valid, str):
            raise FaultError(invalid(valid))
        opening = valid.openings.next_after(now - valid.duration)
        if opening <= now:
            return None
        openings.append((opening, window.timeZone))
    if not openings:
        return None
    first, zone = min(openings)
    return first.astimezone(ZoneInfo(zone))


def _read_window(window: Window, place: str) -> _ValidWindow | str:
    openings = parse_timetable(window.schedule, window.timeZone, place)
    if isinstance(openings, str):
        return openings
    try:
        duration = parse_duration(window.duration)
    except ValueError as error:
        return f"{place}.duration: {error}"
    if duration < MIN_DURATION:
        return f"{place}.duration is {window.duration}: use at least 1m"
    return _ValidWindow(openings, duration)
