"""Validates rendered objects against the schemas of several versions of Kubernetes."""

from __future__ import annotations

import json
from functools import cache

import kubernetes_validate

VERSIONS = ("1.30", "1.33", "1.37")  # of Kubernetes
KINDS_WITHOUT_SCHEMA = {"CompositeController", "DecoratorController", "ServiceMonitor"}
"""Kinds of Metacontroller and the Prometheus operator, without a schema in Kubernetes."""
CLUSTER_WIDE = {
    "ClusterRole",
    "ClusterRoleBinding",
    "CompositeController",
    "CustomResourceDefinition",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
}


@cache
def schema_errors(item: str) -> tuple[str, ...]:
    """Returns the errors of each Kubernetes version for an object. Most installations share most objects."""
    found = []
    for version in VERSIONS:
        try:
            kubernetes_validate.validate(json.loads(item), version, strict=True)
        except kubernetes_validate.ValidationError as error:
            found.append(f"{version}: {error.message}")
    return tuple(found)
