"""Checks that nothing kept, foreign or still wanted is deleted, and that no generated password changes.

It judges from what the user has asked for, and uses no function of the operator. A pass reads the Component, the source
and the objects one after the other, so it may rely on each of their states since its start.
"""

from __future__ import annotations

from collections import defaultdict
from contextvars import ContextVar
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.log_fields import CONTEXT_FIELDS
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE
from hooks.component.model.names import MOVED, UPDATE_POLICY
from hooks.component.stored.release import SECRET_TYPE as RELEASE_TYPE
from hooks.fakes.kubernetes.registry.store import Store, StoreEvent
from tests.properties.component_campaign.inventory_observer import (
    OPERATOR_KINDS,
    InventoryObserver,
    containers_of,
    is_kept,
    owner_of,
)
from tests.properties.component_campaign.manifests import PASSWORD_SUFFIX, is_purged, key_of
from tests.support.checks import is_deleting
from tests.support.types import Object

KEPT_BY_HAND = "is kept by hand"
WITH_DATA = ("Namespace", "CustomResourceDefinition", "PersistentVolumeClaim")
"""Kinds of the campaign that `spec.updatePolicy` never re-creates."""


class Request(NamedTuple):
    """What the user asks of one Component."""

    manifests: dict[Key, Object]
    """If the source is damaged, these are the manifests that the user intended."""
    spec: Object
    deleted: bool = False
    orphans: bool = False
    """The deletion had `--cascade=orphan`."""
    earlier: dict[Key, Object] | None = None
    """The manifests that a rollback goes back to."""


class PassStart(NamedTuple):
    """The state when a pass began: the index of each Component's last request, and all objects."""

    requests: dict[str, int]
    objects: dict[Key, Object]


class DeletionObserver:
    """Watches the objects of one cluster. `intended` has the manifests of the next write of each Blueprint."""

    def __init__(
        self, component_store: Store, store: Store, observer: InventoryObserver, intended: dict[str, list[Object]]
    ) -> None:
        self._observer = observer
        self._intended = intended
        self._requests: dict[str, list[Request]] = defaultdict(lambda: [Request(manifests={}, spec={})])
        self._start = ContextVar[PassStart]("start")
        self._keep_reasons: dict[str, str] = {}
        """By UID, why an object must never be deleted."""
        self._passwords: dict[Key, Object] = {}
        self._generations: dict[tuple[str, int], dict[Key, Object]] = {}
        # Before the controllers, which empty a Namespace as soon as it is deleted.
        component_store.observers.insert(0, self._request_changed)
        store.observers.insert(0, self._object_changed)

    def pass_begins(self) -> None:
        indexes = {name: len(requests) - 1 for name, requests in self._requests.items()}
        self._start.set(PassStart(indexes, dict(self._observer.objects)))

    def _request_changed(self, _table: str, change: StoreEvent) -> None:
        kind, meta = change.new.get("kind"), change.new["metadata"]
        if kind not in ("Blueprint", "Component"):
            return
        requests = self._requests[meta["name"]]
        request = requests[-1]
        if kind == "Component":
            orphans = request.orphans or "orphan" in meta.get("finalizers", ())
            request = request._replace(spec=change.new["spec"], deleted="deletionTimestamp" in meta, orphans=orphans)
            request = request._replace(earlier=self._generations.get((meta["name"], generation_in_use(change.new))))
        elif change.old is None or change.old["spec"] != change.new["spec"]:
            request = request._replace(manifests={key_of(item): item for item in self._intended[meta["name"]]})
            self._generations[meta["name"], meta["generation"]] = request.manifests
        if request != requests[-1]:
            requests.append(request)

    def _object_changed(self, _table: str, change: StoreEvent) -> None:
        live, actor = change.new, CONTEXT_FIELDS.get()
        if live.get("kind") in OPERATOR_KINDS or live.get("type") in (SECRET_TYPE, RELEASE_TYPE):
            return
        key, uid = Key.of(live), live["metadata"]["uid"]
        if key.name.endswith(PASSWORD_SUFFIX) and self._passwords.setdefault(key, live["data"]) != live["data"]:
            self._passwords[key] = live["data"]
            self._observer.problems.append(f"the password in {key} has changed")
        if actor.get("kind") != "Component":
            if is_kept(live) and not is_kept(change.old):
                self._keep_reasons[uid] = KEPT_BY_HAND
            elif key.kind == "Namespace" and change.old is None:
                self._keep_reasons[uid] = "existed before"
        elif change.old and (change.verb == "DELETED" or is_deleting(live)) and not is_deleting(change.old):
            self._check_deletion(actor["name"], key, change.old)
        elif self._keep_reasons.get(uid) == KEPT_BY_HAND and is_kept(change.old) and not is_kept(live):
            self._observer.problems.append(f"{actor['name']} removed the annotation of {key}, which {KEPT_BY_HAND}")

    def _check_deletion(self, name: str, key: Key, live: Object) -> None:
        objects, problems = self._observer.objects, self._observer.problems
        if any(is_deleting(objects[container]) for container in containers_of(key) if container in objects):
            return  # it was judged together with its container
        if reason := self._reason_to_keep(name, key, live):
            problems.append(f"{name} deleted {key}, which {reason}")
        for inner, content in objects.items():
            before = self._start.get().objects.get(inner)
            if key not in containers_of(inner) or before is None or is_deleting(content):
                continue
            if before["metadata"]["uid"] != content["metadata"]["uid"]:
                continue
            reason = self._reason_to_keep_container(name, key, content)
            if reason and self._reason_to_keep_container(name, key, before):
                problems.append(f"{name} deleted {key} and with it {inner}, which {reason}")

    def _reason_to_keep(self, name: str, key: Key, live: Object) -> str:
        """Says why the object may not be deleted. A DELETE is conditional, so its latest annotations always count."""
        if owner_of(live) != self._observer.label("default", name):
            return "is foreign"
        if reason := self._keep_reasons.get(live["metadata"]["uid"], "is kept" if is_kept(live) else ""):
            return reason
        requests = self._since_start(name)
        if all(request.orphans for request in requests):
            return "--cascade=orphan keeps"
        versions = [found for item in requests for found in (item.manifests, item.earlier) if found is not None]
        reasons = [_objection(key, version.get(key), request) for version in versions for request in requests]
        return reasons[-1] if all(reasons) else ""

    def _reason_to_keep_container(self, name: str, container: Key, live: Object) -> str:
        """Says why an object keeps its Namespace or CRD. A plain object is deleted with its Namespace."""
        if owner_of(live):
            return self._reason_to_keep(name, Key.of(live), live)
        if is_kept(live):
            return "is kept"
        return "" if container.kind == "Namespace" else "is foreign"

    def _since_start(self, name: str) -> list[Request]:
        return self._requests[name][self._start.get().requests.get(name, 0) :]


def generation_in_use(component: Object) -> int | None:
    """Returns the generation of the Blueprint that a rollback goes back to."""
    status = component.get("status", {})
    to = status.get("operation", {}).get("rollback", {}).get("to")
    found = (item["sourceRevision"] for item in status.get("history", ()) if item["revision"] == to)
    return next((int(text.removeprefix("generation:")) for text in found), None)


def _objection(key: Key, manifest: Object | None, request: Request) -> str:
    """Says why this manifest and this request allow no deletion. A deleted Component reads no source."""
    orphan = "spec.deletePolicy keeps" if request.spec.get("deletePolicy") == "Orphan" else ""
    if request.deleted:
        return orphan
    if request.spec.get("suspend"):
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
    is_recreated = UPDATE_POLICY not in annotations and request.spec.get("updatePolicy") == "Recreate"
    if is_recreated and key.kind not in WITH_DATA:
        return orphan
    return "is still wanted"
