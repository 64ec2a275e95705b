"""The controller of CustomResourceDefinitions: serves their resources and deletes all objects of a deleted CRD.

The store calls `observe` after each write.
"""

from dataclasses import replace

from hooks.fakes.kubernetes.kinds.crd import CLEANUP_FINALIZER, TABLE, resources_of
from hooks.fakes.kubernetes.kinds.resources import VERBS, ResourceCatalog
from hooks.fakes.kubernetes.objects import Object, finalizers, is_terminating, key_of, with_metadata
from hooks.fakes.kubernetes.registry.lifecycle import Lifecycle, WriteOptions
from hooks.fakes.kubernetes.registry.store import StoreEvent


class CrdController:
    """Starts and stops serving the resources of CRDs."""

    def __init__(self, catalog: ResourceCatalog, lifecycle: Lifecycle) -> None:
        self._catalog = catalog
        self._lifecycle = lifecycle
        self._terminating: set[str] = set()

    def observe(self, table: str, change: StoreEvent) -> None:
        if table == TABLE:
            self._on_crd_change(change)
        elif change.verb == "DELETED" and table in self._terminating:
            self._finalize_if_empty(table)

    def _on_crd_change(self, change: StoreEvent) -> None:
        name = key_of(change.new)[1]
        if change.verb == "DELETED":
            self._terminating.discard(name)
            self._catalog.remove(change.new["spec"]["group"], change.new["spec"]["names"]["plural"])
        elif is_terminating(change.new):
            self._delete_objects(name, change.new)
        elif change.old is None or change.old["spec"] != change.new["spec"]:
            self._serve(change.new)

    def _serve(self, crd: Object) -> None:
        spec = crd["spec"]
        self._catalog.remove(spec["group"], spec["names"]["plural"])
        for resource in resources_of(crd):
            self._catalog.add(resource)
        accepted = _with_accepted_status(crd, self._lifecycle.now())
        if accepted != crd:
            self._lifecycle.store.put(TABLE, accepted)

    def _delete_objects(self, name: str, crd: Object) -> None:
        """Deletes all objects of the CRD and stops accepting new ones."""
        if name in self._terminating:
            return
        self._terminating.add(name)
        resources = self._catalog.of_table(name)
        for resource in resources:
            self._catalog.add(replace(resource, verbs=tuple(verb for verb in VERBS if verb != "create")))
        if resources:
            for obj in list(self._lifecycle.store.objects(name)):
                self._lifecycle.delete(resources[0], key_of(obj), WriteOptions(), {})
        self._finalize_if_empty(name)

    def _finalize_if_empty(self, name: str) -> None:
        crd = self._lifecycle.store.get(TABLE, ("", name))
        if crd is None or next(self._lifecycle.store.objects(name), None) is not None:
            return
        remaining = [finalizer for finalizer in finalizers(crd) if finalizer != CLEANUP_FINALIZER]
        if remaining != finalizers(crd):
            self._lifecycle.store.put_or_remove(TABLE, with_metadata(crd, finalizers=remaining or None))


def _with_accepted_status(crd: Object, now: str) -> Object:
    """Returns the CRD with the status that Kubernetes sets."""
    spec = crd["spec"]
    status: Object = crd.get("status") or {}
    names: Object = {"listKind": f"{spec['names']['kind']}List", "singular": spec["names"]["kind"].lower()}
    storage_version = next(version["name"] for version in spec["versions"] if version["storage"])
    return {
        **crd,
        "status": {
            **status,
            "acceptedNames": {**names, **spec["names"]},
            "storedVersions": list(dict.fromkeys([*(status.get("storedVersions") or []), storage_version])),
            "conditions": status.get("conditions")
            or [
                _condition("NamesAccepted", "NoConflicts", "no conflicts found", now),
                _condition("Established", "InitialNamesAccepted", "the initial names have been accepted", now),
            ],
        },
    }


def _condition(kind: str, reason: str, message: str, now: str) -> Object:
    return {"type": kind, "status": "True", "reason": reason, "message": message, "lastTransitionTime": now}
