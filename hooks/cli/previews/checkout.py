"""Reads what `plan FOLDER` previews: the root objects of a checkout, and the sources that stand for it."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import aclosing
from pathlib import Path
from secrets import token_bytes
from typing import NamedTuple

from hooks.cli.checkout.discovery import folders_of, parents_of, path_of_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Severity
from hooks.cli.checkout.folder import open_checkout, open_commit
from hooks.cli.checkout.roots import read_roots, with_namespace
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.checkout.sources import OwnSources, source_of
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.usage.render import KUBE_VERSION
from hooks.common.clock import SystemClock
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.status import Key
from hooks.component.planning.offline import ClusterFacts
from hooks.component.planning.sources import LocalFiles
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Worker, WorkerPool
from hooks.component.sources.flux import FluxSource

Documents = list[tuple[str, Raw]]
"""Objects, each with the name of its file."""


class CheckoutRoots(NamedTuple):
    """`objects` are those that no Component in the checkout renders."""

    objects: list[CheckedObject]
    files: SourceFolder
    notes: list[str]
    folder: str
    """The planned folder, relative to the top of the repository."""
    namespace: str
    """The Namespace of the objects whose manifests have none."""

    def local_files(self, live_components: Iterable[Raw]) -> LocalFiles:
        """Returns the checkout with its sources. A repository without Components is known only from the live ones."""
        sources = [*_own_sources(self.objects, self.files), *map(_flux_source, self.find_appliers(live_components))]
        return LocalFiles(self.files, list(dict.fromkeys(filter(None, sources))), is_whole_checkout=True)

    def documents(self, live_components: Iterable[Raw] = ()) -> Documents:
        """Returns the objects, except those in the folder of a live Component whose own manifest is elsewhere.

        That Component applies them, and only its plan shows what it prunes.
        """
        rendered = {path_of_component(raw) for raw in self.find_appliers(live_components)}
        roots = (obj for obj in self.objects if rendered.isdisjoint(_places_of(obj)))
        return [(obj.origin.path, obj.raw) for obj in roots]

    def find_appliers(self, live_components: Iterable[Raw]) -> list[Raw]:
        """Returns the live Components outside the checkout that have applied objects from their folder in it."""
        keys_by_folder: dict[str, set[Key]] = defaultdict(set)
        for obj in self.objects:
            for place in _places_of(obj):
                keys_by_folder[place].add(obj.key)
        keys = {obj.key for obj in self.objects}
        outside = (raw for raw in live_components if Key.of(raw) not in keys and _flux_source(raw))
        return [raw for raw in outside if _has_applied_any(raw, keys_by_folder[path_of_component(raw)])]


async def read_checkout(folder: Path, top: Path | None, namespace: str, worker: Worker) -> CheckoutRoots:
    """Finds the objects as `check` does. Raises `CannotPlan`, `InvalidFileError` and `OSError`."""
    facts = ClusterFacts(KUBE_VERSION, (), 1, token_bytes(32), SystemClock().now())
    try:
        checkout = open_checkout(folder, top)
        async with aclosing(WorkerPool([worker])) as pool:
            objects, findings = await read_roots(checkout, namespace, facts, pool)
    except BadInput as error:
        raise CannotPlan(str(error)) from None
    if errors := [_describe(finding) for finding in findings if finding.severity is Severity.ERROR]:
        raise CannotPlan(*errors)
    notes = [f"not planned: {_describe(finding)}" for finding in findings]
    if encrypted := [str(obj.key) for obj in objects if "sops" in obj.raw]:
        notes.append(f"not planned, because it is encrypted and no Component applies it: {list_first(encrypted)}")
    readable = [obj for obj in objects if "sops" not in obj.raw]
    return CheckoutRoots(readable, checkout.files, notes, checkout.folder, namespace)


def replace_source(documents: Documents, folder: Path, namespace: str) -> LocalFiles:
    """Returns the folder of `--files`, with the sources for which a Component names one of its folders."""
    is_git = any(dig(raw, "spec", "sourceRef", "fluxGitRepository") for _, raw in documents)
    files = open_commit(folder) if is_git else SourceFolder(folder)
    objects, _ = with_namespace((raw for _, raw in documents), FileOrigin(""), namespace)
    return LocalFiles(files, _own_sources(objects, files))


def _own_sources(objects: Sequence[CheckedObject], files: SourceFolder) -> list[FluxSource]:
    return OwnSources(objects, folders_of(files)).sources


def _places_of(obj: CheckedObject) -> tuple[str, ...]:
    return obj.origin.path, *parents_of(obj.origin.path)


def _flux_source(component: Raw) -> FluxSource | None:
    source = source_of(CheckedObject(component, FileOrigin("")))
    if source is None or source.kind == "HelmChart":
        return None
    return FluxSource(source.namespace, source.name, source.kind)


def _has_applied_any(component: Raw, keys: set[Key]) -> bool:
    parsed = read_component(component) if keys else None
    return isinstance(parsed, Component) and any(item.key in keys for item in parsed.status.inventory)


def _describe(finding: CheckFinding) -> str:
    origin = finding.subject if isinstance(finding.subject, FileOrigin) else finding.subject.origin
    return finding.text if finding.text.startswith(origin.path) else f"{origin.path}: {finding.text}"
