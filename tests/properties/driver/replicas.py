"""The webhooks as a Service whose replicas a campaign can kill and add, and watch events that arrive late."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, MutableMapping
from typing import Any

from hooks.common.clock import Random
from hooks.server.assembly import OperatorApp
from tests.support.system import HOOKS

Message = MutableMapping[str, Any]
MAX_CALLS_PER_SECOND = 600
"""The limit for hook calls in one second of virtual time. Only an endless loop reaches it."""


class DelayedDelivery:
    """Delays random watch events of Metacontroller by up to `max_delay` seconds."""

    def __init__(self, rng: Random) -> None:
        self.max_delay = 0.0
        self._rng = rng

    async def deliver(self, _resource: object, _event: object) -> None:
        if self.max_delay and self._rng.random() < 0.3:
            await asyncio.sleep(self._rng.uniform(0.0, self.max_delay))


class Replicas:
    """Sends each call to a random replica of a system's operator, which may be either operator.

    `responses` counts the responses to Metacontroller by status. `busy_loops` counts the seconds with an endless
    sequence of calls. Those calls are delayed, or virtual time would stop.
    """

    def __init__(self, system: Any, rng: Random) -> None:
        self.responses: Counter[int] = Counter()
        self.busy_loops = 0
        self._second = self._calls_in_second = 0
        self._system = system
        self._rng = rng
        self._killed: list[OperatorApp] = []
        self._running = [system.operator]
        system.net.hosts[HOOKS] = self._serve

    async def _serve(
        self, scope: MutableMapping[str, Any], receive: Callable[[], Awaitable[Message]], send: Callable[..., Any]
    ) -> None:
        async def count_response(message: Message) -> None:
            if message["type"] == "http.response.start":
                self.responses[message["status"]] += 1
            await send(message)

        await self._throttle()
        await self._rng.choice(self._running).app(scope, receive, count_response)

    async def _throttle(self) -> None:
        now = int(self._system.clock.monotonic())
        self._second, self._calls_in_second = now, self._calls_in_second + 1 if now == self._second else 1
        if self._calls_in_second == MAX_CALLS_PER_SECOND:
            self.busy_loops += 1
        if self._calls_in_second >= MAX_CALLS_PER_SECOND:
            await asyncio.sleep(1.0)

    def add(self) -> None:
        # An unused host name; `_serve` calls the replica.
        self._running.append(self._system.start_hooks("spare.hooks.test"))

    def kill(self, at_once: bool) -> None:
        """Cuts all connections to the replicas. Their running passes are cancelled only with `at_once`."""
        self._system.net.cut(HOOKS)
        for operator in self._running if at_once else ():
            operator.limiter.cancel_all()
        self._killed += self._running
        self._running = []

    async def restart(self, downtime: float, at_once: bool = True) -> None:
        self.kill(at_once)
        await asyncio.sleep(downtime)
        self.ensure_running()

    def ensure_running(self) -> None:
        """Starts a replica if there is none, and connects the Service."""
        if not self._running:
            self.add()
        self._system.net.hosts[HOOKS] = self._serve

    def stop(self) -> None:
        for operator in [*self._killed, *self._running]:
            operator.limiter.cancel_all()

    def problems(self) -> list[str]:
        """Only a replica that is being stopped returns 503. No other error may reach Metacontroller."""
        errors = {status: count for status, count in self.responses.items() if status not in (200, 429, 503)}
        problems = [f"hooks responded with {errors}"] if errors else []
        return problems + [f"hook calls without end in {self.busy_loops} seconds"] * bool(self.busy_loops)
