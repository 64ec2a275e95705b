"""An archive on an HTTP server as a source. A HEAD request tells which version the server has."""

import asyncio
from dataclasses import dataclass

from hooks.common.http import AsyncClient
from hooks.common.text import list_first
from hooks.component.model.faults import Fault, FaultCause, refused
from hooks.component.model.spec import HttpRepository
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources.download import ArchiveAddress
from hooks.component.sources.interface import CurrentVersion, Source, SourceAccess, SourceRequest, download_archive
from hooks.component.sources.source import FailingSource, ResolveResult, source_status
from hooks.component.sources.throttles import throttle_fault
from hooks.component.sources.untrusted_http import (
    REQUEST_ERRORS,
    AllowedUrls,
    ForbiddenUrlError,
    Throttled,
    describe_error,
    is_allowed,
    is_url,
    read_throttle,
    send_request,
)

FIELD = "spec.sourceRef.httpRepository"
HEAD_TIMEOUT = 5.0
MAX_HEADER_LENGTH = 512
"""Characters of a digest or revision. They are stored in the status."""


@dataclass(frozen=True)
class HttpSource(Source):
    repository: HttpRepository

    def __str__(self) -> str:
        return FIELD

    @property
    def throttle_key(self) -> str:
        """The whole URL counts, because it can contain credentials."""
        return self.repository.url

    def owns_artifact(self, url: str) -> bool:
        return url == self.repository.url

    def check_allowed(self, access: SourceAccess) -> Fault | None:
        if is_allowed(self.repository.url, allowed := access.allowed_urls()):
            return None
        advice = f"use a URL below {list_first(allowed)}" if allowed else "use a Blueprint or a Flux source"
        return refused(f"{FIELD}.url is not allowed by the operator's setting http-sources: {advice}")

    async def read_current(self, request: SourceRequest, last: SourceStatus | None) -> CurrentVersion:
        access = request.access
        if not (wait := access.throttles.current(request.namespace, self.throttle_key)):
            found = await _request_version(self.repository, access.http, access.allowed_urls())
            if not isinstance(found, Throttled):
                return found
            wait = access.throttles.record(request.namespace, self.throttle_key, found)
        return FailingSource(throttle_fault(f"{FIELD}.url", wait))

    async def load(self, request: SourceRequest, version: SourceStatus, artifact: Artifact) -> ResolveResult:
        address = ArchiveAddress(artifact.url or "", artifact.digest or "")
        address = address._replace(header=_digest_header(self.repository), allowed=request.access.allowed_urls())
        return await download_archive(self, request, version, address, f"{FIELD}.url")


def _digest_header(repository: HttpRepository) -> str:
    return repository.digestHeader or "ETag"


def check_repository(repository: HttpRepository) -> Fault | None:
    """Refuses a URL or a header name with which no request can be sent."""
    if not is_url(repository.url):
        return refused(f"{FIELD}.url is not a valid URL: write it as https://host/path")
    if not all(name.isascii() for name in (repository.digestHeader, repository.revisionHeader) if name):
        return refused(f"{FIELD}.digestHeader or revisionHeader is not a valid header name: use only ASCII characters")
    return None


async def _request_version(
    repository: HttpRepository, client: AsyncClient, allowed: AllowedUrls
) -> SourceStatus | FailingSource | Fault | Throttled:
    """Returns the version that the server has now.

    Its URL is that of the spec: the target of a redirect is often signed, and then another one at each request.
    """
    if refusal := check_repository(repository):
        return refusal
    header = _digest_header(repository)
    headers = {"digest": header, "revision": repository.revisionHeader or header}
    try:
        request = send_request(client, "HEAD", repository.url, header, allowed)
        async with asyncio.timeout(HEAD_TIMEOUT), request as responses:
            response = responses[-1]
    except ForbiddenUrlError as failure:
        return refused(f"{FIELD}: {failure}")
    except REQUEST_ERRORS as failure:
        text = f"{FIELD}.url cannot be reached ({describe_error(failure)}): check the URL and the server"
        return FailingSource(Fault(FaultCause.SOURCE_UNREACHABLE, text))
    if response.is_error:
        text = f"{FIELD}.url: the server answered {response.status_code} to HEAD: check the URL and the server"
        return read_throttle(response) or (FailingSource(refused(text)) if response.is_server_error else refused(text))
    found = {part: response.headers.get(name, "") for part, name in headers.items()}
    for part, value in found.items():
        if not 0 < len(value) <= MAX_HEADER_LENGTH:
            fault = f"more than {MAX_HEADER_LENGTH} characters in the" if value else "no"
            return refused(
                f"the server sent {fault} header {headers[part]}: specify another header in {FIELD}.{part}Header"
            )
    return source_status(Artifact(url=repository.url, **found), header)
