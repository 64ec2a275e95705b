"""Reads the root objects of a checkout: those that no Component of the same repository renders.

The files show only the Components that are written out in them. A child that a template or a kustomization produces is
known only after a render, so `check` and `plan` then remove its folder from the roots, and start again.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

from hooks.cli.checkout.discovery import (
    find_contents,
    folders_of,
    has_manifest_suffix,
    has_remote_base,
    is_searchable,
    outermost,
    reachable,
    visible_paths,
)
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Loaded, error, unchecked
from hooks.cli.checkout.folder import Checkout
from hooks.cli.checkout.ignore_rules import GIT_IGNORE
from hooks.cli.checkout.sources import OwnSources
from hooks.cli.installation.operators import check_installed
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import find_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.kinds import CRD
from hooks.component.model.resources import COMPONENT
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.render.files import MAX_FOLDER_BYTES
from hooks.component.render.pool import WorkerPool
from hooks.component.render.renderer import Renderer


class Child(NamedTuple):
    """A Component that another Component applies."""

    key: Key
    parent: Key
    folder: str | None
    """The folder that it renders, unless it has another source than the checkout."""


class Roots(NamedTuple):
    units: Mapping[str, Loaded]
    """The objects and mistakes of each manifest and kustomization, by its path."""
    unread: list[CheckFinding]

    @property
    def objects(self) -> list[CheckedObject]:
        return [obj for objects, _ in self.units.values() for obj in objects]

    @property
    def findings(self) -> list[CheckFinding]:
        return [*(finding for _, findings in self.units.values() for finding in findings), *self.unread]

    def only(self, paths: Iterable[str]) -> Roots:
        return self._replace(units={path: self.units[path] for path in paths})

    def without_folders_of(self, children: Iterable[Child]) -> Roots:
        """Leaves out what these children render, except for the manifests of their own ancestors."""
        by_parent: dict[Key, list[Key]] = defaultdict(list)
        folders: dict[Key, set[str]] = defaultdict(set)
        for child in children:
            by_parent[child.parent].append(child.key)
            if child.folder is not None:
                folders[child.key].add(child.folder)
        rendered = {}
        for path, (objects, _) in self.units.items():
            descendants = reachable((key for obj in objects for key in by_parent.get(obj.key, ())), by_parent)
            rendered[path] = {folder for key in descendants for folder in folders.get(key, ())}
        return self.only(outermost(rendered, set().union(*folders.values())))


async def read_roots(checkout: Checkout, namespace: str, facts: ClusterFacts, pool: WorkerPool) -> Roots:
    """Returns the objects of the manifests and kustomizations that are applied as they are, and their mistakes.

    Objects without a Namespace are put into `namespace`. Raises BadInput if an ignore file is invalid, and OSError.
    """
    files = checkout.files
    folders = folders_of(files)
    contents = find_contents(files, checkout.folder)
    units = {path: _read_file(files, path, namespace) for path in contents.manifests}
    unbuilt: dict[str, Loaded] = {path: ([], []) for path in contents.kustomizations}
    for path in _outermost(units | unbuilt, folders):
        if path in unbuilt:
            units[path] = await _build(files, path, namespace, facts, pool)
    return Roots(units, list(_find_unread(checkout))).only(_outermost(units, folders))


def _find_unread(checkout: Checkout) -> Iterator[CheckFinding]:
    """Yields the files that may have manifests, but are not read."""
    files = checkout.files
    for path in visible_paths(files, files, checkout.folder):
        if has_manifest_suffix(path) and not is_searchable(files, path):
            yield unchecked(f"it is not read, because it has more than {MAX_FOLDER_BYTES >> 20} MiB", FileOrigin(path))
    for doubt in files.describe_doubts():
        yield unchecked(doubt, FileOrigin(GIT_IGNORE))


def _outermost(units: Mapping[str, Loaded], folders: Collection[str]) -> list[str]:
    sources = OwnSources([obj for objects, _ in units.values() for obj in objects], folders)
    return outermost({unit: sources.folders_of(objects) for unit, (objects, _) in units.items()})


def _read_file(files: Mapping[str, bytes], path: str, namespace: str) -> Loaded:
    origin = FileOrigin(path)
    objects, faults = find_objects({path: files[path]})
    if faults and b"{{" in files[path]:
        return [], [unchecked("it looks like a template, but no Component in the folder uses it", origin)]
    found, findings = with_namespace((raw for _, raw in objects), origin, namespace)
    return found, [*(error(fault, origin) for fault in faults), *findings]


async def _build(
    files: Mapping[str, bytes], folder: str, namespace: str, facts: ClusterFacts, pool: WorkerPool
) -> Loaded:
    """Builds a kustomization in the worker, through a Component that stands for `kubectl apply -k`."""
    require_renderer()
    from hooks.component.planning.offline import load_offline  # noqa: PLC0415 - it imports the Component operator

    spec = {"sourceRef": {"blueprint": {"name": "files"}}, "path": folder, "skipTemplates": True}
    raw = {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, "metadata": {"name": "files"}, "spec": spec}
    offline = await load_offline(as_manifests([raw]), files, facts)
    result = await offline.render(Renderer(pool))
    if result.fault:
        report = unchecked if has_remote_base(files, folder) else error
        return [], [report(result.fault, FileOrigin(folder))]
    return with_namespace(result.objects, FileOrigin(folder), namespace)


def require_renderer() -> None:
    """Raises InvalidFileError without the extra `component`. Only Components and kustomizations need it."""
    if problem := check_installed("component"):
        raise InvalidFileError(problem)


def with_namespace(objects: Iterable[Raw], origin: FileOrigin, namespace: str) -> Loaded:
    """Validates the fields that all objects have, and puts those without a Namespace into the default one."""
    found: Loaded = [], []
    for position, raw in enumerate(objects, 1):
        manifest = read_manifest(raw, position)
        if isinstance(manifest, Manifest):
            own = "" if manifest.kind in ("Namespace", CRD[1]) else manifest.namespace or namespace
            found[0].append(CheckedObject(raw | {"metadata": raw["metadata"] | {"namespace": own}}, origin))
        else:
            found[1].extend(error(text, origin) for text in manifest)
    return found


def as_manifests(objects: Iterable[Raw]) -> list[Manifest]:
    """Returns the objects as manifests, and leaves out those that are invalid."""
    return [found for raw in objects if isinstance(found := read_manifest(raw, 0), Manifest)]
