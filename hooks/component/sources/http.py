"""Asks an HTTP server which version of an archive it has."""

from __future__ import annotations

import asyncio

from hooks.component.model.faults import Cause, Fault, refused
from hooks.component.model.spec import HttpRepository
from hooks.component.model.status import Artifact, SourceStatus
from hooks.component.sources.source import Failing, identified
from hooks.component.sources.web import ANY, FAILURES, Allowed, Forbidden, Throttled, is_url, requested, throttled, why
from hooks.http import AsyncClient

FIELD = "spec.sourceRef.httpRepository"
HEAD_TIME = 5.0
LONGEST = 512
"""Characters of a digest or revision. They are stored in the status."""


def digest_header(repository: HttpRepository) -> str:
    return repository.digestHeader or "ETag"


async def current(
    repository: HttpRepository, client: AsyncClient, allowed: Allowed = ANY
) -> SourceStatus | Failing | Fault | Throttled:
    """Returns the version that the server has now.

    Its URL is that of the spec: the target of a redirect is often signed, and then another one at each request.
    """
    if not is_url(repository.url):
        return refused(f"{FIELD}.url is no valid URL: write it as https://host/path")
    header = digest_header(repository)
    headers = {"digest": header, "revision": repository.revisionHeader or header}
    if not all(name.isascii() for name in headers.values()):
        return refused(f"{FIELD}.digestHeader or revisionHeader is no name of a header: use only ASCII characters")
    try:
        async with asyncio.timeout(HEAD_TIME), requested(client, "HEAD", repository.url, header, allowed) as responses:
            response = responses[-1]
    except Forbidden as failure:
        return refused(f"{FIELD}: {failure}")
    except FAILURES as failure:
        text = f"{FIELD}.url cannot be reached ({why(failure)}): check the URL and the server"
        return Failing(Fault(Cause.SOURCE_UNREACHABLE, text))
    if response.is_error:
        text = f"{FIELD}.url: the server answered {response.status_code} to HEAD: check the URL and the server"
        return throttled(response) or (Failing(refused(text)) if response.is_server_error else refused(text))
    found = {part: response.headers.get(name, "") for part, name in headers.items()}
    for part, value in found.items():
        if not 0 < len(value) <= LONGEST:
            fault = f"more than {LONGEST} characters in the" if value else "no"
            return refused(f"the server sent {fault} header {headers[part]}: name another one in {FIELD}.{part}Header")
    return identified(Artifact(url=repository.url, **found), header)
