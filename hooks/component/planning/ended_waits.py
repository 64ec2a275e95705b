"""Finds the unready objects that a plan does not change, but that wait only for objects which it writes.

A common case is a cloud object whose missing reference another Component creates. The wait does not end if that write
comes after the waiting object, in a later wave or in a Component that depends on it.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.observe.ownership import reported_message
from hooks.component.model.component import waits_for_readiness
from hooks.component.model.dependencies import dependency_names
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.status import Item


class PlannedComponent(NamedTuple):
    raw: Raw
    records: Mapping[Key, Item]
    """The objects that it needs."""
    written: Collection[Key]
    unready: Mapping[Key, Raw]


class EndedWaits:
    """`applied` are the objects that the user applies without a Component."""

    def __init__(self, components: Collection[PlannedComponent], applied: Collection[Key]) -> None:
        self._components = {Key.of(component.raw): component for component in components}
        self._writers = {key: component for component in components for key in component.written}
        self._unready = {key: live for component in components for key, live in component.unready.items()}
        self._applied = applied

    def __contains__(self, key: object) -> bool:
        return isinstance(key, Key) and self._ends(key, ())

    def _ends(self, key: Key, waiting: tuple[Key, ...]) -> bool:
        """`waiting` are the objects that wait for this one."""
        live = self._unready.get(key)
        if live is None or is_deleting(live) or key[:2] == COMPONENT_KIND or key in waiting:
            return False
        awaited = reported_message(live).objects
        return bool(awaited) and all(self._arrives(other, (*waiting, key)) for other in awaited)

    def _arrives(self, key: Key, waiting: tuple[Key, ...]) -> bool:
        if key in self._writers:
            return self._find_prerequisites(key).isdisjoint(waiting)
        return key in self._applied or self._ends(key, waiting)

    def _find_prerequisites(self, key: Key) -> set[Key]:
        """Returns the objects that must be ready before this one is written."""
        found: set[Key] = set()
        pending = list(self._list_before_write(key))
        while pending:
            other = pending.pop()
            if other not in found:
                found.add(other)
                pending += self._list_before_write(other)
                if component := self._components.get(other):
                    pending += (*component.records, *dependency_names(component.raw))
        return found

    def _list_before_write(self, key: Key) -> Iterator[Key]:
        """Yields what the writer of an object waits for, and the parents that must write that Component first."""
        visited = set()
        while (writer := self._writers.get(key)) and key not in visited:
            visited.add(key)
            if waits_for_readiness(writer.raw):
                wave = writer.records[key].applyOrder
                yield from (other for other, item in writer.records.items() if item.applyOrder < wave)
                yield from dependency_names(writer.raw)
            key = Key.of(writer.raw)
