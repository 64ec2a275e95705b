"""The one way to disturb or record the requests to a host of the simulated network.

A fault is a function that receives the host's ASGI app and a request, and may or may not pass the request on. `inject`
puts a fault in front of a host. `FaultyKubernetes` does that for long outages of the Kubernetes API. The simulated
cloud has fault rules of its own, for which `System.inject_faults` is shorter.
"""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Awaitable, Callable
from itertools import count, cycle
from typing import Any, NamedTuple, Self
from urllib.parse import parse_qs

from starlette.responses import JSONResponse

from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import App, Loopback
from tests.support.system import HOOKS, KUBE, System

DIRECT_KUBE = "direct.kube.test"
"""The host name at which the test reaches the Kubernetes API without the faults of `FaultyKubernetes`."""
KUBE_FOR_HOOKS = "kube-for-hooks.test"
"""The host name of the Kubernetes API for the hooks, so that a test can disturb only their requests."""
Scope = dict[str, Any]
Fault = Callable[[App, Scope, Any, Any], Awaitable[None]]
WRITES, READS = frozenset({"POST", "PUT", "PATCH", "DELETE"}), frozenset({"GET"})
LATENCY = 1 / 256
"""Seconds that each request takes, so that virtual time advances even in a retry loop without a pause."""


class RecordedRequest(NamedTuple):
    """One request, with its virtual time in seconds."""

    at: float
    method: str
    path: str
    watch: bool
    is_later_page: bool

    @classmethod
    def from_scope(cls, scope: Scope) -> RecordedRequest:
        now = asyncio.get_running_loop().time()
        return cls(now, scope["method"], scope["path"], is_watch(scope), "continue" in query(scope))

    @property
    def name(self) -> str:
        """The name of the requested object, empty for a collection."""
        _, _, place = self.path.partition("/namespaces/")
        return place.split("/")[2] if place.count("/") >= 2 else ""


class DroppedConnectionError(Exception):
    """Breaks the connection. The caller sees a network error."""


class Injection:
    """A fault in front of a host. It lasts until `remove`, or until the end of a `with` block."""

    def __init__(self, net: Loopback, host: str, fault: Fault, when: Callable[[Scope], object]) -> None:
        self.requests: list[RecordedRequest] = []
        """The requests that the fault has handled."""
        self._net, self._host, self._fault, self._when = net, host, fault, when
        self._app = net.hosts[host]

    async def __call__(self, scope: Scope, receive: Any, send: Any) -> None:
        if not self._when(scope):
            await self._app(scope, receive, send)
            return
        self.requests.append(RecordedRequest.from_scope(scope))
        await self._fault(self._app, scope, receive, send)

    def remove(self) -> None:
        self._net.hosts[self._host] = self._app

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.remove()


def inject(net: Loopback, host: str, fault: Fault, when: Callable[[Scope], object] = bool) -> Injection:
    """Lets `fault` handle the requests to a host for whose ASGI scope `when` is true. By default, that is all."""
    net.hosts[host] = injection = Injection(net, host, fault, when)
    return injection


def record_requests(net: Loopback, host: str, when: Callable[[Scope], object] = bool) -> list[RecordedRequest]:
    """Returns a list that grows with each request to a host for whose ASGI scope `when` is true."""
    return inject(net, host, pass_through, when).requests


def matching(method: str = "", path: str = "") -> Callable[[Scope], bool]:
    """Returns a `when` for requests with this method, and with a path in which the regular expression is found."""
    return lambda scope: method in ("", scope["method"]) and re.search(path, scope["path"]) is not None


class FaultyKubernetes:
    """Replaces the Kubernetes API for everybody who uses this host name. The test itself reads the API behind it."""

    def __init__(self, system: System, host: str = KUBE) -> None:
        self.requests: list[RecordedRequest] = []
        self.fault: Fault | None = None
        self._system = system
        self._host = host
        self._app = system.kubernetes.app
        system.net.hosts[DIRECT_KUBE] = self._app
        system.net.hosts[host] = self
        system.kube = LeanClient(transport=system.net, base_url=f"http://{DIRECT_KUBE}", timeout=30)
        self.drop_connections()

    async def __call__(self, scope: Scope, receive: Any, send: Any) -> None:
        self.requests.append(RecordedRequest.from_scope(scope))
        await asyncio.sleep(LATENCY)
        handle = self.fault or pass_through
        await handle(self._app, scope, receive, send)

    def begin(self, fault: Fault) -> None:
        """Starts a fault and drops open connections, watches in particular."""
        self.fault = fault
        self.drop_connections()

    def end(self) -> None:
        """Ends the fault and drops open connections."""
        self.fault = None
        self.drop_connections()

    def drop_connections(self) -> None:
        for exchange in list(self._system.net.running.get(self._host, ())):
            exchange.cut()

    def peak_requests(self, since: float, span: float = 60.0) -> int:
        """Returns the highest number of requests within any `span` of seconds."""
        times = [request.at for request in self.requests if request.at >= since]
        return max((sum(at <= other < at + span for other in times) for at in times), default=0)


class DelayedEvents:
    """A `delivery` that makes Metacontroller's cache stale: it delays the watch events of one plural, or of all."""

    def __init__(self, seconds: float, plural: str = "", *, is_on: bool = True) -> None:
        self.seconds, self.plural, self.is_on = seconds, plural, is_on

    async def deliver(self, resource: Any, event: Any) -> None:
        if self.is_on and self.plural in ("", resource.plural):
            await asyncio.sleep(self.seconds)


def add_second_replica(system: System) -> None:
    """Starts another replica of the webhooks. Metacontroller's calls alternate between the two."""
    apps = cycle([system.start_hooks("second.test").app, system.operator.app])
    inject(system.net, HOOKS, lambda _app, *request: next(apps)(*request))


def respond_unavailable(*titles: str) -> Fault:
    """Responds with 503 and the titles in turn. Each response has another trace ID, as with real gateways."""
    bodies = ({"title": title, "status": 503, "traceId": f"00-{n:032x}-00"} for n, title in zip(count(), cycle(titles)))
    return lambda _app, *request: JSONResponse(next(bodies), 503, media_type="application/problem+json")(*request)


def query(scope: Scope) -> dict[str, list[str]]:
    return parse_qs(scope["query_string"].decode())


def is_watch(scope: Scope) -> bool:
    return query(scope).get("watch") == ["true"]


async def pass_through(app: App, scope: Scope, receive: Any, send: Any) -> None:
    await app(scope, receive, send)


async def drop_connection(app: App, scope: Scope, receive: Any, send: Any) -> None:
    raise DroppedConnectionError


async def never_respond(app: App, scope: Scope, receive: Any, send: Any) -> None:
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
    """Responds to these methods with a Status, or a proxy's `text`. With `is_performed`, the request takes effect."""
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
    """Rejects every watch and every later page because the version has expired."""
    is_affected = is_watch(scope) or "continue" in query(scope)
    await (respond_with_status(410, "Expired") if is_affected else pass_through)(app, scope, receive, send)


async def fail_later_pages(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Returns the first page of a list and fails for all others."""
    is_later_page = "continue" in query(scope)
    await (respond_with_status(500, "InternalError") if is_later_page else pass_through)(app, scope, receive, send)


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


def respond_with(response: App) -> Fault:
    """Sends this response, such as a Starlette `JSONResponse`, instead of performing the request."""
    return lambda _app, *request: response(*request)


async def without_permissions(app: App, scope: Scope, receive: Any, send: Any) -> None:
    """Passes the request to the Kubernetes API in the name of a user who has no permissions."""
    await app(scope | {"headers": [*scope["headers"], (b"impersonate-user", b"nobody")]}, receive, send)


def forbid(system: System, when: Callable[[Scope], object]) -> Injection:
    """Makes the Kubernetes API respond to these requests with 403 and the message `may not`."""
    return inject(system.net, KUBE, respond_with_status(403, "Forbidden", message="may not"), when)


def has_label_selector(scope: Scope) -> bool:
    """Whether the request lists objects by label."""
    return "labelSelector" in query(scope)
