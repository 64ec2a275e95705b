"""Names the fields of an object as a plan prints them, such as `spec.containers[web].image`."""

import re
from collections.abc import Iterator
from typing import Any

ORDER = " (order)"
"""Follows the path of a list whose items have another order."""


def differences(old: Any, new: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yields the innermost fields that differ. None stands for a missing one."""
    if old == new:
        return
    old_parts, new_parts = members(old), members(new)
    if old_parts is None or new_parts is None or not (old_parts or new_parts):
        yield path, old, new
        return
    for step in old_parts | new_parts:
        yield from differences(old_parts.get(step), new_parts.get(step), join_path(path, step))
    common = old_parts.keys() & new_parts.keys()
    before, after = ([step[1:-1] for step in parts if step in common] for parts in (old_parts, new_parts))
    if isinstance(new, list) and before != after:
        yield path + ORDER, before, after


def members(value: Any) -> dict[str, Any] | None:
    """Returns the parts of a value by their step in a path, or None if it is shown whole."""
    if value is None or isinstance(value, dict):
        return {f".{name}": item for name, item in (value or {}).items()}
    if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
        return None
    by_name = {f"[{item['name']}]": {k: v for k, v in item.items() if k != "name"} for item in value if "name" in item}
    return by_name if len(by_name) == len(value) else {f"[{index}]": item for index, item in enumerate(value)}


def join_path(path: str, step: str) -> str:
    return path + step if path else step.removeprefix(".")


def outer_paths(path: str) -> list[str]:
    """Returns the paths that contain a field, from the empty path of the whole object to the field's own."""
    return ["", *(path[: step.start()] for step in re.finditer(r"[.\[]", path)), path]
