"""Finds duplicate items in lists of type `set` and `map`."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from hooks.local.kubernetes.objects import Object
from hooks.local.kubernetes.schema.faults import Fault, shown
from hooks.local.kubernetes.schema.structural import member
from hooks.local.kubernetes.schema.validation import Finding, Path, dotted

TYPE = "x-kubernetes-list-type"
KEYS = "x-kubernetes-list-map-keys"


def identity(item: Any, schema: Object) -> Any:
    """Returns what must be unique: the keys of an item in a map list, the whole item in a set."""
    if schema.get(TYPE) != "map" or not isinstance(item, dict):
        return item
    inner = (schema.get("items") or {}).get("properties") or {}
    return {name: item.get(name, inner.get(name, {}).get("default")) for name in schema.get(KEYS) or []}


def duplicates(schema: Object, value: Any, path: Path = ()) -> Iterator[Finding]:
    if isinstance(value, dict):
        for name, item in value.items():
            if not isinstance(item, str) and (inner := member(schema, name)):
                yield from duplicates(inner, item, (*path, name))
    elif isinstance(value, list):
        yield from _in_list(schema, value, path)
        for index, item in enumerate(value):
            yield from duplicates(schema.get("items") or {}, item, (*path, index))


def _in_list(schema: Object, items: list[Any], path: Path) -> Iterator[Finding]:
    if schema.get(TYPE) not in ("set", "map"):
        return
    seen: set[str] = set()
    for index, item in enumerate(items):
        if schema[TYPE] == "map" and not isinstance(item, dict):
            continue
        name = identity(item, schema)
        token = json.dumps(name, sort_keys=True)
        if token in seen:
            where = (*path, index)
            yield where, Fault(dotted(where), "FieldValueDuplicate", f"Duplicate value: {shown(name)}")
        seen.add(token)
