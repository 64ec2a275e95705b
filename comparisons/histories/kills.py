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
from hooks.common.http import Response as KubeResponse
from hooks.component.names import ACCOUNT, NAMESPACE
from tests.e2e.components import Replica
from tests.e2e.controlplane.cluster import ControlPlane

AFTER_A_WRITE, BEFORE_THE_REPLY = 0.1, 0.15
"""The probability of a kill at each of these moments."""


class KilledReplica:
    """Webhooks that lose their memory and their work: right after a write, or after a pass and before its reply."""

    def __init__(self, kube: AsyncClient, http: AsyncClient, seed: int) -> None:
        self.kills = 0
        self.replica = Replica(kube, http)
        self._rng = Random(seed)  # noqa: S311 - repeatable test data
        self._send, kube.cluster.send = kube.cluster.send, self._send_and_die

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

    async def _send_and_die(self, method: str, *request: Any) -> KubeResponse:
        response = await self._send(method, *request)
        if method != "GET" and await self._kill(AFTER_A_WRITE):
            await asyncio.sleep(0)  # the pass ends here, and does not see the response
        return response

    async def _kill(self, share: float) -> bool:
        if self._rng.random() >= share:
            return False
        self.kills += 1
        await self.replica.restart()
        return True


class ReplicaRouter:
    """An ASGI app that passes each call to the killed replica of its Namespace, or else to the default webhooks."""

    def __init__(self, cluster: ControlPlane) -> None:
        self._cluster = cluster
        self._default: Any = None
        self._killed: dict[str, KilledReplica] = {}

    def with_default(self, default: Replica) -> ReplicaRouter:
        self._default = default
        return self

    @asynccontextmanager
    async def killing(self, namespace: str, seed: int) -> AsyncIterator[KilledReplica]:
        """Gives a Namespace its own replica, which is killed at random."""
        account = await self._cluster.account_kubeconfig(NAMESPACE, ACCOUNT)
        async with self._cluster.client(account, lean=True) as kube, clients.outbound_client() as http:
            killed = self._killed[namespace] = KilledReplica(kube, http, seed)
            try:
                yield killed
            finally:
                del self._killed[namespace]
                await killed.replica.stop()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["type"] != "http":
            await self._default(scope, receive, send)
            return
        parts = [await receive()]
        while parts[-1].get("more_body"):
            parts.append(await receive())
        body = b"".join(part.get("body", b"") for part in parts)
        parent = json.loads(body or "{}").get("parent")  # the call of a DecoratorController has none
        namespace = parent["metadata"].get("namespace") if parent else ""

        async def receive_again() -> Any:
            return parts.pop(0) if parts else await receive()

        await self._killed.get(namespace, self._default)(scope, receive_again, send)
