"""Finds the source of a Component, whatever its type is."""

from collections.abc import Callable, Iterable
from contextlib import suppress
from copy import copy
from typing import Self

from hooks.common.clock import Clock
from hooks.common.deadline import own_deadline
from hooks.common.http import AsyncClient
from hooks.common.kube_types.results import RequestFailed
from hooks.common.webhook_api.replies import RelatedRule
from hooks.component.model.faults import Fault, FaultCause, refused
from hooks.component.model.spec import ComponentSpec, SourceRef
from hooks.component.model.status import SourceStatus, SourceWait
from hooks.component.sources.cache import ArchiveCache
from hooks.component.sources.interface import Source, SourceAccess, SourceRequest
from hooks.component.sources.registry import find_source
from hooks.component.sources.source import FailingSource, Fetch, FetchedSource, ResolveResult, Staleness, check_pin
from hooks.component.sources.throttles import SourceThrottles
from hooks.component.sources.unpacker import Unpacker
from hooks.component.sources.untrusted_http import ANY_URL, AllowedUrls
from hooks.kube.interface import ClusterClient

SOURCE_POLL = 30.0
"""The most seconds between two passes of a Component whose source Metacontroller does not watch."""
DISCOVERY_TIMEOUT = 2.0
"""Seconds for finding a kind in `customize`. Metacontroller delivers no events meanwhile (mc §4.4)."""


class SourceResolver:
    """Resolves sources.

    `stores` returns whether BlueprintVersions may be written. `http_sources` and `artifact_servers` return the settings
    with these names.
    """

    def __init__(
        self,
        client: ClusterClient,
        http_client: AsyncClient,
        clock: Clock,
        stores: Callable[[], bool] = lambda: True,
        http_sources: Callable[[], AllowedUrls] = lambda: ANY_URL,
        artifact_servers: Callable[[], AllowedUrls] = lambda: ANY_URL,
    ) -> None:
        self._clock = clock
        self.throttles = SourceThrottles(clock)
        unpacker = Unpacker(clock)
        cache = ArchiveCache(http_client, unpacker, clock)
        settings = (stores, http_sources, artifact_servers)
        self._access = SourceAccess(client, http_client, unpacker, cache, self.throttles, *settings)

    def with_client(self, client: ClusterClient) -> Self:
        """Returns a resolver that reads objects with this client. It shares all caches with this resolver."""
        other = copy(self)
        other._access = self._access._replace(client=client)  # noqa: SLF001 - the same class
        return other

    async def resolve(
        self, namespace: str, spec: ComponentSpec, keep: SourceStatus | None = None, last: SourceStatus | None = None
    ) -> ResolveResult:
        """Returns the files of the source that the spec of a Component in this Namespace names.

        `keep` is the version in the status of a sticky Component that is still being processed. It is used again,
        unless the spec now asks for another source or version, or the version is no longer stored.
        `last` is the version in the status of any Component. It is used again, as stale, while its source fails.
        """
        if refusal := self.check_allowed(namespace, spec):
            return refusal
        if not (source := find_source(namespace, spec.sourceRef)):
            return refused("spec.sourceRef specifies no source: set one of its fields")
        request = SourceRequest(self._access, namespace, spec)
        return await _resolve_previous(source, request, keep) or await _resolve_current(source, request, last)

    def check_allowed(self, namespace: str, spec: ComponentSpec) -> Fault | None:
        """Says why the settings do not allow this source."""
        source = find_source(namespace, spec.sourceRef)
        return source.check_allowed(self._access) if source else None

    def current_wait(self, namespace: str, ref: SourceRef) -> SourceWait | None:
        """Returns the wait that the server of this source has asked for, unless it has ended."""
        source = find_source(namespace, ref)
        return self.throttles.current(namespace, source.throttle_key) if source else None

    async def watch_rules(self, namespace: str, ref: SourceRef) -> list[RelatedRule]:
        """Returns the rules for `customize` that make a change of the source start a pass of the Component.

        A rule for a kind that is not served would stop all its passes. In doubt there is none, and `is_polled` holds.
        """
        source = find_source(namespace, ref)
        if not (source and (target := source.object_key)):
            return []
        kind = None
        with own_deadline(self._clock, DISCOVERY_TIMEOUT), suppress(RequestFailed):
            kind = await source.find_kind(self._access.client)
        if kind is None:
            return []
        names = [target.name]
        return [RelatedRule(apiVersion=kind.api_version, resource=kind.plural, namespace=target.namespace, names=names)]

    async def aclose(self) -> None:
        """Ends the running downloads and their unpacking."""
        await self._access.cache.aclose()
        await self._access.unpacker.aclose()


async def _resolve_current(source: Source, request: SourceRequest, last: SourceStatus | None) -> ResolveResult:
    version = await source.read_current(request, last)
    if isinstance(version, FailingSource):
        return await _fall_back_to_last(source, request, last, version)
    if not isinstance(version, SourceStatus):
        return version
    assert version.artifact is not None, "a version has an artifact"
    if unmet := check_pin(request.spec, version.artifact):
        return unmet
    found = await source.load(request, version, version.artifact)
    is_new = last is not None and last.artifact != version.artifact
    if is_new and isinstance(found, Fault) and found.cause is not FaultCause.REFUSED:
        # An outdated source blocks edits of the Component. A throttle must not do that.
        outdated = request.access.throttles.current(request.namespace, source.throttle_key) is None
        fetch = Fetch.UNFINISHED if found.cause is FaultCause.DOWNLOADING else Fetch.FAILED
        return await _fall_back_to_last(source, request, last, FailingSource(found, outdated, fetch))
    return found


async def _fall_back_to_last(
    source: Source, request: SourceRequest, last: SourceStatus | None, failing: FailingSource
) -> FetchedSource | Fault:
    """Returns the last version, if its files can still be had. It keeps its digest, so it is no new revision."""
    found = None
    with suppress(RequestFailed):
        found = await _resolve_previous(source, request, last)
    if not isinstance(found, FetchedSource) or found.status.artifact is None:
        return failing.fault
    revision = found.status.artifact.revision or ""
    return found._replace(stale=Staleness(failing.fault.text, revision, failing.outdated, failing.fetch))


async def _resolve_previous(source: Source, request: SourceRequest, last: SourceStatus | None) -> ResolveResult | None:
    """Returns None unless `last` is a version of this source that the spec allows and that is still stored."""
    if not (last and last.artifact and source.owns_artifact(last.artifact.url or "")):
        return None
    found = None if check_pin(request.spec, last.artifact) else await source.load(request, last, last.artifact)
    is_gone = isinstance(found, Fault) and found.cause in (FaultCause.VERSION_GONE, FaultCause.REFUSED)
    return None if is_gone else found


def is_polled(namespace: str, ref: SourceRef, related: Iterable[str]) -> bool:
    """Returns whether no related rule selects the source. `related` has the groups in Metacontroller's call."""
    return not ((source := find_source(namespace, ref)) and source.is_watched(related))
