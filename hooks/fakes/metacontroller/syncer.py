"""Runs one pass for one parent: finalizer, related objects, webhook call, finalizer, status (mc §3.3).

The parent comes from the cache and can be stale. Only a change of the finalizer returns a newer object.

The pass stops if the parent has neither the selected labels nor the finalizer, and checks that again after a change of
the finalizer. The finalizer is added and removed by GET and PUT. A parent in deletion never gets it, and without a
`finalize` hook it is removed. Errors of the status write other than 404 and 409 fail the pass.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass

from hooks.fakes.metacontroller.api import KubeApi, Object, finalizers_of, key_of, remove_finalizer
from hooks.fakes.metacontroller.composite import Composite
from hooks.fakes.metacontroller.errors import ApiError, SyncError, WebhookError
from hooks.fakes.metacontroller.events import EventRecorder
from hooks.fakes.metacontroller.informers import Informer
from hooks.fakes.metacontroller.queue import WorkQueue
from hooks.fakes.metacontroller.related import RelatedObjects
from hooks.fakes.metacontroller.reply import Reply, parse_composite_reply
from hooks.fakes.metacontroller.webhook_client import WebhookClient


@dataclass(eq=False)
class ParentSyncer:
    composite: Composite
    parents: Informer
    related: RelatedObjects
    hooks: dict[str, WebhookClient]
    api: KubeApi
    queue: WorkQueue
    events: EventRecorder

    async def run(self, key: str) -> None:
        """Runs a pass. A `SyncError` emits an Event and is re-raised; `RetryLater` and `NotSyncedError` emit none."""
        parent = self.parents.get(key)
        if parent is None:
            return
        try:
            await self._sync(key, parent)
        except SyncError as failure:
            self.events.warn(parent, "SyncError", f"Sync error: {failure}")
            raise

    async def _sync(self, key: str, parent: Object) -> None:
        if not self.composite.handles(parent):
            return
        parent = await self._sync_finalizer(parent)
        if not self.composite.handles(parent):
            return
        related = await self.related.collect(parent)
        reply = await self._call_webhook(parent, related)
        if reply.resync_after > 0:
            self.queue.add_after(key, reply.resync_after)
        if reply.finalized:
            parent = await self._update("can't remove finalizer for", parent, self._remove_finalizer)
        await self._write_status(parent, reply.status)

    async def _sync_finalizer(self, parent: Object) -> Object:
        """Adds the finalizer before the first webhook call, but never to an object that is being deleted."""
        needs_finalizer = "finalize" in self.hooks
        if (self.composite.finalizer in finalizers_of(parent)) == needs_finalizer:
            return parent
        if not needs_finalizer:
            return await self._update("can't sync finalizer for", parent, self._remove_finalizer)
        if parent["metadata"].get("deletionTimestamp"):
            return parent
        return await self._update("can't sync finalizer for", parent, self._add_finalizer)

    def _add_finalizer(self, live: Object) -> bool:
        if self.composite.finalizer in finalizers_of(live):
            return False
        live["metadata"]["finalizers"] = [*finalizers_of(live), self.composite.finalizer]
        return True

    def _remove_finalizer(self, live: Object) -> bool:
        return remove_finalizer(self.composite.finalizer, live)

    async def _call_webhook(self, parent: Object, related: dict[str, dict[str, Object]]) -> Reply:
        finalizing = bool(parent["metadata"].get("deletionTimestamp")) or not self.composite.selects(parent)
        hook = "finalize" if finalizing and "finalize" in self.hooks else "sync"
        body: Object = {"controller": self.composite.raw, "parent": parent, "children": {}, "related": related}
        body["finalizing"] = hook == "finalize"
        try:
            return parse_composite_reply(await self.hooks[hook].call(body))
        except WebhookError as failure:
            message = f"sync hook failed for {self._name_of(parent)}: {hook} hook failed (version=v2): {failure}"
            raise WebhookError(message) from failure

    async def _write_status(self, parent: Object, status: Object) -> None:
        """Replaces the live status if it differs. Ignores conflicts and deleted objects."""
        desired = status | {"observedGeneration": parent["metadata"].get("generation", 0)}

        def replace(live: Object) -> bool:
            if _is_json_equal(live.get("status"), desired):
                return False
            live["status"] = desired
            return True

        try:
            await self._update("can't update status for", parent, replace, status=True)
        except ApiError as error:
            if error.code not in (404, 409):
                raise

    async def _update(
        self, error_prefix: str, parent: Object, change: Callable[[Object], bool], *, status: bool = False
    ) -> Object:
        try:
            return await self.api.update(self.parents.resource, parent, change, status=status)
        except ApiError as error:
            raise ApiError(error.code, f"{error_prefix} {self._name_of(parent)}: {error}") from error

    def _name_of(self, parent: Object) -> str:
        return f"{self.parents.resource.kind} {key_of(parent)}"


def _is_json_equal(left: object, right: object) -> bool:
    """Compares values as Go does: 1, 1.0 and true are different."""
    return left == right and json.dumps(left, sort_keys=True) == json.dumps(right, sort_keys=True)
