"""Compares two manifests field by field, and masks their secret values.

The diff of a plan compares live objects, so it ignores some metadata, and takes an empty field for a missing one. An
approver needs every field: in a NetworkPolicy, `ingress: [{}]` allows everything and `ingress: []` allows nothing.
"""

import json
import re
from collections.abc import Iterator
from enum import StrEnum
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.model.diff import LAST_APPLIED, HiddenFields, mask_path
from hooks.component.model.field_paths import ORDER, join_path, members
from hooks.component.model.passwords import PASSWORD_IN_TEXT, PASSWORD_PATH, is_distinctive
from hooks.component.model.redaction import COMMON_WORDS, REDACTED, Redactor
from hooks.component.model.secret_fields import SecretFields, parts_of

_MISSING = object()
_SECRET_DATA = ("data", "stringData", f"metadata.annotations.{LAST_APPLIED}")
_NAMING_FIELD = re.compile(
    r"(^|\.)(apiVersion|kind|name|namespace|image|serviceAccountName|secretName)$"
    r"|(^|\.)(labels|matchLabels)\."
    r"|^(rules|roleRef|subjects)\b"
)
"""These fields have no passwords. If a Secret has the text `cluster-admin`, that must not hide a binding to it."""
_MAX_PORT = 65535
_NO_SECRETS = Redactor()


class Action(StrEnum):
    NEW = "new"
    CHANGED = "changed"
    REMOVED = "removed"
    UNCHANGED = "unchanged"


class Value(NamedTuple):
    raw: Any
    shown: Any
    """The value with its secret parts masked."""


class FieldChange(NamedTuple):
    """A field without fields inside it. A value is None if that manifest does not have the field."""

    raw_path: str
    path: str
    """The path with its secret names masked."""
    old: Value | None
    new: Value | None

    @property
    def action(self) -> Action:
        old, new = ([value.raw] if value else None for value in (self.old, self.new))  # the value may be null
        return action_of(old, new)

    @property
    def is_masked(self) -> bool:
        return self.path != self.raw_path or any(value and value.shown != value.raw for value in (self.old, self.new))


def action_of(old: object | None, new: object | None) -> Action:
    """None stands for a missing side. It compares as JSON, because Python takes 1 and true for equal."""
    if old is None:
        return Action.NEW
    if new is None:
        return Action.REMOVED
    is_same = json.dumps(old, sort_keys=True) == json.dumps(new, sort_keys=True)
    return Action.UNCHANGED if is_same else Action.CHANGED


def compare_fields(
    old: Raw | None, new: Raw | None, hidden: HiddenFields, redactor: Redactor, *, is_secret: bool
) -> Iterator[FieldChange]:
    """Yields all fields of both manifests, also the unchanged ones."""
    for path, old_raw, new_raw in _pair_leaves(old or _MISSING, new or _MISSING, ""):
        is_secret_data = is_secret and path.startswith(_SECRET_DATA)
        lists_secret_names = path.endswith(ORDER) and any(
            fields.has_secret_names(path.removesuffix(ORDER)) for fields in hidden
        )
        hides_whole = is_secret_data or lists_secret_names
        # A value that a secret one replaces may be an earlier password.
        old_fields = hidden.old if hidden.old.covers(path) else hidden.new
        old_value = _Mask(path, old_fields, redactor, hides_whole).apply(old_raw)
        new_value = _Mask(path, hidden.new, redactor, hides_whole).apply(new_raw)
        yield FieldChange(path, _mask_names(path, hidden, redactor), old_value, new_value)


def _pair_leaves(old: Any, new: Any, path: str) -> Iterator[tuple[str, Any, Any]]:
    """A leaf is a scalar, a list of scalars, or an empty object or list. An unexpected order counts as a leaf too."""
    old_parts, new_parts = members(old) or {}, members(new) or {}
    old_leaf = _MISSING if old_parts else old
    new_leaf = _MISSING if new_parts else new
    if old_leaf is not _MISSING or new_leaf is not _MISSING:
        yield path, old_leaf, new_leaf
    for step in old_parts | new_parts:
        yield from _pair_leaves(old_parts.get(step, _MISSING), new_parts.get(step, _MISSING), join_path(path, step))
    expected_order = [step for step in old_parts | new_parts if step in new_parts]
    if isinstance(new, list) and list(new_parts) != expected_order:
        yield path + ORDER, [step[1:-1] for step in old_parts], [step[1:-1] for step in new_parts]


def _mask_names(path: str, hidden: HiddenFields, redactor: Redactor) -> str:
    """The names of list items are public, unless they come from a secret input or nothing is known about that."""
    if hidden.old.hides_all or hidden.new.hides_all:
        return mask_path(path, redactor, hidden)
    return hidden.new.mask_path(hidden.old.mask_path(path))


class _Mask(NamedTuple):
    """Masks the value of one field."""

    path: str
    fields: SecretFields
    redactor: Redactor
    hides_whole: bool

    def apply(self, raw: Any) -> Value | None:
        if raw is _MISSING:
            return None
        if self.hides_whole and raw not in ({}, None):
            return Value(raw, REDACTED)
        if isinstance(raw, list):
            return Value(raw, list(map(self._mask_part, raw)))
        return Value(raw, self._mask_lines(raw) if isinstance(raw, str) else self._mask_part(raw))

    def _mask_lines(self, text: str) -> str:
        lines = zip(text.splitlines(), text.splitlines(keepends=True), strict=True)
        masked = "".join(self._mask_part(line) + with_end.removeprefix(line) for line, with_end in lines)
        return REDACTED if set(masked.splitlines()) == {REDACTED} else masked

    def _mask_part(self, part: Any) -> Any:
        """Masks a line, a list item or a scalar. It keeps its type unless something in it is secret."""
        (text,) = parts_of([part])
        is_literal = self.fields.mask(self.path, text, _NO_SECRETS) == text
        if is_literal and not self._may_have_password(part, text):
            return part
        masked = self.fields.mask(self.path, text, self.redactor)
        return part if masked == text else masked

    def _may_have_password(self, part: Any, text: str) -> bool:
        """Says whether a value that comes from no secret input is masked if a Secret has the same text.

        Otherwise a commit could hide its script by putting a copy into a Secret, and `drop database orders` would lose
        its last word.
        """
        if not isinstance(part, str):
            return bool(part) and not (isinstance(part, int) and abs(part) <= _MAX_PORT)
        if part.lower() in COMMON_WORDS or _NAMING_FIELD.search(self.path):
            return False
        if PASSWORD_PATH.search(self.path) or PASSWORD_IN_TEXT.search(text):
            return True
        return any(
            is_distinctive(found) and found.split() == [found] for found in self.redactor.secrets_in([{"": text}])
        )
