"""Removes the checks from a CRD's schema, to imitate another operator or an older version of this one."""

from __future__ import annotations

from collections.abc import Iterator

from tests.support.types import Object

CHECKS = ("pattern", "x-kubernetes-validations", "enum", "minLength", "maxLength", "minimum", "maximum", "maxItems")


def remove_checks(schema: Object, *more: str) -> None:
    """Removes all checks from the schema in place. `more` are further keywords to remove, such as `required`."""
    for part in _subschemas(schema):
        for keyword in (*CHECKS, *more):
            part.pop(keyword, None)


def _subschemas(schema: Object) -> Iterator[Object]:
    """Yields a schema and all schemas in it. Properties that are named like a keyword are left alone."""
    yield schema
    for inner in schema.get("properties", {}).values():
        yield from _subschemas(inner)
    if isinstance(schema.get("items"), dict):
        yield from _subschemas(schema["items"])
