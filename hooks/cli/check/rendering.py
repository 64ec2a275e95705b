"""Reads the objects of a folder, and renders each Component among them as `render` does."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

from hooks.cli.check.absent import report_absent
from hooks.cli.check.encrypted import MaskedFiles
from hooks.cli.check.schemas import SchemaCheck
from hooks.cli.shared.checkout.discovery import (
    find_contents,
    folders_of,
    is_component,
    path_of_component,
)
from hooks.cli.shared.checkout.findings import (
    CheckedObject,
    CheckFinding,
    FileOrigin,
    Loaded,
    Severity,
    error,
    unchecked,
)
from hooks.cli.shared.checkout.folder import Checkout
from hooks.cli.shared.checkout.roots import as_manifests, read_roots
from hooks.cli.shared.checkout.sources import OwnSources, source_of
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.model.faults import Fault
from hooks.component.model.kinds import CRD
from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Key
from hooks.component.planning.offline import ClusterFacts, load_offline
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import WorkerPool
from hooks.component.render.renderer import Renderer
from hooks.component.sources.blueprints import blueprint_of
from hooks.component.sources.secrets import referenced_objects


class RepositoryReader:
    """`given` are objects that exist elsewhere, and are not checked."""

    def __init__(
        self,
        checkout: Checkout,
        given: Sequence[CheckedObject],
        namespace: str,
        facts: ClusterFacts,
        pool: WorkerPool,
    ) -> None:
        self._checkout = checkout
        self._files = checkout.files
        self._folders = folders_of(checkout.files)
        self._namespace = namespace
        self._facts, self._pool = facts, pool
        self._known = {obj.key: obj.raw for obj in given}
        self._crds = [obj.raw for obj in given if obj.key[:2] == CRD]
        self.objects: list[CheckedObject] = []
        self.findings: list[CheckFinding] = []

    async def read(self, schemas: SchemaCheck) -> None:
        roots = await read_roots(self._checkout, self._namespace, self._facts, self._pool)
        waiting = self._add(*roots)
        rendered: set[Key] = set()
        while waiting:  # one Component can provide the Secret or the Blueprint of another
            sources = OwnSources(self.objects, self._folders)
            ready = [component for component in waiting if not self._missing_inputs(component)]
            batch, waiting = ready or waiting, [item for item in waiting if ready and self._missing_inputs(item)]
            for component in (item for item in batch if item.key not in rendered and schemas.is_valid(item)):
                rendered.add(component.key)
                waiting += self._add(*await self._render_component(component, sources))
        self.findings += self._find_unmatched(find_contents(self._files, self._checkout.folder).charts)

    def _find_unmatched(self, charts: Iterable[str]) -> Iterator[CheckFinding]:
        """Yields the sources that the files lack, and the charts that no Component uses."""
        components = [obj for obj in self.objects if is_component(obj.raw)]
        for component in components:
            if (source := source_of(component)) and source not in self._known:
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

    def _add(self, objects: list[CheckedObject], findings: list[CheckFinding]) -> list[CheckedObject]:
        """Returns the Components among the objects."""
        self.objects += objects
        self.findings += findings
        self._known |= {obj.key: obj.raw for obj in objects if "sops" not in obj.raw}
        self._crds += (obj.raw for obj in objects if obj.key[:2] == CRD)
        return [obj for obj in objects if is_component(obj.raw)]

    def _inputs(self, component: CheckedObject) -> Iterator[Key]:
        with suppress(ValueError):  # the schema reports it
            spec, namespace = ComponentSpec.model_validate(component.raw.get("spec")), component.key.namespace
            names = referenced_objects(spec.model_copy(update={"kubeConfig": None, "decryption": None}))
            yield from (Key("", kind, namespace, name) for kind, name in sorted(names))
            if blueprint := blueprint_of(namespace, spec.sourceRef):
                yield Key(BLUEPRINT.group, BLUEPRINT.kind, *blueprint)

    def _missing_inputs(self, component: CheckedObject) -> list[Key]:
        return [key for key in self._inputs(component) if key not in self._known]

    async def _render_component(self, component: CheckedObject, sources: OwnSources) -> Loaded:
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
            offline = await load_offline(as_manifests(inputs), files, self._facts)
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
