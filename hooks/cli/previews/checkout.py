"""Reads what `plan FOLDER` previews: the root objects of a checkout, and the sources that stand for it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import aclosing
from pathlib import Path
from secrets import token_bytes
from typing import NamedTuple

from hooks.cli.checkout.discovery import folders_of, is_component, parents_of, path_of_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Severity
from hooks.cli.checkout.folder import open_checkout, open_commit
from hooks.cli.checkout.roots import Child, Roots, read_roots, with_namespace
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.checkout.sources import OwnSources, source_of
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.component_lookup import component_path
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.usage.render import KUBE_VERSION
from hooks.common.clock import SystemClock
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.component.model.component import Component, read_component
from hooks.component.model.owners import has_owner
from hooks.component.model.parents import parent_of
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.local_files import LocalFiles
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Worker, WorkerPool
from hooks.component.sources.flux import BUILT_KINDS, FluxSource

Documents = list[tuple[str, Raw]]
"""Objects, each with the name of its file."""


class CheckoutRoots(NamedTuple):
    """`objects` are those that no Component renders, as far as the files alone show that."""

    objects: list[CheckedObject]
    loose: Roots
    """The manifests that the user applies. A plan narrows them down as it learns what Components render."""
    files: SourceFolder
    folder: str
    """The planned folder, relative to the top of the repository."""
    namespace: str
    """The Namespace of the objects whose manifests have none."""

    @property
    def errors(self) -> list[str]:
        return [_describe(finding) for finding in self.loose.findings if finding.severity is Severity.ERROR]

    @property
    def notes(self) -> list[str]:
        """Names the manifests that the plan leaves out."""
        unread = (finding for finding in self.loose.findings if finding.severity is not Severity.ERROR)
        notes = [f"not planned: {_describe(finding)}" for finding in unread]
        if encrypted := [str(obj.key) for obj in self.loose.objects if "sops" in obj.raw]:
            notes.append(f"not planned, because it is encrypted and no Component applies it: {list_first(encrypted)}")
        return notes

    def documents(self) -> Documents:
        return [(obj.origin.path, obj.raw) for obj in self.loose.objects if "sops" not in obj.raw]

    def local_files(self, live_components: Iterable[Raw]) -> LocalFiles:
        """Returns the checkout with its sources. A repository without Components is known only from the live ones."""
        sources = [*_own_sources(self.objects, self.files), *map(_flux_source, self.find_appliers(live_components))]
        return LocalFiles(self.files, list(dict.fromkeys(filter(None, sources))), is_whole_checkout=True)

    def without_applied(self, live_components: Sequence[Raw]) -> CheckoutRoots:
        """Leaves out the folders that live Components apply. Only the plan of such a Component shows what it prunes."""
        applied = {path_of_component(raw) for raw in self.find_appliers(live_components)}
        loose = self.loose.only(path for path in self.loose.units if applied.isdisjoint((path, *parents_of(path))))
        sources = self.local_files(live_components).sources
        components = ((raw, _flux_source(raw) in sources) for raw in live_components)
        return self._replace(loose=loose).without_children(components)

    def without_children(self, components: Iterable[tuple[Raw, bool]]) -> CheckoutRoots:
        """Leaves out the folders of the children among the Components. Each comes with whether it has these files."""
        children = [
            Child(Key.of(raw), parent, path_of_component(raw) if uses_checkout else None)
            for raw, uses_checkout in components
            if (parent := parent_of(raw))
        ]
        return self._replace(loose=self.loose.without_folders_of(children))

    def find_appliers(self, live_components: Iterable[Raw]) -> list[Raw]:
        """Returns the live Components that have applied objects from their folder in the checkout.

        That leaves out the roots of the checkout, unless a Component applies their manifests.
        """
        keys_by_folder: dict[str, set[Key]] = defaultdict(set)
        for obj in self.objects:
            for place in (obj.origin.path, *parents_of(obj.origin.path)):
                keys_by_folder[place].add(obj.key)
        keys = {obj.key for obj in self.objects}
        others = (raw for raw in live_components if Key.of(raw) not in keys or has_owner(raw))
        with_source = (raw for raw in others if _flux_source(raw))
        return [raw for raw in with_source if _has_applied_any(raw, keys_by_folder[path_of_component(raw)])]


async def read_checkout(folder: Path, top: Path | None, namespace: str, worker: Worker) -> CheckoutRoots:
    """Finds the objects as `check` does. Raises `CannotPlan`, `InvalidFileError` and `OSError`.

    If there are Components, the caller must report `errors`, because a file may turn out to be a template of a child.
    """
    facts = ClusterFacts(KUBE_VERSION, (), 1, token_bytes(32), SystemClock().now())
    try:
        checkout = open_checkout(folder, top)
        async with aclosing(WorkerPool([worker])) as pool:
            roots = await read_roots(checkout, namespace, facts, pool)
    except BadInput as error:
        raise CannotPlan(str(error)) from None
    readable = [obj for obj in roots.objects if "sops" not in obj.raw]
    found = CheckoutRoots(readable, roots, checkout.files, checkout.folder, namespace)
    if found.errors and not any(is_component(obj.raw) for obj in readable):
        raise CannotPlan(*found.errors)
    return found


async def is_applied_by_component(cluster: CommandClient, checkout: CheckoutRoots, notes: list[str]) -> bool:
    """Says whether a Component in the cluster is known to apply the checkout.

    A failed list only adds a note, because a user with only cloud objects need not have access to Components.
    """
    try:
        found = await cluster.list_items(component_path(""))
    except RequestFailed as error:
        own = await if_readable(cluster.list_items(component_path(checkout.namespace)))
        if own and checkout.find_appliers(own):
            return True
        notes.append(f"if a Component applies this checkout, the plan does not show what it would prune: {error}")
        return False
    return bool(checkout.find_appliers(found or ()))


def replace_source(documents: Documents, folder: Path, namespace: str) -> LocalFiles:
    """Returns the folder of `--files`, with the sources for which a Component names one of its folders."""
    is_git = any(dig(raw, "spec", "sourceRef", "fluxGitRepository") for _, raw in documents)
    files = open_commit(folder) if is_git else SourceFolder(folder)
    objects, _ = with_namespace((raw for _, raw in documents), FileOrigin(""), namespace)
    return LocalFiles(files, _own_sources(objects, files))


def _own_sources(objects: Sequence[CheckedObject], files: SourceFolder) -> list[FluxSource]:
    return OwnSources(objects, folders_of(files)).sources


def _flux_source(component: Raw) -> FluxSource | None:
    source = source_of(CheckedObject(component, FileOrigin("")))
    if source is None or source.kind in BUILT_KINDS:
        return None
    return FluxSource(source.namespace, source.name, source.kind)


def _has_applied_any(component: Raw, keys: set[Key]) -> bool:
    parsed = read_component(component) if keys else None
    return isinstance(parsed, Component) and any(item.key in keys for item in parsed.status.inventory)


def _describe(finding: CheckFinding) -> str:
    origin = finding.subject if isinstance(finding.subject, FileOrigin) else finding.subject.origin
    return finding.text if finding.text.startswith(origin.path) else f"{origin.path}: {finding.text}"
