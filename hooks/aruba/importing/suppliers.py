"""Finds the subnets behind the ranges of a route. With references to them, they are deleted after the route."""

from __future__ import annotations

from collections.abc import Sequence

from hooks.aruba.importing.found import Found, Key
from hooks.aruba.importing.reading import references
from hooks.aruba.model.marks import At


def suppliers(one: Found, found: Sequence[Found]) -> dict[str, tuple[Key, ...]]:
    """Returns the resource for each reference that supplies a value, unless that resource is a part of another."""
    targets: dict[str, tuple[Key, ...]] = {}
    for field in one.kind.references:
        if field.within is None or field.supplies is None or field.supplies.read is None or field.to is None:
            continue
        value, through = one.kind.by_name[field.supplies.field].read(one.live), references(one)[field.within.reference]
        owners = [references(other).get(field.within.field) for other in found if other.key in through]
        parts = {part for other in found for part in other.kind.part_ids(other.live)}
        for other in found:
            if str(other.kind) != field.to.kind or other.kind.owner is None or other.key[1] in parts:
                continue
            status = {name: other.live.get(mark.path) for name, mark in other.kind.status_marks if isinstance(mark, At)}
            if value and field.supplies.read(status) == value and references(other)[other.kind.owner.name] in owners:
                targets[field.name] = (other.key,)
    return targets
