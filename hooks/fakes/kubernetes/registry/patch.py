"""JSON merge patch (RFC 7386) and JSON patch (RFC 6902)."""

from copy import deepcopy
from typing import Any

from jsonpatch import JsonPatchException, apply_patch
from jsonpointer import JsonPointerException, resolve_pointer

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.registry.errors import ApiError, bad_request


def merge_patch(target: Any, change: Any) -> Any:
    """Merges `change` into `target`. Null removes a field; lists are replaced."""
    if not isinstance(change, dict):
        return change
    merged = dict(target) if isinstance(target, dict) else {}
    for name, value in change.items():
        if value is None:
            merged.pop(name, None)
        else:
            merged[name] = merge_patch(merged.get(name), value)
    return merged


def json_patch(target: Object, operations: Any) -> Object:
    """Applies all operations, or raises ApiError 400 or 422 if one fails."""
    if not isinstance(operations, list):
        raise bad_request("error decoding patch: a JSON patch is a list of operations")
    document: Any = deepcopy(target)
    for operation in operations:
        try:
            if not _is_test_for_absence(document, operation):
                document = apply_patch(document, [operation], in_place=True)
        except (JsonPatchException, JsonPointerException, AttributeError, KeyError, TypeError) as error:
            path = operation.get("path") if isinstance(operation, dict) else operation
            cause = f"JSON patch operation at {path!r} failed"
            message = f"the server rejected our request due to an error in our request: {cause}"
            raise ApiError(422, "Invalid", message) from error
    result: Object = document
    return result


def _is_test_for_absence(document: Any, operation: Object) -> bool:
    """The real API server counts a missing last member as null, unlike the standard."""
    if operation["op"] != "test" or operation.get("value") is not None:
        return False
    parent = resolve_pointer(document, operation["path"].rpartition("/")[0])
    return isinstance(parent, dict) and resolve_pointer(document, operation["path"], None) is None
