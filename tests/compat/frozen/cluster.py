"""Copies the objects of the small Kubernetes API out of its store, and back into another one."""

from __future__ import annotations

from collections.abc import Container

from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.kubernetes.kinds.crd import TABLE as CRD_TABLE
from tests.support.manifests import name_of
from tests.support.types import Object


def dump_objects(api: KubernetesApi, own_crds: Container[str]) -> dict[str, list[Object]]:
    """Returns the objects by table. An upgrade replaces the operator's own CRDs, and nothing reads old Events."""
    tables = {name: list(api._store.objects(name)) for name in sorted(api._store._tables) if name != "events"}
    tables[CRD_TABLE] = [crd for crd in tables[CRD_TABLE] if name_of(crd) not in own_crds]
    return {name: items for name, items in tables.items() if items}


def load_objects(api: KubernetesApi, tables: dict[str, list[Object]]) -> None:
    """Stores the objects with their UIDs and resource versions, because the operators have recorded both."""
    store = api._store
    observers = store.observers
    latest = store.version
    # The simulated controller of workloads would start each of them again.
    store.observers = [observer for observer in observers if observer != api._workload_controller.observe]
    for table, items in tables.items():
        for item in items:
            store.version = int(item["metadata"]["resourceVersion"]) - 1
            store.put(table, item)
            latest = max(latest, store.version)
    store.version = latest
    store.observers = observers
