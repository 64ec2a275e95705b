"""Runs passes over Components until each is Ready or cannot continue, and collects what they would write."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import partial

from cachetools import LRUCache

from hooks.clock import Clock
from hooks.component.clusters.remotes import Connect, Remotes
from hooks.component.controllers.cascade import Cascade
from hooks.component.controllers.component import apply_component
from hooks.component.controllers.dependencies import Dependencies, Found
from hooks.component.controllers.health import Health
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.dependencies import Name, needs, source_of
from hooks.component.engine.observe.ownership import is_foreign, owner_id
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.confirmation import confirmed
from hooks.component.engine.read.location import LOCAL
from hooks.component.engine.read.manifest import Manifest
from hooks.component.engine.report.outcome import AT_ONCE, MOVED, Outcome, failed
from hooks.component.engine.report.status import report
from hooks.component.model.hiding import Hider
from hooks.component.model.names import CONFIRM, NAME
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.model.status import Item, Key, Reason, State
from hooks.component.names import KEY_SECRET
from hooks.component.planning import given
from hooks.component.planning.changes import Change, Verb, Wave, changes
from hooks.component.planning.dry import dry
from hooks.component.planning.offline import Files
from hooks.component.planning.ports import (
    Impossible,
    OwnObjects,
    PlannedClusters,
    PlannedDependencies,
    PlannedHistory,
    PlannedHookStore,
    PlannedKube,
    PlannedSources,
    Seen,
    Silent,
    WatchedRenderer,
)
from hooks.component.planning.shadow import Shadow
from hooks.component.render.pool import Pool
from hooks.component.settings import Settings
from hooks.http import AsyncClient
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of

PASSES = 100
PASS_TIME = 300.0
"""Seconds."""
Count = Callable[[str, int, int], None]
"""Learns what is counted, how many more are done, and how many there are."""


@dataclass
class Planned:
    """The plan of one Component. It would become Ready if nothing is in `obstacles`."""

    name: Name
    rights: str = ""
    changes: list[Change] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    obstacles: list[str] = field(default_factory=list)
    possible: bool = True
    """If not, the obstacle says why there is no plan."""


class _AllMet(Dependencies):
    async def read(self, component: Component, deadline: Deadline) -> Found:
        return {}


class _AlwaysSynced(PlannedDependencies):
    """No live Component can have applied the version in a local folder."""

    async def read(self, component: Component, deadline: Deadline) -> Found | Outcome | KubeFailure:
        found = await super().read(component, deadline)
        return {name: raw and raw | {"spec": {}} for name, raw in found.items()} if isinstance(found, dict) else found


class Planner:
    """Makes one plan. `notes` are about all of it, and `hider` knows the secrets that it contains."""

    def __init__(
        self, settings: Settings, kube: AsyncClient, http: AsyncClient, connect: Connect, workers: Pool, clock: Clock
    ) -> None:
        self.hider = Hider()
        self.notes = ["the setting mode is observe: this is the plan for manage"] if settings.mode == "observe" else []
        managing, kube = replace(settings, mode="manage"), dry(kube)
        self._own = OwnObjects(Objects(kube, clock, NAME), self.hider)
        self._kube = PlannedKube(kube, clock, self._own)
        self._sources = PlannedSources(
            self._own, http, clock, lambda: settings.cross_namespace_sources, http_sources=lambda: settings.http_sources
        )
        self._remotes = Remotes(lambda access: dry(connect(access)), clock)
        self._cluster = ""
        self._ports = Ports(
            objects=self._own,
            kube=self._kube,
            renderer=WatchedRenderer(workers, self._own),
            sources=self._sources,
            namespace=settings.namespace,
            clusters=PlannedClusters(self._own, self._kube, self._remotes, lambda: managing),
            dependencies=PlannedDependencies(self._kube, lambda: managing, self._own.memory),
            options=lambda: managing,
            recorder=Silent(),
            knows_key=lambda: not self._own.made_up_key,
            cascade=Cascade(self._own),
            hook_store=PlannedHookStore(self._own),
            history=PlannedHistory(self._own.real),
            health=Health(workers, clock),
            absent=LRUCache(1),
        )

    async def aclose(self) -> None:
        await self._sources.aclose()
        await self._remotes.close_unused(keep=0)

    async def plan(
        self, manifests: Sequence[Manifest], namespace: str, files: Files | None = None, count: Count = lambda *_: None
    ) -> list[Planned]:
        """Plans the Components among the manifests, and the live ones that use the others. Raises `Impossible`."""
        # Without its UID, which is part of each owner label, all objects would seem to belong to somebody else.
        system = await self._own.get(NAMESPACES, "", "kube-system", self._soon())
        self._cluster = system["metadata"]["uid"] if system else ""
        known = [one for one in manifests if (one.group, one.kind) in given.KINDS]
        if ignored := [str(one) for one in manifests if (one.group, one.kind) not in given.KINDS]:
            self.notes.append(f"the plan does not consider {some_of(ignored)} from the files")
        objects = []
        for manifest in known:
            objects.append(await given.put(manifest, namespace, self._own, self._soon()))
            count("Manifests checked by the API server", 1, len(known))
        components = [one for one in objects if one["kind"] == COMPONENT.kind]
        if files is not None:
            if not components or any(source_of(one) != source_of(components[0]) for one in components):
                raise Impossible("--files stands for one source: give Components in -f that have the same sourceRef")
            self._sources.files = files
            synced = _AlwaysSynced(self._kube, self._ports.options, self._own.memory)
            self._ports = self._ports._replace(dependencies=synced)
        elif len(components) < len(objects):
            live = await self._own.list(COMPONENT, self._soon())
            if isinstance(live, KubeFailure):
                self.notes.append(f"other Components may use the objects in the files too: {live.text}")
            else:
                keys = {Key.of(one)[1:] for one in objects}
                components += [one for one in live if given.refers_to(one, keys)]
        plans, ordered = [], given.in_order(components)
        for raw in ordered:
            plans.append(await self._plan(raw))
            count("Components planned", 1, len(ordered))
        return plans

    async def _plan(self, raw: Raw) -> Planned:
        self._own.seen = seen = Seen()
        planned = Planned(Name.of(raw))
        earlier = {server: len(memory.writes) for server, memory in self._own.memories.items()}
        try:
            outcome, items = await self._passes(raw, planned)
        except Impossible as fault:
            return Planned(planned.name, obstacles=[f"No plan: {fault}"], possible=False)
        if outcome.state is not State.READY:
            planned.obstacles = [text for text in planned.obstacles if not text.endswith(outcome.message)]
            planned.obstacles.append(f"Would stop in the state {outcome.state}: {outcome.message}")
        if seen.target is None:
            return planned
        memory = seen.target.memory
        planned.changes += changes(memory.writes[earlier.get(seen.server, 0) :], items, memory.unchecked)
        if outcome.state is State.READY:
            waiting = {item.key for item in outcome.inventory or ()}
            left = [item for item in items.values() if item.key not in waiting]
            planned.changes += [one async for one in self._orphans(planned.name, left, seen.target)]
        planned.notes += [outcome.unconfirmed] if outcome.unconfirmed else []
        changed = {one.key for one in planned.changes if one.verb is not Verb.ADOPT or one.differs}
        unready = (f"{key}, which does not change: {why}" for key, why in seen.unready.items() if key not in changed)
        planned.obstacles += [f"Would wait for {text}" for text in unready]
        planned.rights = self._rights(raw, seen.server)
        only_adopts = all(one.verb is Verb.ADOPT for one in planned.changes)  # a takeover keeps the passwords
        planned.notes += self._about_random(raw, only_adopts) if seen.random else ()
        return planned

    async def _passes(self, raw: Raw, planned: Planned) -> tuple[Outcome, dict[Key, Item]]:
        """Returns the last outcome, and the last record of each object that the inventory ever had."""
        ports = self._ports._replace(readiness=lambda assess: partial(self._own.seen.assess, assess))
        items: dict[Key, Item] = {}
        for _ in range(PASSES):
            component = read_component(raw)
            if not isinstance(component, Component):
                return failed(component.text), items
            outcome = await self._pass(component._replace(hider=self.hider), ports)
            if outcome.message == MOVED.message:
                planned.changes += [_orphan(one, "stays in the previous cluster") for one in component.status.inventory]
            elif outcome.inventory is not None:
                records = (*component.hooks, *(outcome.hooks or ()), *component.status.inventory, *outcome.inventory)
                items |= {item.key: item for item in records}
            reply = report(component, outcome, self._kube.now())
            raw = raw | {"status": reply.status}
            if not planned.obstacles:  # those that depend on it must see that it waits
                self._own.memory.objects[Key.of(raw)] = raw
            if outcome.reason is Reason.RETRYING and needs(raw) and not planned.obstacles:
                planned.obstacles.append(f"Would not start yet: {outcome.message}")
                ports = ports._replace(dependencies=_AllMet(self._kube, ports.options))
            elif outcome.consent and outcome.consent not in confirmed(component):
                planned.obstacles.append(f"Would stop before the changes above: {outcome.message}")
                raw = _with_consent(component, raw, outcome.consent)
            elif outcome.at is not None:
                self._kube.skipped += timedelta(seconds=reply.resyncAfterSeconds)
            elif reply.resyncAfterSeconds > AT_ONCE:
                return outcome, items
        raise Impossible(f"the templates still give new objects after {PASSES} passes: check their lookups")

    async def _pass(self, component: Component, ports: Ports) -> Outcome:
        if component.deleting:
            raise Impossible("the Component is being deleted: wait until it is gone")
        result = await apply_component(component, ports, self._soon())
        if isinstance(result, KubeFailure) and not result.permanent:
            raise Impossible(result.text)
        return failed(result.text) if isinstance(result, KubeFailure) else result

    async def _orphans(self, name: Name, items: Iterable[Item], target: Shadow) -> AsyncIterator[Change]:
        """Yields the objects that have left the inventory and still exist, unless another Component has them."""
        served = await target.resources(self._soon())
        for item in items:
            if item.since and not isinstance(served, KubeFailure) and (kind := served.find(item.group, item.kind)):
                live = await target.get(kind, item.namespace, item.name, self._soon())
                if isinstance(live, dict) and not is_foreign(live, owner_id(self._cluster, *name)):
                    yield _orphan(item)

    def _rights(self, raw: Raw, server: str) -> str:
        if server != LOCAL:
            return f"in cluster {server}"
        account = raw["spec"].get("serviceAccountName") or self._ports.options().default_service_account
        return f"as ServiceAccount {account}" if account else "with your rights in place of the operator's"

    def _about_random(self, raw: Raw, only_adopts: bool) -> Iterator[str]:
        if raw["metadata"]["resourceVersion"] == "planned" and not only_adopts:
            yield "the Component is new, so its generated passwords, keys and names will be others"
        elif self._own.made_up_key:
            secret = f"Secret {self._ports.namespace}/{KEY_SECRET}"
            yield f"you may not read {secret}: generated values seem to change, but may not"

    def _soon(self) -> Deadline:
        return Deadline(self._kube.monotonic() + PASS_TIME)


def _with_consent(component: Component, raw: Raw, value: str) -> Raw:
    """Returns the Component as if the user had confirmed a take-over, so that the plan shows its differences."""
    annotations = component.annotations | {CONFIRM: ",".join([*confirmed(component), value])}
    return raw | {"metadata": raw["metadata"] | {"annotations": annotations}}


def _orphan(item: Item, *remarks: str) -> Change:
    return Change(Wave(True, item.deleteOrder), Verb.ORPHAN, item.key, remarks=remarks)
