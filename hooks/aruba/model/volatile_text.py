"""The parts of a message that change from pass to pass, and how to compare messages without them."""

import re
from datetime import datetime

from hooks.aruba.model.digest import digest
from hooks.common.times import format_time

_SEEN_AT = re.compile(r" \(seen at \S+Z\)")
_TIME = re.compile(r" at \d{4}-\d\d-\d\dT[\d:.]+Z")
_VOLATILE = re.compile(r"\S*\d\S*")
"""Trace IDs, times, durations, ports and counts."""


def seen_at_suffix(now: datetime) -> str:
    """Returns the suffix that says when the cloud sent this response."""
    return f" (seen at {format_time(now)})"


def failure_digest(text: str) -> str:
    """Returns a digest that is the same for all failures with one cause."""
    return digest(_VOLATILE.sub("", text))[:12]


def without_times(text: str) -> str:
    """Returns a message for an Event, which has a time of its own."""
    return _TIME.sub("", _SEEN_AT.sub("", text))
