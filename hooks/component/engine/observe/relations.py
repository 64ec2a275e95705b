"""`Relations`: which objects are parts of which, and which use which, according to the descriptions of their kinds."""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import Reference
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.read.described import (
    field_values,
    find_successors,
    has_handed_over,
    lacks_resource,
    referenced_key,
    resource_id,
)
from hooks.component.model.descriptions import GroupKind, Kinds, target_kind


class Relatives(NamedTuple):
    """What has been read about the surroundings of the objects that a plan may delete."""

    objects: Mapping[Key, Raw] = MappingProxyType({})
    """Objects outside the inventory, and Namespaces."""
    members: Mapping[Key, Key] = MappingProxyType({})
    """The objects that child Components would delete, each with its Component."""
    unread: Mapping[GroupKind, frozenset[str]] = MappingProxyType({})
    """The kinds that could not be listed in all Namespaces, each with the Namespaces in which it was listed."""
    peers: frozenset[Key] = frozenset()
    """What other Components would delete that are being deleted too, and whose objects need those of this one."""
    is_preview: bool = False
    """They were read with the permissions of a user. The operator may be able to read the rest."""

    def holders_of(self, key: Key) -> list[Key]:
        """Returns the child Components above a member, from the nearest to the outermost."""
        holders = []
        while key in self.members and self.members[key] not in holders:
            key = self.members[key]
            holders.append(key)
        return holders

    def is_unknown(self, key: Key) -> bool:
        """Says whether the object may exist although it was not found."""
        return key not in self.objects and key[:2] in self.unread and key.namespace not in self.unread[key[:2]]


class Relations:
    """The references between live objects. One to the old name of a renamed object leads to its successor.

    The annotation of a rename may be gone, so a reference to a missing object leads to the one with the recorded ID.

    An object that is being deleted, or that has handed over, refers to nothing.
    """

    def __init__(self, objects: Mapping[Key, Raw], needed: Container[Key], kinds: Kinds) -> None:
        self.objects = objects
        self.parents: dict[Key, set[Key]] = defaultdict(set)
        self.parts: dict[Key, set[Key]] = defaultdict(set)
        self.used: dict[Key, set[Key]] = defaultdict(set)
        self.content_of: dict[Key, Key] = {}
        """The parent of each object that is the data of its parent."""
        self.proven: dict[Key, set[Key]] = defaultdict(set)
        """For each object, those in other Namespaces whose relation to it an ID proves, in either direction."""
        self.successors = find_successors(objects, needed, kinds)
        self._kinds = kinds
        holders = (key for key, obj in objects.items() if not has_handed_over(key, obj, kinds))
        self._by_id = {(*key[:2], resource_id(key, objects[key], kinds)): key for key in holders}
        by_uid = {obj["metadata"].get("uid"): key for key, obj in objects.items()}
        for key, obj in objects.items():
            if key[:2] in kinds.related and not is_deleting(obj) and key not in self.successors:
                self._add_references(key, obj)
                owners = (by_uid.get(owner["uid"]) for owner in obj["metadata"].get("ownerReferences") or ())
                # As in Kubernetes, an owner in another Namespace does not count.
                self.parents[key].update(owner for owner in owners if owner and owner.namespace in ("", key.namespace))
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
        """Anybody can write a reference. Without the proof of an ID, another team could block a deletion."""
        if reference.field.startswith("status.") and lacks_resource(key, obj, self._kinds):
            return  # until it has a resource, the object follows its spec, whatever its status has derived from that
        kind = target_kind(key[:2], reference)
        recorded = {str(value).lower() for value in field_values(obj, reference.idField or "") if value}
        has_resource = not self._kinds[key[:2]].idField or resource_id(key, obj, self._kinds)
        named = filter(None, (referenced_key(key, reference, value) for value in field_values(obj, reference.field)))
        targets = set(map(self._resolve, named))
        if not targets <= self.objects.keys():
            targets.update(filter(None, (self._by_id.get((*kind, value)) for value in recorded)))
        for target in sorted(targets, key=self.objects.__contains__):  # an existing parent comes last
            if target.namespace in ("", key.namespace) or not (reference.idField and self._kinds[kind].idField):
                yield target
            elif has_resource and resource_id(target, self.objects.get(target, {}), self._kinds) in recorded:
                self.proven[key].add(target)
                self.proven[target].add(key)
                yield target

    def _resolve(self, named: Key) -> Key:
        cluster_scoped = named._replace(namespace="")
        return self.successors.get(named) or (cluster_scoped if cluster_scoped in self.objects else named)
