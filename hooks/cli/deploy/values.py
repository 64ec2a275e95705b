"""Reads `--values`, `--set`, `--set-string` and `--set-file` as Helm does."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from hooks.meta.objects import Raw
from hooks.reading.documents import read_values
from hooks.reading.fault import Unreadable
from hooks.reading.files import read_file, read_files
from hooks.reading.text import decoded, wrongly_encoded

LARGEST_INDEX = 65536
DEEPEST = 30
"""Both as in Helm."""

_KEY = re.compile(r"((?:\\.|[^\\=\[,.])+)((?:\[[^\]]*\])*)([.=])", re.DOTALL)
"""A name, its indexes, and what follows them."""
_TEXT = re.compile(r"((?:\\.|[^\\,])*)\\?,?", re.DOTALL)
_ITEM = re.compile(r"((?:\\.|[^\\,}])*)(,|\},?)", re.DOTALL)
_WORDS = (("true", True), ("false", False), ("null", None), ("0", 0))

Steps = list[str | int]


def given_values(files: Sequence[str], typed: Sequence[str], texts: Sequence[str], contents: Sequence[str]) -> Raw:
    """Later arguments win, in whatever order the options stand on the command line. Raises `Unreadable`."""
    names = [part for name in files for part in ([name] if Path(name).exists() else name.split(","))]
    values = read_values(read_files(names))
    for flag, lines, convert in (
        ("--set", typed, _typed),
        ("--set-string", texts, str),
        ("--set-file", contents, _file),
    ):
        for line in lines:
            try:
                for steps, value in _assignments(_checked(line), convert):
                    _assign(values, steps, value)
            except ValueError as fault:
                raise Unreadable(f"{flag}: {fault}") from None
    return values


def large_numbers(lines: Sequence[str]) -> Iterator[str]:
    """Yields notes. Helm's `--set` makes integers, but the values of a Component reach templates as floats."""
    for steps, value in (one for line in lines for one in _assignments(_checked(line), _typed)):
        if any(isinstance(one, int) and abs(one) >= 10**6 for one in (value if isinstance(value, list) else [value])):
            yield f"a template may print the number in {_path(steps)} like 1e+06. For a tag or an ID, use --set-string"


def _assignments(line: str, convert: Callable[[str], Any]) -> Iterator[tuple[Steps, Any]]:
    at = 0
    while at < len(line):
        steps, at = _key(line, at)
        if line.startswith("{", at):
            items, at = _items(line, at + 1, steps)
            yield steps, [convert(item) for item in items]
        else:
            found = _TEXT.match(line, at)
            assert found is not None, "it matches the empty text"
            # Helm does not convert the empty text at the end of a line.
            yield steps, convert(_unescaped(found[1])) if found[0] else ""
            at = found.end()


def _key(line: str, at: int) -> tuple[Steps, int]:
    steps: Steps = []
    while found := _KEY.match(line, at):
        steps += [_unescaped(found[1]), *map(_index, re.findall(r"\[([^\]]*)\]", found[2]))]
        if sum(isinstance(step, str) for step in steps) > DEEPEST + 1:
            raise ValueError(f"a key has more than {DEEPEST} levels: use --values")
        at = found.end()
        if found[3] == "=":
            return steps, at
    # The rest is not quoted: after a comma, it is often a part of a password.
    raise ValueError(f"there is no KEY=VALUE at character {at + 1}: write a.b[0]=c, and \\, for a comma in a value")


def _index(text: str) -> int:
    if not re.fullmatch(r"\+?[0-9]{1,18}|-0+", text) or int(text) > LARGEST_INDEX:
        raise ValueError(f"[{text}] is no index: write a number from 0 to {LARGEST_INDEX}")
    return int(text)


def _items(line: str, at: int, steps: Steps) -> tuple[list[str], int]:
    items = []
    while found := _ITEM.match(line, at):
        items.append(_unescaped(found[1]))
        at = found.end()
        if found[2] != ",":
            return items, at
    raise ValueError(f"the list for {_path(steps)} does not end: add }}, or write \\{{ for a text")


def _assign(values: Raw, steps: Steps, value: Any) -> None:
    place: Any = values
    for number, step in enumerate(steps, 1):
        if isinstance(step, int):
            place += [None] * (step + 1 - len(place))
        if number == len(steps):
            place[step] = value
            return
        needed = list if isinstance(steps[number], int) else dict
        if isinstance(step, str):
            place.setdefault(step, needed())
        elif place[step] is None or (needed is dict and not isinstance(place[step], dict)):
            place[step] = needed()
        place = place[step]
        if not isinstance(place, needed):
            what = "a list" if needed is list else "an object"
            raise ValueError(f"{_path(steps[:number])} already has a value that is not {what}: remove one of the two")


def _path(steps: Steps) -> str:
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps)[1:]


def _unescaped(text: str) -> str:
    return re.sub(r"(?s)\\(.)", r"\1", text)


def _typed(text: str) -> Any:
    """Fractions, and numbers with a leading zero, stay texts."""
    if re.fullmatch(r"[-+][0-9]+|[1-9][0-9]*", text) and len(text) < 100 and -(2**63) <= int(text) < 2**63:
        return int(text)
    return dict(_WORDS).get(text.lower(), text)


def _file(name: str) -> str:
    text = decoded(read_file(name))
    if wrongly_encoded(text):
        raise ValueError(f"{name} is no text in UTF-8: encode it, for example with base64")
    return text


def _checked(line: str) -> str:
    """Reads an argument as UTF-8, whatever the locale is."""
    text = decoded(os.fsencode(line))
    if wrongly_encoded(text):
        raise ValueError("a value is no text in UTF-8: put it into a file for --values")
    return text
