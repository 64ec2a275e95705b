"""Manifests of built-in kinds, and a client that applies them."""

from __future__ import annotations

import json
from typing import Any

from hooks.common.http import AsyncClient, Response

POD_TEMPLATE = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "web:1"}]}}
WORKLOAD_SPEC = {"selector": {"matchLabels": {"app": "web"}}, "template": POD_TEMPLATE}
RESOURCES = {
    "Pod": ("v1", "pods"),
    "Service": ("v1", "services"),
    "PersistentVolumeClaim": ("v1", "persistentvolumeclaims"),
    "Deployment": ("apps/v1", "deployments"),
    "StatefulSet": ("apps/v1", "statefulsets"),
    "DaemonSet": ("apps/v1", "daemonsets"),
    "ReplicaSet": ("apps/v1", "replicasets"),
    "Job": ("batch/v1", "jobs"),
    "RoleBinding": ("rbac.authorization.k8s.io/v1", "rolebindings"),
}


def path(kind: str, name: str = "") -> str:
    version, plural = RESOURCES[kind]
    root = f"/apis/{version}" if "/" in version else f"/api/{version}"
    return "/".join([root, "namespaces/default", plural, *([name] if name else [])])


def manifest(kind: str, spec: dict[str, Any], name: str = "web", ready_after: str = "") -> dict[str, Any]:
    annotations = {"annotations": {"simulated/ready-after": ready_after}} if ready_after else {}
    return {"apiVersion": RESOURCES[kind][0], "kind": kind, "metadata": {"name": name, **annotations}, "spec": spec}


async def apply(client: AsyncClient, body: dict[str, Any], manager: str = "test") -> Response:
    return await client.patch(
        path(body["kind"], body["metadata"]["name"]),
        content=json.dumps(body),
        headers={"content-type": "application/apply-patch+yaml"},
        params={"fieldManager": manager, "force": "true"},
    )
