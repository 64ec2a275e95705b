"""Gives some Namespaces webhooks of their own, and kills these at random."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from random import Random
from typing import Any

from starlette.responses import Response

from hooks.common.http import AsyncClient, clients
from hooks.common.http import Response as Answer
from hooks.component.names import ACCOUNT, NAMESPACE
from tests.e2e.components import Replica
from tests.e2e.controlplane.cluster import Cluster

AFTER_A_WRITE, BEFORE_THE_REPLY = 0.1, 0.15
"""The chances of a kill."""


class Victim:
    """Webhooks that lose their memory and their work: right after a write, or after a pass and before its reply."""

    def __init__(self, kube: AsyncClient, http: AsyncClient, seed: int) -> None:
        self.kills = 0
        self.replica = Replica(kube, http)
        self._chance = Random(seed)  # noqa: S311 - repeatable test data
        self._ask, kube.cluster.send = kube.cluster.send, self._ask_and_die

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        reply = []

        async def hold(message: Any) -> None:
            reply.append(message)

        await self.replica(scope, receive, hold)
        if scope["path"].endswith(("/sync", "/finalize")) and await self._kill(BEFORE_THE_REPLY):
            await Response(status_code=502)(scope, receive, send)
            return
        for message in reply:
            await send(message)

    async def _ask_and_die(self, method: str, *request: Any) -> Answer:
        answer = await self._ask(method, *request)
        if method != "GET" and await self._kill(AFTER_A_WRITE):
            await asyncio.sleep(0)  # the pass ends here, and does not see the answer
        return answer

    async def _kill(self, share: float) -> bool:
        if self._chance.random() >= share:
            return False
        self.kills += 1
        await self.replica.restart()
        return True


class Router:
    """An ASGI app that passes each call to the victim of its Namespace, or else to the usual webhooks."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._usual: Any = None
        self._victims: dict[str, Victim] = {}

    def before(self, usual: Replica) -> Router:
        self._usual = usual
        return self

    @asynccontextmanager
    async def killing(self, namespace: str, seed: int) -> AsyncIterator[Victim]:
        account = await self._cluster.account(NAMESPACE, ACCOUNT)
        async with self._cluster.client(account, lean=True) as kube, clients.outbound_client() as http:
            victim = self._victims[namespace] = Victim(kube, http, seed)
            try:
                yield victim
            finally:
                del self._victims[namespace]
                await victim.replica.stop()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["type"] != "http":
            await self._usual(scope, receive, send)
            return
        parts = [await receive()]
        while parts[-1].get("more_body"):
            parts.append(await receive())
        body = b"".join(part.get("body", b"") for part in parts)
        namespace = json.loads(body)["parent"]["metadata"]["namespace"] if body else ""

        async def again() -> Any:
            return parts.pop(0) if parts else await receive()

        await self._victims.get(namespace, self._usual)(scope, again, send)
