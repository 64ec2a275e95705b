"""Checks the pauses with which the operator repeats a request that the cloud finds invalid."""

from __future__ import annotations

from datetime import datetime
from itertools import pairwise
from typing import Any

EARLY, LATE = 2, 5
"""Seconds by which a retry may deviate. The status has whole seconds, and reads precede the request."""


def times_of(calls: list[dict[str, Any]]) -> list[float]:
    return [datetime.fromisoformat(call["time"]).timestamp() for call in calls]


def assert_invalid_request_backoff(times: list[float], attempts: int) -> None:
    """Checks the number of attempts and each pause.

    A pause is as long as the time since the first refusal, but at least 15 seconds. It is at most 50 seconds in the
    first five minutes, and an hour afterwards. So the attempts are at 0, 15, 30, 60, 110, 160, 210, 260, 310, 620,
    1240, 2480, 4960 and 8560 seconds.
    """
    offsets = [time - times[0] for time in times]
    assert len(offsets) == attempts, offsets
    for earlier, later in pairwise(offsets):
        pause = min(max(15, earlier), 50 if earlier < 300 else 3600)
        assert pause - EARLY <= later - earlier <= pause + LATE, offsets
