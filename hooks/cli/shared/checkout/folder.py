"""Opens a folder together with the repository that contains it."""

import re
from pathlib import Path
from typing import NamedTuple

from hooks.cli.shared.inputs import SUFFIXES
from hooks.cli.shared.source_folder import SourceFolder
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
    """The files of the whole repository, without those that `.sourceignore` lists."""


def open_checkout(path: Path, given_top: Path | None) -> Checkout:
    """Opens a folder, and finds the top of its repository unless it is given.

    Raises InvalidFileError, BadInput and OSError.
    """
    if not path.is_dir():
        raise InvalidFileError(f"{path} is not a folder: pass the folder with the manifests")
    top = (given_top or _find_top(path)).resolve()
    if not path.resolve().is_relative_to(top):
        raise InvalidFileError(f"{path} is not inside {given_top}: correct --files")
    files = SourceFolder(top)
    files.leave_out(SOURCE_IGNORE)
    return Checkout(top, "/".join(path.resolve().relative_to(top).parts), files)


def _find_top(folder: Path) -> Path:
    """Returns the nearest folder that has a path of the manifests. It looks no further up than the Git checkout."""
    folder, files = folder.resolve(), SourceFolder(folder)
    texts = (normalize_text(files[name]) for name in files if name.endswith(SUFFIXES))
    paths = {path for text in texts if "sourceRef" in text for path in _PATH_FIELD.findall(text)}
    upwards = [folder, *folder.parents]
    checkout = next((candidate for candidate in upwards if (candidate / ".git").exists()), None)
    limit = checkout or (Path.cwd() if folder.is_relative_to(Path.cwd()) else folder)
    candidates = upwards[: upwards.index(limit) + 1]
    return next((top for top in candidates if any((top / path).is_dir() for path in paths)), limit)
