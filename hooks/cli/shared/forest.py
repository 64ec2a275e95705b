"""Arranges the objects of both operators as trees: a Component has its objects below it. No I/O."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.shared.inventory import Record, records
from hooks.component.model.names import OWNER_ID


class Node(NamedTuple):
    one: Member | Record
    parent: Key | None
    last: tuple[bool, ...]
    """For each level below the root, whether the way here takes the last branch."""

    @property
    def depth(self) -> int:
        return len(self.last)


class Forest:
    """Shows each member once. An object of a Component that is no member is shown as its record."""

    def __init__(self, members: Iterable[Member], inventory: Callable[[Member], list[Record]] = records) -> None:
        self._members = {one.key: one for one in sorted(members, key=_order)}
        inventories = {key: inventory(one) for key, one in self._members.items() if key.is_component}
        holders = self._holders(inventories)
        self._below: dict[Key | None, list[Member | Record]] = defaultdict(list)
        for key, one in self._members.items():
            holder = holders.get(key)
            together = one.owner in self._members and (holder is None or holders.get(one.owner) == holder)
            self._below[one.owner if together else holder].append(one)
        for key, some in inventories.items():
            self._below[key] += (record for record in some if key not in (record.key, holders.get(record.key)))
            self._below[key].sort(key=lambda one: one.key)

    def _holders(self, inventories: dict[Key, list[Record]]) -> dict[Key, Key]:
        """Returns the Component of each member. If two list it, its own annotation decides."""
        holders: dict[Key, Key] = {}
        for key, some in inventories.items():
            for one in (self._members[each.key] for each in some if each.key in self._members and each.key != key):
                if one.key not in holders or one.annotations.get(OWNER_ID, "").endswith(f"/{key.namespace}/{key.name}"):
                    holders[one.key] = key
        return holders

    def walk(self, roots: Iterable[Member] | None = None) -> Iterator[Node]:
        """Yields these objects, or all, each followed by what is below it."""
        if roots is None:
            tops = [one for one in self._below[None] if isinstance(one, Member)]
            roots = (*tops, *self._members.values())  # Components that contain each other have no top
        else:  # one that is below another one is shown there
            places = {node.one.key: place for place, node in enumerate(self.walk()) if isinstance(node.one, Member)}
            roots = sorted(roots, key=lambda one: places.get(one.key, 0))
        seen: set[Key] = set()
        for root in roots:
            stack = [] if root.key in seen else [Node(root, None, ())]
            while stack:
                yield (node := stack.pop())
                if isinstance(node.one, Member):
                    seen.add(key := node.one.key)
                    below = [one for one in self._below.get(key, ()) if isinstance(one, Record) or one.key not in seen]
                    stack += (Node(one, key, (*node.last, one is below[-1])) for one in reversed(below))


def owners_first(members: Iterable[Member]) -> list[Member]:
    return [node.one for node in Forest(members).walk() if isinstance(node.one, Member)]


def _order(one: Member) -> tuple[bool, Key]:
    return not one.key.is_component, one.key
