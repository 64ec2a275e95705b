"""The release windows of a history, and when they are open. The clock begins at a full hour."""

from __future__ import annotations

from tests.support.types import Object

WINDOW_PERIOD, FIRST_OPENING, WINDOW_LENGTH = 240, 120, 60
"""Seconds."""
WINDOWS = [
    {"schedule": f"{second // 60} * * * *", "duration": f"{WINDOW_LENGTH}s", "timeZone": "Europe/Rome"}
    for second in range(FIRST_OPENING, 3600, WINDOW_PERIOD)
]
CLOSED_WINDOWS = [{"schedule": "0 2 * * SUN", "duration": "1h"}]
"""No history lasts until this window opens."""


def has_window(rules: Object, start: float, end: float) -> bool:
    """Says whether the windows of these rules let a release begin at some moment between the two times."""
    if rules.get("windows") != WINDOWS:
        return not rules.get("windows")
    since_opening = (start - FIRST_OPENING) % WINDOW_PERIOD
    return since_opening < WINDOW_LENGTH or since_opening + end - start >= WINDOW_PERIOD
