"""A backup of a cluster with Components."""

from __future__ import annotations

import asyncio

from tests.support.component.running import ComponentSystem
from tests.support.types import Object

BACKED_UP_KINDS = ("Namespace", "Secret", "ConfigMap", "PersistentVolumeClaim", "Deployment", "Blueprint", "Component")


async def back_up(cluster: ComponentSystem, *, with_owners: bool = False) -> list[Object]:
    """Returns the objects as Velero restores them: without statuses, UIDs and owners. kubectl restores the owners."""
    fields = ["name", "namespace", "labels", "annotations"]
    if with_owners:
        fields.append("ownerReferences")
    found = [item for kind in BACKED_UP_KINDS for item in await cluster.list(await cluster.user()._resource(kind))]
    copies = []
    for item in (item for item in found if item["metadata"]["name"] not in ("default", "kube-system")):
        metadata = {name: item["metadata"][name] for name in fields if name in item["metadata"]}
        copies.append({name: value for name, value in item.items() if name != "status"} | {"metadata": metadata})
    return copies


async def restore(cluster: ComponentSystem, backup: list[Object], cluster_id: str = "another-cluster") -> None:
    """Gives the new cluster another ID than that of the backup."""
    store = cluster.api._store
    system = await cluster.user().live("Namespace", "kube-system")
    store.put("namespaces", system | {"metadata": system["metadata"] | {"uid": cluster_id}})
    await asyncio.sleep(3600)
    await cluster.user().apply(*backup)
