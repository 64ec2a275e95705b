"""Applies `.helmignore`, whose rules only look like those of `.gitignore`."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

from hooks.component.render.files import not_ignored
from hooks.reading.text import BOM, decoded

FILE = ".helmignore"
_PART = re.compile(r"\[(\^?)((?:(?:\\.|[^\\\]-])(?:-(?:\\.|[^\\\]-]))?)+)\]|\\.|.", re.DOTALL)
"""One element of a pattern of Go's `filepath.Match`."""


class _Rule(NamedTuple):
    pattern: re.Pattern[str]
    negated: bool
    only_folders: bool
    whole_path: bool

    def ignores(self, path: str, is_folder: bool) -> bool:
        """A negated rule takes nothing back. It ignores everything that it does not match."""
        matches = self.pattern.fullmatch(path if self.whole_path else posixpath.basename(path))
        return bool(matches and (is_folder or not self.only_folders)) != self.negated


def not_helmignored(files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Returns the files that Helm loads from the folder of a chart. The file of a subchart has no effect.

    Where Helm could not load the chart at all, the author has meant the rules of `.gitignore`.
    """
    lines = map(str.strip, decoded(files.get(FILE, b"")).removeprefix(BOM).split("\n"))
    try:
        rules = [_rule(line) for line in lines if line and not line.startswith("#")]
    except (ValueError, re.error):
        return not_ignored(files, FILE, trim=True)

    @cache
    def ignored(path: str, is_folder: bool) -> bool:
        above = posixpath.dirname(path)
        return any(rule.ignores(path, is_folder) for rule in rules) or (bool(above) and ignored(above, True))

    if ignored("Chart.yaml", False):
        return not_ignored(files, FILE, trim=True)
    return {path: content for path, content in files.items() if not ignored(path, False)}


def _rule(line: str) -> _Rule:
    if "**" in line:
        raise ValueError(line)
    text = line.removeprefix("!").removesuffix("/")
    pattern = re.compile("".join(map(_translated, _PART.finditer(text.removeprefix("/")))))
    return _Rule(pattern, line.startswith("!"), line.endswith("/"), "/" in text)


def _translated(part: re.Match[str]) -> str:
    if part[2]:
        members = re.findall(r"\\.|.", part[2])
        return f"[{part[1]}{''.join(one if one == '-' else re.escape(one[-1]) for one in members)}]"
    if part[0] in ("[", "\\"):
        raise ValueError(part.string)
    return {"*": "[^/]*", "?": "[^/]"}.get(part[0], re.escape(part[0][-1]))
