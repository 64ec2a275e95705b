"""Reads files from the disk and from the standard input."""

import os
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import BinaryIO

from hooks.common.parsing.errors import InvalidFileError

STDIN = "-"
MAX_FILE_BYTES = 128 << 20
_CHUNK_BYTES = 1 << 20


def read_file(name: str | Path) -> bytes:
    """Returns the content of a file, or of the standard input if the name is `-`."""
    try:
        if name == STDIN:
            return _read_limited(sys.stdin.buffer, "the standard input")
        with Path(name).open("rb") as file:
            _check_size(os.fstat(file.fileno()).st_size, name)
            return _read_limited(file, name)
    except OSError as error:
        cause = "it is a URL, so download it first" if "://" in str(name) else error.strerror
        raise InvalidFileError(f"cannot read {name}: {cause}") from None


def _read_limited(stream: BinaryIO, name: str | Path) -> bytes:
    """A pipe or a device has no size to check beforehand."""
    content = bytearray()
    while chunk := stream.read(_CHUNK_BYTES):
        content += chunk
        _check_size(len(content), name)
    return bytes(content)


def _check_size(size: int, name: str | Path) -> None:
    if size > MAX_FILE_BYTES:
        raise InvalidFileError(f"cannot read {name}: it has more than {MAX_FILE_BYTES >> 20} MiB, which is the limit")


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
