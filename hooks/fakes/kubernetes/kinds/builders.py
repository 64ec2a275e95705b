"""Short forms that describe the built-in kinds: their schemas, their columns, and the kinds themselves."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from datetime import datetime
from typing import Any

from hooks.fakes.kubernetes.kinds.jsonpath import compile_path
from hooks.fakes.kubernetes.kinds.readiness import validate_ready_after
from hooks.fakes.kubernetes.kinds.resources import Column, Resource
from hooks.fakes.kubernetes.kinds.table import path_column
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.field_errors import FieldError, immutable_error
from hooks.fakes.kubernetes.schema.schema import Schema

TEXT: Object = {"type": "string"}
INTEGER: Object = {"type": "integer"}
BOOLEAN: Object = {"type": "boolean"}
TIME: Object = {"type": "string", "format": "date-time", "nullable": True}
TEXT_MAP: Object = {"type": "object", "additionalProperties": TEXT}
ANY: Object = {"x-kubernetes-preserve-unknown-fields": True}
"""Any value. Server-side apply merges its maps and replaces its lists."""
ATOMIC: Object = {"type": "object", "x-kubernetes-map-type": "atomic", **ANY}
"""A map that server-side apply replaces as a whole, such as a label selector."""


def record(**properties: Object) -> Object:
    return {"type": "object", "properties": properties}


def fields(texts: str = "", numbers: str = "", flags: str = "", untyped: str = "", **others: Object) -> Object:
    """Returns the schema of an object: the names of its fields by type, then fields with a schema of their own."""
    simple = ((texts, TEXT), (numbers, INTEGER), (flags, BOOLEAN), (untyped, ANY))
    return record(**{name: schema for names, schema in simple for name in names.split()}, **others)


def list_of(item: Object, *keys: str) -> Object:
    """Returns the schema of a list. With keys, server-side apply merges its items."""
    kind: Object = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": list(keys)} if keys else {}
    return {"type": "array", "items": item, **kind}


def required(names: str, schema: Object) -> Object:
    """Returns the schema with required fields."""
    return {**schema, "required": names.split()}


def keyed_list(*keys: str) -> Object:
    """Returns the schema of a list with these keys, whose items may have any other fields."""
    return list_of({**required(" ".join(keys), record(**dict.fromkeys(keys, TEXT))), **ANY}, *keys)


CONDITIONS = keyed_list("type")
STATUS: Object = {**record(conditions=CONDITIONS), **ANY}


def default_to(default: Any, schema: Object = INTEGER) -> Object:
    return {**schema, "default": default}


def column(name: str, path: str, missing: str = "<none>", priority: int = 0) -> Column:
    """Returns a column with the values at a path, separated by commas."""
    inner = path_column(name, path, priority=priority)

    def read(obj: Object, now: datetime) -> Any:
        found = inner.read(obj, now)
        return missing if found in (None, "") else found

    return Column(name, "string", read, priority)


def sum_column(name: str, *paths: str) -> Column:
    """Returns a column with the sum of the numbers at a path, where other values count as 1; `1/2` for two paths."""
    finders = [compile_path(path) for path in paths]

    def read(obj: Object, now: datetime) -> Any:
        sums = [sum(item if isinstance(item, int) else 1 for item in find(obj)) for find in finders]
        return sums[0] if len(sums) == 1 else "/".join(map(str, sums))

    return Column(name, "string" if len(paths) > 1 else "integer", read)


def kind(
    api_version: str,
    name: str,
    short: str,
    body: Object,
    columns: tuple[Column, ...],
    *,
    plural: str = "",
    frozen: str = "",
    also_check: Callable[[Object, Object | None], Iterable[FieldError]] = lambda *_: (),
    **options: Any,
) -> Resource:
    """Returns a built-in kind. `frozen` are the paths of fields that an update cannot change.

    `options` are other fields of `Resource`; the kind is namespaced by default.
    """
    group, _, version = api_version.rpartition("/")
    schema: Object = {"description": f"{name} is a built-in kind.", **body}
    finders = [(path, compile_path(f".{path}")) for path in frozen.split()]

    def check(new: Object, old: Object | None) -> Iterable[FieldError]:
        yield from validate_ready_after(new)
        yield from also_check(new, old)
        for path, find in finders if old is not None else ():
            if find(new) != find(old):
                yield immutable_error(path, next(iter(find(new)), None))

    return Resource(
        group=group,
        version=version,
        plural=plural or re.sub("y$", "ie", re.sub("ss$", "sse", name.lower())) + "s",
        singular=name.lower(),
        kind=name,
        schema=Schema(schema),
        short_names=tuple(short.split()),
        status="status" in schema["properties"],
        columns=columns,
        **{"namespaced": True, "check": check, **options},
    )
