"""Runs passes over Components until each is Ready or cannot continue, and collects what they would write."""

from collections.abc import AsyncIterator, Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import partial
from io import StringIO

from cachetools import LRUCache

from hooks.common.advice import Message
from hooks.common.clock import Clock
from hooks.common.deadline import Deadline
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.telemetry.log import create_logger
from hooks.common.text import list_first
from hooks.component.clusters.remotes import Connect, RemoteClusterCache
from hooks.component.clusters.target import ClusterResolver
from hooks.component.controllers.dependencies import DependencyChecker, LiveDependencies
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.ports import PassSteps, Ports, ReadDependencies
from hooks.component.controllers.reconcile import apply_component
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.stores.cascade import CascadeDetector
from hooks.component.controllers.stores.helm_hooks import HookStore
from hooks.component.controllers.stores.revisions import HistoryStore
from hooks.component.controllers.wake_labels import LabelWriter
from hooks.component.engine.decide.dependencies import ComponentName, dependency_names, qualified_source
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.observe.ownership import is_foreign, owner_id
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.confirmation import confirmed_tokens
from hooks.component.engine.read.location import LOCAL
from hooks.component.engine.read.manifest import Manifest
from hooks.component.engine.read.stored_revision import StoredManifests
from hooks.component.engine.report.outcome import REQUEUE_NOW, Outcome, failed
from hooks.component.engine.report.status import build_reply
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import CONFIRM, GROUP, SAP_OPERATOR_NAME, VERSION
from hooks.component.model.redaction import Redactor
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.model.status import Item, Key, Reason, State
from hooks.component.names import KEY_SECRET
from hooks.component.planning import input_files
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave, summarize_writes
from hooks.component.planning.offline import Files
from hooks.component.planning.ports import (
    GraphCache,
    HookSecrets,
    NoPlanError,
    OperatorObjects,
    PassObservations,
    PlannedKube,
    PlannedSteps,
    RefusedError,
    skip_storing_revision,
)
from hooks.component.planning.shadow import ShadowCluster, ShadowState, dry_run_client
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import RenderResult
from hooks.component.render.renderer import Renderer
from hooks.component.settings import Settings
from hooks.component.sources.resolve import SourceResolver
from hooks.kube import KubeClient
from hooks.kube.dynamic import DynamicClient

MAX_PASSES = 100
PASS_TIMEOUT = 300.0
_Obstacle = tuple[str, Message]
"""What would happen, and why."""
ProgressCallback = Callable[[str, int, int], None]
"""Is called with a label, the number of newly finished items, and their total."""


@dataclass
class ComponentPlan:
    """The plan of one Component. It would become Ready if nothing is in `obstacles`."""

    name: ComponentName
    acting_as: str = ""
    changes: list[ObjectChange] = field(default_factory=list)
    notes: list[Message | str] = field(default_factory=list)
    obstacles: list[Message] = field(default_factory=list)
    children: list[Key] = field(default_factory=list)
    is_local: bool = True
    """Its objects are in the Component's own cluster."""
    possible: bool = True
    """If not, the obstacle says why there is no plan."""
    is_rendered: bool = False
    """The source has produced manifests, so an obstacle is about those, and not about the source."""
    takeover_obstacle: Message | None = None
    """What differs, if a takeover would need a confirmation."""
    unchanged: dict[Key, Raw] | None = None
    """The manifests that are applied already, and that the plan does not write. None unless it applies all others."""

    @property
    def is_complete(self) -> bool:
        """Whether the plan has reached the end of the operation, so that it has all deletions."""
        return self.unchanged is not None


async def _read_no_dependencies(*_: object) -> LiveDependencies:
    return {}


def _with_dependency_reader(ports: Ports, read: ReadDependencies) -> Ports:
    return ports._replace(steps=ports.steps._replace(read_dependencies=read))


class ComponentPlanner:
    """Makes one plan. `notes` apply to the whole plan, and `redactor` knows the secrets that it contains."""

    def __init__(
        self,
        settings: Settings,
        kube: AsyncClient,
        http: AsyncClient,
        connect: Connect,
        workers: WorkerPool,
        clock: Clock,
    ) -> None:
        self.redactor = Redactor()
        self.notes = (
            ["the setting mode is observe; this plan shows what mode manage would do"]
            if settings.mode == "observe"
            else []
        )
        managing, kube = replace(settings, mode="manage"), dry_run_client(kube)
        self._client = client = OperatorObjects(DynamicClient(kube, clock, SAP_OPERATOR_NAME), self.redactor)
        self._kube = PlannedKube(KubeClient(kube, clock, GROUP, VERSION, SAP_OPERATOR_NAME), client)
        sources = SourceResolver(
            client, http, clock, lambda: settings.cross_namespace_sources, http_sources=lambda: settings.http_sources
        )
        self._remotes = RemoteClusterCache(lambda access: dry_run_client(connect(access)), clock)
        self._cluster_id = ""
        clusters = ClusterResolver(client, self._kube, self._remotes, lambda: managing)
        search = ComponentSearch(client, self._kube, lambda: managing)
        dependencies = DependencyChecker(search, GraphCache(search.read_graph, client.state).read)
        self._steps = steps = PlannedSteps(client, clusters, sources, Renderer(workers))
        wrapped = steps.resolve_cluster, steps.resolve_source, steps.render
        self._ports = Ports(
            client=client,
            kube=self._kube,
            steps=PassSteps(dependencies.read, *wrapped, skip_storing_revision, new_listener=lambda *_: None),
            sources=sources,
            namespace=settings.namespace,
            clusters=clusters,
            search=search,
            labels=LabelWriter(self._client, self._kube, create_logger(StringIO(), "error", clock.now)),
            dependencies=dependencies,
            options=lambda: managing,
            has_random_key=lambda: not self._client.has_fake_key,
            cascade=CascadeDetector(self._client),
            hook_store=HookStore(HookSecrets(client)),
            history=HistoryStore(client.real),
            health=HealthChecker(workers, clock),
            absent_cache=LRUCache(1),
        )

    async def aclose(self) -> None:
        await self._ports.sources.aclose()
        await self._remotes.close_unused(keep=0)

    async def plan(
        self,
        manifests: Sequence[Manifest],
        namespace: str,
        files: Files | None = None,
        progress: ProgressCallback = lambda *_: None,
    ) -> list[ComponentPlan]:
        """Plans the Components among the manifests, and the live ones that use the others. Raises `NoPlanError`."""
        # Without its UID, which is part of each owner label, all objects would seem to belong to somebody else.
        system = await self._client.get(NAMESPACES, "", "kube-system", self._deadline())
        self._cluster_id = system["metadata"]["uid"] if system else ""
        supported = [obj for obj in manifests if (obj.group, obj.kind) in input_files.SUPPORTED_KINDS]
        if ignored := [str(obj) for obj in manifests if (obj.group, obj.kind) not in input_files.SUPPORTED_KINDS]:
            self.notes.append(f"the plan does not consider {list_first(ignored)} from the files")
        objects, plans = await self._overlay(supported, namespace, progress)
        components = [obj for obj in objects if obj["kind"] == COMPONENT.kind]
        if files is not None:
            has_other_source = any(qualified_source(obj) != qualified_source(components[0]) for obj in components)
            if has_other_source or not (components or plans):
                raise NoPlanError("--files replaces a single source: all Components in -f must have the same sourceRef")
            self._steps.files = files
            self._ports = _with_dependency_reader(self._ports, self._read_dependencies_without_sources)
        elif len(components) < len(objects):
            components += await self._find_live_users(objects, {plan.name for plan in plans})
        ordered = input_files.sort_by_dependencies(components)
        for raw in ordered:
            plans.append(await self._plan_component(raw))
            progress("Components planned", 1, len(ordered))
        self._steps.files = None
        for planned in plans:  # the list grows, so that children are planned at any depth
            plans += [child async for child in self._plan_children(planned, {other.name for other in plans})]
        return plans

    async def _find_live_users(self, objects: list[Raw], refused: set[ComponentName]) -> list[Raw]:
        """Returns the Components in the cluster that refer to one of these objects."""
        live, keys = await self._client.list(COMPONENT, self._deadline()), {Key.of(obj)[1:] for obj in objects}
        if isinstance(live, KubeFailure):
            self.notes.append(f"other Components may use the objects in the files too: {live.text}")
            return []
        return [obj for obj in live if input_files.refers_to(obj, keys) and ComponentName.of(obj) not in refused]

    async def _read_dependencies_without_sources(
        self, component: Component, deadline: Deadline, _subscribe: object
    ) -> LiveDependencies | Outcome | KubeFailure:
        """Skips the comparison of source revisions, because no live Component can have applied a local folder."""
        found = await self._ports.dependencies.read(component, deadline)
        return {name: raw and raw | {"spec": {}} for name, raw in found.items()} if isinstance(found, dict) else found

    async def _plan_children(self, parent: ComponentPlan, known: set[ComponentName]) -> AsyncIterator[ComponentPlan]:
        """Yields the plans of the child Components that the parent changes, directly or through their inputs.

        A child that is not Ready yet may only need what the parent creates, so its obstacles are just notes.
        """
        written = {change.key[1:] for change in parent.changes if change.after}
        for key in parent.children if parent.is_local and written else ():
            raw = await self._read_child(key)
            if (
                raw
                and ComponentName.of(raw) not in known
                and (key[1:] in written or input_files.refers_to(raw, written))
            ):
                child = await self._plan_component({"status": {}} | raw)
                if not child.possible or raw.get("status", {}).get("state") != State.READY:
                    child.notes, child.obstacles = [*child.notes, *child.obstacles], []
                if child.changes or child.obstacles or not child.possible:
                    yield child

    async def _read_child(self, key: Key) -> Raw | None:
        with suppress(NoPlanError):  # the parent has read it with its own account
            return await self._client.get(COMPONENT, key.namespace, key.name, self._deadline())
        return None

    async def _overlay(
        self, manifests: Sequence[Manifest], namespace: str, progress: ProgressCallback
    ) -> tuple[list[Raw], list[ComponentPlan]]:
        """Returns the objects as they would be applied, and a plan for each Component that would be refused.

        Any other refused object ends the whole plan, because the Components that use it would get a misleading one.
        """
        objects, refused = [], []
        for manifest in manifests:
            try:
                objects.append(await input_files.overlay_manifest(manifest, namespace, self._client, self._deadline()))
            except RefusedError as error:
                if manifest.kind != COMPONENT.kind:
                    raise
                name = ComponentName(manifest.namespace or namespace, manifest.name)
                refused.append(ComponentPlan(name, obstacles=[Message(f"! Would be refused: {error}")], possible=False))
            progress("Manifests checked by the API server", 1, len(manifests))
        return objects, refused

    async def _plan_component(self, raw: Raw) -> ComponentPlan:
        self._client.observed = observed = PassObservations()
        planned = ComponentPlan(ComponentName.of(raw))
        offsets = {server: len(state.writes) for server, state in self._client.states.items()}
        try:
            outcome, items, skipped = await self._run_passes(raw, planned)
        except NoPlanError as fault:
            return ComponentPlan(planned.name, obstacles=[Message(f"No plan: {fault}")], possible=False)
        stops = [(effect, message) for effect, message in skipped if message != outcome.message]
        if outcome.state is not State.READY:
            stops.append((f"Would stop in the state {outcome.state}", outcome.message))
        planned.obstacles += [message.with_cause(f"{effect}: {message.cause}") for effect, message in stops]
        planned.is_rendered = observed.rendered is not None and not observed.rendered.fault
        if observed.target is None:
            return planned
        writes, planned.is_local = (
            observed.target.state.writes[offsets.get(observed.server, 0) :],
            observed.server == LOCAL,
        )
        planned.children = [key for key, item in items.items() if key[:2] == COMPONENT_KIND and item.is_needed]
        kinds = await self._read_kinds(observed.target)
        planned.changes += summarize_writes(writes, items, observed.target.state.unchecked, kinds)
        if outcome.state is State.READY:
            orphans = self._find_orphans(planned.name, items.values(), outcome, observed.target)
            planned.changes += [change async for change in orphans]
            if observed.rendered and outcome.reason is not Reason.ROLLED_BACK:
                planned.unchanged = _unchanged_manifests(raw, items, observed.rendered, observed.target.state)
        planned.notes += filter(None, [outcome.kept_data])
        planned.obstacles += _describe_waits(planned.changes, observed.unready)
        planned.acting_as = self._describe_identity(raw, observed.server)
        planned.notes += self._random_value_notes(raw, planned.changes) if observed.uses_random else ()
        return planned

    async def _run_passes(self, raw: Raw, planned: ComponentPlan) -> tuple[Outcome, dict[Key, Item], list[_Obstacle]]:
        """Returns the last outcome, the last record of each object, and the obstacles that the passes have skipped."""
        ports = self._ports._replace(wrap_readiness=lambda check: partial(self._client.observed.assume_ready, check))
        items: dict[Key, Item] = {}
        skipped: list[_Obstacle] = []
        for _ in range(MAX_PASSES):
            component = read_component(raw)
            if not isinstance(component, Component):
                return failed(component.text), items, skipped
            outcome = await self._run_pass(component._replace(redactor=self.redactor), ports)
            if outcome.leaves_cluster:
                remark = "is left in the previous cluster"
                planned.changes += [_orphan_change(item, remark) for item in component.status.inventory]
            elif outcome.inventory is not None:
                records = (*component.hooks, *(outcome.hooks or ()), *component.status.inventory, *outcome.inventory)
                items |= {item.key: item for item in records}
            reply = build_reply(component, outcome, self._kube.now())
            raw = raw | {"status": reply.status}
            if not skipped:  # those that depend on it must see that it waits
                self._client.state.objects[Key.of(raw)] = raw
            if outcome.reason is Reason.RETRYING and dependency_names(raw) and not skipped:
                skipped.append(("Would not start yet", outcome.message))
                ports = _with_dependency_reader(ports, _read_no_dependencies)
            elif outcome.takeover_token and outcome.takeover_token not in confirmed_tokens(component):
                skipped.append(("Would stop before the changes above", outcome.message))
                planned.takeover_obstacle = outcome.message
                raw = _with_consent(component, raw, outcome.takeover_token)
            elif outcome.requeue_at is not None:
                self._kube.skipped += timedelta(seconds=reply.resyncAfterSeconds)
            elif reply.resyncAfterSeconds > REQUEUE_NOW:
                return outcome, items, skipped
        raise NoPlanError(f"the templates still produce new objects after {MAX_PASSES} passes: check their lookups")

    async def _run_pass(self, component: Component, ports: Ports) -> Outcome:
        if component.deleting:
            raise NoPlanError("the Component is being deleted: wait until it is gone")
        result = await apply_component(component, ports, self._deadline())
        if isinstance(result, KubeFailure) and not result.permanent:
            raise NoPlanError(result.text)
        return failed(result.text) if isinstance(result, KubeFailure) else result

    async def _read_kinds(self, target: ShadowCluster) -> Kinds:
        served = await target.resources(self._deadline())
        kinds = served if isinstance(served, KubeFailure) else await read_kinds(served, target, self._deadline())
        return default_kinds() if isinstance(kinds, KubeFailure) else kinds

    async def _find_orphans(
        self, name: ComponentName, items: Iterable[Item], outcome: Outcome, target: ShadowCluster
    ) -> AsyncIterator[ObjectChange]:
        """Yields the objects that have left the inventory and still exist, unless another Component has them."""
        served, recorded = await target.resources(self._deadline()), {item.key for item in outcome.inventory or ()}
        for item in (item for item in items if item.key not in recorded):
            if item.since and not isinstance(served, KubeFailure) and (kind := served.find(item.group, item.kind)):
                live = await target.get(kind, item.namespace, item.name, self._deadline())
                if isinstance(live, dict) and not is_foreign(live, owner_id(self._cluster_id, *name)):
                    yield _orphan_change(item, *([f"is kept for {item.keptFor}"] if item.keptFor else []))

    def _describe_identity(self, raw: Raw, server: str) -> str:
        if server != LOCAL:
            return f"in cluster {server}"
        account = raw["spec"].get("serviceAccountName") or self._ports.options().default_service_account
        return (
            f"as ServiceAccount {account}"
            if account
            else "previewed with your login (the operator may have other permissions)"
        )

    def _random_value_notes(self, raw: Raw, changes: list[ObjectChange]) -> Iterator[str]:
        only_adopts = all(change.verb is ChangeVerb.ADOPT for change in changes)  # a takeover keeps the passwords
        if raw["metadata"]["resourceVersion"] == "planned" and not only_adopts:
            yield "the Component is new, so its generated passwords, keys and names will differ from those shown"
        elif self._client.has_fake_key:
            secret = f"Secret {self._ports.namespace}/{KEY_SECRET}"
            yield f"you have no permission to read {secret}, so generated values may wrongly appear as changed"

    def _deadline(self) -> Deadline:
        return Deadline(self._kube.monotonic() + PASS_TIMEOUT)


def _unchanged_manifests(
    raw: Raw, planned: dict[Key, Item], rendered: RenderResult, state: ShadowState
) -> dict[Key, Raw]:
    """Returns the manifests that the plan neither changes nor writes. A paused object may change without a write."""
    component = read_component(raw)
    stored = component.status.inventory if isinstance(component, Component) else ()
    same = {item.key for item in stored if item.key in planned and planned[item.key].digest == item.digest}
    same -= {write.key for write in state.writes}
    manifests = StoredManifests(
        rendered.objects, rendered.crds, raw["spec"].get("namespace") or ComponentName.of(raw).namespace
    )
    bodies = manifests.bodies({key[:2] for key in planned if not key.namespace})
    return {key: body for key, body in bodies.items() if key in same}


def _describe_waits(changes: list[ObjectChange], unready: dict[Key, str]) -> list[Message]:
    changed = {change.key for change in changes if change.verb is not ChangeVerb.ADOPT or change.differs}
    waits = ((key, text) for key, text in unready.items() if key not in changed)
    return [Message(f"Would wait for {key}, which does not change: {text}") for key, text in waits]


def _with_consent(component: Component, raw: Raw, value: str) -> Raw:
    """Returns the Component as if the user had confirmed a takeover, so that the plan shows its differences."""
    annotations = component.annotations | {CONFIRM: ",".join([*confirmed_tokens(component), value])}
    return raw | {"metadata": raw["metadata"] | {"annotations": annotations}}


def _orphan_change(item: Item, *remarks: str) -> ObjectChange:
    return ObjectChange(Wave(True, item.deleteOrder), ChangeVerb.ORPHAN, item.key, remarks=remarks)
