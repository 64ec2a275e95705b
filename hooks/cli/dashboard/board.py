"""What the live page shows of a cluster: the objects of both operators as a tree, and their Events."""

from __future__ import annotations

import asyncio
import heapq
from collections import Counter
from collections.abc import Iterable
from functools import partial
from operator import itemgetter
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.dashboard.mirror import RETRY_REFUSED, Mirror
from hooks.cli.shared.cluster import OURS, Cluster, at, meta
from hooks.cli.shared.forest import Forest, Node
from hooks.cli.shared.hierarchy import Member, component_member, member
from hooks.cli.shared.inventory import Record, records
from hooks.clock import Clock
from hooks.component.model.names import OWNER_ID
from hooks.component.model.resources import COMPONENT
from hooks.http import AsyncClient
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw

NEWEST = 100
"""Number of Events, and of cloud calls, on the page."""
MOST = 500
"""Objects on the page. The filter finds the others."""
TONES = MappingProxyType(
    {"Failed": "bad", "Error": "bad", "Pending": "idle", "Active": "warn"}
    | dict.fromkeys(("Deleting", "Deleted", "DeletionPending"), "leaving")
)
"""The style of an object that is not ready, by its phase."""
COMPONENTS = f"{COMPONENT.group}/{COMPONENT.version}"
NO_KINDS = "this cluster has the CRDs of neither operator: check the context, or install one"


class Row(NamedTuple):
    """An object in the tree. It has nothing of the spec, which can contain secrets."""

    depth: int
    kind: str
    namespace: str
    name: str
    phase: str
    ready: bool
    message: str

    @property
    def tone(self) -> str:
        return "good" if self.ready else TONES.get(self.phase, "busy")

    @property
    def words(self) -> str:
        """What the phase does not say."""
        return "not ready" if self.tone == "warn" else ""


class Board:
    """Follows one namespace, or all. Raises ValueError for an invalid one."""

    def __init__(self, kube: AsyncClient, clock: Clock, namespace: str = "") -> None:
        try:
            events = path_of("/api/v1", "events", namespace)
        except ValueError:
            raise ValueError(f"--namespace {namespace!r} is not a valid namespace name") from None
        self._clock = clock
        self._catalog = discover()
        self._cluster = Cluster(kube, clock)
        self._off: list[Mirror[Member]] = []
        self._rows: list[Row] | None = None
        self._views: dict[str, tuple[str, Raw]] = {}
        """The parts of the last state that are still right, each with its filter."""
        self._cloud = [
            Mirror(kube, path_of(OURS, kind.names.plural, namespace), partial(_cloud_object, kind), self._stale)
            for kind in self._catalog
        ]
        components = path_of(f"/apis/{COMPONENTS}", COMPONENT.plural, namespace)
        self._components = Mirror(kube, components, _component, self._stale)
        self._events = [
            Mirror(kube, events, _event, partial(self._forget, "events"), f"involvedObject.apiVersion={version}")
            for version in (API_VERSION, COMPONENTS)
        ]
        self._mirrors: list[Mirror[Any]] = [*self._cloud, self._components, *self._events]
        self.source = kube.base_url.netloc.decode() + (f", namespace {namespace}" if namespace else "")

    async def follow(self) -> None:
        """Runs until it is cancelled."""
        await asyncio.gather(self._follow_groups(), *(mirror.follow(self._clock) for mirror in self._mirrors))

    async def _follow_groups(self) -> None:
        """Finds the kinds without a CRD, whose lists the API server refuses to most users."""
        while True:
            served = await self._cluster.served(self._catalog)
            kinds = zip(self._catalog, self._cloud, strict=True)
            self._off = [mirror for kind, mirror in kinds if served.get(str(kind)) is None]
            await self._clock.sleep(RETRY_REFUSED)

    def unauthorized(self) -> bool:
        return any(mirror.status == 401 for mirror in self._mirrors)

    def _stale(self) -> None:
        self._rows = None
        self._forget("objects")

    def _forget(self, part: str) -> None:
        self._views.pop(part, None)

    def rows(self) -> list[Row]:
        """Returns all objects, each owner before its dependents."""
        if self._rows is None:
            components = self._components.items.values()
            inventories = {one.key: inventory for one, inventory in components}
            members = [one for one, _ in components] + [one for mirror in self._cloud for one in mirror.items.values()]
            self._rows = list(map(_row, Forest(members, lambda one: inventories[one.key]).walk()))
        return self._rows

    def state(self, wanted: str = "") -> Raw:
        """Returns the JSON for the page, with the objects and Events that have each word of `wanted`."""
        loading = any(mirror.status is None for mirror in self._mirrors)
        state = {"source": self.source, "loading": loading, "problems": self._problems()}
        for part, view in (("objects", self._objects), ("events", self._newest)):
            if part not in self._views or self._views[part][0] != wanted:
                self._views[part] = wanted, view(wanted.lower().split())
            state |= self._views[part][1]
        return state

    def _objects(self, words: list[str]) -> Raw:
        rows = self.rows()
        found = [row for row in rows if _matches(words, (*row[1:], row.words))] if words else rows
        return {
            "objects": [row._asdict() | {"tone": row.tone, "words": row.words} for row in found[:MOST]],
            "found": len(found),
            "tones": Counter(row.tone for row in rows),
            "namespaces": len({row.namespace for row in rows} - {""}),
        }

    def _newest(self, words: list[str]) -> Raw:
        events = (one for mirror in self._events for one in mirror.items.values())
        found = (one for one in events if not words or _matches(words, one[1].values()))
        return {"events": [event for _, event in heapq.nlargest(NEWEST, found, key=itemgetter(0))]}

    def _problems(self) -> list[str]:
        """Returns what cannot be read. Users of one operator need no rights for the other."""
        operators: tuple[list[Mirror[Any]], ...] = (self._cloud, [self._components])
        used = [one for mirrors in operators if any(m.status not in (403, 404) for m in mirrors) for one in mirrors]
        shown = (*(used or self._mirrors), *self._events)
        found = [mirror.problem for mirror in shown if mirror.problem and mirror not in self._off]
        return list(dict.fromkeys(found)) if found or used else [NO_KINDS]


def _matches(words: list[str], values: Iterable[object]) -> bool:
    text = " ".join(map(str, values)).lower()
    return all(word in text for word in words)


def _row(node: Node) -> Row:
    one = node.one
    return Row(node.depth, *one.key[:3], one.phase, one.ready, one.message)


def _cloud_object(kind: Kind, raw: Raw) -> Member:
    one = member(kind, raw)
    return _light(one._replace(message=one.message or at(raw, "status", "address") or ""))


def _component(raw: Raw) -> tuple[Member, list[Record]]:
    one = component_member(raw)
    return _light(one), records(one)


def _light(one: Member) -> Member:
    """Keeps only what a `Forest` reads."""
    annotations = {OWNER_ID: one.annotations.get(OWNER_ID, "")}
    return one._replace(references=(), raw={"metadata": {"annotations": annotations}})


def _event(event: Raw) -> tuple[str, Raw]:
    """Returns a text to sort by, and what the page shows. The version orders the Events of one second."""
    time = str(event.get("lastTimestamp") or meta(event)["creationTimestamp"])
    about = {part: at(event, "involvedObject", part) or "" for part in ("kind", "namespace", "name")}
    shown = about | {part: event.get(part, "") for part in ("type", "reason", "message")} | {"time": time}
    return time + meta(event)["resourceVersion"].zfill(20), shown
