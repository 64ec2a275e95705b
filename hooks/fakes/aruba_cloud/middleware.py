"""ASGI middleware for all requests to the cloud API and the token endpoint.

It records each call, applies faults, and converts paths to lower case, because the cloud ignores their case. Requests
to the admin API pass unchanged and are not recorded.
"""

from __future__ import annotations

from collections.abc import Mapping

from starlette.datastructures import Headers
from starlette.responses import JSONResponse, Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from hooks.fakes.aruba_cloud.api import ORIGINAL_PATH
from hooks.fakes.aruba_cloud.calls import RecordedCall, read_body
from hooks.fakes.aruba_cloud.faults import Effect
from hooks.fakes.aruba_cloud.tokens import client_credentials
from hooks.fakes.aruba_cloud.world import World

ADMIN_PATH = "/_simulator"


class ConnectionDroppedError(Exception):
    """Raised instead of cutting the connection when a test calls the app without a network transport."""


class RequestMiddleware:
    """ASGI middleware around the app's router."""

    def __init__(self, app: ASGIApp, world: World) -> None:
        self.app = app
        self.world = world

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["path"].startswith(ADMIN_PATH):
            await self.app(scope, receive, send)
            return
        body = await _read_body(receive)
        call = self._record_call(scope, body)
        started = self.world.now()
        try:
            effect = self.world.faults.next_effect(scope["method"], scope["path"])
            exchange = _Exchange(self.app, _with_lowercase_path(scope), body, receive, send, call)
            await self._respond(exchange, effect or Effect())
        finally:
            call.ms = round((self.world.now() - started).total_seconds() * 1000, 3)

    async def _respond(self, exchange: _Exchange, effect: Effect) -> None:
        if effect.delay:
            await self.world.clock.sleep(effect.delay)
        if effect.is_processed:
            await exchange.process(discard=effect.has_response or effect.drop == "after")
        if effect.drop is not None:
            await exchange.cut()
        elif effect.has_response:
            await exchange.respond(_response_of(effect))

    def _record_call(self, scope: Scope, body: bytes) -> RecordedCall:
        headers, query = Headers(scope=scope), scope["query_string"].decode("latin-1")
        world = self.world
        call = world.calls.record(world.now(), scope["method"], scope["path"], query, headers, body)
        call.clientId = self._client_id(headers, body)
        return call

    def _client_id(self, headers: Mapping[str, str], body: bytes) -> str | None:
        """Returns the client ID from the token, or from the request for a token."""
        authorization = headers.get("authorization", "")
        form = read_body(headers.get("content-type", ""), body)
        from_token = self.world.tokens.client_of(authorization)
        return from_token or client_credentials(authorization, form if isinstance(form, dict) else {})[0] or None


class _Exchange:
    """One request and the ways to handle it: process it, send a response, cut the connection."""

    def __init__(
        self, app: ASGIApp, scope: Scope, body: bytes, receive: Receive, send: Send, call: RecordedCall
    ) -> None:
        self._app = app
        self._scope = scope
        self._body: bytes | None = body
        self._receive = receive
        self._send = send
        self._call = call

    async def process(self, *, discard: bool) -> None:
        await self._app(self._scope, self._replay, _discard if discard else self._send_recorded)

    async def respond(self, response: Response) -> None:
        await response(self._scope, self._replay, self._send_recorded)

    async def cut(self) -> None:
        """Closes the connection without a response. ASGI has no call for this, so it aborts uvicorn's transport."""
        transport = getattr(getattr(self._send, "__self__", None), "transport", None)
        abort = getattr(transport, "abort", None)
        if abort is None:
            raise ConnectionDroppedError
        abort()
        while (await self._receive())["type"] != "http.disconnect":
            pass

    async def _send_recorded(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            self._call.status = message["status"]
        await self._send(message)

    async def _replay(self) -> Message:
        if self._body is None:
            return await self._receive()
        body, self._body = self._body, None
        return {"type": "http.request", "body": body, "more_body": False}


def _with_lowercase_path(scope: Scope) -> Scope:
    """Converts cloud paths to lower case for routing and keeps the original. IDs are always lower case."""
    path = scope["path"]
    routed = path.lower() if path.lower().startswith(("/projects", "/providers")) else path
    return {**scope, "path": routed, "raw_path": routed.encode(), ORIGINAL_PATH: path}


def _response_of(effect: Effect) -> Response:
    status = effect.status or 200
    if effect.text is not None:
        return Response(effect.text, status, headers=effect.headers, media_type="text/html")
    if "body" in effect.model_fields_set:
        return JSONResponse(effect.body, status, headers=effect.headers)
    return Response(status_code=status, headers=effect.headers)


async def _discard(message: Message) -> None:
    """Drops the response of a request that was processed."""


async def _read_body(receive: Receive) -> bytes:
    body = bytearray()
    while True:
        message = await receive()
        body += message.get("body", b"")
        if not message.get("more_body", False):
            return bytes(body)
