"""Reads which Go modules a program or a library contains, as `go version -m` does, but without Go."""

import mmap
import re
from pathlib import Path
from typing import NamedTuple

STANDARD_LIBRARY = "stdlib"
"""The name of Go's standard library in vulnerability databases. Its version is that of Go."""

# The linker writes a header of 32 bytes, the version of Go, and the table of modules between two markers of 16 bytes.
# The version and the table each begin with their length, as a varint.
_BUILD_INFO = re.compile(
    rb"\xff Go buildinf:.{18}.go(?P<go>[\w.]+)[ -~]*[\x80-\xff]+.{17}(?P<table>path\t[^\xf9]+)\xf9", re.DOTALL
)


class GoModule(NamedTuple):
    path: str
    version: str

    def __str__(self) -> str:
        return f"{self.path} {self.version}"


class UnknownModules(Exception):
    """The modules of a binary cannot be determined. The message gives the cause."""


def read_modules(binary: Path) -> list[GoModule]:
    """Returns the standard library, the main module and its dependencies. Raises `UnknownModules`."""
    with binary.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
        info = _BUILD_INFO.search(content)
        if info is None:
            raise UnknownModules(f"{binary} has no list of Go modules: check it with `go version -m`")
        go_version = info["go"].decode()
        table = info["table"].decode()
    modules = [GoModule(STANDARD_LIBRARY, f"v{go_version}")]
    for line in table.splitlines():
        kind, *fields = line.split("\t")
        if kind in ("mod", "dep"):
            modules.append(GoModule(*fields[:2]))
        elif kind == "=>":  # replaces the module of the previous line
            modules[-1] = GoModule(*fields[:2])
    return modules
