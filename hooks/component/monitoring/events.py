"""Records the Events of Components, with the operator's own permissions.

Another replica may have sent the previous Event. So the stored status says what is new, not this replica's memory.
"""

from collections.abc import Callable

from cachetools import TTLCache

from hooks.common.advice.details import read_message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME
from hooks.component.model.status import Reason, State
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.notifications import QUEUE_LENGTH, FluxNotifier
from hooks.kube.events import CREATED, EXISTS, EventContent, build_event, create_event
from hooks.kube.responses import MAX_EVENT_BYTES
from hooks.kube.send_queue import SendQueue
from hooks.kube.transport import KubeTransport

REPEAT_AFTER = 300.0
"""Seconds until an error that lasts is recorded again. Kubernetes forgets Events, and notifications can get lost."""
CACHE_SIZE = 10_000
MAX_REPAIR_EVENTS = 20
"""Events about repairs that one Component gets in `REPEAT_AFTER` seconds."""
ROUTINE_REASONS = (Reason.RESTARTING, Reason.PROCESSING, Reason.DELETION_PROCESSING)
"""Reasons that each rollout or deletion passes through. Their Events say no more than the status."""


class ComponentEventRecorder:
    def __init__(
        self, transport: KubeTransport, notifications: FluxNotifier, counters: Counters, all_events: Callable[[], bool]
    ) -> None:
        self._all_events = all_events
        self._transport = transport
        self._counters = counters
        self._last_event: TTLCache[str, str] = TTLCache(CACHE_SIZE, REPEAT_AFTER, transport.time.monotonic)
        self._repairs: TTLCache[str, set[str]] = TTLCache(CACHE_SIZE, REPEAT_AFTER, transport.time.monotonic)
        self.notifications = notifications
        self.outbox = SendQueue(self._send, QUEUE_LENGTH)

    def record(self, component: Raw, status: Raw) -> None:
        """Records an Event and sends a notification, if the new status differs from the stored one."""
        uid, stored, now = component["metadata"]["uid"], component.get("status") or {}, self._transport.time.now()
        content, annotations = _event_content(uid, status)
        since = parse_time(stored.get("lastObservedAt")) or now
        repeats = max(0, int((now - since).total_seconds() // REPEAT_AFTER))
        is_new = (content, annotations) != _event_content(uid, stored)
        if not is_new and not (content.warning and repeats and uid not in self._last_event):
            return
        # All replicas find the same name, also if the status could not be stored and the pass is repeated.
        observed_at = stored.get("lastObservedAt")
        short = content._replace(message=str(read_message(status, content.message).fitted(MAX_EVENT_BYTES)))
        event = build_event(component, short, SAP_OPERATOR_NAME, now, annotations, observed_at, repeats)
        if self._last_event.get(uid) == event["metadata"]["name"]:
            return
        self._last_event[uid] = event["metadata"]["name"]
        event["metadata"]["annotations"] = annotations
        is_wanted = content.warning or content.reason not in ROUTINE_REASONS or self._all_events()
        if is_wanted and not self.outbox.put(event, uid):
            self._counters.count_event("component", "dropped")
        self.notifications.record(component, event, content.message)

    def record_repair(self, component: Raw, content: EventContent) -> None:
        """Records a repair. A program that repeats its edit causes only one Event in `REPEAT_AFTER` seconds."""
        uid, now = component["metadata"]["uid"], self._transport.time.now()
        recorded = self._repairs.setdefault(uid, set())
        if content.message in recorded:
            return
        event = build_event(component, content, SAP_OPERATOR_NAME, now, now.timestamp())
        if len(recorded) < MAX_REPAIR_EVENTS and self.outbox.put(event, uid):
            recorded.add(content.message)
        else:
            self._counters.count_event("component", "dropped")

    async def _send(self, event: Raw) -> None:
        status = await create_event(self._transport, event)
        self._counters.count_event("component", "sent" if status in (CREATED, EXISTS) else "failed")


def _event_content(uid: str, status: Raw) -> tuple[EventContent, dict[str, str]]:
    """Returns the Event for a status, and its annotations. By the token, Flux tells rollouts of a revision apart."""
    ready = conditions_by_type(status.get("conditions")).get("Ready", {})
    content = EventContent(status.get("state") == State.ERROR, ready.get("reason", ""), ready.get("message", ""))
    token = f"{uid}:{status.get('processingDigest') or ''}"
    return content, {f"{GROUP}/revision": status.get("lastAttemptedRevision") or "", f"{GROUP}/token": token}
