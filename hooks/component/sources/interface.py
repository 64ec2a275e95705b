"""`Source`, the interface of all types of source, and what a source can use to read its files."""

from collections.abc import Callable, Iterable
from typing import NamedTuple, Protocol

from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.component.model.faults import Fault
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources.cache import ArchiveCache
from hooks.component.sources.download import ArchiveAddress
from hooks.component.sources.source import FailingSource, FetchedSource, ResolveResult
from hooks.component.sources.throttles import SourceThrottles, throttle_fault
from hooks.component.sources.unpacker import Unpacker
from hooks.component.sources.untrusted_http import AllowedUrls, Throttled
from hooks.kube.interface import ClusterClient

CurrentVersion = SourceStatus | FailingSource | ResolveResult
"""A version whose files are still to be loaded, a version with its files, or the reason why there is none."""


class SourceAccess(NamedTuple):
    """The clients, caches and settings that all sources share."""

    client: ClusterClient
    http: AsyncClient
    unpacker: Unpacker
    cache: ArchiveCache
    throttles: SourceThrottles
    may_store: Callable[[], bool]
    allowed_urls: Callable[[], AllowedUrls]
    artifact_servers: Callable[[], AllowedUrls]


class SourceRequest(NamedTuple):
    """The request of one Component for its files. `namespace` is that of the Component."""

    access: SourceAccess
    namespace: str
    spec: ComponentSpec


class Source(Protocol):
    """The source that a Component names. `str()` names it in messages. The defaults fit a source that is no object."""

    async def read_current(self, request: SourceRequest, last: SourceStatus | None) -> CurrentVersion:
        """Returns the version that the source has now. `last` is the version that the Component has."""

    async def load(self, request: SourceRequest, version: SourceStatus, artifact: Artifact) -> ResolveResult:
        """Returns the files of a current or an earlier version, whose artifact is `artifact`."""

    def owns_artifact(self, url: str) -> bool:
        """Returns whether the URL is that of a version of this source."""

    @property
    def object_key(self) -> Key | None:
        """The object that has the files."""
        return None

    @property
    def throttle_key(self) -> str:
        """Identifies the source in `status.sourceWait`."""
        return str(self)

    def check_allowed(self, access: SourceAccess) -> Fault | None:
        """Says why a setting for this type of source forbids the source."""
        return None

    async def find_kind(self, client: ClusterClient) -> ApiResource | None:
        """Returns the kind of the source's object, if the cluster serves that kind."""
        return None

    def is_watched(self, related: Iterable[str]) -> bool:
        """Returns whether a related rule selects the source. `related` has the groups in Metacontroller's call."""
        return False


async def download_archive(
    source: Source, request: SourceRequest, version: SourceStatus, address: ArchiveAddress, server: str
) -> ResolveResult:
    """Loads a version that is an archive on a server. `server` says in messages whose server has asked to wait."""
    cache, throttles = request.access.cache, request.access.throttles
    if wait := throttles.current(request.namespace, source.throttle_key):
        cached = cache.get_cached(address)
        return throttle_fault(server, wait) if cached is None else FetchedSource(version, cached)
    files = await cache.get(address, request.namespace)
    if isinstance(files, dict):
        return FetchedSource(version, files)
    if isinstance(files, Throttled):
        return throttle_fault(server, throttles.record(request.namespace, source.throttle_key, files))
    return files._replace(text=f"{source}: {files.text}")
