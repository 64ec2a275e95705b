"""Records the Events of Components, with the operator's own permissions.

Another replica may have sent the previous Event. So the stored status says what is new, not this replica's memory.
"""

from collections.abc import Callable

from cachetools import TTLCache

from hooks.common.advice.details import read_message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.times import parse_time
from hooks.component.engine.report.announcements import Announcement, find_announcement
from hooks.component.model.names import GROUP, ROUTINE_EVENT, SAP_OPERATOR_NAME
from hooks.component.model.status import State
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.notifications import QUEUE_LENGTH, FluxNotifier
from hooks.kube.events import CREATED, EXISTS, EventContent, build_event, create_event
from hooks.kube.responses import MAX_EVENT_BYTES
from hooks.kube.send_queue import SendQueue
from hooks.kube.transport import KubeTransport

REPEAT_AFTER = 300.0
"""Seconds until an error that lasts is recorded again. Kubernetes forgets Events after an hour."""
STALE_SOURCE = "StaleSource"
"""The reason of the Warning for a Component that continues with the last version of a failing source."""
SECRET_WAITING = "SecretWaiting"  # noqa: S105 - the reason of an Event
"""The reason of the Warning for a changed Secret that waits at the gate."""
CACHE_SIZE = 10_000
MAX_REPAIR_EVENTS = 20
"""Events about repairs that one Component gets in `REPEAT_AFTER` seconds."""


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
        """Records an Event and sends a notification, if the new status has something to tell."""
        uid, stored, now = component["metadata"]["uid"], component.get("status") or {}, self._transport.time.now()
        content, annotations = _event_content(uid, status)
        since = parse_time(stored.get("lastObservedAt")) or now
        repeats = max(0, int((now - since).total_seconds() // REPEAT_AFTER))
        is_new = (content, annotations) != _event_content(uid, stored)
        is_due = is_new or bool(content.warning and repeats and uid not in self._last_event)
        announcement = find_announcement(stored, status)
        is_routine = announcement is None or announcement.only_for_commit
        if is_due and self._all_events() and is_routine:
            announcement = Announcement(is_failure=status.get("state") == State.ERROR)
        wants_event = (is_due and content.warning) or (announcement is not None and not announcement.only_for_commit)
        if not wants_event and announcement is None:
            return
        lead = f"{announcement.lead}. " if announcement and announcement.lead else ""
        short = content._replace(message=_event_text(lead, content.message, status))
        # All replicas find the same name, also if the status could not be stored and the pass is repeated.
        occasion = annotations, stored.get("lastObservedAt"), repeats
        event = build_event(component, short, SAP_OPERATOR_NAME, now, *occasion)
        if self._last_event.get(uid) == event["metadata"]["name"]:
            return
        self._last_event[uid] = event["metadata"]["name"]
        event["metadata"]["annotations"] = annotations
        if is_routine and not content.warning:
            event["metadata"]["labels"] = {ROUTINE_EVENT: "true"}
        if wants_event and not self.outbox.put(event, uid):
            self._counters.count_event("component", "dropped")
        if announcement is not None:
            self.notifications.record(component, status, event, lead + content.message, announcement)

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
    # A rollout has a new message at each step, so it repeats neither of these warnings.
    if status.get("state") in (State.READY, State.PENDING):
        if dig(status, "gate", "waiting", "secrets"):
            content = content._replace(warning=True, reason=SECRET_WAITING)
        elif status.get("staleSource"):
            content = content._replace(warning=True, reason=STALE_SOURCE)
    token = f"{uid}:{status.get('processingDigest') or ''}"
    return content, {f"{GROUP}/revision": status.get("lastAttemptedRevision") or "", f"{GROUP}/token": token}


def _event_text(lead: str, text: str, status: Raw) -> str:
    """Returns a text that fits into an Event. Its cause is shortened, because a shortened command is another one."""
    if len((lead + text).encode()) <= MAX_EVENT_BYTES:
        return lead + text
    message = read_message(status, text).brief
    shortened = f"{lead}{text}…"
    extra_bytes = len(shortened.encode()) - len(shortened)  # `fitted` counts characters
    return str(message.with_cause(lead + message.cause).fitted(MAX_EVENT_BYTES - extra_bytes))
