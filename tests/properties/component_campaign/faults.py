"""Kills the Component operator's webhooks and Metacontroller, adds replicas, and delays or loses requests."""

from __future__ import annotations

import asyncio
from typing import Any
from unittest.mock import AsyncMock

from starlette.responses import JSONResponse

from hooks.common.clock import Random
from tests.properties.driver.replicas import DelayedDelivery, Replicas
from tests.properties.driver.result import Log
from tests.support.component.running import ComponentSystem
from tests.support.faults import KUBE_FOR_HOOKS

MAX_WRITE_DELAY = 2.5
"""Seconds. It is less than `SETTLE_TIME` (3 s), within which the operator expects the writes of a killed pass."""

UNAVAILABLE = JSONResponse({"kind": "Status", "status": "Failure", "code": 503}, 503)


class RestartableOperator:
    """Runs Metacontroller and the replicas of the webhooks, for a subclass that injects faults."""

    def __init__(
        self, cluster: ComponentSystem, replicas: Replicas, delivery: DelayedDelivery, rng: Random, log: Log
    ) -> None:
        self._cluster, self._replicas, self._delivery, self._rng, self._log = cluster, replicas, delivery, rng, log
        self._controller = asyncio.ensure_future(cluster.metacontroller.run())

    async def stop(self) -> None:
        await self._stop_metacontroller()
        await self._cluster.api.aclose()
        self._replicas.stop()
        await asyncio.sleep(0)

    async def _stop_metacontroller(self) -> None:
        self._controller.cancel()
        await asyncio.gather(self._controller, return_exceptions=True)

    async def _kill_hooks(self) -> None:
        await self._replicas.restart(self._rng.choice((0.0, 0.2, 3.0)))


class RequestFaults(RestartableOperator):
    """Aims at the operator's requests, so that faults fall into the operator's work and not into the pauses."""

    def __init__(self, cluster: ComponentSystem, delivery: DelayedDelivery, rng: Random, log: Log) -> None:
        super().__init__(cluster, Replicas(cluster, rng), delivery, rng, log)
        self._restarts: list[asyncio.Task[None]] = []
        self._remaining = 0  # how many faults are still to come
        cluster.net.hosts[KUBE_FOR_HOOKS] = self._serve

    def arm(self) -> None:
        """Plans a few faults for the next requests."""
        self._remaining = self._rng.randint(0, 3)
        self._delivery.max_delay = self._rng.choice((0.0, 0.5, 3.0))

    async def stop(self) -> None:
        self._remaining = 0
        await asyncio.gather(*self._restarts)
        await super().stop()

    async def _serve(self, scope: Any, receive: Any, send: Any) -> None:
        app = self._cluster.api.app
        # The share of the reads, and of the writes, that get a fault.
        if not self._remaining or self._rng.random() > (0.02 if scope["method"] == "GET" else 0.15):
            await app(scope, receive, send)
            return
        self._remaining -= 1
        fault = self._rng.choice(("kill", "kill", "lost reply", "lost reply", "refusal", "replica", "restart"))
        self._log(f"fault at {scope['method']} {scope['path']}: {fault}")
        if fault in ("lost reply", "refusal"):
            if fault == "lost reply":
                await app(scope, receive, AsyncMock())  # the reply goes nowhere
            await UNAVAILABLE(scope, receive, send)
            return
        if fault == "replica":
            self._replicas.add()
        else:
            restart = self._kill_hooks if fault == "kill" else self._restart_metacontroller
            self._restarts.append(asyncio.ensure_future(restart()))
        await asyncio.sleep(self._rng.uniform(0.0, MAX_WRITE_DELAY))
        await app(scope, receive, send)

    async def _restart_metacontroller(self) -> None:
        old, self._controller = self._controller, asyncio.ensure_future(self._cluster.new_metacontroller().run())
        old.cancel()
        await asyncio.gather(old, return_exceptions=True)
