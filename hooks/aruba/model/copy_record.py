"""The record that a copy has in the cloud: two tags, which name its schedule and the time of its run.

The cloud itself shows the source. Tags have at most 20 characters here, the lower of the two published limits.
"""

import re
from datetime import UTC, datetime
from hashlib import sha256
from typing import NamedTuple

from hooks.aruba.model.live import Live, creation_time
from hooks.common.times import parse_time

_SCHEDULE_TAG = re.compile("sched-([0-9a-f]{6})([0-9a-f]{8})")
_RUN_TAG = "run-%Y%m%d%H%M%S"
COPY_NAME = re.compile(r"(.+)-(?:(\d{8}-\d{4})|run-[0-9a-f]{9})")


class CopyRecord(NamedTuple):
    """What the cloud shows about the origin of a copy. Names are digests."""

    namespace: str
    """Empty if it is unknown."""
    schedule: str
    time: datetime

    def is_in(self, namespace: str) -> bool:
        return self.namespace == namespace_digest(namespace)

    def is_named(self, schedule: str) -> bool:
        return self.schedule == name_digest(schedule)


def namespace_digest(namespace: str) -> str:
    return name_digest(namespace)[:6]


def record_tags(namespace: str, schedule: str, time: datetime) -> tuple[str, str]:
    return f"sched-{namespace_digest(namespace)}{name_digest(schedule)}", time.strftime(_RUN_TAG)


def read_record(row: Live) -> CopyRecord | None:
    """Returns None if the copy has no tags of a schedule."""
    tagged = next(filter(None, map(_SCHEDULE_TAG.fullmatch, row.tags)), None)
    if tagged is None:
        return None
    run_times = (parse_run_time(tag, _RUN_TAG) for tag in row.tags)
    time = next(filter(None, run_times), parse_time(creation_time(row)))
    return CopyRecord(tagged[1], tagged[2], time) if time else None


def scheduled_name(schedule: str, time: datetime) -> str:
    return f"{schedule}-{time:%Y%m%d-%H%M}"


def unscheduled_name(schedule: str, cause: str) -> str:
    """Returns the name of a copy that its time does not identify."""
    return f"{schedule}-run-{sha256(cause.encode()).hexdigest()[:9]}"


def has_copy_name(row: Live) -> bool:
    """Whether the name in the cloud is one that a schedule gives, and so a valid name for an object."""
    return bool(COPY_NAME.fullmatch(row.name) and re.fullmatch("[a-z0-9][-a-z0-9]*", row.name))


def name_digest(name: str) -> str:
    return sha256(name.encode()).hexdigest()[:8]


def parse_run_time(text: str, form: str) -> datetime | None:
    try:
        return datetime.strptime(text, form).replace(tzinfo=UTC)
    except ValueError:
        return None
