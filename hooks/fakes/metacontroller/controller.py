"""Runs one CompositeController: its queue, workers and timers (mc §3.1)."""

import asyncio
import logging
from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.fakes.metacontroller.api import KubeApi, Object, key_of
from hooks.fakes.metacontroller.composite import Composite
from hooks.fakes.metacontroller.errors import ApiError, NotSyncedError, RetryLater, SyncError, UnsupportedError
from hooks.fakes.metacontroller.events import EventRecorder
from hooks.fakes.metacontroller.informers import Informer, InformerFactory
from hooks.fakes.metacontroller.queue import WorkQueue
from hooks.fakes.metacontroller.related import RelatedObjects
from hooks.fakes.metacontroller.syncer import ParentSyncer
from hooks.fakes.metacontroller.webhook_client import WebhookClient

log = logging.getLogger(__name__)

CRD_RETRY_DELAY = 1.0


class Controller:
    """`ready` is set when the parents are listed and the workers run."""

    def __init__(self, composite: Composite, hooks: AsyncClient, clock: Clock, calls: Counter[tuple[str, str]]) -> None:
        self.ready = asyncio.Event()
        self._composite = composite
        self._clock = clock
        self._queue = WorkQueue(clock)
        self._hooks = {
            name: WebhookClient(webhook, hooks, clock, partial(calls.update, [(composite.plural, name)]))
            for name, webhook in composite.webhooks.items()
        }

    async def run(
        self, api: KubeApi, informers: InformerFactory, events: EventRecorder, workers: int, flush_period: float
    ) -> None:
        """Runs until cancelled. Every `flush_period` seconds it queues all parents."""
        parents = await wait_for_informer(
            partial(self._find_parents, api, informers), self._composite.name, self._clock
        )
        parents.subscribe(self._on_parent_change)
        await parents.synced.wait()
        self._enqueue_all(parents)
        related = RelatedObjects(
            self._composite, self._hooks.get("customize"), informers, parents, self._enqueue, self._clock
        )
        syncer = ParentSyncer(self._composite, parents, related, self._hooks, api, self._queue, events)
        try:
            async with asyncio.TaskGroup() as group:
                for _ in range(workers):
                    group.create_task(run_worker(self._queue, syncer.run))
                for period in self._resync_periods(flush_period):
                    group.create_task(self._resync(parents, period))
                self.ready.set()
        finally:
            await self._queue.close()

    async def _find_parents(self, api: KubeApi, informers: InformerFactory) -> Informer:
        """Returns the cache of the parents. Raises an error if the parents have no status subresource (mc §1.1)."""
        crd = await api.get_crd(self._composite.crd_name)
        _, _, version = self._composite.api_version.partition("/")
        for served in crd["spec"]["versions"]:
            if served["name"] == version and "status" in (served.get("subresources") or {}):
                return await informers.get(self._composite.api_version, self._composite.plural)
        raise UnsupportedError(f"{self._composite.crd_name} has no status subresource in version {version}")

    async def _on_parent_change(self, old: Object | None, new: Object | None) -> None:
        """Queues the parent after any change, by default also after the operator's own status write (mc §3.1)."""
        changed = new or old
        if changed is None or (self._composite.ignores_status and old and new and _is_status_only_change(old, new)):
            return
        self._enqueue(changed)

    def _enqueue(self, parent: Object) -> None:
        if self._composite.handles(parent):
            self._queue.add(key_of(parent))

    def _enqueue_all(self, parents: Informer) -> None:
        for parent in parents.objects():
            self._enqueue(parent)

    def _resync_periods(self, flush_period: float) -> list[float]:
        """Returns the periods of the timers. A resync that is slower than the flush has none (mc §1.1)."""
        resync = self._composite.resync
        return [flush_period] if resync is None or resync >= flush_period else [resync, flush_period]

    async def _resync(self, parents: Informer, period: float) -> None:
        """Queues all parents at once, without jitter (mc §3.1)."""
        while True:
            await self._clock.sleep(period)
            self._enqueue_all(parents)


async def wait_for_informer(find: Callable[[], Awaitable[Informer]], controller: str, clock: Clock) -> Informer:
    """Calls `find` until the API serves the resource."""
    while True:
        try:
            return await find()
        except ApiError as failure:
            log.warning("%s cannot start yet, trying again in %g s: %s", controller, CRD_RETRY_DELAY, failure)
            await clock.sleep(CRD_RETRY_DELAY)


async def run_worker(queue: WorkQueue, sync: Callable[[str], Awaitable[None]]) -> None:
    """Syncs one key after the other, and queues it again after a failure."""
    while True:
        key = await queue.get()
        try:
            await sync(key)
        except RetryLater as throttled:
            queue.add_after(key, throttled.after)
        except (NotSyncedError, SyncError) as failure:
            log.info("%s: %s", key, failure)
            queue.retry(key)
        else:
            queue.forget(key)
        finally:
            queue.done(key)


def _is_status_only_change(old: Object, new: Object) -> bool:
    """Whether an update changed neither generation, labels nor annotations. Deletions always count (mc §1.1)."""
    before, after = old["metadata"], new["metadata"]
    fields = ("generation", "labels", "annotations")
    return not after.get("deletionTimestamp") and all(before.get(name) == after.get(name) for name in fields)
