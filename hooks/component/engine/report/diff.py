"""Describes how two versions of an object differ, field by field."""

import json
import re
from collections.abc import Iterator
from difflib import SequenceMatcher
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.model.names import DIGEST, FINALIZERS, HOOK_RUN, OWNER_ID, WAKE_LABELS
from hooks.component.model.redaction import REDACTED, Redactor, is_secret

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_BOOKKEEPING_KEYS = frozenset((DIGEST, HOOK_RUN, OWNER_ID, LAST_APPLIED))
_MAX_LINE_LENGTH = 110
"""Characters up to which the old and the new value share a line."""
_MAX_VALUE_LENGTH = 1000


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


def diff_lines(before: Raw, after: Raw, redactor: Redactor) -> Iterator[str]:
    """Yields lines that begin with + for a new field, - for a removed one, and ~ for a changed one."""
    for field, old, new in _differences("", comparable_content(before), comparable_content(after)):
        path = re.sub(r"(?<=\[)(?!\d+\])[^]]+", lambda name: redactor.redact_value(name[0]), field)
        sign = "+" if old is None else "-" if new is None else "~"
        if is_secret(after) and path.startswith(("data", "stringData")):
            yield f"{sign} {path}: {REDACTED}"
        elif all(isinstance(value, str | None) for value in (old, new)) and "\n" in f"{old}{new}":
            yield f"{sign} {path}:"
            yield from _diff_text(old or "", new or "", redactor)
        elif sign != "~":
            yield f"{sign} {path}: {_format_value(new if old is None else old, redactor)}"
        else:
            new_text = _format_value(new, redactor)
            # Treat the old value as secret if the new value is, even if no Secret contains it any more.
            old_text = REDACTED if REDACTED in new_text else _format_value(old, redactor)
            line = f"~ {path}: {old_text} → {new_text}"
            fits = len(line) <= _MAX_LINE_LENGTH
            yield from ([line] if fits else [f"~ {path}:", f"    - {old_text}", f"    + {new_text}"])


def changed_fields(before: Raw, after: Raw) -> list[str]:
    """Returns the paths of the fields that differ, without their values."""
    return [path for path, _, _ in _differences("", comparable_content(before), comparable_content(after))]


def _differences(path: str, old: Any, new: Any) -> Iterator[tuple[str, Any, Any]]:
    """Yields the innermost fields that differ. None stands for a missing one."""
    if old == new:
        return
    old_parts, new_parts = _members(old), _members(new)
    if old_parts is None or new_parts is None or not (old_parts or new_parts):
        yield path.removeprefix("."), old, new
        return
    for step in old_parts | new_parts:
        yield from _differences(path + step, old_parts.get(step), new_parts.get(step))
    common = old_parts.keys() & new_parts.keys()
    before, after = ([step[1:-1] for step in parts if step in common] for parts in (old_parts, new_parts))
    if isinstance(new, list) and before != after:
        yield f"{path.removeprefix('.')} (order)", before, after


def _members(value: Any) -> dict[str, Any] | None:
    """Returns the parts of a value by their step in a path, or None if it is shown whole."""
    if value is None or isinstance(value, dict):
        return {f".{name}": item for name, item in (value or {}).items()}
    if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
        return None
    by_name = {f"[{item['name']}]": {k: v for k, v in item.items() if k != "name"} for item in value if "name" in item}
    return by_name if len(by_name) == len(value) else {f"[{index}]": item for index, item in enumerate(value)}


def _diff_text(old: str, new: str, redactor: Redactor) -> Iterator[str]:
    """Yields the changed lines of a text, with one line around them."""
    old_lines, new_lines = (text.splitlines(keepends=True) for text in (old, new))
    for number, group in enumerate(SequenceMatcher(None, old_lines, new_lines).get_grouped_opcodes(1)):
        if number:
            yield "      …"
        for tag, *bounds in group:
            removed = [_truncate(redactor.redact_value(line.rstrip("\n"))) for line in old_lines[bounds[0] : bounds[1]]]
            added = [_truncate(redactor.redact_value(line.rstrip("\n"))) for line in new_lines[bounds[2] : bounds[3]]]
            if tag != "equal":
                secret = any(REDACTED in line for line in added)
                yield from (f"    - {REDACTED if secret else line}" for line in removed)
            yield from (f"    {' ' if tag == 'equal' else '+'} {line}" for line in added)


def _format_value(value: Any, redactor: Redactor) -> str:
    text = redactor.redact_value(value if isinstance(value, str) else json.dumps(value, ensure_ascii=False))
    ambiguous = isinstance(value, str) and re.fullmatch(r"|true|false|[-\d.]+|\s.*|.*\s", text)
    return _truncate(f'"{text}"' if ambiguous else text)


def _truncate(text: str) -> str:
    return text if len(text) <= _MAX_VALUE_LENGTH else f"{text[:_MAX_VALUE_LENGTH]}… ({len(text)} characters)"
