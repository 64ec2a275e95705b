"""Reads which version a source of Flux has. Flux can be installed and removed at any time."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import quote

from hooks.common.http import URL
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.conditions import condition_of, conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import one_line
from hooks.component.model.faults import missing, refused
from hooks.component.model.kinds import FLUX_SOURCE_GROUP
from hooks.component.model.spec import ObjectRef
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources.download import ArchiveAddress
from hooks.component.sources.interface import CurrentVersion, Source, SourceRequest, download_archive
from hooks.component.sources.source import FailingSource, Fetch, ResolveResult, source_status
from hooks.component.sources.untrusted_http import is_allowed, is_url
from hooks.kube.interface import ClusterClient

GROUP = FLUX_SOURCE_GROUP
EXTERNAL_ARTIFACT = "ExternalArtifact"
"""Another controller than the source controller writes such a source. It answers no request to fetch."""
CHART_LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
"""The media type of a chart in a registry."""
BUILT_KINDS = ("HelmChart", EXTERNAL_ARTIFACT)
"""Flux builds these kinds from other sources, so their paths are not those of a repository."""
FETCH_REQUEST = "reconcile.fluxcd.io/requestedAt"
"""Each new value of this annotation makes Flux fetch at once."""
SOURCE_IGNORE = ".sourceignore"
"""Lists the files that Flux leaves out of an artifact."""
NOT_OBSERVED = -1
"""The default of `status.observedGeneration`."""
_ORIGIN_REVISION = "org.opencontainers.image.revision"
_MAX_ORIGIN_LENGTH = 300
_CHART_VERSION = re.compile(r"(?:pulled|packaged) '[^']*' chart with version '([^']+)'")


class FluxKind(NamedTuple):
    field: str
    """Its field in `spec.sourceRef`."""
    name: str
    plural: str
    has_packaged_chart: bool | None = False
    """As in `SourceType`."""


KINDS = (
    FluxKind("fluxGitRepository", "GitRepository", "gitrepositories"),
    FluxKind("fluxOciRepository", "OCIRepository", "ocirepositories", has_packaged_chart=None),
    FluxKind("fluxBucket", "Bucket", "buckets"),
    FluxKind("fluxHelmChart", "HelmChart", "helmcharts", has_packaged_chart=True),
    FluxKind("fluxExternalArtifact", EXTERNAL_ARTIFACT, "externalartifacts", has_packaged_chart=None),
)


@dataclass(frozen=True)
class FluxSource(Source):
    namespace: str
    name: str
    kind: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"

    @classmethod
    def of(cls, kind: str, namespace: str, ref: ObjectRef) -> "FluxSource":
        return cls(ref.namespace or namespace, ref.name, kind)

    @property
    def object_key(self) -> Key:
        return Key(GROUP, self.kind, self.namespace, self.name)

    async def find_kind(self, client: ClusterClient, fresh: bool = False) -> ApiResource | None:
        """Returns the kind in the version that the cluster prefers; None if it is not installed."""
        resources = await client.resources(fresh)
        found = resources.find(GROUP, self.kind)
        return found if found or fresh else await self.find_kind(client, fresh=True)

    def is_watched(self, related: Iterable[str]) -> bool:
        """Metacontroller keeps the rules for 20 minutes, also if Flux is installed meanwhile (mc §4.1)."""
        return any(f".{GROUP}/" in group for group in related)

    async def read_current(
        self, request: SourceRequest, last: SourceStatus | None, fresh: bool = False
    ) -> CurrentVersion:
        resource = await self.find_kind(request.access.client, fresh)
        if resource is None:
            flux = "Flux 2.7 or later" if self.kind == EXTERNAL_ARTIFACT else "Flux"
            return missing(f"the cluster has no kind {self.kind} in {GROUP}: install {flux}, or change spec.sourceRef")
        try:
            live = await request.access.client.get(resource, self.namespace, self.name)
        except RequestFailed as error:
            if fresh or error.failure.throttled:
                raise
            # The kind, or this version of it, may have been removed a moment ago.
            return await self.read_current(request, last, fresh=True)
        if live is None:
            return missing(f"{self} does not exist: create it, or change spec.sourceRef")
        return read_version(self, live, last)

    async def load(self, request: SourceRequest, version: SourceStatus, artifact: Artifact) -> ResolveResult:
        url, servers = artifact.url or "", request.access.artifact_servers()
        if not is_allowed(url, servers):
            return refused(
                f"{self} has its artifact at {server_of(url)}, which the operator's setting artifact-servers does not "
                "list: if that is Flux's source controller, add it to the chart's value options.artifactServers"
            )
        # Flux lets the role edit write the status of a source, and serves all artifacts without credentials.
        if (folder := self.own_folder(url)) is None:
            writer = "source-watcher" if self.kind == EXTERNAL_ARTIFACT else "source controller"
            return refused(
                f"{self}: status.artifact.url is not in the folder of this source, {self._folder}: let Flux's "
                f"{writer} write that status"
            )
        address = ArchiveAddress(url, artifact.digest or "", allowed=(folder,))
        return await download_archive(self, request, version, address, str(self))

    def owns_artifact(self, url: str) -> bool:
        """Returns whether an artifact is one of this source. Flux keeps those of each source in one folder."""
        return self._folder in url

    def own_folder(self, url: str) -> str | None:
        """Returns the URL of the folder of this source, if the file is certainly in it.

        The file can be in a subfolder, because the name of a chart in an OCI registry can contain a slash.
        """
        if not is_url(url):
            return None
        prefix, found, _ = URL(url).path.partition(self._folder)
        if not found:
            return None
        folder = server_of(url) + quote(prefix + found)
        return folder if is_allowed(url, (folder,)) else None

    @property
    def _folder(self) -> str:
        return f"/{self.kind.lower()}/{self.namespace}/{self.name}/"


def server_of(url: str) -> str:
    return f"{URL(url).scheme}://{URL(url).netloc.decode()}" if is_url(url) else "an invalid URL"


def read_version(source: FluxSource, live: Raw, last: SourceStatus | None = None) -> SourceStatus | FailingSource:
    """Returns the version of a live source, or why it has none."""
    status = live.get("status") or {}
    parts = {name: (status.get("artifact") or {}).get(name) for name in ("url", "digest", "revision")}
    if problem := _unready_reason(live) or _describe_missing(parts):
        outdated = not _is_only_fetch_failing(live, last)
        return FailingSource(missing(f"{source} {problem}: waiting for Flux"), outdated, _classify_fetch(live))
    return _source_status(Artifact(**parts), live)


def _source_status(artifact: Artifact, live: Raw) -> SourceStatus:
    meta = live["metadata"]
    status = source_status(artifact, meta["uid"], meta.get("generation"), _effective_annotations(live) or None)
    origin = dig(live, "status", "artifact", "metadata", _ORIGIN_REVISION)
    return status.model_copy(update={"originRevision": one_line(str(origin), _MAX_ORIGIN_LENGTH)}) if origin else status


def _effective_annotations(live: Raw) -> Raw:
    """Returns the annotations, in which a request to fetch counts only when Flux has answered it.

    Otherwise, the request for a commit with a fix would first start a new attempt with the old files.
    """
    annotations = dict(live["metadata"].get("annotations") or {})
    if FETCH_REQUEST in annotations and not dig(live, "spec", "suspend"):
        del annotations[FETCH_REQUEST]
        if handled := dig(live, "status", "lastHandledReconcileAt"):
            annotations[FETCH_REQUEST] = handled
    return annotations


def _unready_reason(live: Raw) -> str | None:
    """Says why the artifact may not be the one that the spec asks for.

    Flux writes the conditions first, and the rest of the status with a second request.
    """
    status, generation = live.get("status") or {}, live["metadata"].get("generation")
    ready = conditions_by_type(status.get("conditions")).get("Ready")
    if ready is None:
        return "has no Ready condition"
    if (observed := ready.get("observedGeneration", 0)) != generation:
        return f"has generation {generation}, but its Ready condition is for {observed}"
    if ready.get("status") != "True":
        return f"is not ready ({ready.get('message') or ready.get('reason')})"
    if (observed := status.get("observedGeneration", NOT_OBSERVED)) not in (NOT_OBSERVED, generation):
        return f"has generation {generation}, but its status is for {observed}"
    # A HelmChart that has waited for its version has observed this generation already, with the old artifact.
    reported, stored = _CHART_VERSION.match(ready.get("message") or ""), (status.get("artifact") or {}).get("revision")
    if reported and stored and reported[1] != stored:
        return f"is ready with version {reported[1]}, but its artifact is still {stored}"
    return None


def _classify_fetch(live: Raw) -> Fetch:
    """Flux sets Ready to Unknown while it builds an artifact, and to False if it has failed."""
    status, generation = live.get("status") or {}, live["metadata"].get("generation")
    ready = condition_of(status, "Ready")
    if ready.get("status") == "False":
        return Fetch.FAILED
    has_same_spec = status.get("observedGeneration") == generation == ready.get("observedGeneration")
    return Fetch.ROUTINE if has_same_spec and ready.get("status") == "Unknown" else Fetch.UNFINISHED


def _describe_missing(parts: Raw) -> str | None:
    lacking = [f"status.artifact.{name}" for name, value in parts.items() if not value]
    if len(lacking) == len(parts):
        return "has no status.artifact"
    return f"has no {' and no '.join(lacking)}" if lacking else None


def _is_only_fetch_failing(live: Raw, last: SourceStatus | None) -> bool:
    """Says whether Flux has failed, and the last version is the newest that it has fetched for the current spec."""
    status, generation = live.get("status") or {}, live["metadata"].get("generation")
    conditions, artifact = conditions_by_type(status.get("conditions")), status.get("artifact")
    if not (last and last.artifact) or conditions.get("Ready", {}).get("status") != "False":
        return False
    if artifact and artifact.get("digest") != last.artifact.digest:
        return False
    # An annotation, as `flux reconcile` sets it, changes the digest. Then only Flux knows that the spec is the same.
    stored_for = conditions.get("ArtifactInStorage", {}).get("observedGeneration")
    return _source_status(last.artifact, live).digest == last.digest or stored_for == generation
