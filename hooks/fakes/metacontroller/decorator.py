"""Runs a DecoratorController that changes no object and has no finalizer (mc §1.4)."""

import asyncio
from collections import Counter
from functools import partial

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.fakes.metacontroller.api import Object, key_of
from hooks.fakes.metacontroller.composite import parse_webhook
from hooks.fakes.metacontroller.controller import run_worker, wait_for_informer
from hooks.fakes.metacontroller.errors import SyncError, UnsupportedError
from hooks.fakes.metacontroller.events import EventRecorder
from hooks.fakes.metacontroller.informers import Informer, InformerFactory
from hooks.fakes.metacontroller.queue import WorkQueue
from hooks.fakes.metacontroller.selector import Selector
from hooks.fakes.metacontroller.strict_json import check_fields, parse_json
from hooks.fakes.metacontroller.webhook_client import WebhookClient


class Decorator:
    """Calls the webhook after each change of a selected object, but not after its deletion."""

    def __init__(self, raw: Object, hooks: AsyncClient, clock: Clock, calls: Counter[tuple[str, str]]) -> None:
        name, spec = raw["metadata"]["name"], raw["spec"]
        unknown = {*spec} - {"resources", "hooks"} | {f"hooks.{hook}" for hook in spec["hooks"] if hook != "sync"}
        fields = {field for rule in spec["resources"] for field in rule} - {"apiVersion", "resource", "labelSelector"}
        if unknown := unknown | {f"resources.{field}" for field in fields}:
            raise UnsupportedError(f"{name}: not supported by the local Metacontroller: spec.{min(unknown)}")
        self._raw = raw
        self._clock = clock
        self._queue = WorkQueue(clock)
        self._selectors = {
            (rule["apiVersion"], rule["resource"]): Selector.parse(rule.get("labelSelector") or {}, "labelSelector")
            for rule in spec["resources"]
        }
        self._watched: dict[str, tuple[Informer, Selector]] = {}
        webhook = parse_webhook(f"{name}: hooks.sync", spec["hooks"]["sync"])
        self._hook = WebhookClient(webhook, hooks, clock, partial(calls.update, [(name, "sync")]))

    async def run(self, informers: InformerFactory, events: EventRecorder, workers: int, flush_period: float) -> None:
        """Runs until cancelled. It starts only when all its kinds are listed, and then queues all objects regularly."""
        try:
            for (api_version, plural), selector in self._selectors.items():
                find = partial(informers.get, api_version, plural)
                informer = await wait_for_informer(find, self._raw["metadata"]["name"], self._clock)
                self._watched[plural] = informer, selector
                informer.subscribe(partial(self._on_change, plural))
                await informer.synced.wait()
            async with asyncio.TaskGroup() as group:
                for _ in range(workers):
                    group.create_task(run_worker(self._queue, partial(self._sync, events)))
                while True:
                    for plural, (informer, _) in self._watched.items():
                        for item in informer.objects():
                            await self._on_change(plural, None, item)
                    await self._clock.sleep(flush_period)
        finally:
            await self._queue.close()

    async def _on_change(self, plural: str, _old: Object | None, new: Object | None) -> None:
        if new is not None and self._selects(plural, new):
            self._queue.add(f"{plural}:{key_of(new)}")

    def _selects(self, plural: str, item: Object) -> bool:
        return self._watched[plural][1].matches(item["metadata"].get("labels") or {})

    async def _sync(self, events: EventRecorder, key: str) -> None:
        plural, _, name = key.partition(":")
        item = self._watched[plural][0].get(name)
        if item is None or not self._selects(plural, item):
            return
        body = {"controller": self._raw, "object": item, "attachments": {}, "related": {}, "finalizing": False}
        try:
            reply = check_fields(parse_json(await self._hook.call(body)), {"resyncAfterSeconds": (int, float)}, "")
        except SyncError as failure:
            events.warn(item, "SyncError", f"Sync error: {failure}")
            raise
        if reply.get("resyncAfterSeconds", 0) > 0:
            self._queue.add_after(key, reply["resyncAfterSeconds"])
