"""Reads the objects of a folder, and renders each Component among them as `render` does."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

from hooks.cli.check.discovery import (
    find_contents,
    folders_of,
    has_remote_base,
    is_component,
    outermost,
    path_of_component,
)
from hooks.cli.check.encrypted import MaskedFiles
from hooks.cli.check.findings import CheckedObject, CheckFinding, FileOrigin, Severity, error, report_absent, unchecked
from hooks.cli.check.schemas import SchemaCheck
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import find_objects
from hooks.common.text import list_first
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.faults import Fault
from hooks.component.model.kinds import CRD
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.model.spec import ComponentSpec, SourceRef
from hooks.component.model.status import Key
from hooks.component.planning.offline import ClusterFacts, load_offline
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import WorkerPool
from hooks.component.render.renderer import Renderer
from hooks.component.sources import flux
from hooks.component.sources.blueprints import blueprint_of
from hooks.component.sources.registry import find_source
from hooks.component.sources.secrets import referenced_objects

Loaded = tuple[list[CheckedObject], list[CheckFinding]]


class _Sources:
    """Knows which sources stand for this repository: those for which a Component names one of its folders."""

    def __init__(self, objects: Sequence[CheckedObject], folders: Collection[str]) -> None:
        self._urls = {obj.key: dig(obj.raw, "spec", "url") for obj in objects if obj.key.group == flux.GROUP}
        uses = list(self._uses(objects))
        of_git = {self._identity(source) for source, _ in uses if source.kind == "GitRepository"}
        # With a single Git repository, a path that does not exist is a mistake rather than a sign of another source.
        self._own = {self._identity(source) for source, path in uses if path and path in folders}
        self._own = self._own or (of_git if len(of_git) == 1 else set())

    def folders_of(self, objects: Iterable[CheckedObject]) -> list[str]:
        """Returns the folders of this repository that the Components among the objects render."""
        return [path for source, path in self._uses(objects) if self._identity(source) in self._own]

    def _identity(self, source: Key) -> str:
        return str(self._urls.get(source) or source)

    @staticmethod
    def _uses(objects: Iterable[CheckedObject]) -> Iterator[tuple[Key, str]]:
        for obj in (obj for obj in objects if is_component(obj.raw)):
            if (source := _source_of(obj)) and source.kind != "HelmChart":
                yield source, path_of_component(obj.raw)


def _source_of(component: CheckedObject) -> Key | None:
    with suppress(ValueError):  # the schema reports it
        ref = SourceRef.model_validate(dig(component.raw, "spec", "sourceRef"))
        if isinstance(source := find_source(component.key.namespace, ref), flux.FluxSource):
            return Key(flux.GROUP, source.kind, source.namespace, source.name)
    return None


class RepositoryReader:
    """`files` are those of the whole repository. `given` are objects that exist elsewhere, and are not checked."""

    def __init__(
        self,
        files: Mapping[str, bytes],
        given: Sequence[CheckedObject],
        namespace: str,
        facts: ClusterFacts,
        pool: WorkerPool,
    ) -> None:
        self._files, self._folders, self._namespace = files, folders_of(files), namespace
        self._facts, self._pool = facts, pool
        self._known = {obj.key: obj.raw for obj in given}
        self._crds = [obj.raw for obj in given if obj.key[:2] == CRD]
        self.objects: list[CheckedObject] = []
        self.findings: list[CheckFinding] = []

    async def read(self, folder: str, schemas: SchemaCheck) -> None:
        contents = find_contents(self._files, folder)
        units = {path: self._read_file(path) for path in contents.manifests}
        for path in self._outermost(units | dict.fromkeys(contents.kustomizations, ([], []))):
            units[path] = units.get(path) or await self._build(path)
        waiting = [component for path in self._outermost(units) for component in self._add(*units[path])]
        rendered: set[Key] = set()
        while waiting:  # one Component can provide the Secret or the Blueprint of another
            sources = _Sources(self.objects, self._folders)
            ready = [component for component in waiting if not self._missing_inputs(component)]
            batch, waiting = ready or waiting, [item for item in waiting if ready and self._missing_inputs(item)]
            for component in (item for item in batch if item.key not in rendered and schemas.is_valid(item)):
                rendered.add(component.key)
                waiting += self._add(*await self._render_component(component, sources))
        self.findings += self._find_unmatched(contents.charts)

    def _find_unmatched(self, charts: Iterable[str]) -> Iterator[CheckFinding]:
        """Yields the sources that the files lack, and the charts that no Component uses."""
        components = [obj for obj in self.objects if is_component(obj.raw)]
        for component in components:
            if (source := _source_of(component)) and source not in self._known:
                yield self._report_source(source, component)
        used = {path_of_component(obj.raw) for obj in components}
        is_complete = not any(finding.severity is Severity.ERROR for finding in self.findings)
        for chart in (chart for chart in charts if chart not in used and is_complete):
            yield unchecked("no Component that was found uses this chart", FileOrigin(chart))

    def _report_source(self, source: Key, component: CheckedObject) -> CheckFinding:
        namesakes = [str(key) for key in self._known if key._replace(namespace=source.namespace) == source]
        if not namesakes:
            return report_absent(source, self._known, component)
        advice = "correct the Namespace in spec.sourceRef. If it exists elsewhere, pass it with -f"
        text = f"{source} is not in the files, but {list_first(namesakes)} is: {advice}"
        return error(text, component, "spec.sourceRef")

    def _outermost(self, units: Mapping[str, Loaded]) -> list[str]:
        sources = _Sources([obj for objects, _ in units.values() for obj in objects], self._folders)
        return outermost({unit: sources.folders_of(objects) for unit, (objects, _) in units.items()})

    def _add(self, objects: list[CheckedObject], findings: list[CheckFinding]) -> list[CheckedObject]:
        """Returns the Components among the objects."""
        self.objects += objects
        self.findings += findings
        self._known |= {obj.key: obj.raw for obj in objects if "sops" not in obj.raw}
        self._crds += (obj.raw for obj in objects if obj.key[:2] == CRD)
        return [obj for obj in objects if is_component(obj.raw)]

    def _read_file(self, path: str) -> Loaded:
        objects, faults = find_objects({path: self._files[path]})
        found, findings = with_namespace((raw for _, raw in objects), FileOrigin(path), self._namespace)
        if faults and b"{{" in self._files[path]:
            return [], [unchecked("it looks like a template, but no Component in the folder uses it", FileOrigin(path))]
        return found, [*(error(fault, FileOrigin(path)) for fault in faults), *findings]

    async def _build(self, folder: str) -> Loaded:
        """Builds a kustomization in the worker, through a Component that stands for `kubectl apply -k`."""
        spec = {"sourceRef": {"blueprint": {"name": "files"}}, "path": folder, "skipTemplates": True}
        raw = {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, "metadata": {"name": "files"}, "spec": spec}
        offline = await load_offline(_manifests([raw]), self._files, self._facts)
        result = await offline.render(Renderer(self._pool))
        if result.fault:
            report = unchecked if has_remote_base(self._files, folder) else error
            return [], [report(result.fault, FileOrigin(folder))]
        return with_namespace(result.objects, FileOrigin(folder), self._namespace)

    def _inputs(self, component: CheckedObject) -> Iterator[Key]:
        with suppress(ValueError):  # the schema reports it
            spec, namespace = ComponentSpec.model_validate(component.raw.get("spec")), component.key.namespace
            names = referenced_objects(spec.model_copy(update={"kubeConfig": None, "decryption": None}))
            yield from (Key("", kind, namespace, name) for kind, name in sorted(names))
            if blueprint := blueprint_of(namespace, spec.sourceRef):
                yield Key(BLUEPRINT.group, BLUEPRINT.kind, *blueprint)

    def _missing_inputs(self, component: CheckedObject) -> list[Key]:
        return [key for key in self._inputs(component) if key not in self._known]

    async def _render_component(self, component: CheckedObject, sources: _Sources) -> Loaded:
        has_blueprint = dig(component.raw, "spec", "sourceRef", "blueprint")
        if missing := self._missing_inputs(component):
            return [], [report_absent(missing[0], self._known, component, ", so it is not rendered")]
        if not has_blueprint and not sources.folders_of([component]):
            text = "it is not rendered, because its source is not this repository, or lacks the folder in spec.path"
            return [], [unchecked(text, component)]
        if not component.raw["spec"].get("decryption"):
            return await self._preview(component, component.raw, None if has_blueprint else self._files)
        if has_blueprint:
            return [], [unchecked("it is not rendered, because its Blueprint is encrypted", component)]
        spec = {name: value for name, value in component.raw["spec"].items() if name != "decryption"}
        objects, findings = await self._preview(component, component.raw | {"spec": spec}, MaskedFiles(self._files))
        return objects, [*findings, unchecked("its encrypted values are not read", component, "spec.decryption")]

    async def _preview(self, component: CheckedObject, raw: Raw, files: Mapping[str, bytes] | None) -> Loaded:
        inputs = [raw, *(self._known[key] for key in self._inputs(component)), *self._crds]
        try:
            offline = await load_offline(_manifests(inputs), files, self._facts)
        except BadInput as fault:
            return [], [error(str(fault).removeprefix(f"{component.key}: "), component)]
        renderer = Renderer(self._pool)
        result = await offline.preview(renderer)
        if isinstance(result, Fault):
            # A template may fail on purpose until its lookup finds something.
            looks_up = any(query[0] in ("object", "list") for query in (await offline.render(renderer)).queries)
            report, cause = (unchecked, "its lookups find nothing here, and ") if looks_up else (error, "")
            return [], [report(f"{cause}{text}", component) for text in result.details]
        origin = FileOrigin(path_of_component(component.raw), component)
        return [CheckedObject(raw, origin) for raw in result.objects], []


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


def _manifests(objects: Iterable[Raw]) -> list[Manifest]:
    return [found for raw in objects if isinstance(found := read_manifest(raw, 0), Manifest)]
