"""Records Events on dependents: in their cluster, and with the permissions of their Component."""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from cachetools import TTLCache

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile.ports import PassClock
from hooks.component.clusters.target import TargetCluster
from hooks.component.engine.decide.fields.edits import describe_edits, find_overwritten
from hooks.component.engine.decide.steps import Step, WriteAction
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component
from hooks.component.model.names import DISABLE_EVENTS, SAP_OPERATOR_NAME
from hooks.component.model.status import Item, Phase
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.events import CACHE_SIZE, REPEAT_AFTER, ComponentEventRecorder
from hooks.component.monitoring.message_redactor import MessageRedactor
from hooks.kube.events import CREATED, EXISTS, EventContent, build_event, create_event
from hooks.kube.responses import event_text
from hooks.kube.send_queue import SendQueue
from hooks.kube.transport import KubeTransport

MAX_EVENTS = {"Normal": 100, "Warning": 20}
"""Events on the dependents of one Component in one period."""
FORBIDDEN = 403
ALL_NAMESPACES = "*"


@dataclass
class _Period:
    """What happened to the Events of one Component, for `REPEAT_AFTER` seconds."""

    names: set[str] = field(default_factory=set)
    counts: Counter[str] = field(default_factory=Counter)
    denied_namespaces: set[str] = field(default_factory=set)
    """The Namespaces that take no Events."""


class _QueuedEvent(NamedTuple):
    event: Raw
    transport: KubeTransport
    period: _Period
    unredacted: tuple[Component, str] | None
    """The full text of a Warning. It is redacted only when sent, because a pass can drop thousands of Events."""


class DependentEventRecorder:
    """Queues and sends Events. Each cluster has its own outbox, so that a slow cluster delays no other."""

    def __init__(
        self, clock: PassClock, counters: Counters, redactor: MessageRedactor, all_events: Callable[[], bool]
    ) -> None:
        self._all_events = all_events
        self._redactor = redactor
        self._clock = clock
        self._periods: TTLCache[str, _Period] = TTLCache(CACHE_SIZE, REPEAT_AFTER, clock.monotonic)
        self._counters = counters
        self.outboxes: dict[str, SendQueue[_QueuedEvent]] = {}

    def record(self, component: Component, target: TargetCluster, involved: Raw, content: EventContent) -> None:
        """Queues an Event about a dependent of the Component."""
        if not content.warning and not self._all_events():
            return
        uid, unredacted = component.uid, (component, content.message) if content.warning else None
        period, now = self._periods.setdefault(uid, _Period()), self._clock.now()
        # Each write gets its own Event, but an error is the same in each attempt.
        dedup_key = now.timestamp() // REPEAT_AFTER if content.warning else involved["metadata"].get("resourceVersion")
        event = build_event(involved, content, SAP_OPERATOR_NAME, now, dedup_key)
        if event["metadata"]["name"] in period.names:
            return
        period.counts[event["type"]] += 1
        if period.counts[event["type"]] <= MAX_EVENTS[event["type"]]:
            period.names.add(event["metadata"]["name"])
            queued = _QueuedEvent(event, target.client.transport, period, unredacted)
            if self._outbox(target.location.server).put(queued, uid):
                return
        self._counters.count_event("dependent", "dropped")

    def _outbox(self, server: str) -> SendQueue[_QueuedEvent]:
        if server not in self.outboxes:
            self.outboxes = {other: outbox for other, outbox in self.outboxes.items() if outbox.busy}
            self.outboxes[server] = SendQueue(self._send, sum(MAX_EVENTS.values()))
        return self.outboxes[server]

    async def _send(self, queued: _QueuedEvent) -> None:
        namespace, denied = queued.event["metadata"]["namespace"], queued.period.denied_namespaces
        if denied & {namespace, ALL_NAMESPACES}:
            self._counters.count_event("dependent", "dropped")
            return
        if queued.unredacted:
            queued.event["message"] = event_text(await self._redactor.redact(*queued.unredacted))
        status = await create_event(queued.transport, queued.event)
        self._counters.count_event("dependent", "sent" if status in (CREATED, EXISTS) else "failed")
        if status == FORBIDDEN:
            denied.add(namespace)
        elif status in (0, 401, 429) or status >= 500:
            denied.add(ALL_NAMESPACES)


class PassListener(NamedTuple):
    """Counts and records what one pass does to dependents."""

    component: Component
    target: TargetCluster
    events: DependentEventRecorder
    counters: Counters
    component_events: ComponentEventRecorder
    records: Mapping[Key, Item]
    """The inventory at the start of the pass."""

    def on_read(self, count: int) -> None:
        self.counters.count_operation("read", count)

    def on_write(self, step: Step, result: Raw | KubeFailure | None) -> None:
        if step.action in (WriteAction.RELEASE, WriteAction.PATCH_METADATA):
            return
        component, verb = self.component, step.action.value
        self.counters.count_operation(verb)
        actor = f"Component {component.namespace}/{component.name}"
        if isinstance(result, KubeFailure):
            content = EventContent(True, f"{verb.title()}Error", f"{actor} cannot {verb} this object: {result.text}")
        else:
            content = EventContent(False, f"{verb.title()}d", f"{actor} {verb}d this object")
        self._record(step, result if isinstance(result, dict) else step.live, content)
        if isinstance(result, dict):
            self._record_repair(step, result)

    def _record_repair(self, step: Step, written: Raw) -> None:
        """Records on the Component what a write has overwritten, or that it has replaced a deleted object."""
        component, key = self.component, step.item.key
        last = self.records.get(key)
        if last is None or last.lastAppliedAt is None or step.dependent is None:
            return
        is_same_manifest = last.digest == step.dependent.digest and last.phase is not Phase.SCHEDULED_FOR_APPLICATION
        if step.live is None and last.phase is Phase.READY and is_same_manifest:
            content = EventContent(True, "Recreated", f"{key} had been deleted, and was created again")
        elif step.live and is_same_manifest and applied_digest(step.live) not in (None, applied_digest(written)):
            # `kubectl rollout undo` restores the annotations of the earlier version too, including its digest.
            message = f"Applied the manifest of {key} over an earlier version, which a rollout undo or a restore wrote"
            content = EventContent(True, "EditReverted", message)
        elif step.live and (edits := find_overwritten(step.live, written, step.dependent, last.lastAppliedAt)):
            fields = component.redactor.redact_value(describe_edits(edits))
            content = EventContent(True, "EditReverted", f"Applied the manifest of {key} over these edits: {fields}")
        else:
            return
        self.component_events.record_repair(component.raw, content)

    def on_keep(self, step: Step, reason: str) -> None:
        message = f"Component {self.component.namespace}/{self.component.name}: {reason}"
        self._record(step, step.live, EventContent(True, "Kept", message))

    def _record(self, step: Step, live: Raw | None, content: EventContent) -> None:
        component = self.component
        if live is None or component.annotations.get(DISABLE_EVENTS) == "true":
            return
        involved = {"apiVersion": step.item.api_version, "kind": step.item.kind, "metadata": live["metadata"]}
        self.events.record(component, self.target, involved, content)
