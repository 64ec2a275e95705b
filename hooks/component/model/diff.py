"""Describes how two versions of an object differ, field by field."""

import json
import re
from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.model.field_paths import ORDER, differences
from hooks.component.model.names import DIGEST, FINALIZERS, HOOK_RUN, OWNER_ID, WAKE_LABELS
from hooks.component.model.redaction import REDACTED, Redactor, is_secret
from hooks.component.model.secret_fields import SecretFields, parts_of

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_BOOKKEEPING_KEYS = frozenset((DIGEST, HOOK_RUN, OWNER_ID, LAST_APPLIED))
_MAX_LINE_LENGTH = 110
"""Characters up to which the old and the new value share a line."""
_MAX_VALUE_LENGTH = 1000


class HiddenFields(NamedTuple):
    """The fields of the two versions of an object that may depend on secret inputs."""

    old: SecretFields = SecretFields()
    new: SecretFields = SecretFields()


NOTHING_HIDDEN = HiddenFields()
KnownChanges = Mapping[str, tuple[Any, Any]]
"""The old and the new value of fields, by their path. None stands for a missing value."""
NOTHING_KNOWN: KnownChanges = MappingProxyType({})


def comparable_content(obj: Raw) -> Raw:
    """Returns the object without its status and without the bookkeeping of API server, operator and kubectl."""
    meta = {"ownerReferences": obj["metadata"].get("ownerReferences") or None}
    meta["finalizers"] = [name for name in obj["metadata"].get("finalizers") or () if name not in FINALIZERS] or None
    for part in ("labels", "annotations"):
        found = obj["metadata"].get(part) or {}
        meta[part] = {name: value for name, value in found.items() if not _is_bookkeeping(name)} or None
    return {**obj, "apiVersion": None, "metadata": meta, "status": None}


def _is_bookkeeping(name: str) -> bool:
    return name in _BOOKKEEPING_KEYS or name.startswith(WAKE_LABELS)


def diff_lines(
    before: Raw,
    after: Raw,
    redactor: Redactor,
    hidden: HiddenFields = NOTHING_HIDDEN,
    known: KnownChanges = NOTHING_KNOWN,
) -> Iterator[str]:
    """Yields lines that begin with + for a new field, - for a removed one, and ~ for a changed one.

    It leaves out the changes that are `known`, because the reader has seen them already.
    """
    for field, old, new in differences(comparable_content(before), comparable_content(after)):
        if known.get(field) == (old, new):
            continue
        path = mask_path(field, redactor, hidden)
        sign = "+" if old is None else "-" if new is None else "~"
        old_side, new_side = (_Side(fields, field, redactor) for fields in hidden)
        if is_secret(after) and path.startswith(("data", "stringData")):
            yield f"{sign} {path}: {REDACTED}"
        elif all(isinstance(value, str | None) for value in (old, new)) and "\n" in f"{old}{new}":
            yield f"{sign} {path}:"
            yield from _diff_text(old or "", new or "", old_side, new_side)
        elif sign != "~":
            yield f"{sign} {path}: {new_side.format(new) if old is None else old_side.format(old)}"
        else:
            new_text = new_side.format(new)
            # Treat the old value as secret if the new value is, even if no Secret contains it any more.
            old_text = REDACTED if REDACTED in new_text else old_side.format(old)
            yield from format_replacement(path, old_text, new_text)


def format_replacement(path: str, old_text: str, new_text: str) -> list[str]:
    line = f"~ {path}: {old_text} → {new_text}"
    return [line] if len(line) <= _MAX_LINE_LENGTH else [f"~ {path}:", f"    - {old_text}", f"    + {new_text}"]


def quote_if_ambiguous(text: str) -> str:
    """Quotes a string that is empty, looks like another type, or has blanks at one of its ends."""
    return f'"{text}"' if re.fullmatch(r"|true|false|null|\{\}|\[\]|[-\d.]+|\s.*|.*\s", text) else text


def mask_path(field: str, redactor: Redactor, hidden: HiddenFields) -> str:
    """Returns the path of a field without the keys and names in it that may be secret."""
    path = hidden.new.mask_path(hidden.old.mask_path(field))
    return re.sub(r"(?<=\[)(?!\d+\])[^]]+", lambda name: redactor.redact_value(name[0]), path)


def changed_fields(before: Raw, after: Raw) -> list[str]:
    """Returns the paths of the fields that differ, without their values."""
    return [path for path, _, _ in differences(comparable_content(before), comparable_content(after))]


class _Side(NamedTuple):
    """Writes the old or the new value of one field, as far as it may be shown."""

    fields: SecretFields
    path: str
    redactor: Redactor

    def mask(self, part: str) -> str:
        return self.fields.mask(self.path, part, self.redactor)

    def format(self, value: Any) -> str:
        if self.path.endswith(ORDER) and self.fields.has_secret_names(self.path.removesuffix(ORDER)):
            return REDACTED
        if isinstance(value, dict | list) and self.fields.has_field_inside(self.path):  # its type changes
            return REDACTED
        if isinstance(value, list) and self.fields.covers(self.path):
            return _truncate(json.dumps(list(map(self.mask, parts_of(value))), ensure_ascii=False))
        text = self.mask(value if isinstance(value, str) else json.dumps(value, ensure_ascii=False))
        return _truncate(quote_if_ambiguous(text) if isinstance(value, str) else text)


def _diff_text(old: str, new: str, old_side: _Side, new_side: _Side) -> Iterator[str]:
    """Yields the changed lines of a text, with one line around them."""
    old_lines, new_lines = (text.splitlines(keepends=True) for text in (old, new))
    for number, group in enumerate(SequenceMatcher(None, old_lines, new_lines).get_grouped_opcodes(1)):
        if number:
            yield "      …"
        for tag, *bounds in group:
            removed = [_truncate(old_side.mask(line.splitlines()[0])) for line in old_lines[bounds[0] : bounds[1]]]
            added = [_truncate(new_side.mask(line.splitlines()[0])) for line in new_lines[bounds[2] : bounds[3]]]
            if tag != "equal":
                secret = any(REDACTED in line for line in added)
                yield from (f"    - {REDACTED if secret else line}" for line in removed)
            yield from (f"    {' ' if tag == 'equal' else '+'} {line}" for line in added)


def _truncate(text: str) -> str:
    return text if len(text) <= _MAX_VALUE_LENGTH else f"{text[:_MAX_VALUE_LENGTH]}… ({len(text)} characters)"
