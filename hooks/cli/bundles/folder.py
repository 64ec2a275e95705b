"""Reads the files of a folder on this machine."""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from hooks.cli.bundles.bundle import too_large_message
from hooks.common.parsing.text import find_bad_encoding
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes, as_text

MAX_READ_BYTES = 64 << 20


class FolderReader:
    """Reads files by their path below `root`. Follows links, as Helm and kubectl do, but never into `.git`."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self._bytes_left = MAX_READ_BYTES

    def walk(self, folder: str = "", parents: tuple[str, ...] = ()) -> Iterator[str]:
        """Yields all file names, and unlistable folders with a final slash. Reading such a folder is an error."""
        real = os.path.realpath(self.path(folder))
        try:
            entries = None if real in parents else sorted(self.path(folder).iterdir())
        except OSError:
            entries = None
        if entries is None:
            yield f"{folder}/"
        for entry in entries or ():
            name = f"{folder}/{as_text(os.fsencode(entry.name))}".removeprefix("/")
            if self.is_in_git(name):
                continue
            if os.path.isdir(entry):  # noqa: PTH112 - Path.is_dir raises without read permission
                yield from self.walk(name, (*parents, real))
            else:
                yield name

    def path(self, name: str) -> Path:
        """Returns the path of a file. Names are UTF-8, whatever the locale is."""
        return self.root / os.fsdecode(as_bytes(name))

    def display_path(self, name: str) -> str:
        return os.path.relpath(self.path(name))

    def is_in_git(self, name: str) -> bool:
        real = Path(os.path.relpath(os.path.realpath(self.path(name)), self.root))
        return ".git" in (*real.parts, *name.split("/"))

    def has_file(self, name: str) -> bool:
        """Whether the file exists. A broken link counts, so that it is reported and not taken for a removed file."""
        path = self.path(name)
        return os.path.lexists(path) and not os.path.isdir(path) and not self.is_in_git(name)  # noqa: PTH112 - as above

    def read(self, names: Iterable[str]) -> dict[str, bytes]:
        """Reads the files. Raises BadInput for unreadable ones, because skipping them would prune their objects."""
        files, problems = {}, []
        for name in names:
            try:
                files[name] = self._read_file(name)
            except OSError as error:
                problems.append(
                    f"cannot read {self.display_path(name)}: {error.strerror}. Fix it, or list it in an ignore file"
                )
        if problems:
            raise BadInput(*problems)
        return files

    def _read_file(self, name: str) -> bytes:
        path = self.path(name)
        size = path.stat().st_size
        if name.endswith("/"):
            next(path.iterdir(), None)
            raise OSError(0, "it is a link to a folder that contains it")
        if not path.is_file():
            raise OSError(0, "it is a pipe, a socket or a device")
        if find_bad_encoding(name):
            raise OSError(0, "its name is not UTF-8")
        self._bytes_left -= size
        if self._bytes_left < 0:
            raise BadInput(too_large_message(f"more than {MAX_READ_BYTES >> 20} MiB", self.display_path(name)))
        return path.read_bytes()
