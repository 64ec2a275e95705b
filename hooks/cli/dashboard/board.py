"""What the live page shows of a cluster: the objects of both operators as a tree, and their Events."""

from __future__ import annotations

import asyncio
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.dashboard.mirror import RETRY_REFUSED, Mirror
from hooks.cli.shared.cluster import OURS, Cluster, at, meta
from hooks.cli.shared.forest import Forest, Node
from hooks.cli.shared.hierarchy import Family, Member, component_member
from hooks.clock import Clock
from hooks.component.model.resources import COMPONENT
from hooks.http import AsyncClient
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw

NEWEST = 100
"""Number of Events, and of cloud calls, on the page."""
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
        self._off: list[Mirror] = []
        self._rows: list[Row] | None = None
        self._cloud = [Mirror(kube, path_of(OURS, kind.names.plural, namespace), self._stale) for kind in self._catalog]
        self._components = Mirror(kube, path_of(f"/apis/{COMPONENTS}", COMPONENT.plural, namespace), self._stale)
        self._events = [
            Mirror(kube, events, self._stale, f"involvedObject.apiVersion={version}")
            for version in (API_VERSION, COMPONENTS)
        ]
        self._mirrors = [*self._cloud, self._components, *self._events]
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

    def rows(self) -> list[Row]:
        """Returns all objects, each owner before its dependents."""
        if self._rows is None:
            family = Family(self._catalog, (item for mirror in self._cloud for item in mirror.items.values()))
            components = map(component_member, self._components.items.values())
            self._rows = list(map(_row, Forest((*components, *family.members.values())).walk()))
        return self._rows

    def state(self) -> Raw:
        """Returns the JSON for the page."""
        events = [event for mirror in self._events for event in mirror.items.values()]
        # Timestamps have whole seconds; the version orders the Events of one second.
        events.sort(key=lambda event: (_time(event), meta(event)["resourceVersion"].zfill(20)), reverse=True)
        return {
            "source": self.source,
            "loading": any(mirror.status is None for mirror in self._mirrors),
            "problems": self._problems(),
            "objects": [row._asdict() for row in self.rows()],
            "events": [_event(event) for event in events[:NEWEST]],
        }

    def _problems(self) -> list[str]:
        """Returns what cannot be read. Users of one operator need no rights for the other."""
        operators = (self._cloud, [self._components])
        used = [one for mirrors in operators if any(m.status not in (403, 404) for m in mirrors) for one in mirrors]
        shown = (*(used or self._mirrors), *self._events)
        found = [mirror.problem for mirror in shown if mirror.problem and mirror not in self._off]
        return list(dict.fromkeys(found)) if found or used else [NO_KINDS]


def _row(node: Node) -> Row:
    one = node.one
    address = at(one.raw, "status", "address") if isinstance(one, Member) else None
    return Row(node.depth, *one.key[:3], one.phase, one.ready, one.message or address or "")


def _time(event: Raw) -> str:
    return str(event.get("lastTimestamp") or meta(event)["creationTimestamp"])


def _event(event: Raw) -> Raw:
    about = {part: at(event, "involvedObject", part) or "" for part in ("kind", "namespace", "name")}
    return about | {part: event.get(part, "") for part in ("type", "reason", "message")} | {"time": _time(event)}
