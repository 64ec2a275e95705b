"""Reads and writes the record of a resize, which is in the status and in the annotation `resizing` (protocol §16.1).

The status gets it first. The annotation is the fenced write before the DELETE, and adds the time of that request.
"""

from datetime import datetime
from typing import NamedTuple

from pydantic import AwareDatetime, ValidationError

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import RESIZING, recorded_value
from hooks.aruba.model.resize import ResizeRecord
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw

RESIZING_REASON = "Resizing"
WAITING_FOR_TURN = "WaitingForTurn"


class OpenResize(ResizeRecord):
    sent_at: AwareDatetime | None = None
    """When the last DELETE was sent, unless the cloud has refused it."""

    def to_status(self) -> Raw:
        return self.model_dump(exclude={"sent_at"}, exclude_none=True)

    def is_stored_in(self, status: Raw) -> bool:
        """Whether the status has the members that the protocol needs."""
        stored, own = status.get("resize"), self.to_status()
        members = ("resourceID", "previous", "stopped", "deleteAccepted")
        return isinstance(stored, dict) and all(stored.get(name) == own.get(name) for name in members)

    def to_annotation(self, meta: ObjectMeta, sent_at: datetime | None) -> dict[str, str | None]:
        return {
            RESIZING: f"{self.model_copy(update={'sent_at': sent_at}).model_dump_json(exclude_none=True)} {meta.uid}"
        }


class TurnWait(NamedTuple):
    """Why a replacement does not begin yet."""

    ahead: tuple[OtherObject, ...]
    """The servers that go first. Empty while the others of the same commit get time to join the queue."""
    limit: int


def read_resize(meta: ObjectMeta, status: Raw) -> OpenResize | None:
    """Combines both records, since either can be lost or old. The status is first to have a second resize."""
    annotation = recorded_value(meta, RESIZING)
    in_status = parse_record(status["resize"]) if status.get("resize") else None
    annotated = parse_record(annotation) if annotation else None
    if in_status is None or annotated is None:
        return in_status or annotated
    if in_status.resourceID == annotated.resourceID:
        return in_status.model_copy(update={"sent_at": annotated.sent_at})
    return in_status if in_status.resourceID == str(status.get("resourceID")).lower() else annotated


def parse_record(record: object) -> OpenResize | None:
    try:
        return OpenResize.model_validate_json(record) if isinstance(record, str) else OpenResize.model_validate(record)
    except ValidationError:
        return None
