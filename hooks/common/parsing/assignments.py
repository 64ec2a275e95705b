"""Reads the syntax of Helm's `--set`, such as `a.b=1,c[0]=x,d={y,z}`."""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any

MAX_INDEX = 65536
MAX_DEPTH = 30
"""Both limits are those of Helm."""

_KEY = re.compile(r"((?:\\.|[^\\=\[,.])+)((?:\[[^\]]*\])*)([.=])", re.DOTALL)
"""A name, its indexes, and what follows them."""
_TEXT = re.compile(r"((?:\\.|[^\\,])*)\\?,?", re.DOTALL)
_ITEM = re.compile(r"((?:\\.|[^\\,}])*)(,|\},?)", re.DOTALL)
_LITERALS = (("true", True), ("false", False), ("null", None), ("0", 0))

KeyPath = list[str | int]


def parse_assignments(line: str, convert: Callable[[str], Any]) -> Iterator[tuple[KeyPath, Any]]:
    """Yields the path and the value of each assignment in a line. Raises ValueError."""
    position = 0
    while position < len(line):
        steps, position = _parse_key(line, position)
        if line.startswith("{", position):
            items, position = _parse_list(line, position + 1, steps)
            yield steps, [convert(item) for item in items]
        else:
            match = _TEXT.match(line, position)
            assert match is not None, "it matches the empty text"
            # Helm does not convert the empty text at the end of a line.
            yield steps, convert(_unescape(match[1])) if match[0] else ""
            position = match.end()


def parse_single_value(text: str) -> Any:
    """Reads a value as Flux does for a `targetPath`: like `--set`, and as a string if it is in quotes.

    If `--set` would refuse the text or read further keys from it, the whole text is the value.
    """
    is_quoted = text[:1] in ("'", '"') and text.endswith(text[0])
    text = text.strip("'\"") if is_quoted else text
    try:
        ((_, value),) = parse_assignments(f"value={text}", str if is_quoted else parse_scalar)
    except ValueError:
        return text
    return value


def parse_path(path: str) -> KeyPath:
    """Reads one key, such as `a.b[0]`. Raises ValueError."""
    steps, end = _parse_key(f"{path}=", 0)
    if end <= len(path):
        raise ValueError("a key contains =. Escape it as \\=")
    return steps


def parse_paths(line: str) -> list[KeyPath]:
    """Reads keys that are separated by commas. Raises ValueError."""
    return [parse_path(path.strip()) for path in re.findall(r"(?s)(?:\\.|[^\\,])+", line)]


def join_paths(paths: Iterable[KeyPath]) -> str:
    """Returns the text that `parse_paths` reads."""

    def escape(step: str | int) -> str | int:
        return step if isinstance(step, int) else re.sub(r"[\\=\[,.]", r"\\\g<0>", step)

    return ",".join(dict.fromkeys(format_path(list(map(escape, steps))) for steps in paths))


def _parse_key(line: str, offset: int) -> tuple[KeyPath, int]:
    steps: KeyPath = []
    while match := _KEY.match(line, offset):
        steps += [_unescape(match[1]), *map(_parse_index, re.findall(r"\[([^\]]*)\]", match[2]))]
        if sum(isinstance(step, str) for step in steps) > MAX_DEPTH + 1:
            raise ValueError(f"a key has more than {MAX_DEPTH} levels: use --values")
        offset = match.end()
        if match[3] == "=":
            return steps, offset
    # The rest is not quoted: after a comma, it is often a part of a password.
    raise ValueError(
        f"expected KEY=VALUE at character {offset + 1}, such as a.b[0]=c. Escape a comma in a value as \\,"
    )


def _parse_index(text: str) -> int:
    if not re.fullmatch(r"\+?[0-9]{1,18}|-0+", text) or int(text) > MAX_INDEX:
        raise ValueError(f"[{text}] is not a valid index: use a number from 0 to {MAX_INDEX}")
    return int(text)


def _parse_list(line: str, position: int, steps: KeyPath) -> tuple[list[str], int]:
    items = []
    while match := _ITEM.match(line, position):
        items.append(_unescape(match[1]))
        position = match.end()
        if match[2] != ",":
            return items, position
    raise ValueError(f"the list for {format_path(steps)} is not closed: add }}, or write \\{{ if the value is a string")


def assign(values: dict[str, Any], steps: KeyPath, value: Any) -> None:
    """Sets a value, and creates the objects and lists on its path. Raises ValueError."""
    container: Any = values
    for number, step in enumerate(steps, 1):
        if isinstance(step, int):
            container += [None] * (step + 1 - len(container))
        if number == len(steps):
            container[step] = value
            return
        child_type = list if isinstance(steps[number], int) else dict
        if isinstance(step, str):
            container.setdefault(step, child_type())
        elif container[step] is None or (child_type is dict and not isinstance(container[step], dict)):
            container[step] = child_type()
        container = container[step]
        if not isinstance(container, child_type):
            expected = "a list" if child_type is list else "an object"
            key = format_path(steps[:number])
            raise ValueError(f"{key} already has a value that is not {expected}: remove one of the two")


def format_path(steps: KeyPath) -> str:
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps)[1:]


def _unescape(text: str) -> str:
    return re.sub(r"(?s)\\(.)", r"\1", text)


def parse_scalar(text: str) -> Any:
    """Converts integers, booleans and null as Helm does. Fractions and numbers with a leading zero remain strings."""
    if re.fullmatch(r"[-+][0-9]+|[1-9][0-9]*", text) and len(text) < 100 and -(2**63) <= int(text) < 2**63:
        return int(text)
    return dict(_LITERALS).get(text.lower(), text)


def parse_json_assignments(line: str) -> Iterator[tuple[KeyPath, Any]]:
    """Yields the assignments of `--set-json`, such as `a={"b":1},c=[2]`. An empty value is null. Raises ValueError."""
    position = 0
    while position < len(line):
        steps, position = _parse_key(line, position)
        rest, value = line[position:].lstrip(), None
        if rest and not rest.startswith(","):
            value, rest = split_json(rest, f"the value of {format_path(steps)}")
        yield steps, value
        position = len(line) - len(rest.lstrip().removeprefix(","))


def split_json(text: str, subject: str) -> tuple[Any, str]:
    """Returns the JSON value at the start of a text, and the rest. Raises ValueError, which quotes no value."""
    try:
        value, end = json.JSONDecoder().raw_decode(text)
        json.dumps(value, allow_nan=False, ensure_ascii=False).encode()  # Python also reads NaN and half a character
    except (ValueError, RecursionError):
        raise ValueError(f"{subject} is not valid JSON: check its quotes and brackets") from None
    return value, text[end:]


def parse_literal_assignment(line: str) -> Iterator[tuple[KeyPath, str]]:
    """Yields the assignment of `--set-literal`, in which commas and backslashes have no meaning. Raises ValueError."""
    key, equals, value = line.partition("=")
    if line:
        yield _parse_key(re.sub(r"[\\,]", r"\\\g<0>", key) + equals, 0)[0], value
