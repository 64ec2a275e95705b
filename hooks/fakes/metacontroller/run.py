"""Runs several controllers with shared caches."""

import asyncio
from collections import Counter
from collections.abc import Sequence

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.fakes.metacontroller.api import KubeApi, Object
from hooks.fakes.metacontroller.composite import Composite
from hooks.fakes.metacontroller.controller import Controller
from hooks.fakes.metacontroller.decorator import Decorator
from hooks.fakes.metacontroller.events import EventRecorder
from hooks.fakes.metacontroller.informers import Delivery, InformerFactory


class Metacontroller:
    """Runs CompositeControllers and DecoratorControllers without children against one API. Call `run` once.

    `calls` counts calls by (plural, webhook). Raises `UnsupportedError` for a controller with unsupported features.
    """

    def __init__(
        self,
        controllers: Sequence[Object],
        *,
        kube: AsyncClient,
        hooks: AsyncClient,
        clock: Clock,
        workers: int = 5,
        cache_flush_interval: float = 1800,
        delivery: Delivery | None = None,
    ) -> None:
        self.calls: Counter[tuple[str, str]] = Counter()
        decorators = [raw for raw in controllers if raw.get("kind") == "DecoratorController"]
        composites = [Composite.parse(raw) for raw in controllers if raw not in decorators]
        self._controllers = [Controller(composite, hooks, clock, self.calls) for composite in composites]
        self._decorators = [Decorator(raw, hooks, clock, self.calls) for raw in decorators]
        self._kube = kube
        self._clock = clock
        self._workers = workers
        self._flush_interval = cache_flush_interval
        self._delivery = delivery
        self._started = asyncio.Event()

    async def started(self) -> None:
        """Waits until all controllers have listed their parents, or until the run has failed."""
        await self._started.wait()

    async def run(self) -> None:
        """Runs until cancelled."""
        try:
            async with asyncio.TaskGroup() as group:
                await self._start(group)
                self._started.set()
        finally:
            self._started.set()

    async def _start(self, group: asyncio.TaskGroup) -> None:
        api = KubeApi(self._kube, self._clock)
        informers = InformerFactory(api, self._delivery, self._clock, group)
        events = EventRecorder(api, self._clock)
        group.create_task(events.run())
        for controller in self._controllers:
            group.create_task(controller.run(api, informers, events, self._workers, self._flush_interval))
        for decorator in self._decorators:
            group.create_task(decorator.run(informers, events, self._workers, self._flush_interval))
        for controller in self._controllers:
            await controller.ready.wait()
