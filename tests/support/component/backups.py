"""A backup of a cluster with Components."""

from __future__ import annotations

from tests.support.component.running import ComponentSystem
from tests.support.types import Object

BACKED_UP_KINDS = ("Namespace", "Secret", "ConfigMap", "PersistentVolumeClaim", "Deployment", "Blueprint", "Component")


async def back_up(cluster: ComponentSystem) -> list[Object]:
    """Returns the objects as Velero restores them: without statuses, UIDs and owners."""
    found = [item for kind in BACKED_UP_KINDS for item in await cluster.list(await cluster.user()._resource(kind))]
    copies = []
    for item in (item for item in found if item["metadata"]["name"] not in ("default", "kube-system")):
        metadata = {
            name: item["metadata"][name]
            for name in ("name", "namespace", "labels", "annotations")
            if name in item["metadata"]
        }
        copies.append({name: value for name, value in item.items() if name != "status"} | {"metadata": metadata})
    return copies
