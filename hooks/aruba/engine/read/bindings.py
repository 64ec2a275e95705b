"""Distinguishes an edited reference from a reference whose object was renamed or got a new resource.

The API server accepts every new name in a reference, because its rules cannot see what a name leads to. The cloud does
not show all references, and the source of a copy may get a new resource. So the status records each name with its ID.
"""

from __future__ import annotations

from typing import NamedTuple

from hooks.aruba.engine.conversion.records import convert_bindings
from hooks.aruba.engine.read.other_object import OtherObject, ids_in
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.model.kind import Kind
from hooks.common.kube_types.objects import Raw


class ReferenceBinding(NamedTuple):
    """One entry of `status.boundReferences`."""

    field: str
    name: str
    id: str

    @classmethod
    def from_object(cls, reference: OtherObject) -> ReferenceBinding:
        return cls(reference.field, f"{reference.namespace}/{reference.name}", reference.id.lower())


def recorded_bindings(previous: PreviousStatus) -> dict[str, ReferenceBinding]:
    """Returns the bindings of the present resource by field."""
    entries = previous.raw.get("boundReferences") if previous.resource_id else None
    rows = [str(entry).split() for entry in entries] if isinstance(entries, list) else []
    return {parts[0]: ReferenceBinding(*parts) for parts in rows if len(parts) == len(ReferenceBinding._fields)}


def redirected_references(kind: Kind, references: ResolvedRefs, previous: PreviousStatus) -> tuple[OtherObject, ...]:
    """Returns the references with a new name that does not lead to the same resource, or to none yet.

    The name of a copy's source may come to mean another object without any edit, so it counts only after an edit.
    """
    recorded = convert_bindings(kind, recorded_bindings(previous))

    def leads_elsewhere(new: ReferenceBinding) -> bool:
        old, field = recorded.get(new.field, new), kind.by_name[new.field]
        renamed = new.name != old.name and (references.ever_edited or not field.source)
        return renamed and new.id not in {old.id, *previous.ids_of(field.id_field)}

    return tuple(ref for ref in references.objects if leads_elsewhere(ReferenceBinding.from_object(ref)))


def lost_references(kind: Kind, references: ResolvedRefs, previous: PreviousStatus) -> tuple[OtherObject, ...]:
    """Returns the referenced objects that no longer have the resource with which this object's was last seen.

    Another ID in a mutable field is only an edit that is not applied yet.
    """

    def is_lost(reference: OtherObject) -> bool:
        recorded = previous.ids_of(kind.by_name[reference.field].id_field)
        replaced = reference.id.lower() not in {"", *recorded} and reference.field not in kind.mutable
        return bool(recorded) and (reference.lost or replaced)

    return tuple(filter(is_lost, references.objects))


def next_bindings(kind: Kind, references: ResolvedRefs, previous: PreviousStatus, status: Raw) -> list[str]:
    """Returns the entries for the new `status`. A reference gets its first entry when it is known to be right."""
    if not status.get("resourceID"):
        return []
    bindings = convert_bindings(kind, recorded_bindings(previous))
    redirected = redirected_references(kind, references, previous)
    for reference in references.objects:
        field, new = kind.by_name[reference.field], ReferenceBinding.from_object(reference)
        matched = new.id in ids_in(status, field.id_field) or (field.source and previous.applied_spec)
        if kind.is_bound(field) and new.id and reference not in redirected and (matched or field.name in bindings):
            bindings[field.name] = new
    return sorted(" ".join(binding) for binding in bindings.values())
