"""Loses the cluster, and restores a backup of that moment as the guide describes."""

from __future__ import annotations

import asyncio

from tests.properties.preview_campaign.environment import Environment
from tests.support.types import Object

_RESTORED = (
    "secrets",
    "configmaps",
    "persistentvolumeclaims",
    "services",
    "deployments.apps",
    "components.core.cs.sap.com",
)
"""In the order of the restore. The operator's key is in another Namespace, which is kept."""
_LOST = ("jobs.batch", "pods", "leases.coordination.k8s.io")
_KEPT_METADATA = ("name", "namespace", "labels", "annotations")


async def restore_cluster(env: Environment) -> None:
    """The objects return without their statuses, UIDs and owners, in a cluster with another ID."""
    store = env.cluster.api._store
    env.replicas.kill(at_once=True)
    await asyncio.sleep(0.1)
    backup = [(table, _export(obj)) for table in _RESTORED for obj in _list_remaining(env, table)]
    assert any(obj["kind"] == "Component" for _, obj in backup)
    for table in (*_LOST, *_RESTORED):
        while remaining := next(store.objects(table, "default"), None):
            store.remove(table, remaining)
    system = await env.admin.live("Namespace", "kube-system")
    store.put("namespaces", system | {"metadata": system["metadata"] | {"uid": f"cluster-{store.version}"}})
    await asyncio.sleep(2)
    env.replicas.ensure_running()
    for table, obj in backup:
        api = "api/v1" if obj["apiVersion"] == "v1" else f"apis/{obj['apiVersion']}"
        path = f"/{api}/namespaces/default/{table.partition('.')[0]}?fieldManager=kubectl-create"
        response = await env.admin.client.post(path, json=obj)
        assert response.is_success, response.text


def _list_remaining(env: Environment, table: str) -> list[Object]:
    objects = env.cluster.api._store.objects(table, "default")
    return [obj for obj in objects if "deletionTimestamp" not in obj["metadata"]]


def _export(obj: Object) -> Object:
    metadata = {name: value for name, value in obj["metadata"].items() if name in _KEPT_METADATA}
    return {name: value for name, value in obj.items() if name != "status"} | {"metadata": metadata}
