"""Finds what would delete a cloud object again after an undelete."""

from hooks.cli.shared.cached_reader import CachedReader
from hooks.cli.shared.inventory import inventory_of
from hooks.cli.shared.views import ObjectKey, ObjectView, component_key
from hooks.common.advice import Tool


async def find_deleter(reader: CachedReader, obj: ObjectView) -> ObjectView:
    """Returns the Component or else the highest owner that is being deleted, or else the object itself."""
    deleting, current = [obj], obj
    while current.owner is not None and isinstance(owner := await reader.get_view(current.owner), ObjectView):
        current = owner
        deleting += [owner] * owner.deleting
    for member in deleting:
        tool, name = member.subject.applier
        namespace, _, name = name.rpartition("/")
        found = await reader.get_view(component_key(namespace, name)) if tool is Tool.COMPONENT and namespace else None
        if isinstance(found, ObjectView) and found.deleting and member.key in (e.key for e in inventory_of(found)):
            return found
    return deleting[-1]


async def is_namespace_deleting(reader: CachedReader, obj: ObjectView) -> bool:
    """Whether the object cannot be created again. A Namespace that cannot be read is assumed to remain."""
    found = await reader.get(ObjectKey("Namespace", "", obj.key.namespace, ""))
    return isinstance(found, dict) and bool(found["metadata"].get("deletionTimestamp"))
