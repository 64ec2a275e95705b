"""The times at which the simulated cloud runs a job."""

from __future__ import annotations

from datetime import datetime

import pytest

from hooks.fakes.aruba_cloud.schedule.cron import parse

WEDNESDAY = datetime.fromisoformat("2026-07-01T08:00:00Z")


@pytest.mark.parametrize(
    ("text", "next_run"),
    [
        ("0 8 * * *", "2026-07-02T08:00"),
        ("*/20 * * * *", "2026-07-01T08:20"),
        ("5/30 1-9/4 * * *", "2026-07-01T09:05"),
        ("0 0 * * 7", "2026-07-05T00:00"),  # 7 is Sunday
        ("0 0 * Feb MON,tue", "2027-02-01T00:00"),
        ("0 0 15 * fri", "2026-07-03T00:00"),  # the 15th or a Friday, whichever comes first
        ("0 0 29 2 *", "2028-02-29T00:00"),
        ("0 0 30 2 *", None),  # there is no 30 February
    ],
)
def test_the_next_run_follows_from_the_cron_expression(text: str, next_run: str | None) -> None:
    found = parse(text).next_after(WEDNESDAY)
    assert (found and found.isoformat()[:16]) == next_run


@pytest.mark.parametrize("text", ["", "* * * *", "60 * * * *", "* 9-1 * * *", "*/0 * * * *", "* * * mon *"])
def test_an_invalid_cron_expression_is_refused(text: str) -> None:
    with pytest.raises(ValueError):  # noqa: PT011 - the caller writes the message
        parse(text)
