"""The formats Table, which kubectl prints, and PartialObjectMetadata, which contains only the metadata."""

from __future__ import annotations

import json
from collections.abc import Iterable
from datetime import datetime
from typing import Any

from hooks.fakes.kubernetes.kinds.ages import format_age
from hooks.fakes.kubernetes.kinds.jsonpath import compile_path
from hooks.fakes.kubernetes.kinds.resources import Column, Resource
from hooks.fakes.kubernetes.objects import Object, metadata

META = "meta.k8s.io/v1"
NAME = Column(
    "Name", "string", lambda obj, now: metadata(obj).get("name", ""), format="name", description="Name of the object."
)
AGE = Column(
    "Age",
    "string",
    lambda obj, now: format_age(metadata(obj).get("creationTimestamp"), now),
    description="Time since creation.",
)


def path_column(name: str, path: str, kind: str = "string", priority: int = 0, description: str = "") -> Column:
    """Returns a column with the value at a JSONPath. Raises ValueError for unsupported syntax."""
    find = compile_path(path)

    def read(obj: Object, now: datetime) -> Any:
        values = find(obj)
        if not values or values[0] is None:
            return None
        return format_age(values[0], now) if kind == "date" else _format_cell(values, kind)

    return Column(name, "string" if kind == "date" else kind, read, priority, description=description)


def _format_cell(values: list[Any], kind: str) -> Any:
    value = values[0]
    if kind == "integer" and not isinstance(value, bool) and isinstance(value, int | float):
        return int(value)
    if kind in ("number", "boolean"):
        return value
    if isinstance(value, bool):
        return "true" if value else "false"
    return ",".join(str(item) for item in values) if len(values) > 1 else _text(value)


def _text(value: Any) -> str:
    return json.dumps(value, separators=(",", ":")) if isinstance(value, dict | list) else str(value)


def _column_definitions(columns: Iterable[Column]) -> list[Object]:
    return [
        {
            "name": column.name,
            "type": column.type,
            "format": column.format,
            "description": column.description or column.name,
            "priority": column.priority,
        }
        for column in columns
    ]


def build_table(resource: Resource, objects: Iterable[Object], meta: Object, now: datetime, include: str) -> Object:
    """Returns the objects as rows. `include` is Metadata, Object or None: what each row contains besides its cells."""
    columns = (NAME, *(resource.columns or (AGE,)))
    definitions = _column_definitions(columns)
    rows = []
    for obj in objects:
        row: Object = {"cells": [column.read(obj, now) for column in columns]}
        if include != "None":
            row["object"] = obj if include == "Object" else partial_metadata(obj)
        rows.append(row)
    return {"kind": "Table", "apiVersion": META, "metadata": meta, "columnDefinitions": definitions, "rows": rows}


def partial_metadata(obj: Object) -> Object:
    return {"kind": "PartialObjectMetadata", "apiVersion": META, "metadata": metadata(obj)}
