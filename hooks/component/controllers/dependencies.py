"""Reads the Components that a Component depends on, and those that depend on it."""

from __future__ import annotations

from collections.abc import Callable
from math import inf

from cachetools import TTLCache

from hooks.component.engine.decide.dependencies import Graph, Name, cycle, has_failed, is_ready, needs, unmet
from hooks.component.engine.observe.requests import all_of
from hooks.component.engine.read.component import Component
from hooks.component.engine.report.outcome import Outcome, deletion_pending, failed, listed, retrying
from hooks.component.model.options import Options
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Artifact, State
from hooks.kube import Kube
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

MOST = 100
"""Dependencies of one Component."""
SINGLY = 30
"""Indirect dependencies that a pass reads one by one. Beyond that, it lists all Components."""
RECENT = 2.0
"""Seconds for which `customize` uses a list again: Metacontroller calls it for one Component after the other."""
WAVE = 30.0
"""Seconds for which one list serves the first passes of all Components that it shows as being deleted."""
SEARCHED = 300.0
"""Seconds for which a replica remembers that a spec is in no cycle."""
REMEMBERED = 20_000

Found = dict[Name, Raw | None]


class Dependencies:
    def __init__(self, kube: Kube, options: Callable[[], Options]) -> None:
        self._kube = kube
        self._options = options
        self._last_graph, self._listed_at = Graph([], False), -inf
        self._searched: TTLCache[tuple[str, int], None] = TTLCache(REMEMBERED, SEARCHED, kube.monotonic)

    def of(self, component: Raw) -> list[Name]:
        """Returns the dependencies that are valid and allowed."""
        return [name for name in needs(component, self._options().cross_namespace_dependencies) if name.valid][:MOST]

    async def read(self, component: Component, deadline: Deadline) -> Found | Outcome | KubeFailure:
        """Returns the live dependencies, or an error if they can never be met."""
        if fault := self._fault(component):
            return failed(fault)
        found = await self._get(self.of(component.raw), deadline)
        if isinstance(found, KubeFailure):
            return found
        # The edit that closes a cycle makes its Component fail, and then the other members search too.
        generation = component.raw["metadata"].get("generation")
        if component.status.appliedGeneration == generation and all(map(is_ready, found.values())):
            return found
        spec = component.uid, generation
        if not found or (spec in self._searched and not any(map(has_failed, found.values()))):
            return found
        self._searched.pop(spec, None)
        members = await self._cycle(component, found, deadline)
        if isinstance(members, KubeFailure):
            return members
        if members:
            return failed(f"{_named(members)}: remove one of these from spec.dependencies")
        self._searched[spec] = None
        return found

    async def before_deletion(self, component: Component, deadline: Deadline) -> Outcome | KubeFailure | None:
        """Returns the outcome of a deletion that must wait for Components that depend on this one."""
        name = Name.of(component.raw)
        first = component.status.state not in (State.DELETING, State.DELETION_PENDING)
        # A Component that has named this one since that list was never applied with it: it waits, and says why.
        if first and self._in_wave(component.raw) and not self._last_graph.blockers(name):
            return None
        graph = await self._graph(deadline)
        if isinstance(graph, KubeFailure):
            return graph
        blockers = graph.blockers(name)
        if not blockers:
            return None
        text = f"Deletion blocked by depending Components: {some_of(list(map(str, blockers)))}"
        text += ". Delete them, or remove this one from their spec.dependencies"
        if members := cycle(name, graph.needs):
            text += f". {_named(members)}: its members go when all are deleted"
        return deletion_pending(text, component.retry_after)._replace(awaited=tuple(map(str, blockers)))

    async def dependers(self, component: Raw, deadline: Deadline) -> list[Name]:
        """Returns the Components that depended on this one a moment ago. No decision may rely on them."""
        if self._kube.monotonic() > self._listed_at + RECENT and not self._in_wave(component):
            await self._graph(deadline)
        return self._last_graph.dependers.get(Name.of(component), [])[:MOST]

    def _in_wave(self, component: Raw) -> bool:
        """Says whether the last list is from the deletion of this Component. A list for each would be quadratic."""
        recent = self._kube.monotonic() < self._listed_at + WAVE
        return recent and self._last_graph.deleting.get(Name.of(component)) == component["metadata"]["uid"]

    def _fault(self, component: Component) -> str | None:
        names = needs(component.raw)
        if len(names) > MOST:
            return f"spec.dependencies has {len(names)} entries: use at most {MOST}"
        for name in names:
            if not name.valid:
                return f"spec.dependencies has {str(name)[:80]!r}, which is no name of a Component: correct it"
            if name.namespace != component.namespace and not self._options().cross_namespace_dependencies:
                return f"spec.dependencies has {name}, but the setting cross-namespace-dependencies is false: remove it"
        return None

    async def _cycle(self, component: Component, level: Found, deadline: Deadline) -> list[Name] | KubeFailure:
        start = Name.of(component.raw)
        edges = {start: list(level)}
        while level:
            edges |= {name: self.of(raw) if raw else [] for name, raw in level.items()}
            unread = list({other for name in level for other in edges[name]} - edges.keys())
            if unread and len(edges) + len(unread) > SINGLY + len(edges[start]):
                graph = await self._graph(deadline)
                return graph if isinstance(graph, KubeFailure) else cycle(start, graph.needs)
            found = await self._get(unread, deadline)
            if isinstance(found, KubeFailure):
                return found
            level = found
        return cycle(start, edges)

    async def _get(self, names: list[Name], deadline: Deadline) -> Found | KubeFailure:
        found = await all_of(self._kube.get_shared(COMPONENT.plural, *name, deadline) for name in names)
        return found if isinstance(found, KubeFailure) else dict(zip(names, found, strict=True))

    async def _graph(self, deadline: Deadline) -> Graph | KubeFailure:
        components = await self._kube.list_objects(COMPONENT.plural, "", deadline)
        self._listed_at = self._kube.monotonic()
        if isinstance(components, KubeFailure):
            self._last_graph.deleting.clear()  # it must not seem as recent as this attempt
            return components
        self._last_graph = Graph(components, self._options().cross_namespace_dependencies)
        return self._last_graph


def waiting_for(component: Component, found: Found, artifact: Artifact | None) -> Outcome | None:
    """Returns the outcome of a pass whose dependencies are not met. Without `artifact`, they need not be synced."""
    reasons = {name: unmet(component.raw, raw, artifact) for name, raw in found.items()}
    texts = tuple(f"dependency {name} {reason}" for name, reason in reasons.items() if reason)
    return retrying(listed(texts), component.retry_after) if texts else None


def _named(members: list[Name]) -> str:
    return f"The dependencies form a cycle, {' -> '.join(map(str, members))}"
