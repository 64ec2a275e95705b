"""Schemas without their checks: what another operator, or an older version of this one, has accepted."""

from __future__ import annotations

from collections.abc import Iterator

from tests.support.types import Object

CHECKS = ("pattern", "x-kubernetes-validations", "enum", "minLength", "maxLength", "minimum", "maximum", "maxItems")


def loosen(schema: Object, *more: str) -> None:
    """Removes all checks from the schema in place. `more` are further keywords to remove, such as `required`."""
    for part in _parts(schema):
        for word in (*CHECKS, *more):
            part.pop(word, None)


def _parts(schema: Object) -> Iterator[Object]:
    """Yields a schema and all schemas in it. Properties that are named like a keyword are left alone."""
    yield schema
    for inner in schema.get("properties", {}).values():
        yield from _parts(inner)
    if isinstance(schema.get("items"), dict):
        yield from _parts(schema["items"])
