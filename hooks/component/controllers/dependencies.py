"""Reads the Components that a Component depends on, and those that depend on it."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from math import inf

from cachetools import LRUCache, TTLCache

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.controllers.search import ComponentSearch
from hooks.component.engine.decide.applying.not_waiting import advise_passing_dependency
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.report.outcome import NextPass, Outcome, Progress, deletion_pending, failed, retrying
from hooks.component.model.component import Component
from hooks.component.model.dependencies import (
    MAX_DEPENDENCIES,
    NOT_READY,
    DependencyGraph,
    check_dependency_names,
    dependency_names,
    find_cycle,
    has_failed,
    is_ready,
    unmet_reason,
)
from hooks.component.model.gate import waits_at_gate
from hooks.component.model.keys import component_key_of, has_valid_name
from hooks.component.model.messages import join_messages
from hooks.component.model.names import HAS_DEPENDERS
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Artifact, Reason

MAX_SINGLE_READS = 30
"""Indirect dependencies that a pass reads one by one. Beyond that, it lists all Components."""
DELETION_LISTING_TTL = 30.0
"""Seconds for which a listing is reused for each Component that it shows as being deleted. That is safe,
because a Component that adds the dependency later applies nothing."""
ACYCLIC_TTL = 300.0
"""Seconds for which a replica remembers that a spec is in no cycle."""
CACHE_SIZE = 20_000
MAX_LISTINGS = 100

LiveDependencies = dict[Key, Raw | None]
Subscribe = Callable[[LiveDependencies], Awaitable[None]]
"""Makes sure that the next change of these dependencies starts a pass."""
ListGraph = Callable[[str], Awaitable[DependencyGraph]]


@dataclass
class GraphListing:
    """The last listing of the Components that may depend on each other."""

    scope: str
    graph: DependencyGraph = field(default_factory=lambda: DependencyGraph([], False))
    listed_at: float = -inf
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)


class DependencyChecker:
    """`list_graph` replaces `search.read_graph`. The command `plan` passes a function that caches the result."""

    def __init__(self, search: ComponentSearch, list_graph: ListGraph | None = None) -> None:
        self._list_graph = list_graph or search.read_graph
        self._search = search
        self._kube = search.kube
        self._options = search.options
        self._listings: LRUCache[str, GraphListing] = LRUCache(MAX_LISTINGS)
        self._acyclic: TTLCache[tuple[str, int], None] = TTLCache(CACHE_SIZE, ACYCLIC_TTL, self._kube.monotonic)

    def allowed_names(self, component: Raw) -> list[Key]:
        """Returns the dependencies that are valid and allowed."""
        names = dependency_names(component, self._options().cross_namespace_dependencies)
        return [name for name in names if has_valid_name(name)][:MAX_DEPENDENCIES]

    async def read(self, component: Component, subscribe: Subscribe | None = None) -> LiveDependencies | Outcome:
        """Returns the live dependencies, or an error if they can never be met."""
        if fault := check_dependency_names(component.raw, self._options().cross_namespace_dependencies):
            return failed(fault)
        found = await self._get_all(self.allowed_names(component.raw))
        if subscribe:
            await subscribe(found)
        # The edit that closes a cycle makes its Component fail, and then the other members search too.
        generation = component.raw["metadata"].get("generation")
        if component.status.appliedGeneration == generation and all(map(is_ready, found.values())):
            return found
        spec_key = component.uid, generation
        if not found or (spec_key in self._acyclic and not any(map(has_failed, found.values()))):
            return found
        self._acyclic.pop(spec_key, None)
        cycle = await self._find_cycle(component, found)
        if cycle:
            return failed(f"{_describe_cycle(cycle)}: remove one of these from spec.dependencies")
        self._acyclic[spec_key] = None
        return found

    async def check_deletion(self, component: Component) -> Outcome | None:
        """Returns the outcome of a deletion that must wait for Components that depend on this one."""
        name, listing = component_key_of(component.raw), self._listing_for(component.raw)
        listed = None
        if component.is_newly_deleted and not self._is_listed_as_deleting(component.raw):
            async with listing.lock:  # the listing of the pass before may show this deletion too
                is_listed = self._is_listed_as_deleting(component.raw)
                listed = None if is_listed else await self._read_graph(listing)
        graph = listed or await self._update_last_graph(component) or await self._read_graph(listing)
        blockers = graph.blockers(name)
        if not blockers:
            return None
        paths = [blocker.path for blocker in blockers]
        text = f"Deletion blocked by Components that depend on this one: {list_first(paths)}"
        text += (
            ". Delete them, or remove this Component from their spec.dependencies, also if their deletion waits for it"
        )
        if cycle := find_cycle(name, graph.dependencies):
            text += f". {_describe_cycle(cycle)}: delete all Components in the cycle to remove them"
        message = Message(text, objects=tuple(blockers[:MAX_LISTED]))
        return deletion_pending(message, component.retry_after).merge(NextPass(blockers=tuple(paths)))

    async def _update_last_graph(self, component: Component) -> DependencyGraph | None:
        """Checks the dependers of a recent listing until one still exists. Returns None if a new listing is needed."""
        graph, name = self._listing_for(component.raw).graph, component_key_of(component.raw)
        if not self._is_listed_as_deleting(component.raw) or find_cycle(name, graph.dependencies):
            return None
        dependers = list(graph.dependers.get(name, ()))
        # A Component that added this dependency after the listing was never applied with it. It waits and says why.
        if component.is_newly_deleted and not dependers:
            return graph
        if not await self._are_all_dependers(dependers, component.raw):
            return None
        for depender in dependers[:MAX_SINGLE_READS]:
            live = await self._kube.get_shared(COMPONENT.plural, depender.namespace, depender.name)
            if live and name in dependency_names(live):
                return graph
            graph.remove_dependency(depender, name)
        return None if graph.dependers.get(name) else graph

    async def _are_all_dependers(self, known: list[Key], component: Raw) -> bool:
        """Says whether the labels show that there is no further depender. Without the label, that is unknown."""
        if HAS_DEPENDERS not in (component["metadata"].get("labels") or {}):
            return False
        labelled = await if_readable(self._search.find_dependers(component))
        return labelled is not None and set(map(component_key_of, labelled)) <= set(known)

    def _listing_for(self, component: Raw) -> GraphListing:
        scope = self._search.dependency_scope(component["metadata"]["namespace"])
        return self._listings.setdefault(scope, GraphListing(scope))

    def _is_listed_as_deleting(self, component: Raw) -> bool:
        """Says whether a recent listing shows this Component as being deleted. That saves a listing per deletion."""
        listing = self._listing_for(component)
        recent = self._kube.monotonic() < listing.listed_at + DELETION_LISTING_TTL
        return recent and listing.graph.deleting.get(component_key_of(component)) == component["metadata"]["uid"]

    async def _find_cycle(self, component: Component, level: LiveDependencies) -> list[Key]:
        start = component_key_of(component.raw)
        edges = {start: list(level)}
        while level:
            edges |= {name: self.allowed_names(raw) if raw else [] for name, raw in level.items()}
            unread = list({other for name in level for other in edges[name]} - edges.keys())
            if unread and len(edges) + len(unread) > MAX_SINGLE_READS + len(edges[start]):
                graph = await self._read_graph(self._listing_for(component.raw))
                return find_cycle(start, graph.dependencies)
            level = await self._get_all(unread)
        return find_cycle(start, edges)

    async def _get_all(self, names: list[Key]) -> LiveDependencies:
        found = await run_concurrently(
            self._kube.get_shared(COMPONENT.plural, name.namespace, name.name) for name in names
        )
        return dict(zip(names, found, strict=True))

    async def _read_graph(self, listing: GraphListing) -> DependencyGraph:
        try:
            listing.graph = await self._list_graph(listing.scope)
        except RequestFailed:
            listing.graph.deleting.clear()  # so that no deletion relies on the older listing
            raise
        listing.listed_at = self._kube.monotonic()
        return listing.graph


def check_dependencies(component: Component, live: LiveDependencies, artifact: Artifact | None) -> Outcome | None:
    """Returns an outcome if a dependency is unmet. Without `artifact`, their source revisions are not compared."""
    unmet = []
    for name, raw in live.items():
        if reason := unmet_reason(component.raw, raw, artifact):
            advice = advise_passing_dependency(component, raw) if raw and reason == NOT_READY else Message()
            unmet.append(Message(f"dependency {name.path} {reason}", advice.advice, (name,)))
    if not unmet:
        return None
    all_exist = all(raw and not raw["metadata"].get("deletionTimestamp") for raw in live.values())
    outcome = retrying(join_messages(unmet), component.retry_after).merge(Progress(waits_for_dependencies=all_exist))
    awaited = (live[wait.objects[0]] for wait in unmet)
    if all(raw and waits_at_gate(raw) and not (is_ready(raw) or has_failed(raw)) for raw in awaited):
        return outcome._replace(reason=Reason.WAITING_FOR_RELEASE).without_timeout()
    return outcome


def _describe_cycle(cycle: list[Key]) -> str:
    return f"The dependencies form a cycle, {' -> '.join(key.path for key in cycle)}"
