"""The times of a BackupSchedule around changes of daylight saving time."""

from datetime import datetime, timedelta
from itertools import islice

import pytest

from hooks.common.timetables.times import longest_span, parse_timetable

parse_time = datetime.fromisoformat


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("expression", "start", "expected"),  # `expected` has the next three times as "DAY HH:MM" in UTC
    [
        ("30 2 * * *", "2027-03-27T00:00Z", "27 01:30, 28 01:00, 29 00:30"),  # 02:30 does not exist on the 28th
        ("30 2 * * *", "2026-10-24T00:00Z", "24 00:30, 25 00:30, 26 01:30"),  # 02:30 exists twice on the 25th
        ("0 2,3 * * *", "2027-03-27T12:00Z", "28 01:00, 29 00:00, 29 01:00"),
        ("@hourly", "2026-10-24T23:30Z", "25 00:00, 25 01:00, 25 02:00"),
    ],
)
def test_each_scheduled_time_occurs_once_across_a_change_of_daylight_saving_time(expression, start, expected):
    timetable = parse_timetable(expression, "Europe/Rome")
    times = list(islice(timetable.times_after(parse_time(start)), 3))
    assert ", ".join(f"{time:%d %H:%M}" for time in times) == expected
    now = parse_time(start)
    while (now := now + timedelta(minutes=10)) < times[-1]:
        assert timetable.next_after(now) == min(time for time in times if time > now)
        assert timetable.latest(parse_time(start), now) == max((time for time in times if time <= now), default=None)


def test_the_last_missed_run_is_found_after_a_long_outage():
    timetable = parse_timetable("0 0 1 1 *", "UTC")
    assert timetable.latest(parse_time("2020-06-01T00:00Z"), parse_time("2026-07-01T00:00Z")) == parse_time(
        "2026-01-01T00:00Z"
    )


@pytest.mark.parametrize(
    ("expression", "runs", "days"), [("0 2 * * 1-5", 1, 3), ("0 2 * * 1-5", 6, 10), ("@monthly", 2, 62)]
)
def test_the_longest_span_includes_weekends_and_long_months(expression, runs, days):
    """The span is the time from one run until `runs` further runs have started."""
    assert longest_span(parse_timetable(expression, "UTC"), runs) == timedelta(days=days)


def test_the_longest_span_is_computed_also_for_many_runs_of_a_rare_schedule():
    assert longest_span(parse_timetable("0 0 29 2 *", "UTC"), 1000) > timedelta(days=3650)


@pytest.mark.parametrize(
    ("expression", "days"),  # the days of the month of the first three runs in 2027
    [
        ("0 2 ? * MON", [4, 11, 18]),
        ("0 2 */2 * 1", [1, 3, 4]),  # odd days, and also Mondays
        ("0 2 * * 1/2", [1, 4, 6]),  # every second weekday from Monday
        ("0 2 * * 7", [3, 10, 17]),  # Sunday
        ("0 2 L,LW * *", [29, 31, 26]),  # the last day and the last weekday
        ("0 2 * * 5L,fri#2\n", [8, 29, 12]),  # the last and the second Friday
    ],
)
def test_day_fields_support_the_syntax_of_a_cronjob_and_its_extensions(expression, days):
    times = parse_timetable(expression, "UTC").times_after(parse_time("2027-01-01T00:00Z"))
    assert [time.day for time in islice(times, 3)] == days


@pytest.mark.parametrize(
    ("zone", "advice"),
    [
        ("GMT+1", "or Etc/GMT-1 for"),  # the zones in Etc have the opposite sign
        ("utc-05:00", "or Etc/GMT+5 for"),
        ("UTC+5:30", "such as Europe/Rome"),
        ("PST", "such as Europe/Rome"),
        ("Berlin", "such as Europe/Berlin"),
        ("utc", "such as UTC"),
        ("etc/gmt+1", "such as Etc/GMT+1"),
    ],
)
def test_the_advice_for_an_unknown_zone_keeps_its_offset(zone, advice):
    assert advice in parse_timetable("@daily", zone)  # it returns the error message
