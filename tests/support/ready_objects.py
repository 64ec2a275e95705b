"""Live objects that are ready, with every field that decides about it, for tests that change them."""

from __future__ import annotations

import copy
from typing import Any

Raw = dict[str, Any]


def _object(version: str, kind: str, spec: Raw, status: Raw) -> Raw:
    metadata = {"name": "web", "generation": 3, "creationTimestamp": "2026-07-01T08:00:00Z"}
    return {
        "apiVersion": version,
        "kind": kind,
        "metadata": metadata,
        "spec": spec,
        "status": {"observedGeneration": 3, **status},
    }


def _conditions(**statuses: str) -> Raw:
    return {"conditions": [{"type": name, "status": status, "reason": "Any"} for name, status in statuses.items()]}


_STATEFUL_SET = {
    "replicas": 3,
    "readyReplicas": 3,
    "currentReplicas": 3,
    "updatedReplicas": 3,
    "currentRevision": "web-1",
    "updateRevision": "web-1",
}
READY = {
    "ConfigMap": _object("v1", "ConfigMap", spec={}, status={}),
    "Secret": _object("v1", "Secret", spec={}, status={}),
    "Service": _object("v1", "Service", {"type": "LoadBalancer", "clusterIP": "10.0.0.1"}, status={}),
    "PersistentVolumeClaim": _object("v1", "PersistentVolumeClaim", spec={}, status={"phase": "Bound"}),
    "Pod": _object(
        "v1",
        "Pod",
        spec={},
        status={
            "phase": "Running",
            "containerStatuses": [{"name": "app", "state": {"waiting": {"reason": "ContainerCreating"}}}],
            **_conditions(PodScheduled="True", Ready="True"),
        },
    ),
    "Deployment": _object(
        "apps/v1",
        "Deployment",
        {"replicas": 3, "progressDeadlineSeconds": 600},
        {
            "replicas": 3,
            "updatedReplicas": 3,
            "availableReplicas": 3,
            "readyReplicas": 3,
            "conditions": [
                {"type": "Available", "status": "True", "reason": "MinimumReplicasAvailable"},
                {"type": "Progressing", "status": "True", "reason": "NewReplicaSetAvailable"},
            ],
        },
    ),
    "ReplicaSet": _object(
        "apps/v1",
        "ReplicaSet",
        {"replicas": 3},
        {
            "replicas": 3,
            "fullyLabeledReplicas": 3,
            "availableReplicas": 3,
            "readyReplicas": 3,
            **_conditions(ReplicaFailure="False"),
        },
    ),
    "StatefulSet": _object(
        "apps/v1", "StatefulSet", {"replicas": 3, "updateStrategy": {"type": "RollingUpdate"}}, _STATEFUL_SET
    ),
    "partitioned StatefulSet": _object(
        "apps/v1",
        "StatefulSet",
        {"replicas": 3, "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}},
        {**_STATEFUL_SET, "currentReplicas": 2, "updatedReplicas": 1, "updateRevision": "web-2"},
    ),
    "DaemonSet": _object(
        "apps/v1",
        "DaemonSet",
        spec={},
        status={
            "desiredNumberScheduled": 3,
            "currentNumberScheduled": 3,
            "updatedNumberScheduled": 3,
            "numberAvailable": 3,
            "numberReady": 3,
        },
    ),
    "Job": _object(
        "batch/v1",
        "Job",
        {"suspend": False},
        {"startTime": "2026-07-01T08:00:00Z", **_conditions(Failed="False", Complete="True")},
    ),
    "CronJob": _object("batch/v1", "CronJob", spec={}, status={}),
    "PodDisruptionBudget": _object("policy/v1", "PodDisruptionBudget", spec={}, status={}),
    "CustomResourceDefinition": _object(
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        spec={},
        status=_conditions(NamesAccepted="True", Established="True"),
    ),
    "APIService": _object("apiregistration.k8s.io/v1", "APIService", spec={}, status=_conditions(Available="True")),
    "Certificate": _object("cert-manager.io/v1", "Certificate", spec={}, status=_conditions(Ready="True")),
    "Ingress": _object("networking.k8s.io/v1", "Ingress", spec={}, status={}),
}


def ready_object(kind: str, changes: Raw | None = None) -> Raw:
    """Returns a ready object with other values for some paths, such as `status.conditions.0.status`.

    The value `...` removes the field.
    """
    obj = copy.deepcopy(READY[kind])
    for path, value in (changes or {}).items():
        *parents, last = (int(part) if part.isdigit() else part for part in path.split("."))
        at: Any = obj
        for part in parents:
            at = at[part]
        if value is ...:
            del at[last]
        else:
            at[last] = value
    return obj
