"""Watches the requests of a seed: computes their digest, and lets faults wait for the operator's next write."""

from __future__ import annotations

import asyncio
from hashlib import sha256

from hooks.common.http import Request, Response
from hooks.fakes.aruba_cloud import token_path
from hooks.fakes.loopback import Loopback
from tests.support.system import CLOUD

WRITE_MOMENTS = ("request", "response", "patch")
"""A write is about to reach the cloud, its response is on the way back, or a patch is about to reach an object."""
HOLD_SECONDS = 0.002
"""A request or response at which a fault is aimed waits this long, so that the fault comes first."""


class Traffic:
    def __init__(self, net: Loopback) -> None:
        self._trace = sha256()
        self._waiting: dict[str, list[asyncio.Future[Request]]] = {}
        self._pass_on = net.handle_async_request
        net.handle_async_request = self._handle  # type: ignore[method-assign]  # all clients share this transport

    @property
    def digest(self) -> str:
        """Changes with the time, the order, the content and the status of any request."""
        return self._trace.hexdigest()[:12]

    async def wait_for(self, moment: str, within: float) -> Request | None:
        """Waits for one of `WRITE_MOMENTS`, and returns None if it does not come in time."""
        future: asyncio.Future[Request] = asyncio.get_running_loop().create_future()
        self._waiting.setdefault(moment, []).append(future)
        try:
            return await asyncio.wait_for(future, within)
        except TimeoutError:
            return None

    async def _handle(self, request: Request) -> Response:
        method, url = request.method, request.url
        self._trace.update(f"{asyncio.get_running_loop().time()} {method} {url}".encode() + await request.aread())
        writes = method != "GET" and url.host == CLOUD and url.path != token_path()
        if writes or (method == "PATCH" and "/events/" not in url.path):
            await self._announce("request" if writes else "patch", request)
        response = await self._pass_on(request)
        self._trace.update(b"%d" % response.status_code)
        if writes:
            await self._announce("response", request)
        return response

    async def _announce(self, moment: str, request: Request) -> None:
        waiting = [entry for entry in self._waiting.pop(moment, ()) if not entry.done()]
        for item in waiting:
            item.set_result(request)
        if waiting:
            await asyncio.sleep(HOLD_SECONDS)
