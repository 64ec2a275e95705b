"""Collects the files that a kustomization names, and checks that all are in the source.

Kustomize runs without its load restrictor. It would read any file of this machine, download a URL, and clone a git
address. So each field that it takes a path from must be listed here. It also expands YAML aliases without
a limit, so those are checked in each text that it will parse.
"""

import json
import posixpath
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import count
from typing import Any, NamedTuple

from hooks.common.parsing.text import as_utf8, normalize_bytes
from hooks.component.render.documents import check_aliases, check_separators, read_map, read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import KUSTOMIZATION_FILES, as_bytes, as_text, resolve_path

_BASE_FIELDS = ("resources", "bases", "components")
_PLUGIN_FIELDS = ("generators", "transformers", "validators")
_GENERATOR_FIELDS = ("files", "envs", "env")
_FILE_FIELDS = (
    *("crds", "configurations", "patchesStrategicMerge", "patches.path", "patchesJson6902.path"),
    *("replacements.path", "openapi.path"),
    *(f"{generator}.{field}" for generator in ("configMapGenerator", "secretGenerator") for field in _GENERATOR_FIELDS),
)
_PLUGIN_FILE_FIELDS = ("path", "paths", "replacements.path", "targetFilePath", *_GENERATOR_FIELDS)
_PATCH_FIELDS = ("patches.patch", "patchesJson6902.patch", "patchesStrategicMerge")
_PLUGIN_PATCH_FIELDS = ("patch", "patches", "paths", "jsonOp")
_URL = re.compile(r"https?:", re.IGNORECASE)
_GIT = re.compile(r"[a-z][a-z0-9+.-]*:[:/]|[\w-]+@|github\.com[/:]", re.IGNORECASE)
"""Kustomize tries a file of this name first, but not a folder."""
_INLINE = re.compile("[{\n\r\x85\u2028\u2029]")
"""YAML with more than one field, instead of a path."""
_KEEP_ALL = {"commonAnnotations": {"config.kubernetes.io/local-config": "false"}, "sortOptions": {"order": "fifo"}}

LoadFiles = Callable[[Sequence[str]], Mapping[str, bytes]]
"""Returns those of these files of the source that exist."""


class OutsideSourceError(BadInput):
    """A path leads out of the source. `deploy` then takes the folder above as the source."""

    def __init__(self, entry: str) -> None:
        super().__init__(f"{entry} is outside the source: specify a file inside it")
        self.entry = entry
        """Names the path, with its file and field."""


def kustomization_in(tree: Mapping[str, bytes], folder: str) -> str | None:
    return next((path for name in KUSTOMIZATION_FILES if (path := posixpath.join(folder, name)) in tree), None)


def named_paths(file: str, text: bytes) -> Iterator[str]:
    """Yields the files and bases that a kustomization names. Raises BadInput."""
    entries = field_entries(read_map(file, text), (*_BASE_FIELDS, *_PLUGIN_FIELDS, *_FILE_FIELDS))
    return (entry.split("=", 1)[-1] for _, entry in entries if not _INLINE.search(entry))


def check_patches(origin: str, content: Any, fields: tuple[str, ...] = _PATCH_FIELDS) -> None:
    """Raises BadInput if an inline patch has excessive or circular aliases."""
    for field, patch in field_entries(content, fields):
        check_aliases(f"{origin}, {field}", patch)


class UsedFiles(NamedTuple):
    """Collects the files that a build reads."""

    contents: dict[str, bytes]
    generator_inputs: dict[str, set[str]]
    """The paths whose whole text, including comments, becomes part of a ConfigMap or a Secret, and the fields that
    name them."""


class FileCollector(NamedTuple):
    """Adds files to `tree`. `run` returns the output of kustomize for a tree, a folder, and a name for errors."""

    tree: dict[str, bytes]
    load: LoadFiles
    run: Callable[[Mapping[str, bytes], str, str], bytes]
    used: UsedFiles
    kustomizations: list[dict[str, Any]]
    resources: dict[str, bytes]
    """The files with objects that the kustomizations name."""

    def collect(self, first: str, parents: tuple[str, ...] = ()) -> None:
        """Follows a kustomization and all its bases. Raises BadInput."""
        files = [first]
        for file in files:
            content = read_map(file, self.tree[file])
            self.kustomizations.append(content)
            self.used.contents[file] = self.tree[file]
            self.tree[file] = normalize_bytes(self.tree[file])  # kustomize must see the text that is checked here
            if any(key.casefold().startswith("helmchart") and value for key, value in content.items()):
                raise BadInput(f"{file}: helmCharts is not supported: install the chart with a Component of its own")
            check_patches(file, content)
            self._collect_files(file, content, _FILE_FIELDS)
            for field in _PLUGIN_FIELDS:
                if entries := [entry for _, entry in field_entries(content, (field,))]:
                    self._check_plugins(file, field, entries, (*parents, file))
            for field, entry in field_entries(content, _BASE_FIELDS):
                path = self._load_entry(file, field, entry)
                if path in self.tree:
                    check_separators(path, self.tree[path])
                    self.tree[path] = as_utf8(self.tree[path])
                    self.resources[path] = self.tree[path]
                base = kustomization_in(self.tree, path)
                if base and base not in files:
                    files.append(base)

    def collect_added(self, file: str, field: str, entries: Sequence[str]) -> None:
        """Follows the folders that a field of the spec adds to a kustomization."""
        for entry in entries:
            if base := kustomization_in(self.tree, self._load_entry(file, field, entry)):
                self.collect(base)

    def _collect_files(self, file: str, content: Any, fields: tuple[str, ...]) -> None:
        for field, entry in field_entries(content, fields):
            # Kustomize takes a patch that it cannot read for a path.
            harmless = not _URL.match(entry) and resolve_path(posixpath.dirname(file), entry) is not None
            if not (field in ("patchesStrategicMerge", "paths") and harmless and _INLINE.search(entry)):
                self._load_entry(file, field, entry.split("=", 1)[-1] if field.endswith("files") else entry)

    def _check_plugins(self, file: str, field: str, entries: list[str], parents: tuple[str, ...]) -> None:
        """Checks the configurations of built-in plugins, as kustomize itself reads them: YAML parsers differ."""
        paths = []
        texts: dict[str, bytes] = {}
        for entry in entries:
            if _INLINE.search(entry):
                texts[path := self._unused_path("", texts)] = as_bytes(entry)
                check_aliases(f"{file}, {field}", entry)
            elif (path := self._load_entry(file, field, entry)) not in self.tree:
                self._prebuild_plugins(path, parents)
            paths.append(path)
        output = self._build_plugin_configs(paths, texts, f"{file}, {field}")
        for plugin in read_objects({f"{field} of {file}": output}):
            if plugin["apiVersion"] != "builtin" or plugin["kind"].startswith("Helm"):
                raise BadInput(
                    f"{file}: the operator does not run plugins such as {plugin['kind']} in {plugin['apiVersion']}: "
                    f"remove it from {field}"
                )
            check_patches(f"{file}, {field}", plugin, _PLUGIN_PATCH_FIELDS)
            self._collect_files(file, plugin, _PLUGIN_FILE_FIELDS)

    def _prebuild_plugins(self, folder: str, parents: tuple[str, ...]) -> None:
        """Replaces a kustomization of plugins by its result, so that kustomize later uses what has been checked."""
        file = kustomization_in(self.tree, folder)
        assert file is not None, "the caller has found it"
        if file in parents:
            raise BadInput(f"{parents[-1]}: its plugins are built from {file}, which needs them: remove this cycle")
        self.collect(file, parents)
        built = self._unused_path(folder, {})
        self.tree[built] = self._build_plugin_configs([folder], {}, file)
        self.tree[file] = json.dumps({"resources": [posixpath.basename(built)]}).encode()

    def _build_plugin_configs(self, paths: list[str], extra: Mapping[str, bytes], origin: str) -> bytes:
        folder = self._unused_path("", extra)
        content = json.dumps({"resources": [f"../{path}" for path in paths], **_KEEP_ALL}, ensure_ascii=False)
        return self.run({**self.tree, **extra, f"{folder}/{KUSTOMIZATION_FILES[0]}": as_bytes(content)}, folder, origin)

    def _unused_path(self, folder: str, extra: Mapping[str, bytes]) -> str:
        paths = (posixpath.join(folder, f".plugins-{number}") for number in count())
        return next(path for path in paths if not any(name.startswith(path) for name in (*self.tree, *extra)))

    def _load_entry(self, file: str, field: str, entry: str) -> str:
        """Returns the path in the source of a file or a base, and loads it."""
        path = resolve_path(posixpath.dirname(file), entry)
        if path is not None and path not in self.tree and not kustomization_in(self.tree, path):
            self.tree.update(self.load([path, *(posixpath.join(path, name) for name in KUSTOMIZATION_FILES)]))
        if _URL.match(entry) or (_GIT.match(entry) and path not in self.tree):
            problem = "is a remote address: copy its files into the source"
            if path is not None and kustomization_in(self.tree, path):
                problem = "is a remote address for kustomize: write ./ in front of it"
        elif path is None:
            problem = ""
        elif path not in self.tree and not kustomization_in(self.tree, path):
            problem = "is neither a file nor a folder with a kustomization, or .component-ignore leaves it out"
        else:
            is_data = field.endswith(_GENERATOR_FIELDS)
            if path in self.tree:
                self.used.contents[path] = self.tree[path]
                if is_data:
                    self.used.generator_inputs.setdefault(path, set()).add(field)
                else:
                    check_aliases(path, self.tree[path])
            return path
        rows = enumerate(as_text(self.tree[file]).split("\n"), 1)
        line = next((number for number, row in rows if entry in row), None)
        place = f'{file}{f", line {line}" if line else ""}: "{entry}" in {field}'
        raise BadInput(f"{place} {problem}") if problem else OutsideSourceError(place)


def field_entries(content: Any, fields: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    return ((field, entry) for field in fields for entry in _strings_at(content, field.casefold().split(".")))


def _strings_at(value: Any, keys: list[str]) -> Iterator[str]:
    """Yields the texts below these keys. Like Go, it ignores the case of keys."""
    if isinstance(value, list):
        for item in value:
            yield from _strings_at(item, keys)
    elif isinstance(value, dict):
        for key, item in value.items():
            if [key.casefold()] == keys[:1]:
                yield from _strings_at(item, keys[1:])
    elif value not in (None, "") and not keys:
        yield str(value)
