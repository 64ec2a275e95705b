"""Limits an import to the resources that have no object yet, or to those that the user has chosen."""

from collections.abc import Collection, Iterable, Sequence

from hooks.aruba.importing.resource import FoundResource, ResourceKey
from hooks.aruba.importing.spec_values import find_suppliers, read_references
from hooks.aruba.model.annotations import RESOURCE_ID
from hooks.common.kube_types.objects import Raw


def objects_by_resource(objects: Sequence[Raw]) -> dict[ResourceKey, Raw]:
    """Returns the object of each resource. An object that owns it wins over an object that is still adopting it."""
    adopting = [(obj, (obj["metadata"].get("annotations") or {}).get(RESOURCE_ID)) for obj in objects]
    owning = [(obj, (obj.get("status") or {}).get("resourceID")) for obj in objects]
    return {(obj["kind"], id_.lower()): obj for obj, id_ in (*adopting, *owning) if id_}


def find_matching(resources: Sequence[FoundResource], query: str) -> list[FoundResource]:
    """Returns the resources with this ID, name or KIND/NAME."""
    return [
        res
        for res in resources
        if query.lower() in map(str.lower, (res.live.id, res.live.name, f"{res.kind}/{res.live.name}"))
    ]


def with_referenced(
    chosen: Iterable[FoundResource], resources: Sequence[FoundResource], managed: Collection[ResourceKey]
) -> set[ResourceKey]:
    """Returns the chosen resources and all that they refer to, as far as they have no object yet."""
    unmanaged = {item.key: item for item in resources if item.key not in managed}
    needed, queue = set(), [item.key for item in chosen]
    while queue:
        if item := unmanaged.pop(queue.pop(), None):
            needed.add(item.key)
            references = read_references(item) | find_suppliers(item, resources)
            queue += [key for keys in references.values() for key in keys]
    return needed
