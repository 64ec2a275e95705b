"""Watches every write to the Kubernetes API, and checks the promise of inventory §1.

Each object with a Component's owner label must be in the stored inventory, or in the release Secret of an
operation that has just begun, unless it was left behind on purpose.
A *record* is an entry of the inventory. A *container* is a Namespace or CRD, whose deletion deletes other objects too.
"""

from __future__ import annotations

from collections import defaultdict

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE
from hooks.component.model.names import DELETE_POLICY, OWNER_ID, RESOURCE_POLICY
from hooks.component.model.owners import owner_id
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Item
from hooks.component.stored import release
from hooks.fakes.kubernetes.registry.store import Store, StoreEvent
from tests.support.types import Object

MAX_REVISIONS = 4
"""`spec.rollback.history` is at most 3 here, and a new revision is stored before the oldest is deleted."""
OPERATOR_KINDS = {"Event", "Lease", "Component", "Blueprint", "BlueprintVersion"}
"""Kinds that are never objects of a Component in this campaign."""
KEEP_ANNOTATIONS = ((DELETE_POLICY, "orphan"), (RESOURCE_POLICY, "keep"))
"""The annotations with which the users of the campaign keep an object."""


class InventoryObserver:
    """`objects` are all objects in `store`, except those of the operator itself."""

    def __init__(self, component_store: Store, store: Store) -> None:
        self.objects: dict[Key, Object] = {}
        self.components: dict[str, Object] = {}
        self.problems: list[str] = []
        self._owned: dict[str, set[Key]] = defaultdict(set)
        self._inventories: dict[str, dict[Key, DeletePolicy]] = {}
        self._ahead: dict[str, set[Key]] = defaultdict(set)
        """The objects of a begun operation that so far only the release Secret names."""
        self._inputs: dict[tuple[str, int], str | None] = {}
        """The digest of the values and files with which each revision has begun, by its Component's UID and number."""
        self._released: set[Key] = set()
        """Objects that were left behind because their delete policy says so."""
        self._taken_over: dict[str, set[Key]] = defaultdict(set)
        """Objects that existed before they were in the inventory, or were foreign for a time. A rollback keeps them."""
        self._kept_containers: set[str] = set()
        """UIDs of Namespaces and CRDs that had no owner, held a kept or foreign object, or were left behind."""
        self._orphaning: set[str] = set()
        """Labels of the Components whose spec has asked to keep all objects."""
        self._cluster = component_store.get("namespaces", ("", "kube-system"))["metadata"]["uid"]
        # Before the controllers, which react to a write with others.
        component_store.observers.insert(0, self._component_changed)
        store.observers.insert(0, self._object_changed)

    def label(self, namespace: str, name: str) -> str:
        """Returns the label of a Component's objects."""
        return owner_id(self._cluster, namespace, name).label

    def owned_keys(self) -> set[Key]:
        """Returns the objects that have an owner, except those that were left behind on purpose."""
        return {key for keys in self._owned.values() for key in keys} - self._released

    def _component_changed(self, _table: str, change: StoreEvent) -> None:
        if change.new.get("type") == release.SECRET_TYPE:
            self._release_changed(change.new, is_deleted=change.verb == "DELETED")
        if change.new.get("kind") != COMPONENT.kind:
            return
        meta = change.new["metadata"]
        label = self.label(meta["namespace"], meta["name"])
        if change.verb == "DELETED":
            self.components.pop(label)
        else:
            self.components[label] = change.new
        before, after = self._inventories.get(label, {}), _inventory({} if change.verb == "DELETED" else change.new)
        deleting = bool(meta.get("deletionTimestamp"))
        if change.new["spec"].get("deletePolicy") == "Orphan":
            self._orphaning.add(label)
        dropped = before.keys() - after.keys()
        self._released |= {key for key in dropped if before[key].keeps(deleting) or self._may_be_left(key, label)}
        if (change.new.get("status", {}).get("operation") or {}).get("rollback") and not deleting:
            self._released |= dropped & self._taken_over[label]
        self._taken_over[label] -= dropped
        existing, known = after.keys() & self.objects.keys(), before.keys() | self._ahead[label]
        self._taken_over[label] |= {key for key in existing if key not in known or key not in self._owned[label]}
        left = (self.objects[key] for key in self._released & self.objects.keys() if key.kind == "Namespace")
        self._kept_containers |= {live["metadata"]["uid"] for live in left}
        self._released -= after.keys()
        self._inventories[label] = after
        self._ahead[label] = set() if change.verb == "DELETED" else self._ahead[label] - after.keys()
        self._compare(label)

    def _release_changed(self, secret: Object, *, is_deleted: bool) -> None:
        """The records must reach the status before the release is replaced, or the Component is gone."""
        meta, record = secret["metadata"], release.read_record(secret)
        label = self.label(meta["namespace"], meta["name"].removeprefix("component-release-"))
        named = {item.key for item in release.read_items(secret)} if record and record.begun else set()
        if record and record.begun:
            begun = record.begun.operation
            if self._inputs.setdefault((record.uid, begun.revision), begun.digest) != begun.digest:
                self.problems.append(f"revision {begun.revision} of {meta['name']} has two contents")
            stored = self.components.get(label, {}).get("status", {}).get("revision", 0)
            if is_deleted and begun.revision > stored:  # nothing in the cluster has this number any more
                del self._inputs[record.uid, begun.revision]
        self._ahead[label] = named - self._inventories.get(label, {}).keys()
        self._compare(label)

    def _may_be_left(self, key: Key, label: str) -> bool:
        """Says whether an object can be left behind although its stored record does not say so."""
        live = self.objects.get(key)
        return bool(
            live and (is_kept(live) or live["metadata"]["uid"] in self._kept_containers or label in self._orphaning)
        )

    def _object_changed(self, _table: str, change: StoreEvent) -> None:
        if change.new.get("kind") in OPERATOR_KINDS:
            return
        key, before, after = Key.of(change.new), owner_of(change.old), owner_of(change.new)
        self._owned[before].discard(key)
        if change.verb == "DELETED":
            self.objects.pop(key, None)
            self._released.discard(key)
            return
        self.objects[key] = change.new
        # The name of a stored revision ends with the number of its slot.
        if change.new.get("type") == SECRET_TYPE and int(key.name.rpartition("-")[2]) > MAX_REVISIONS:
            self.problems.append(f"{key} is one stored revision too many")
        for container in filter(None, map(self.objects.get, containers_of(key))):
            if is_kept(change.new) or after not in ("", owner_of(container)):
                self._kept_containers.add(container["metadata"]["uid"])
        if key.kind == "Namespace" and not after:
            self._kept_containers.add(change.new["metadata"]["uid"])
        if after in self._inventories:
            self._owned[after].add(key)
            self._compare(after)

    def _compare(self, label: str) -> None:
        """Compares the objects of a Component with its stored inventory."""
        recorded = self._inventories.get(label, {}).keys() | self._ahead[label]
        for key in sorted(self._owned[label] - recorded - self._released):
            self._released.add(key)
            self.problems.append(f"{key} exists outside the stored inventory")


def is_kept(obj: Object | None) -> bool:
    annotations = (obj or {}).get("metadata", {}).get("annotations") or {}
    return any(annotation in annotations.items() for annotation in KEEP_ANNOTATIONS)


def containers_of(key: Key) -> tuple[Key, Key]:
    """Returns the Namespace and the CRD with which an object would be deleted."""
    definition = Key("apiextensions.k8s.io", "CustomResourceDefinition", "", f"{key.kind.lower()}s.{key.group}")
    return Key("", "Namespace", "", key.namespace), definition


def owner_of(obj: Object | None) -> str:
    return ((obj or {}).get("metadata", {}).get("labels") or {}).get(OWNER_ID, "")


def _inventory(component: Object) -> dict[Key, DeletePolicy]:
    """Returns the delete policies of a Component's records."""
    items = map(Item.model_validate, component.get("status", {}).get("inventory") or ())
    return {item.key: item.deletePolicy for item in items}
