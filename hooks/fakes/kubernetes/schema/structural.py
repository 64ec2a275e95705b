"""Removes unknown fields and adds defaults, as the Kubernetes page on CustomResourceDefinitions describes."""

from copy import deepcopy
from typing import Any

from hooks.fakes.kubernetes.objects import Object

PRESERVE_UNKNOWN = "x-kubernetes-preserve-unknown-fields"
EMBEDDED = "x-kubernetes-embedded-resource"
_STRUCTURE = frozenset({"properties", "additionalProperties", "items"})
ENVELOPE = ("apiVersion", "kind", "metadata")


def prune(value: Any, schema: Object, path: str, unknown: list[str]) -> Any:
    """Returns the value without unknown fields, and adds their paths to `unknown`."""
    if schema.get(PRESERVE_UNKNOWN) and _STRUCTURE.isdisjoint(schema):
        return value
    if isinstance(value, dict):
        return _prune_map(value, schema, path, unknown)
    if isinstance(value, list):
        items = schema.get("items") or {PRESERVE_UNKNOWN: True}
        return [prune(item, items, f"{path}[{index}]", unknown) for index, item in enumerate(value)]
    return value


def _prune_map(value: Object, schema: Object, path: str, unknown: list[str]) -> Object:
    kept: Object = {}
    for name, item in value.items():
        inner = allowed_field_schema(schema, name)
        field_path = f"{path}.{name}" if path else name
        if inner is None:
            unknown.append(field_path)
        else:
            kept[name] = item if isinstance(item, str) else prune(item, inner, field_path, unknown)
    return kept


def allowed_field_schema(schema: Object, name: str) -> Object | None:
    """Returns the schema of a field, which is empty for undeclared fields that are kept; None if it is unknown."""
    inner = field_schema(schema, name)
    if inner is not None:
        return inner
    if schema.get(PRESERVE_UNKNOWN) or (schema.get(EMBEDDED) and name in ENVELOPE):
        return {PRESERVE_UNKNOWN: True}
    return None


def field_schema(schema: Object, name: str) -> Object | None:
    """Returns the schema of a declared field, or of a map's values."""
    declared = schema.get("properties") or {}
    if name in declared:
        found: Object = declared[name]
        return found
    rest = schema.get("additionalProperties")
    if rest is True:
        return {PRESERVE_UNKNOWN: True, "nullable": True}
    return rest if isinstance(rest, dict) else None


def apply_defaults(value: Any, schema: Object, applied: bool = False) -> Any:
    """Returns the value with defaults for missing fields. A field that is null, but not nullable, counts as missing.

    After a server-side apply (`applied`), null is dropped only from a field that has a default or takes any value. The
    validation rejects other nulls.
    """
    if isinstance(value, list) and schema.get("items"):
        return [apply_defaults(item, schema["items"], applied) for item in value]
    if not isinstance(value, dict) or _STRUCTURE.isdisjoint(schema):
        return value
    filled = {
        name: item
        for name, item in value.items()
        if item is not None or not _is_null_dropped(field_schema(schema, name), applied)
    }
    for name, inner in (schema.get("properties") or {}).items():
        if name not in filled and "default" in inner:
            filled[name] = deepcopy(inner["default"])
    return {
        name: item if isinstance(item, str) else apply_defaults(item, field_schema(schema, name) or {}, applied)
        for name, item in filled.items()
    }


def _is_null_dropped(schema: Object | None, applied: bool) -> bool:
    if schema is None or schema.get("nullable"):
        return False
    takes_any_value = bool(schema.get(PRESERVE_UNKNOWN)) and "type" not in schema
    return "default" in schema or takes_any_value or not applied
