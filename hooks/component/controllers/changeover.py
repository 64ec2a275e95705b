"""What the hooks do beside SAP's operator and after it: the mode `observe`, and the removal of its finalizer.

In that mode, each call gets a 429. After any other reply Metacontroller would write the status, and could replace an
inventory that the other operator has just stored.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from cachetools import TTLCache

from hooks.component.clusters.target import Target
from hooks.component.controllers.desired import desire
from hooks.component.controllers.inputs import Inputs, fetch
from hooks.component.controllers.operation import due_hooks, with_old_hooks
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rendering import Desired
from hooks.component.engine.act.forecast import forecast
from hooks.component.engine.observe.ownership import owner_id
from hooks.component.engine.read.component import Component, Unreadable, read_component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.faults import Fault
from hooks.component.model.names import GROUP, NAME
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Key
from hooks.contract.controller import our_finalizer
from hooks.contract.replies import FinalizeReply, Reply, RetryLater
from hooks.contract.requests import SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource
from hooks.meta.text import some_of
from hooks.runtime.requeue import retry_kubernetes

OBSERVING = RetryLater(20, "the setting mode is observe")
"""Its seconds are also the longest time until `manage` takes effect."""
AGAIN = 300.0
"""Seconds until an unchanged Component gets a new forecast, which costs two requests for each dependent."""
NOTHING = "Would change nothing"

Hook = Callable[[SyncCall, Deadline], Awaitable[Reply]]


class Changeover:
    """Stands before the controller of one kind."""

    def __init__(self, resource: Resource, ports: Ports) -> None:
        self._resource = resource
        self._ports = ports
        self._reported: TTLCache[tuple[object, ...], None] = TTLCache(10_000, AGAIN, ports.clock.monotonic)

    async def answer(self, hook: Hook, call: SyncCall, deadline: Deadline) -> Reply:
        if self._resource is COMPONENT:
            self._ports.recorder.counters.began()
        if self._ports.options().mode == "observe":
            return await self._observe(call, deadline)
        reply = await hook(call, deadline)
        meta = call.parent.metadata
        if isinstance(reply, FinalizeReply) and reply.finalized and meta.deleting and NAME in meta.finalizers:
            live = await self._read(call, deadline)
            return live if isinstance(live, RetryLater) else await self._remove(NAME, live, deadline) or reply
        return reply

    async def _observe(self, call: SyncCall, deadline: Deadline) -> RetryLater:
        live = await self._read(call, deadline)
        if isinstance(live, RetryLater):
            return live
        meta, status = live["metadata"], live.get("status") or {}
        # SAP's operator deletes nothing while there is another finalizer. Without its own, ours guards the objects.
        if call.finalizing and (NAME in meta.get("finalizers", ()) or not status.get("inventory")):
            ours = our_finalizer(self._resource.plural, GROUP)
            if failure := await self._remove(ours, live, deadline):
                return failure
        version = meta["uid"], meta.get("generation"), status.get("processingDigest"), status.get("state")
        if self._resource is COMPONENT and version not in self._reported:
            text = await _forecast(read_component(live), self._ports, deadline)
            if isinstance(text, KubeFailure) and text.throttled:
                return self._retry(call, text, OBSERVING.retry_after)
            if isinstance(text, KubeFailure):
                text = f"Cannot tell what would change: {text.text}"
            else:
                self._reported[version] = None
            self._ports.kube.record_event(live, COMPONENT.kind, text != NOTHING, "Observing", text)
        return OBSERVING

    async def _read(self, call: SyncCall, deadline: Deadline) -> Raw | RetryLater:
        meta = call.parent.metadata
        live = await self._ports.objects.get(self._resource, meta.namespace or "", meta.name, deadline)
        if isinstance(live, KubeFailure):
            return self._retry(call, live, 5)
        return live if live and live["metadata"]["uid"] == meta.uid else RetryLater(1, "the object is gone")

    def _retry(self, call: SyncCall, failure: KubeFailure, default_wait: float) -> RetryLater:
        failure = failure._replace(retry_after=failure.retry_after or default_wait)
        return retry_kubernetes(call.parent, failure, self._ports.clock.now())

    async def _remove(self, finalizer: str, live: Raw, deadline: Deadline) -> RetryLater | None:
        meta = live["metadata"]
        if finalizer not in meta.get("finalizers", ()):
            return None
        others = [name for name in meta["finalizers"] if name != finalizer]
        change = {"metadata": {"finalizers": others, "resourceVersion": meta["resourceVersion"]}}
        result = await self._ports.objects.patch(self._resource, live, change, deadline)
        return None if isinstance(result, dict) else RetryLater(2, f"cannot remove {finalizer}: {result.text}")


async def _forecast(component: Component | Unreadable, ports: Ports, deadline: Deadline) -> str | KubeFailure:
    """Says in a sentence without secrets what `manage` would do, as soon as the dependencies allow it."""
    if isinstance(component, Unreadable):
        return f"Would stop: {component.text}"
    async with ports.recorder.messages.hiding_in_bugs(component):
        said = await _would(component, ports, deadline)
    if isinstance(said, KubeFailure):
        return said._replace(text=await ports.recorder.messages.shown(component, said.text))
    return said if said == NOTHING else await ports.recorder.messages.shown(component, said)


async def _would(component: Component, ports: Ports, deadline: Deadline) -> str | KubeFailure:
    if not component.deleting and (component.spec is None or component.fault or component.spec.suspend):
        return f"Would stop: {component.fault or 'spec.suspend is true'}"
    target = await ports.clusters.target(component, deadline)
    if not isinstance(target, Target):
        return _would_stop(target)
    async with ports.clusters.turn(component, target) as free:
        return await _would_in(target, component, ports, deadline) if free else KubeFailure("its cluster is busy")


def _would_stop(fault: Fault | KubeFailure) -> str | KubeFailure:
    return fault if isinstance(fault, KubeFailure) else f"Would stop: {fault.text}"


async def _would_in(target: Target, component: Component, ports: Ports, deadline: Deadline) -> str | KubeFailure:
    objects: dict[Key, Dependent] = {}
    parts = []
    if not component.deleting:
        inputs = await fetch(component, target, ports, deadline)
        if not isinstance(inputs, Inputs):
            return _would_stop(inputs)
        desired = await desire(component, inputs, target, ports, deadline)
        if not isinstance(desired, Desired):
            return _would_stop(desired)
        objects, component = desired.objects, with_old_hooks(component, desired)
        if inputs.digest != component.status.processingDigest:
            parts.append(f"start revision {(component.status.revision or 0) + 1}")
        if hooks := due_hooks(component, desired):
            parts.append(f"run the hooks {some_of(hooks)}")
    cluster = await ports.kube.cluster_id(deadline)
    if isinstance(cluster, KubeFailure):
        return cluster
    owner = owner_id(cluster, component.namespace, component.name)
    verbs = await forecast(component, objects, owner, target.objects, deadline)
    if isinstance(verbs, KubeFailure):
        return verbs
    for verb in sorted(set(verbs.values())):
        parts.append(f"{verb} {some_of([str(key) for key in verbs if verbs[key] == verb])}")
    return f"Would {'; '.join(parts)}" if parts else NOTHING
