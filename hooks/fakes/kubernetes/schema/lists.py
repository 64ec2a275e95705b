"""Finds duplicate items in lists of type `set` and `map`."""

import json
from collections.abc import Iterator
from typing import Any

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.field_errors import FieldError, format_value
from hooks.fakes.kubernetes.schema.structural import field_schema
from hooks.fakes.kubernetes.schema.validation import Path, PathError, dotted_path

LIST_TYPE = "x-kubernetes-list-type"
LIST_MAP_KEYS = "x-kubernetes-list-map-keys"


def item_identity(item: Any, schema: Object) -> Any:
    """Returns what must be unique: the keys of an item in a map list, the whole item in a set."""
    if schema.get(LIST_TYPE) != "map" or not isinstance(item, dict):
        return item
    inner = (schema.get("items") or {}).get("properties") or {}
    return {name: item.get(name, inner.get(name, {}).get("default")) for name in schema.get(LIST_MAP_KEYS) or []}


def find_duplicates(schema: Object, value: Any, path: Path = ()) -> Iterator[PathError]:
    if isinstance(value, dict):
        for name, item in value.items():
            if not isinstance(item, str) and (inner := field_schema(schema, name)):
                yield from find_duplicates(inner, item, (*path, name))
    elif isinstance(value, list):
        yield from _duplicates_in_list(schema, value, path)
        for index, item in enumerate(value):
            yield from find_duplicates(schema.get("items") or {}, item, (*path, index))


def _duplicates_in_list(schema: Object, items: list[Any], path: Path) -> Iterator[PathError]:
    if schema.get(LIST_TYPE) not in ("set", "map"):
        return
    seen: set[str] = set()
    for index, item in enumerate(items):
        if schema[LIST_TYPE] == "map" and not isinstance(item, dict):
            continue
        identity = item_identity(item, schema)
        token = json.dumps(identity, sort_keys=True)
        if token in seen:
            item_path = (*path, index)
            message = f"Duplicate value: {format_value(identity)}"
            yield (item_path, FieldError(dotted_path(item_path), "FieldValueDuplicate", message))
        seen.add(token)
