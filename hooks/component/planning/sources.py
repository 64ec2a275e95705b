"""Decides which files a Component gets in a plan: those of the checkout, those in the cluster, or unknown ones."""

import posixpath
from contextlib import suppress
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.text import list_first
from hooks.component.archive import CHART_FILE
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.model.diff import changed_fields
from hooks.component.model.spec import ComponentSpec
from hooks.component.planning.local_files import Files, LocalFiles
from hooks.component.planning.remote_charts import ChartAddress, DownloadChart, find_chart_address, repository_of
from hooks.component.planning.shadow import ShadowCluster
from hooks.component.sources.flux import EXTERNAL_ARTIFACT, FluxSource
from hooks.component.sources.flux_origins import artifacts_of, origins_of
from hooks.component.sources.interface import Source
from hooks.component.sources.registry import find_source

_FETCH_OPTIONS = ("interval", "timeout", "secretRef", "certSecretRef", "proxySecretRef", "serviceAccountName")
"""The fields of a Flux source that do not affect which files it has."""
_FIXED_REFS = ("tag", "semver", "commit", "digest")
_DEFAULT_BRANCHES = ("main", "master")


class UnknownResultError(Exception):
    """What the Component would do depends on something that nobody has yet, such as the files of a new version."""


class _Versions(NamedTuple):
    """A Flux source as it is now, and as the plan has left it."""

    live: Raw | None
    planned: Raw | None


class PlannedSources:
    """`own` shows the objects as the plan has written them. `download` gets a chart in place of Flux."""

    def __init__(self, own: ShadowCluster, download: DownloadChart | None = None) -> None:
        self.download = download
        self._own = own
        self._live: dict[Key, Raw | None] = {}
        self._sources: list[Source] = []
        self.local: LocalFiles | None = None
        self.notes: list[str] = []

    async def use(self, local: LocalFiles) -> None:
        """Lets the folder stand for its sources. Of several refs of one repository, a commit changes only one."""
        self.local = local
        self._sources = list(local.sources)
        specs = {source: await self._spec(source) for source in local.sources if isinstance(source, FluxSource)}
        following = [source for source, spec in specs.items() if not _is_fixed(spec)]
        on_default = [source for source in following if _branch(specs[source]) in _DEFAULT_BRANCHES]
        chosen = on_default or following
        if chosen and (others := [str(source) for source in specs if source not in chosen]):
            self._sources = [*chosen]
            names = list_first(list(map(str, chosen)))
            self.notes.append(f"the checkout stands for {names}, and not for the ref of {list_first(others)}")

    async def is_local(self, namespace: str, spec: ComponentSpec) -> bool:
        """Says whether the folder is the next version of the Component's source."""
        source = find_source(namespace, spec.sourceRef)
        if source is None or self.local is None:
            return False
        if self.local.is_whole_checkout and (spec.revision or spec.digest):
            return False
        return await self._stands_for(source)

    async def explain_unknown(self, namespace: str, spec: ComponentSpec) -> str | None:
        """Says why Flux would fetch files that the plan does not have."""
        source = find_source(namespace, spec.sourceRef)
        if not isinstance(source, FluxSource):
            return None
        is_local = await self.is_local(namespace, spec)
        if is_local and not (self.local and self.local.is_whole_checkout):
            return None
        if source.kind == EXTERNAL_ARTIFACT and (cause := await self._explain_new_artifact(source)):
            return cause
        live, planned = await self._read(source.object_key)
        if planned is None:
            return None
        if live is None:
            return None if is_local else f"{source} is new, and Flux has not fetched its files yet"
        if fields := _changed_fields(live, planned):
            return f"{source} changes in {list_first(fields)}, and Flux has not fetched those files yet"
        return await self._explain_new_chart(source, planned) if source.kind == "HelmChart" else None

    async def find_chart(self, namespace: str, spec: ComponentSpec, *, is_fetched: bool) -> ChartAddress | None:
        """Returns the chart that Flux has fetched for a Component, or else the one that it would fetch."""
        source = find_source(namespace, spec.sourceRef)
        if not isinstance(source, FluxSource) or spec.revision or spec.digest:
            return None
        live, planned = await self._read(source.object_key)
        if planned is None:
            return None
        repository = None
        if key := repository_of(planned):
            repository = (await self._read(key)).planned
        revision = str(dig(live, "status", "artifact", "revision") or "") if is_fetched else ""
        return find_chart_address(planned, repository, revision)

    async def _explain_new_chart(self, source: FluxSource, chart: Raw) -> str | None:
        """Flux builds a HelmChart from another source, which can be the checkout itself."""
        reference = dig(chart, "spec", "sourceRef") or {}
        origin = FluxSource(source.namespace, str(reference.get("name")), str(reference.get("kind")))
        live, planned = await self._read(origin.object_key)
        if live and planned and (fields := _changed_fields(live, planned)):
            return f"{source} comes from {origin}, which changes in {list_first(fields)}"
        if self.local is None or not await self._stands_for(origin):
            return None
        built = str(dig(chart, "status", "artifact", "revision") or "").partition("+")[0]
        follows_commits = dig(chart, "spec", "reconcileStrategy") == "Revision"
        if follows_commits or built != _chart_version(self.local.files, str(dig(chart, "spec", "chart"))):
            return f"Flux builds {source} from this commit"
        return None

    async def _explain_new_artifact(self, source: FluxSource) -> str | None:
        """An ExternalArtifact can change with its generator, and with each source that the generator reads."""
        artifact = source.object_key
        written = self._own.state.objects
        chain = [artifact, *(key for key, raw in written.items() if raw and artifact in artifacts_of(key, raw))]
        for key in chain:
            live, planned = await self._read(key)
            if planned is None:
                continue
            if key != artifact and live is None:
                return f"{source} comes from {key}, which is new"
            if key != artifact and live and (fields := _changed_fields(live, planned)):
                return f"{source} comes from {key}, which changes in {list_first(fields)}"
            if self.local and await self._stands_for(FluxSource(key.namespace, key.name, key.kind)):
                return f"Flux builds {source} from this commit"
            chain += [origin for origin in origins_of(key, planned) if origin not in chain]
        return None

    async def _stands_for(self, source: Source) -> bool:
        """Teams often have a GitRepository of their own for the same branch."""
        if source in self._sources:
            return True
        if not isinstance(source, FluxSource) or source.kind != "GitRepository":
            return False
        spec = await self._spec(source)
        others = [await self._spec(other) for other in self._sources if isinstance(other, FluxSource)]
        return "url" in spec and any(_location(spec) == _location(other) for other in others)

    async def _spec(self, source: FluxSource) -> Raw:
        return dig((await self._read(source.object_key)).planned, "spec") or {}

    async def _read(self, key: Key) -> _Versions:
        """An object that cannot be read counts as missing. Resolving the source reports the cause."""
        if key not in self._live:
            real = self._own.real
            try:
                self._live[key] = await ApiAccess(await real.resources(), real).get(key)
            except RequestFailed:
                self._live[key] = None
        return _Versions(self._live[key], self._own.state.objects.get(key, self._live[key]))


def _changed_fields(live: Raw, planned: Raw) -> list[str]:
    fields = (path for path in changed_fields(live, planned) if path.startswith("spec."))
    return [path for path in fields if path.split(".")[1] not in _FETCH_OPTIONS]


def _is_fixed(spec: Raw) -> bool:
    return any(dig(spec, "ref", name) for name in _FIXED_REFS)


def _branch(spec: Raw) -> str:
    """Flux follows `master` by default."""
    return str(dig(spec, "ref", "name") or dig(spec, "ref", "branch") or "master").removeprefix("refs/heads/")


def _location(spec: Raw) -> tuple[object, ...]:
    url = str(spec.get("url")).rstrip("/").removesuffix(".git")
    return url, _branch(spec), *(dig(spec, "ref", name) for name in _FIXED_REFS)


def _chart_version(files: Files, folder: str) -> str | None:
    path = posixpath.normpath(posixpath.join(folder.strip("/"), CHART_FILE))
    with suppress(KeyError, InvalidFileError):
        return str(read_map(path, files[path]).get("version"))
    return None
