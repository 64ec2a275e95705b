"""Finds the source of a Component, whatever its type is."""

from collections.abc import Callable, Iterable

from hooks.common.advice import ObjectName
from hooks.common.clock import Clock
from hooks.common.deadline import Deadline
from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.text import list_first
from hooks.common.webhook_api.replies import RelatedRule
from hooks.component.model.faults import Fault, FaultCause, refused
from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.spec import ComponentSpec, HttpRepository, SourceRef
from hooks.component.model.status import SourceStatus
from hooks.component.sources import blueprints, flux, http
from hooks.component.sources.blueprint_versions import BlueprintVersionId
from hooks.component.sources.cache import ArchiveCache
from hooks.component.sources.download import ArchiveAddress
from hooks.component.sources.source import FailingSource, FetchedSource, ResolveResult, Staleness, check_pin
from hooks.component.sources.throttles import SourceThrottles
from hooks.component.sources.unpacker import Unpacker
from hooks.component.sources.untrusted_http import ANY_URL, AllowedUrls, Throttled, is_allowed
from hooks.kube.dynamic import DynamicClient

SOURCE_POLL = 30.0
"""The most seconds between two passes of a Component whose source Metacontroller does not watch."""
DISCOVERY_TIMEOUT = 2.0
"""Seconds for finding a kind in `customize`. Metacontroller delivers no events meanwhile (mc §4.4)."""


class SourceResolver:
    """Resolves sources. `cross_namespace` returns whether a Component may use a source in another Namespace.

    `stores` returns whether BlueprintVersions may be written, and `http_sources` where an `httpRepository` may be.
    """

    def __init__(
        self,
        client: DynamicClient,
        http_client: AsyncClient,
        clock: Clock,
        cross_namespace: Callable[[], bool],
        stores: Callable[[], bool] = lambda: True,
        http_sources: Callable[[], AllowedUrls] = lambda: ANY_URL,
    ) -> None:
        self._client = client
        self._http = http_client
        self._clock = clock
        self.cross_namespace = cross_namespace
        self._may_store = stores
        self._http_sources = http_sources
        self._unpacker = Unpacker(clock)
        self._cache = ArchiveCache(http_client, self._unpacker, clock)
        self.throttles = SourceThrottles(clock)

    async def resolve(
        self,
        namespace: str,
        spec: ComponentSpec,
        deadline: Deadline,
        keep: SourceStatus | None = None,
        last: SourceStatus | None = None,
    ) -> ResolveResult:
        """Returns the files of the source that the spec of a Component in this Namespace names.

        `keep` is the version in the status of a sticky Component that is still being processed. It is used again,
        unless the spec now asks for another source or version, or the version is no longer stored.
        `last` is the version in the status of any Component. It is used again, as stale, while its source fails.
        """
        if refusal := self.check_allowed(namespace, spec):
            return refusal
        sticky = await self._resolve_previous(namespace, spec, keep, deadline) if keep else None
        return sticky or await self._resolve_current(namespace, spec, last, deadline)

    def check_allowed(self, namespace: str, spec: ComponentSpec) -> Fault | None:
        """Says why the settings do not allow this source."""
        source_name = _source_object(namespace, spec.sourceRef)
        if source_name and source_name[0] != namespace and not self.cross_namespace():
            return refused(
                f"spec.sourceRef names a source in Namespace {source_name[0]}, but the operator's setting "
                f"cross-namespace-sources is false: use a source in {namespace}"
            )
        repository, allowed = spec.sourceRef.httpRepository, self._http_sources()
        if repository and not is_allowed(repository.url, allowed):
            advice = f"use a URL below {list_first(allowed)}" if allowed else "use a Blueprint or a Flux source"
            return refused(f"{http.FIELD}.url is not allowed by the operator's setting http-sources: {advice}")
        return None

    async def watch_rules(self, namespace: str, ref: SourceRef) -> list[RelatedRule]:
        """Returns the rules for `customize` that make a change of the source start a pass of the Component.

        A rule for a kind that is not served would stop all its passes. In doubt there is none, and `is_polled` holds.
        """
        target, source = _source_object(namespace, ref), flux.source_of(namespace, ref)
        deadline = Deadline(self._clock.monotonic() + DISCOVERY_TIMEOUT)
        kind = await flux.find_served_kind(source.kind, self._client, deadline) if source else BLUEPRINT
        if target is None or not isinstance(kind, ApiResource):
            return []
        return [RelatedRule(apiVersion=kind.api_version, resource=kind.plural, namespace=target[0], names=[target[1]])]

    async def aclose(self) -> None:
        """Ends the running downloads and their unpacking."""
        await self._cache.aclose()
        await self._unpacker.aclose()

    async def _resolve_current(
        self, namespace: str, spec: ComponentSpec, last: SourceStatus | None, deadline: Deadline
    ) -> ResolveResult:
        ref = spec.sourceRef
        if blueprint := blueprint_of(namespace, ref):
            return await blueprints.read_current(
                *blueprint, namespace, spec, self._client, self._unpacker, deadline, self._may_store()
            )
        version: SourceStatus | FailingSource | ResolveResult = refused(
            "spec.sourceRef specifies no source: set one of its fields"
        )
        if source := flux.source_of(namespace, ref):
            version = await flux.read_current(source, last, self._client, deadline)
        elif ref.httpRepository:
            version = await self._read_http_version(namespace, ref, ref.httpRepository)
        if isinstance(version, FailingSource):
            return await self._fall_back_to_last(namespace, spec, last, version, deadline)
        if not isinstance(version, SourceStatus):
            return version
        assert version.artifact is not None, "a version has an artifact"
        if unmet := check_pin(spec, version.artifact):
            return unmet
        found = await self._load_archive(namespace, spec, version, deadline)
        is_new = last is not None and last.artifact != version.artifact
        if is_new and isinstance(found, Fault) and found.cause is not FaultCause.REFUSED:
            # An outdated source blocks edits of the Component. A throttle must not do that.
            outdated = self.throttles.current(namespace, ref) is None
            return await self._fall_back_to_last(namespace, spec, last, FailingSource(found, outdated), deadline)
        return found

    async def _read_http_version(
        self, namespace: str, ref: SourceRef, repository: HttpRepository
    ) -> SourceStatus | FailingSource | Fault:
        if throttle := self.throttles.check(namespace, ref):
            return FailingSource(throttle)
        found = await http.read_current(repository, self._http, self._http_sources())
        return FailingSource(self.throttles.record(namespace, ref, found)) if isinstance(found, Throttled) else found

    async def _fall_back_to_last(
        self, namespace: str, spec: ComponentSpec, last: SourceStatus | None, failing: FailingSource, deadline: Deadline
    ) -> FetchedSource | Fault:
        """Returns the last version, if its files can still be had. It keeps its digest, so it is no new revision."""
        found = await self._resolve_previous(namespace, spec, last, deadline) if last else None
        if not isinstance(found, FetchedSource) or found.status.artifact is None:
            return failing.fault
        stale = Staleness(failing.fault.text, found.status.artifact.revision or "", failing.outdated)
        return found._replace(stale=stale)

    async def _resolve_previous(
        self, namespace: str, spec: ComponentSpec, previous: SourceStatus, deadline: Deadline
    ) -> ResolveResult | None:
        artifact = previous.artifact
        if artifact is None or check_pin(spec, artifact):
            return None
        if not _is_url_of_source(artifact.url or "", namespace, spec.sourceRef):
            return None
        if spec.sourceRef.blueprint:
            return await blueprints.read_stored(artifact, namespace, self._client, self._unpacker, deadline)
        found = await self._load_archive(namespace, spec, previous, deadline)
        is_gone = isinstance(found, Fault) and found.cause in (FaultCause.VERSION_GONE, FaultCause.REFUSED)
        return None if is_gone else found

    async def _load_archive(
        self, namespace: str, spec: ComponentSpec, version: SourceStatus, deadline: Deadline
    ) -> ResolveResult:
        """Returns the files of a version that is an archive on a server."""
        artifact, repository = version.artifact, spec.sourceRef.httpRepository
        assert artifact is not None, "a version has an artifact"
        address = ArchiveAddress(artifact.url or "", artifact.digest or "")
        if repository:
            address = address._replace(header=http.digest_header(repository), allowed=self._http_sources())
        elif (source := flux.source_of(namespace, spec.sourceRef)) and not self.cross_namespace():
            # Flux lets the role edit write the status of a source, and serves all artifacts without credentials.
            if (folder := source.own_folder(address.url)) is None:
                return refused(
                    f"{source}: status.artifact.url is not in the folder of this source, but the operator's setting "
                    "cross-namespace-sources is false: let Flux write that status"
                )
            address = address._replace(allowed=(folder,))
        if throttle := self.throttles.check(namespace, spec.sourceRef):
            cached = self._cache.get_cached(address)
            return throttle if cached is None else FetchedSource(version, cached)
        files = await self._cache.get(address, deadline, namespace)
        if isinstance(files, dict):
            return FetchedSource(version, files)
        if isinstance(files, Throttled):
            return self.throttles.record(namespace, spec.sourceRef, files)
        return files._replace(text=f"{flux.source_of(namespace, spec.sourceRef) or http.FIELD}: {files.text}")


def blueprint_of(namespace: str, ref: SourceRef) -> tuple[str, str] | None:
    """Returns Namespace and name of the Blueprint that a Component in this Namespace names as its source."""
    return (ref.blueprint.namespace or namespace, ref.blueprint.name) if ref.blueprint else None


def plural_of(ref: SourceRef) -> str | None:
    """Returns the plural of the source's kind, if the source is an object."""
    plurals = (kind.plural for kind in flux.KINDS if getattr(ref, kind.field))
    return next(plurals, BLUEPRINT.plural if ref.blueprint else None)


def is_polled(ref: SourceRef, related: Iterable[str]) -> bool:
    """Returns whether no related rule selects the source. `related` has the groups in Metacontroller's call.

    Metacontroller keeps the rules for 20 minutes, also if Flux is installed meanwhile (mc §4.1).
    """
    return ref.blueprint is None and not any(f".{flux.GROUP}/" in group for group in related)


def source_objects(namespace: str, ref: SourceRef) -> tuple[ObjectName, ...]:
    """Returns the object that has the files, for a message about it. An archive on a web server is none."""
    if source := flux.source_of(namespace, ref):
        return (ObjectName(source.kind, source.namespace, source.name, flux.GROUP),)
    blueprint = blueprint_of(namespace, ref)
    return (ObjectName(BLUEPRINT.kind, *blueprint, BLUEPRINT.group),) if blueprint else ()


def _source_object(namespace: str, ref: SourceRef) -> tuple[str, str] | None:
    """Returns Namespace and name of the source, if it is an object."""
    source = flux.source_of(namespace, ref)
    return source[:2] if source else blueprint_of(namespace, ref)


def _is_url_of_source(url: str, namespace: str, ref: SourceRef) -> bool:
    """Returns whether the URL is that of a version of this source."""
    if ref.httpRepository:
        return url == ref.httpRepository.url
    if source := flux.source_of(namespace, ref):
        return source.owns_artifact(url)
    version = BlueprintVersionId.parse(url)
    return version is not None and version[:2] == blueprint_of(namespace, ref)
