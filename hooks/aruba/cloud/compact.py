"""Stores the equal parts of a listing's rows once. Cached listings are the memory that grows with the objects.

Most of a row repeats its neighbour: location, project, category, account, billing plan. Nothing may modify a row.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Any

DEPTH = 8
"""Deeper members stay as they are, so that no response can exhaust the stack."""


def compact(rows: list[Any]) -> None:
    """Replaces the members of each row with those of the row before, where they are equal."""
    for before, row in pairwise(rows):
        if isinstance(row, dict) and isinstance(before, dict):
            _share(row, before, DEPTH)


def _share(own: dict[str, Any], other: dict[str, Any], depth: int) -> bool:
    """Returns whether all members are shared. It does not compare containers with `==`, for which 1 equals true."""
    same = own.keys() == other.keys()
    for name, value in own.items():
        twin = other.get(name)
        if value is twin:
            continue
        if isinstance(value, dict):
            equal = depth > 0 and isinstance(twin, dict) and _share(value, twin, depth - 1)
        else:
            equal = (isinstance(value, str) or value == []) and value == twin
        if equal:
            own[name] = twin
        else:
            same = False
    return same
