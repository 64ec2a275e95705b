"""Packs files as a tar stream, and unpacks an untrusted gzipped tar archive in memory, within size limits.

For unpacking, `tarfile` only decodes single headers. Its own reader loads extended headers of any size before the
caller sees them, and it mistakes a damaged header for the end of the archive. The folder of a chart may also have what
Helm accepts there: links, the separators of Windows, and a path that is repeated with other content.
"""

import io
import re
import tarfile
import zlib
from collections.abc import Container, Generator, Iterable
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

MIB = 1 << 20
MAX_PACKED_BYTES = 100 * MIB
MAX_UNPACKED_BYTES = 300 * MIB
"""Limits the tar stream, including its headers."""
MAX_ENTRIES = 50_000
MAX_PATH_LENGTH = 1024
MAX_HEADER_BYTES = 64 << 10
CHUNK_BYTES = 16 << 10
CHART_FILE = "Chart.yaml"

Files = dict[str, bytes]
_EXTENDED_HEADERS = (tarfile.XHDTYPE, tarfile.XGLTYPE, tarfile.GNUTYPE_LONGNAME, tarfile.GNUTYPE_LONGLINK)
_SUPPORTED_TYPES = (
    tarfile.REGTYPE,
    tarfile.AREGTYPE,
    tarfile.CONTTYPE,
    tarfile.DIRTYPE,
    tarfile.SYMTYPE,
    tarfile.LNKTYPE,
)
_DAMAGED = "the archive is damaged, or is not a gzipped tar archive: pack it again with tar czf"
_MUST_HAVE_CONTENT = re.compile(r"(^|/)((templates|crds)(/|$)|charts(/[^/]+)?$)|\.(ya?ml|json)$")
"""Helm reads a link as an empty file. At these paths, objects or values would be missing, and objects be pruned."""
_NOT_REPLACED_BY_REPEAT = re.compile(r"(^|/)(crds/|charts/[^/]+\.tgz$|requirements\.yaml$)")
"""Of a repeated path, Helm uses the last entry. At these paths it uses both, the first, or a mixture."""
_TOP_LEVEL_SCALAR = re.compile(rb"(?m)^(\w+: )[\w\"'].*")


@dataclass
class Budget:
    """How much may be unpacked, and how much is used. Several archives can share a budget."""

    max_size: int
    size: int = 0
    entries: int = 0

    @property
    def is_exceeded(self) -> bool:
        return self.size > self.max_size or self.entries > MAX_ENTRIES


class _Entry(NamedTuple):
    path: str
    content: bytes | None
    """None for a folder."""
    is_link: bool


class _ArchiveError(Exception):
    """Ends the reading. The message says what is wrong."""


def to_tar(files: Iterable[tuple[str, bytes]]) -> bytes:
    """Returns a tar stream that depends only on the paths, the contents and their order."""
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as tar:
        for path, content in files:
            entry = tarfile.TarInfo(path)
            entry.size = len(content)
            tar.addfile(entry, io.BytesIO(content))
    return stream.getvalue()


def unpack(data: bytes, budget: Budget | None = None) -> Files | str:
    """Returns the content of each file by its path, or what is wrong with the archive."""
    return next(result for result in unpack_in_steps(data, budget or Budget(MAX_UNPACKED_BYTES)) if result is not None)


def unpack_in_steps(data: bytes, budget: Budget) -> Generator[Files | str | None, None, None]:
    """Yields None after each short step, so that the caller can do other work, and then the result of `unpack`."""
    try:
        entries = yield from _read_entries(_GzipReader(data, budget), budget)
        yield (yield from _collect_files(entries))
    except _ArchiveError as fault:
        yield str(fault)
    except (zlib.error, tarfile.HeaderError, ValueError):
        yield _DAMAGED


class _GzipReader:
    """Decompresses only as much as the caller reads."""

    def __init__(self, data: bytes, budget: Budget) -> None:
        if len(data) > MAX_PACKED_BYTES:
            raise _ArchiveError(f"the archive is larger than {MAX_PACKED_BYTES // MIB} MiB: leave files out")
        self._compressed = io.BytesIO(data)
        self._unread_input = b""
        self._gzip = zlib.decompressobj(wbits=31)
        self._budget = budget

    def read(self, size: int) -> Generator[None, None, bytes]:
        if size < 0:
            raise _ArchiveError(_DAMAGED)
        self._budget.size += size
        if self._budget.size > (limit := self._budget.max_size):
            message = f"the archive is larger than {limit // MIB} MiB when it is unpacked: leave files out"
            raise _ArchiveError(message)
        content = io.BytesIO()
        while content.tell() < size:
            if self._gzip.eof:  # a gzip file can have several members
                self._gzip = zlib.decompressobj(wbits=31)
            content.write(self._decompress(min(size - content.tell(), CHUNK_BYTES)))
            yield
        return content.getvalue()

    def read_content(self, size: int) -> Generator[None, None, bytes]:
        """Reads the content of an entry, and skips the rest of its last block."""
        content = yield from self.read(size)
        yield from self.read(-size % tarfile.BLOCKSIZE)
        return content

    def finish(self) -> Generator[None, None, None]:
        """Reads the zeros behind the last entry, because gzip has its checksum at the end."""
        remaining = MIB
        while not self._gzip.eof:
            padding = self._decompress(CHUNK_BYTES)
            remaining -= len(padding)
            if remaining < 0 or padding.strip(b"\0"):
                raise _ArchiveError(_DAMAGED)
            yield

    def _decompress(self, limit: int) -> bytes:
        packed = self._unread_input or self._compressed.read(CHUNK_BYTES)
        if not packed:
            raise _ArchiveError(_DAMAGED)
        plain = self._gzip.decompress(packed, limit)
        self._unread_input = self._gzip.unused_data if self._gzip.eof else self._gzip.unconsumed_tail
        return plain


def _read_entries(stream: _GzipReader, budget: Budget) -> Generator[None, None, list[_Entry]]:
    entries: list[_Entry] = []
    while header := (yield from _read_header(stream)):
        budget.entries += 1
        if budget.entries > MAX_ENTRIES:
            raise _ArchiveError(f"the archive has more than {MAX_ENTRIES} entries: leave files out")
        path, is_link = _validate_path(header), header.issym() or header.islnk()
        content = None if header.isdir() else (yield from stream.read_content(0 if is_link else header.size))
        entries.append(_Entry(path, content, is_link))
    if not entries:
        raise _ArchiveError("the archive has no entries: pack the files again with tar czf")
    yield from stream.finish()
    return entries


def _collect_files(entries: list[_Entry]) -> Generator[None, None, Files]:
    chart_files = (re.fullmatch(r"(?:([^/\\]+)[/\\])?Chart\.yaml", path) for path, *_ in entries if CHART_FILE in path)
    charts = {match[1] or "" for match in chart_files if match}
    files: Files = {}
    folders: set[str] = set()
    for name, content, is_link in entries:
        is_from_windows = "\\" in name and name[0] != "\\" and name.partition("\\")[0] in charts
        path = _normalize(name.replace("\\", "/")) if is_from_windows else name
        top, _, inner = path.partition("/")
        in_chart = inner if top in charts else path if "" in charts else None
        if is_link and (in_chart is None or _MUST_HAVE_CONTENT.search(in_chart)):
            raise _ArchiveError(f"{path!r} in the archive is a link: replace it with a copy, or leave it out")
        if content is None:
            folders.add(path)
        elif files.get(path, content) == content or (in_chart and _replaces(in_chart, files[path], content)):
            files[path] = content
        else:
            raise _ArchiveError(f"{path!r} is in the archive twice, with different content: remove one of them")
        yield
    if conflict := find_path_conflict([*files, *folders], files):
        raise _ArchiveError(f"{conflict[0]!r} is in the archive as a file and a folder: remove one of them")
    return files


def _replaces(path: str, earlier: bytes, later: bytes) -> bool:
    """Returns whether Helm would use only the later of two entries with this path in a chart."""
    if f"/{path}".endswith(f"/{CHART_FILE}"):  # the mixture is the later file if both have the same fields
        return _TOP_LEVEL_SCALAR.sub(rb"\1", earlier) == _TOP_LEVEL_SCALAR.sub(rb"\1", later)
    return not _NOT_REPLACED_BY_REPEAT.search(path)


def find_path_conflict(paths: Iterable[str], files: Container[str]) -> tuple[str, str] | None:
    """Returns a file's path and another path that is equal to it or below it, if there is such a pair."""
    for path, following in pairwise(sorted(f"{path}/" for path in paths)):
        if path[:-1] in files and following.startswith(path):
            return path[:-1], following[:-1]
    return None


def _read_header(stream: _GzipReader) -> Generator[None, None, tarfile.TarInfo | None]:
    """Reads the headers of the next entry. Returns None at the end of the archive."""
    fields: dict[str, str] = {}
    for _ in range(len(_EXTENDED_HEADERS) + 1):
        block = yield from stream.read(tarfile.BLOCKSIZE)
        if not any(block):
            return None
        entry = tarfile.TarInfo.frombuf(block, "utf-8", "replace")
        if entry.type not in _EXTENDED_HEADERS:
            entry.name, entry.size = fields.get("path", entry.name), int(fields.get("size", entry.size))
            if any(name.startswith("GNU.sparse.") for name in fields):
                entry.type = tarfile.GNUTYPE_SPARSE
            return entry
        if entry.size > MAX_HEADER_BYTES:
            message = f"the archive has a header of {entry.size} bytes: pack it without long paths and attributes"
            raise _ArchiveError(message)
        content = yield from stream.read_content(entry.size)
        if entry.type == tarfile.GNUTYPE_LONGNAME:
            fields["path"] = content.rstrip(b"\0").decode(errors="replace")
        elif entry.type == tarfile.XHDTYPE:
            fields |= yield from _read_pax_fields(content)
    raise _ArchiveError(_DAMAGED)


def _read_pax_fields(content: bytes) -> Generator[None, None, dict[str, str]]:
    """Reads lines of the form `<length of the line> <name>=<value>`."""
    fields: dict[str, str] = {}
    start = 0
    while start < len(content):
        space = content.index(b" ", start)
        start += int(content[start:space])
        if not space < start <= len(content):
            raise _ArchiveError(_DAMAGED)
        name, _, value = content[space + 1 : start - 1].decode(errors="replace").partition("=")
        fields[name] = value
        yield
    return fields


def _validate_path(entry: tarfile.TarInfo) -> str:
    """Returns the path of a plain file, a folder or a link, without the `./` that tar puts in front."""
    name = entry.name
    if len(name) > MAX_PATH_LENGTH:
        message = f"the path {name[:60]!r}... in the archive has more than {MAX_PATH_LENGTH} characters: shorten it"
        raise _ArchiveError(message)
    if entry.type not in _SUPPORTED_TYPES:
        message = f"{name!r} in the archive is a device, a pipe or a sparse file: pack only plain files and folders"
        raise _ArchiveError(message)
    return _normalize(name, entry.isdir())


def _normalize(name: str, may_be_empty: bool = False) -> str:
    parts = [part for part in name.split("/") if part not in ("", ".")]
    if name.startswith("/") or ".." in parts or "\0" in name or not (parts or may_be_empty):
        raise _ArchiveError(f"{name!r} in the archive is not a valid path: use a relative path without '..'")
    return "/".join(parts)
