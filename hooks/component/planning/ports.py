"""The ports of a pass, changed so that it leaves no trace and waits for nothing."""

from base64 import b64encode
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from hashlib import sha256

from hooks.common.clock import Clock
from hooks.common.deadline import Deadline
from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.clusters.target import ClusterResolver, TargetCluster
from hooks.component.controllers.dependencies import DependencyChecker, GraphListing
from hooks.component.controllers.desired.random_seed import KEY_BYTES
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.stores.helm_hooks import HookStore, pack_hooks
from hooks.component.controllers.stores.revisions import HistoryStore, next_secret_name
from hooks.component.engine.decide.dependencies import DependencyGraph
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.engine.observe.readiness import ReadinessCheck
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.location import LOCAL
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.engine.read.stored_revision import StoredManifests
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME, VERSION
from hooks.component.model.redaction import Redactor, is_secret
from hooks.component.model.resources import BLUEPRINT_VERSION, COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, Key, Readiness, SourceStatus
from hooks.component.monitoring.recorder import Recorder
from hooks.component.names import KEY_SECRET
from hooks.component.planning.offline import Files
from hooks.component.planning.shadow import ShadowCluster, ShadowState
from hooks.component.render.job import RenderJob
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import RenderResult
from hooks.component.render.renderer import Renderer, ResolveQuery
from hooks.component.sources.blueprint_archive import STILL_UNPACKING
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.secrets import ObjectGetter
from hooks.component.sources.source import ResolveResult, source_from_files
from hooks.kube import KubeClient
from hooks.kube.dynamic import DynamicClient, WriteResult

CONNECT_ATTEMPTS = 3
"""A pass waits only a moment for another cluster, and this machine may be far from it."""


class NoPlanError(Exception):
    """This user or machine lacks something that the operator may have. That is not a fault of the Component."""


class RefusedError(NoPlanError):
    """The API server would reject a manifest of the user's files."""


@dataclass
class PassObservations:
    """What the passes over one Component have encountered."""

    target: ShadowCluster | None = None
    server: str = LOCAL
    uses_random: bool = False
    rendered: RenderResult | None = None
    unready: dict[Key, str] = field(default_factory=dict)

    def assume_ready(self, check: ReadinessCheck, live: Raw, now: datetime) -> ReadinessResult | HintFault:
        """Reports every object as ready, so that the plan reaches all waves, and records those that are not."""
        found = check(live, now)
        if isinstance(found, HintFault) or found.ready:
            return found
        self.unready[Key.of(live)] = found.text
        return found._replace(readiness=Readiness.CURRENT)


class OperatorObjects(ShadowCluster):
    """Replaces the operator's own client. It reads with the user's permissions, and writes only to memory."""

    def __init__(self, real: DynamicClient, redactor: Redactor) -> None:
        self.states: dict[str, ShadowState] = defaultdict(ShadowState)
        """The planned state of each cluster, by server."""
        self.observed = PassObservations()
        self.has_fake_key = False
        super().__init__(real, self.states[LOCAL], redactor)

    def impersonating(self, user: str) -> DynamicClient:
        return self.real.impersonating(user)

    async def get(self, resource: ApiResource, namespace: str, name: str, deadline: Deadline) -> Raw | None:
        found = await super().get(resource, namespace, name, deadline)
        if not isinstance(found, KubeFailure):
            return found
        if found.permanent and name == KEY_SECRET:
            self.has_fake_key = True
            return {"data": {"key": b64encode(bytes(KEY_BYTES)).decode()}}
        if found.permanent and resource == BLUEPRINT_VERSION:
            return None
        raise NoPlanError(f"cannot read {Key('', resource.kind, namespace, name)}: {found.text}")

    async def apply(self, resource: ApiResource, obj: Raw, deadline: Deadline) -> WriteResult:
        self.state.objects[Key.of(obj)] = obj
        return obj

    async def create(self, resource: ApiResource, obj: Raw, deadline: Deadline) -> WriteResult:
        """Keeps the key of the random functions, and forgets its Namespace."""
        return await self.apply(resource, obj, deadline) if is_secret(obj) else obj


class PlannedKube(KubeClient):
    """Shows dependencies as the plan has left them, and can skip time."""

    def __init__(self, client: AsyncClient, clock: Clock, own: OperatorObjects) -> None:
        super().__init__(client, clock, GROUP, VERSION, SAP_OPERATOR_NAME)
        self.skipped = timedelta()
        self._own = own

    def now(self) -> datetime:
        return super().now() + self.skipped

    async def get_shared(self, plural: str, namespace: str, name: str, deadline: Deadline) -> Raw | None:
        return await self._own.get(COMPONENT, namespace, name, deadline)

    async def list_objects(self, plural: str, selector: str, deadline: Deadline) -> list[Raw] | KubeFailure:
        return await self._own.list(COMPONENT, deadline, selector=selector)

    async def list_in_namespace(
        self, plural: str, namespace: str, selector: str, deadline: Deadline
    ) -> list[Raw] | KubeFailure:
        return await self._own.list(COMPONENT, deadline, selector=selector, namespace=namespace)


class PlannedDependencies(DependencyChecker):
    """Searches for cycles in one list of the Components, until the plan writes a Component as an object of another."""

    def __init__(self, search: ComponentSearch, state: ShadowState) -> None:
        super().__init__(search)
        self._writes = state.writes
        self._seen_writes = 0
        self._graphs: dict[str, DependencyGraph | KubeFailure] = {}

    async def _read_graph(self, listing: GraphListing, deadline: Deadline) -> DependencyGraph | KubeFailure:
        new, self._seen_writes = self._writes[self._seen_writes :], len(self._writes)
        if any(write.key[:2] == (COMPONENT.group, COMPONENT.kind) for write in new):
            self._graphs.clear()
        if not isinstance(self._graphs.get(listing.scope), DependencyGraph):
            self._graphs[listing.scope] = await super()._read_graph(listing, deadline)
        return self._graphs[listing.scope]


class PlannedHookStore(HookStore):
    """Stores in memory. If the user may not read the stored hooks, it returns the rendered ones."""

    def __init__(self, own: OperatorObjects) -> None:
        super().__init__(own.real)
        self._stored: dict[str, list[Raw]] = {}

    async def read(self, component: Component, digest: str, deadline: Deadline) -> list[Raw] | None:
        found = self._stored.get(digest) or await super().read(component, digest, deadline)
        return None if isinstance(found, KubeFailure) else found

    async def write(self, component: Component, hooks: Sequence[Raw], deadline: Deadline) -> str | Fault:
        packed = pack_hooks(hooks)
        if isinstance(packed, Fault):
            return packed
        self._stored[key := sha256(packed).hexdigest()] = list(hooks)
        return key

    async def clear(self, component: Component, deadline: Deadline) -> None:
        return None


class PlannedHistory(HistoryStore):
    """Reads the stored revisions, and writes none."""

    async def write(
        self, component: Component, manifests: StoredManifests, values: dict[str, str], deadline: Deadline
    ) -> tuple[str, str]:
        return next_secret_name(component), ""


class NullRecorder(Recorder):
    """Records no Events and counts nothing. `apply_component` only asks for a listener."""

    def __init__(self) -> None:
        pass

    def listener(self, component: Component, target: TargetCluster) -> None:
        return None


class PlannedClusters(ClusterResolver):
    """Wraps the clients of a Component's cluster in a `ShadowCluster`."""

    async def resolve(
        self, component: Component, deadline: Deadline, secrets: ObjectGetter | None = None
    ) -> TargetCluster | Fault | KubeFailure:
        error = ""
        for _ in range(CONNECT_ATTEMPTS):
            found = await super().resolve(component, deadline, secrets)
            if not isinstance(found, Fault) or found.cause is not FaultCause.CLUSTER_UNAVAILABLE:
                return await self._with_shadows(found, deadline) if isinstance(found, TargetCluster) else found
            error = found.text
            await self.kube.sleep(1)
        raise NoPlanError(error)

    async def _with_shadows(self, target: TargetCluster, deadline: Deadline) -> TargetCluster:
        own, server = self.own_client, target.location.server
        assert isinstance(own, OperatorObjects)
        if own.observed.target is None and isinstance(refusal := await target.client.version(deadline), KubeFailure):
            raise NoPlanError(f"cannot use the permissions of the Component: {refusal.text}")
        shadow, local = (
            ShadowCluster(own.real if client is own else client, own.states[cluster], own.redactor)
            for client, cluster in ((target.client, server), (target.local_client, LOCAL))
        )
        own.observed.target, own.observed.server = shadow, server
        return target._replace(client=shadow, local_client=local)


class PlannedSources(SourceResolver):
    """Waits for downloads and archives. `files` count as a new version of any source."""

    files: Files | None = None

    async def resolve(
        self,
        namespace: str,
        spec: ComponentSpec,
        deadline: Deadline,
        keep: SourceStatus | None = None,
        last: SourceStatus | None = None,
    ) -> ResolveResult:
        """Resolves the source without falling back to `last`, because a plan for old files would mislead."""
        if self.files is not None:
            artifact = Artifact(url="local", digest=spec.digest or "local", revision=spec.revision or "local")
            return self.check_allowed(namespace, spec) or source_from_files(artifact, self.files)
        while True:
            found = await super().resolve(namespace, spec, deadline, keep)
            if isinstance(found, Fault) and found.cause is FaultCause.SOURCE_UNREACHABLE:
                raise NoPlanError(
                    f"{found.text}. If the source is reachable only from the cluster, pass a local copy in --files"
                )
            is_downloading = isinstance(found, Fault) and found.cause is FaultCause.DOWNLOADING
            if not is_downloading and found is not STILL_UNPACKING:
                return found


class PlannedRenderer(Renderer):
    """Notes the last result, and whether the templates use random functions."""

    def __init__(self, pool: WorkerPool, own: OperatorObjects) -> None:
        super().__init__(pool)
        self._own = own

    async def render(self, uid: str, job: RenderJob, ask: ResolveQuery) -> RenderResult | KubeFailure:
        result = await super().render(uid, job, ask)
        if isinstance(result, RenderResult):
            self._own.observed.uses_random |= ("seed",) in result.queries
            self._own.observed.rendered = result
        return result
