"""Finds the fields of a dependent that somebody has edited, and who did, in its `managedFields`.

A changed or added field belongs to the manager that wrote it. A removed field belongs to nobody, so only the manifest
shows it. What controllers fill in is no edit. No result has the value of a field.
"""

import json
from collections.abc import Iterable, Iterator
from datetime import datetime
from enum import StrEnum
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first, one_line
from hooks.common.times import parse_time
from hooks.component.engine.decide.fields.drift import fills_in_fields, find_removed_fields, is_subset
from hooks.component.engine.decide.fields.exclusive_fields import FieldPath
from hooks.component.engine.decide.fields.managed_fields import (
    KUBECTL_PREFIX,
    PRE_TAKEOVER_MANAGER,
    PROTECTION_MANAGER,
    ROLLOUT_MANAGER,
    added_secret_keys,
    entries_of,
    foreign_metadata,
    is_controller,
    merged_fields,
)
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.ignore_rules import Pointer
from hooks.component.model.names import CONFIG_DIGESTS, DIGEST, RESTARTED_FOR, SAP_OPERATOR_NAME
from hooks.component.model.workloads import POD_ANNOTATIONS, with_value

_EXEMPT_MANAGERS = frozenset(
    (SAP_OPERATOR_NAME, PROTECTION_MANAGER, PRE_TAKEOVER_MANAGER, ROLLOUT_MANAGER, "aruba-hooks", "kubectl-aruba")
)
"""The operator itself, `kubectl rollout restart`, and the commands of both operators."""
_BOOKKEEPING_ANNOTATIONS = (
    "kubectl.kubernetes.io/last-applied-configuration",
    "kubernetes.io/change-cause",
    *(f"reconcile.fluxcd.io/{name}" for name in ("requestedAt", "forceAt", "resetAt")),  # from `flux reconcile`
)
_MAX_NAME_LENGTH = 200


class FieldChange(StrEnum):
    CHANGED = "changed"
    ADDED = "added"
    REMOVED = "removed"
    SET = "set"
    """Changed or added. Without the manifest, these cannot be told apart."""


class FieldEdit(NamedTuple):
    path: FieldPath
    change: FieldChange
    manager: str = ""
    """Empty for a removed field, because Kubernetes does not record who removes a field."""
    time: datetime | None = None
    """When the manager last wrote to the object."""
    by_controller: bool = False
    """`drift: correct` leaves the field to this manager."""
    reclaimed: bool = False
    """The operator takes over the fields of this manager, and so removes those that the manifest lacks."""

    @property
    def field(self) -> str:
        """The path as text, such as `spec.containers[web].image`."""
        return one_line("".join(map(_format_step, self.path)).removeprefix("."), _MAX_NAME_LENGTH)

    def is_within(self, pointer: Pointer, live: Raw) -> bool:
        """Says whether the field is at or below a pointer of `spec.ignoreFields`."""
        value: Any = live
        for name, step in zip(pointer, self.path, strict=False):
            position, value = _find_member(value, step)
            if name not in ("*", step[2:] if step.startswith("f:") else str(position)):
                return False
        return len(pointer) <= len(self.path)


def find_edits(
    live: Raw, manifest: Raw | None, applied_at: datetime | None, instructions: tuple[str, ...]
) -> list[FieldEdit]:
    """Returns the edits of an object whose applied manifest is `manifest`, or is unknown.

    `live` may have only its metadata. Then the result can have fields whose values equal those of the manifest.
    """
    manifest = manifest and _without_restart_marks(manifest)
    entries = live["metadata"].get("managedFields") or ()
    own = merged_fields(entries_of(SAP_OPERATOR_NAME, live))
    exempt: set[tuple[str, ...]] = {("f:metadata", "f:annotations", f"f:{name}") for name in _BOOKKEEPING_ANNOTATIONS}
    for part in ("labels", "annotations"):
        kept = foreign_metadata(live, part, instructions)
        overwritten = (manifest["metadata"].get(part) or {}) if manifest else {}
        exempt |= {("f:metadata", f"f:{part}", f"f:{name}") for name in kept if name not in overwritten}
    exempt |= {("f:data", step) for step in added_secret_keys(live, manifest)} if manifest else set()
    edits = [
        edit
        for entry in entries
        if _may_be_edit(entry) and not _is_restore(entry)
        for path in _paths(entry.get("fieldsV1") or {})
        if path not in exempt and path[0] != "f:status" and dig(own, *path) is None
        if (edit := _classify(path, entry, live, manifest, applied_at))
    ]
    removed = find_removed_fields(manifest, live) if manifest else ()
    for path in dict.fromkeys(removed):  # a field with a default, or replicas that were scaled to zero, remain
        remains = isinstance(_value_at(live, path), str | int)
        edits.append(FieldEdit(path, FieldChange.CHANGED if remains else FieldChange.REMOVED))
    return edits


def find_overwritten(before: Raw, after: Raw, dependent: Dependent, applied_at: datetime | None) -> list[FieldEdit]:
    """Returns the edits that an update has ended. `before` may have only its metadata."""
    digests = {applied_digest(obj) for obj in (before, after)}
    applied = dependent.body if len(digests) == 1 else None
    remaining = {edit.path for edit in find_edits(after, applied, applied_at, dependent.instructions)}
    ended = (
        edit for edit in find_edits(before, applied, applied_at, dependent.instructions) if edit.path not in remaining
    )
    return [edit for edit in ended if may_differ(before, after, edit)]


def may_differ(before: Raw, after: Raw, edit: FieldEdit) -> bool:
    """An apply that keeps the value of a field also ends its edit, because the operator then manages the field."""
    was_not_read = edit.change is not FieldChange.REMOVED and edit.path[0][2:] not in before
    return was_not_read or bool(_value_at(before, edit.path) != _value_at(after, edit.path))


def describe_edits(edits: Iterable[FieldEdit]) -> str:
    """Returns a text such as `kubectl-edit changed data.a, data.b; somebody removed data.c`."""
    groups: dict[tuple[str, FieldChange], list[str]] = {}
    for edit in edits:
        change = FieldChange.CHANGED if edit.change is FieldChange.SET else edit.change  # "kubectl-set set" is unclear
        groups.setdefault((edit.manager or "somebody", change), []).append(edit.field)
    return "; ".join(f"{manager} {change} {list_first(fields)}" for (manager, change), fields in groups.items())


def _without_restart_marks(manifest: Raw) -> Raw:
    """The operator changes these annotations without a new manifest, so they say nothing about the last write."""
    for path in (("metadata", "annotations"), POD_ANNOTATIONS):
        for name in (CONFIG_DIGESTS, RESTARTED_FOR):
            manifest = with_value(manifest, (*path, name), None)
    return manifest


def _is_restore(entry: Raw) -> bool:
    """Only a tool that has restored the whole object has also written the operator's annotation."""
    has_digest = dig(entry, "fieldsV1", "f:metadata", "f:annotations", f"f:{DIGEST}") is not None
    return has_digest and entry.get("operation") == "Update"


def _may_be_edit(entry: Raw) -> bool:
    writes_spec = entry.get("subresource") in (None, "", "scale")
    return writes_spec and entry.get("manager") not in _EXEMPT_MANAGERS and not fills_in_fields(entry)


def _classify(
    path: FieldPath, entry: Raw, live: Raw, manifest: Raw | None, applied_at: datetime | None
) -> FieldEdit | None:
    """Returns the edit of a field that only other managers have, or None if the field is not an edit."""
    manager, time = one_line(str(entry.get("manager", "")), _MAX_NAME_LENGTH), parse_time(entry.get("time"))
    reclaimed = manager.startswith(KUBECTL_PREFIX) and not entry.get("subresource")
    edit = FieldEdit(path, FieldChange.SET, manager, time, is_controller(entry), reclaimed)
    if (wanted := _value_at(manifest, path)) is not None:
        return None if is_subset(wanted, _value_at(live, path)) else edit._replace(change=FieldChange.CHANGED)
    # What has outlasted an apply is not in the manifest, and is kept. An example is a field of an adopted object.
    has_outlasted_apply = time and applied_at and time < applied_at.replace(microsecond=0)
    if edit.by_controller or (has_outlasted_apply and not reclaimed):
        return None
    return edit._replace(change=FieldChange.ADDED) if manifest else edit


def _paths(fields: Raw, at: FieldPath = ()) -> Iterator[FieldPath]:
    """Yields the fields of a `fieldsV1`. A list item that the manager has created counts as one field."""
    for step, children in fields.items():
        if step == ".":
            continue
        if not children or (step.startswith("k:") and "." in children):
            yield (*at, step)
        else:
            yield from _paths(children, (*at, step))


def _value_at(value: Any, path: FieldPath) -> Any:
    for step in path:
        value = _find_member(value, step)[1]
    return value


def _find_member(value: Any, step: str) -> tuple[int | None, Any]:
    """Returns the position in a list, if any, and the value that a step leads to. A key may be left to its default."""
    if step.startswith("f:"):
        return None, value.get(step[2:]) if isinstance(value, dict) else None
    key = json.loads(step[2:])
    for position, item in enumerate(value if isinstance(value, list) else ()):
        is_keyed = step.startswith("k:") and isinstance(item, dict) and item.keys() & key.keys()
        if all(item.get(name, part) == part for name, part in key.items()) if is_keyed else item == key:
            return position, item
    return None, None


def _format_step(step: str) -> str:
    if step.startswith("k:"):
        return f"[{'/'.join(map(str, json.loads(step[2:]).values()))}]"
    return f".{step[2:]}" if step.startswith("f:") else ""  # the other steps are values
