"""Keeps the live values of ignored fields when an object is updated.

The update repeats the live values, because omitting a field would remove it if only the operator has written it. No
newer value is overwritten, because each write is fenced. A field that another manager has applied is omitted, though:
the operator would otherwise share it, and that manager's next apply would be refused.
"""

from typing import Any

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.fields.managed_fields import is_own_entry, item_keys, merged_fields, reclaim_fields
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.ignore_rules import Pointer
from hooks.component.model.kinds import CRD
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.workloads import values_at

_OMITTED = object()


def with_live_values(dependent: Dependent, live: Raw | None) -> Dependent:
    if live is None or not dependent.ignored:
        return dependent
    body = dependent.body
    for pointer in dependent.ignored:
        body = _copy_live(body, live, pointer)
    if dependent.update in (UpdatePolicy.SSA_MERGE, UpdatePolicy.SSA_OVERRIDE):
        entries = reclaim_fields(live, dependent) or live["metadata"].get("managedFields") or ()
        applied = [entry for entry in entries if entry.get("operation") == "Apply"]
        own = merged_fields(entry for entry in applied if is_own_entry(entry)) or {}
        foreign = merged_fields(entry for entry in applied if not is_own_entry(entry)) or {}
        for pointer in dependent.ignored:
            body = _omit_foreign(body, pointer, own, foreign)
    return dependent._replace(body=body)


def drops_stored_version(dependent: Dependent, live: Raw) -> bool:
    """Says whether the manifest of a CRD lacks a version that a rollback has kept. The API server would refuse it."""
    stored = values_at(live, "status", "storedVersions", "*") if dependent.key[:2] == CRD else ()
    return any(name not in values_at(dependent.body, "spec", "versions", "*", "name") for name in stored)


def _copy_live(wanted: Any, live: Any, pointer: Pointer) -> Any:
    """Returns the wanted value with the live value at the pointer. Without a live value, the manifest's is kept."""
    if live is None or not pointer:
        return wanted if live is None else live
    step, rest = pointer[0], pointer[1:]
    if isinstance(live, dict) and isinstance(wanted, dict | None):
        fields = wanted or {}
        copies = {key: _copy_live(fields.get(key), live.get(key), rest) for key in (live if step == "*" else (step,))}
        found = {name: value for name, value in copies.items() if value is not None}
        return fields | found if found else wanted
    if isinstance(live, list) and isinstance(wanted, list):
        return [
            _copy_live(item, _matching_item(wanted, index, live), rest) if step in ("*", str(index)) else item
            for index, item in enumerate(wanted)
        ]
    return wanted


def _matching_item(wanted: list[Any], index: int, live: list[Any]) -> Any:
    """Finds the live item by name, and by position among items of that name. Others can insert sidecars."""
    name = _item_name(wanted[index])
    same_name = [item for item in live if _item_name(item) == name]
    position = sum(_item_name(item) == name for item in wanted[:index])
    return same_name[position] if position < len(same_name) else None


def _item_name(item: Any) -> Any:
    return dig(item, "name") or dig(item, "metadata", "name")


def _omit_foreign(value: Any, pointer: Pointer, own: Raw, foreign: Raw | None) -> Any:
    """Returns the value without what other managers have applied at the pointer. `foreign` is their `fieldsV1`."""
    if not foreign:
        return _OMITTED if foreign == {} and not pointer and not own else value
    step, rest = pointer[0] if pointer else "*", pointer[1:]
    if isinstance(value, dict):
        fields = {
            name: _omit_foreign(child, rest, own.get(f"f:{name}", {}), foreign.get(f"f:{name}"))
            if step in ("*", name)
            else child
            for name, child in value.items()
        }
        return {name: child for name, child in fields.items() if child is not _OMITTED}
    if isinstance(value, list):
        items = (
            _omit_foreign_item(child, rest, own, foreign) if step in ("*", str(index)) else child
            for index, child in enumerate(value)
        )
        return [child for child in items if child is not _OMITTED]
    return value


def _omit_foreign_item(item: Any, pointer: Pointer, own: Raw, foreign: Raw) -> Any:
    """Does the same for an item of a keyed list. An item that remains keeps its key fields."""
    for path, key in item_keys(item, foreign):
        if not pointer and path not in own:
            return _OMITTED
        key_fields = {name: item[name] for name in key if name in item}
        return key_fields | _omit_foreign(item, pointer, own.get(path, {}), foreign[path] or None)
    return item
