"""The files of a folder on this machine."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from hooks.cli.deploy.bundle import too_large
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes, as_text
from hooks.reading.text import wrongly_encoded

MOST_BYTES = 64 << 20
"""More is not even read."""


class Disk:
    """Names files by their path below `top`. Follows links, as Helm and kubectl do, but never into `.git`."""

    def __init__(self, top: Path) -> None:
        self.top = top
        self._left = MOST_BYTES

    def names(self, folder: str = "", parents: tuple[str, ...] = ()) -> Iterator[str]:
        """Yields a folder that cannot be listed with a slash at its end. That is a fault only if it is needed."""
        real = os.path.realpath(self.path(folder))
        try:
            entries = None if real in parents else sorted(self.path(folder).iterdir())
        except OSError:
            entries = None
        if entries is None:
            yield f"{folder}/"
        for entry in entries or ():
            name = f"{folder}/{as_text(os.fsencode(entry.name))}".removeprefix("/")
            if self.in_git(name):
                continue
            if os.path.isdir(entry):  # noqa: PTH112 - Path.is_dir raises without the right to look
                yield from self.names(name, (*parents, real))
            else:
                yield name

    def path(self, name: str) -> Path:
        """Names are UTF-8, whatever the locale is."""
        return self.top / os.fsdecode(as_bytes(name))

    def shown(self, name: str) -> str:
        return os.path.relpath(self.path(name))

    def in_git(self, name: str) -> bool:
        real = Path(os.path.relpath(os.path.realpath(self.path(name)), self.top))
        return ".git" in (*real.parts, *name.split("/"))

    def has(self, name: str) -> bool:
        """A broken link counts, so that it is reported and not taken for a file that was removed."""
        path = self.path(name)
        return os.path.lexists(path) and not os.path.isdir(path) and not self.in_git(name)  # noqa: PTH112 - as above

    def read(self, names: Iterable[str]) -> dict[str, bytes]:
        """Raises BadInput with all files that cannot be read. Without them, the operator would delete their objects."""
        files, faults = {}, []
        for name in names:
            try:
                files[name] = self._read(name)
            except OSError as fault:
                faults.append(
                    f"cannot read {self.shown(name)}: {fault.strerror}. Mend that, or put it in an ignore file"
                )
        if faults:
            raise BadInput(*faults)
        return files

    def _read(self, name: str) -> bytes:
        path = self.path(name)
        size = path.stat().st_size
        if name.endswith("/"):
            next(path.iterdir(), None)
            raise OSError(0, "it is a link to a folder that contains it")
        if not path.is_file():
            raise OSError(0, "it is a pipe, a socket or a device")
        if wrongly_encoded(name):
            raise OSError(0, "its name is not UTF-8")
        self._left -= size
        if self._left < 0:
            raise BadInput(too_large(f"more than {MOST_BYTES >> 20} MiB", self.shown(name)))
        return path.read_bytes()
