"""The subset of JSONPath that printer columns use: fields, indexes, `[*]` and equality filters."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from typing import Any

_TOKEN = re.compile(
    r"""(?P<all>\[\*\]|\.\*)
      |\.(?P<field>(?:\\.|[^.\[\]\\])+)
      |\[['"](?P<quoted>(?:\\.|[^'"\\])+)['"]\]
      |\[(?P<index>-?\d+)\]
      |\[\?\(\s*@(?P<where>(?:\.(?:\\.|[\w\-/])+)+)\s*(?P<sign>==|!=)\s*(?P<value>"[^"]*"|'[^']*'|[\w.\-]+)\s*\)\]""",
    re.VERBOSE,
)

PathStep = Callable[[Any], Iterable[Any]]


@lru_cache(256)
def compile_path(text: str) -> Callable[[Any], list[Any]]:
    """Returns a function that finds all values at the path. Raises ValueError for unsupported syntax."""
    steps = list(_parse_steps(text.strip().removeprefix("{").removesuffix("}").removeprefix("$")))

    def find(value: Any) -> list[Any]:
        found = [value]
        for step in steps:
            found = [item for node in found for item in step(node)]
        return found

    return find


def _parse_steps(text: str) -> Iterator[PathStep]:
    position = 0
    while position < len(text):
        token = _TOKEN.match(text, position)
        if token is None:
            raise ValueError(f"unrecognized JSONPath: {text[position:]}")
        position = token.end()
        yield _compile_step(token)


def _compile_step(token: re.Match[str]) -> PathStep:
    if token["all"]:
        return _children
    if token["index"]:
        index = int(token["index"])
        return lambda value: value[index : index + 1 or None] if isinstance(value, list) else []
    if token["where"]:
        return _filter_step(token["where"], token["sign"] == "==", token["value"].strip("\"'"))
    name = re.sub(r"\\(.)", r"\1", token["field"] or token["quoted"])
    return lambda value: [value[name]] if isinstance(value, dict) and name in value else []


def _children(value: Any) -> Iterable[Any]:
    if isinstance(value, dict):
        return list(value.values())
    return value if isinstance(value, list) else []


def _filter_step(path: str, equal: bool, expected: str) -> PathStep:
    inner = compile_path(path)

    def keep(value: Any) -> Iterable[Any]:
        return [node for node in _children(value) if (expected in map(_text, inner(node))) is equal]

    return keep


def _text(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)
