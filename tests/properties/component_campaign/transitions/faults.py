"""Kills the webhooks and Metacontroller, adds replicas, and delays or loses requests and their replies."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any

from starlette.responses import JSONResponse

from hooks.common.clock import Random
from tests.properties.campaign.chaos import Lagging
from tests.properties.campaign.replicas import Replicas
from tests.properties.component_campaign.chaos import SLOW
from tests.support.component.running import KUBE_FOR_HOOKS, ComponentSystem

_UNAVAILABLE = JSONResponse({"kind": "Status", "status": "Failure", "code": 503}, 503)


class Faults:
    """Aims at the operator's requests, so that faults fall into the transitions and not into the pauses."""

    def __init__(
        self, cluster: ComponentSystem, delivery: Lagging, chance: Random, note: Callable[[str], None]
    ) -> None:
        self._cluster = cluster
        self._delivery = delivery
        self._chance = chance
        self._note = note
        self._replicas = Replicas(cluster, chance)
        self._controller = asyncio.ensure_future(cluster.metacontroller.run())
        self._restarts: list[asyncio.Task[None]] = []
        self._left = 0
        cluster.net.hosts[KUBE_FOR_HOOKS] = self._serve

    def arm(self) -> None:
        """Plans a few faults for the next requests."""
        self._left = self._chance.randint(0, 3)
        self._delivery.longest = self._chance.choice((0.0, 0.5, 3.0))

    async def end(self) -> None:
        self._left = 0
        await asyncio.gather(*self._restarts)
        self._controller.cancel()
        await asyncio.gather(self._controller, return_exceptions=True)
        await self._cluster.api.aclose()
        self._replicas.end()
        await asyncio.sleep(0)

    async def _serve(self, scope: Any, receive: Any, send: Any) -> None:
        app = self._cluster.api.app
        if not self._left or self._chance.random() > (0.02 if scope["method"] == "GET" else 0.15):
            await app(scope, receive, send)
            return
        self._left -= 1
        fault = self._chance.choice(("kill", "kill", "lost reply", "lost reply", "refusal", "replica", "restart"))
        self._note(f"fault at {scope['method']} {scope['path']}: {fault}")
        if fault in ("lost reply", "refusal"):
            if fault == "lost reply":
                await app(scope, receive, _discard)
            await _UNAVAILABLE(scope, receive, send)
            return
        if fault == "replica":
            self._replicas.add()
        else:
            restart = self._kill_hooks if fault == "kill" else self._restart_metacontroller
            self._restarts.append(asyncio.ensure_future(restart()))
        await asyncio.sleep(self._chance.uniform(0.0, SLOW))
        await app(scope, receive, send)

    async def _kill_hooks(self) -> None:
        self._replicas.kill(at_once=True)
        await asyncio.sleep(self._chance.choice((0.0, 0.2, 3.0)))
        self._replicas.ensure()

    async def _restart_metacontroller(self) -> None:
        old, self._controller = self._controller, asyncio.ensure_future(self._cluster.new_metacontroller().run())
        old.cancel()
        await asyncio.gather(old, return_exceptions=True)


async def _discard(_message: Any) -> None:
    """Takes the place of the connection on which a reply is lost."""
