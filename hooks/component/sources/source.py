"""The result of resolving a source: its version and its files, or why they are not available."""

from collections.abc import Mapping
from enum import Enum, auto
from typing import Any, NamedTuple

from hooks.component.model.faults import Fault, missing
from hooks.component.model.gojson import go_digest
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, SourceStatus


class Fetch(Enum):
    """Why the newest version of a source is not available."""

    FAILED = auto()
    UNFINISHED = auto()
    """The source has a new spec, or its files are still being downloaded."""
    ROUTINE = auto()
    """Flux has found a new commit, and stores it. Until then, the last version is still the current one."""


class Staleness(NamedTuple):
    """Why a Component continues with the source version in its status."""

    text: str
    revision: str
    """The revision of that version."""
    outdated: bool
    """The source asks for another version, or may do so. Otherwise it has only failed to look for a newer one."""
    fetch: Fetch = Fetch.FAILED


class FetchedSource(NamedTuple):
    """A version of a source. `status` is the Component's `status.sourceRef`; its digest is part of the Component's."""

    status: SourceStatus
    files: Mapping[str, str | bytes]
    """Content of each file by its path."""
    stale: Staleness | None = None
    sensitive: tuple[bytes, ...] = ()
    """The content of files that come from a Secret."""


class FailingSource(NamedTuple):
    """A source exists, but cannot say which version it has now."""

    fault: Fault
    outdated: bool = False
    """As in `Staleness`."""
    fetch: Fetch = Fetch.FAILED


ResolveResult = FetchedSource | Fault


def source_from_files(artifact: Artifact, files: Mapping[str, str | bytes]) -> FetchedSource:
    return FetchedSource(source_status(artifact), files)


def source_status(artifact: Artifact, *extra: Any) -> SourceStatus:
    """Returns `status.sourceRef`. Its digest changes with each field of the artifact and with `extra`."""
    return SourceStatus(artifact=artifact, digest=go_digest(*extra, artifact.url, artifact.digest, artifact.revision))


def check_pin(spec: ComponentSpec, artifact: Artifact) -> Fault | None:
    """Returns a fault if the spec pins a digest or revision that the source does not have."""
    pins = (("digest", spec.digest, artifact.digest), ("revision", spec.revision, artifact.revision))
    for field, wanted, found in pins:
        if wanted and wanted != found:
            return missing(f"spec.{field} is {wanted}, but the source has {found}: waiting until they match")
    return None
