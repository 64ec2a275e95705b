"""Selects the manifests below a folder of a source."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping

Content = str | bytes


def manifests(files: Mapping[str, Content], path: str) -> dict[str, Content] | str:
    """Returns the YAML files below the path, sorted by name, or says what is wrong with the path.

    Files whose name begins with a dot are no manifests.
    """
    folder = posixpath.normpath(path.strip("/") or ".")
    if folder == ".." or folder.startswith("../"):
        return f'spec.path "{path}" leads out of the source; name a folder inside it'
    prefix = "" if folder == "." else f"{folder}/"
    below = sorted(name for name in files if name.startswith(prefix))
    if prefix and not below:
        return f'spec.path "{path}": no such folder in the source'
    return {name: files[name] for name in below if _is_manifest(posixpath.basename(name))}


def _is_manifest(name: str) -> bool:
    return name.endswith((".yaml", ".yml")) and not name.startswith(".")
