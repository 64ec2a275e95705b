"""Reads `--values`, `--set` and its variants as Helm does."""

import os
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing import documents
from hooks.common.parsing.assignments import (
    KeyPath,
    assign,
    parse_assignments,
    parse_json_assignments,
    parse_literal_assignment,
    parse_scalar,
    split_json,
)
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file, read_files
from hooks.common.parsing.text import decode_text, find_bad_encoding


def merge_values(
    files: Sequence[str],
    set_args: Sequence[str],
    set_string_args: Sequence[str],
    set_file_args: Sequence[str],
    *,
    set_json_args: Sequence[str] = (),
    set_literal_args: Sequence[str] = (),
) -> Raw:
    """Merges the files and then the options, in Helm's order. Raises `InvalidFileError`."""
    names = [part for name in files for part in ([name] if Path(name).exists() else name.split(","))]
    values = documents.read_values(read_files(names))
    for flag, lines, parse in (
        ("--set-json", set_json_args, partial(_parse_json, values)),
        ("--set", set_args, partial(parse_assignments, convert=parse_scalar)),
        ("--set-string", set_string_args, partial(parse_assignments, convert=str)),
        ("--set-file", set_file_args, partial(parse_assignments, convert=_read_text_file)),
        ("--set-literal", set_literal_args, parse_literal_assignment),
    ):
        for line in lines:
            try:
                for steps, value in parse(_decode_argument(line)):
                    assign(values, steps, value)
            except ValueError as error:
                raise InvalidFileError(f"{flag}: {error}") from None
    return values


def _parse_json(values: Raw, line: str) -> Iterator[tuple[KeyPath, Any]]:
    """A whole object is merged into `values` like a file, while an assignment replaces the value of its key."""
    if not line.lstrip().startswith("{"):
        yield from parse_json_assignments(line)
        return
    given, rest = split_json(line.strip(), "the object")
    if rest:
        raise ValueError("the object is followed by other text: repeat the option instead")
    for key, value in documents.merge_values(values, given).items():
        yield [key], value


def find_integer_keys(set_args: Sequence[str]) -> Iterator[KeyPath]:
    """Yields the keys to which `--set` gives an integer, or a list with one. Helm reads all other numbers as floats."""
    for line in set_args:
        for steps, value in parse_assignments(_decode_argument(line), parse_scalar):
            items = value if isinstance(value, list) else [value]
            if any(type(item) is int for item in items):
                yield steps


def _read_text_file(name: str) -> str:
    text = decode_text(read_file(name))
    if find_bad_encoding(text):
        raise ValueError(f"{name} is not valid UTF-8: encode it, for example with base64")
    return text


def _decode_argument(line: str) -> str:
    """Reads an argument as UTF-8, whatever the locale is."""
    text = os.fsencode(line).decode(errors="surrogateescape")
    if find_bad_encoding(text):
        raise ValueError("a value is not valid UTF-8: put it in a file for --values")
    return text
