"""Finds what would delete an object again after an undelete, and the step that cancels its deletion."""

from hooks.aruba.model.remedies import advise_undelete
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.inventory import inventory_of
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Advice, Tool
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.component.model.keys import component_key
from hooks.component.model.remedies import UNDELETE


async def find_deleter(reader: CachedReader, obj: ObjectView) -> ObjectView:
    """Returns the highest Component or else the highest owner that is being deleted, or else the object itself."""
    deleting, current = [obj], obj
    while current.owner is not None and (owner := await if_readable(reader.get_view(current.owner))):
        current = owner
        deleting += [owner] * owner.deleting
    for member in deleting:
        top, visited = member, {member.key}
        while (found := await _find_component(reader, top)) and found.deleting and found.key not in visited:
            top = found
            visited.add(found.key)
        if top is not member:
            return top
    return deleting[-1]


async def find_pruner(reader: CachedReader, obj: ObjectView) -> ObjectView | None:
    """Returns the Component that prunes the object, because its source no longer has the manifest."""
    component = await _find_component(reader, obj)
    record = component and not component.deleting and _find_record(component, obj.key)
    return component if record and record.get("since") else None


async def advise_cancellation(reader: CachedReader, deleter: ObjectView) -> tuple[Advice, ...]:
    """Returns the `undelete` for the result of `find_deleter`, unless its Namespace makes that impossible."""
    if await is_namespace_deleting(reader, deleter):
        return ()
    return (UNDELETE.advise(deleter.subject) if is_component(deleter.key) else advise_undelete(deleter.subject),)


async def is_namespace_deleting(reader: CachedReader, obj: ObjectView) -> bool:
    """Whether the object cannot be created again. A Namespace that cannot be read is assumed to remain."""
    found = await if_readable(reader.get(Key("", "Namespace", "", obj.key.namespace)))
    return bool(dig(found, "metadata", "deletionTimestamp"))


async def _find_component(reader: CachedReader, obj: ObjectView) -> ObjectView | None:
    """Returns the Component that has the object in its inventory, if it can be read."""
    tool, name = obj.subject.applier
    namespace, _, name = name.rpartition("/")
    if tool is not Tool.COMPONENT or not namespace:
        return None
    found = await if_readable(reader.get_view(component_key(namespace, name)))
    return found if found and _find_record(found, obj.key) else None


def _find_record(component: ObjectView, key: Key) -> Raw | None:
    records = zip(inventory_of(component), dig(component.raw, "status", "inventory") or (), strict=True)
    return next((record for entry, record in records if entry.key == key), None)
