"""OpenAPI v3 documents, which kubectl reads for `explain` and for validation: an index, and one per group version."""

from hooks.fakes.kubernetes.kinds.resources import Resource, ResourceCatalog
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.registry.object_meta import METADATA

V2 = b"\x0a\x032.0"
"""An OpenAPI v2 document without schemas, as protobuf: `swagger: "2.0"`.

kubectl downloads it for Lists and unknown kinds. When it finds no schema, it leaves the validation to the server.
"""
V2_MEDIA = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"

_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"
_ENVELOPE: Object = {
    "apiVersion": {"type": "string", "description": "APIVersion defines the versioned schema of this object."},
    "kind": {"type": "string", "description": "Kind is the REST resource that this object represents."},
    "metadata": {"allOf": [{"$ref": f"#/components/schemas/{_META}"}], "description": "Standard object's metadata."},
}
_METHODS = {"patch": "patch", "put": "update", "get": "get", "delete": "delete"}


def build_index(catalog: ResourceCatalog, version: int) -> Object:
    """Returns the URL of each document. It contains a version, so that kubectl does not use an outdated copy."""
    roots = [_api_root(group, name) for group, names in catalog.versions().items() for name in names]
    paths = {root: {"serverRelativeURL": f"/openapi/v3/{root}?hash={version}"} for root in roots}
    return {"paths": paths}


def _api_root(group: str, version: str) -> str:
    return f"apis/{group}/{version}" if group else f"api/{version}"


def build_document(catalog: ResourceCatalog, group: str, version: str) -> Object | None:
    resources = [resource for resource in catalog.of_group(group) if resource.version == version]
    if not resources:
        return None
    schemas = {_schema_name(resource): _schema(resource) for resource in resources}
    paths = {path: item for resource in resources for path, item in _paths(resource).items()}
    info = {"title": "Kubernetes", "version": "v1.36.3"}
    return {"openapi": "3.0.0", "info": info, "paths": paths, "components": {"schemas": {**schemas, _META: METADATA}}}


def _schema_name(resource: Resource) -> str:
    group = ".".join(reversed(resource.group.split("."))) if resource.group else "io.k8s.api.core"
    return f"{group}.{resource.version}.{resource.kind}"


def _gvk(resource: Resource) -> Object:
    return {"group": resource.group, "version": resource.version, "kind": resource.kind}


def _schema(resource: Resource) -> Object:
    source = resource.schema.source
    fields = {**(source.get("properties") or {}), **_ENVELOPE}
    return {**source, "properties": fields, "x-kubernetes-group-version-kind": [_gvk(resource)]}


def _paths(resource: Resource) -> Object:
    scope = "/namespaces/{namespace}" if resource.namespaced else ""
    base = f"/{_api_root(resource.group, resource.version)}{scope}/{resource.plural}"
    object_operations = {method: _operation(resource, method, action) for method, action in _METHODS.items()}
    return {base: {"post": _operation(resource, "post", "create")}, f"{base}/{{name}}": object_operations}


def _operation(resource: Resource, method: str, action: str) -> Object:
    names = ["dryRun"] if method == "delete" else ["dryRun", "fieldManager", "fieldValidation"]
    reference = {"$ref": f"#/components/schemas/{_schema_name(resource)}"}
    return {
        "operationId": f"{action}{resource.kind}",
        "parameters": [
            {"name": name, "in": "query", "schema": {"type": "string"}} for name in names if method != "get"
        ],
        "responses": {"200": {"description": "OK", "content": {"application/json": {"schema": reference}}}},
        "x-kubernetes-action": action,
        "x-kubernetes-group-version-kind": _gvk(resource),
    }
