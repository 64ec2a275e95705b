"""Stores objects and a limited history of their changes, as etcd does for Kubernetes.

Stored objects are never modified, so readers can keep them without a copy.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterator
from typing import Literal, NamedTuple

from hooks.fakes.kubernetes.objects import Key, Object, finalizers, key_of, with_metadata

HISTORY_SIZE = 4096
"""Changes kept per table. A watch that starts before the oldest one gets error 410."""

Verb = Literal["ADDED", "MODIFIED", "DELETED"]


class StoreEvent(NamedTuple):
    """One write. For a deletion, `new` is the last state."""

    verb: Verb
    version: int
    new: Object
    old: Object | None


WatchQueue = asyncio.Queue[StoreEvent | None]
Observer = Callable[[str, StoreEvent], None]


class Table:
    """The objects of one resource, with their history and watches."""

    def __init__(self, history: int) -> None:
        self.objects: dict[Key, Object] = {}
        self.history: deque[StoreEvent] = deque(maxlen=history)
        self.compacted_version = 0
        self.feeds: list[WatchQueue] = []

    def record(self, change: StoreEvent) -> None:
        if len(self.history) == self.history.maxlen:
            self.compacted_version = self.history[0].version
        self.history.append(change)
        for feed in self.feeds:
            feed.put_nowait(change)


class Store:
    """Holds all tables. It calls `observers` during each write."""

    def __init__(self, history: int = HISTORY_SIZE) -> None:
        self.version = 1
        self.observers: list[Observer] = []
        self._history = history
        self._tables: dict[str, Table] = {}
        self._closed = False

    def _table(self, name: str) -> Table:
        if name not in self._tables:
            self._tables[name] = Table(self._history)
        return self._tables[name]

    def get(self, table: str, key: Key) -> Object | None:
        return self._table(table).objects.get(key)

    def objects(self, table: str, namespace: str = "") -> Iterator[Object]:
        """Yields the objects of a table, optionally of one Namespace, in no particular order."""
        for (obj_namespace, _), obj in list(self._table(table).objects.items()):
            if not namespace or obj_namespace == namespace:
                yield obj

    def put(self, table: str, obj: Object) -> Object:
        """Stores the object with a new resourceVersion and returns it."""
        rows = self._table(table)
        old = rows.objects.get(key_of(obj))
        stored = self._with_next_version(obj)
        rows.objects[key_of(obj)] = stored
        self._record(table, StoreEvent("MODIFIED" if old else "ADDED", self.version, stored, old))
        return stored

    def remove(self, table: str, obj: Object) -> Object:
        """Removes the object and returns its last state, with a new resourceVersion."""
        old = self._table(table).objects.pop(key_of(obj))
        last = self._with_next_version(obj)
        self._record(table, StoreEvent("DELETED", self.version, last, old))
        return last

    def put_or_remove(self, table: str, obj: Object) -> None:
        """Stores an object in deletion that has lost a finalizer, or removes it if that was its last one."""
        if finalizers(obj):
            self.put(table, obj)
        else:
            self.remove(table, obj)

    def _with_next_version(self, obj: Object) -> Object:
        self.version += 1
        return with_metadata(obj, resourceVersion=str(self.version))

    def _record(self, table: str, change: StoreEvent) -> None:
        self._table(table).record(change)
        for observer in self.observers:
            observer(table, change)

    def subscribe(self, table: str, after: int) -> WatchQueue | None:
        """Returns a queue of all changes after the version `after`; None if the history no longer contains them."""
        rows = self._table(table)
        if after < rows.compacted_version:
            return None
        feed: WatchQueue = asyncio.Queue()
        for change in rows.history:
            if change.version > after:
                feed.put_nowait(change)
        if self._closed:
            feed.put_nowait(None)
        rows.feeds.append(feed)
        return feed

    def unsubscribe(self, table: str, feed: WatchQueue) -> None:
        rows = self._table(table)
        rows.feeds = [other for other in rows.feeds if other is not feed]

    def close(self) -> None:
        """Ends all current and future watches."""
        self._closed = True
        for rows in self._tables.values():
            for feed in rows.feeds:
                feed.put_nowait(None)
