"""The interfaces through which a pass does all its I/O. The command `plan` replaces them with dry runs."""

from collections.abc import Awaitable, Callable
from typing import NamedTuple

from cachetools import LRUCache

from hooks.common.kube_types.keys import Key
from hooks.component.clusters.lookup_reader import LookupResults
from hooks.component.clusters.target import ClusterResolver, TargetCluster
from hooks.component.controllers.dependencies import DependencyChecker, LiveDependencies, Subscribe
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.stores.cascade import CascadeDetector
from hooks.component.controllers.stores.releases import Release, ReleaseStore
from hooks.component.controllers.stores.revision_secrets import RevisionSecrets
from hooks.component.controllers.wake_labels import LabelWriter
from hooks.component.engine.observe.readiness import ReadinessCheck
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component
from hooks.component.model.options import Options
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import SourceStatus
from hooks.component.monitoring.dependent_events import PassListener
from hooks.component.render.job import RenderJob
from hooks.component.render.process import RenderResult
from hooks.component.render.renderer import ResolveQuery
from hooks.component.sources.resolve import SourceResolver
from hooks.component.sources.source import ResolveResult
from hooks.component.stored.revision import StoredRevision
from hooks.kube.interface import ClusterClient

ReadDependencies = Callable[[Component, Subscribe | None], Awaitable[LiveDependencies | Outcome]]
PrepareStored = Callable[[], Awaitable[StoredRevision]]


class PassSteps(NamedTuple):
    """The steps of a pass that the command `plan` wraps or replaces. A pass calls them only through this tuple."""

    read_dependencies: ReadDependencies
    resolve_cluster: Callable[[Component], Awaitable[TargetCluster]]
    resolve_source: Callable[[str, ComponentSpec, SourceStatus | None, SourceStatus | None], Awaitable[ResolveResult]]
    render: Callable[[str, RenderJob, ResolveQuery], Awaitable[RenderResult]]
    new_listener: Callable[[Component, TargetCluster], PassListener | None]


class Ports(NamedTuple):
    client: ClusterClient
    """The client with the operator's own permissions. `clusters` provides those for dependents and templates."""
    kube: OwnCluster
    """Records the Events of Blueprints, and knows the ID of the cluster."""
    steps: PassSteps
    sources: SourceResolver
    clusters: ClusterResolver
    search: ComponentSearch
    labels: LabelWriter
    dependencies: DependencyChecker
    options: Callable[[], Options]
    cascade: CascadeDetector
    releases: ReleaseStore
    revisions: RevisionSecrets
    health: HealthChecker
    absent_cache: LRUCache[str, set[Key]]
    """`Rollout.absent_cache` of each Component, by its UID."""
    lookup_cache: LRUCache[tuple[str, str], LookupResults]
    """What the last render has looked up, by its key in the render cache and the server of its cluster."""
    wrap_readiness: Callable[[ReadinessCheck], ReadinessCheck] = lambda assess: assess
    """Wraps each readiness check. The command `plan` uses it to treat all objects as ready."""
    note_manifests: Callable[[PrepareStored], None] = lambda _: None
    """Tells the command `plan` which manifests a pass applies, so that it can hide their secret fields."""
    note_gate: Callable[[str], None] = lambda _: None
    """Tells the command `plan` what a release would wait for. The plan itself passes every gate."""
    has_random_key: Callable[[], bool] = lambda: True
    """False if the command `plan` uses a placeholder for the random key, because its user may not read the key."""

    @property
    def clock(self) -> OwnCluster:
        """The API server's time, so that replicas agree."""
        return self.kube


class PassContext(NamedTuple):
    """What a pass has read before it chooses an operation, and its ports."""

    component: Component
    release: Release
    target: TargetCluster
    ports: Ports
