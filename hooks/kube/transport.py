"""Sends single requests to the API server."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Awaitable, Callable, Mapping, Sequence
from copy import copy
from functools import lru_cache
from math import inf
from typing import Any
from urllib.parse import quote_plus

from hooks.common.clock import Clock
from hooks.common.deadline import time_left
from hooks.common.http import URL, AsyncClient, HTTPError, InvalidURL, Response
from hooks.common.http.clients import ApiServerClient
from hooks.common.http.errors import describe_connection_error
from hooks.common.http.responses import MemoryAllowance
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.kube.clock import ServerClock

Observe = Callable[[str, str, int, float], None]
"""Called with verb, resource, status (0: no response) and seconds."""

MERGE_PATCH = "application/merge-patch+json"
JSON_PATCH = "application/json-patch+json"
JSON = "application/json"
REQUEST_TIMEOUT = 15.0
"""Seconds for a request outside a pass, which has no deadline."""

_parse_url = lru_cache(1024)(URL)
"""Parsing a URL costs a quarter of a request, and most are used several times in a row."""
_quote = lru_cache(1024)(quote_plus)
_NAME = re.compile(r"[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")
_ESCAPE = re.compile(r"\\\\|(\\ud[89ab]..\\ud[c-f]..)")


def _encode_body(content: object) -> bytes:
    """Returns JSON that is also YAML, as an apply must be. YAML has no pairs of escapes for characters like emoji."""
    text = json.dumps(content, allow_nan=False)
    if "\\ud" in text:
        text = _ESCAPE.sub(lambda match: json.loads(f'"{match[1]}"') if match[1] else match[0], text)
    return text.encode()


def api_root(api_version: str) -> str:
    return f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"


def path_parts(plural: str, namespace: str, name: str | None) -> list[str]:
    """Returns what follows the root of the API in a path, unchecked."""
    return [*(("namespaces", namespace) if namespace else ()), plural, *(() if name is None else (name,))]


def path_of(prefix: str, plural: str, namespace: str, name: str | None = None) -> str:
    """Returns the path of an object or, without a name, of a collection. Without a namespace: of all namespaces.

    Raises ValueError for an invalid name. Names come from request bodies: a slash would change the path, and an empty
    name would mean the whole collection.
    """
    parts = path_parts(plural, namespace, name)
    if not all(_NAME.fullmatch(part) for part in parts):
        raise ValueError("invalid name of a Kubernetes object")
    return "/".join([prefix, *parts])


class KubeTransport:
    """Sends requests within a deadline. A request without a response raises `RequestFailed`."""

    def __init__(
        self, client: AsyncClient, clock: Clock, observe: Observe | None, allowance: MemoryAllowance | None = None
    ) -> None:
        self._client = client
        self._root = str(client.base_url).rstrip("/")
        self._prefix = client.base_url.raw_path.decode().rstrip("/")
        self._clock = clock
        self._observe = observe
        self._allowance = allowance
        self._headers = {"Accept": JSON}
        self.time = ServerClock(clock)

    def impersonating(self, user: str) -> KubeTransport:
        """Returns a transport over the same connections, whose requests have the permissions of this user."""
        other = copy(self)
        other._headers = self._headers | {"Impersonate-User": user}  # noqa: SLF001 - the same class
        return other

    def with_allowance(self, allowance: MemoryAllowance | None) -> KubeTransport:
        """Returns a transport over the same connections, whose responses must fit into this allowance."""
        other = copy(self)
        other._allowance = allowance  # noqa: SLF001 - the same class
        return other

    async def request(
        self,
        method: str,
        path: str,
        *,
        resource: str = "",
        query: Mapping[str, str] | None = None,
        content: Mapping[str, Any] | Sequence[Any] | None = None,
        media: str = JSON,
        headers: Mapping[str, str] | None = None,
    ) -> Response:
        """Returns the response with any status. `resource` labels the metrics."""
        remaining = time_left(self._clock)
        if remaining == inf:
            remaining = REQUEST_TIMEOUT
        if remaining <= 0:
            raise RequestFailed(KubeFailure("no time was left to call the Kubernetes API"))
        if self._client.is_closed:
            raise RequestFailed(KubeFailure("the operator has closed the connection"))
        start, sent_at = self._clock.monotonic(), self._clock.now()
        parameters = "&".join([f"{_quote(name)}={_quote(value)}" for name, value in (query or {}).items()])
        target = f"{path}?{parameters}" if parameters else path
        data = None if content is None else _encode_body(content)
        all_headers = {**self._headers, **({} if content is None else {"Content-Type": media}), **(headers or {})}
        response: Response | KubeFailure
        try:
            async with asyncio.timeout(remaining):
                response = await self._send(method, target, all_headers, data, remaining)
        except TimeoutError:
            response = KubeFailure(f"the Kubernetes API did not answer within {remaining:.0f} s")
        except (HTTPError, InvalidURL, OSError) as error:
            response = KubeFailure(f"the Kubernetes API could not be reached: {describe_connection_error(error)}")
        if self._allowance and self._allowance.remaining < 0:
            response = KubeFailure("the responses are too large for one pass: read or apply fewer objects")
        if self._observe is not None:
            status = response.status_code if isinstance(response, Response) else 0
            self._observe(method, resource, status, self._clock.monotonic() - start)
        if isinstance(response, KubeFailure):
            raise RequestFailed(response)
        self.time.adjust(response.headers.get("Date"), sent_at)
        return response

    def _send(
        self, method: str, target: str, headers: dict[str, str], content: bytes | None, remaining: float
    ) -> Awaitable[Response]:
        if isinstance(self._client, ApiServerClient):
            return self._client.cluster.send(method, self._prefix + target, headers, content, self._allowance)
        limits: dict[str, Any] = {"extensions": {"allowance": self._allowance}} if self._allowance else {}
        url = _parse_url(self._root + target)
        return self._client.request(method, url, content=content, headers=headers, timeout=remaining, **limits)
