"""Reads files from the disk and from the standard input."""

import sys
from collections.abc import Iterable
from pathlib import Path

from hooks.common.parsing.errors import InvalidFileError

STDIN = "-"


def read_file(name: str | Path) -> bytes:
    """Returns the content of a file, or of the standard input if the name is `-`."""
    try:
        return sys.stdin.buffer.read() if name == STDIN else Path(name).read_bytes()
    except OSError as error:
        cause = "it is a URL, so download it first" if "://" in str(name) else error.strerror
        raise InvalidFileError(f"cannot read {name}: {cause}") from None


def read_files(names: Iterable[str | Path]) -> dict[str, bytes | InvalidFileError]:
    """Returns the content of each file, or its error, so that `documents` can report all errors together."""
    found: dict[str, bytes | InvalidFileError] = {}
    for name in names:
        try:
            # A file that is named twice counts at its last place. A pipe can be read only once.
            found[str(name)] = found.pop(str(name)) if str(name) in found else read_file(name)
        except InvalidFileError as error:
            found[str(name)] = error
    return found
