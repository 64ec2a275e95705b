"""Converts a pydantic model to a structural OpenAPI v3 schema, which CRDs require.

Structural schemas have neither `null` nor `$ref`, so an optional field becomes a field that is not required. Keywords
that a CRD does not support raise ValueError, because the API server would drop or reject them later.
"""

import json
from functools import cache
from typing import Any

from pydantic import BaseModel

Schema = dict[str, Any]

INT32_MAX = 2**31 - 1
VALIDATIONS = "x-kubernetes-validations"
PRESERVE_UNKNOWN = "x-kubernetes-preserve-unknown-fields"
"""Marks a field that takes any JSON. Such a field needs no type."""
INT_OR_STRING = "x-kubernetes-int-or-string"
_DROPPED = frozenset({"title", "$defs", "$ref", "anyOf", "const"})
_SUPPORTED = (
    "description type format enum default pattern minLength maxLength minimum exclusiveMinimum maximum"
    " exclusiveMaximum multipleOf minItems maxItems uniqueItems items maxProperties properties additionalProperties"
    " required"
    f" {PRESERVE_UNKNOWN} {INT_OR_STRING} {VALIDATIONS}"
).split()


def structural_schema(model: type[BaseModel]) -> Schema:
    """Returns the schema of a model. Raises ValueError with the keyword if a CRD does not support it."""
    schema: Schema = json.loads(_structural_schema_as_json(model))
    return schema


@cache
def _structural_schema_as_json(model: type[BaseModel]) -> str:
    """Converts a model once, because pydantic is slow at it. The result is text, since callers edit their schema."""
    source = model.model_json_schema()
    return json.dumps(_convert(source, source.get("$defs", {})))


def strip_keyword(schema: Schema, keyword: str) -> Schema:
    """Returns the schema without a keyword, at all levels."""
    stripped = _without(schema, keyword)
    if "properties" in stripped:
        stripped["properties"] = {name: strip_keyword(inner, keyword) for name, inner in stripped["properties"].items()}
    if "items" in stripped:
        stripped["items"] = strip_keyword(stripped["items"], keyword)
    return stripped


def node_at(schema: Schema, path: str) -> Schema:
    """Returns the schema of the field at a dotted path."""
    for step in path.split("."):
        schema = schema["properties"][step]
    return schema


def is_required_at(schema: Schema, path: str) -> bool:
    """Returns whether the field at a dotted path and all objects that contain it are required."""
    for step in path.split("."):
        if step not in schema.get("required", ()):
            return False
        schema = schema["properties"][step]
    return True


def _convert(node: Schema, defs: Schema) -> Schema:
    node = _flatten(node, defs)
    unknown = set(node) - _DROPPED - set(_SUPPORTED)
    unknown |= {keyword for keyword in ("items", "additionalProperties") if isinstance(node.get(keyword), bool)}
    if unknown or not ("type" in node or node.get(PRESERVE_UNKNOWN) or node.get(INT_OR_STRING)):
        unsupported = ", ".join(sorted(unknown)) or "a value without a single type"
        raise ValueError(f"a CRD does not support {unsupported}: {node}")
    supported = {keyword: node[keyword] for keyword in _SUPPORTED if keyword in node}
    if supported.get("default", ...) is None:
        del supported["default"]
    if supported.get("type") == "integer":
        supported["format"] = "int32" if supported.get("maximum", INT32_MAX + 1) <= INT32_MAX else "int64"
    converted = {**supported, **_convert_exclusive_bounds(supported), **_convert_children(supported, defs)}
    return {keyword: converted[keyword] for keyword in _SUPPORTED if keyword in converted}


def _flatten(node: Schema, defs: Schema) -> Schema:
    """Resolves `$ref` and removes `null` alternatives. Keywords beside them take precedence."""
    if "$ref" in node:
        return _flatten({**defs[node["$ref"].rsplit("/", 1)[-1]], **_without(node, "$ref")}, defs)
    choices = [choice for choice in node.get("anyOf", ()) if choice != {"type": "null"}]
    if len(choices) == 1:
        return _flatten({**choices[0], **_without(node, "anyOf")}, defs)
    return {**node, "enum": [node["const"]]} if "const" in node else node


def _without(node: Schema, keyword: str) -> Schema:
    return {name: value for name, value in node.items() if name != keyword}


def _convert_children(node: Schema, defs: Schema) -> Schema:
    inner: Schema = {}
    if "properties" in node:
        inner["properties"] = {name: _convert(item, defs) for name, item in node["properties"].items()}
    for keyword in ("items", "additionalProperties"):
        if isinstance(node.get(keyword), dict):
            inner[keyword] = _convert(node[keyword], defs)
    if "description" in node:
        inner["description"] = " ".join(node["description"].split())
    return inner


def _convert_exclusive_bounds(node: Schema) -> Schema:
    """Converts `exclusiveMinimum`: a number in pydantic, but a flag beside `minimum` in Kubernetes."""
    bounds = (("minimum", "exclusiveMinimum"), ("maximum", "exclusiveMaximum"))
    return {k: v for bound, flag in bounds if flag in node for k, v in ((bound, node[flag]), (flag, True))}
