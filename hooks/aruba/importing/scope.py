"""Narrows an import: some resources have objects already, and users may ask for single ones."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

from hooks.aruba.importing.found import Found, Key
from hooks.aruba.importing.reading import references
from hooks.aruba.importing.suppliers import suppliers
from hooks.aruba.model.annotations import RESOURCE_ID
from hooks.meta.objects import Raw


def by_resource(objects: Sequence[Raw]) -> dict[Key, Raw]:
    """Returns the object of each resource. One that has the resource wins over one that only asks for it."""
    asking = [(one, (one["metadata"].get("annotations") or {}).get(RESOURCE_ID)) for one in objects]
    having = [(one, (one.get("status") or {}).get("resourceID")) for one in objects]
    return {(one["kind"], found.lower()): one for one, found in (*asking, *having) if found}


def matching(found: Sequence[Found], word: str) -> list[Found]:
    """Returns the resources with this ID, name or KIND/NAME."""
    return [
        one
        for one in found
        if word.lower() in map(str.lower, (one.live.id, one.live.name, f"{one.kind}/{one.live.name}"))
    ]


def with_targets(chosen: Iterable[Found], found: Sequence[Found], managed: Collection[Key]) -> set[Key]:
    """Returns the chosen resources and all that they refer to, as far as they have no object yet."""
    free = {one.key: one for one in found if one.key not in managed}
    needed, waiting = set(), [one.key for one in chosen]
    while waiting:
        if one := free.pop(waiting.pop(), None):
            needed.add(one.key)
            waiting += [key for keys in (references(one) | suppliers(one, found)).values() for key in keys]
    return needed
