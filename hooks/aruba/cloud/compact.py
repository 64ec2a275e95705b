"""Deduplicates equal values in the rows of a listing, because cached listings dominate the memory at scale.

Most of a row repeats its neighbour: location, project, category, account, billing plan. Rows must not be modified.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Any

MAX_DEPTH = 8
"""Deeper members are not deduplicated, so that no response can exhaust the stack."""


def compact_rows(rows: list[Any]) -> None:
    """Replaces the members of each row with those of the row before, where they are equal."""
    for previous, row in pairwise(rows):
        if isinstance(row, dict) and isinstance(previous, dict):
            _share_members(row, previous, MAX_DEPTH)


def _share_members(row: dict[str, Any], previous: dict[str, Any], depth: int) -> bool:
    """Shares equal members, and returns whether all were equal. It avoids `==` on containers, where 1 equals True."""
    same = row.keys() == previous.keys()
    for name, value in row.items():
        counterpart = previous.get(name)
        if value is counterpart:
            continue
        if isinstance(value, dict):
            equal = depth > 0 and isinstance(counterpart, dict) and _share_members(value, counterpart, depth - 1)
        else:
            equal = (isinstance(value, str) or value == []) and value == counterpart
        if equal:
            row[name] = counterpart
        else:
            same = False
    return same
