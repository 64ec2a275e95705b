"""Finds the top-level values that a Go template reads, without running it."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

STRING = re.compile(r'"(?:[^"\\\n]|\\.)*+"|`[^`]*`')
ACTION = re.compile(rf"\{{\{{((?:/\*.*?\*/|{STRING.pattern}|.)*?)(?:\}}\}}|\Z)", re.DOTALL)
ALL_VALUES = ""
"""Stands for the values as a whole, as in `toYaml .`."""

_WORD = re.compile(rf"/\*.*?\*/|{STRING.pattern}|'(?:[^'\\\n]|\\.)*+'|\)[\w.]*|[\w.$]+", re.DOTALL)
"""The fields after a parenthesis belong to a result, so they are no word of their own."""
_OPERAND = re.compile(r"(\$?)(?:\.([^\W\d]\w*)[\w.]*|\.)?")
_CALLS = frozenset({"include", "template", "block", "tpl"})
"""They only pass the values on to another template."""
_READS_BY_KEY = frozenset({"index", "get", "hasKey", "dig", "pluck", "pick"})


class Action(NamedTuple):
    offset: int
    words: list[str]
    is_in_definition: bool
    reads: set[str]
    """The names of top-level values. In a definition, they are those of its argument."""

    @property
    def calls_template(self) -> bool:
        return not _CALLS.isdisjoint(self.words)


class _Block(NamedTuple):
    has_top_level_dot: bool
    is_in_definition: bool


def read_actions(text: str) -> Iterator[Action]:
    """Follows the blocks, because `with` and `range` give the dot another meaning."""
    blocks = [_Block(has_top_level_dot=True, is_in_definition=False)]
    for found in ACTION.finditer(text):
        words = [word for word in _WORD.findall(found[1]) if not word.startswith("/*")]
        keyword = words[0] if words else ""
        if keyword in ("else", "end") and len(blocks) > 1:
            is_in_definition = blocks.pop().is_in_definition
        else:
            is_in_definition = blocks[-1].is_in_definition
        outer = blocks[-1]
        yield Action(found.start(), words, is_in_definition, _find_reads(words, outer.has_top_level_dot))
        if keyword == "define":
            blocks.append(_Block(has_top_level_dot=True, is_in_definition=True))
        elif keyword == "block":
            blocks.append(outer._replace(has_top_level_dot=outer.has_top_level_dot and words[-1] in (".", "$")))
        elif keyword in ("if", "with", "range", "else"):
            keeps_dot = {"with", "range"}.isdisjoint(words[:2]) or words in (["with", "."], ["with", "$"])
            blocks.append(outer if keeps_dot else outer._replace(has_top_level_dot=False))


def _find_reads(words: list[str], has_top_level_dot: bool) -> set[str]:
    operands = filter(None, map(_OPERAND.fullmatch, words))
    reads = {operand[2] or ALL_VALUES for operand in operands if operand[1] or has_top_level_dot}
    if ALL_VALUES not in reads:
        return reads
    if not _CALLS.isdisjoint(words) or words in (["with", "."], ["with", "$"]):
        return reads - {ALL_VALUES}
    if _READS_BY_KEY.intersection(words) and (keys := set(filter(None, _find_strings(words)))):
        return (reads - {ALL_VALUES}) | keys
    return reads


def _find_strings(words: list[str]) -> Iterator[str]:
    for word in filter(STRING.fullmatch, words):
        with suppress(ValueError):  # Go has further escapes, which no key needs
            yield word[1:-1] if word.startswith("`") else json.loads(word)
