"""JSON merge patch (RFC 7386) and JSON patch (RFC 6902)."""

from copy import deepcopy
from typing import Any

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
            document = _apply_operation(document, operation)
        except (AttributeError, IndexError, KeyError, TypeError, ValueError) as error:
            path = operation.get("path") if isinstance(operation, dict) else operation
            cause = f"JSON patch operation at {path!r} failed ({error})"
            message = f"the server rejected our request due to an error in our request: {cause}"
            raise ApiError(422, "Invalid", message) from error
    result: Object = document
    return result


def _apply_operation(document: Any, operation: Object) -> Any:
    path = _parse_pointer(operation["path"])
    match operation["op"]:
        case "add":
            return _add(document, path, operation["value"])
        case "replace":
            _read(document, path)
            return _add(_remove(document, path), path, operation["value"]) if path else operation["value"]
        case "remove":
            return _remove(document, path)
        case "test":
            if _read_for_test(document, path) != operation.get("value"):
                raise ValueError("test failed")
            return document
        case "copy":
            return _add(document, path, deepcopy(_read(document, _parse_pointer(operation["from"]))))
        case "move":
            value = _read(document, _parse_pointer(operation["from"]))
            return _add(_remove(document, _parse_pointer(operation["from"])), path, value)
    raise ValueError(f"unknown operation {operation['op']!r}")


def _parse_pointer(pointer: str) -> list[str]:
    if pointer and not pointer.startswith("/"):
        raise ValueError("a path starts with /")
    return [step.replace("~1", "/").replace("~0", "~") for step in pointer.split("/")[1:]]


def _read_for_test(document: Any, path: list[str]) -> Any:
    """Returns the value for a `test` operation. As in the real API server, a missing last member counts as null."""
    parent = _read(document, path[:-1])
    return parent.get(path[-1]) if path and isinstance(parent, dict) else _read(document, path)


def _read(document: Any, path: list[str]) -> Any:
    for step in path:
        document = document[int(step)] if isinstance(document, list) else document[step]
    return document


def _add(document: Any, path: list[str], value: Any) -> Any:
    if not path:
        return value
    parent, last = _read(document, path[:-1]), path[-1]
    if isinstance(parent, list):
        parent.insert(len(parent) if last == "-" else _parse_index(parent, last), value)
    else:
        parent[last] = value
    return document


def _parse_index(parent: list[Any], step: str) -> int:
    index = int(step)
    if not 0 <= index <= len(parent):
        raise IndexError("index out of range")
    return index


def _remove(document: Any, path: list[str]) -> Any:
    parent, last = _read(document, path[:-1]), path[-1]
    del parent[int(last) if isinstance(parent, list) else last]
    return document
