"""The ports of a pass, changed so that it leaves no trace and waits for nothing."""

from __future__ import annotations

from base64 import b64encode
from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from hashlib import sha256

from hooks.clock import Clock
from hooks.component.clusters.target import Clusters, Target
from hooks.component.controllers.dependencies import Dependencies
from hooks.component.controllers.history_store import HistoryStore, Manifests, free_name
from hooks.component.controllers.hook_store import HookStore, pack
from hooks.component.controllers.seed import KEY_BYTES
from hooks.component.engine.decide.dependencies import Graph
from hooks.component.engine.observe.kstatus import Assessment
from hooks.component.engine.observe.readiness import Assess
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.hints import HintFault
from hooks.component.engine.read.location import LOCAL
from hooks.component.model.faults import Cause, Fault
from hooks.component.model.hiding import Hider, is_secret
from hooks.component.model.names import GROUP, NAME, VERSION
from hooks.component.model.options import Options
from hooks.component.model.resources import BLUEPRINT_VERSION, COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, Key, Readiness, SourceStatus
from hooks.component.monitoring.recorder import Recorder
from hooks.component.names import KEY_SECRET
from hooks.component.planning.offline import Files
from hooks.component.planning.shadow import Memory, Shadow
from hooks.component.render.job import Job
from hooks.component.render.pool import Pool
from hooks.component.render.process import Rendered
from hooks.component.render.renderer import Ask, Renderer
from hooks.component.sources.cache import RUNNING
from hooks.component.sources.resolve import Sources
from hooks.component.sources.secrets import Reader
from hooks.component.sources.source import Resolved, loaded
from hooks.http import AsyncClient
from hooks.kube import Kube
from hooks.kube.objects import Objects, Written
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource

ATTEMPTS = 3
"""A pass waits only a moment for another cluster, and this machine may be far from it."""


class Impossible(Exception):
    """This user or machine lacks something that the operator may have. It must not look like a fault of a Component."""


@dataclass
class Seen:
    """What the passes over one Component met."""

    target: Shadow | None = None
    server: str = LOCAL
    random: bool = False
    """Whether the templates use random functions."""
    unready: dict[Key, str] = field(default_factory=dict)

    def assess(self, assess: Assess, live: Raw, now: datetime) -> Assessment | HintFault:
        """Takes each object for ready, so that the plan reaches all waves."""
        found = assess(live, now)
        if isinstance(found, HintFault) or found.ready:
            return found
        self.unready[Key.of(live)] = found.text
        return found._replace(readiness=Readiness.CURRENT)


class OwnObjects(Shadow):
    """Reads with the user's rights where the operator uses its own. What it stores for itself stays in memory."""

    def __init__(self, real: Objects, hider: Hider) -> None:
        self.memories: dict[str, Memory] = defaultdict(Memory)
        """Of all clusters, by server."""
        self.seen = Seen()
        self.made_up_key = False
        super().__init__(real, self.memories[LOCAL], hider)

    def acting_as(self, user: str) -> Objects:
        return self.real.acting_as(user)

    async def get(self, resource: Resource, namespace: str, name: str, deadline: Deadline) -> Raw | None:
        found = await super().get(resource, namespace, name, deadline)
        if not isinstance(found, KubeFailure):
            return found
        if found.permanent and name == KEY_SECRET:
            self.made_up_key = True
            return {"data": {"key": b64encode(bytes(KEY_BYTES)).decode()}}
        if found.permanent and resource == BLUEPRINT_VERSION:
            return None
        raise Impossible(f"cannot read {Key('', resource.kind, namespace, name)}: {found.text}")

    async def apply(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        self.memory.objects[Key.of(obj)] = obj
        return obj

    async def create(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        """Keeps the key of the random functions, and forgets its Namespace."""
        return await self.apply(resource, obj, deadline) if is_secret(obj) else obj


class PlannedKube(Kube):
    """Shows dependencies as the plan has left them, and can skip time."""

    def __init__(self, client: AsyncClient, clock: Clock, own: OwnObjects) -> None:
        super().__init__(client, clock, GROUP, VERSION, NAME)
        self.skipped = timedelta()
        self._own = own

    def now(self) -> datetime:
        return super().now() + self.skipped

    async def get_shared(self, plural: str, namespace: str, name: str, deadline: Deadline) -> Raw | None:
        return await self._own.get(COMPONENT, namespace, name, deadline)

    async def list_objects(self, plural: str, selector: str, deadline: Deadline) -> list[Raw] | KubeFailure:
        return await self._own.list(COMPONENT, deadline, selector=selector)


class PlannedDependencies(Dependencies):
    """Searches for cycles in one list of the Components, until the plan writes a Component as an object of another."""

    def __init__(self, kube: Kube, options: Callable[[], Options], memory: Memory) -> None:
        super().__init__(kube, options)
        self._writes = memory.writes
        self._considered = 0
        self._listed: Graph | KubeFailure | None = None

    async def _graph(self, deadline: Deadline) -> Graph | KubeFailure:
        new, self._considered = self._writes[self._considered :], len(self._writes)
        if not isinstance(self._listed, Graph) or any(one.key[:2] == (COMPONENT.group, COMPONENT.kind) for one in new):
            self._listed = await super()._graph(deadline)
        return self._listed


class PlannedHookStore(HookStore):
    """Stores in memory. If the user may not read the stored hooks, it returns the rendered ones."""

    def __init__(self, own: OwnObjects) -> None:
        super().__init__(own.real)
        self._stored: dict[str, list[Raw]] = {}

    async def read(self, component: Component, digest: str, deadline: Deadline) -> list[Raw] | None:
        found = self._stored.get(digest) or await super().read(component, digest, deadline)
        return None if isinstance(found, KubeFailure) else found

    async def write(self, component: Component, hooks: Sequence[Raw], deadline: Deadline) -> str | Fault:
        packed = pack(hooks)
        if isinstance(packed, Fault):
            return packed
        self._stored[key := sha256(packed).hexdigest()] = list(hooks)
        return key

    async def clear(self, component: Component, deadline: Deadline) -> None:
        return None


class PlannedHistory(HistoryStore):
    """Reads the stored revisions, and writes none."""

    async def write(self, component: Component, manifests: Manifests, deadline: Deadline) -> tuple[str, str]:
        return free_name(component), ""


class Silent(Recorder):
    """Records no Events and counts nothing. `apply_component` only asks for a listener."""

    def __init__(self) -> None:
        pass

    def listener(self, component: Component, target: Target) -> None:
        return None


class PlannedClusters(Clusters):
    """Gives the shadow of a Component's cluster."""

    async def target(
        self, component: Component, deadline: Deadline, secrets: Reader | None = None
    ) -> Target | Fault | KubeFailure:
        why = ""
        for _ in range(ATTEMPTS):
            found = await super().target(component, deadline, secrets)
            if not isinstance(found, Fault) or found.reason is not Cause.CLUSTER_UNAVAILABLE:
                return await self._shadowed(found, deadline) if isinstance(found, Target) else found
            why = found.text
            await self.kube.sleep(1)
        raise Impossible(why)

    async def _shadowed(self, target: Target, deadline: Deadline) -> Target:
        own, server = self.own, target.location.server
        assert isinstance(own, OwnObjects)
        if own.seen.target is None and isinstance(refusal := await target.objects.version(deadline), KubeFailure):
            raise Impossible(f"cannot use the rights of the Component: {refusal.text}")
        objects, local = (
            Shadow(own.real if one is own else one, own.memories[where], own.hider)
            for one, where in ((target.objects, server), (target.local, LOCAL))
        )
        own.seen.target, own.seen.server = objects, server
        return target._replace(objects=objects, local=local)


class PlannedSources(Sources):
    """Waits for downloads. `files` count as a new version of any source."""

    files: Files | None = None

    async def resolve(
        self,
        namespace: str,
        spec: ComponentSpec,
        deadline: Deadline,
        keep: SourceStatus | None = None,
        last: SourceStatus | None = None,
    ) -> Resolved:
        """Never goes on with the `last` version: a plan for old files would mislead."""
        if self.files is not None:
            artifact = Artifact(url="local", digest=spec.digest or "local", revision=spec.revision or "local")
            return self.refusal(namespace, spec) or loaded(artifact, self.files)
        while True:
            found = await super().resolve(namespace, spec, deadline, keep)
            if isinstance(found, Fault) and found.reason is Cause.SOURCE_UNREACHABLE:
                raise Impossible(f"{found.text}. If only the cluster reaches the source, name a copy of it in --files")
            if not isinstance(found, Fault) or not found.text.endswith(RUNNING):
                return found


class WatchedRenderer(Renderer):
    """Notes whether the templates use random functions."""

    def __init__(self, pool: Pool, own: OwnObjects) -> None:
        super().__init__(pool)
        self._own = own

    async def render(self, uid: str, job: Job, ask: Ask) -> Rendered | KubeFailure:
        result = await super().render(uid, job, ask)
        if isinstance(result, Rendered):
            self._own.seen.random |= ("seed",) in result.questions
        return result
