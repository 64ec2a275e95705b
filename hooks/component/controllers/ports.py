"""The interfaces through which a pass does all its I/O. The command `plan` replaces them with dry runs."""

from collections.abc import Callable
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.clusters.target import ClusterResolver
from hooks.component.controllers.dependencies import DependencyChecker
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.stores.cascade import CascadeDetector
from hooks.component.controllers.stores.helm_hooks import HookStore
from hooks.component.controllers.stores.revisions import HistoryStore
from hooks.component.controllers.wake_labels import LabelWriter
from hooks.component.engine.observe.readiness import ReadinessCheck
from hooks.component.model.options import Options
from hooks.component.model.status import Key
from hooks.component.monitoring.recorder import Recorder
from hooks.component.render.renderer import Renderer
from hooks.component.sources.resolve import SourceResolver
from hooks.kube import KubeClient
from hooks.kube.dynamic import DynamicClient


class Ports(NamedTuple):
    client: DynamicClient
    """The client with the operator's own permissions. `clusters` provides those for dependents and templates."""
    kube: KubeClient
    """Records the Events of Blueprints, and knows the ID of the cluster."""
    renderer: Renderer
    sources: SourceResolver
    namespace: str
    """The operator's own Namespace."""
    clusters: ClusterResolver
    search: ComponentSearch
    labels: LabelWriter
    dependencies: DependencyChecker
    options: Callable[[], Options]
    recorder: Recorder
    cascade: CascadeDetector
    hook_store: HookStore
    history: HistoryStore
    health: HealthChecker
    absent_cache: LRUCache[str, set[Key]]
    """`Rollout.absent` of each Component, by its UID."""
    wrap_readiness: Callable[[ReadinessCheck], ReadinessCheck] = lambda assess: assess
    """Wraps each readiness check. The command `plan` uses it to treat all objects as ready."""
    has_random_key: Callable[[], bool] = lambda: True
    """False if the command `plan` uses a placeholder for the random key, because its user may not read the key."""

    @property
    def clock(self) -> KubeClient:
        """The API server's time, so that replicas agree."""
        return self.kube
