"""Predicts which fields are removed when the operator takes over those of other managers (see `managed_fields`).

The real update needs two writes, and a second dry run would not see the result of the first.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.managed_fields import (
    PRE_TAKEOVER_MANAGER,
    PROTECTION_MANAGER,
    without_empty_metadata,
)


def without_reclaimed(applied: Raw, remaining: Sequence[Raw]) -> Raw:
    """Removes from the result of an apply all fields that are owned only by managers that are not in `remaining`."""
    names = {_manager_id(entry) for entry in remaining}
    entries = applied["metadata"].get("managedFields") or ()
    taken = [
        without_empty_metadata(entry.get("fieldsV1") or {}) for entry in entries if _manager_id(entry) not in names
    ]
    kept = [entry.get("fieldsV1") or {} for entry in entries if _manager_id(entry) in names]
    kept += [
        entry["fieldsV1"] for entry in remaining if entry.get("manager") in (PROTECTION_MANAGER, PRE_TAKEOVER_MANAGER)
    ]
    return dict(_prune_fields(applied, taken, kept))


def _manager_id(entry: Raw) -> tuple[object, ...]:
    return entry.get("manager"), entry.get("operation"), entry.get("subresource")


def _prune_fields(value: Any, taken: list[Raw], kept: list[Raw]) -> Any:
    if not any(taken) or not isinstance(value, dict | list):
        return value
    result = {}
    for name, member in value.items() if isinstance(value, dict) else enumerate(value):
        lost, retained = (
            [subtree for fields in sets for step, subtree in fields.items() if _matches_member(step, name, member)]
            for sets in (taken, kept)
        )
        if retained or not any(not subtree or "." in subtree for subtree in lost):
            result[name] = _prune_fields(member, lost, retained)
    return result if isinstance(value, dict) else list(result.values())


def _matches_member(step: str, name: str | int, member: Any) -> bool:
    """Says whether a key of `fieldsV1` means this member: by its name (f), its key fields (k) or its value (v)."""
    kind, _, text = step.partition(":")
    if kind == "k":
        return isinstance(member, dict) and all(member.get(key) == value for key, value in json.loads(text).items())
    return bool(member == json.loads(text)) if kind == "v" else (kind, text) == ("f", name)
