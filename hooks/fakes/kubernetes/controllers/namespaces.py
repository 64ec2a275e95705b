"""The controller of Namespaces: deletes the contents of a deleted Namespace, then the Namespace.

The store calls `observe` after each write.
"""

from hooks.fakes.kubernetes.kinds.resources import ResourceCatalog
from hooks.fakes.kubernetes.objects import is_terminating, key_of
from hooks.fakes.kubernetes.registry.lifecycle import Lifecycle, WriteOptions
from hooks.fakes.kubernetes.registry.store import StoreEvent

TABLE = "namespaces"


class NamespaceController:
    """Deletes Namespaces with their contents."""

    def __init__(self, catalog: ResourceCatalog, lifecycle: Lifecycle) -> None:
        self._catalog = catalog
        self._lifecycle = lifecycle
        self._terminating: set[str] = set()

    def observe(self, table: str, change: StoreEvent) -> None:
        namespace, name = key_of(change.new)
        if table == TABLE:
            self._on_namespace_change(name, change)
        elif change.verb == "DELETED" and namespace in self._terminating:
            self._finalize_if_empty(namespace)

    def _on_namespace_change(self, name: str, change: StoreEvent) -> None:
        if change.verb == "DELETED":
            self._terminating.discard(name)
        elif is_terminating(change.new) and name not in self._terminating:
            self._terminating.add(name)
            self._lifecycle.store.put(TABLE, {**change.new, "status": {"phase": "Terminating"}})
            self._delete_contents(name)
            self._finalize_if_empty(name)

    def _delete_contents(self, name: str) -> None:
        for resource in self._catalog.tables():
            if resource.namespaced:
                for obj in list(self._lifecycle.store.objects(resource.table, name)):
                    if self._lifecycle.store.get(resource.table, key_of(obj)) is not None:
                        self._lifecycle.delete(resource, key_of(obj), WriteOptions(), {})

    def _has_contents(self, name: str) -> bool:
        tables = (resource.table for resource in self._catalog.tables() if resource.namespaced)
        return any(next(self._lifecycle.store.objects(table, name), None) is not None for table in tables)

    def _finalize_if_empty(self, name: str) -> None:
        found = self._lifecycle.store.get(TABLE, ("", name))
        if found is None or not found["spec"].get("finalizers") or self._has_contents(name):
            return
        emptied = {**found, "spec": {**found["spec"], "finalizers": []}}
        self._lifecycle.store.put_or_remove(TABLE, emptied)
