"""Finds the failures below an object that does not report a problem itself."""

from hooks.cli.shared.cached_reader import CachedReader
from hooks.cli.shared.cluster import dig
from hooks.cli.shared.inventory import inventory_of
from hooks.cli.shared.views import ObjectKey, ObjectView


def last_copy_of(schedule: ObjectView) -> list[ObjectKey]:
    """Returns the newest copy, if there is one."""
    kind, name = dig(schedule.raw, "spec", "template", "kind"), dig(schedule.raw, "status", "lastCopy")
    return [schedule.key._replace(kind=kind, name=name)] if kind and name else []


class FailureFinder:
    """Follows inventories, the newest copy of a schedule, the children in the same Namespace, and what is awaited."""

    def __init__(self, reader: CachedReader) -> None:
        self._reader = reader
        self._children: dict[str, dict[ObjectKey | None, list[ObjectKey]]] = {}

    async def find(self, top: ObjectView) -> list[ObjectView]:
        """Returns the highest failing objects."""
        failing: list[ObjectView] = []
        visited, todo = {top.key}, [top]
        while todo:
            for key in await self._keys_below(todo.pop()):
                if key not in visited and self._reader.objects.supports(key):
                    visited.add(key)
                    if isinstance(found := await self._reader.get_view(key), ObjectView):
                        (failing if found.failing else todo).append(found)
        return sorted(failing, key=lambda obj: obj.key)

    async def _keys_below(self, obj: ObjectView) -> list[ObjectKey]:
        awaited = [] if obj.ready else [ObjectKey(*name) for name in obj.message.objects]
        if obj.key.is_component:
            return [*awaited, *(entry.key for entry in inventory_of(obj))]
        if obj.key.is_schedule:
            return [*awaited, *last_copy_of(obj)]
        catalog = self._reader.objects.catalog
        return [*awaited, *(await self._children_of(obj.key) if catalog.children(catalog[obj.key.kind]) else ())]

    async def _children_of(self, key: ObjectKey) -> list[ObjectKey]:
        if key.namespace not in self._children:
            by_owner = self._children[key.namespace] = {}
            for obj in (await self._reader.list_all(key.namespace)).by_key.values():
                by_owner.setdefault(obj.owner, []).append(obj.key)
        return self._children[key.namespace].get(key, [])
