"""Completes the attachments of servers and the originals of copies, from what the other resources show."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from hooks.aruba.engine.observe.attachments import naming
from hooks.aruba.engine.observe.values import as_set
from hooks.aruba.importing.found import Found
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Ids
from hooks.aruba.model.marks import To


def with_attachments(found: Sequence[Found]) -> list[Found]:
    """Returns the resources, with the attachments that follow from the others."""
    return [_completed(one, found) for one in found]


def _completed(one: Found, found: Sequence[Found]) -> Found:
    hidden = [field for field in one.kind.attachments if field.read(one.live) is None]
    known: dict[str, Any] = {field.name: ids for field in hidden if (ids := _attached(one, field, found))}
    known |= _originals(one, found)
    return one._replace(live=one.live._replace(known=known)) if known else one


def _originals(copy: Found, found: Sequence[Found]) -> dict[str, Any]:
    """Returns the ID of an original of which the copy shows only the name and the owner, as of a database."""
    shown = {field.name: str(field.read(copy.live)) for field in copy.kind.references if field.source}
    return {
        name: one.key[1]
        for name, value in shown.items()
        for one in found
        if one.kind.collection.by_name
        and copy.kind.by_name[name].to == To(str(one.kind))
        and one.live.name.lower() == value
        and one.path.lower().split("/")[-2] in shown.values()
    }


def _attached(user: Found, field: FieldSpec, found: Sequence[Found]) -> Ids:
    """Returns the resources that name the user. If it must have one and its VPC has only one, it is that."""
    others = [other for other in user.kind.references if other not in user.kind.attachments]
    named = {one for other in others for one in as_set(other.read(user.live))}  # its VPC and boot volume, for example
    rows = [one for one in found if field.to is not None and str(one.kind) == field.to.kind and one.key[1] not in named]
    ids = naming(user.live, (row.live for row in rows))
    if ids or field.optional:
        return ids
    near = [row.key[1] for row in rows if named.intersection(row.path.lower().split("/"))]
    return frozenset(near if len(near) == 1 else ())
