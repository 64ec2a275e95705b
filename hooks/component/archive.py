"""Unpacks a gzipped tar archive of somebody else in memory, within limits.

`tarfile` only decodes single headers here. Its own reader loads extended headers of any size before the caller sees
them, and it takes a damaged header for the end of the archive.
"""

from __future__ import annotations

import io
import tarfile
import zlib
from collections.abc import Container, Generator, Iterable
from itertools import pairwise

MIB = 1 << 20
PACKED = 100 * MIB
UNPACKED = 300 * MIB
"""Bytes of the tar stream, headers included."""
ENTRIES = 50_000
LONGEST = 1024
"""Characters of a path."""
HEADER = 64 << 10
"""Bytes of an extended header."""
STEP = 16 << 10
"""Bytes that are decompressed at a time."""

Files = dict[str, bytes]
_EXTENDED = (tarfile.XHDTYPE, tarfile.XGLTYPE, tarfile.GNUTYPE_LONGNAME, tarfile.GNUTYPE_LONGLINK)
_DAMAGED = "the archive is damaged, or it is no gzipped tar archive: pack it again with tar czf"


class _Fault(Exception):
    """Ends the reading. The message says what is wrong."""


def unpack(data: bytes) -> Files | str:
    """Returns the content of each file by its path, or what is wrong with the archive."""
    return next(result for result in unpacking(data) if result is not None)


def unpacking(data: bytes) -> Generator[Files | str | None, None, None]:
    """Yields None after each short step, so that the caller can do other work, and then the result of `unpack`."""
    try:
        yield (yield from _files(_Stream(data)))
    except _Fault as fault:
        yield str(fault)
    except (zlib.error, tarfile.HeaderError, ValueError):
        yield _DAMAGED


class _Stream:
    """Decompresses only as much as the caller reads."""

    def __init__(self, data: bytes) -> None:
        if len(data) > PACKED:
            raise _Fault(f"the archive is larger than {PACKED // MIB} MiB: leave files out")
        self._packed = io.BytesIO(data)
        self._pending = b""
        self._gzip = zlib.decompressobj(wbits=31)
        self._left = UNPACKED

    def read(self, size: int) -> Generator[None, None, bytes]:
        if size < 0:
            raise _Fault(_DAMAGED)
        self._left -= size
        if self._left < 0:
            raise _Fault(f"the archive is larger than {UNPACKED // MIB} MiB when it is unpacked: leave files out")
        content = io.BytesIO()
        while content.tell() < size:
            if self._gzip.eof:  # a gzip file can have several members
                self._gzip = zlib.decompressobj(wbits=31)
            content.write(self._some(min(size - content.tell(), STEP)))
            yield
        return content.getvalue()

    def content(self, size: int) -> Generator[None, None, bytes]:
        """Reads the content of an entry, and skips the rest of its last block."""
        content = yield from self.read(size)
        yield from self.read(-size % tarfile.BLOCKSIZE)
        return content

    def finish(self) -> Generator[None, None, None]:
        """Reads the zeros behind the last entry, because gzip has its checksum at the end."""
        left = MIB
        while not self._gzip.eof:
            padding = self._some(STEP)
            left -= len(padding)
            if left < 0 or padding.strip(b"\0"):
                raise _Fault(_DAMAGED)
            yield

    def _some(self, most: int) -> bytes:
        packed = self._pending or self._packed.read(STEP)
        if not packed:
            raise _Fault(_DAMAGED)
        plain = self._gzip.decompress(packed, most)
        self._pending = self._gzip.unused_data if self._gzip.eof else self._gzip.unconsumed_tail
        return plain


def _files(stream: _Stream) -> Generator[None, None, Files]:
    files: Files = {}
    paths: list[str] = []
    while entry := (yield from _entry(stream)):
        if len(paths) == ENTRIES:
            raise _Fault(f"the archive has more than {ENTRIES} entries: leave files out")
        path = _path(entry)
        paths.append(path)
        if not entry.isdir():
            files[path] = yield from stream.content(entry.size)
    if not paths:
        raise _Fault("the archive has no entries: pack the files again with tar czf")
    yield from stream.finish()
    if found := clash(paths, files):
        raise _Fault(f"{found[0]!r} is in the archive twice, or as a file and a folder: remove one of them")
    return files


def clash(paths: Iterable[str], files: Container[str]) -> tuple[str, str] | None:
    """Finds a file and another path that is the same, or is below it."""
    for path, following in pairwise(sorted(f"{path}/" for path in paths)):
        if path[:-1] in files and following.startswith(path):
            return path[:-1], following[:-1]
    return None


def _entry(stream: _Stream) -> Generator[None, None, tarfile.TarInfo | None]:
    """Reads the headers of the next entry. Returns None at the end of the archive."""
    fields: dict[str, str] = {}
    for _ in range(len(_EXTENDED) + 1):
        block = yield from stream.read(tarfile.BLOCKSIZE)
        if not any(block):
            return None
        entry = tarfile.TarInfo.frombuf(block, "utf-8", "replace")
        if entry.type not in _EXTENDED:
            entry.name, entry.size = fields.get("path", entry.name), int(fields.get("size", entry.size))
            if any(name.startswith("GNU.sparse.") for name in fields):
                entry.type = tarfile.GNUTYPE_SPARSE
            return entry
        if entry.size > HEADER:
            raise _Fault(f"the archive has a header of {entry.size} bytes: pack it without long paths and attributes")
        content = yield from stream.content(entry.size)
        if entry.type == tarfile.GNUTYPE_LONGNAME:
            fields["path"] = content.rstrip(b"\0").decode(errors="replace")
        elif entry.type == tarfile.XHDTYPE:
            fields |= yield from _pax_fields(content)
    raise _Fault(_DAMAGED)


def _pax_fields(content: bytes) -> Generator[None, None, dict[str, str]]:
    """Reads lines of the form `<length of the line> <name>=<value>`."""
    fields: dict[str, str] = {}
    start = 0
    while start < len(content):
        space = content.index(b" ", start)
        start += int(content[start:space])
        if not space < start <= len(content):
            raise _Fault(_DAMAGED)
        name, _, value = content[space + 1 : start - 1].decode(errors="replace").partition("=")
        fields[name] = value
        yield
    return fields


def _path(entry: tarfile.TarInfo) -> str:
    """Returns the path of a plain file or a folder, without the `./` that tar puts in front."""
    name = entry.name
    if len(name) > LONGEST:
        raise _Fault(f"the path {name[:60]!r}... in the archive has more than {LONGEST} characters: shorten it")
    if entry.issym() or entry.islnk():
        raise _Fault(f"{name!r} in the archive is a link: replace it by a copy, or leave it out")
    if entry.type not in (tarfile.REGTYPE, tarfile.AREGTYPE, tarfile.DIRTYPE):
        raise _Fault(f"{name!r} in the archive is a device, a pipe or a sparse file: pack only plain files and folders")
    parts = [part for part in name.split("/") if part not in ("", ".")]
    if name.startswith("/") or ".." in parts or "\0" in name or not (parts or entry.isdir()):
        raise _Fault(f"{name!r} in the archive is no valid path: write it relative, and without '..'")
    return "/".join(parts)
