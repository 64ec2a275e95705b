"""A window opens at its local time, also on the days on which daylight saving time begins and ends."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

import hooks
from hooks.component.model.spec import ReleaseRules, Window
from hooks.component.model.windows import next_opening, window_faults

STEP = timedelta(minutes=15)


def rules_of(schedule: str, duration: str = "1h", zone: str = "Europe/Rome") -> ReleaseRules:
    return ReleaseRules(windows=(Window(schedule=schedule, duration=duration, timeZone=zone),))


def open_times(rules: ReleaseRules, day: str) -> list[str]:
    """Returns the quarters of an hour of a day in UTC at which a release can begin."""
    times = (datetime.fromisoformat(f"{day}T00:00Z") + number * STEP for number in range(96))
    return [f"{time:%H:%M}" for time in times if next_opening(rules, time) is None]


@pytest.mark.parametrize(
    ("schedule", "day", "first", "last"),
    [
        ("0 22 * * *", "2027-03-27", "21:00", "21:45"),
        ("0 22 * * *", "2027-03-28", "20:00", "20:45"),
        ("0 22 * * *", "2027-10-31", "21:00", "21:45"),
        ("30 2 * * *", "2027-03-28", "01:00", "01:45"),  # 02:30 does not exist, so it opens at 03:00
        ("30 2 * * *", "2027-10-31", "00:30", "01:15"),  # 02:30 comes twice, and it opens the first time
    ],
)
def test_a_window_is_open_once_and_for_its_duration(schedule, day, first, last):
    times = open_times(rules_of(schedule), day)
    assert (times[0], times[-1], len(times)) == (first, last, 4)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("zone", ["Europe/Rome", "America/New_York", "Australia/Lord_Howe", "America/Santiago"])
def test_the_announced_opening_is_the_first_time_at_which_the_window_is_open(zone):
    for schedule in ("0 0 * * *", "30 1 * * *", "0 2 * * *", "45 23 * * *"):
        rules, time, days = rules_of(schedule, "15m", zone), datetime(2027, 1, 1, 12, tzinfo=UTC), 0
        while time.year == 2027:
            opening = next_opening(rules, time)
            assert opening.tzinfo == ZoneInfo(zone)
            time = opening.astimezone(UTC)
            assert next_opening(rules, time - timedelta(seconds=1)).astimezone(UTC) == time
            assert next_opening(rules, time) is next_opening(rules, time + STEP - timedelta(seconds=1)) is None
            time, days = time + STEP, days + 1
        assert days in (365, 366)


def test_the_earliest_of_several_windows_counts_and_one_can_span_midnight():
    friday_night, monday = rules_of("0 22 * * FRI", "8h"), rules_of("0 9 * * MON", zone="UTC")
    rules = ReleaseRules(windows=(*monday.windows, *friday_night.windows))
    assert next_opening(rules, datetime(2027, 1, 8, 12, tzinfo=UTC)) == datetime(2027, 1, 8, 21, tzinfo=UTC)
    assert next_opening(rules, datetime(2027, 1, 9, 4, 59, tzinfo=UTC)) is None
    assert next_opening(rules, datetime(2027, 1, 9, 5, tzinfo=UTC)) == datetime(2027, 1, 11, 9, tzinfo=UTC)


@pytest.mark.parametrize(
    ("rules", "fault"),
    [
        (rules_of("0 22 * *"), "schedule '0 22 * *' must have five fields"),
        (rules_of("0 0 30 2 *"), "schedule '0 0 30 2 *'"),
        (rules_of("0 22 * * *", "0s"), "duration is 0s: use at least 1m"),
        (rules_of("0 22 * * *", zone="CEST"), "timeZone 'CEST' is unknown"),
    ],
)
def test_an_invalid_window_is_named(rules, fault):
    [found] = window_faults(rules)
    assert found.startswith(f"spec.release.windows[0].{fault}")


@pytest.mark.parametrize(
    ("schedule", "field", "wrong", "right"),
    [
        ("0 22 * * {}", "day-of-week", "SAT-SUN", "SAT,SUN"),
        ("0 22 * * {}", "day-of-week", "FRI-MON", "FRI-SAT,SUN-MON"),
        ("0 {} * * *", "hour", "22-2", "22-23,0-2"),
        ("0 22 {} * *", "day-of-month", "28-3", "28-31,1-3"),
        ("0 22 * {} *", "month", "NOV-FEB", "NOV-DEC,JAN-FEB"),
    ],
)
def test_a_range_that_wraps_around_is_refused_with_a_valid_way_to_write_it(schedule, field, wrong, right):
    [found] = window_faults(rules_of(schedule.format(wrong)))
    assert f"has an invalid {field}: " in found
    assert f"{wrong} as {right}" in found
    assert list(window_faults(rules_of(schedule.format(right)))) == []


def test_the_image_of_the_operator_has_the_time_zones():
    pins = (Path(hooks.__file__).parent.parent / "requirements/runtime-component.txt").read_text()
    assert {"cronsim", "tzdata"} <= {line.partition("==")[0] for line in pins.splitlines()}
