"""Finds the manifests in a folder that are applied as they are, and the kustomizations that nothing else includes.

The other files count only through a render: those of charts, the bases and patches of kustomizations, and all that is
in the path of a Component.
"""

from __future__ import annotations

import json
import posixpath
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import NamedTuple, TypeVar

from hooks.aruba.model.phases import GROUP as CLOUD_GROUP
from hooks.cli.checkout.inputs import KUSTOMIZATIONS, SUFFIXES
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.text import normalize_text
from hooks.component.archive import CHART_FILE
from hooks.component.model.resources import COMPONENT
from hooks.component.render.files import IGNORE_FILE, MAX_FOLDER_BYTES, apply_ignore_file, resolve_path, size_of

_Node = TypeVar("_Node")
_FIELD = re.compile(r"""(?im)(?:^|[{,])[ \t]*["']?(apiVersion|kind|metadata)["']?[ \t]*:""")
_OWN_API = re.compile(rf"\b({re.escape(CLOUD_GROUP)}|{re.escape(COMPONENT.group)})/v\d")
_REMOTE_BASE = re.compile(r"""(?m)^\s*-\s+["']?(\w+://|git@|github\.com/)""")
_PATH = re.compile(r"[\w./@+-]+")


class FolderContents(NamedTuple):
    manifests: list[str]
    kustomizations: list[str]
    charts: list[str]


def find_contents(files: Mapping[str, bytes], folder: str) -> FolderContents:
    paths = visible_paths(files, files, folder)
    charts = {posixpath.dirname(path) for path in paths if posixpath.basename(path) == CHART_FILE}
    paths = [path for path in paths if charts.isdisjoint(parents_of(path))]
    kustomizations = {posixpath.dirname(path): path for path in paths if posixpath.basename(path) in KUSTOMIZATIONS}
    included = {path for file in kustomizations.values() for path in _named_paths(file, files[file])}
    candidates = (path for path in paths if has_manifest_suffix(path) and path not in included)
    plain = (path for path in candidates if posixpath.dirname(path) not in kustomizations)
    return FolderContents(
        [path for path in plain if is_searchable(files, path) and _is_manifest(normalize_text(files[path]))],
        sorted(kustomizations.keys() - included),
        sorted(chart for chart in charts if charts.isdisjoint(parents_of(chart))),
    )


def visible_paths(paths: Iterable[str], files: Mapping[str, bytes], folder: str) -> list[str]:
    """Returns the paths in a folder that are not hidden, and that `.component-ignore` at the top does not list."""
    prefix = f"{folder}/" if folder else ""
    rules = {IGNORE_FILE: files[IGNORE_FILE]} if IGNORE_FILE in files else {}
    candidates = set(paths)
    listing = dict.fromkeys(candidates, b"") | rules
    wanted = sorted(candidates.intersection(apply_ignore_file(listing, IGNORE_FILE)))
    return [path for path in wanted if path.startswith(prefix) and "/." not in f"/{path.removeprefix(prefix)}"]


def is_searchable(files: Mapping[str, bytes], path: str) -> bool:
    """Whether a search for manifests reads the file. No render would accept a larger one."""
    return size_of(files, path) <= MAX_FOLDER_BYTES


def has_manifest_suffix(path: str) -> bool:
    """Accepts a suffix in capitals too, as the Component operator does."""
    return path.lower().endswith(SUFFIXES)


def _is_manifest(text: str) -> bool:
    """Other tools use `apiVersion` and `kind` too, but rarely with `metadata`. A damaged manifest of ours counts."""
    text = re.sub("[\0\udcff\udcfe]", "", text)  # the parser says what is wrong with damaged UTF-16
    with suppress(ValueError, RecursionError):
        if isinstance(document := json.loads(text), dict) and not _FIELD.search(json.dumps(dict.fromkeys(document))):
            return False  # it only mentions these fields further down, as a JSON Schema does
    fields = {name.lower() for name in _FIELD.findall(text)}
    return len(fields) == 3 or bool(fields and _OWN_API.search(text))


def _named_paths(file: str, content: bytes) -> Iterator[str]:
    """Reads words rather than YAML, because the kustomization of a Component can be a template."""
    folder, text = posixpath.dirname(file), re.sub(r"(?m)(^|\s)#.*", "", normalize_text(content))
    paths = (resolve_path(folder, word) for word in _PATH.findall(text))
    return (path for path in paths if path is not None and path != folder)


def included_paths(files: Mapping[str, bytes], folders: Iterable[str]) -> set[str]:
    """Returns the folders, and the files and folders that their kustomizations include, also indirectly."""
    found: set[str] = set()
    waiting = list(folders)
    while waiting:
        if (folder := waiting.pop()) in found:
            continue
        found.add(folder)
        for file in (posixpath.join(folder, name) for name in KUSTOMIZATIONS):
            if file in files:
                waiting += _named_paths(file, files[file])
    return found


def has_remote_base(files: Mapping[str, bytes], folder: str) -> bool:
    """Says whether a kustomization needs the network. kubectl can apply it, although a Component cannot."""
    contents = (files.get(posixpath.join(folder, name), b"") for name in KUSTOMIZATIONS)
    return any(_REMOTE_BASE.search(normalize_text(content)) for content in contents)


def parents_of(path: str) -> Iterator[str]:
    """Yields the folders above a path, up to the top, whose path is empty."""
    while path:
        yield (path := posixpath.dirname(path))


def is_component(raw: Raw) -> bool:
    return (raw["apiVersion"], raw["kind"]) == (COMPONENT.api_version, COMPONENT.kind)


def path_of_component(raw: Raw) -> str:
    """Returns `spec.path` in its normal form, unless it leads out of the source."""
    path = str(dig(raw, "spec", "path") or "")
    return path if (folder := resolve_path("", path.strip("/"))) is None else folder


def outermost(units: Mapping[str, Collection[str]], others: Iterable[str] = ()) -> list[str]:
    """Returns the files and folders that no Component of another one renders. `units` has the paths that each renders.

    `others` are further rendered paths. A unit that is inside its own path, directly or through other units, counts as
    outermost, because something else must have applied it.
    """
    above = {unit: {unit, *parents_of(unit)} for unit in units}
    paths_below: dict[str, set[str]] = defaultdict(set)
    for unit, paths in units.items():
        for place in above[unit]:
            paths_below[place].update(paths)
    rendered = {*others, *(path for paths in units.values() for path in paths)}
    return [
        unit
        for unit, paths in units.items()
        if above[unit].isdisjoint(rendered) or reachable(paths, paths_below) & above[unit]
    ]


def reachable(starts: Iterable[_Node], edges: Mapping[_Node, Iterable[_Node]]) -> set[_Node]:
    """Returns these nodes of a graph, and all nodes to which they lead."""
    found: set[_Node] = set()
    waiting = list(starts)
    while waiting:
        if (node := waiting.pop()) not in found:
            found.add(node)
            waiting += edges.get(node, ())
    return found


def folders_of(paths: Iterable[str]) -> frozenset[str]:
    return frozenset(folder for path in paths for folder in parents_of(path))
