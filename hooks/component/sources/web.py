"""Makes requests to servers that a user names, and that can answer anything."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager

from hooks.http import URL, AsyncClient, HTTPError, InvalidURL, Request, Response, Timeout

REDIRECTS = 10
FAILURES = (HTTPError, InvalidURL, UnicodeError, TimeoutError)
"""What `requested` and the caller's time limit raise."""


def is_url(text: str) -> bool:
    """Returns whether a request can be sent to this address."""
    try:
        url = URL(text)
        return url.scheme in ("http", "https") and bool(url.host) and 0 <= (url.port or 0) < 1 << 16
    except (InvalidURL, UnicodeError):
        return False


@asynccontextmanager
async def requested(client: AsyncClient, method: str, url: str, until: str = "") -> AsyncIterator[list[Response]]:
    """Yields the responses on the way, up to one that is no redirect or has the header `until`. Its body is unread.

    The client must not follow redirects itself, because it would read their bodies without a limit.
    """
    responses: list[Response] = []
    for _ in range(REDIRECTS + 1):
        if not is_url(url):
            raise InvalidURL("the address, or that of a redirect, is no HTTP URL")
        headers = {"Accept-Encoding": "identity", "User-Agent": client.headers["User-Agent"]}
        request = Request(method, url, headers=headers, extensions={"timeout": Timeout(None).as_dict()})
        async with aclosing(await client.send(request, stream=True, follow_redirects=False)) as response:
            client.cookies.clear()  # a server could fill the memory with them
            responses.append(response)
            if response.next_request is None or response.headers.get(until):
                yield responses
                return
            url = str(response.next_request.url)
    raise InvalidURL(f"more than {REDIRECTS} redirects")


def why(failure: Exception) -> str:
    return "no complete answer in time" if isinstance(failure, TimeoutError) else str(failure) or type(failure).__name__
