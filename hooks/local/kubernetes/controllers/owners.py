"""The garbage collector: deletes dependents after the last of their owners is gone.

The store calls `observe` after each write. Only `ownerReferences` define owners, as in Kubernetes.
"""

from __future__ import annotations

import json
from collections.abc import Iterator

from hooks.local.kubernetes.kinds.resources import Resource, Served
from hooks.local.kubernetes.objects import Object, deleting, finalizers, key_of, metadata, with_metadata
from hooks.local.kubernetes.registry.fieldsets import FieldPath
from hooks.local.kubernetes.registry.lifecycle import FOREGROUND, ORPHAN, Lifecycle, Options
from hooks.local.kubernetes.registry.managed import owners_of, with_owners
from hooks.local.kubernetes.registry.store import Change


class Owners:
    """Deletes or releases the dependents of deleted owners."""

    def __init__(self, served: Served, life: Lifecycle) -> None:
        self._served = served
        self._life = life
        self._owned: dict[str, set[tuple[str, tuple[str, str]]]] = {}
        """UID of an owner -> table and key of each dependent."""

    def observe(self, table: str, change: Change) -> None:
        self._index(table, change)
        uid = metadata(change.new)["uid"]
        if change.verb == "DELETED":
            for resource, dependent in list(self._dependents(uid)):
                self._remove_owner(resource, dependent, uid)
            self._owned.pop(uid, None)
            self._release(change.new)
        elif deleting(change.new) and change.old is not None:
            self._owner_deleting(table, change.new, uid)

    def _index(self, table: str, change: Change) -> None:
        place = (table, key_of(change.new))
        for reference in metadata(change.old or {}).get("ownerReferences") or ():
            places = self._owned.get(reference["uid"], set())
            places.discard(place)
            if not places:
                self._owned.pop(reference["uid"], None)
        if change.verb != "DELETED":
            for reference in metadata(change.new).get("ownerReferences") or ():
                self._owned.setdefault(reference["uid"], set()).add(place)

    def _dependents(self, uid: str) -> Iterator[tuple[Resource, Object]]:
        for table, key in sorted(self._owned.get(uid, ())):
            found = self._life.store.get(table, key)
            made = self._served.of_table(table)
            if found is not None and made:
                yield made[0], found

    def _remove_owner(self, resource: Resource, dependent: Object, uid: str) -> None:
        remaining = [one for one in metadata(dependent)["ownerReferences"] if one["uid"] != uid]
        if remaining:
            self._life.store.put(resource.table, with_metadata(dependent, ownerReferences=remaining))
        else:
            self._life.delete(resource, key_of(dependent), Options(), {})

    def _owner_deleting(self, table: str, owner: Object, uid: str) -> None:
        if ORPHAN in finalizers(owner):
            for resource, dependent in list(self._dependents(uid)):
                remaining = [one for one in metadata(dependent)["ownerReferences"] if one["uid"] != uid]
                self._life.store.put(resource.table, with_metadata(dependent, ownerReferences=remaining or None))
            self._remove_finalizer(table, owner, ORPHAN)
        elif FOREGROUND in finalizers(owner):
            for resource, dependent in list(self._dependents(uid)):
                if not deleting(dependent):
                    self._life.delete(resource, key_of(dependent), Options(), {})
            if not self._owned.get(uid):
                self._remove_finalizer(table, owner, FOREGROUND)

    def _release(self, gone: Object) -> None:
        """Removes the foreground finalizer from owners whose last dependent is gone."""
        for reference in metadata(gone).get("ownerReferences") or ():
            if not self._owned.get(reference["uid"]):
                self._release_owner(reference["uid"])

    def _release_owner(self, uid: str) -> None:
        for resource in self._served.tables():
            for obj in list(self._life.store.objects(resource.table)):
                if metadata(obj)["uid"] == uid and deleting(obj) and FOREGROUND in finalizers(obj):
                    self._remove_finalizer(resource.table, obj, FOREGROUND)

    def _remove_finalizer(self, table: str, obj: Object, finalizer: str) -> None:
        current = self._life.store.get(table, key_of(obj))
        if current is None or finalizer not in finalizers(current):
            return
        remaining = [one for one in finalizers(current) if one != finalizer]
        removed: set[FieldPath] = {("f:metadata", "f:finalizers", f"v:{json.dumps(finalizer)}")}
        managers = [manager.without(removed) for manager in owners_of(current)]
        changed = with_owners(with_metadata(current, finalizers=remaining or None), managers)
        if remaining:
            self._life.store.put(table, changed)
        else:
            self._life.store.remove(table, changed)
