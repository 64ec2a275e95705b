"""Measures and cuts the levels of JSON. The API server stores 10,000, and Python's parsers read far fewer.

An object that is too deep to parse is cut, not skipped, so that such a Component still blocks the deletion of what it
needs.
"""

import re
from collections.abc import Callable
from typing import Any

MAX_DEPTH = 200
"""Levels that values and manifests may have."""
KEPT_DEPTH = MAX_DEPTH + 50
"""Levels that are kept of an object that is too deep to parse. What is cut still has more than `MAX_DEPTH`."""

_TOKEN = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"?|[\[\]{}]')


def is_too_deep(value: Any, depth: int = MAX_DEPTH) -> bool:
    level = [value] if isinstance(value, dict | list) else []
    for _ in range(depth):
        children = (parent.values() if isinstance(parent, dict) else parent for parent in level)
        level = [child for siblings in children for child in siblings if isinstance(child, dict | list)]
        if not level:
            return False
    return True


def truncate_depth(value: Any, depth: int = KEPT_DEPTH) -> Any:
    """Returns the value with None for each list and object below these levels."""
    if isinstance(value, dict):
        return {key: truncate_depth(item, depth - 1) for key, item in value.items()} if depth else None
    if isinstance(value, list):
        return [truncate_depth(item, depth - 1) for item in value] if depth else None
    return value


def truncate_text_depth(text: str, depth: int = KEPT_DEPTH) -> str:
    """Replaces the lists and objects below these levels by null in JSON text. An unfinished part is not changed."""
    parts: list[str] = []
    level = start = copied_to = 0
    for token in _TOKEN.finditer(text):
        if token[0] in "[{":
            level += 1
            start = token.start() if level == depth + 1 else start
        elif token[0] in "]}":
            level -= 1
            if level == depth:
                parts += [text[copied_to:start], "null"]
                copied_to = token.end()
    return "".join([*parts, text[copied_to:]])


def parse_any_depth(parse: Callable[[Any], Any], content: Any) -> Any:
    """Parses bytes of JSON of any depth, so that one object never makes its neighbours unreadable."""
    try:
        return parse(content)
    except RecursionError:
        return parse(truncate_text_depth(bytes(content).decode()))
