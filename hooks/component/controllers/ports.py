"""What a pass uses: the Kubernetes API and the renderer of manifests."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.clusters.target import ClusterResolver
from hooks.component.controllers.dependencies import DependencyChecker
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.stores.cascade import CascadeDetector
from hooks.component.controllers.stores.helm_hooks import HookStore
from hooks.component.controllers.stores.revisions import HistoryStore
from hooks.component.engine.observe.readiness import ReadinessCheck
from hooks.component.model.options import Options
from hooks.component.model.status import Key
from hooks.component.monitoring.recorder import Recorder
from hooks.component.render.renderer import Renderer
from hooks.component.sources.resolve import SourceResolver
from hooks.kube import KubeClient
from hooks.kube.dynamic import DynamicClient


class Ports(NamedTuple):
    objects: DynamicClient
    """Has the operator's own rights. For dependents and templates, `clusters` gives those of the Component."""
    kube: KubeClient
    """Records the Events of Blueprints, and knows the ID of the cluster."""
    renderer: Renderer
    sources: SourceResolver
    namespace: str
    """The Namespace of the hooks."""
    clusters: ClusterResolver
    dependencies: DependencyChecker
    options: Callable[[], Options]
    recorder: Recorder
    cascade: CascadeDetector
    hook_store: HookStore
    history: HistoryStore
    health: HealthChecker
    absent: LRUCache[str, set[Key]]
    """For `Rollout.absent`, by the UID of the Component."""
    wrap_readiness: Callable[[ReadinessCheck], ReadinessCheck] = lambda assess: assess
    """The command `plan` takes all objects for ready."""
    knows_key: Callable[[], bool] = lambda: True
    """The command `plan` makes up the random key if its user may not read it."""

    @property
    def clock(self) -> KubeClient:
        """The API server's time, so that replicas agree."""
        return self.kube
