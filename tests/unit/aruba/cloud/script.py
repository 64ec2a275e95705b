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
from hooks.common.deadline import Deadline
from hooks.common.http import AsyncClient
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock

P1 = "/projects/p1"
VPCS = f"{P1}/providers/Aruba.Network/vpcs"
PROBLEM = {"content-type": "application/problem+json"}
HTML = {"content-type": "text/html; charset=utf-8"}
NOT_FOUND = {"title": "Not Found", "status": 404, "traceId": "00-4bf9-00f0-00"}
CREATE = Call("POST", VPCS, {"metadata": {"name": "main"}})


@dataclass
class Asked:
    """A request that the fake server received."""

    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]
    body: bytes

    @property
    def bearer(self) -> str:
        return self.headers.get("authorization", "").removeprefix("Bearer ")


@dataclass
class Reply:
    """A response. `cut` breaks the connection before it (`head`) or in the middle of the body (`body`)."""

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


Handler = Callable[[Asked], Reply]


class App:
    """An ASGI app that calls `handler`, which a test may replace, and records the requests in `asked`."""

    def __init__(self, handler: Handler) -> None:
        self.handler = handler
        self.asked: list[Asked] = []

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        body = (await receive())["body"]
        query = {name: values[0] for name, values in parse_qs(scope["query_string"].decode()).items()}
        headers = {name.decode(): value.decode() for name, value in scope["headers"]}
        asked = Asked(scope["method"], scope["path"], query, headers, body)
        self.asked.append(asked)
        reply = self.handler(asked)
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
        return sum(method in ("", item.method) and path in ("", item.path) for item in self.asked)


class Keycloak:
    """Issues `token-1`, `token-2`, … to known clients, which authenticate by form fields or HTTP Basic."""

    def __init__(self) -> None:
        self.clients = {"id-1": "secret-1"}
        self.accepts = {"body", "basic"}
        self.expires_in: Any = 3600
        self.delay = 0.0
        self.override: Reply | None = None
        self.owner: dict[str, str] = {}
        self.tried: Counter[str] = Counter()

    def __call__(self, asked: Asked) -> Reply:
        if self.override is not None:
            return self.override
        way, client, secret = _client(asked)
        self.tried[way] += 1
        if way not in self.accepts or self.clients.get(client) != secret:
            text = f"Invalid client or Invalid client credentials {secret}"
            return Reply(401, {"error": "invalid_client", "error_description": text}, delay=self.delay)
        token = f"token-{len(self.owner) + 1}"
        self.owner[token] = client
        body = {"access_token": token, "token_type": "Bearer"}
        told = {} if self.expires_in is None else {"expires_in": self.expires_in}
        return Reply(200, body | told, delay=self.delay)


def _client(asked: Asked) -> tuple[str, str, str]:
    header = asked.headers.get("authorization", "")
    if header.startswith("Basic "):
        client, _, secret = base64.b64decode(header[6:]).decode().partition(":")
        return "basic", unquote_plus(client), unquote_plus(secret)
    form = {name: values[0] for name, values in parse_qs(asked.body.decode()).items()}
    return "body", form.get("client_id", ""), form.get("client_secret", "")


class Jumpy(LoopClock):
    """A clock whose `now` is shifted by `off`. Its monotonic time is not."""

    off = timedelta()

    def now(self) -> datetime:
        return super().now() + self.off


class World:
    """Both fake servers, the network, and a `Cloud` that uses them."""

    def __init__(self, handler: Handler | None = None, *, rate: float = 1000.0, page: int = 100, flight: int = 50):
        self.clock = Jumpy()
        self.api = App(handler or (lambda asked: Reply(200, {})))
        self.keycloak = Keycloak()
        self.login = App(self.keycloak)
        self.net = Loopback({"cloud": self.api, "login": self.login})
        self.http = AsyncClient(transport=self.net)
        self.pair = ("id-1", "secret-1")
        self.observed: list[tuple[str, str, int, float]] = []
        self.limits = ClientLimits(rate, flight, page)
        self.cloud = self.made(StaticCredentials(lambda: self.pair))

    def origin(self) -> CloudUrls:
        return CloudUrls("http://cloud/", "http://login/token")

    def made(self, credentials: Any) -> CloudClient:
        seen = self.observed
        return CloudClient(
            self.origin,
            credentials,
            self.http,
            self.clock,
            seeded_random(1),
            self.limits,
            observe=lambda *told: seen.append(told),
        )

    def deadline(self, seconds: float = 8.0) -> Deadline:
        return Deadline(self.clock.monotonic() + seconds)

    def ago(self, seconds: float = 0.0) -> datetime:
        return self.clock.now() - timedelta(seconds=seconds)

    async def send(self, call: Call = CREATE, seconds: float = 8.0, leave_within: float | None = None) -> Any:
        leave_by = None if leave_within is None else self.clock.monotonic() + leave_within
        return await self.cloud.write("t", call, self.deadline(seconds), leave_by)

    async def listing(self, since: datetime, *, proof: bool = False, path: str = VPCS, seconds: float = 8.0) -> Any:
        found = await self.cloud.list_resources("t", path, since, self.deadline(seconds), proof=proof)
        return found if isinstance(found, Failure) else found._replace(account="")

    async def item(self, name: str, since: datetime, *, proof: bool = False, path: str = VPCS) -> Any:
        found = await self.cloud.get_resource("t", path, name, since, self.deadline(), proof=proof)
        return found if isinstance(found, Failure) else found._replace(account="")


class ByTenant:
    """A source with one credential for each tenant."""

    def __init__(self, pairs: dict[str, tuple[str, str]]) -> None:
        self.pairs = pairs

    async def get_credential(self, tenant: str, seconds: float | None = None) -> Credential:
        return Credential(*self.pairs[tenant])


def row(name: str, **more: Any) -> dict[str, Any]:
    return {"metadata": {"id": name, "name": f"name-{name}"}, "status": {"state": "Active"}, **more}


def shelf(ids: list[str], **more: Any) -> Handler:
    """Returns the handler for a collection of VPCs with correct pages, and for its project."""

    def answer(asked: Asked) -> Reply:
        if asked.path == VPCS:
            start, size = int(asked.query["offset"]), int(asked.query["limit"])
            page = [row(name) for name in ids[start : start + size]]
            return Reply(200, {"total": len(ids), "values": page, **more})
        name = asked.path.rsplit("/", 1)[-1]
        if name in ids or asked.path == P1:
            return Reply(200, row(name))
        return Reply(404, NOT_FOUND, PROBLEM)

    return answer
