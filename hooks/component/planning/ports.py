"""The ports of a pass, changed so that it leaves no trace and waits for nothing."""

from base64 import b64encode
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.component.clusters.target import ClusterResolver, TargetCluster
from hooks.component.controllers.dependencies import ListGraph
from hooks.component.controllers.ports import PrepareStored
from hooks.component.controllers.stores.random_key import KEY_BYTES
from hooks.component.controllers.stores.releases import Release, ReleaseStore
from hooks.component.engine.observe.kstatus import ReadinessResult, in_progress
from hooks.component.engine.observe.readiness import ReadinessCheck
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.model.component import Component
from hooks.component.model.dependencies import DependencyGraph
from hooks.component.model.faults import Fault, FaultCause, FaultError
from hooks.component.model.keys import component_key_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import LOCAL
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.redaction import Redactor, is_secret
from hooks.component.model.resources import BLUEPRINT_VERSION, COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, Readiness, Revision, RevisionPointer, SourceStatus
from hooks.component.names import KEY_SECRET
from hooks.component.planning.remote_charts import ChartAddress, ChartDownloadError
from hooks.component.planning.shadow import PLANNED, ShadowCluster, ShadowState
from hooks.component.planning.sources import PlannedSources, UnknownResultError
from hooks.component.render.job import RenderJob
from hooks.component.render.process import RenderResult
from hooks.component.render.renderer import Renderer, ResolveQuery
from hooks.component.sources.blueprint_archive import STILL_UNPACKING
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.source import ResolveResult, source_from_files
from hooks.component.stored.revision import StoredRevision
from hooks.kube.interface import ClusterClient, WriteResult

CONNECT_ATTEMPTS = 3
"""A pass waits only a moment for another cluster, and this machine may be far from it."""


class NoPlanError(Exception):
    """This user or machine lacks something that the operator may have. That is not a fault of the Component."""


class RefusedError(NoPlanError):
    """The API server would reject a manifest of the user's files."""


@contextmanager
def needed_for_plan() -> Iterator[None]:
    """Raises `NoPlanError` for a request that fails."""
    try:
        yield
    except RequestFailed as error:
        raise NoPlanError(str(error)) from None


@dataclass
class PassObservations:
    """What the passes over one Component have encountered."""

    holds_parent: Callable[[Key, bool], bool] = lambda *_: False
    """Says whether a parent must wait for its child, given whether the plan has written the child."""
    awaits_child: bool = False
    target: ShadowCluster | None = None
    server: str = LOCAL
    uses_random: bool = False
    rendered: RenderResult | None = None
    prepare_stored: PrepareStored | None = None
    """Returns the manifests that the last pass has applied."""
    unready: dict[Key, str] = field(default_factory=dict)
    unready_objects: dict[Key, Raw] = field(default_factory=dict)
    gate_notes: list[str] = field(default_factory=list)
    """What the release would wait for."""

    def note_manifests(self, prepare_stored: PrepareStored) -> None:
        self.prepare_stored = prepare_stored

    def assume_ready(self, check: ReadinessCheck, live: Raw, now: datetime) -> ReadinessResult | HintFault:
        """Reports every object as ready, so that the plan reaches all waves, and records those that are not.

        The exception is a child that the plan runs, because its own plan shows whether it becomes ready.
        """
        found = check(live, now)
        is_child = Key.of(live)[:2] == COMPONENT_KIND and self.server == LOCAL
        is_written = live["metadata"].get("resourceVersion") == PLANNED
        if is_child and self.holds_parent(component_key_of(live), is_written):
            self.awaits_child = True
            return in_progress("see its plan")
        if isinstance(found, HintFault) or found.ready:
            return found
        self.unready[Key.of(live)] = found.text
        self.unready_objects[Key.of(live)] = live
        return found._replace(readiness=Readiness.CURRENT)


class OperatorObjects(ShadowCluster):
    """Replaces the operator's own client. It reads with the user's permissions, and writes only to memory."""

    def __init__(self, real: ClusterClient, redactor: Redactor) -> None:
        self.states: dict[str, ShadowState] = defaultdict(ShadowState, {LOCAL: ShadowState(runs_components=True)})
        """The planned state of each cluster, by server."""
        self.observed = PassObservations()
        self.has_fake_key = False
        super().__init__(real, self.states[LOCAL], redactor)

    async def get(self, resource: ApiResource, namespace: str, name: str) -> Raw | None:
        try:
            return await super().get(resource, namespace, name)
        except RequestFailed as error:
            if error.failure.permanent and name == KEY_SECRET:
                self.has_fake_key = True
                return {"data": {"key": b64encode(bytes(KEY_BYTES)).decode()}}
            if error.failure.permanent and resource == BLUEPRINT_VERSION:
                return None
            raise NoPlanError(f"cannot read {Key('', resource.kind, namespace, name)}: {error}") from None

    async def apply(self, resource: ApiResource, obj: Raw) -> WriteResult:
        self.state.objects[Key.of(obj)] = obj
        return obj

    async def create(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Keeps the key of the random functions, and forgets its Namespace."""
        return await self.apply(resource, obj) if is_secret(obj) else obj


class PlannedKube:
    """The `OwnCluster` of a plan. It shows dependencies as the plan has left them, and can skip time."""

    def __init__(self, real: OwnCluster, own: OperatorObjects) -> None:
        self.skipped = timedelta()
        self.namespaces: set[str] = set()
        """Where to look for Components if the user may not list those of all Namespaces."""
        self.known_cluster_id: str | None = None
        """Replaces the UID of the Namespace kube-system, which not every user may read."""
        self._real = real
        self._own = own
        self.monotonic = real.monotonic
        self.get_namespace = real.get_namespace

    async def cluster_id(self) -> str:
        return self.known_cluster_id or await self._real.cluster_id()

    def now(self) -> datetime:
        return self._real.now() + self.skipped

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        pass

    async def get_shared(self, plural: str, namespace: str, name: str) -> Raw | None:
        return await self._own.get(COMPONENT, namespace, name)

    async def list_objects(self, plural: str, selector: str) -> list[Raw]:
        """The operator may list all Components, so a refusal of the user's list must not appear as its failure."""
        try:
            return await self._own.list(COMPONENT, selector=selector)
        except RequestFailed as error:
            readable = []
            for name in sorted(self.namespaces) if error.failure.code == 403 else ():
                with suppress(RequestFailed):
                    readable.append(await self.list_in_namespace(plural, name, selector))
            if not readable:
                raise
            return [raw for items in readable for raw in items]

    async def list_in_namespace(self, plural: str, namespace: str, selector: str) -> list[Raw]:
        return await self._own.list(COMPONENT, selector=selector, namespace=namespace)


class GraphCache:
    """Keeps one list of the Components to search for cycles, until the plan writes a Component as a dependent."""

    def __init__(self, list_graph: ListGraph, state: ShadowState) -> None:
        self._list_graph = list_graph
        self._writes = state.writes
        self._seen_writes = 0
        self._graphs: dict[str, DependencyGraph] = {}

    async def read(self, scope: str) -> DependencyGraph:
        new, self._seen_writes = self._writes[self._seen_writes :], len(self._writes)
        if any(write.key[:2] == COMPONENT_KIND for write in new):
            self._graphs.clear()
        if scope not in self._graphs:
            self._graphs[scope] = await self._list_graph(scope)
        return self._graphs[scope]


class ReleaseSecrets(ShadowCluster):
    """The client of the stores. It writes only to memory, and a Secret that the user may not read is missing."""

    def __init__(self, own: OperatorObjects) -> None:
        super().__init__(own.real, ShadowState(), own.redactor)

    async def get(self, resource: ApiResource, namespace: str, name: str) -> Raw | None:
        planned = self.state.objects.get(Key(resource.group, resource.kind, namespace, name))
        return planned or await if_readable(self.real.get(resource, namespace, name))

    async def replace(self, resource: ApiResource, obj: Raw) -> WriteResult:
        self.state.objects[Key.of(obj)] = obj
        return obj

    create = replace

    async def delete(self, resource: ApiResource, obj: Raw, orphan: bool = False) -> None:
        return None


@dataclass(frozen=True)
class PlannedReleases(ReleaseStore):
    """A revision to roll back to that only the user cannot decrypt is no fault of the Component."""

    own: OperatorObjects

    async def read(self, component: Component, release: Release, pointer: RevisionPointer) -> StoredRevision:
        try:
            return await super().read(component, release, pointer)
        except FaultError:
            if isinstance(pointer, Revision) and pointer.encrypted and self.own.has_fake_key:
                text = f"revision {pointer.revision} is encrypted, and you may not read Secret {self.key}"
                raise NoPlanError(text) from None
            raise


@dataclass
class PlannedSteps:
    """Wraps the real steps of a pass."""

    own: OperatorObjects
    clusters: ClusterResolver
    sources: SourceResolver
    planned_sources: PlannedSources
    renderer: Renderer

    async def resolve_cluster(self, component: Component) -> TargetCluster:
        """Wraps the clients of the Component's cluster in a `ShadowCluster`."""
        cause = ""
        for _ in range(CONNECT_ATTEMPTS):
            try:
                return await self._with_shadows(await self.clusters.resolve(component))
            except FaultError as error:
                if error.fault.cause is not FaultCause.CLUSTER_UNAVAILABLE:
                    raise
                cause = error.fault.text
            await self.own.transport.time.sleep(1)
        raise NoPlanError(cause)

    async def _with_shadows(self, target: TargetCluster) -> TargetCluster:
        own, server = self.own, target.location.server
        if own.observed.target is None:
            try:
                await target.client.version()
            except RequestFailed as error:
                raise NoPlanError(f"cannot use the permissions of the Component: {error}") from None
        shadow, local = (
            ShadowCluster(own.real if client is own else client, own.states[cluster], own.redactor)
            for client, cluster in ((target.client, server), (target.local_client, LOCAL))
        )
        own.observed.target, own.observed.server = shadow, server
        return target._replace(client=shadow, local_client=local)

    async def resolve_source(
        self, namespace: str, spec: ComponentSpec, keep: SourceStatus | None, last: object
    ) -> ResolveResult:
        """Waits for downloads and archives. It ignores `last`, because a plan for old files would mislead."""
        if cause := await self.planned_sources.explain_unknown(namespace, spec):
            chart = await self.planned_sources.find_chart(namespace, spec, is_fetched=False)
            return await self._download_or_raise(chart, namespace, spec, UnknownResultError(cause))
        local = self.planned_sources.local
        if local is not None and await self.planned_sources.is_local(namespace, spec):
            artifact = Artifact(url="local", digest=spec.digest or "local", revision=spec.revision or "local")
            refusal = self.sources.check_allowed(namespace, spec)
            return refusal or source_from_files(artifact, local.files)
        while True:
            try:
                found = await self.sources.resolve(namespace, spec, keep)
            except RequestFailed as error:
                if error.failure is STILL_UNPACKING:
                    continue
                raise
            if isinstance(found, Fault) and found.cause is FaultCause.SOURCE_UNREACHABLE:
                step = "If the source is reachable only from the cluster, pass a local copy in --files"
                chart = await self.planned_sources.find_chart(namespace, spec, is_fetched=True)
                return await self._download_or_raise(chart, namespace, spec, NoPlanError(f"{found.text}. {step}"))
            is_downloading = isinstance(found, Fault) and found.cause is FaultCause.DOWNLOADING
            if not is_downloading:
                return found

    async def _download_or_raise(
        self, chart: ChartAddress | None, namespace: str, spec: ComponentSpec, error: Exception
    ) -> ResolveResult:
        """Downloads a chart in place of Flux if the user has asked for that. `error` says why the files are missing."""
        if chart is None:
            raise error
        download = self.planned_sources.download
        if download is None:
            raise type(error)(f"{error}. To download the chart, run plan with --download-charts")
        if refusal := self.sources.check_allowed(namespace, spec):
            return refusal
        try:
            files = await download(chart)
        except ChartDownloadError as failure:
            raise NoPlanError(str(failure)) from None
        return source_from_files(
            Artifact(url="downloaded", digest="downloaded", revision=chart.version or "downloaded"), files
        )

    async def render(self, uid: str, job: RenderJob, ask: ResolveQuery) -> RenderResult:
        """Notes the last result, and whether the templates use random functions."""
        result = await self.renderer.render(uid, job, ask)
        if job.decoy is None:
            self.own.observed.uses_random |= ("seed",) in result.queries
            self.own.observed.rendered = result
        return result
