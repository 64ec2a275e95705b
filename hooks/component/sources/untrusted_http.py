"""Sends requests to servers that a user names, whose responses cannot be trusted."""

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager
from typing import NamedTuple
from urllib.parse import unquote

from hooks.common.http import URL, AsyncClient, HTTPError, InvalidURL, Request, Response, Timeout
from hooks.common.http.errors import describe_connection_error

MAX_REDIRECTS = 10
REQUEST_ERRORS = (HTTPError, InvalidURL, UnicodeError, TimeoutError)
"""What `send_request` and the caller's time limit raise."""

AllowedUrls = tuple[str, ...]
"""The setting http-sources: `ANY_URL`, or the URLs at and below which a source may be."""
ANY_URL: AllowedUrls = ("any",)


class ForbiddenUrlError(Exception):
    """The setting does not allow an address. The text leaves it out, because the target of a redirect can be signed."""


class UnencryptedUrlError(Exception):
    """The caller requires TLS, but the address or a redirect target has none."""


class Throttled(NamedTuple):
    """A server has asked to wait."""

    status: int
    retry_after: str


def is_allowed(text: str, allowed: AllowedUrls) -> bool:
    if allowed == ANY_URL:
        return True
    if not is_url(text):
        return False
    url = URL(text)
    # Servers differ in what they decode, and in what they take for the parent folder.
    path = unquote(url.path).replace("\\", "/")
    if any(part.partition(";")[0] == ".." for part in path.split("/")):
        return False
    origin = (url.scheme, url.host, url.port)
    bases = (base for base in map(URL, allowed) if origin == (base.scheme, base.host, base.port))
    return any(f"{url.path}/".startswith(f"{base.path.rstrip('/')}/") for base in bases)


def is_url(text: str) -> bool:
    """Returns whether a request can be sent to this address."""
    try:
        url = URL(text)
        return url.scheme in ("http", "https") and bool(url.host) and 0 <= (url.port or 0) < 1 << 16
    except (InvalidURL, UnicodeError):
        return False


@asynccontextmanager
async def send_request(
    client: AsyncClient,
    method: str,
    url: str,
    until: str = "",
    allowed: AllowedUrls = ANY_URL,
    *,
    https_only: bool = False,
) -> AsyncIterator[list[Response]]:
    """Yields the responses on the way, up to one that is no redirect or has the header `until`. Its body is unread.

    The client must not follow redirects: it would read their bodies without a limit. Raises `ForbiddenUrlError`,
    and with `https_only` also `UnencryptedUrlError`.
    """
    responses: list[Response] = []
    for _ in range(MAX_REDIRECTS + 1):
        if not is_url(url):
            raise InvalidURL("the address or a redirect target is not an HTTP URL")
        if https_only and URL(url).scheme != "https":
            raise UnencryptedUrlError
        if not is_allowed(url, allowed):
            raise ForbiddenUrlError(
                "the server redirects to a URL that the operator's setting http-sources does not allow, or for a Flux "
                "source, to a URL outside the folder of that source"
            )
        headers = {"Accept-Encoding": "identity", "User-Agent": client.headers["User-Agent"]}
        request = Request(method, url, headers=headers, extensions={"timeout": Timeout(None).as_dict()})
        async with aclosing(await client.send(request, stream=True, follow_redirects=False)) as response:
            client.cookies.clear()  # a server could fill the memory with them
            responses.append(response)
            if response.next_request is None or response.headers.get(until):
                yield responses
                return
            url = str(response.next_request.url)
    raise InvalidURL(f"more than {MAX_REDIRECTS} redirects")


def read_throttle(response: Response) -> Throttled | None:
    """Recognises a request to wait: a 429, or a 503 with `Retry-After`."""
    status, retry_after = response.status_code, response.headers.get("Retry-After", "").strip()
    return Throttled(status, retry_after) if status == 429 or (status == 503 and retry_after) else None


def describe_error(failure: Exception) -> str:
    if isinstance(failure, TimeoutError):  # the caller's limit for the whole download
        return "the response did not complete in time"
    return describe_connection_error(failure)
