"""Manifests for the upgrades that need more than an apply: restarts, growing volumes, autoscalers and renames."""

from __future__ import annotations

from typing import Any

import yaml

from tests.support.component.app import manifest
from tests.support.component.user import User
from tests.support.types import MERGE_PATCH_HEADERS, Object

PVC = "PersistentVolumeClaim"


def workload(
    name: str,
    pod: Object | None = None,
    pod_annotations: Object | None = None,
    spec: Object | None = None,
    **annotations: Any,
) -> str:
    """Returns a Deployment without `replicas`. `pod` is added to the spec of its Pods."""
    labels = {"app": name}
    pod_spec = {"containers": [{"name": "main", "image": "example.org/app:1"}]} | (pod or {})
    template = {"metadata": {"labels": labels, "annotations": pod_annotations or {}}, "spec": pod_spec}
    body = {"selector": {"matchLabels": labels}, "template": template} | (spec or {})
    return manifest("Deployment", name, "apps/v1", body, **annotations)


def pod_using(*, config_map: str = "", secret: str = "", optional: bool = False, image: str = "1") -> Object:
    """Returns the part of a Pod's spec that reads a ConfigMap as variables and mounts a Secret."""
    variables = [{"configMapRef": {"name": config_map}}] if config_map else []
    volumes = [{"name": "secret", "secret": {"secretName": secret, "optional": optional}}] if secret else []
    return {
        "containers": [{"name": "main", "image": f"example.org/app:{image}", "envFrom": variables}],
        "volumes": volumes,
    }


def pod_mounting(claim: str) -> Object:
    return {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]}


def claim_spec(size: str = "1Gi", storage_class: str = "") -> Object:
    chosen = {"storageClassName": storage_class} if storage_class else {}
    return {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}, **chosen}


def database_stateful_set(size: str = "1Gi", storage_class: str = "", **spec: Any) -> str:
    """Returns the StatefulSet `db`, without `replicas`, and with the volume `data`."""
    body = yaml.safe_load(workload("db"))["spec"] | {"serviceName": "db"} | spec
    body["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim_spec(size, storage_class)}]
    return manifest("StatefulSet", "db", "apps/v1", body)


def changed_database(base: str, labels: Object | None = None, claims: str = "data", **meta: Any) -> str:
    """Adds labels to the selector of a StatefulSet. Each word of `claims` names a PVC template, which gets `meta`."""
    body = yaml.safe_load(base)
    spec, labels = body["spec"], {"app": "db"} | (labels or {})
    spec["selector"], spec["template"]["metadata"] = {"matchLabels": labels}, {"labels": labels}
    (claim,) = spec["volumeClaimTemplates"]
    spec["volumeClaimTemplates"] = [claim | {"metadata": {"name": name} | meta} for name in claims.split()]
    return yaml.safe_dump(body)


def autoscaler(name: str, kind: str = "Deployment") -> str:
    target = {"apiVersion": "apps/v1", "kind": kind, "name": name}
    spec = {"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": 9}
    return manifest("HorizontalPodAutoscaler", name, "autoscaling/v2", spec)


def storage_class(name: str, **fields: Any) -> Object:
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name}}
    return head | {"provisioner": "example.org/disks", **fields}


async def scale(user: User, plural: str, name: str, replicas: int, namespace: str = "default") -> None:
    """Sets the replicas as the controller of autoscalers does."""
    path = f"/apis/apps/v1/namespaces/{namespace}/{plural}/{name}/scale?fieldManager=kube-controller-manager"
    response = await user.client.patch(path, json={"spec": {"replicas": replicas}}, headers=MERGE_PATCH_HEADERS)
    if response.status_code == 501:  # the small Kubernetes API has no such subresource
        path = path.replace("/scale?", "?")
        response = await user.client.patch(path, json={"spec": {"replicas": replicas}}, headers=MERGE_PATCH_HEADERS)
    assert response.is_success, response.text


async def set_phase(user: User, claim: str, phase: str, namespace: str = "default") -> None:
    path = f"/api/v1/namespaces/{namespace}/persistentvolumeclaims/{claim}/status"
    response = await user.client.patch(path, json={"status": {"phase": phase}}, headers=MERGE_PATCH_HEADERS)
    assert response.is_success, response.text


def size_of(claim: Object) -> str:
    return claim["spec"]["resources"]["requests"]["storage"]
