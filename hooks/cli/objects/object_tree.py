"""Arranges the objects of both operators as trees: a Component has its objects below it. No I/O."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from hooks.cli.objects.inventory import InventoryEntry, inventory_of
from hooks.cli.objects.keys import AnyKey, display_order, is_component
from hooks.cli.objects.views import ObjectView
from hooks.common.kube_types.keys import Key
from hooks.component.model.names import OWNER_ID


class TreeNode(NamedTuple):
    item: ObjectView | InventoryEntry
    parent: Key | None
    is_last: tuple[bool, ...]
    """For each level below the root, whether the path to this node takes the last branch."""

    @property
    def depth(self) -> int:
        return len(self.is_last)


class ObjectTree:
    """Contains each object once. A dependent that is not among `objects` appears as its inventory entry."""

    def __init__(
        self, objects: Iterable[ObjectView], inventory: Callable[[ObjectView], list[InventoryEntry]] = inventory_of
    ) -> None:
        self._objects: dict[AnyKey, ObjectView] = {obj.key: obj for obj in sorted(objects, key=_sort_key)}
        inventories = {key: inventory(obj) for key, obj in self._objects.items() if is_component(key)}
        components = self._find_components(inventories)
        self._children: dict[Key | None, list[ObjectView | InventoryEntry]] = defaultdict(list)
        for key, obj in self._objects.items():
            component = components.get(key)
            below_owner = obj.owner in self._objects and (component is None or components.get(obj.owner) == component)
            self._children[obj.owner if below_owner else component].append(obj)
        for key, entries in inventories.items():
            self._children[key] += (record for record in entries if key not in (record.key, components.get(record.key)))
            self._children[key].sort(key=lambda obj: display_order(obj.key))

    def _find_components(self, inventories: dict[Key, list[InventoryEntry]]) -> dict[AnyKey, Key]:
        """Returns the Component of each object. If two Components list an object, its annotation decides."""
        owners: dict[AnyKey, Key] = {}
        for key, entries in inventories.items():
            for obj in (self._objects[item.key] for item in entries if item.key in self._objects and item.key != key):
                if obj.key not in owners or obj.annotations.get(OWNER_ID, "").endswith(f"/{key.namespace}/{key.name}"):
                    owners[obj.key] = key
        return owners

    def walk(self, roots: Iterable[ObjectView] | None = None) -> Iterator[TreeNode]:
        """Yields these objects, or all, each followed by what is below it."""
        if roots is None:
            top_level = [obj for obj in self._children[None] if isinstance(obj, ObjectView)]
            roots = (*top_level, *self._objects.values())  # Components that contain each other have no top
        else:  # a root that is below another root is shown there
            rank = {node.item.key: index for index, node in enumerate(self.walk()) if isinstance(node.item, ObjectView)}
            roots = sorted(roots, key=lambda obj: rank.get(obj.key, 0))
        visited: set[Key] = set()
        for root in roots:
            stack = [] if root.key in visited else [TreeNode(root, None, ())]
            while stack:
                yield (node := stack.pop())
                if isinstance(node.item, ObjectView):
                    visited.add(key := node.item.key)
                    below = self._children.get(key, ())
                    children = [obj for obj in below if isinstance(obj, InventoryEntry) or obj.key not in visited]
                    stack += (TreeNode(obj, key, (*node.is_last, obj is children[-1])) for obj in reversed(children))


def sort_owners_first(objects: Iterable[ObjectView]) -> list[ObjectView]:
    return [node.item for node in ObjectTree(objects).walk() if isinstance(node.item, ObjectView)]


def _sort_key(obj: ObjectView) -> tuple[bool, tuple[str, ...]]:
    return not is_component(obj.key), display_order(obj.key)
