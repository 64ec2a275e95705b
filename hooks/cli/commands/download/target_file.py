"""Writes a file that gets its name only when it is complete and on the disk."""

import os
import stat
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from hooks.cli.objects.object_client import CommandError


@contextmanager
def create_complete(target: Path, *, overwrite: bool) -> Iterator[BinaryIO]:
    """Yields a file that only its owner can read. It becomes `target` unless the block raises an exception.

    Raises `CommandError`, also for an `OSError` of the block.
    """
    try:
        _check_target(target, overwrite=overwrite)
        descriptor, name = tempfile.mkstemp(prefix=".download-", suffix=".partial", dir=target.parent)
        try:
            with os.fdopen(descriptor, "wb") as file:
                yield file
                file.flush()
                os.fsync(file.fileno())
            _rename(Path(name), target, overwrite=overwrite)
        finally:
            Path(name).unlink(missing_ok=True)
    except OSError as error:
        raise CommandError(f"cannot write {target}: {error.strerror}. Correct that, or pass another --output") from None
    _sync_folder(target.parent)


def _check_target(target: Path, *, overwrite: bool) -> None:
    with suppress(FileNotFoundError):
        if not stat.S_ISREG(target.lstat().st_mode):  # a rename would replace a device or a link, not write to it
            raise CommandError(f"{target} is not a regular file: pass another --output")
        if not overwrite:
            raise CommandError(f"{target} exists: pass another --output, or --force to overwrite it")


def _rename(temporary: Path, target: Path, *, overwrite: bool) -> None:
    try:
        os.link(temporary, target)  # unlike a rename, it fails if the target has appeared during the download
    except OSError:  # some file systems have no hard links
        _check_target(target, overwrite=overwrite)
        temporary.replace(target)


def _sync_folder(folder: Path) -> None:
    with suppress(OSError):  # not every file system can do that, and the file is complete in any case
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)
