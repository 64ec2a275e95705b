"""Supports the takeover from SAP's operator: implements the mode `observe`, and removes that operator's finalizer.

In the mode `observe`, each call gets a 429. After any other reply Metacontroller would write the status, and could
replace an inventory that SAP's operator has just stored.
"""

from collections.abc import Awaitable, Callable

from cachetools import TTLCache

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.text import list_first
from hooks.common.webhook_api.controller import finalizer_name
from hooks.common.webhook_api.replies import FinalizeReply, Reply, RetryLater
from hooks.common.webhook_api.requests import SyncCall
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.inputs import fetch_inputs
from hooks.component.controllers.desired.state import render_desired
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.release import pending_hooks
from hooks.component.engine.act.forecast import forecast_writes
from hooks.component.engine.conversion.hook_records import convert_hook_records
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import Component, UnreadableComponent, read_component
from hooks.component.model.faults import FaultError, fail_if_stale
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME
from hooks.component.model.owners import owner_id
from hooks.component.model.resources import COMPONENT
from hooks.component.monitoring.recorder import Recorder

OBSERVING = RetryLater(20, "the setting mode is observe")
"""The reply in the mode `observe`. Its delay is also the longest time until a switch to `manage` takes effect."""
FORECAST_INTERVAL = 300.0
"""Seconds until an unchanged Component gets a new forecast, which costs two requests for each dependent."""
NO_CHANGES = "Would change nothing"

Webhook = Callable[[SyncCall], Awaitable[Reply]]


class SapTakeover:
    """Wraps the sync and finalize webhooks of one kind."""

    def __init__(self, resource: ApiResource, ports: Ports, recorder: Recorder) -> None:
        self._recorder = recorder
        self._resource = resource
        self._ports = ports
        self._forecasted: TTLCache[tuple[object, ...], None] = TTLCache(
            10_000, FORECAST_INTERVAL, ports.clock.monotonic
        )

    async def handle(self, webhook: Webhook, call: SyncCall) -> Reply:
        if self._resource is COMPONENT:
            self._recorder.counters.count_pass()
        if self._ports.options().mode == "observe":
            return await self._observe(call)
        reply = await webhook(call)
        meta = call.parent.metadata
        is_finalized = isinstance(reply, FinalizeReply) and reply.finalized
        if is_finalized and meta.deleting and SAP_OPERATOR_NAME in meta.finalizers:
            live = await self._read_live(call)
            if isinstance(live, RetryLater):
                return live
            return await self._remove_finalizer(SAP_OPERATOR_NAME, live) or reply
        return reply

    async def _observe(self, call: SyncCall) -> RetryLater:
        live = await self._read_live(call)
        if isinstance(live, RetryLater):
            return live
        meta, status = live["metadata"], live.get("status") or {}
        # SAP's operator deletes nothing while there is another finalizer. Without its own, ours guards the objects.
        if call.finalizing and (SAP_OPERATOR_NAME in meta.get("finalizers", ()) or not status.get("inventory")):
            own_finalizer = finalizer_name(self._resource.plural, GROUP)
            if failure := await self._remove_finalizer(own_finalizer, live):
                return failure
        cache_key = meta["uid"], meta.get("generation"), status.get("processingDigest"), status.get("state")
        if self._resource is COMPONENT and cache_key not in self._forecasted:
            try:
                text = await _forecast_message(read_component(live), self._ports, self._recorder)
            except RequestFailed as error:
                if error.failure.throttled:
                    return self._retry(call, error.failure, OBSERVING.retry_after)
                text = f"Cannot tell what would change: {error}"
            else:
                self._forecasted[cache_key] = None
            self._ports.kube.record_event(live, COMPONENT.kind, text != NO_CHANGES, "Observing", text)
        return OBSERVING

    async def _read_live(self, call: SyncCall) -> Raw | RetryLater:
        meta = call.parent.metadata
        try:
            live = await self._ports.client.get(self._resource, meta.namespace or "", meta.name)
        except RequestFailed as error:
            return self._retry(call, error.failure, 5)
        return live if live and live["metadata"]["uid"] == meta.uid else RetryLater(1, "the object is gone")

    def _retry(self, call: SyncCall, failure: KubeFailure, default_wait: float) -> RetryLater:
        failure = failure._replace(retry_after=failure.retry_after or default_wait)
        return retry_kubernetes(call.parent, failure, self._ports.clock.now())

    async def _remove_finalizer(self, finalizer: str, live: Raw) -> RetryLater | None:
        meta = live["metadata"]
        if finalizer not in meta.get("finalizers", ()):
            return None
        remaining = [name for name in meta["finalizers"] if name != finalizer]
        change = {"metadata": {"finalizers": remaining, "resourceVersion": meta["resourceVersion"]}}
        try:
            fail_if_stale(await self._ports.client.patch(self._resource, live, change))
        except RequestFailed as error:
            return RetryLater(2, f"cannot remove {finalizer}: {error}")
        return None


async def _forecast_message(component: Component | UnreadableComponent, ports: Ports, recorder: Recorder) -> str:
    """Describes what the mode `manage` would do once the dependencies are ready, with secrets redacted."""
    if isinstance(component, UnreadableComponent):
        return f"Would stop: {component.text}"
    message: str | KubeFailure
    async with recorder.redactor.redact_exceptions(component):  # it takes each exception for a bug
        try:
            message = await _describe_pass(component, ports)
        except FaultError as error:
            message = f"Would stop: {error}"
        except RequestFailed as error:
            message = error.failure
    if isinstance(message, KubeFailure):
        raise RequestFailed(message._replace(text=await recorder.redactor.redact(component, message.text)))
    return message if message == NO_CHANGES else await recorder.redactor.redact(component, message)


async def _describe_pass(component: Component, ports: Ports) -> str:
    if not component.deleting and (component.spec is None or component.fault or component.spec.suspend):
        return f"Would stop: {component.fault or 'spec.suspend is true'}"
    target = await ports.steps.resolve_cluster(component)
    async with ports.clusters.slot(component, target) as has_slot:
        if not has_slot:
            raise RequestFailed(KubeFailure("its cluster is busy"))
        return await _describe_changes(target, component, ports)


async def _describe_changes(target: TargetCluster, component: Component, ports: Ports) -> str:
    objects: dict[Key, Dependent] = {}
    parts = []
    if not component.deleting:
        inputs = await fetch_inputs(component, target, ports)
        release = await ports.releases.load(component)
        desired = await render_desired(PassContext(component, release, target, ports), inputs)
        objects = desired.objects
        component = convert_hook_records(component, desired.hook_names, objects)
        if inputs.digest != component.status.processingDigest:
            parts.append(f"start revision {(component.status.revision or 0) + 1}")
        if hooks := pending_hooks(component, desired):
            parts.append(f"run the hooks {list_first(hooks)}")
    cluster_id = await ports.kube.cluster_id()
    owner = owner_id(cluster_id, component.namespace, component.name)
    verbs = await forecast_writes(component, objects, owner, target.client)
    for verb in sorted(set(verbs.values())):
        parts.append(f"{verb} {list_first([str(key) for key in verbs if verbs[key] == verb])}")
    return f"Would {'; '.join(parts)}" if parts else NO_CHANGES
