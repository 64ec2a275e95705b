"""Leaves fields of an existing object as they are.

The update has their live values. To leave them out would remove those that only the operator has written. No newer
value is overwritten, because each write names the version that it has seen.
"""

from __future__ import annotations

from typing import Any

from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.pointers import Pointer
from hooks.meta.objects import Raw

_SIZES = {
    ("", "PersistentVolumeClaim"): ("spec", "resources", "requests", "storage"),
    ("arubacloud.com", "BlockStorage"): ("spec", "sizeGB"),
}


def with_live_values(dependent: Dependent, live: Raw | None) -> Dependent:
    body = dependent.body
    for pointer in dependent.ignored:
        body = _copied(body, live, pointer)
    return dependent._replace(body=body) if dependent.ignored else dependent


def without_loss(dependent: Dependent) -> Dependent:
    """For a rollback: a volume cannot shrink, and with an older definition its objects would lose fields."""
    pointer = ("spec",) if dependent.shared else _SIZES.get(dependent.key[:2])
    return dependent._replace(ignored=(*dependent.ignored, pointer)) if pointer else dependent


def _copied(wanted: Any, live: Any, pointer: Pointer) -> Any:
    """Returns the wanted value with the live one at the pointer. Where there is none yet, the manifest counts."""
    if live is None or not pointer:
        return wanted if live is None else live
    step, rest = pointer[0], pointer[1:]
    if isinstance(live, dict) and isinstance(wanted, dict | None):
        given = wanted or {}
        copies = {name: _copied(given.get(name), live.get(name), rest) for name in (live if step == "*" else (step,))}
        found = {name: value for name, value in copies.items() if value is not None}
        return given | found if found else wanted
    if isinstance(live, list) and isinstance(wanted, list):
        return [
            _copied(item, _counterpart(item, index, live), rest) if step in ("*", str(index)) else item
            for index, item in enumerate(wanted)
        ]
    return wanted


def _counterpart(item: Any, index: int, live: list[Any]) -> Any:
    """Others can insert items, such as a container before the first. So a name counts more than the position."""
    if isinstance(item, dict) and "name" in item:
        return next((one for one in live if isinstance(one, dict) and one.get("name") == item["name"]), None)
    return live[index] if index < len(live) else None
