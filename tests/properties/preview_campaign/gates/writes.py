"""Reads what the judges need to know about a write in the API server."""

from __future__ import annotations

import json
import re

from hooks.common.kube_types.objects import dig
from hooks.common.log_fields import CONTEXT_FIELDS
from hooks.component.model.names import DIGEST, OWNER_ID
from tests.support.types import Object

MARK = re.compile(r"mark\d+[a-z]+")
MAIN = "first"
"""The place whose mark changes with each version of a Component. Its write shows that the release has begun."""


def mark(number: int, place: str) -> str:
    """Returns a value that is not secret, and that only one field of one object ever has."""
    return f"mark{number}{place}"


def marks_of(obj: Object) -> set[str]:
    return set(MARK.findall(json.dumps([obj.get("spec"), obj.get("data"), obj.get("subjects")])))


def title_of(obj: Object) -> str:
    """Returns the name of an object as the commands print it."""
    return f"{obj['kind']} default/{obj['metadata']['name']}"


def is_applied(obj: Object) -> bool:
    """Says whether the object is from the manifests of a Component."""
    return bool(dig(obj, "metadata", "annotations", DIGEST))


def is_removal(verb: str, old: Object | None, obj: Object) -> bool:
    """Says whether this write begins the deletion of the object."""
    is_deleted = verb == "DELETED" or "deletionTimestamp" in obj["metadata"]
    return is_deleted and not dig(old, "metadata", "deletionTimestamp")


def is_rolling_back(component: Object) -> bool:
    return dig(component, "status", "operation", "rollback") is not None


def owner_of(obj: Object | None) -> str:
    """Returns the name of the Component that the object belongs to."""
    return (dig(obj, "metadata", "annotations", OWNER_ID) or "").rpartition("/")[2]


def current_writer() -> str:
    """Returns the Component whose pass makes the current write, or an empty text for any other write."""
    fields = CONTEXT_FIELDS.get()
    return fields["name"] if fields.get("kind") == "Component" else ""
