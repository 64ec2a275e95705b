"""Checks that nothing kept, foreign or still wanted is deleted, and that no generated password changes.

It judges from what the user has asked for, and uses no function of the operator. A pass reads the Component, the source
and the objects one after the other, so it may rely on each of their states since its start.
"""

from __future__ import annotations

from collections import defaultdict
from contextvars import ContextVar
from typing import NamedTuple

from hooks.common.telemetry.log import CONTEXT_FIELDS
from hooks.component.controllers.stores.revisions import SECRET_TYPE
from hooks.component.model.names import MOVED, UPDATE_POLICY
from hooks.component.model.status import Key
from hooks.fakes.kubernetes.registry.store import Store, StoreEvent
from tests.properties.component_campaign.manifests import PASSWORD, is_purged, key_of
from tests.properties.component_campaign.observer import INTERNAL, Observer, containers_of, is_kept, owner_of
from tests.support.types import Object

BY_HAND = "is kept by hand"
WITH_DATA = ("Namespace", "CustomResourceDefinition", "PersistentVolumeClaim")
"""Kinds of the campaign that `spec.updatePolicy` never re-creates."""


class Wish(NamedTuple):
    """What the user asks of one Component."""

    manifests: dict[Key, Object]
    """Of a damaged source, those that the user meant."""
    spec: Object
    deleted: bool = False
    orphans: bool = False
    """The deletion had `--cascade=orphan`."""
    earlier: dict[Key, Object] | None = None
    """The manifests that a rollback goes back to."""


class Start(NamedTuple):
    """The world when a pass began."""

    wishes: dict[str, int]
    objects: dict[Key, Object]


class Losses:
    """Watches the objects of one cluster. `meant` has the manifests of the next write of each Blueprint."""

    def __init__(self, home: Store, store: Store, observer: Observer, meant: dict[str, list[Object]]) -> None:
        self._observer = observer
        self._meant = meant
        self._wishes: dict[str, list[Wish]] = defaultdict(lambda: [Wish({}, {})])
        self._start = ContextVar[Start]("start")
        self._marked: dict[str, str] = {}
        """By UID, why an object must stay for good."""
        self._passwords: dict[Key, Object] = {}
        self._generations: dict[tuple[str, int], dict[Key, Object]] = {}
        # Before the controllers, which empty a Namespace as soon as it is deleted.
        home.observers.insert(0, self._wish_changed)
        store.observers.insert(0, self._object_changed)

    def pass_begins(self) -> None:
        places = {name: len(wishes) - 1 for name, wishes in self._wishes.items()}
        self._start.set(Start(places, dict(self._observer.objects)))

    def _wish_changed(self, _table: str, change: StoreEvent) -> None:
        kind, meta = change.new.get("kind"), change.new["metadata"]
        if kind not in ("Blueprint", "Component"):
            return
        wishes = self._wishes[meta["name"]]
        wish = wishes[-1]
        if kind == "Component":
            orphans = wish.orphans or "orphan" in meta.get("finalizers", ())
            wish = wish._replace(spec=change.new["spec"], deleted="deletionTimestamp" in meta, orphans=orphans)
            wish = wish._replace(earlier=self._generations.get((meta["name"], generation_in_use(change.new))))
        elif change.old is None or change.old["spec"] != change.new["spec"]:
            wish = wish._replace(manifests={key_of(item): item for item in self._meant[meta["name"]]})
            self._generations[meta["name"], meta["generation"]] = wish.manifests
        if wish != wishes[-1]:
            wishes.append(wish)

    def _object_changed(self, _table: str, change: StoreEvent) -> None:
        live, actor = change.new, CONTEXT_FIELDS.get()
        if live.get("kind") in INTERNAL or live.get("type") == SECRET_TYPE:
            return
        key, uid = Key.of(live), live["metadata"]["uid"]
        if key.name.endswith(PASSWORD) and self._passwords.setdefault(key, live["data"]) != live["data"]:
            self._passwords[key] = live["data"]
            self._observer.problems.append(f"the password in {key} has changed")
        if actor.get("kind") != "Component":
            if is_kept(live) and not is_kept(change.old):
                self._marked[uid] = BY_HAND
            elif key.kind == "Namespace" and change.old is None:
                self._marked[uid] = "existed before"
        elif change.old and (change.verb == "DELETED" or _going(live)) and not _going(change.old):
            self._judge(actor["name"], key, change.old)
        elif self._marked.get(uid) == BY_HAND and is_kept(change.old) and not is_kept(live):
            self._observer.problems.append(f"{actor['name']} removed the mark of {key}, which {BY_HAND}")

    def _judge(self, name: str, key: Key, live: Object) -> None:
        objects, problems = self._observer.objects, self._observer.problems
        if any(_going(objects[base]) for base in containers_of(key) if base in objects):
            return  # it was judged together with its container
        if why := self._why_it_stays(name, key, live):
            problems.append(f"{name} deleted {key}, which {why}")
        for inner, content in objects.items():
            before = self._start.get().objects.get(inner)
            if key not in containers_of(inner) or before is None or _going(content):
                continue
            if before["metadata"]["uid"] != content["metadata"]["uid"]:
                continue
            if self._why_it_holds(name, key, before) and (why := self._why_it_holds(name, key, content)):
                problems.append(f"{name} deleted {key} and with it {inner}, which {why}")

    def _why_it_stays(self, name: str, key: Key, live: Object) -> str:
        """A deletion names the version of its object, so what the object itself says counts at once."""
        if owner_of(live) != self._observer.label("default", name):
            return "is foreign"
        if why := self._marked.get(live["metadata"]["uid"], "is kept" if is_kept(live) else ""):
            return why
        wishes = self._since_start(name)
        if all(wish.orphans for wish in wishes):
            return "--cascade=orphan keeps"
        versions = [some for wish in wishes for some in (wish.manifests, wish.earlier) if some is not None]
        reasons = [_objection(key, some.get(key), wish) for some in versions for wish in wishes]
        return reasons[-1] if all(reasons) else ""

    def _why_it_holds(self, name: str, container: Key, live: Object) -> str:
        """Says why an object keeps its Namespace or definition. One without any mark goes with its Namespace."""
        if owner_of(live):
            return self._why_it_stays(name, Key.of(live), live)
        if is_kept(live):
            return "is kept"
        return "" if container.kind == "Namespace" else "is foreign"

    def _since_start(self, name: str) -> list[Wish]:
        return self._wishes[name][self._start.get().wishes.get(name, 0) :]


def generation_in_use(component: Object) -> int | None:
    """Returns the generation of the Blueprint that a rollback goes back to."""
    status = component.get("status", {})
    to = status.get("operation", {}).get("rollback", {}).get("to")
    found = (item["sourceRevision"] for item in status.get("history", ()) if item["revision"] == to)
    return next((int(text.removeprefix("generation:")) for text in found), None)


def _objection(key: Key, manifest: Object | None, wish: Wish) -> str:
    """Says why this manifest and the Component of this wish allow no deletion. A deleted one reads no source."""
    orphan = "spec.deletePolicy keeps" if wish.spec.get("deletePolicy") == "Orphan" else ""
    if wish.deleted:
        return orphan
    if wish.spec.get("suspend"):
        return "belongs to a suspended Component"
    if manifest is None:
        return orphan
    annotations = manifest["metadata"]["annotations"]
    if MOVED in annotations:
        return "has moved"
    if is_kept(manifest):
        return "its manifest keeps"
    if is_purged(manifest) or annotations.get(UPDATE_POLICY) == "recreate":
        return "" if key.kind == "Job" else orphan
    if UPDATE_POLICY not in annotations and wish.spec.get("updatePolicy") == "Recreate" and key.kind not in WITH_DATA:
        return orphan
    return "is still wanted"


def _going(live: Object) -> bool:
    return "deletionTimestamp" in live["metadata"]
