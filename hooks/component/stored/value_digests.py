"""The digests of a revision's values. They tell which values differ between revisions, without storing the values."""

from collections.abc import Iterator, Mapping
from typing import Any

from hooks.component.model.digest import digest

_MAX_VALUE_DEPTH = 10


def digest_value(value: object) -> str:
    return digest(value)[:16]


def flatten_values(values: Mapping[str, Any], path: tuple[str, ...] = ()) -> Iterator[tuple[str, Any]]:
    """Yields each value with its name, such as `image.tag`. A list counts as one value."""
    for name, value in values.items():
        if value and isinstance(value, dict) and len(path) < _MAX_VALUE_DEPTH:
            yield from flatten_values(value, (*path, name))
        else:
            yield ".".join((*path, name)), value
