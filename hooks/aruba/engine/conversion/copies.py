"""Converts a scheduled copy that has no tags of its schedule: its name gives the schedule and the time."""

from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.copy_record import COPY_NAME, CopyRecord, name_digest, parse_run_time, read_record
from hooks.aruba.model.live import Live, creation_time
from hooks.common.times import parse_time


def load_record(row: Live) -> CopyRecord | None:
    """Returns None if nothing shows that a schedule has made the copy."""
    if record := read_record(row):
        return record
    named = COPY_NAME.fullmatch(row.name)
    if not named or not any(map(is_owner_tag, row.tags)):
        return None
    time = parse_run_time(named[2] or "", "%Y%m%d-%H%M") or parse_time(creation_time(row))
    return CopyRecord("", name_digest(named[1]), time) if time else None
