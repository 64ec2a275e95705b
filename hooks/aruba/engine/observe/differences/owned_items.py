"""Tracks which items of a keyed list, such as node pools, the operator created. It never removes other items.

The annotation `items-requested` announces a key before the request, so that neither a crash nor a lost reply loses it.
After the next reading, the status records the item's creation date, or that it was never created. An item that a person
creates later under the same key therefore does not count as the operator's.

A PUT of a cluster has all its node pools, so it starts from a new reading, and waits while that hides any.
"""

import json
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import ITEMS_REQUESTED, created_id, is_owner_tag, recorded_value
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Live
from hooks.common.times import parse_time

NEVER_CREATED, UNDATED, NO_ID_YET = "-", "?", "new"


class ItemRecord(NamedTuple):
    """One entry of the status. `request_id` is `<resource>@<version of the object>`, as in the annotation."""

    key: str
    date: str
    request_id: str

    def matches(self, date: str | None) -> bool:
        """Whether an item with this creation date is the recorded item. None means that the cloud has no such item."""
        return date is not None and self.date != NEVER_CREATED and (self.date == date or UNDATED in (self.date, date))


def owned_keys(ctx: Context, field: FieldSpec, live: Live) -> frozenset[str]:
    """Returns the keys of the existing items that the operator created."""
    dates = _creation_dates(ctx, field, live) or {}
    return frozenset(record.key for record in item_records(ctx, field, live) if record.matches(dates.get(record.key)))


def item_records(ctx: Context, field: FieldSpec, live: Live) -> list[ItemRecord]:
    """Returns the entries for the status, after a reading of the resource while it is ready."""
    recorded, dates, spec = _read_records(ctx, field), _creation_dates(ctx, field, live), ctx.references.spec
    if dates is None or spec is None:
        return list(recorded.values())
    announced, wanted = _read_announcements(ctx).get(field.name, {}), keyed.desired(field, spec)
    records = {
        key: item
        for key, item in recorded.items()
        if item.matches(dates.get(key)) or announced.get(key) == item.request_id
    }
    for key, record in records.items():
        if record.date == UNDATED:
            records[key] = record._replace(date=dates.get(key, NEVER_CREATED))
    resource_ids = (
        (live.id.lower(), NO_ID_YET) if _is_from_own_create(ctx, live, dates.values()) else (live.id.lower(),)
    )
    for key, request in _unconfirmed_requests(ctx, field).items():
        if request.partition("@")[0] in resource_ids and (key in dates or key not in wanted):
            records[key] = ItemRecord(key, dates.get(key, NEVER_CREATED), request)
    return sorted(records.values())


def added_items_annotation(ctx: Context, live: Live | None) -> dict[str, str | None]:
    """Returns the annotation for the items that the next request adds, if any. `live` is None for a create."""
    kind = ctx.kind
    spec, meta = ctx.references.spec, ctx.parent.metadata
    assert spec is not None, "an invalid spec sends nothing"
    request = f"{live.id.lower() if live else NO_ID_YET}@{meta.resourceVersion}"
    new: dict[str, dict[str, str]] = {}
    for field in kind.keyed:
        present: Iterable[str] = (_creation_dates(ctx, field, live) or ()) if live else ()
        new[field.name] = {key: request for key in keyed.desired(field, spec) if key not in present}
    if not any(new.values()):
        return {}
    by_field = {
        field.name: (_unconfirmed_requests(ctx, field) if live else {}) | new[field.name] for field in kind.keyed
    }
    return {ITEMS_REQUESTED: f"{json.dumps(by_field, sort_keys=True, separators=(',', ':'))} {meta.uid}"}


def _is_from_own_create(ctx: Context, live: Live, item_dates: Iterable[str]) -> bool:
    """Whether the object's last create made this resource, and with it the items that the create announced.

    Without the owner tag, the annotation `created-id` says so. A person can write that annotation too, so it counts
    only if nothing that the cloud shows contradicts it: an owner tag, the name, or a date before the request.
    """
    if ctx.owner_tag in live.tags:
        return True
    meta = ctx.parent.metadata
    if created_id(meta).lower() != live.id.lower() or ctx.attempt.at is None:
        return False
    if any(map(is_owner_tag, live.tags)) or live.name not in ("", ctx.name):
        return False
    earliest = max(ctx.attempt.at, meta.creationTimestamp or ctx.attempt.at) - ctx.settings.create_window
    dates = map(parse_time, (live.meta("creationDate"), *item_dates))
    return all(date >= earliest for date in dates if date is not None)


def _unconfirmed_requests(ctx: Context, field: FieldSpec) -> dict[str, str]:
    confirmed = {(record.key, record.request_id) for record in _read_records(ctx, field).values()}
    announced = _read_announcements(ctx).get(field.name, {})
    return {key: request for key, request in announced.items() if (key, request) not in confirmed}


def _read_announcements(ctx: Context) -> Mapping[str, Mapping[str, str]]:
    """Reads the annotation. An invalid value counts as missing."""
    with suppress(ValueError, AttributeError, RecursionError):
        lists = json.loads(recorded_value(ctx.parent.metadata, ITEMS_REQUESTED) or "{}")
        return {
            name: {key: _to_word(request) for key, request in keys.items() if key == _to_word(key)}
            for name, keys in lists.items()
        }
    return {}


def _read_records(ctx: Context, field: FieldSpec) -> dict[str, ItemRecord]:
    texts = ctx.previous.raw.get(field.owned_items_field)
    entries = [str(text).split() for text in texts] if isinstance(texts, list) else []
    return {parts[0]: ItemRecord(*parts) for parts in entries if len(parts) == len(ItemRecord._fields)}


def _creation_dates(ctx: Context, field: FieldSpec, live: Live) -> dict[str, str] | None:
    """Returns the creation date of each item. It is read from the untranslated response, as requests have no dates."""
    assert field.keyed is not None
    keys = keyed.rows(field, ctx.kind.translated(live))
    if keys is None:
        return None
    return dict(zip(keys, (_to_word(date or "") for date in field.keyed.dates(live)), strict=True))


def _to_word(value: object) -> str:
    return "".join(str(value).split())[:100] or UNDATED
