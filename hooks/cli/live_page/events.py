"""Selects the Events that the page shows, and marks the Warnings that are over. No I/O."""

import heapq
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from operator import attrgetter
from typing import NamedTuple

from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.reasons import ROUTINE_REASONS
from hooks.cli.connection.cluster import meta
from hooks.cli.live_page.rows import BoardRow
from hooks.cli.objects.keys import AnyKey
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import ROUTINE_EVENT

MAX_EVENTS = 100
"""Maximum number of Warnings, of routine Events, of other Events, and of cloud calls on the page."""


class Event(NamedTuple):
    subject: Key
    type: str
    reason: str
    message: str
    time: str
    routine: bool
    order: str
    """The sort key. The resourceVersion orders Events within a second."""

    @property
    def searchable(self) -> tuple[str, ...]:
        return self.type, self.reason, self.message

    def as_json(self) -> Raw:
        subject = {part: getattr(self.subject, part) for part in ("kind", "namespace", "name")}
        return subject | {part: getattr(self, part) for part in ("type", "reason", "message", "time", "routine")}


def parse_event(raw: Raw) -> Event:
    kind, namespace, name, version = (
        dig(raw, "involvedObject", part) or "" for part in ("kind", "namespace", "name", "apiVersion")
    )
    time = str(raw.get("lastTimestamp") or meta(raw)["creationTimestamp"])
    return Event(
        subject=Key(version.partition("/")[0], kind, namespace, name),
        type=raw.get("type", ""),
        reason=raw.get("reason", ""),
        message=raw.get("message", ""),
        time=time,
        routine=_is_routine(raw),
        order=time + meta(raw)["resourceVersion"].zfill(20),
    )


def _is_routine(event: Raw) -> bool:
    """Whether an Event only repeats the status. The operators record such Events with the setting `events: all`."""
    if event.get("type") == "Warning":
        return False
    if dig(event, "involvedObject", "apiVersion") == API_VERSION:
        return event.get("reason") in ROUTINE_REASONS
    return bool(dig(event, "metadata", "labels", ROUTINE_EVENT))


def select_newest(events: Iterable[Event]) -> list[Event]:
    """Returns the newest first. Each class has its own limit, so that frequent Events do not displace the Warnings."""
    by_class: dict[tuple[str, bool], list[Event]] = defaultdict(list)
    for event in events:
        by_class[event.type, event.routine].append(event)
    newest = []
    for members in by_class.values():
        newest += heapq.nlargest(MAX_EVENTS, members, key=attrgetter("order"))
    return sorted(newest, key=attrgetter("order"), reverse=True)


def mark_past_warnings(
    events: Iterable[Event], rows: Mapping[AnyKey, BoardRow], is_known: Callable[[Key], bool]
) -> list[Raw]:
    """Adds `since` to each Warning that is over, so that it does not look current. The newest Event must be first.

    `is_known` says whether the page knows the present state of an object, or that it does not exist.
    """
    marked = []
    warned: set[Key] = set()
    for event in events:
        since = ""
        if event.type == "Warning" and is_known(event.subject):
            since = _describe_past(event, rows.get(event.subject), has_successor=event.subject in warned)
            warned.add(event.subject)
        marked.append(event.as_json() | ({"since": since} if since else {}))
    return marked


def _describe_past(warning: Event, row: BoardRow | None, *, has_successor: bool) -> str:
    """The last Warning of a failing object is never over, because the operators do not repeat it for each retry."""
    if row is None:
        return "now deleted"
    if row.style == "good":
        return "now ready"
    is_of_earlier_state = warning.time < row.readiness_changed_at
    return "earlier" if is_of_earlier_state and (has_successor or not row.failing) else ""
