"""Stands in for the controllers that create PVCs: the StatefulSet controller, and a database operator."""

from __future__ import annotations

from contextvars import Context

from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.kubernetes.registry.lifecycle import WriteOptions
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.component_campaign.transitions.source import NAMESPACE, PVC, Volume
from tests.support.component.upgrades import claim_spec
from tests.support.types import Object

PVC_PLURAL = "persistentvolumeclaims"


class VolumeControllers:
    """Reacts during each write, as the garbage collector of local mode does."""

    def __init__(self, api: KubernetesApi, namespace: str = NAMESPACE) -> None:
        self._namespace = namespace
        self._store = api._store
        self._lifecycle = api._workload_controller._lifecycle
        self._claims = api._workload_controller._catalog.require("", "v1", PVC_PLURAL)
        self._stateful_sets = api._workload_controller._catalog.require("apps", "v1", "statefulsets")
        self._orphaned: dict[str, int] = {}
        """The number of Pods that a deleted StatefulSet has left, and that the next one of its name adopts."""
        self._store.observers.append(self._observe)

    def _observe(self, _table: str, change: StoreEvent) -> None:
        live, kind = change.new, change.new.get("kind")
        if kind == "StatefulSet" and "orphan" in live["metadata"].get("finalizers", ()):
            self._orphaned[live["metadata"]["name"]] = live["spec"]["replicas"]
        if change.verb == "DELETED" or "deletionTimestamp" in live["metadata"]:
            return
        if kind == "Database" and change.old is None:
            self._create_database(live)
        elif kind == "StatefulSet" and (change.old is None or change.old["spec"] != live["spec"]):
            adopted = 0 if change.old else self._orphaned.pop(live["metadata"]["name"], 0)
            self._scale(live, change.old["spec"]["replicas"] if change.old else adopted)

    def _create_database(self, database: Object) -> None:
        name = database["metadata"]["name"]
        if not database["spec"]["throughStatefulSet"]:
            self._create_claim(f"data-{name}-0", database, claim_spec())
            return
        manifest = Volume(name, "StatefulSet", when_deleted="Delete").manifest()
        manifest["metadata"]["ownerReferences"] = [_reference(database)]
        self._lifecycle.create(
            self._stateful_sets, self._namespace, manifest, WriteOptions(manager="database-operator")
        )

    def _scale(self, live: Object, before: int) -> None:
        name, replicas = live["metadata"]["name"], live["spec"]["replicas"]
        policy = live["spec"]["persistentVolumeClaimRetentionPolicy"]
        owner = live if policy.get("whenDeleted") == "Delete" else None
        for ordinal in range(replicas):
            self._create_claim(f"data-{name}-{ordinal}", owner, live["spec"]["volumeClaimTemplates"][0]["spec"])
        for ordinal in range(replicas, before) if policy.get("whenScaled") == "Delete" else ():
            claim = self._namespace, f"data-{name}-{ordinal}"
            # In the context of the request that has scaled, the deletion would count as that of the operator.
            Context().run(self._lifecycle.delete, self._claims, claim, WriteOptions(), {})

    def _create_claim(self, name: str, owner: Object | None, spec: Object) -> None:
        if self._store.get(PVC_PLURAL, (self._namespace, name)) is None:
            meta = {"name": name} | ({"ownerReferences": [_reference(owner)]} if owner else {})
            manifest = {"apiVersion": "v1", "kind": PVC, "metadata": meta, "spec": spec}
            self._lifecycle.create(
                self._claims, self._namespace, manifest, WriteOptions(manager="kube-controller-manager")
            )


def _reference(owner: Object) -> Object:
    meta = owner["metadata"]
    return {"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": meta["name"], "uid": meta["uid"]}
