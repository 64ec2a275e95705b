"""Checks the types of an apply configuration, with the errors of structured-merge-diff.

The API server does this before it merges. It returns 500, although the client is at fault.
"""

from collections.abc import Iterator
from typing import Any

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.registry.errors import ApiError
from hooks.fakes.kubernetes.registry.fieldsets import FieldPath, format_path, is_granular, item_step, schema_of
from hooks.fakes.kubernetes.schema.field_errors import format_value
from hooks.fakes.kubernetes.schema.lists import item_identity
from hooks.fakes.kubernetes.schema.structural import allowed_field_schema

_ENVELOPE: Object = {"apiVersion": {"type": "string"}, "kind": {"type": "string"}}
_TYPES: dict[str, tuple[tuple[type, ...], str]] = {
    "object": ((dict,), "map"),
    "array": ((list,), "list"),
    "string": ((str,), "string"),
    "boolean": ((bool,), "boolean"),
    "integer": ((int, float), "numeric (int or float)"),
    "number": ((int, float), "numeric (int or float)"),
}
"""Type in a schema -> types in Python, and the name in messages."""
_GO_TYPES = {str: "string", bool: "bool", dict: "map[string]interface {}", list: "[]interface {}"}


def check_types(resource: Resource, config: Object) -> None:
    """Raises ApiError 500 if a field is unknown or has a wrong type."""
    schema = schema_of(resource)
    errors = list(_type_errors(config, {**schema, "properties": {**schema["properties"], **_ENVELOPE}}, ()))
    if errors:
        meta = metadata(config)
        kind = f"{resource.group}/{resource.version}, Kind={resource.kind}"
        subject = f"{meta.get('namespace', '')}/{meta.get('name', '')}; {kind}"
        text = errors[0] if len(errors) == 1 else "\n  ".join(["errors:", *errors])
        raise ApiError(500, "", f"failed to create typed patch object ({subject}): {text}")


def _type_errors(value: Any, schema: Object, path: FieldPath) -> Iterator[str]:
    if value is None:
        return
    types, name = _TYPES.get(schema.get("type", ""), ((object,), ""))
    if not isinstance(value, types) or (isinstance(value, bool) and int in types):
        yield f"{format_path(path)}: expected {name}, got {_describe_actual(value, name)}"
    elif isinstance(value, dict):
        yield from _member_errors(value, schema, path)
    elif isinstance(value, list):
        yield from _item_errors(value, schema, path)


def _describe_actual(value: Any, expected: str) -> str:
    if expected.startswith("numeric"):
        return _GO_TYPES[type(value)]
    return f"&value.valueUnstructured{{Value:{format_value(value)}}}" if expected == "string" else format_value(value)


def _member_errors(value: Object, schema: Object, path: FieldPath) -> Iterator[str]:
    if not schema.get("properties") and "additionalProperties" not in schema:
        return  # such a map is untyped
    for name, item in value.items():
        field_path, inner = (*path, f"f:{name}"), allowed_field_schema(schema, name)
        if inner is None:
            yield f"{format_path(field_path)}: field not declared in schema"
        else:
            yield from _type_errors(item, inner, field_path)


def _item_errors(items: list[Any], schema: Object, path: FieldPath) -> Iterator[str]:
    seen = set()
    for index, item in enumerate(items):
        step = f"i:{index}"
        if is_granular(schema):
            problem = _missing_key(item, schema)
            if problem:
                yield f"{format_path(path)}: element {index}: {problem}"
                return
            step = item_step(item, schema)
            if step in seen:
                yield f"{format_path(path)}: duplicate entries for key {format_path((step,))}"
            seen.add(step)
        yield from _type_errors(item, schema.get("items") or {}, (*path, step))


def _missing_key(item: Any, schema: Object) -> str:
    """Returns why the item of a keyed list cannot be identified; empty if it can."""
    if schema["x-kubernetes-list-type"] != "map":
        return ""
    if not isinstance(item, dict):
        return "associative list with keys may not have non-map elements"
    key_name = next((name for name, value in item_identity(item, schema).items() if value is None), None)
    problem = f'associative list with keys has an element that omits key field "{key_name}"'
    return f"{problem} (and doesn't have default value)" if key_name else ""
