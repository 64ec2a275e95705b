"""Finds two objects in one document. The parser keeps the last of two equal keys, so the first would be pruned."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from hooks.reading.fault import Parse, ParseFault

_NAMES = r"""["']?(apiVersion|kind|metadata|items)(?=["']?[ \t]*:)"""
_KEY = re.compile(rf"(?<![^\s{{,]){_NAMES}")
_FIRST = re.compile(r"^([ \t]*)([^\s#%])", re.MULTILINE)
_MARK = "\ue001"


def run_together(document: str, parse: Parse) -> ParseFault | None:
    """Returns the line at which a second object begins, in the document or in an item of its list.

    Each key that identifies an object gets its position as a suffix. Then the parser says which ones are in one map.
    """
    if not _suspicious(document):
        return None
    found = parse(_KEY.sub(lambda key: f"{key[0]}{_MARK}{key.start()}", document))
    repeated = None if isinstance(found, ParseFault) else min(_repeated(found), default=None)
    if repeated is None:
        return None
    position, name, in_list = repeated
    advice = "begin the second item with a dash" if in_list else "put a line with --- between them"
    line = document.count("\n", 0, position) + 1
    return ParseFault(f"the key {name} is repeated, so two objects run together: {advice}", line)


def _suspicious(document: str) -> bool:
    """Saves most documents the second parsing."""
    first = _FIRST.search(document)
    if first is None or first[2] in "{&!":
        return first is not None
    names = re.findall(rf"\n{first[1]}{_NAMES}", f"\n{document}")
    return "items" in names or len(set(names)) < len(names)


def _repeated(found: Any, in_list: bool = False) -> Iterator[tuple[int, str, bool]]:
    keys: dict[str, list[tuple[int, Any]]] = {}
    for key, value in found.items() if isinstance(found, dict) else ():
        name, _, position = key.partition(_MARK)
        if position.isdigit():
            keys.setdefault(name, []).append((int(position), value))
    twice = {name: each for name, each in keys.items() if len(each) > 1}
    # Some charts write the same apiVersion twice, which loses nothing.
    if any(not isinstance(value, str) or value != each[0][1] for each in twice.values() for _, value in each):
        yield from ((sorted(position for position, _ in each)[1], name, in_list) for name, each in twice.items())
    if any(str(kind).endswith("List") for _, kind in keys.get("kind", ())):
        for _, items in keys.get("items", ()):
            for item in items if isinstance(items, list) else ():
                yield from _repeated(item, in_list=True)
