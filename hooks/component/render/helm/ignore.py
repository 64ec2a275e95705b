"""Applies `.helmignore`, whose rules only look like those of `.gitignore`."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

from hooks.common.parsing.text import decode_text
from hooks.component.render.files import apply_ignore_file

HELMIGNORE = ".helmignore"
_PATTERN_ELEMENT = re.compile(r"\[(\^?)((?:(?:\\.|[^\\\]-])(?:-(?:\\.|[^\\\]-]))?)+)\]|\\.|.", re.DOTALL)
"""One element of a pattern of Go's `filepath.Match`."""


class _Rule(NamedTuple):
    pattern: re.Pattern[str]
    negated: bool
    only_folders: bool
    whole_path: bool

    def ignores(self, path: str, is_folder: bool) -> bool:
        """Says whether the rule ignores the path. A negated rule ignores everything that it does not match."""
        matches = self.pattern.fullmatch(path if self.whole_path else posixpath.basename(path))
        return bool(matches and (is_folder or not self.only_folders)) != self.negated


def apply_helmignore(files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Returns the files that Helm loads from the folder of a chart. The file of a subchart has no effect.

    Where Helm could not load the chart at all, the author has meant the rules of `.gitignore`.
    """
    lines = map(str.strip, decode_text(files.get(HELMIGNORE, b"")).split("\n"))
    try:
        rules = [_parse_rule(line) for line in lines if line and not line.startswith("#")]
    except (ValueError, re.error):
        return apply_ignore_file(files, HELMIGNORE, trim=True)

    @cache
    def is_ignored(path: str, is_folder: bool) -> bool:
        parent = posixpath.dirname(path)
        return any(rule.ignores(path, is_folder) for rule in rules) or (bool(parent) and is_ignored(parent, True))

    if is_ignored("Chart.yaml", False):
        return apply_ignore_file(files, HELMIGNORE, trim=True)
    return {path: content for path, content in files.items() if not is_ignored(path, False)}


def _parse_rule(line: str) -> _Rule:
    if "**" in line:
        raise ValueError(line)
    text = line.removeprefix("!").removesuffix("/")
    pattern = re.compile("".join(map(_to_regex, _PATTERN_ELEMENT.finditer(text.removeprefix("/")))))
    return _Rule(pattern, line.startswith("!"), line.endswith("/"), "/" in text)


def _to_regex(part: re.Match[str]) -> str:
    if part[2]:
        members = re.findall(r"\\.|.", part[2])
        return f"[{part[1]}{''.join(char if char == '-' else re.escape(char[-1]) for char in members)}]"
    if part[0] in ("[", "\\"):
        raise ValueError(part.string)
    return {"*": "[^/]*", "?": "[^/]"}.get(part[0], re.escape(part[0][-1]))
