"""Finds the subnets behind the ranges of a route. With references to them, they are deleted after the route."""

from __future__ import annotations

from collections.abc import Sequence

from hooks.aruba.importing.resource import FoundResource, ResourceKey
from hooks.aruba.importing.spec_values import read_references
from hooks.aruba.model.marks import At


def find_suppliers(resource: FoundResource, found: Sequence[FoundResource]) -> dict[str, tuple[ResourceKey, ...]]:
    """Returns the resource for each reference that supplies a value, unless that resource is a part of another."""
    targets: dict[str, tuple[ResourceKey, ...]] = {}
    for field in resource.kind.references:
        if field.within is None or field.supplies is None or field.supplies.read is None or field.to is None:
            continue
        value, through = (
            resource.kind.by_name[field.supplies.field].read(resource.live),
            read_references(resource)[field.within.reference],
        )
        owners = [read_references(other).get(field.within.field) for other in found if other.key in through]
        parts = {part for other in found for part in other.kind.part_ids(other.live)}
        for other in found:
            if str(other.kind) != field.to.kind or other.kind.owner is None or other.key[1] in parts:
                continue
            status = {name: other.live.get(mark.path) for name, mark in other.kind.status_marks if isinstance(mark, At)}
            if (
                value
                and field.supplies.read(status) == value
                and read_references(other)[other.kind.owner.name] in owners
            ):
                targets[field.name] = (other.key,)
    return targets
