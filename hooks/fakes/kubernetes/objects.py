"""Helpers for Kubernetes objects as JSON data. Stored objects are never modified, only replaced."""

from typing import Any

Object = dict[str, Any]
Key = tuple[str, str]
"""Namespace (empty for cluster-scoped objects) and name."""


def metadata(obj: Object) -> Object:
    """Returns the metadata; an empty dict if it is missing or invalid."""
    meta = obj.get("metadata")
    return meta if isinstance(meta, dict) else {}


def key_of(obj: Object) -> Key:
    meta = metadata(obj)
    return meta.get("namespace", ""), meta.get("name", "")


def with_metadata(obj: Object, **fields: Any) -> Object:
    """Returns a copy with changed metadata. None removes a field."""
    meta = {**metadata(obj), **fields}
    return {**obj, "metadata": {name: value for name, value in meta.items() if value is not None}}


def is_terminating(obj: Object) -> bool:
    return metadata(obj).get("deletionTimestamp") is not None


def finalizers(obj: Object) -> list[str]:
    return metadata(obj).get("finalizers") or []
