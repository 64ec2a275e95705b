"""The records of resources that an edit has replaced, or is replacing (protocol §16).

The annotation `replaced` has one word for each: its path while it exists, with `@` and the time after its DELETE, and
only its ID when it is gone. That ID stays, because a late listing or an old status may still show the resource.
"""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.model.annotations import REPLACED, recorded_value
from hooks.aruba.model.paths import is_id
from hooks.common.kube_types.objects import ObjectMeta, Raw
from hooks.common.times import format_time, parse_time

MAX_DELETED_IDS = 8
"""How many IDs of deleted resources are kept."""
MAX_RECORDS = 50
"""How many records are read at most, because a person can write the annotation too."""


class Replaced(NamedTuple):
    id: str
    collection: str = ""
    """Empty once the resource is gone."""
    deleted_at: datetime | None = None
    proven: bool = False
    """The status, which only the operator writes, also says that it was this object's resource."""

    @property
    def path(self) -> str:
        return f"{self.collection}/{self.id}"

    def __str__(self) -> str:
        if not self.collection:
            return self.id
        return self.path + (f"@{format_time(self.deleted_at)}" if self.deleted_at else "")


def read_replaced(meta: ObjectMeta, status: Raw) -> tuple[Replaced, ...]:
    """Combines the annotation with `status.replaces`, since either can be lost or old."""
    listed, entries = status.get("replaces"), (recorded_value(meta, REPLACED) or "").split()
    if not listed and not entries:
        return ()
    status_records = _parse_records(listed if isinstance(listed, list) else ())
    proven = {record.id: record._replace(proven=True) for record in status_records}
    found = dict(proven)
    for record in _parse_records(entries):
        known = proven.get(record.id)
        was_ours = record.path == known.path if known else record.id == str(status.get("resourceID")).lower()
        found[record.id] = record._replace(proven=was_ours)
    return tuple(found.values())


def _parse_records(entries: Iterable[object]) -> list[Replaced]:
    found = []
    for entry in list(entries)[-MAX_RECORDS:]:
        path, _, time = str(entry).partition("@")
        collection, _, resource_id = path.rpartition("/")
        if is_id(resource_id):
            found.append(Replaced(resource_id.lower(), collection, parse_time(time)))
    return found


def mark_replaced(meta: ObjectMeta, records: Iterable[Replaced], changed: Replaced) -> dict[str, str | None]:
    """Returns the annotation with one new or changed record."""
    merged = {record.id: record for record in (*records, changed)}.values()
    gone = [record for record in merged if not record.collection][-MAX_DELETED_IDS:]
    entries = " ".join(map(str, (*gone, *(record for record in merged if record.collection))))
    return {REPLACED: f"{entries} {meta.uid}"}


REMEMBERED, MOST = MAX_DELETED_IDS, MAX_RECORDS  # released names
