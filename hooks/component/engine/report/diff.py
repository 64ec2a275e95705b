"""Describes how two versions of an object differ, field by field."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from difflib import SequenceMatcher
from typing import Any

from hooks.component.model.hiding import HIDDEN, Hider, is_secret
from hooks.component.model.names import DIGEST, FINALIZERS, HOOK_RUN, OWNER_ID
from hooks.meta.objects import Raw

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_MARKS = frozenset((DIGEST, HOOK_RUN, OWNER_ID, LAST_APPLIED))
_ONE_LINE = 110
"""Characters up to which the old and the new value share a line."""
_LONGEST = 1000
"""Characters of a value."""


def content(obj: Raw) -> Raw:
    """Returns the object without its status and without the bookkeeping of API server, operator and kubectl."""
    meta = {"ownerReferences": obj["metadata"].get("ownerReferences") or None}
    meta["finalizers"] = [name for name in obj["metadata"].get("finalizers") or () if name not in FINALIZERS] or None
    for part in ("labels", "annotations"):
        found = obj["metadata"].get(part) or {}
        meta[part] = {name: value for name, value in found.items() if name not in _MARKS} or None
    return {**obj, "apiVersion": None, "metadata": meta, "status": None}


def diff(before: Raw, after: Raw, hider: Hider) -> Iterator[str]:
    """Yields lines that begin with + for a new field, - for a removed one, and ~ for a changed one."""
    for field, old, new in _fields("", content(before), content(after)):
        path = re.sub(r"(?<=\[)(?!\d+\])[^]]+", lambda name: hider.value(name[0]), field)
        sign = "+" if old is None else "-" if new is None else "~"
        if is_secret(after) and path.startswith(("data", "stringData")):
            yield f"{sign} {path}: {HIDDEN}"
        elif all(isinstance(one, str | None) for one in (old, new)) and "\n" in f"{old}{new}":
            yield f"{sign} {path}:"
            yield from _lines(old or "", new or "", hider)
        elif sign != "~":
            yield f"{sign} {path}: {_shown(new if old is None else old, hider)}"
        else:
            will = _shown(new, hider)
            was = HIDDEN if HIDDEN in will else _shown(old, hider)  # no Secret may have the old value any more
            line = f"~ {path}: {was} → {will}"
            yield from [line] if len(line) <= _ONE_LINE else [f"~ {path}:", f"    - {was}", f"    + {will}"]


def changed_fields(before: Raw, after: Raw) -> list[str]:
    """Returns the paths of the fields that differ, without their values."""
    return [path for path, _, _ in _fields("", content(before), content(after))]


def _fields(path: str, old: Any, new: Any) -> Iterator[tuple[str, Any, Any]]:
    """Yields the innermost fields that differ. None stands for a missing one."""
    if old == new:
        return
    olds, news = _members(old), _members(new)
    if olds is None or news is None or not (olds or news):
        yield path.removeprefix("."), old, new
        return
    for step in olds | news:
        yield from _fields(path + step, olds.get(step), news.get(step))
    was, will = ([step[1:-1] for step in one if step in olds and step in news] for one in (olds, news))
    if isinstance(new, list) and was != will:
        yield f"{path.removeprefix('.')} (order)", was, will


def _members(value: Any) -> dict[str, Any] | None:
    """Returns the parts of a value by their step in a path, or None if it is shown whole."""
    if value is None or isinstance(value, dict):
        return {f".{name}": one for name, one in (value or {}).items()}
    if not isinstance(value, list) or not all(isinstance(one, dict) for one in value):
        return None
    named = {f"[{one['name']}]": {k: v for k, v in one.items() if k != "name"} for one in value if "name" in one}
    return named if len(named) == len(value) else {f"[{index}]": one for index, one in enumerate(value)}


def _lines(old: str, new: str, hider: Hider) -> Iterator[str]:
    """Yields the changed lines of a text, with one line around them."""
    olds, news = (text.splitlines(keepends=True) for text in (old, new))
    for number, group in enumerate(SequenceMatcher(None, olds, news).get_grouped_opcodes(1)):
        if number:
            yield "      …"
        for tag, *places in group:
            was = [_cut(hider.value(line.rstrip("\n"))) for line in olds[places[0] : places[1]]]
            will = [_cut(hider.value(line.rstrip("\n"))) for line in news[places[2] : places[3]]]
            if tag != "equal":
                secret = any(HIDDEN in line for line in will)
                yield from (f"    - {HIDDEN if secret else line}" for line in was)
            yield from (f"    {' ' if tag == 'equal' else '+'} {line}" for line in will)


def _shown(value: Any, hider: Hider) -> str:
    text = hider.value(value if isinstance(value, str) else json.dumps(value, ensure_ascii=False))
    doubtful = isinstance(value, str) and re.fullmatch(r"|true|false|[-\d.]+|\s.*|.*\s", text)
    return _cut(f'"{text}"' if doubtful else text)


def _cut(text: str) -> str:
    return text if len(text) <= _LONGEST else f"{text[:_LONGEST]}… ({len(text)} characters)"
