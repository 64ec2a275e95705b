"""Leaves fields of an existing object as they are.

The update has their live values. To leave them out would remove those that only the operator has written. No newer
value is overwritten, because each write names the version that it has seen.

What somebody else has applied is left out: the operator would share the field, and their next apply would be refused.
"""

from __future__ import annotations

import json
from functools import reduce
from typing import Any

from hooks.component.engine.decide.managed_fields import is_own, reclaimed, union
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.pointers import Pointer
from hooks.component.model.kinds import CRD
from hooks.component.model.policies import UpdatePolicy
from hooks.meta.objects import Raw

_IRREVERSIBLE = {
    CRD: ("spec",),
    ("", "PersistentVolumeClaim"): ("spec", "resources", "requests", "storage"),
    ("arubacloud.com", "BlockStorage"): ("spec", "sizeGB"),
    ("arubacloud.com", "DBaaS"): ("spec", "sizeGB"),
    ("arubacloud.com", "KaaS"): ("spec", "kubernetesVersion"),
}
_LEFT_OUT = object()


def with_live_values(dependent: Dependent, live: Raw | None) -> Dependent:
    if live is None or not dependent.ignored:
        return dependent
    body = dependent.body
    for pointer in dependent.ignored:
        body = _copied(body, live, pointer)
    if dependent.update in (UpdatePolicy.SSA_MERGE, UpdatePolicy.SSA_OVERRIDE):
        entries = reclaimed(live, dependent.update) or live["metadata"].get("managedFields") or ()
        applied = [one for one in entries if one.get("operation") == "Apply"]
        ours: Raw = reduce(union, (one.get("fieldsV1") or {} for one in applied if is_own(one)), {})
        theirs: Raw = reduce(union, (one.get("fieldsV1") or {} for one in applied if not is_own(one)), {})
        for pointer in dependent.ignored:
            body = _yielded(body, pointer, ours, theirs)
    return dependent._replace(body=body)


def without_loss(dependent: Dependent) -> Dependent:
    """For a rollback: storage and versions cannot go down, and objects would lose fields with an older definition."""
    pointer = _IRREVERSIBLE.get(dependent.key[:2])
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
            _copied(item, _counterpart(wanted, index, live), rest) if step in ("*", str(index)) else item
            for index, item in enumerate(wanted)
        ]
    return wanted


def _counterpart(wanted: list[Any], index: int, live: list[Any]) -> Any:
    """Others can insert items, such as a container before the first. So the position counts among those of one name."""
    name = _name(wanted[index])
    namesakes = [one for one in live if _name(one) == name]
    position = sum(_name(one) == name for one in wanted[:index])
    return namesakes[position] if position < len(namesakes) else None


def _name(item: Any) -> Any:
    return item.get("name") if isinstance(item, dict) else None


def _yielded(value: Any, pointer: Pointer, ours: Raw, theirs: Raw | None) -> Any:
    """Returns the value without what others have applied at the pointer. `theirs` is the part of `fieldsV1` for it."""
    if not theirs:
        return _LEFT_OUT if theirs == {} and not pointer and not ours else value
    step, rest = pointer[0] if pointer else "*", pointer[1:]
    if isinstance(value, dict):
        fields = {
            name: _yielded(one, rest, ours.get(f"f:{name}", {}), theirs.get(f"f:{name}"))
            if step in ("*", name)
            else one
            for name, one in value.items()
        }
        return {name: one for name, one in fields.items() if one is not _LEFT_OUT}
    if isinstance(value, list):
        items = (
            _yielded_item(one, rest, ours, theirs) if step in ("*", str(index)) else one
            for index, one in enumerate(value)
        )
        return [one for one in items if one is not _LEFT_OUT]
    return value


def _yielded_item(item: Any, pointer: Pointer, ours: Raw, theirs: Raw) -> Any:
    """An item that stays needs the fields that are its key."""
    for path in theirs if isinstance(item, dict) else ():
        key = json.loads(path[2:]) if path.startswith("k:") else {}
        if key and all(item.get(name, value) == value for name, value in key.items()):
            if not pointer and path not in ours:
                return _LEFT_OUT
            named = {name: item[name] for name in key if name in item}
            return named | _yielded(item, pointer, ours.get(path, {}), theirs[path] or None)
    return item
