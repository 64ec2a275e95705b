"""Reads the objects of a folder, and renders each Component among them as `render` does."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

from hooks.cli.checkout.discovery import (
    find_contents,
    folders_of,
    has_manifest_suffix,
    is_component,
    path_of_component,
    visible_paths,
)
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin, Loaded, Severity, error, unchecked
from hooks.cli.checkout.folder import Checkout
from hooks.cli.checkout.roots import Child, Roots, as_manifests, read_roots, require_renderer
from hooks.cli.checkout.sources import OwnSources, source_of
from hooks.cli.commands.check.absent import report_absent
from hooks.cli.commands.check.encrypted import MaskedFiles
from hooks.cli.commands.check.schemas import SchemaCheck
from hooks.cli.commands.check.secret_values import has_encrypted_values, mask_input
from hooks.common.advice import Advice
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import read_values
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.text import list_first
from hooks.component.model.annotations import AnnotationReader
from hooks.component.model.faults import Fault
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import CRD
from hooks.component.model.profiles import expand_profile
from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.spec import ComponentSpec
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.remote_charts import (
    ChartAddress,
    ChartDownloadError,
    DownloadChart,
    find_chart_address,
    repository_of,
)
from hooks.component.render.fault import BadInput
from hooks.component.render.files import read_values_files
from hooks.component.render.pool import WorkerPool
from hooks.component.render.renderer import Renderer
from hooks.component.sources.blueprints import blueprint_of
from hooks.component.sources.flux_origins import artifacts_of
from hooks.component.sources.secrets import referenced_objects


class RepositoryReader:
    """`given` are objects that exist elsewhere, and are not checked. With `download`, it renders remote charts too.

    With `masks_secrets`, no render sees the value of a Secret.
    """

    def __init__(
        self,
        checkout: Checkout,
        given: Sequence[CheckedObject],
        namespace: str,
        facts: ClusterFacts,
        pool: WorkerPool,
        schemas: SchemaCheck,
        download: DownloadChart | None = None,
        masks_secrets: bool = False,
    ) -> None:
        self._masks_secrets = masks_secrets
        self._download = download
        self._checkout = checkout
        self._files = checkout.files
        self._folders = folders_of(checkout.files)
        self._namespace = namespace
        existing = (mask_input(obj.raw) if masks_secrets else obj.raw for obj in given)
        self._facts = facts._replace(objects=as_manifests(existing), may_have_other_apis=True)
        self._pool = pool
        self._schemas = schemas
        self._given = {obj.key: obj.raw for obj in given}
        self._reset()

    def _reset(self) -> None:
        self._known = dict(self._given)
        self._crds: list[Raw] = []
        self.objects: list[CheckedObject] = []
        self.unmanaged: list[CheckedObject] = []
        """The manifests that no Component applies, such as the placeholders of moved objects."""
        self.findings: list[CheckFinding] = []
        self.is_complete = True
        """No error has hidden any objects."""
        self.origins: list[FileOrigin] = []
        """The files and folders of the checkout that were read or rendered, also without success."""
        self.downloaded: set[Key] = set()
        """The Components whose files are not those of the checkout."""
        self.rendered: set[Key] = set()
        """The Components whose objects are among `objects`."""
        self.unread: set[str] = set()
        """The manifests and kustomizations of which some objects may be missing."""

    async def read(self) -> None:
        roots = await read_roots(self._checkout, self._namespace, self._facts, self._pool)
        while True:
            await self._read_from(roots)
            remaining = roots.without_folders_of(self._find_children())
            if len(remaining.units) == len(roots.units):
                break
            roots = remaining
            self._reset()
        self.findings += self._find_unmatched(find_contents(self._files, self._checkout.folder).charts)
        self.findings += self._find_left_out()

    async def _read_from(self, roots: Roots) -> None:
        objects, findings = roots.objects, roots.findings
        self.origins += (obj.origin for obj in objects)
        failed = [finding.subject for finding in findings if isinstance(finding.subject, FileOrigin)]
        self.origins += failed
        self.unread = {origin.path for origin in failed}
        waiting = self._add(objects, findings)
        tried: set[Key] = set()
        while waiting:  # one Component can provide the Secret or the Blueprint of another
            sources = OwnSources(self.objects, self._folders)
            ready = [component for component in waiting if not self._lacks_objects(component, sources)]
            batch = ready or waiting
            waiting = [component for component in waiting if ready and self._lacks_objects(component, sources)]
            for component in (item for item in batch if item.key not in tried):
                tried.add(component.key)
                if sources.folders_of([component]):
                    self.origins.append(FileOrigin(path_of_component(component.raw), component))
                waiting += self._add(*await self._render_component(component, sources))

    def _find_children(self) -> Iterator[Child]:
        sources = OwnSources(self.objects, self._folders)
        for obj in self.objects:
            if obj.origin.component and is_component(obj.raw):
                yield Child(obj.key, obj.origin.component.key, next(iter(sources.folders_of([obj])), None))

    def _find_unmatched(self, charts: Iterable[str]) -> Iterator[CheckFinding]:
        """Yields the sources that the files lack, and the charts that no Component uses."""
        components = [obj for obj in self.objects if is_component(obj.raw)]
        generated = {artifact for key, raw in self._known.items() for artifact in artifacts_of(key, raw)}
        for component in components:
            if (source := source_of(component)) and source not in self._known and source not in generated:
                yield self._report_source(source, component)
        used = {path_of_component(obj.raw) for obj in components}
        for chart in (chart for chart in charts if chart not in used and self.is_complete):
            yield unchecked("no Component that was found uses this chart", FileOrigin(chart))

    def _find_left_out(self) -> Iterator[CheckFinding]:
        """Yields the files that look like manifests, but that the operator does not read."""
        for link in visible_paths(self._checkout.files.skipped, self._files, self._checkout.folder):
            if has_manifest_suffix(link) or (self._checkout.top / link).is_dir():
                yield unchecked("it is left out, because a source contains only regular files", FileOrigin(link))

    def _report_source(self, source: Key, component: CheckedObject) -> CheckFinding:
        namesakes = [str(key) for key in self._known if key._replace(namespace=source.namespace) == source]
        if not namesakes:
            return report_absent(source, self._known, component)
        advice = "correct the Namespace in spec.sourceRef. If it exists elsewhere, pass it with -f"
        text = f"{source} is not in the files, but {list_first(namesakes)} is: {advice}"
        return error(text, component, "spec.sourceRef")

    def _report_input(self, key: Key, component: CheckedObject) -> CheckFinding:
        if any(obj.key == key for obj in self.objects):
            return unchecked(f"{key} is encrypted, so it is not rendered: pass a stand-in with -f", component, key.name)
        return report_absent(key, self._known, component, ", so it is not rendered")

    def _add(self, objects: list[CheckedObject], findings: list[CheckFinding]) -> list[CheckedObject]:
        """Returns the Components among the objects."""
        managed: list[CheckedObject] = []
        for obj in map(self._schemas.as_stored, objects):
            (self.unmanaged if _is_unmanaged(obj.raw) else managed).append(obj)
        self.objects += managed
        self.findings += findings
        has_errors = any(finding.severity is Severity.ERROR for finding in findings)
        if has_errors or any(map(self._schemas.has_misspelt_kind, managed)):
            self.is_complete = False
        self._known |= {obj.key: obj.raw for obj in managed if "sops" not in obj.raw}
        self._crds += (obj.raw for obj in managed if obj.key[:2] == CRD)
        return [obj for obj in managed if is_component(obj.raw)]

    def _missing_inputs(self, component: CheckedObject) -> list[Key]:
        return [key for key in inputs_of(component) if key not in self._known]

    def _lacks_objects(self, component: CheckedObject, sources: OwnSources) -> bool:
        needs_address = self._download is not None and source_of(component) and not sources.folders_of([component])
        return bool(self._missing_inputs(component) or (needs_address and not self._find_chart(component)))

    def _find_chart(self, component: CheckedObject) -> ChartAddress | None:
        key = source_of(component)
        if key is None or key not in self._known:
            return None
        repository = repository_of(self._known[key])
        return find_chart_address(self._known[key], self._known.get(repository) if repository else None)

    def _is_checked_later(self, component: CheckedObject) -> bool:
        """Says whether the Component or one of its inputs breaks its schema, which is reported for all objects."""
        keys = set(inputs_of(component))
        inputs = [obj for obj in self.objects if obj.key in keys and "sops" not in obj.raw] if keys else []
        return not all(map(self._schemas.is_valid, (component, *inputs)))

    async def _render_component(self, component: CheckedObject, sources: OwnSources) -> Loaded:
        require_renderer()
        from hooks.component.planning.offline import check_spec  # noqa: PLC0415 - it imports the Component operator

        if self._is_checked_later(component):
            self.is_complete = self.is_complete and "sops" in component.raw
            return [], []
        if fault := check_spec(component.raw):
            return [], [error(fault.text, component)]
        spec = component.raw["spec"]
        has_blueprint = "blueprint" in spec["sourceRef"]
        if missing := self._missing_inputs(component):
            reason = self._report_input(missing[0], component)
            objects, findings = await self._check_without_source(component, reason)
            is_readable = not has_blueprint and "decryption" not in spec and sources.folders_of([component])
            return objects, [*findings, *(self._check_values_files(component) if is_readable else ())]
        if not has_blueprint and not sources.folders_of([component]):
            if chart := self._find_chart(component):
                return await self._render_remote_chart(component, chart)
            text = "it is not rendered, because its source is not this repository, or lacks the folder in spec.path"
            if "fluxExternalArtifact" in spec["sourceRef"]:
                text = "it is not rendered, because only the cluster has the files of an ExternalArtifact"
            return await self._check_without_source(component, unchecked(text, component))
        if "decryption" not in spec:
            return await self._preview(component, spec, None if has_blueprint else self._files)
        if has_blueprint:
            text = "it is not rendered, because its Blueprint is encrypted"
            return await self._check_without_source(component, unchecked(text, component))
        masked = MaskedFiles(self._files, as_flux=dig(expand_profile(spec), "postBuild", "syntax") == "Flux")
        objects, findings = await self._preview(component, _without(spec, "decryption"), masked)
        return objects, [*findings, unchecked("its encrypted values are not read", component, "spec.decryption")]

    def _check_values_files(self, component: CheckedObject) -> Iterator[CheckFinding]:
        paths = component.raw["spec"].get("valuesFiles") or ()
        try:
            read_values(dict(read_values_files(self._files, path_of_component(component.raw), paths)), secret=True)
        except (BadInput, InvalidFileError) as fault:
            yield from (error(text, component) for text in fault.args)

    async def _render_remote_chart(self, component: CheckedObject, chart: ChartAddress) -> Loaded:
        if self._download is None:
            text = (
                "it is not rendered, because its source is not this repository: to get a chart, add --download-charts"
            )
            return await self._check_without_source(component, unchecked(text, component))
        try:
            files = await self._download(chart)
        except ChartDownloadError as failure:
            report = error if chart.is_certain else unchecked
            return await self._check_without_source(component, report(str(failure), component, "spec.sourceRef"))
        self.downloaded.add(component.key)
        return await self._preview(component, _without(component.raw["spec"], "decryption"), files)

    async def _check_without_source(self, component: CheckedObject, reason: CheckFinding) -> Loaded:
        """Renders an empty folder in place of the source, which still shows the mistakes in the Component itself."""
        spec = _without(expand_profile(component.raw["spec"]), "decryption", "valuesFiles")
        post_build = _without(spec.get("postBuild") or {}, "patches")
        if post_build.get("syntax") == "Flux":
            post_build = _without(post_build, "components")
        if self._missing_inputs(component):
            spec = _without(spec, "valuesFrom")
            post_build = _without(post_build, "substituteFrom")
        files = {posixpath.join(path_of_component(component.raw), ".keep"): b""}
        _, findings = await self._preview(component, spec | {"postBuild": post_build}, files)
        self.rendered.discard(component.key)
        return [], [reason, *findings]

    def _read_input(self, key: Key, spec: ComponentSpec) -> Raw:
        """Returns an object that a render reads. A stand-in replaces a Secret with an encrypted values file."""
        raw = self._known[key]
        return self._given.get(key, raw) if has_encrypted_values(raw, spec) else raw

    async def _preview(self, component: CheckedObject, spec: Raw, files: Mapping[str, bytes] | None) -> Loaded:
        from hooks.component.planning.offline import load_offline  # noqa: PLC0415 - it imports the Component operator

        parsed = ComponentSpec.model_validate(spec)
        referenced = [self._read_input(key, parsed) for key in inputs_of(component) if key in self._known]
        if self._masks_secrets:
            referenced = [mask_input(raw, parsed) for raw in referenced]
        elif encrypted := [Key.of(raw) for raw in referenced if has_encrypted_values(raw, parsed)]:
            text = f"its objects are not checked, because {encrypted[0]} is encrypted: pass a stand-in with -f"
            return [], [unchecked(text, component, "spec.valuesFrom")]
        inputs = [component.raw | {"spec": spec}, *referenced, *self._crds]
        try:
            offline = await load_offline(as_manifests(inputs), files, self._facts)
        except BadInput as fault:
            return [], [error(str(fault).removeprefix(f"{component.key}: "), component)]
        result = await offline.preview(Renderer(self._pool))
        if isinstance(result, Fault):
            hint = _suggest_stand_ins(offline.cluster.not_found)
            return [], [error(text, component)._replace(hint=hint) for text in _describe(result)]
        self.rendered.add(component.key)
        origin = FileOrigin(path_of_component(component.raw), component)
        objects = [CheckedObject(raw, origin, Key.of(raw) in result.shared) for raw in result.objects]
        findings = []
        for kind in sorted(offline.cluster.assumed_kinds):
            text = f"it looks up an unknown kind, which fails in a cluster without that API: add --api-versions {kind}"
            findings.append(unchecked(text, component))
        return objects, findings


def inputs_of(component: CheckedObject) -> Iterator[Key]:
    """Yields the Secrets, ConfigMaps and the Blueprint that the render of a Component reads."""
    with suppress(ValueError):  # the schema reports it
        spec, namespace = ComponentSpec.model_validate(component.raw.get("spec")), component.key.namespace
        names = referenced_objects(spec.model_copy(update={"kubeConfig": None, "decryption": None}))
        yield from (Key("", kind, namespace, name) for kind, name in sorted(names))
        if blueprint := blueprint_of(namespace, spec.sourceRef):
            yield Key(BLUEPRINT.group, BLUEPRINT.kind, *blueprint)


def _describe(fault: Fault) -> Sequence[str]:
    """Returns a text for each problem. A single one gets the first sentence of each advice."""
    if len(fault.details) > 1:
        return fault.details
    return [". ".join((fault.text.removesuffix("."), *map(_shorten, fault.advice)))]


def _suggest_stand_ins(not_found: Collection[str]) -> str:
    """A template may fail on purpose until its lookup finds something. Only the user knows whether it does."""
    if not not_found:
        return ""
    return f"If the templates need {list_first(sorted(not_found))} from the cluster, pass a stand-in with -f"


def _shorten(advice: Advice) -> str:
    """Omits the command for a live object if an earlier sentence says what to change in the files."""
    first, _, rest = advice.action.partition(". ")
    return first if advice.command and rest else str(advice)


def _is_unmanaged(raw: Raw) -> bool:
    annotations = {name: value or "" for name, value in annotations_of(raw).items()}
    return AnnotationReader(annotations).is_unmanaged(raw)


def _without(fields: Raw, *names: str) -> Raw:
    return {name: value for name, value in fields.items() if name not in names}
