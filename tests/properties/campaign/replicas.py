"""The webhooks as a Service with a changing number of replicas, which counts all responses.

`chaos` kills and adds replicas, and `trial` checks the responses.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, MutableMapping
from typing import Any, Protocol

from hooks.common.clock import Random
from hooks.fakes.loopback import Loopback
from hooks.server.assembly import OperatorApp
from tests.support.system import HOOKS
from tests.support.time import LoopClock

Message = MutableMapping[str, Any]
HOT = 600
"""Calls within one second of virtual time. A dozen objects never need so many."""


class Site(Protocol):
    """A running system, whatever its operator is."""

    clock: LoopClock
    net: Loopback
    operator: OperatorApp

    def start_hooks(self, host: str = ...) -> OperatorApp:
        """Starts a replica under a host name."""


class Replicas:
    """Sends each call to a random replica. `answers` counts the responses to Metacontroller by status.

    `hot` counts the seconds with an endless sequence of calls. They are delayed, or virtual time would stop.
    """

    def __init__(self, site: Site, chance: Random) -> None:
        self.answers: Counter[int] = Counter()
        self.hot = 0
        self._second = (0, 0)
        self._site = site
        self._chance = chance
        self._ended: list[OperatorApp] = []
        self._running = [site.operator]
        site.net.hosts[HOOKS] = self._serve

    async def _serve(
        self, scope: MutableMapping[str, Any], receive: Callable[[], Awaitable[Message]], send: Callable[..., Any]
    ) -> None:
        async def seen(message: Message) -> None:
            if message["type"] == "http.response.start":
                self.answers[message["status"]] += 1
            await send(message)

        await self._hold_back()
        await self._chance.choice(self._running).app(scope, receive, seen)

    async def _hold_back(self) -> None:
        now, (second, calls) = int(self._site.clock.monotonic()), self._second
        self._second = (now, calls + 1 if now == second else 1)
        if self._second[1] == HOT:
            self.hot += 1
        if self._second[1] >= HOT:
            await asyncio.sleep(1.0)

    def add(self) -> None:
        self._running.append(self._site.start_hooks("spare.hooks.test"))

    def kill(self, at_once: bool) -> None:
        """Cuts all connections to the replicas. Their passes end only with `at_once`."""
        self._site.net.cut(HOOKS)
        for operator in self._running:
            if at_once:
                operator.limiter.cancel_all()
        self._ended += self._running
        self._running = []

    def ensure(self) -> None:
        """Starts a replica if there is none, and connects the Service."""
        if not self._running:
            self.add()
        self._site.net.hosts[HOOKS] = self._serve

    def end(self) -> None:
        for operator in [*self._ended, *self._running]:
            operator.limiter.cancel_all()
