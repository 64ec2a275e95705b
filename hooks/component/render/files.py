"""Paths and folders of a source, which is a mapping from paths to contents."""

import posixpath
from abc import abstractmethod
from collections.abc import Iterable, Mapping
from typing import TypeVar

from hooks.common.parsing.text import normalize_text
from hooks.component.render.fault import BadInput

KUSTOMIZATION_FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
CONFIG_FILE = ".component-config.yaml"
IGNORE_FILE = ".component-ignore"
YAML_SUFFIXES = (".yaml", ".yml")
T = TypeVar("T")
MAX_FOLDER_BYTES = 64 * 2**20
"""Largest folder that is sent to a worker."""


class LazyFiles(Mapping[str, bytes]):
    """Files that are read only on demand, and whose sizes are known before."""

    @abstractmethod
    def size(self, name: str) -> int: ...


def size_of(files: Mapping[str, str | bytes], name: str) -> int:
    """Returns the bytes of a file without reading it from a disk."""
    if isinstance(files, LazyFiles):
        return files.size(name)
    content = files[name]
    return len(content.encode() if isinstance(content, str) else content)


def resolve_path(folder: str, path: str) -> str | None:
    """Returns the normal form of a path that is relative to a folder; None if it leads out of the source."""
    normal = posixpath.normpath(posixpath.join(folder, path))
    if normal == ".." or normal.startswith(("../", "/")):
        return None
    return "" if normal == "." else normal


def is_inside(folder: str, path: str) -> bool:
    return folder in ("", path) or path.startswith(f"{folder}/")


def files_below(files: Mapping[str, T], folder: str) -> dict[str, T]:
    """Returns the files in a folder by their path relative to it."""
    prefix = f"{folder}/" if folder else ""
    return {name.removeprefix(prefix): content for name, content in files.items() if name.startswith(prefix)}


def select_path(files: Mapping[str, str | bytes], path: str) -> dict[str, bytes]:
    """Returns the file with this path, or those in this folder, sorted by their path in the source."""
    sizes = {name: size_of(files, name) for name in files if is_inside(path, name)}
    if sum(sizes.values()) > MAX_FOLDER_BYTES:
        raise BadInput(
            f'the folder "{path or "."}" has more than {MAX_FOLDER_BYTES >> 20} MiB: specify a smaller folder, or '
            f"leave out large files, such as {max(sizes, key=sizes.__getitem__)}"
        )
    return select_files(files, sorted(sizes))


def select_files(files: Mapping[str, str | bytes], paths: Iterable[str]) -> dict[str, bytes]:
    """Returns those of the files that exist."""
    found = ((path, files.get(path)) for path in paths)
    return {path: data.encode() if isinstance(data, str) else data for path, data in found if data is not None}


def entry_folder(files: Mapping[str, object], path: str) -> str:
    """Returns `spec.path` in its normal form."""
    folder = resolve_path("", path.strip("/"))
    if folder is None:
        raise BadInput(f'spec.path "{path}" is outside the source: specify a folder inside it')
    if folder and not any(name.startswith(f"{folder}/") for name in files):
        raise BadInput(
            f'spec.path "{path}": no such folder in the source. Correct the path. If the folder is meant to be empty, '
            "add a file such as .gitkeep"
        )
    return folder


def read_values_files(
    files: Mapping[str, str | bytes], folder: str, paths: Iterable[str]
) -> tuple[tuple[str, bytes], ...]:
    """Returns the entries of `spec.valuesFiles` with their path in the source."""
    found = []
    for index, entry in enumerate(paths):
        path = resolve_path("" if entry.startswith("/") else folder, entry.lstrip("/"))
        if path is None or path not in files:
            problem = (
                "is outside the source" if path is None else f'resolves to "{path}", which is not a file in the source'
            )
            raise BadInput(
                f'spec.valuesFiles[{index}] {problem}: specify a file relative to spec.path, or begin with "/"'
            )
        found.append(path)
    if sum(size_of(files, path) for path in found) > MAX_FOLDER_BYTES:
        raise BadInput(f"spec.valuesFiles have more than {MAX_FOLDER_BYTES >> 20} MiB: use smaller files")
    contents = select_files(files, found)
    return tuple((path, contents[path]) for path in found)


def as_text(content: bytes) -> str:
    """Decodes a file without loss: `as_bytes` restores bytes that are no UTF-8."""
    return content.decode(errors="surrogateescape")


def as_bytes(text: str) -> bytes:
    return text.encode(errors="surrogateescape")


def apply_ignore_file(files: Mapping[str, bytes], ignore_file: str, trim: bool = False) -> dict[str, bytes]:
    """Returns the files that no pattern in the ignore file matches. It has the syntax of .gitignore."""
    if ignore_file not in files:
        return dict(files)
    from pathspec import GitIgnoreSpec  # noqa: PLC0415 - the server imports this module, but only the worker gets here

    lines = normalize_text(files[ignore_file]).splitlines()
    try:
        ignored = GitIgnoreSpec.from_lines(map(str.strip, lines) if trim else lines)
    except ValueError as error:
        raise BadInput(f"{ignore_file}: {error}") from None
    return {name: content for name, content in files.items() if not ignored.match_file(name)}
