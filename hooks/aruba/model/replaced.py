"""The records of resources that an edit has replaced, or is replacing (protocol §16).

The annotation `replaced` has one word for each: its path while it exists, with `@` and the time after its DELETE, and
only its ID when it is gone. That ID stays, because a late listing or an old status may still show the resource. A
second `@` is followed by the time since which the resource seems to be in the way of its replacement.

One fenced PATCH records the intent of the new create, and moves the ID to the annotation. The reply adds it to
`status.replaces`. No POST follows before that status is stored, so one of the two survives `kubectl replace`. A
replaced resource is never the object's, although it has the tag and the name.
"""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from hooks.aruba.model.annotations import REPLACED, created_id, recorded_value
from hooks.aruba.model.paths import is_id
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time, parse_time

DELETE_VISIBLE_AFTER = timedelta(seconds=60)
"""How long a resource may look unchanged after the cloud accepted its DELETE. Then the DELETE is sent again."""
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
    obstructs_since: datetime | None = None

    def is_being_deleted(self, now: datetime) -> bool:
        """Whether its DELETE is so recent that the cloud may not show it yet."""
        return self.deleted_at is not None and now < self.deleted_at + DELETE_VISIBLE_AFTER

    @property
    def path(self) -> str:
        return f"{self.collection}/{self.id}"

    def __str__(self) -> str:
        if not self.collection:
            return self.id
        times = (format_time(time) if time else "" for time in (self.deleted_at, self.obstructs_since))
        return "@".join((self.path, *times)).rstrip("@")


def read_replaced(meta: ObjectMeta, status: Raw) -> tuple[Replaced, ...]:
    """Combines the annotation with `status.replaces`, since either can be lost or old."""
    listed, entries = status.get("replaces"), (recorded_value(meta, REPLACED) or "").split()
    if not listed and not entries:
        return ()
    status_records = _parse_records(listed if isinstance(listed, list) else ())
    proven = {record.id: record._replace(proven=True) for record in status_records}
    found = {key: record for key, record in proven.items() if key != created_id(meta).lower()}  # a revert has kept it
    for record in _parse_records(entries):
        known = proven.get(record.id)
        was_ours = record.path == known.path if known else record.id == str(status.get("resourceID")).lower()
        found[record.id] = record._replace(proven=was_ours)
    return tuple(found.values())


def _parse_records(entries: Iterable[object]) -> list[Replaced]:
    found = []
    for entry in list(entries)[-MAX_RECORDS:]:
        path, deleted, obstructs, *_ = f"{entry}@@".split("@")
        collection, _, resource_id = path.rpartition("/")
        if is_id(resource_id):
            found.append(Replaced(resource_id.lower(), collection, parse_time(deleted), False, parse_time(obstructs)))
    return found


def mark_replaced(meta: ObjectMeta, records: Iterable[Replaced], changed: Replaced) -> dict[str, str | None]:
    """Returns the annotation with one new or changed record."""
    return mark_all_replaced(meta, {record.id: record for record in (*records, changed)}.values())


def mark_all_replaced(meta: ObjectMeta, records: Collection[Replaced]) -> dict[str, str | None]:
    """Returns the annotation with exactly these records."""
    gone = [record for record in records if not record.collection][-MAX_DELETED_IDS:]
    entries = " ".join(map(str, (*gone, *(record for record in records if record.collection))))
    return {REPLACED: f"{entries} {meta.uid}"}
