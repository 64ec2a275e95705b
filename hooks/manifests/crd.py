"""Builds a CustomResourceDefinition from the description of a kind."""

from typing import Any

from hooks.manifests.schema import VALIDATIONS, Schema
from hooks.manifests.served_kind import ServedKind


def custom_resource_definition(group: str, version: str, kind: ServedKind) -> dict[str, Any]:
    """Returns a namespaced CRD with one version."""
    served: dict[str, Any] = {"name": version, "served": True, "storage": True}
    if kind.status is not None:
        served["subresources"] = {"status": {}}
    if kind.selectable:
        served["selectableFields"] = [{"jsonPath": path} for path in kind.selectable]
    served |= {"additionalPrinterColumns": kind.columns, "schema": {"openAPIV3Schema": _root_schema(kind)}}
    annotations = {"annotations": dict(kind.annotations)} if kind.annotations else {}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{kind.names['plural']}.{group}", **annotations},
        "spec": {"group": group, "scope": "Namespaced", "names": kind.names, "versions": [served]},
    }


def _root_schema(kind: ServedKind) -> Schema:
    """Returns the schema of the whole object. `spec` is optional, as in the Go operators' CRDs."""
    properties: Schema = {
        "apiVersion": {"type": "string"},
        "kind": {"type": "string"},
        "metadata": {"type": "object"},
        "spec": {**kind.spec, "description": "Desired state of the resource."},
    }
    if kind.status is not None:
        # Each reply replaces the whole status. A record in `managedFields` for each of its fields would only make
        # every object larger, and every write slower. As a result, a forced server-side apply to the subresource
        # replaces the whole status too, so never apply only a part of it.
        properties["status"] = {**kind.status, "x-kubernetes-map-type": "atomic"}
    root: Schema = {"description": kind.spec["description"], "type": "object", "properties": properties}
    return {**root, VALIDATIONS: list(kind.rules)} if kind.rules else root
