"""Repeats the requests that a busy API server has refused with 429, as kubectl does.

The server has not executed such a request, so it is safe to repeat a write too. The operators do not use these classes:
they end the pass instead, and Metacontroller calls them again.
"""

from collections.abc import Awaitable, Callable
from functools import partial
from math import inf
from typing import Any

from hooks.common.clock import Clock
from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from hooks.common.http.retry_after import parse_retry_after
from hooks.kube.transport import KubeTransport

MAX_TRIES = 10
DEFAULT_DELAY = 1.0
"""Seconds to wait if the response has no valid `Retry-After`."""


class RepeatingClient(AsyncClient):
    """Sends all requests through another client, including watches. Closing it closes that client."""

    def __init__(self, client: AsyncClient, clock: Clock) -> None:
        super().__init__(
            base_url=client.base_url,
            headers=client.headers,
            timeout=client.timeout,
            transport=AsyncBaseTransport(),  # unused; the default one would load the system's certificates
            trust_env=False,
        )
        self._client = client
        self._clock = clock

    async def send(self, request: Request, **options: Any) -> Response:
        timeout = request.extensions.get("timeout", {}).get("read") or inf
        return await _repeat(partial(self._client.send, request, **options), self._clock, timeout)

    @property
    def is_closed(self) -> bool:
        return self._client.is_closed

    async def aclose(self) -> None:
        await self._client.aclose()

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()


class RepeatingTransport(KubeTransport):
    """Needs no `RepeatingClient`, which would hide the cheaper way of an `ApiServerClient` to send a request."""

    def _send(
        self, method: str, target: str, headers: dict[str, str], content: bytes | None, remaining: float
    ) -> Awaitable[Response]:
        return _repeat(partial(super()._send, method, target, headers, content, remaining), self._clock, remaining)


async def _repeat(send: Callable[[], Awaitable[Response]], clock: Clock, timeout: float) -> Response:
    """Returns the 429 after the last try, or as soon as the wait would outlast the timeout."""
    deadline = clock.monotonic() + timeout
    for _ in range(MAX_TRIES - 1):
        response = await send()
        if response.status_code != 429:
            return response
        requested = parse_retry_after(response.headers.get("Retry-After", ""), clock.now())
        delay = DEFAULT_DELAY if requested is None else requested
        if clock.monotonic() + delay >= deadline:
            return response
        await response.aclose()
        await clock.sleep(delay)
    return await send()
