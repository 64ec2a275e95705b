"""Fetches the file of a database backup: the API gives a temporary link, which may lead to any host (api §8.19).

Whoever has the link can read the database, so no message contains more of it than the host.
"""

import asyncio
from collections.abc import Callable
from typing import NamedTuple

from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Call
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.objects.object_client import CommandError
from hooks.common.http import URL, Response
from hooks.common.http.errors import describe_connection_error
from hooks.common.text import one_line
from hooks.component.sources.untrusted_http import REQUEST_ERRORS, UnencryptedUrlError, is_url, send_request

STALL_TIMEOUT = 120.0
"""Seconds without data after which a download fails. Its whole duration has no limit."""
_REPEAT = "Run the command again, which gets a new link"

Receiver = Callable[[bytes, int | None], None]
"""Gets each part of the file, and the size that the server has announced for all of it."""


class BackupLinkError(CommandError):
    """The file was not received completely. `summary` quotes nothing from a response, so it can be published."""

    def __init__(self, text: str, summary: str) -> None:
        super().__init__(text)
        self.summary = summary


class ReceivedFile(NamedTuple):
    size: int
    has_marked_end: bool
    """Whether HTTP shows that the file is complete. Otherwise, a lost connection looks like its end."""


async def fetch_backup(cloud: RetryingCloud, path: str, receive: Receiver, *, allow_http: bool = False) -> ReceivedFile:
    """Streams the backup at an API path to `receive`. Raises `BackupLinkError`.

    The requests for the file are built without the API's session, so they never have its token.
    """
    link = await _request_link(cloud, path)
    host, https_only = one_line(URL(link).host), cloud.is_encrypted and not allow_http
    try:
        async with (
            asyncio.timeout(STALL_TIMEOUT) as stall,
            send_request(cloud.http, "GET", link, https_only=https_only) as (*_, response),
        ):
            return await _read_file(response, receive, stall)
    except UnencryptedUrlError:
        text = (
            "the link leads to a server without TLS, so others could read the backup. To accept that, pass --allow-http"
        )
        raise BackupLinkError(text, "a link without TLS") from None
    except REQUEST_ERRORS as error:
        text = f"the download from {host} failed: {describe_connection_error(error)}. {_REPEAT}"
        raise BackupLinkError(text, "no complete response") from None


async def _request_link(cloud: RetryingCloud, path: str) -> str:
    response = await cloud.write_with_retries(Call("POST", f"{path}/download"))
    if isinstance(response, Failure):
        summary = f"HTTP {response.status}" if response.status else "no response"
        raise BackupLinkError(f"the cloud gives no link to the backup: {response.text}", f"{summary} for the link")
    link = response.body.get("temporaryLink")
    if not (isinstance(link, str) and is_url(link)):
        text = "the cloud's response has no HTTP URL in temporaryLink, unlike its published API: ask Aruba for the file"
        raise BackupLinkError(text, "no URL in temporaryLink")
    return link


async def _read_file(response: Response, receive: Receiver, stall: asyncio.Timeout) -> ReceivedFile:
    host, headers = one_line(response.url.host), response.headers
    if (status := response.status_code) != 200:
        raise BackupLinkError(f"{host} responded to the link with HTTP {status}. {_REPEAT}", f"HTTP {status}")
    if headers.get("Content-Type", "").lower().startswith("text/html"):
        text = f"{host} sent a web page instead of the backup: check whether a proxy asks for a login"
        raise BackupLinkError(text, "a web page")
    is_chunked = "chunked" in headers.get("Transfer-Encoding", "").lower()
    length = headers.get("Content-Length", "")
    size, announced = 0, int(length) if length.isdecimal() and not is_chunked else None
    async for chunk in response.aiter_raw():  # a store may label a compressed file with Content-Encoding
        receive(chunk, announced)
        size += len(chunk)
        stall.reschedule(asyncio.get_running_loop().time() + STALL_TIMEOUT)
    if not size:
        raise BackupLinkError(f"{host} sent an empty file. {_REPEAT}", "an empty file")
    # The HTTP library raises an error if a response ends before its length or its last chunk.
    return ReceivedFile(size, has_marked_end=is_chunked or announced is not None)
