"""The fields of an object as paths, and their `fieldsV1` form in `managedFields`.

A path is a tuple of steps: `f:` a field, `k:` a list item by its keys, `v:` an item of a set, `i:` an item by its
index. The format is that of structured-merge-diff, package `fieldpath`.
"""

import json
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.registry.object_meta import METADATA
from hooks.fakes.kubernetes.schema.lists import LIST_TYPE, item_identity
from hooks.fakes.kubernetes.schema.structural import field_schema

Step = str
FieldPath = tuple[Step, ...]
Leaves = dict[FieldPath, Any]
"""Each path with its value; None for a list item."""

_UNOWNED = frozenset(
    "name namespace uid creationTimestamp resourceVersion generation managedFields selfLink deletionTimestamp"
    " deletionGracePeriodSeconds generateName".split()
)


def ownable_fields(resource: Resource, obj: Object, subresource: str) -> Object:
    """Returns the fields that a manager can own by writing the object or its subresource."""
    if subresource == "status":
        return {"status": obj["status"]} if "status" in obj else {}
    body = {name: value for name, value in obj.items() if name not in ("apiVersion", "kind", "metadata")}
    if resource.status:
        body.pop("status", None)
    meta = {name: value for name, value in (obj.get("metadata") or {}).items() if name not in _UNOWNED}
    return {"metadata": meta, **body} if meta else body


def schema_of(resource: Resource) -> Object:
    """Returns the schema of the whole object, including metadata."""
    source = resource.schema.source
    return {**source, "properties": {**(source.get("properties") or {}), "metadata": METADATA}}


def leaf_values(value: Any, schema: Object) -> Leaves:
    return dict(_walk(value, schema, ()))


def _walk(value: Any, schema: Object, path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    if isinstance(value, dict) and value and schema.get("x-kubernetes-map-type") != "atomic":
        for name, item in value.items():
            yield from _walk(item, field_schema(schema, name) or {}, (*path, f"f:{name}"))
    elif isinstance(value, list) and value and is_granular(schema):
        for item in value:
            yield from _walk_item(item, schema, path)
    elif path:
        yield path, value


def _walk_item(item: Any, schema: Object, path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    item_path = (*path, item_step(item, schema))
    yield item_path, None
    if schema[LIST_TYPE] == "map":
        yield from _walk(item, schema.get("items") or {}, item_path)


def is_granular(schema: Object) -> bool:
    return schema.get(LIST_TYPE) in ("map", "set")


def item_step(item: Any, schema: Object) -> Step:
    prefix = "k" if schema[LIST_TYPE] == "map" and isinstance(item, dict) else "v"
    return f"{prefix}:{json.dumps(item_identity(item, schema), sort_keys=True, separators=(',', ':'))}"


@lru_cache(256)
def encode(paths: frozenset[FieldPath]) -> Object:
    """Encodes paths as `fieldsV1`: nested maps, with `.` for a path that has other paths below it."""
    root: Object = {}
    for path in sorted(paths):
        node = root
        for depth, step in enumerate(path):
            if path[:depth] in paths:
                node["."] = {}
            node = node.setdefault(step, {})
    return root


def decode(fields: Object, path: FieldPath = ()) -> Iterator[FieldPath]:
    for step, inner in fields.items():
        if step == ".":
            yield path
        elif inner:
            yield from decode(inner, (*path, step))
        else:
            yield (*path, step)


def format_path(path: FieldPath) -> str:
    """Formats a path for error messages: `.spec.ports[name="a"].port`."""
    return "".join(_format_step(step) for step in path)


def _format_step(step: Step) -> str:
    prefix, _, text = step.partition(":")
    if prefix == "f":
        return f".{text}"
    if prefix in ("v", "i"):
        return f"[={text}]" if prefix == "v" else f"[{text}]"
    return "[" + ",".join(f"{name}={json.dumps(value)}" for name, value in json.loads(text).items()) + "]"
