"""Reads which version a source of Flux has. Flux can be installed and removed at any time."""

from __future__ import annotations

from typing import NamedTuple

from hooks.component.model.faults import Fault, missing
from hooks.component.model.spec import SourceRef
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources.source import identified
from hooks.kube.objects import Objects
from hooks.meta.conditions import by_type
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource

GROUP = "source.toolkit.fluxcd.io"


class Kind(NamedTuple):
    field: str
    """Its field in `spec.sourceRef`."""
    name: str
    plural: str


KINDS = (
    Kind("fluxGitRepository", "GitRepository", "gitrepositories"),
    Kind("fluxOciRepository", "OCIRepository", "ocirepositories"),
    Kind("fluxBucket", "Bucket", "buckets"),
    Kind("fluxHelmChart", "HelmChart", "helmcharts"),
)


class FluxSource(NamedTuple):
    namespace: str
    name: str
    kind: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"

    def serves(self, url: str) -> bool:
        """Returns whether an artifact is one of this source. Flux keeps those of each source in one folder."""
        return f"/{self.kind.lower()}/{self.namespace}/{self.name}/" in url


def source_of(namespace: str, ref: SourceRef) -> FluxSource | None:
    """Returns the source of Flux that a Component in this Namespace names."""
    for kind in KINDS:
        if named := getattr(ref, kind.field):
            return FluxSource(named.namespace or namespace, named.name, kind.name)
    return None


async def served(kind: str, objects: Objects, deadline: Deadline, fresh: bool = False) -> Resource | KubeFailure | None:
    """Returns the kind in the version that the cluster prefers; None if it is not installed."""
    resources = await objects.resources(deadline, fresh)
    if isinstance(resources, KubeFailure):
        return resources
    found = resources.find(GROUP, kind)
    return found if found or fresh else await served(kind, objects, deadline, fresh=True)


async def current(
    source: FluxSource, objects: Objects, deadline: Deadline, fresh: bool = False
) -> SourceStatus | Fault | KubeFailure:
    """Returns the version that the source has now, if it is ready."""
    resource = await served(source.kind, objects, deadline, fresh)
    if resource is None:
        return missing(f"the cluster has no kind {source.kind} in {GROUP}: install Flux, or change spec.sourceRef")
    if isinstance(resource, KubeFailure):
        return resource
    live = await objects.get(resource, source.namespace, source.name, deadline)
    if isinstance(live, KubeFailure):  # the kind, or this version of it, may have been removed a moment ago
        return live if fresh or live.throttled else await current(source, objects, deadline, fresh=True)
    if live is None:
        return missing(f"{source} does not exist: create it, or change spec.sourceRef")
    return _version(source, live)


def _version(source: FluxSource, live: Raw) -> SourceStatus | Fault:
    meta, status = live["metadata"], live.get("status") or {}
    ready = by_type(status.get("conditions")).get("Ready")
    if ready is None:
        return missing(f"{source} has no condition Ready: waiting for Flux")
    seen, generation = ready.get("observedGeneration", 0), meta.get("generation")
    if seen != generation:
        return missing(f"{source} has generation {generation}, but its condition Ready is for {seen}: waiting for Flux")
    if ready.get("status") != "True":
        return missing(f"{source} is not ready ({ready.get('message') or ready.get('reason')}): waiting for Flux")
    if not status.get("artifact"):
        return missing(f"{source} has no status.artifact: waiting for Flux")
    parts = {name: status["artifact"].get(name) for name in ("url", "digest", "revision")}
    if lacking := [f"status.artifact.{name}" for name, value in parts.items() if not value]:
        return missing(f"{source} has no {' and no '.join(lacking)}: waiting for Flux")
    return identified(Artifact(**parts), meta["uid"], generation, meta.get("annotations") or None)
