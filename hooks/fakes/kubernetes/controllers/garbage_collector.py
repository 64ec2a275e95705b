"""The garbage collector: deletes dependents after the last of their owners is gone.

The store calls `observe` after each write. Only `ownerReferences` define owners, as in Kubernetes.
"""

import json
from collections.abc import Iterator

from hooks.fakes.kubernetes.kinds.resources import Resource, ResourceCatalog
from hooks.fakes.kubernetes.objects import Object, finalizers, is_terminating, key_of, metadata, with_metadata
from hooks.fakes.kubernetes.registry.fieldsets import FieldPath
from hooks.fakes.kubernetes.registry.lifecycle import FOREGROUND, ORPHAN, Lifecycle, WriteOptions
from hooks.fakes.kubernetes.registry.managed_fields import managers_of, with_managers
from hooks.fakes.kubernetes.registry.store import StoreEvent


class GarbageCollector:
    """Deletes or releases the dependents of deleted owners."""

    def __init__(self, catalog: ResourceCatalog, lifecycle: Lifecycle) -> None:
        self._catalog = catalog
        self._lifecycle = lifecycle
        self._by_owner: dict[str, set[tuple[str, tuple[str, str]]]] = {}
        """UID of an owner -> table and key of each dependent."""

    def observe(self, table: str, change: StoreEvent) -> None:
        self._update_index(table, change)
        uid = metadata(change.new)["uid"]
        if change.verb == "DELETED":
            for resource, dependent in list(self._dependents(uid)):
                self._remove_owner(resource, dependent, uid)
            self._by_owner.pop(uid, None)
            self._release_owners(change.new)
        elif is_terminating(change.new) and change.old is not None:
            self._on_owner_terminating(table, change.new, uid)

    def _update_index(self, table: str, change: StoreEvent) -> None:
        location = (table, key_of(change.new))
        for reference in metadata(change.old or {}).get("ownerReferences") or ():
            locations = self._by_owner.get(reference["uid"], set())
            locations.discard(location)
            if not locations:
                self._by_owner.pop(reference["uid"], None)
        if change.verb != "DELETED":
            for reference in metadata(change.new).get("ownerReferences") or ():
                self._by_owner.setdefault(reference["uid"], set()).add(location)

    def _dependents(self, uid: str) -> Iterator[tuple[Resource, Object]]:
        for table, key in sorted(self._by_owner.get(uid, ())):
            found = self._lifecycle.store.get(table, key)
            resources = self._catalog.of_table(table)
            if found is not None and resources:
                yield resources[0], found

    def _remove_owner(self, resource: Resource, dependent: Object, uid: str) -> None:
        remaining = [ref for ref in metadata(dependent)["ownerReferences"] if ref["uid"] != uid]
        if remaining:
            self._lifecycle.store.put(resource.table, with_metadata(dependent, ownerReferences=remaining))
        else:
            self._lifecycle.delete(resource, key_of(dependent), WriteOptions(), {})

    def _on_owner_terminating(self, table: str, owner: Object, uid: str) -> None:
        if ORPHAN in finalizers(owner):
            for resource, dependent in list(self._dependents(uid)):
                remaining = [ref for ref in metadata(dependent)["ownerReferences"] if ref["uid"] != uid]
                self._lifecycle.store.put(resource.table, with_metadata(dependent, ownerReferences=remaining or None))
            self._remove_finalizer(table, owner, ORPHAN)
        elif FOREGROUND in finalizers(owner):
            for resource, dependent in list(self._dependents(uid)):
                if not is_terminating(dependent):
                    self._lifecycle.delete(resource, key_of(dependent), WriteOptions(), {})
            if not self._by_owner.get(uid):
                self._remove_finalizer(table, owner, FOREGROUND)

    def _release_owners(self, deleted: Object) -> None:
        """Removes the foreground finalizer from owners whose last dependent is gone."""
        for reference in metadata(deleted).get("ownerReferences") or ():
            if not self._by_owner.get(reference["uid"]):
                self._release_owner(reference["uid"])

    def _release_owner(self, uid: str) -> None:
        for resource in self._catalog.tables():
            for obj in list(self._lifecycle.store.objects(resource.table)):
                if metadata(obj)["uid"] == uid and is_terminating(obj) and FOREGROUND in finalizers(obj):
                    self._remove_finalizer(resource.table, obj, FOREGROUND)

    def _remove_finalizer(self, table: str, obj: Object, finalizer: str) -> None:
        current = self._lifecycle.store.get(table, key_of(obj))
        if current is None or finalizer not in finalizers(current):
            return
        remaining = [name for name in finalizers(current) if name != finalizer]
        removed: set[FieldPath] = {("f:metadata", "f:finalizers", f"v:{json.dumps(finalizer)}")}
        managers = [manager.without(removed) for manager in managers_of(current)]
        changed = with_managers(with_metadata(current, finalizers=remaining or None), managers)
        self._lifecycle.store.put_or_remove(table, changed)
