"""Checks that a kustomization names only files of the source.

Kustomize would download a URL, clone a git address, and take any folder of this machine as a base.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from typing import Any

from hooks.component.render.documents import check_separated, read_map, read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_text, resolved

NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")

_BASES = ("resources", "bases", "components")
_PLUGINS = ("generators", "transformers", "validators")
_GENERATED = ("files", "envs", "env")
_FILES = (
    *("crds", "configurations", "patchesStrategicMerge", "patches.path", "patchesJson6902.path"),
    *("replacements.path", "openapi.path"),
    *(f"{generator}.{field}" for generator in ("configMapGenerator", "secretGenerator") for field in _GENERATED),
)
_PLUGIN_FILES = ("path", "paths", "replacements.path", "targetFilePath", *_GENERATED)
_REMOTE = re.compile(r"[a-z][a-z0-9+.-]*:|[\w-]+@|github\.com/", re.IGNORECASE)


def kustomization_in(tree: Mapping[str, bytes], folder: str) -> str | None:
    return next((path for name in NAMES if (path := posixpath.join(folder, name)) in tree), None)


def check_paths(tree: Mapping[str, bytes], first: str) -> None:
    """Checks a kustomization and all its bases. Raises BadInput."""
    files = [first]
    for file in files:
        content = read_map(file, tree[file])
        _check_files(tree, file, content, _FILES)
        for field, entry in _entries(content, _PLUGINS):
            _check_plugins(tree, file, field, entry)
        for field, entry in _entries(content, _BASES):
            path = _target(tree, file, field, entry)
            if path in tree:
                check_separated(path, as_text(tree[path]))
            base = kustomization_in(tree, path)
            if base and base not in files:
                files.append(base)
        if any(key.casefold().startswith("helmchart") and value for key, value in content.items()):
            raise BadInput(f"{file}: helmCharts is not supported: install the chart with a Component of its own")


def _check_files(tree: Mapping[str, bytes], file: str, content: Any, fields: tuple[str, ...]) -> None:
    for field, entry in _entries(content, fields):
        if not (field in ("patchesStrategicMerge", "paths") and _inline(entry)):
            _target(tree, file, field, entry.split("=", 1)[-1] if field.endswith("files") else entry)


def _check_plugins(tree: Mapping[str, bytes], file: str, field: str, entry: str) -> None:
    """Checks the configurations of built-in plugins. Those that another kustomization builds cannot be checked."""
    path = file if _inline(entry) else _target(tree, file, field, entry)
    if path not in tree:
        raise BadInput(f'{file}: "{entry}" in {field} is a folder: name its files instead')
    for plugin in read_objects({path: entry if _inline(entry) else as_text(tree[path])}):
        if plugin["apiVersion"] != "builtin" or plugin["kind"].startswith("Helm"):
            raise BadInput(
                f"{path}: the operator does not run plugins such as {plugin['kind']}: remove it from {field}"
            )
        _check_files(tree, file, plugin, _PLUGIN_FILES)


def _inline(entry: str) -> bool:
    """Whether an entry is YAML instead of a path."""
    return ("\n" in entry or entry.startswith("{")) and not re.match(r"\S*(:/|@)", entry)


def _target(tree: Mapping[str, bytes], file: str, field: str, entry: str) -> str:
    """Returns the path in the source of a file or a base."""
    path = resolved(posixpath.dirname(file), entry)
    if _REMOTE.match(entry):
        wrong = "is a remote address: copy its files into the source"
    elif path is None:
        wrong = "is outside the source: name a file inside it"
    elif path not in tree and not kustomization_in(tree, path):
        wrong = "is neither a file nor a kustomization. List a base outside spec.path in includedKustomizations too"
    else:
        return path
    line = next((number for number, row in enumerate(as_text(tree[file]).split("\n"), 1) if entry in row), None)
    raise BadInput(f'{file}{f", line {line}" if line else ""}: "{entry}" in {field} {wrong}')


def _entries(content: Any, fields: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    return ((field, entry) for field in fields for entry in _texts(content, field.casefold().split(".")))


def _texts(value: Any, keys: list[str]) -> Iterator[str]:
    """Yields the texts below these keys. Like Go, it ignores the case of keys."""
    if isinstance(value, list):
        for item in value:
            yield from _texts(item, keys)
    elif isinstance(value, dict):
        for key, item in value.items():
            if [key.casefold()] == keys[:1]:
                yield from _texts(item, keys[1:])
    elif value not in (None, "") and not keys:
        yield str(value)
