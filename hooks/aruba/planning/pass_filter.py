"""Leaves out the passes that cannot affect a plan. In a first plan, these are more than half of all passes.

A pass is only postponed while other objects make progress, and runs when they are idle. The final status of each object
therefore comes from a pass that has seen the final state of its references and users.
"""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Iterable
from operator import attrgetter

from hooks.aruba.engine.read.resize import WAITING_FOR_TURN
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.states import States
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, raw_at

POLLING_SERVERS = 2
"""Of the servers of a project that wait for their replacement, only the first ones check whether it is their turn."""


class _TurnQueues:
    """The servers that wait until one other server is replaced. Each of their passes would list all servers."""

    def __init__(self) -> None:
        self._projects: dict[Key, str] = {}
        self._queues: dict[str, list[Key]] = defaultdict(list)

    def is_far_behind(self, key: Key) -> bool:
        if key not in self._projects:
            return False
        return bisect_left(self._queues[self._projects[key]], key.path, key=attrgetter("path")) >= POLLING_SERVERS

    def join(self, key: Key, project_id: str) -> None:
        if key not in self._projects:
            self._projects[key] = project_id
            insort(self._queues[project_id], key, key=attrgetter("path"))

    def leave(self, key: Key) -> list[Key]:
        """Returns the servers that are now at the front of its queue."""
        if key not in self._projects:
            return []
        queue = self._queues[self._projects.pop(key)]
        queue.remove(key)
        return queue[:POLLING_SERVERS]


class PassFilter:
    """Knows which objects only wait for other objects or for the cloud, and which ones are complete."""

    def __init__(self, catalog: Catalog, objects: ShadowObjects, keys: Iterable[Key]) -> None:
        self._catalog = catalog
        self._objects = objects
        self._new = {key for key in keys if objects.is_new(key)}
        self._unready = set(self._new)
        self._awaited: dict[Key, list[Key]] = {}
        self._first_lookup: dict[Key, int] = {}
        """The time from which a pass looks for the resource that this plan has created."""
        self._complete: set[Key] = set()
        self._turns = _TurnQueues()
        self._is_stopped = False
        self.postponed: dict[Key, None] = {}
        """The objects whose last pass was left out."""

    def postpones(self, key: Key, now: float) -> bool:
        """Decides whether a pass that is due is left out, and remembers that."""
        self.postponed.pop(key, None)
        if self._is_stopped or key in self._objects.deleted:
            return False
        waits_for_object = not self._unready.isdisjoint(self._awaited.get(key, ()))
        waits_for_cloud = now < self._first_lookup.get(key, 0)
        if waits_for_object or waits_for_cloud or self.is_complete(key) or self._turns.is_far_behind(key):
            self.postponed[key] = None
        return key in self.postponed

    def is_complete(self, key: Key) -> bool:
        """Whether this plan has created the resource, and the object is Ready. Only other objects can change that."""
        return key in self._complete

    def needs_timer(self, key: Key) -> bool:
        """Whether a postponed object must be considered again soon, although no other object wakes it."""
        return not (self.is_complete(key) or self._turns.is_far_behind(key))

    def record_pass(self, key: Key, now: float, *, is_retried: bool) -> list[Key]:
        """Reads what the object waits for after a pass. Returns the postponed objects that must now continue."""
        item = self._objects.get(key) or {}
        status = item.get("status") or {}
        ready = condition_of(status, "Ready")
        if item and key in self._new:
            self._record_creation(key, item, ready, now)
        self._complete.discard(key)
        is_created = key in self._first_lookup and key not in self._objects.deleted
        if is_created and ready.get("status") == "True" and not is_retried:
            self._complete.add(key)
        if ready.get("reason") == WAITING_FOR_TURN and len(self._named_objects(status)) == 1:
            self._turns.join(key, str(status.get("projectID")))
            return []
        return [other for other in self._turns.leave(key) if other in self.postponed]

    def stop(self) -> list[Key]:
        """Lets all further passes run. Returns the objects whose last pass was left out."""
        postponed = list(self.postponed)
        self.postponed.clear()
        self._is_stopped = True
        return postponed

    def _record_creation(self, key: Key, item: Raw, ready: Raw, now: float) -> None:
        reason = ready.get("reason")
        self._awaited[key] = self._named_objects(item["status"]) if reason == "WaitingForReferences" else []
        if reason == "Created" and key not in self._first_lookup:
            is_shown_at_once = self._catalog[item["kind"]].states is States.EXISTS
            self._first_lookup[key] = 0 if is_shown_at_once else int(now) + 1
        if ready.get("status") == "True":
            self._unready.discard(key)

    def _named_objects(self, status: Raw) -> list[Key]:
        named = raw_at(status, "details.objects") or ()
        return [self._objects.key_of(other["kind"], f"{other.get('namespace')}/{other['name']}") for other in named]
