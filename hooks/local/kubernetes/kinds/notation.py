"""Short forms that describe the built-in kinds: their schemas, their columns, and the kinds themselves."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from hooks.local.kubernetes.kinds.jsonpath import compile_path
from hooks.local.kubernetes.kinds.readiness import check_setting
from hooks.local.kubernetes.kinds.resources import Column, Resource
from hooks.local.kubernetes.kinds.table import path_column
from hooks.local.kubernetes.objects import Object
from hooks.local.kubernetes.schema.faults import Fault, immutable
from hooks.local.kubernetes.schema.schema import Schema

TEXT: Object = {"type": "string"}
WHOLE: Object = {"type": "integer"}
FLAG: Object = {"type": "boolean"}
TIME: Object = {"type": "string", "format": "date-time", "nullable": True}
TEXTS: Object = {"type": "object", "additionalProperties": TEXT}
FREE: Object = {"x-kubernetes-preserve-unknown-fields": True}
"""Any value. Server-side apply merges its maps and replaces its lists."""
ATOMIC: Object = {"type": "object", "x-kubernetes-map-type": "atomic", **FREE}
"""A map that server-side apply replaces as a whole, such as a label selector."""


def record(**properties: Object) -> Object:
    return {"type": "object", "properties": properties}


def fields(texts: str = "", numbers: str = "", flags: str = "", free: str = "", **others: Object) -> Object:
    """Returns the schema of an object: the names of its fields by type, then fields with a schema of their own."""
    simple = ((texts, TEXT), (numbers, WHOLE), (flags, FLAG), (free, FREE))
    return record(**{name: schema for names, schema in simple for name in names.split()}, **others)


def listed(item: Object, *keys: str) -> Object:
    """Returns the schema of a list. With keys, server-side apply merges its items."""
    kind: Object = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": list(keys)} if keys else {}
    return {"type": "array", "items": item, **kind}


def needs(names: str, schema: Object) -> Object:
    """Returns the schema with required fields."""
    return {**schema, "required": names.split()}


def named(*keys: str) -> Object:
    """Returns the schema of a list with these keys, whose items may have any other fields."""
    return listed({**needs(" ".join(keys), record(**dict.fromkeys(keys, TEXT))), **FREE}, *keys)


CONDITIONS = named("type")
STATUS: Object = {**record(conditions=CONDITIONS), **FREE}


def otherwise(default: Any, schema: Object = WHOLE) -> Object:
    return {**schema, "default": default}


def value(name: str, path: str, missing: str = "<none>", priority: int = 0) -> Column:
    """Returns a column with the values at a path, separated by commas."""
    column = path_column(name, path, priority=priority)

    def read(obj: Object, now: datetime) -> Any:
        found = column.read(obj, now)
        return missing if found in (None, "") else found

    return Column(name, "string", read, priority)


def total(name: str, *paths: str) -> Column:
    """Returns a column with the sum of the numbers at a path, where other values count as 1; `1/2` for two paths."""
    finders = [compile_path(path) for path in paths]

    def read(obj: Object, now: datetime) -> Any:
        sums = [sum(one if isinstance(one, int) else 1 for one in find(obj)) for find in finders]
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
    fixed: str = "",
    **options: Any,
) -> Resource:
    """Returns a built-in kind. `fixed` are the paths of fields that an update cannot change.

    `options` are other fields of `Resource`; the kind is namespaced by default.
    """
    group, _, version = api_version.rpartition("/")
    schema: Object = {"description": f"{name} is a built-in kind.", **body}
    return Resource(
        group=group,
        version=version,
        plural=plural or f"{name.lower()}s",
        singular=name.lower(),
        kind=name,
        schema=Schema(schema),
        short_names=tuple(short.split()),
        status="status" in schema["properties"],
        columns=columns,
        **{"namespaced": True, "check": _check(fixed.split()), **options},
    )


def _check(paths: Iterable[str]) -> Any:
    finders = [(path, compile_path(f".{path}")) for path in paths]

    def check(new: Object, old: Object | None) -> Iterable[Fault]:
        yield from check_setting(new)
        for path, find in finders if old is not None else ():
            if find(new) != find(old):
                yield immutable(path, next(iter(find(new)), None))

    return check
