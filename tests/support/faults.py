"""A faulty Kubernetes API: an ASGI app in front of the simulated one that counts and disturbs requests.

`FaultyKubernetes.trouble` handles every request while it is set. Webhooks and Metacontroller share the faulty API. The
test itself reads the API behind it.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from typing import Any, NamedTuple
from urllib.parse import parse_qs

from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import App
from tests.support.system import KUBE, System

DIRECT_KUBE, KUBE_FOR_HOOKS = "behind.kube.test", "kube-of-hooks.test"
Scope = dict[str, Any]
Fault = Callable[[App, Scope, Any, Any], Awaitable[None]]
WRITES, READS = frozenset({"POST", "PUT", "PATCH", "DELETE"}), frozenset({"GET"})
LATENCY = 1 / 256
"""Seconds that each request takes, so that a loop without a pause takes time at all."""


class RecordedRequest(NamedTuple):
    """One request, with its virtual time in seconds."""

    at: float
    method: str
    path: str
    watch: bool
    further: bool

    @property
    def name(self) -> str:
        """The name of the requested object, empty for a collection."""
        _, _, place = self.path.partition("/namespaces/")
        return place.split("/")[2] if place.count("/") >= 2 else ""


class DroppedConnectionError(Exception):
    """Breaks the connection. The caller sees a network error."""


class FaultyKubernetes:
    """Replaces the Kubernetes API for everybody who uses this host name."""

    def __init__(self, system: System, host: str = KUBE) -> None:
        self.asked: list[RecordedRequest] = []
        self.trouble: Fault | None = None
        self._system = system
        self._host = host
        self._app = system.kubernetes.app
        system.net.hosts[DIRECT_KUBE] = self._app
        system.net.hosts[host] = self
        system.kube = LeanClient(transport=system.net, base_url=f"http://{DIRECT_KUBE}", timeout=30)
        self.drop()

    async def __call__(self, scope: Scope, receive: Any, send: Any) -> None:
        at, further = self._system.clock.monotonic(), "continue" in query(scope)
        self.asked.append(RecordedRequest(at, scope["method"], scope["path"], is_watch(scope), further))
        await asyncio.sleep(LATENCY)
        handle = self.trouble or pass_through
        await handle(self._app, scope, receive, send)

    def begin(self, trouble: Fault) -> None:
        """Starts a fault and drops open connections, watches in particular."""
        self.trouble = trouble
        self.drop()

    def end(self) -> None:
        self.trouble = None
        self.drop()

    def drop(self) -> None:
        for exchange in list(self._system.net.running.get(self._host, ())):
            exchange.cut()

    def peak_requests(self, since: float, span: float = 60.0) -> int:
        """Returns the highest number of requests within any `span` of seconds."""
        times = [asked.at for asked in self.asked if asked.at >= since]
        return max((sum(at <= other < at + span for other in times) for at in times), default=0)


def query(scope: Scope) -> dict[str, list[str]]:
    return parse_qs(scope["query_string"].decode())


def is_watch(scope: Scope) -> bool:
    return query(scope).get("watch") == ["true"]


async def pass_through(app: App, scope: Scope, receive: Any, send: Any) -> None:
    await app(scope, receive, send)


async def drop_connection(app: App, scope: Scope, receive: Any, send: Any) -> None:
    raise DroppedConnectionError


async def never_respond(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Does not answer until the caller gives up."""
    while (await receive())["type"] != "http.disconnect":
        pass


async def lose_response(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Performs the request and loses the response."""
    if not is_watch(scope):
        await app(scope, receive, _discard)
    raise DroppedConnectionError


def delay_request(seconds: float) -> Fault:
    """Performs the request after a delay, even if the caller has given up."""

    async def handle(app: App, scope: Scope, receive: Any, send: Any) -> None:
        await asyncio.sleep(seconds)
        await app(scope, receive, send)

    return handle


def respond_with_status(
    code: int,
    reason: str,
    methods: frozenset[str] = WRITES | READS,
    *,
    text: str = "",
    message: str = "in trouble",
    is_performed: bool = False,
    retry_after: str = "",
) -> Fault:
    """Responds with a Status that has `message`, or with the `text` of a proxy, to requests with these methods."""
    status = {"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": code, "reason": reason, "details": {}}
    body = (text or json.dumps({**status, "message": message})).encode()
    headers = [(b"content-type", b"text/html" if text else b"application/json")]
    headers += [(b"retry-after", retry_after.encode())] if retry_after else []

    async def handle(app: App, scope: Scope, receive: Any, send: Any) -> None:
        if scope["method"] not in methods:
            await app(scope, receive, send)
            return
        if is_performed and not is_watch(scope):
            await app(scope, receive, _discard)
        await send({"type": "http.response.start", "status": code, "headers": headers})
        await send({"type": "http.response.body", "body": body})

    return handle


async def _discard(message: Any) -> None:
    """Drops the response."""


async def expire_versions(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Rejects every watch and every further page because the version has expired."""
    is_affected = is_watch(scope) or "continue" in query(scope)
    await (respond_with_status(410, "Expired") if is_affected else pass_through)(app, scope, receive, send)


async def fail_later_pages(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Returns the first page of a list and fails for all others."""
    further = "continue" in query(scope)
    await (respond_with_status(500, "InternalError") if further else pass_through)(app, scope, receive, send)


async def end_watches(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Ends watches as soon as they start: caches see no changes, while everything else works."""
    if not is_watch(scope):
        await app(scope, receive, send)
        return
    await send({"type": "http.response.start", "status": 200, "headers": []})
    await send({"type": "http.response.body", "body": b""})


async def stall_watches(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Accepts watches and sends no events: caches become older and older without an error."""
    if not is_watch(scope):
        await app(scope, receive, send)
        return
    await send({"type": "http.response.start", "status": 200, "headers": []})
    await never_respond(app, scope, receive, send)


def forbid(system: System, refuses: Callable[[Scope], bool]) -> App:
    """Makes the Kubernetes API answer matching requests with 403 `may not`. Returns the API as it was before."""
    api, deny = system.net.hosts[KUBE], respond_with_status(403, "Forbidden", message="may not")

    async def handle(scope: Scope, receive: Any, send: Any) -> None:
        await (deny if refuses(scope) else pass_through)(api, scope, receive, send)

    system.net.hosts[KUBE] = handle
    return api


def is_selection(scope: Scope) -> bool:
    """Whether the request lists objects by label."""
    return "labelSelector" in query(scope)
