"""Finds the failures below an object that does not report a problem itself."""

from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.model.keys import cloud_key
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.inventory import local_entries
from hooks.cli.objects.keys import display_order, is_component, is_schedule
from hooks.cli.objects.views import ObjectView, parse_object
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dict_at, dig
from hooks.common.kube_types.results import RequestFailed, if_readable


def last_copy_of(schedule: ObjectView) -> list[Key]:
    """Returns the newest copy, if there is one."""
    kind, name = dig(schedule.raw, "spec", "template", "kind"), dig(schedule.raw, "status", "lastCopy")
    return [schedule.key._replace(kind=kind, name=name)] if kind and name else []


def _needs_person(obj: ObjectView) -> bool:
    """Whether a Component is suspended, rolled back or waiting for a consent. Its parent can be Ready meanwhile."""
    paths = (("spec", "suspend"), ("status", "operation", "rollback"), ("status", "unconfirmed"))
    return is_component(obj.key) and any(dig(obj.raw, *path) for path in paths)


def _is_unhealthy(obj: ObjectView) -> bool:
    """Whether a cloud resource does not do its work although its object is Ready, such as a tunnel that is down."""
    kind = discover().get(obj.key.kind)
    return bool(kind and kind.health and kind.health.warn(dict_at(obj.raw, "status")))


class Findings(NamedTuple):
    failing: list[ObjectView]
    """The highest objects that are failing, or that wait for a person."""
    unread: list[str]
    """What could not be read, and so may be failing too."""


class FailureFinder:
    """Follows inventories, the newest copy of a schedule, the children in any Namespace, and what is awaited."""

    def __init__(self, reader: CachedReader) -> None:
        self._reader = reader
        self._by_owner: dict[Key, dict[Key | None, list[Key]]] = {}

    async def find(self, top: ObjectView) -> Findings:
        failing: list[ObjectView] = []
        unread: list[str] = []
        visited, todo = {top.key}, [top]
        while todo:
            for key in await self._keys_below(todo.pop(), unread):
                if key not in visited and self._reader.objects.supports(key):
                    visited.add(key)
                    try:
                        found = await self._reader.get_view(key)
                    except RequestFailed:
                        unread.append(str(key))
                        continue
                    if found is not None:
                        has_problem = found.failing or _needs_person(found) or _is_unhealthy(found)
                        (failing if has_problem else todo).append(found)
        return Findings(sorted(failing, key=lambda obj: display_order(obj.key)), list(dict.fromkeys(unread)))

    async def _keys_below(self, obj: ObjectView, unread: list[str]) -> list[Key]:
        keys = [] if obj.ready else list(obj.message.objects)
        if is_component(obj.key):
            return [*keys, *(key for key, _ in local_entries(obj))]
        if is_schedule(obj.key):
            return [*keys, *last_copy_of(obj)]
        catalog = self._reader.objects.catalog
        for kind in catalog.children(catalog[obj.key.kind]):
            by_owner = await if_readable(self._list_by_owner(cloud_key(str(kind), "", "")))
            if by_owner is None:
                by_owner = await if_readable(self._list_by_owner(cloud_key(str(kind), obj.key.namespace, "")))
                unread.append(f"the kind {kind}" if by_owner is None else "other Namespaces")
            keys += (by_owner or {}).get(obj.key, ())
        return keys

    async def _list_by_owner(self, collection: Key) -> dict[Key | None, list[Key]]:
        if collection not in self._by_owner:
            listed = await self._reader.list_collection(collection)
            by_owner = self._by_owner[collection] = {}
            for key, raw in (listed or {}).items():
                by_owner.setdefault(parse_object(self._reader.objects.catalog, key, raw).owner, []).append(key)
        return self._by_owner[collection]
