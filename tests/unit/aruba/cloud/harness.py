"""A fake cloud and token endpoint whose responses each test defines, connected by an in-memory network."""

from __future__ import annotations

import asyncio
import base64
import json
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import parse_qs, unquote_plus

from hooks.aruba.cloud.client import ClientLimits, CloudClient
from hooks.aruba.cloud.session import CloudUrls
from hooks.aruba.credentials.credential import Credential, StaticCredentials
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Call
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock, within

PROJECT_PATH = "/projects/p1"
VPCS = f"{PROJECT_PATH}/providers/Aruba.Network/vpcs"
PROBLEM_HEADERS = {"content-type": "application/problem+json"}  # the headers of the API's own errors
HTML_HEADERS = {"content-type": "text/html; charset=utf-8"}
NOT_FOUND = {"title": "Not Found", "status": 404, "traceId": "00-4bf9-00f0-00"}
CREATE = Call("POST", VPCS, {"metadata": {"name": "main"}})


@dataclass
class ReceivedRequest:
    """A request that the fake server received."""

    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]
    body: bytes

    @property
    def bearer_token(self) -> str:
        return self.headers.get("authorization", "").removeprefix("Bearer ")


@dataclass
class Reply:
    """A response. `cut="head"` resets the connection instead, and `cut="body"` stalls in the middle of the body."""

    status: int = 200
    body: Any = None
    headers: dict[str, str] = field(default_factory=lambda: {"content-type": "application/json"})
    delay: float = 0.0
    cut: str = ""

    @property
    def content(self) -> bytes:
        if isinstance(self.body, bytes):
            return self.body
        return b"" if self.body is None else json.dumps(self.body).encode()


Handler = Callable[[ReceivedRequest], Reply]
NOT_FOUND_REPLY = Reply(404, NOT_FOUND, PROBLEM_HEADERS)
EMPTY_LIST = Reply(200, {"total": 0, "values": []})


class ScriptedServer:
    """An ASGI app that calls `handler`, which a test may replace, and records the `requests`."""

    def __init__(self, handler: Handler) -> None:
        self.handler = handler
        self.requests: list[ReceivedRequest] = []

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        body = (await receive())["body"]
        query = {name: values[0] for name, values in parse_qs(scope["query_string"].decode()).items()}
        headers = {name.decode(): value.decode() for name, value in scope["headers"]}
        request = ReceivedRequest(scope["method"], scope["path"], query, headers, body)
        self.requests.append(request)
        reply = self.handler(request)
        await asyncio.sleep(reply.delay)
        if reply.cut == "head":
            raise ConnectionResetError
        head = [(name.encode(), value.encode()) for name, value in reply.headers.items()]
        await send({"type": "http.response.start", "status": reply.status, "headers": head})
        if reply.cut == "body":
            await send({"type": "http.response.body", "body": reply.content[:5], "more_body": True})
            await asyncio.sleep(3600)
        await send({"type": "http.response.body", "body": reply.content})

    def count(self, method: str = "", path: str = "") -> int:
        return sum(method in ("", item.method) and path in ("", item.path) for item in self.requests)


class FakeKeycloak:
    """Issues `token-1`, `token-2`, … to known clients, which authenticate by form fields or HTTP Basic."""

    def __init__(self) -> None:
        self.clients = {"id-1": "secret-1"}
        self.accepts = {"body", "basic"}  # the accepted ways to authenticate
        self.expires_in: Any = 3600
        self.delay = 0.0
        self.override: Reply | None = None  # replaces every response
        self.client_by_token: dict[str, str] = {}
        self.attempts: Counter[str] = Counter()  # by way to authenticate

    def __call__(self, request: ReceivedRequest) -> Reply:
        if self.override is not None:
            return self.override
        method, client, secret = _client(request)
        self.attempts[method] += 1
        if method not in self.accepts or self.clients.get(client) != secret:
            text = f"Invalid client or Invalid client credentials {secret}"
            return Reply(401, {"error": "invalid_client", "error_description": text}, delay=self.delay)
        token = f"token-{len(self.client_by_token) + 1}"
        self.client_by_token[token] = client
        body = {"access_token": token, "token_type": "Bearer"}
        fields = {} if self.expires_in is None else {"expires_in": self.expires_in}
        return Reply(200, body | fields, delay=self.delay)


def _client(request: ReceivedRequest) -> tuple[str, str, str]:
    header = request.headers.get("authorization", "")
    if header.startswith("Basic "):
        client, _, secret = base64.b64decode(header[len("Basic ") :]).decode().partition(":")
        return "basic", unquote_plus(client), unquote_plus(secret)
    form = {name: values[0] for name, values in parse_qs(request.body.decode()).items()}
    return "body", form.get("client_id", ""), form.get("client_secret", "")


class ShiftableClock(LoopClock):
    """A clock whose `now` is shifted by `offset`. Its monotonic time is not."""

    offset = timedelta()

    def now(self) -> datetime:
        return super().now() + self.offset


class CloudHarness:
    """A `CloudClient` (`cloud`) with a scripted API (`api`) and token endpoint (`login`) on an in-memory network."""

    def __init__(
        self, handler: Handler | None = None, *, rate: float = 1000.0, page: int = 100, max_in_flight: int = 50
    ):
        self.clock = ShiftableClock()
        self.api = ScriptedServer(handler or (lambda request: Reply(200, {})))
        self.keycloak = FakeKeycloak()
        self.login = ScriptedServer(self.keycloak)
        self.net = Loopback({"cloud": self.api, "login": self.login})
        self.http = AsyncClient(transport=self.net)
        self.credentials = ("id-1", "secret-1")
        self.observed: list[tuple[str, str, int, float]] = []  # method, collection, status and seconds of each request
        self.limits = ClientLimits(rate, max_in_flight, page)
        self.cloud = self.new_client(StaticCredentials(lambda: self.credentials))

    def urls(self) -> CloudUrls:
        return CloudUrls("http://cloud/", "http://login/token")

    def new_client(self, credentials: Any) -> CloudClient:
        observed = self.observed
        return CloudClient(
            self.urls,
            credentials,
            self.http,
            self.clock,
            seeded_random(1),
            self.limits,
            observe=lambda sent: observed.append((sent.method, sent.label, sent.status, sent.seconds)),
        )

    def ago(self, seconds: float = 0.0) -> datetime:
        """Returns an earlier time. As `since`, it is the oldest read that a caller accepts from the cache."""
        return self.clock.now() - timedelta(seconds=seconds)

    async def fetch_token(self) -> None:
        """Fetches the access token in advance. This also reserves one slot of the rate limit."""
        await self.cloud.reserve(tenant="t")

    async def send(self, call: Call = CREATE, seconds: float = 8.0, leave_within: float | None = None) -> Any:
        """Sends a write. `seconds` is its deadline, and it must not be sent later than `leave_within` seconds."""
        leave_by = None if leave_within is None else self.clock.monotonic() + leave_within
        return await within(seconds, self.cloud.write("t", call, leave_by))  # "t" is the tenant

    async def list(self, since: datetime, *, proof: bool = False, path: str = VPCS, seconds: float = 8.0) -> Any:
        """Lists a collection. With `proof`, the listing must be good enough to prove that a resource is absent."""
        found = await within(seconds, self.cloud.list_resources("t", path, since, proof=proof))
        return found if isinstance(found, Failure) else found._replace(account="")

    async def get(self, name: str, since: datetime, *, proof: bool = False, path: str = VPCS) -> Any:
        """Reads one resource. With `proof`, it is read by its ID, since a listing may miss it."""
        found = await self.cloud.get_resource("t", path, name, since, proof=proof)
        return found if isinstance(found, Failure) else found._replace(account="")


class CredentialsByTenant:
    """A source with one credential for each tenant."""

    def __init__(self, pairs: dict[str, tuple[str, str]]) -> None:
        self.pairs = pairs

    async def get_credential(self, tenant: str, seconds: float | None = None) -> Credential:
        return Credential(*self.pairs[tenant])


def resource_json(name: str, **more: Any) -> dict[str, Any]:
    return {"metadata": {"id": name, "name": f"name-{name}"}, "status": {"state": "Active"}, **more}


def vpc_collection(ids: list[str], **more: Any) -> Handler:
    """Returns the handler for a collection of VPCs with correct pages, and for its project."""

    def response(request: ReceivedRequest) -> Reply:
        if request.path == VPCS:
            start, size = int(request.query["offset"]), int(request.query["limit"])
            page = [resource_json(name) for name in ids[start : start + size]]
            return Reply(200, {"total": len(ids), "values": page, **more})
        name = request.path.rsplit("/", 1)[-1]
        if name in ids or request.path == PROJECT_PATH:
            return Reply(200, resource_json(name))
        return NOT_FOUND_REPLY

    return response
