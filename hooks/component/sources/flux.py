"""Reads which version a source of Flux has. Flux can be installed and removed at any time."""

from __future__ import annotations

import re
from typing import NamedTuple

from hooks.component.model.faults import Fault, missing
from hooks.component.model.spec import SourceRef
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources.source import Failing, identified
from hooks.kube.objects import Objects
from hooks.meta.conditions import by_type
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource

GROUP = "source.toolkit.fluxcd.io"
UNSEEN = -1
"""The default of `status.observedGeneration`."""
_CHART = re.compile(r"(?:pulled|packaged) '[^']*' chart with version '([^']+)'")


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
    source: FluxSource, last: SourceStatus | None, objects: Objects, deadline: Deadline, fresh: bool = False
) -> SourceStatus | Failing | Fault | KubeFailure:
    """Returns the version that the source has now, if it is ready. `last` is the one that the Component has."""
    resource = await served(source.kind, objects, deadline, fresh)
    if resource is None:
        return missing(f"the cluster has no kind {source.kind} in {GROUP}: install Flux, or change spec.sourceRef")
    if isinstance(resource, KubeFailure):
        return resource
    live = await objects.get(resource, source.namespace, source.name, deadline)
    if isinstance(live, KubeFailure):  # the kind, or this version of it, may have been removed a moment ago
        return live if fresh or live.throttled else await current(source, last, objects, deadline, fresh=True)
    if live is None:
        return missing(f"{source} does not exist: create it, or change spec.sourceRef")
    return _version(source, live, last)


def _version(source: FluxSource, live: Raw, last: SourceStatus | None = None) -> SourceStatus | Failing:
    status = live.get("status") or {}
    parts = {name: (status.get("artifact") or {}).get(name) for name in ("url", "digest", "revision")}
    if lack := _unready(live) or _lacking(parts):
        return Failing(missing(f"{source} {lack}: waiting for Flux"), outdated=not _only_fetching_fails(live, last))
    return _identified(Artifact(**parts), live)


def _identified(artifact: Artifact, live: Raw) -> SourceStatus:
    meta = live["metadata"]
    return identified(artifact, meta["uid"], meta.get("generation"), meta.get("annotations") or None)


def _unready(live: Raw) -> str | None:
    """Says why the artifact may not be the one that the spec asks for.

    Flux writes the conditions first, and the rest of the status with a second request.
    """
    status, generation = live.get("status") or {}, live["metadata"].get("generation")
    ready = by_type(status.get("conditions")).get("Ready")
    if ready is None:
        return "has no condition Ready"
    if (seen := ready.get("observedGeneration", 0)) != generation:
        return f"has generation {generation}, but its condition Ready is for {seen}"
    if ready.get("status") != "True":
        return f"is not ready ({ready.get('message') or ready.get('reason')})"
    if (seen := status.get("observedGeneration", UNSEEN)) not in (UNSEEN, generation):
        return f"has generation {generation}, but its status is for {seen}"
    # A HelmChart that has waited for its version has observed this generation already, with the old artifact.
    told, stored = _CHART.match(ready.get("message") or ""), (status.get("artifact") or {}).get("revision")
    if told and stored and told[1] != stored:
        return f"is ready with version {told[1]}, but its artifact is still {stored}"
    return None


def _lacking(parts: Raw) -> str | None:
    lacking = [f"status.artifact.{name}" for name, value in parts.items() if not value]
    if len(lacking) == len(parts):
        return "has no status.artifact"
    return f"has no {' and no '.join(lacking)}" if lacking else None


def _only_fetching_fails(live: Raw, last: SourceStatus | None) -> bool:
    """Says whether Flux has failed, and the last version is the newest that it has fetched for the present spec."""
    status, generation = live.get("status") or {}, live["metadata"].get("generation")
    conditions, artifact = by_type(status.get("conditions")), status.get("artifact")
    if not (last and last.artifact) or conditions.get("Ready", {}).get("status") != "False":
        return False
    if artifact and artifact.get("digest") != last.artifact.digest:
        return False
    # An annotation, as `flux reconcile` sets it, changes the digest. Then only Flux knows that the spec is the same.
    stored_for = conditions.get("ArtifactInStorage", {}).get("observedGeneration")
    return _identified(last.artifact, live).digest == last.digest or stored_for == generation
