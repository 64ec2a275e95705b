"""Lists the values in YAML that is not rendered yet, and that may therefore be invalid or repeat a key."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import yaml

from hooks.common.parsing.splitting import split_documents

PLACEHOLDER = "\ue000"
"""Stands for the output of a template action."""
MAX_SKIPPED_LINES = 200
"""Invalid lines of one document that are skipped before the rest of it is given up."""
MAX_DEPTH = 100

_ACTION = re.compile(r"\{\{-?\s*(/\*.*?(?:\*/|\Z)|.*?)\s*-?(?:\}\}|\Z)", re.DOTALL)
_CONTROL = re.compile(r"/\*|(if|else|end|range|with|define)\b|\$\w*\s*:?=")
_FILTERS = r"(?:[\s|()]|b64enc|s?quote|print|toString|trim)*"
_CONSTANT = re.compile(rf'{_FILTERS}(?:"((?:[^"\\]|\\.)*)"|`([^`]*)`){_FILTERS}')
_COMPUTED_LINE = re.compile(rf"(?m)^[ \t{PLACEHOLDER}]+$")
_JSON_COMMENT = re.compile(r"(?m)^//.*")
_UNPRINTABLE = re.compile("[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]")

LeafPath = tuple[str | int, ...]


class Leaf(NamedTuple):
    path: LeafPath
    """The keys and indexes that lead to the value. It is never empty."""
    value: str


def mask_actions(template: str) -> str:
    """Replaces the actions of a Go template. A constant is kept, and the text of all branches is kept."""

    def replace_action(action: re.Match[str]) -> str:
        if constant := _CONSTANT.fullmatch(action[1]):
            text = constant[1] or constant[2] or ""
            return PLACEHOLDER if "{{" in text else re.sub(r"[^\w.=/+-]", "_", text)
        return "" if _CONTROL.match(action[1]) else PLACEHOLDER

    return _COMPUTED_LINE.sub("", _ACTION.sub(replace_action, template)) if "{{" in template else template


def parse_leaves(text: str) -> Iterator[list[Leaf]]:
    """Yields the leaves of each YAML or JSON document."""
    for _, document in split_documents(_UNPRINTABLE.sub("?", _JSON_COMMENT.sub("", text)).replace("\xa0", " ")):
        lines, leaves = document.split("\n"), list[Leaf]()
        for _ in range(MAX_SKIPPED_LINES):
            attempt: list[Leaf] = []
            error_line = _collect_leaves("\n".join(lines), attempt)
            leaves = max(attempt, leaves, key=len)
            if error_line is None or error_line >= len(lines):
                break
            del lines[error_line]
        yield leaves


def leaves_below(leaves: Sequence[Leaf], prefix: LeafPath) -> Iterator[Leaf]:
    """Yields the leaves inside a map or a list, with paths relative to it."""
    size = len(prefix)
    return (Leaf(path[size:], value) for path, value in leaves if len(path) > size and path[:size] == prefix)


def _collect_leaves(document: str, leaves: list[Leaf]) -> int | None:
    """Appends the leaves up to the first error, and returns the index of its line."""
    path: list[str | int | None] = []  # None: the map expects its next key
    anchors: dict[str | None, str] = {}
    try:
        for event in yaml.parse(document, yaml.CSafeLoader):
            if isinstance(event, yaml.CollectionStartEvent):
                path.append(0 if isinstance(event, yaml.SequenceStartEvent) else None)
                if len(path) > MAX_DEPTH:
                    break
                continue
            if isinstance(event, yaml.CollectionEndEvent):
                path.pop()
            value = _scalar_text(event, anchors)
            if not path:
                continue
            if path[-1] is None:
                path[-1] = value
                continue
            if value:
                leaves.append(Leaf(tuple("" if step is None else step for step in path), value))
            path[-1] = path[-1] + 1 if isinstance(path[-1], int) else None
    except yaml.MarkedYAMLError as error:
        # Without a closing quote or a colon, the parser notices only later that something is wrong.
        noticed_late = "end of stream" in str(error.problem) or "expected ':'" in str(error.problem)
        mark = (noticed_late and error.context_mark) or error.problem_mark
        return mark.line if mark else None
    return None


def _scalar_text(event: yaml.Event, anchors: dict[str | None, str]) -> str:
    """Returns the text of a scalar or an alias. It is empty for null and for all other events."""
    if isinstance(event, yaml.ScalarEvent):
        anchors[event.anchor] = "" if not event.style and event.value in ("null", "~") else event.value
        return anchors[event.anchor]
    return anchors.get(event.anchor, "(a map or a list)") if isinstance(event, yaml.AliasEvent) else ""
