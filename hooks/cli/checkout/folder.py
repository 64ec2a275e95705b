"""Opens a folder together with the repository that contains it."""

import re
from collections.abc import Collection, Iterable
from functools import cache
from pathlib import Path
from typing import NamedTuple

from hooks.cli.checkout.discovery import has_manifest_suffix, is_searchable
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.text import normalize_text
from hooks.component.sources.flux import SOURCE_IGNORE

_PATH_FIELD = re.compile(r"""\bpath["']?\s*:\s*["']?[./]*([\w-][\w./-]*)""")


class Checkout(NamedTuple):
    top: Path
    """The absolute path of the repository's top folder, to which `spec.path` of a Component is relative."""
    folder: str
    """The folder with the manifests of one cluster, relative to `top`. It is empty for the top itself."""
    files: SourceFolder
    """The files of the whole repository that would reach the cluster."""


def open_checkout(path: Path, given_top: Path | None) -> Checkout:
    """Opens a folder, and finds the top of its repository unless it is given.

    Raises InvalidFileError, BadInput and OSError.
    """
    if not path.is_dir():
        raise InvalidFileError(f"{path} is not a folder: pass the folder with the manifests")
    top = (given_top or _find_top(path)).resolve()
    if not path.resolve().is_relative_to(top):
        raise InvalidFileError(f"{path} is not inside {given_top}: correct --files")
    return Checkout(top, "/".join(path.resolve().relative_to(top).parts), open_commit(top))


def open_commit(top: Path) -> SourceFolder:
    """Returns the files that Flux would fetch after a commit of all changes. Raises BadInput and OSError."""
    return SourceFolder(top, as_commit=True, ignore_file=SOURCE_IGNORE)


def find_repositories(paths: Iterable[Path]) -> dict[Path, Path]:
    """Returns the top folder of the repository for each of some files, whose paths are absolute.

    It is the outermost folder above the file to which the path of some Component is relative. The manifest of that
    Component can be anywhere in the Git checkout.
    """
    find_tops = cache(_find_tops)
    found = {}
    for path in paths:
        limit = _find_limit(path.parent)
        found[path] = next((folder for folder in reversed(path.parents) if folder in find_tops(limit)), limit)
    return found


def _find_tops(limit: Path) -> set[Path]:
    tops = (_nearest_with(paths, manifest.parent, limit) for manifest, paths in _source_paths(limit).items())
    return {top for top in tops if top}


def _find_top(folder: Path) -> Path:
    """Returns the nearest folder that has a path of the manifests. It looks no further up than the Git checkout."""
    folder = folder.resolve()
    limit = _find_limit(folder)
    paths = {path for found in _source_paths(folder).values() for path in found}
    return _nearest_with(paths, folder, limit) or limit


def _find_limit(folder: Path) -> Path:
    """Returns the Git checkout that contains a folder, or else the working directory if it does, or else the folder."""
    checkout = next((candidate for candidate in (folder, *folder.parents) if (candidate / ".git").exists()), None)
    return checkout or (Path.cwd() if folder.is_relative_to(Path.cwd()) else folder)


def _source_paths(folder: Path) -> dict[Path, list[str]]:
    """Returns the values of the fields `path` in each file below a folder that refers to a source."""
    files = open_commit(folder)
    names = (name for name in files if has_manifest_suffix(name) and is_searchable(files, name))
    texts = ((name, normalize_text(files[name])) for name in names)
    return {folder / name: _PATH_FIELD.findall(text) for name, text in texts if "sourceRef" in text}


def _nearest_with(paths: Collection[str], folder: Path, limit: Path) -> Path | None:
    """Returns the first folder, from `folder` up to `limit`, in which one of the paths is a folder."""
    upwards = [folder, *folder.parents]
    candidates = upwards[: upwards.index(limit) + 1]
    return next((top for top in candidates if any((top / path).is_dir() for path in paths)), None)
