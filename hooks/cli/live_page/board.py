"""The data of the dashboard: the objects of both operators as a tree, and their Events."""

from collections import Counter
from collections.abc import Callable, Hashable, Sequence
from functools import partial
from operator import attrgetter
from typing import Any, NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.connection.cluster import ARUBA_API
from hooks.cli.diagnosis.output import WithFlags
from hooks.cli.live_page.events import mark_past_warnings, parse_event, select_newest
from hooks.cli.live_page.filtering import Filter
from hooks.cli.live_page.informer import Informer
from hooks.cli.live_page.mirror import Mirror, Reconnect
from hooks.cli.live_page.rows import BoardRow, build_rows, select_component, strip_object
from hooks.cli.objects.billable import summarize_billable
from hooks.cli.objects.facts import ObjectFacts, combine_facts, read_facts
from hooks.cli.objects.inventory import InventoryEntry, inventory_of
from hooks.cli.objects.keys import is_component, without_cluster
from hooks.cli.objects.object_tree import ObjectTree
from hooks.cli.objects.views import ObjectView, parse_cloud_object, parse_component, parse_schedule
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.resources import COMPONENT

MAX_ROWS = 500
"""Maximum number of objects on the page. Users find the others with the filter."""


class _Entry(NamedTuple):
    view: ObjectView
    facts: ObjectFacts
    inventory: list[InventoryEntry]


class _Selection(NamedTuple):
    query: str
    component: str
    only_attention: bool


class Board:
    """Watches the objects and Events of one namespace, or of all. Raises ValueError for an invalid namespace."""

    def __init__(
        self,
        kube: AsyncClient,
        clock: Clock,
        namespace: str = "",
        with_flags: WithFlags = lambda advice: advice,
        reconnect: Reconnect = lambda: None,
    ) -> None:
        if namespace and not OBJECT_NAME.fullmatch(namespace):
            raise ValueError(f"--namespace {namespace!r} is not a valid namespace name")
        self._namespace = namespace
        self.with_flags = with_flags
        self._rows: list[BoardRow] | None = None
        self._cached_views: dict[str, tuple[Hashable, Raw]] = {}
        """The parts of the last state that are still valid, each with the inputs that it was built from."""
        self._informers: dict[tuple[str, str], Informer[_Entry]] = {}
        """By group and kind."""
        for kind in discover():
            parse = partial(parse_cloud_object, kind)
            self._informers[GROUP, kind.names.kind] = self._new_informer(ARUBA_API, kind.names.plural, parse)
        self._informers[GROUP, SCHEDULE.kind] = self._new_informer(ARUBA_API, SCHEDULE.plural, parse_schedule)
        self._informers[COMPONENT.group, COMPONENT.kind] = self._new_informer(
            f"/apis/{COMPONENT.api_version}", COMPONENT.plural, parse_component
        )
        forget_events = partial(self._cached_views.pop, "events", None)
        self._event_informers = [
            Informer("/api/v1", "events", namespace, parse_event, forget_events, f"involvedObject.apiVersion={version}")
            for version in (API_VERSION, COMPONENT.api_version)
        ]
        self.mirror = Mirror(kube, clock, namespace, list(self._informers.values()), self._event_informers, reconnect)

    def _new_informer(self, api: str, plural: str, parse: Callable[[Raw], ObjectView]) -> Informer[_Entry]:
        return Informer(api, plural, self._namespace, lambda raw: _to_entry(parse(raw)), self._invalidate_rows)

    async def run(self) -> None:
        """Follows the cluster until it is cancelled."""
        await self.mirror.run()

    def _invalidate_rows(self) -> None:
        self._rows = None
        self._cached_views.clear()  # the Events that are shown depend on the objects

    def rows(self) -> list[BoardRow]:
        """Returns all objects, each owner before its dependents, and failures first."""
        if self._rows is None:
            entries = {
                entry.view.key: entry for informer in self._informers.values() for entry in informer.items.values()
            }
            tree = ObjectTree((entry.view for entry in entries.values()), lambda obj: entries[obj.key].inventory)
            facts = combine_facts({key: entry.facts for key, entry in entries.items()})
            inventories = {key: entry.inventory for key, entry in entries.items()}
            self._rows = build_rows(tree.walk(), facts, inventories, self._is_known)
        return self._rows

    def _is_known(self, key: Key) -> bool:
        """Whether the object would be on the board if it existed. This remains so while the rows are old."""
        informer = self._informers.get((key.group, key.kind))
        return informer is not None and informer.current_at is not None and self._namespace in ("", key.namespace)

    def old_since(self, row: BoardRow) -> str:
        """Returns the time at which the row was last current. Empty if it still is."""
        key = row.listed_by or row.key
        return self._old_since(self._informers[key.group, key.kind])

    def _old_since(self, informer: Informer[Any]) -> str:
        time = self.mirror.old_since(informer)
        return format_time(time) if time else ""

    def build_state(self, query: str = "", component: str = "", *, only_attention: bool = False) -> Raw:
        """Returns the JSON for the page, with the objects and Events that match `query`.

        `component` is `NAMESPACE/NAME`, and limits the page to that Component and its objects.
        """
        is_current = tuple(map(self.mirror.is_current, self._informers.values()))
        state = {
            "source": self.mirror.source,
            "loading": self.mirror.is_loading,
            "problems": self.mirror.list_problems(),
            "refusals": self.mirror.describe_refusals(),
            "complete": all(is_current),
            "eventsComplete": all(map(self.mirror.is_current, self._event_informers)),
            "eventsAsOf": min(filter(None, map(self._old_since, self._event_informers)), default=""),
        }
        selection = _Selection(query, component, only_attention)
        inputs = (selection, is_current, tuple(map(self.mirror.old_since, self._informers.values())))
        for part, view in (("objects", self._objects_view), ("events", self._events_view)):
            if part not in self._cached_views or self._cached_views[part][0] != inputs:
                self._cached_views[part] = inputs, view(selection)
            state |= self._cached_views[part][1]
        return state

    def _rows_of(self, component: str) -> list[BoardRow]:
        return select_component(self.rows(), component) if component else self.rows()

    def _objects_view(self, selection: _Selection) -> Raw:
        rows = self._rows_of(selection.component)
        found = _narrow(rows, selection)
        times = {self.old_since(row) for row in rows}
        return {
            "objects": [row.as_json(self.with_flags, self.old_since(row)) for row in found[:MAX_ROWS]],
            "billable": self._summarize_billable(found),
            "found": len(found),
            "ready": sum(row.ready for row in rows),
            "attention": sum(row.needs_attention for row in rows),
            "tones": Counter(row.style for row in rows),
            "asOf": min(times, default=""),  # set only if all rows are old
            "namespaces": len({row.key.namespace for row in rows} - {""}),
        }

    def _summarize_billable(self, rows: Sequence[BoardRow]) -> list[str]:
        informers = (informer for (group, _), informer in self._informers.items() if group == GROUP)
        has_unread_kinds = any(not self.mirror.is_current(item) and item.current_at is None for item in informers)
        has_unread_objects = any(row.listed_by and row.key.group == GROUP for row in rows)
        facts = {without_cluster(row.key): row.facts for row in rows if not row.listed_by}
        return list(summarize_billable(facts, is_complete=not (has_unread_kinds or has_unread_objects)))

    def _events_view(self, selection: _Selection) -> Raw:
        events = [event for informer in self._event_informers for event in informer.items.values()]
        rows = self._rows_of(selection.component)
        if selection.component or selection.only_attention:
            subjects = {row.key for row in rows if row.needs_attention or not selection.only_attention}
            events = [event for event in events if event.subject in subjects]
        if selection.query:
            wanted = Filter(selection.query, [row.key for row in rows])
            found = {row.key for row in _narrow(rows, selection)}
            events = [item for item in events if item.subject in found or wanted.matches(item.subject, item.searchable)]
        by_key = {row.key: row for row in self.rows() if not row.listed_by}
        return {"events": mark_past_warnings(select_newest(events), by_key, self._is_known)}


def _narrow(rows: list[BoardRow], selection: _Selection) -> list[BoardRow]:
    """Returns the selected rows, the most urgent first. The list is flat, because their owners may be missing."""
    if not (selection.query or selection.only_attention):
        return rows
    wanted = Filter(selection.query, [row.key for row in rows])
    candidates = (row for row in rows if row.needs_attention or not selection.only_attention)
    found = [row._replace(depth=0) for row in candidates if wanted.matches(row.key, row.searchable)]
    return sorted(found, key=attrgetter("rank"))


def _to_entry(obj: ObjectView) -> _Entry:
    inventory = inventory_of(obj) if is_component(obj.key) else []
    return _Entry(strip_object(obj), read_facts(obj), inventory)
