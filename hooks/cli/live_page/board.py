"""The data of the dashboard: the objects of both operators as a tree, and their Events."""

import asyncio
import heapq
from collections import Counter, defaultdict
from collections.abc import Iterable
from functools import partial
from operator import itemgetter
from typing import Any, NamedTuple

from hooks.aruba.engine.report.events import ROUTINE_REASONS
from hooks.aruba.kinds import discover
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.schedules.model import SCHEDULE, has_schedules
from hooks.cli.connection.cluster import ARUBA_API, ApiClient, meta
from hooks.cli.diagnosis.output import WithFlags
from hooks.cli.live_page.informer import REFUSED_RETRY_DELAY, Informer
from hooks.cli.live_page.rows import BoardRow, build_rows, select_component
from hooks.cli.objects.billable import summarize_billable
from hooks.cli.objects.facts import ObjectFacts, combine_facts, read_facts
from hooks.cli.objects.inventory import InventoryEntry, inventory_of
from hooks.cli.objects.object_tree import ObjectTree
from hooks.cli.objects.views import ObjectView, parse_cloud_object, parse_component, parse_schedule
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import OWNER_ID, ROUTINE_EVENT
from hooks.component.model.resources import COMPONENT
from hooks.kube.transport import path_of

MAX_EVENTS = 100
"""Maximum number of Warnings, of routine Events, of other Events, and of cloud calls on the page."""
MAX_ROWS = 500
"""Maximum number of objects on the page. Users find the others with the filter."""
COMPONENT_API_VERSION = f"{COMPONENT.group}/{COMPONENT.version}"
NO_CRDS_MESSAGE = "neither operator is installed in this cluster: check the context, or install an operator"


class _CloudEntry(NamedTuple):
    view: ObjectView
    facts: ObjectFacts


class Board:
    """Watches the objects and Events of one namespace, or of all. Raises ValueError for an invalid namespace."""

    def __init__(
        self, kube: AsyncClient, clock: Clock, namespace: str = "", with_flags: WithFlags = lambda advice: advice
    ) -> None:
        try:
            events = path_of("/api/v1", "events", namespace)
        except ValueError:
            raise ValueError(f"--namespace {namespace!r} is not a valid namespace name") from None
        self._clock = clock
        self._catalog = discover()
        self.served_kinds = self._catalog
        self.with_flags = with_flags
        self.cluster = ApiClient(kube, clock)
        kube = self.cluster.client
        self._without_crd: list[Informer[_CloudEntry]] = []
        self._rows: list[BoardRow] | None = None
        self._cached_views: dict[str, tuple[tuple[str, str, bool], Raw]] = {}
        """The parts of the last state that are still valid, each with the inputs that it was built from."""
        self._cloud_informers = [
            Informer(
                kube,
                path_of(ARUBA_API, kind.names.plural, namespace),
                partial(_to_cloud_entry, kind),
                self._invalidate_rows,
            )
            for kind in self._catalog
        ]
        schedules = path_of(ARUBA_API, SCHEDULE.plural, namespace)
        self._schedule_informer = Informer(kube, schedules, _to_schedule_entry, self._invalidate_rows)
        components = path_of(f"/apis/{COMPONENT_API_VERSION}", COMPONENT.plural, namespace)
        self._component_informer = Informer(kube, components, _to_component_entry, self._invalidate_rows)
        self._event_informers = [
            Informer(
                kube,
                events,
                _to_event_entry,
                partial(self._cached_views.pop, "events", None),
                f"involvedObject.apiVersion={version}",
            )
            for version in (API_VERSION, COMPONENT_API_VERSION)
        ]
        self._informers: list[Informer[Any]] = [
            *self._cloud_informers,
            self._schedule_informer,
            self._component_informer,
        ]
        self._informers += self._event_informers
        self.source = kube.base_url.netloc.decode() + (f", namespace {namespace}" if namespace else "")

    async def run(self) -> None:
        """Runs all informers until it is cancelled."""
        await asyncio.gather(self._poll_missing_crds(), *(informer.run(self._clock) for informer in self._informers))

    async def _poll_missing_crds(self) -> None:
        """Tracks the kinds without a CRD. Listing them is forbidden for most users, which is no problem to report."""
        while True:
            self.served_kinds = await self.cluster.served_kinds(self._catalog)
            kinds = zip(self._catalog, self._cloud_informers, strict=True)
            self._without_crd = [informer for kind, informer in kinds if self.served_kinds.get(str(kind)) is None]
            if not has_schedules(self.served_kinds):
                self._without_crd.append(self._schedule_informer)
            await self._clock.sleep(REFUSED_RETRY_DELAY)

    def _invalidate_rows(self) -> None:
        self._rows = None
        self._cached_views.clear()  # the Events that are shown depend on the objects

    def rows(self) -> list[BoardRow]:
        """Returns all objects, each owner before its dependents, and failures first."""
        if self._rows is None:
            components = self._component_informer.items.values()
            inventories = {item.key: inventory for item, inventory in components}
            members = [item for item, _ in components]
            informers = (*self._cloud_informers, self._schedule_informer)
            cloud = [entry for informer in informers for entry in informer.items.values()]
            members += (entry.view for entry in cloud)
            facts = combine_facts({entry.view.key: entry.facts for entry in cloud})
            self._rows = build_rows(ObjectTree(members, lambda item: inventories[item.key]).walk(), facts)
        return self._rows

    def build_state(self, query: str = "", component: str = "") -> Raw:
        """Returns the JSON for the page, with the objects and Events that contain each word of `query`.

        `component` is `NAMESPACE/NAME`, and limits the page to that Component and its objects.
        """
        loading = any(informer.status is None for informer in self._informers)
        state = {"source": self.source, "loading": loading, "problems": self._list_problems()}
        inputs = (query, component, self._has_unread_kinds())
        for part, view in (("objects", self._objects_view), ("events", self._events_view)):
            if part not in self._cached_views or self._cached_views[part][0] != inputs:
                self._cached_views[part] = inputs, view(query.lower().split(), component)
            state |= self._cached_views[part][1]
        return state

    def _objects_view(self, terms: list[str], component: str) -> Raw:
        rows = select_component(self.rows(), component) if component else self.rows()
        found = [row for row in rows if _matches(terms, row.searchable)] if terms else rows
        has_unread = any(row.listed_by and row.key.group == GROUP for row in found)
        is_complete = not (has_unread or self._has_unread_kinds())
        facts = {row.key: row.facts for row in found if not row.listed_by}
        return {
            "objects": [row.as_json(self.with_flags) for row in found[:MAX_ROWS]],
            "billable": list(summarize_billable(facts, is_complete=is_complete)),
            "found": len(found),
            "tones": Counter(row.style for row in rows),
            "namespaces": len({row.key.namespace for row in rows} - {""}),
        }

    def _events_view(self, terms: list[str], component: str) -> Raw:
        events = (entry for informer in self._event_informers for entry in informer.items.values())
        if component:
            shown = {row.key[:3] for row in select_component(self.rows(), component)}
            events = (entry for entry in events if _subject_of(entry[1]) in shown)
        # Each class has its own limit, so that frequent Events do not displace the Warnings.
        by_class: dict[tuple[str, bool], list[tuple[str, Raw]]] = defaultdict(list)
        for order, event in events:
            if not terms or _matches(terms, (value for value in event.values() if isinstance(value, str))):
                by_class[event["type"], event["routine"]].append((order, event))
        newest = []
        for entries in by_class.values():
            newest += heapq.nlargest(MAX_EVENTS, entries, key=itemgetter(0))
        latest_first = [event for _, event in sorted(newest, key=itemgetter(0), reverse=True)]
        return {"events": self._mark_past_warnings(latest_first)}

    def _mark_past_warnings(self, events: list[Raw]) -> list[Raw]:
        """Adds `since` to each Warning whose object is now ready or deleted, so that it does not look current."""
        styles = {row.key[:3]: row.style for row in self.rows() if not row.listed_by}
        knows_all_objects = not self._has_unread_kinds() and self._component_informer.status in (200, 404)
        marked = []
        for event in events:
            style = styles.get(_subject_of(event))
            if event["type"] == "Warning" and style == "good":
                marked.append(event | {"since": "now ready"})
            elif event["type"] == "Warning" and style is None and knows_all_objects:
                marked.append(event | {"since": "now deleted"})
            else:
                marked.append(event)
        return marked

    def _has_unread_kinds(self) -> bool:
        informers = (informer for informer in self._cloud_informers if informer not in self._without_crd)
        return any(informer.status not in (200, 404) for informer in informers)

    def _list_problems(self) -> list[str]:
        """Describes the collections that cannot be read. Users of one operator need no permission for the other."""
        cloud = [*self._cloud_informers, self._schedule_informer]
        operators: tuple[list[Informer[Any]], ...] = (cloud, [self._component_informer])
        in_use = [item for group in operators if any(m.status not in (403, 404) for m in group) for item in group]
        relevant = (*(in_use or self._informers), *self._event_informers)
        found = [informer.problem for informer in relevant if informer.problem and informer not in self._without_crd]
        return list(dict.fromkeys(found)) if found or in_use else [NO_CRDS_MESSAGE]


def _matches(terms: list[str], values: Iterable[object]) -> bool:
    text = " ".join(map(str, values)).lower()
    return all(term in text for term in terms)


def _subject_of(event: Raw) -> tuple[str, str, str]:
    return event["kind"], event["namespace"], event["name"]


def _to_schedule_entry(raw: Raw) -> _CloudEntry:
    obj = parse_schedule(raw)
    return _CloudEntry(_strip_object(obj), read_facts(obj))


def _to_cloud_entry(kind: Kind, raw: Raw) -> _CloudEntry:
    obj = parse_cloud_object(kind, raw)
    return _CloudEntry(_strip_object(obj), read_facts(obj))


def _to_component_entry(raw: Raw) -> tuple[ObjectView, list[InventoryEntry]]:
    obj = parse_component(raw)
    return _strip_object(obj), inventory_of(obj)


def _strip_object(obj: ObjectView) -> ObjectView:
    """Keeps only what an `ObjectTree` and `build_rows` read."""
    metadata = {"annotations": {OWNER_ID: obj.annotations.get(OWNER_ID, "")}, "deletionTimestamp": obj.deleting}
    applied, attempted = obj.revisions
    status = {
        "waits": dig(obj.raw, "status", "waits"),
        "gate": {"waitsFor": dig(obj.raw, "status", "gate", "waitsFor")},
        "lastAppliedRevision": applied,
        "lastAttemptedRevision": attempted,
    }
    return obj._replace(references=(), raw={"metadata": metadata, "status": status})


def _to_event_entry(event: Raw) -> tuple[str, Raw]:
    """Returns a sort key and the fields that the page shows. The resourceVersion orders Events within a second."""
    time = str(event.get("lastTimestamp") or meta(event)["creationTimestamp"])
    involved = {part: dig(event, "involvedObject", part) or "" for part in ("kind", "namespace", "name")}
    fields = involved | {part: event.get(part, "") for part in ("type", "reason", "message")} | {"time": time}
    return time + meta(event)["resourceVersion"].zfill(20), fields | {"routine": _is_routine(event)}


def _is_routine(event: Raw) -> bool:
    """Whether an Event only repeats the status. The operators record such Events with the setting `events: all`."""
    if event.get("type") == "Warning":
        return False
    if dig(event, "involvedObject", "apiVersion") == API_VERSION:
        return event.get("reason") in ROUTINE_REASONS
    return bool(dig(event, "metadata", "labels", ROUTINE_EVENT))
