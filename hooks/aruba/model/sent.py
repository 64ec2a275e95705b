"""The annotation `attachments`: what the operator's requests attached to a server, which the cloud may not show.

It is written before a request and corrected after it, so that neither a kill nor a lost reply loses an edit. The author
of an object can write it too, so it proves nothing to other objects and never names what to attach.
"""

import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from hooks.aruba.model.annotations import ATTACHMENTS, recorded_value
from hooks.aruba.model.live import Ids, Live
from hooks.aruba.model.long_form import MAX_LIST_LENGTH
from hooks.aruba.model.paths import is_id
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import raw_at


class AttachmentRecord(NamedTuple):
    """The IDs of one field without and with the last request. They are the same once its result is known."""

    before: Ids
    after: Ids
    stamp: str = ""
    """When the resource had last changed before that request. The annotation stores it under this name."""

    @property
    def unsure(self) -> bool:
        return self.before != self.after

    def may_have_run(self, live: Live) -> bool:
        """Whether the resource has changed since the request was announced, or does not tell."""
        return not self.stamp or self.stamp != state_changed_at(live)


def state_changed_at(live: Live) -> str:
    """Returns the time at which the resource entered its state, which every action changes (api §4.3)."""
    return str(raw_at(live.body, "status.creationDate") or "")[:40]


def read_attachments(meta: ObjectMeta) -> dict[str, AttachmentRecord]:
    """Reads the annotation, by field. An invalid value counts as missing."""
    with suppress(ValueError, TypeError, AttributeError, RecursionError):
        records = json.loads(recorded_value(meta, ATTACHMENTS) or "{}")
        return {name: _parse_record(value) for name, value in records.items()}
    return {}


def _parse_record(value: Any) -> AttachmentRecord:
    before, after, stamp = (value, value, "") if isinstance(value, list) else map(value.get, AttachmentRecord._fields)
    return AttachmentRecord(_parse_ids(before), _parse_ids(after), str(stamp))


def _parse_ids(value: Any) -> Ids:
    if not isinstance(value, list) or len(value) > 2 * MAX_LIST_LENGTH or not all(map(is_id, value)):
        raise ValueError("not a list of IDs")
    return frozenset(resource_id.lower() for resource_id in value)


def mark_attachments(meta: ObjectMeta, fields: Mapping[str, AttachmentRecord]) -> dict[str, str | None]:
    """Returns the annotation for these fields, or nothing if there are none."""
    plain = {name: record._asdict() if record.unsure else record.after for name, record in fields.items()}
    text = json.dumps(plain, default=sorted, sort_keys=True, separators=(",", ":"))
    return {ATTACHMENTS: f"{text} {meta.uid}"} if fields else {}
