"""Makes a plan: applies the user's manifests to a simulated cluster, and runs the Components that they affect.

`schedule` finds those Components, `passes` runs the passes of each, `run` describes their result, and `sources` decides
which files they get.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from io import StringIO

from cachetools import LRUCache

from hooks.common.advice import Message
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.telemetry.log import create_logger
from hooks.common.text import list_first
from hooks.component.clusters.remotes import Connect, RemoteClusterCache
from hooks.component.clusters.target import ClusterResolver
from hooks.component.controllers.dependencies import DependencyChecker, LiveDependencies
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.ports import PassSteps, Ports
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.stores.cascade import CascadeDetector
from hooks.component.controllers.stores.random_key import RandomKey
from hooks.component.controllers.stores.revision_secrets import RevisionSecrets
from hooks.component.controllers.wake_labels import LabelWriter
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.read.manifest import Manifest
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component, read_component
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.keys import component_key
from hooks.component.model.names import GROUP, LOCAL, SAP_OPERATOR_NAME, VERSION
from hooks.component.model.redaction import Redactor
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.planning import input_files
from hooks.component.planning.changes import ObjectChange, direct_change
from hooks.component.planning.local_files import LocalFiles
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.ports import (
    GraphCache,
    NoPlanError,
    OperatorObjects,
    PlannedKube,
    PlannedReleases,
    PlannedSteps,
    RefusedError,
    ReleaseSecrets,
    needed_for_plan,
)
from hooks.component.planning.release import ReleaseRun
from hooks.component.planning.remote_charts import DownloadChart
from hooks.component.planning.rollback import ReachedRun, RollbackRun
from hooks.component.planning.schedule import ProgressCallback, Schedule
from hooks.component.planning.shadow import ShadowCluster, ShadowState, dry_run_client
from hooks.component.planning.sources import PlannedSources
from hooks.component.render.pool import WorkerPool
from hooks.component.render.renderer import Renderer
from hooks.component.settings import Settings
from hooks.component.sources.resolve import SourceResolver
from hooks.component.stored.revision import StoredRevision
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds


class ComponentPlanner:
    """Makes one plan. `notes` apply to the whole plan, and `redactor` knows the secrets that it contains.

    `direct_changes` are those of the given objects that the plan of no Component shows. `errors` say which objects
    of a whole checkout cannot be applied. They make the plan invalid, unless a Component renders their files.
    """

    def __init__(
        self,
        settings: Settings,
        kube: AsyncClient,
        http: AsyncClient,
        connect: Connect,
        workers: WorkerPool,
        clock: Clock,
        download: DownloadChart | None = None,
    ) -> None:
        self.redactor = Redactor()
        self.direct_changes: list[ObjectChange] = []
        self.errors: list[str] = []
        self.notes = (
            ["the setting mode is observe; this plan shows what mode manage would do"]
            if settings.mode == "observe"
            else []
        )
        managing, kube = replace(settings, mode="manage"), dry_run_client(kube)
        real = KubeClient(kube, clock, SAP_OPERATOR_NAME)
        self._client = client = OperatorObjects(real, self.redactor)
        self._kube = PlannedKube(OwnKinds(real, GROUP, VERSION), client)
        sources = SourceResolver(client, http, clock, http_sources=lambda: settings.http_sources)
        self._remotes = RemoteClusterCache(lambda access: dry_run_client(connect(access)), clock)
        clusters = ClusterResolver(client, self._kube, self._remotes, lambda: managing)
        search = ComponentSearch(client, self._kube, lambda: managing)
        dependencies = DependencyChecker(search, GraphCache(search.read_graph, client.state).read)
        self._sources = PlannedSources(client, download)
        steps = PlannedSteps(client, clusters, sources, self._sources, Renderer(workers))
        unrecorded = ShadowCluster(client.real, ShadowState(), self.redactor)
        wrapped = steps.resolve_cluster, steps.resolve_source, steps.render
        secrets, key = ReleaseSecrets(client), RandomKey(client, settings.namespace)
        self._ports = Ports(
            client=client,
            kube=self._kube,
            steps=PassSteps(self._read_dependencies, *wrapped, new_listener=lambda *_: None),
            sources=sources,
            clusters=clusters,
            search=search,
            labels=LabelWriter(unrecorded, self._kube, create_logger(StringIO(), "error", clock.now)),
            dependencies=dependencies,
            options=lambda: managing,
            has_random_key=lambda: not self._client.has_fake_key,
            cascade=CascadeDetector(self._client),
            releases=PlannedReleases(secrets, key, client),
            revisions=RevisionSecrets(secrets, key),
            health=HealthChecker(workers, clock),
            absent_cache=LRUCache(1),
            lookup_cache=LRUCache(1),
        )
        self._schedule = Schedule(self._ports, client, self._kube, self._sources)

    async def aclose(self) -> None:
        await self._ports.sources.aclose()
        await self._remotes.close_unused(keep=0)

    async def list_components(self, namespaces: Iterable[str] = ()) -> list[Raw]:
        """Returns the Components in the cluster, or those in `namespaces` if the user may not list all."""
        self._kube.namespaces.update(namespaces)
        return list((await self._schedule.list_live()).values())

    async def list_planned(self) -> list[tuple[Raw, bool]]:
        """Returns each Component as the plan has left it, and whether the local folder stands for its source."""
        found = []
        for raw in self._schedule.components:
            component = read_component(raw)
            if isinstance(component, Component) and component.spec:
                found.append((raw, await self._sources.is_local(component.namespace, component.spec)))
        return found

    async def open_cluster(self) -> ApiAccess:
        """Returns what is needed to read the cluster as it is, without the planned writes. Raises `NoPlanError`."""
        with needed_for_plan():
            return ApiAccess(await self._client.real.resources(), self._client.real)

    async def plan(
        self,
        manifests: Sequence[Manifest],
        namespace: str,
        local: LocalFiles | None = None,
        progress: ProgressCallback = lambda *_: None,
        planned_elsewhere: Collection[Key] = (),
    ) -> list[ComponentPlan]:
        """Plans the Components among the manifests, and all others that their changes reach. Raises `NoPlanError`.

        `planned_elsewhere` are the objects that are applied too, and that have a plan of their own.
        """
        # Without its UID, which is part of each owner label, all objects would seem to belong to somebody else.
        await self._client.get(NAMESPACES, "", "kube-system")
        self._kube.namespaces.update(manifest.namespace or namespace for manifest in manifests)
        is_whole_checkout = local is not None and local.is_whole_checkout
        applied, refused = await self._overlay(manifests, namespace, progress, collects_errors=is_whole_checkout)
        components = [item.after for item in applied if item.after["kind"] == COMPONENT.kind]
        if local is not None and (components or is_whole_checkout or not refused):
            await self._sources.use(input_files.with_sources(local, components))
        changes = filter(None, (direct_change(*item) for item in applied))
        if is_whole_checkout:
            self.direct_changes = list(changes)
            await self._schedule_checkout(components)
        else:
            self.direct_changes = [change for change in changes if change.key[:2] not in input_files.SUPPORTED_KINDS]
            for raw in components:
                self._schedule.add(raw, is_requested=True)
            inputs = (Key.of(item.after) for item in applied)
            await self._schedule.add_users(inputs, is_requested=local is None)
        plans = await self._schedule.run(progress, planned_elsewhere)
        self.notes += [*self._sources.notes, *self._schedule.notes]
        return [*refused, *(plan for plan in plans if all(plan.name != other.name for other in refused))]

    async def plan_rollback(self, component: Component, revision: int, stored: StoredRevision) -> list[ComponentPlan]:
        """Plans a rollback to the revision with these manifests. The first plan is that of `component`."""
        return await self._run_stored(component, RollbackRun(component.raw, self._schedule.context, revision, stored))

    async def plan_release(
        self, component: Component, stored: StoredRevision, consent: Sequence[str]
    ) -> list[ComponentPlan]:
        """Plans the waiting release, which has these manifests. The first plan is that of `component`."""
        return await self._run_stored(component, ReleaseRun(component, self._schedule.context, stored, consent))

    async def _run_stored(self, component: Component, run: ReachedRun) -> list[ComponentPlan]:
        self._schedule.add_stored(run)
        if component.status.cluster in (None, LOCAL):
            self._kube.known_cluster_id = component.status.clusterID
        self._kube.namespaces.add(component.namespace)
        plans = await self._schedule.run(lambda *_: None)
        self.notes += self._schedule.notes
        return plans

    async def read_kinds(self) -> Kinds:
        """Returns the descriptions of the cluster's kinds, or the built-in descriptions if they cannot be read."""
        try:
            return await read_kinds(*await self.open_cluster())
        except (NoPlanError, RequestFailed):
            return default_kinds()

    async def _schedule_checkout(self, components: Sequence[Raw]) -> None:
        """Adds the Components that the commit reaches. Those with another source may be unreachable, and unchanged."""
        for change in self.direct_changes:
            if change.after and change.after["kind"] == COMPONENT.kind:
                self._schedule.add(change.after)
        await self._schedule.add_if_source_changes([*components, *await self.list_components()])
        await self._schedule.add_users(change.key for change in self.direct_changes)

    async def _read_dependencies(self, component: Component, _subscribe: object) -> LiveDependencies | Outcome:
        """With a local folder, it skips the comparison of source revisions, because no Component has applied it."""
        found = await self._ports.dependencies.read(component)
        if self._sources.local is None or not isinstance(found, dict):
            return found
        return {name: raw and raw | {"spec": {}} for name, raw in found.items()}

    async def _overlay(
        self, manifests: Sequence[Manifest], namespace: str, progress: ProgressCallback, *, collects_errors: bool
    ) -> tuple[list[input_files.Applied], list[ComponentPlan]]:
        """Returns the objects as they would be applied, and a plan for each Component that would be refused.

        Any other refused object ends the whole plan, because the Components that use it would get a misleading one.
        """
        applied, refused, ignored = [], [], []
        for manifest in manifests:
            try:
                if found := await input_files.overlay_manifest(manifest, namespace, self._client):
                    applied.append(found)
                else:
                    ignored.append(str(manifest))
            except NoPlanError as error:
                if isinstance(error, RefusedError) and manifest.kind == COMPONENT.kind:
                    name = component_key(manifest.namespace or namespace, manifest.name)
                    obstacle = Message(f"! Would be refused: {error}")
                    refused.append(ComponentPlan(name, obstacles=[obstacle], possible=False))
                elif collects_errors:
                    self.errors.append(str(error))
                else:
                    raise
            progress("Manifests checked by the API server", 1, len(manifests))
        if ignored:
            self.notes.append(f"the plan does not consider {list_first(ignored)}: the cluster does not have the kind")
        return applied, refused
