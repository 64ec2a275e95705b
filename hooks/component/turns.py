"""Lets Namespaces take turns at something scarce, such as render workers."""

from __future__ import annotations

import asyncio
import math
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field


class Busy(Exception):
    """Slow work of the same Namespace has all places that the Namespace may have."""


@dataclass(eq=False)
class Turn:
    namespace: str
    most: int
    """Places that its Namespace may have, this one included."""
    granted: asyncio.Event = field(default_factory=asyncio.Event)
    began: float = 0.0
    place: int = 0
    """How many places its Namespace had when it began, this one included."""

    @contextmanager
    def resting(self) -> Iterator[None]:
        """This time does not make the work slow."""
        now = asyncio.get_running_loop().time
        worked, self.began = now() - self.began, math.inf
        try:
            yield
        finally:
            self.began = now() - worked


class Turns:
    """A free place goes to the Namespace with the fewest, and among those to the one that has waited longest."""

    def __init__(self, places: int) -> None:
        self._places = places
        self._running: list[Turn] = []
        self._waiting: dict[str, list[Turn]] = {}

    @property
    def wanted(self) -> bool:
        """Whether somebody waits for a place."""
        return any(self._waiting.values())

    @asynccontextmanager
    async def take(self, namespace: str, most: int = 1, patience: float | None = None) -> AsyncIterator[Turn]:
        """Waits for a place. Raises `Busy` if all running work of the Namespace has taken more than `patience`."""
        turn = Turn(namespace, most)
        self._waiting.setdefault(namespace, []).append(turn)
        try:
            self._grant()
            await self._wait(turn, patience)
            yield turn
        finally:
            (self._running if turn.granted.is_set() else self._waiting[namespace]).remove(turn)
            if namespace in self._waiting and (others := self._waiting.pop(namespace)):
                self._waiting[namespace] = others  # at the end
            self._grant()

    async def _wait(self, turn: Turn, patience: float | None) -> None:
        now = asyncio.get_running_loop().time
        while not turn.granted.is_set():
            own = self._of(turn.namespace)
            if patience is not None and own and all(now() >= one.began + patience for one in own):
                raise Busy
            try:
                async with asyncio.timeout(patience):
                    await turn.granted.wait()
            except TimeoutError:
                continue

    def _grant(self) -> None:
        while len(self._running) < self._places:
            held = {namespace: len(self._of(namespace)) for namespace in self._waiting}
            ready = (one for turns in self._waiting.values() for one in turns if held[one.namespace] < one.most)
            turn = min(ready, key=lambda one: held[one.namespace], default=None)
            if turn is None:
                return
            self._waiting[turn.namespace].remove(turn)
            self._running.append(turn)
            turn.began, turn.place = asyncio.get_running_loop().time(), held[turn.namespace] + 1
            turn.granted.set()

    def _of(self, namespace: str) -> list[Turn]:
        return [one for one in self._running if one.namespace == namespace]
