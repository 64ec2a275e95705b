"""Converts CRDs to strict JSON Schemas, for editors and for validators such as kubeconform.

A CRD's own schema is not enough for these tools. It does not say that unknown fields are errors, it leaves out the
metadata, and it refuses the nulls that the API server drops. Rules in CEL cannot be converted.
"""

import json
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.manifests.schema import INT_OR_STRING, PRESERVE_UNKNOWN, Schema
from hooks.manifests.yaml_writer import banner

FOLDER = "schemas"
ALL_KINDS_FILE = "all.json"
_DIALECT = "http://json-schema.org/draft-07/schema#"
_COPIED = "description type enum default pattern minLength maxLength multipleOf minItems maxItems uniqueItems".split()
_BOUNDS = (("minimum", "exclusiveMinimum"), ("maximum", "exclusiveMaximum"))
_STRING = {"type": "string"}
_OWNER_REFERENCE = {
    "type": "object",
    "properties": {
        **dict.fromkeys(("apiVersion", "kind", "name", "uid"), _STRING),
        "controller": {"type": "boolean"},
        "blockOwnerDeletion": {"type": "boolean"},
    },
    "required": ["apiVersion", "kind", "name", "uid"],
}
_SET_BY_KUBERNETES = {
    "creationTimestamp": "string",
    "deletionGracePeriodSeconds": "integer",
    "deletionTimestamp": "string",
    "generation": "integer",
    "managedFields": "array",
    "resourceVersion": "string",
    "selfLink": "string",
    "uid": "string",
}
_METADATA = {
    "description": "Name, Namespace, labels and annotations of the object.",
    "type": "object",
    "properties": {
        "name": {"description": "Name of the object, which is unique for its kind in the Namespace.", **_STRING},
        "generateName": {"description": "Prefix from which Kubernetes generates a name, if none is set.", **_STRING},
        "namespace": {"description": "Namespace of the object.", **_STRING},
        "labels": {
            "description": "Keys and values by which objects can be selected.",
            "type": "object",
            "additionalProperties": _STRING,
        },
        "annotations": {
            "description": "Keys and values for tools, such as the policies of the operators.",
            "type": "object",
            "additionalProperties": _STRING,
        },
        "finalizers": {
            "description": "Names of the controllers that must finish before the object is deleted.",
            "type": "array",
            "items": _STRING,
        },
        "ownerReferences": {
            "description": "Objects that own this object. It is deleted after all of them are deleted.",
            "type": "array",
            "items": _OWNER_REFERENCE,
        },
        **{name: {"description": "Set by Kubernetes.", "type": kind} for name, kind in _SET_BY_KUBERNETES.items()},
    },
}
_STATUS = {
    "description": "Set by the operator. Kubernetes ignores the status in a manifest.",
    "type": "object",
    PRESERVE_UNKNOWN: True,
}


class _KindVersion(NamedTuple):
    group: str
    version: str
    kind: str
    schema: Schema

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}"

    @property
    def path(self) -> str:
        """The path in the layout of the CRDs catalog, which kubeconform's templates can express."""
        return f"{self.group}/{self.kind.lower()}_{self.version}.json"


def schema_files(crds: Iterable[Raw]) -> dict[str, str]:
    """Returns the text of each file by its path in the repository: one for each kind, and one that selects a kind."""
    kinds = sorted(_read_kinds(crds), key=lambda kind: kind.path)
    schemas = {kind.path: _schema_of_kind(kind) for kind in kinds} | {ALL_KINDS_FILE: _schema_of_all(kinds)}
    return {f"{FOLDER}/{path}": _as_file(schema) for path, schema in schemas.items()}


def _read_kinds(crds: Iterable[Raw]) -> Iterator[_KindVersion]:
    for spec in (crd["spec"] for crd in crds):
        for version in spec["versions"]:
            schema = version["schema"]["openAPIV3Schema"]
            yield _KindVersion(spec["group"], version["name"], spec["names"]["kind"], schema)


def _schema_of_kind(kind: _KindVersion) -> Schema:
    fields = kind.schema["properties"] | {
        "apiVersion": {"description": "API group and version of the kind.", **_STRING, "enum": [kind.api_version]},
        "kind": {"description": kind.schema["description"], **_STRING, "enum": [kind.kind]},
        "metadata": _METADATA,
    }
    if "status" in fields:
        fields["status"] = _STATUS
    root = kind.schema | {"properties": fields, "required": ["apiVersion", "kind", "metadata"]}
    return {"title": kind.kind, **to_json_schema(root)}


def _schema_of_all(kinds: list[_KindVersion]) -> Schema:
    """Returns a schema that selects by `apiVersion` and `kind`, and accepts any document of another API group."""
    rules = []
    for api_version in sorted({kind.api_version for kind in kinds}):
        names = [kind.kind for kind in kinds if kind.api_version == api_version]
        rules.append({"if": _has_values(apiVersion=api_version), "then": {"properties": {"kind": {"enum": names}}}})
    for kind in kinds:
        rules.append({"if": _has_values(apiVersion=kind.api_version, kind=kind.kind), "then": {"$ref": kind.path}})
    return {"title": "Components and cloud objects", "allOf": rules}


def _has_values(**values: str) -> Schema:
    fields = {name: {"const": value} for name, value in values.items()}
    return {"type": "object", "properties": fields, "required": list(values)}


def to_json_schema(node: Schema) -> Schema:
    """Converts a node of a CRD's schema, with all nodes below it."""
    converted = {keyword: node[keyword] for keyword in _COPIED if keyword in node}
    if node.get(INT_OR_STRING):
        converted["type"] = ["integer", "string"]
    if node.get("type") == "string" and "format" in node:  # JSON Schema has no formats for numbers
        converted["format"] = node["format"]
    for bound, exclusive in _BOUNDS:
        if bound in node:
            converted[exclusive if node.get(exclusive) else bound] = node[bound]
    if "items" in node:
        converted["items"] = to_json_schema(node["items"])
    if node.get("type") == "object":
        converted |= _convert_fields(node)
    return _allow_null(converted) if node.get("nullable") else converted


def _convert_fields(node: Schema) -> Schema:
    """The API server drops a field that is null, and fills in defaults, before it looks for the required fields."""
    fields = node.get("properties", {})
    required = [name for name in node.get("required", ()) if "default" not in fields[name]]
    converted: Schema = {}
    for name, field in fields.items():
        as_sent = field if name in required else field | {"nullable": True}
        converted.setdefault("properties", {})[name] = to_json_schema(as_sent)
    if required:
        converted["required"] = required
    if "additionalProperties" in node:
        converted["additionalProperties"] = to_json_schema(node["additionalProperties"] | {"nullable": True})
    elif not node.get(PRESERVE_UNKNOWN):
        converted["additionalProperties"] = False
    return converted


def _allow_null(schema: Schema) -> Schema:
    widened = dict(schema)
    if types := schema.get("type"):
        widened["type"] = [types, "null"] if isinstance(types, str) else [*types, "null"]
    if "enum" in schema:
        widened["enum"] = [*schema["enum"], None]
    return widened


def _as_file(schema: Schema) -> str:
    """Puts the banner into the first line, where `generate` looks for it."""
    text = json.dumps({"$comment": banner("the CRDs"), "$schema": _DIALECT, **schema}, indent=2, ensure_ascii=False)
    return text.replace("{\n  ", "{ ", 1) + "\n"
