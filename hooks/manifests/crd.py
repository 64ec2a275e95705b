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


def allow_emptying(spec: Schema) -> Schema:
    """Returns the schema of a spec in which a server-side apply can remove the last field of any object or map.

    The API server turns an emptied object into null, and then validates it. Without this, a revert to `{}` is refused.
    The spec itself gets the default `{}`, which replaces null, because a missing spec means the same as an empty one.
    The objects in it become nullable instead: a default would add them to all stored specs, and change their digests.
    """
    nested = _with_nullable_fields(spec)
    return {**nested, "default": {}} if _can_be_empty(spec) else nested


def _with_nullable_fields(schema: Schema) -> Schema:
    """Makes the optional fields that can be empty objects nullable, at every depth at which an apply merges fields."""
    if schema.get("x-kubernetes-list-type") == "map":
        return {**schema, "items": _with_nullable_fields(schema["items"])}
    if "properties" not in schema:
        return schema
    fields = {}
    for name, field in schema["properties"].items():
        fields[name] = _with_nullable_fields(field)
        if _can_be_empty(field) and name not in schema.get("required", ()):
            fields[name] = {**fields[name], "nullable": True}
    return {**schema, "properties": fields}


def _can_be_empty(schema: Schema) -> bool:
    return schema.get("type") == "object" and not schema.get("required")


def _root_schema(kind: ServedKind) -> Schema:
    """Returns the schema of the whole object. `spec` is optional, as in the Go operators' CRDs."""
    properties: Schema = {
        "apiVersion": {"type": "string"},
        "kind": {"type": "string"},
        "metadata": {"type": "object"},
        "spec": {**allow_emptying(kind.spec), "description": "Desired state of the resource."},
    }
    if kind.status is not None:
        # Each reply replaces the whole status. A record in `managedFields` for each of its fields would only make
        # every object larger, and every write slower. As a result, a forced server-side apply to the subresource
        # replaces the whole status too, so never apply only a part of it.
        properties["status"] = {**kind.status, "x-kubernetes-map-type": "atomic"}
    root: Schema = {"description": kind.spec["description"], "type": "object", "properties": properties}
    return {**root, VALIDATIONS: list(kind.rules)} if kind.rules else root
