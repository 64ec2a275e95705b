"""Expands the patterns in the navigation of mkdocs.yml, so that a new page needs no entry."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from typing import Any


def expand_nav(nav: list[Any], pages: Iterable[str]) -> list[Any]:
    """Puts each page without an entry in the place of the longest pattern that matches it."""
    entries = set(_entries(nav))
    matches: dict[str, list[str]] = {entry: [] for entry in sorted(entries) if "*" in entry}
    for page in sorted(set(pages) - entries, key=lambda name: name.removesuffix("README.md")):
        if patterns := [pattern for pattern in matches if fnmatchcase(page, pattern)]:
            matches[max(patterns, key=len)].append(page)
    return list(_replace_patterns(nav, matches))


def _entries(item: Any) -> Iterator[str]:
    if isinstance(item, str):
        yield item
    else:
        for child in item.values() if isinstance(item, dict) else item:
            yield from _entries(child)


def _replace_patterns(item: Any, matches: dict[str, list[str]]) -> Any:
    if isinstance(item, str):
        return item
    if isinstance(item, dict):
        return {title: _replace_patterns(child, matches) for title, child in item.items()}
    expanded: list[Any] = []
    for child in item:
        expanded += matches.get(child, [child]) if isinstance(child, str) else [_replace_patterns(child, matches)]
    return expanded
