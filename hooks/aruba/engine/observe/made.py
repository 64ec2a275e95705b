"""Finds the items of a keyed list, such as node pools, that the operator made. It removes no others.

The annotation `items-requested` announces a key before the request, so neither a kill nor a lost reply loses it. The
next reading settles the announcement: the status records the item's date, or that it never came. So an item that a
person makes later under the same key is not the operator's.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import ITEMS_REQUESTED, recorded_value
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Live

NEVER_CAME, UNDATED, NEW = "-", "?", "new"


class Record(NamedTuple):
    """One entry of the status. `request` is `<resource>@<version of the object>`, as in the annotation."""

    key: str
    date: str
    request: str

    def is_of(self, date: str | None) -> bool:
        """Whether an item with this date is the one that was recorded. None: the cloud has no such item."""
        return date is not None and self.date != NEVER_CAME and (self.date == date or UNDATED in (self.date, date))


def own_keys(ctx: Context, field: FieldSpec, live: Live) -> frozenset[str]:
    """Returns the keys of the items that the cloud has and the operator made."""
    dates = _dates(ctx, field, live) or {}
    return frozenset(one.key for one in records(ctx, field, live) if one.is_of(dates.get(one.key)))


def records(ctx: Context, field: FieldSpec, live: Live) -> list[Record]:
    """Returns the entries for the status, after a reading of the resource while it is ready."""
    recorded, dates, spec = _recorded(ctx, field), _dates(ctx, field, live), ctx.references.spec
    if dates is None or spec is None:
        return list(recorded.values())
    announced, wanted = _announced(ctx).get(field.name, {}), keyed.desired(field, spec)
    found = {
        key: one for key, one in recorded.items() if one.is_of(dates.get(key)) or announced.get(key) == one.request
    }
    for key, one in found.items():
        if one.date == UNDATED:
            found[key] = one._replace(date=dates.get(key, NEVER_CAME))
    resources = (live.id.lower(), NEW) if ctx.owner_tag in live.tags else (live.id.lower(),)
    for key, request in _unsettled(ctx, field).items():
        if request.partition("@")[0] in resources and (key in dates or key not in wanted):
            found[key] = Record(key, dates.get(key, NEVER_CAME), request)
    return sorted(found.values())


def announce(ctx: Context, live: Live | None) -> dict[str, str | None]:
    """Returns the annotation for the items that the next request adds, or nothing. Without `live`: for the create."""
    spec, meta = ctx.references.spec, ctx.parent.metadata
    assert spec is not None, "an invalid spec sends nothing"
    request = f"{live.id.lower() if live else NEW}@{meta.resourceVersion}"
    new: dict[str, dict[str, str]] = {}
    for field in ctx.kind.keyed:
        present: Iterable[str] = (_dates(ctx, field, live) or ()) if live else ()
        new[field.name] = {key: request for key in keyed.desired(field, spec) if key not in present}
    if not any(new.values()):
        return {}
    lists = {field.name: (_unsettled(ctx, field) if live else {}) | new[field.name] for field in ctx.kind.keyed}
    return {ITEMS_REQUESTED: f"{json.dumps(lists, sort_keys=True, separators=(',', ':'))} {meta.uid}"}


def _unsettled(ctx: Context, field: FieldSpec) -> dict[str, str]:
    settled = {(one.key, one.request) for one in _recorded(ctx, field).values()}
    return {key: one for key, one in _announced(ctx).get(field.name, {}).items() if (key, one) not in settled}


def _announced(ctx: Context) -> Mapping[str, Mapping[str, str]]:
    """Reads the annotation. An invalid value counts as missing."""
    with suppress(ValueError, AttributeError, RecursionError):
        lists = json.loads(recorded_value(ctx.parent.metadata, ITEMS_REQUESTED) or "{}")
        return {
            name: {key: _word(one) for key, one in keys.items() if key == _word(key)} for name, keys in lists.items()
        }
    return {}


def _recorded(ctx: Context, field: FieldSpec) -> dict[str, Record]:
    texts = ctx.previous.raw.get(field.made_field)
    entries = [str(text).split() for text in texts] if isinstance(texts, list) else []
    return {words[0]: Record(*words) for words in entries if len(words) == len(Record._fields)}


def _dates(ctx: Context, field: FieldSpec, live: Live) -> dict[str, str] | None:
    """Returns when the cloud made each item. The translation drops that, because no request has it."""
    assert field.keyed is not None
    keys = keyed.rows(field, ctx.kind.translated(live))
    return (
        None if keys is None else dict(zip(keys, (_word(date or "") for date in field.keyed.dates(live)), strict=True))
    )


def _word(value: object) -> str:
    return "".join(str(value).split())[:100] or UNDATED
