"""`Raw`, an object as plain JSON, and its getters. The render worker imports them, so pydantic must stay out."""

from collections.abc import Mapping
from typing import Any, NamedTuple

Raw = dict[str, Any]
Changes = Mapping[str, str | None]
"""Labels or annotations to set. None removes a key."""


def dig(item: Any, *steps: str | int) -> Any:
    """Returns the value at a path of keys and indexes in untyped JSON, or None if a step is missing."""
    for step in steps:
        if isinstance(step, int):
            item = item[step] if isinstance(item, list) and len(item) > step else None
        else:
            item = item.get(step) if isinstance(item, dict) else None
    return item


def dict_at(item: Any, *steps: str | int) -> Raw:
    """Like `dig`, for an object. Any other value gives an empty dict."""
    found = dig(item, *steps)
    return found if isinstance(found, dict) else {}


def list_at(item: Any, *steps: str | int) -> list[Any]:
    """Like `dig`, for a list. Any other value gives an empty list."""
    found = dig(item, *steps)
    return found if isinstance(found, list) else []


def with_annotations(item: Raw, annotations: Mapping[str, Any]) -> Raw:
    merged = {**dict_at(item, "metadata", "annotations"), **annotations}
    return item | {"metadata": item["metadata"] | {"annotations": merged}}


def raw_at(item: Any, path: str) -> Any:
    """Like `dig`, for a dotted path. It also accepts read-only mappings."""
    for step in path.split("."):
        if not isinstance(item, (dict, Mapping)):
            return None
        item = item.get(step)
    return item


class FencedObject(NamedTuple):
    """The target of a write that the API server refuses unless the object still has this UID and version."""

    plural: str
    namespace: str
    name: str
    uid: str
    resource_version: str


def is_deleting(live: Raw) -> bool:
    return bool(live["metadata"].get("deletionTimestamp"))


def strings_in(value: Any) -> tuple[str, ...]:
    """Returns the strings in a list, and nothing for a value of another type."""
    return tuple(item for item in value if isinstance(item, str)) if isinstance(value, list) else ()
