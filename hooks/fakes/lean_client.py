"""An HTTP client for calls between the fakes, where the library's layers cost more than the response."""

import json
from functools import lru_cache
from typing import Any, cast

from hooks.common.http import URL, AsyncByteStream, AsyncClient, ByteStream, Request, Response, Timeout

_PLAIN_OPTIONS = frozenset({"content", "headers", "timeout", "follow_redirects", "extensions"})


@lru_cache(4096)
def _parse_url(url: str) -> URL:
    return URL(url)


class LeanClient(AsyncClient):
    """Hands plain requests directly to its transport, and all others to the library.

    A plain request has at most bytes, headers, extensions and a timeout. It knows no cookies, proxies or compression.
    """

    async def get(self, url: URL | str, **options: Any) -> Response:
        return await self.request("GET", url, **options)

    async def request(self, method: str, url: URL | str, **options: Any) -> Response:
        if options.keys() == {"json"} and options["json"] is not None:
            options = {"content": json.dumps(options["json"]).encode(), "headers": {"Content-Type": "application/json"}}
        body = options.get("content") or b""
        plain = options.keys() <= _PLAIN_OPTIONS and isinstance(body, bytes)
        if not plain or self.auth or self.event_hooks["response"]:
            return await super().request(method, url, **options)
        text = str(url)
        target = _parse_url(text if "://" in text else f"{str(self.base_url).rstrip('/')}/{text.lstrip('/')}")
        headers = {b"host": target.netloc, b"content-length": b"%d" % len(body)}
        headers |= {name.lower(): value for name, value in self.headers.raw}
        headers |= {name.lower().encode(): value.encode() for name, value in (options.get("headers") or {}).items()}
        headers.pop(b"accept-encoding", None)
        timeout = Timeout(options["timeout"]) if "timeout" in options else self.timeout
        extensions = {"timeout": timeout.as_dict(), **(options.get("extensions") or {})}
        request = Request(method, target, headers=headers, stream=ByteStream(body), extensions=extensions)
        request.read()
        for hook in self.event_hooks["request"]:
            await hook(request)
        response = await self._transport.handle_async_request(request)
        response.request = request
        stream = cast(AsyncByteStream, response.stream)
        try:
            response._content = b"".join([part async for part in stream])  # noqa: SLF001 - what `aread` sets
        finally:
            await stream.aclose()
        if options.get("follow_redirects") and 300 < response.status_code < 400 and response.has_redirect_location:
            return await self.send(self._build_redirect_request(request, response), follow_redirects=True)
        return response
