"""`Relations`: which objects are parts of which, and which use which, according to the descriptions of their kinds."""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.kind_description import Reference
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.observe.ownership import is_deleting
from hooks.component.engine.read.described import field_values, find_successors, referenced_key
from hooks.component.model.descriptions import GroupKind, Kinds
from hooks.component.model.status import Key


class Relatives(NamedTuple):
    """What has been read about the surroundings of the objects that a plan may delete."""

    objects: Mapping[Key, Raw] = MappingProxyType({})
    """Objects outside the inventory, and Namespaces."""
    members: Mapping[Key, Key] = MappingProxyType({})
    """The objects that child Components would delete, each with its Component."""
    unread: frozenset[GroupKind] = frozenset()
    """The kinds that the Component may not list."""
    peers: frozenset[Key] = frozenset()
    """What other Components would delete that are being deleted too, and whose objects need those of this one."""


class Relations:
    """The references between live objects. One to the old name of a renamed object leads to its successor.

    An object that is being deleted, or that has handed over, refers to nothing.
    """

    def __init__(self, objects: Mapping[Key, Raw], needed: Container[Key], kinds: Kinds) -> None:
        self.objects = objects
        self.parents: dict[Key, set[Key]] = defaultdict(set)
        self.parts: dict[Key, set[Key]] = defaultdict(set)
        self.used: dict[Key, set[Key]] = defaultdict(set)
        self.content_of: dict[Key, Key] = {}
        """The parent of each object that is the data of its parent."""
        self.successors = find_successors(objects, needed, kinds)
        self._kinds = kinds
        by_uid = {obj["metadata"].get("uid"): key for key, obj in objects.items()}
        for key, obj in objects.items():
            if key[:2] in kinds.related and not is_deleting(obj) and key not in self.successors:
                self._add_references(key, obj)
                owners = (by_uid.get(owner["uid"]) for owner in obj["metadata"].get("ownerReferences") or ())
                self.parents[key].update(filter(None, owners))
                for parent in self.parents[key]:
                    self.parts[parent].add(key)

    def needed_by(self, key: Key) -> set[Key]:
        return self.parents[key] | self.used[key]

    def _add_references(self, key: Key, obj: Raw) -> None:
        description = self._kinds[key[:2]]
        for reference in description.partOf:
            for parent in self._targets(key, obj, reference):
                self.parents[key].add(parent)
                if reference.content:
                    self.content_of[key] = parent
        for reference in description.uses:
            self.used[key].update(self._targets(key, obj, reference))

    def _targets(self, key: Key, obj: Raw, reference: Reference) -> Iterator[Key]:
        for value in field_values(obj, reference.field):
            if named := referenced_key(key, reference, value):
                cluster_scoped = named._replace(namespace="")
                target = self.successors.get(named) or (cluster_scoped if cluster_scoped in self.objects else named)
                if target.namespace in ("", key.namespace) or self._has_id(obj, reference, target):
                    yield target

    def _has_id(self, obj: Raw, reference: Reference, target: Key) -> bool:
        """Anybody can write a reference. Without this proof, another team could block a deletion."""
        id_field = self._kinds[target[:2]].idField
        if not (reference.idField and id_field):
            return True
        recorded = {str(value).lower() for value in field_values(obj, reference.idField)}
        return any(str(value).lower() in recorded for value in field_values(self.objects.get(target, {}), id_field))
