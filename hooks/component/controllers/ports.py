"""What a pass uses: the Kubernetes API and the renderer of manifests."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from cachetools import LRUCache

from hooks.component.clusters.target import Clusters
from hooks.component.controllers.cascade import Cascade
from hooks.component.controllers.dependencies import Dependencies
from hooks.component.controllers.health import Health
from hooks.component.controllers.history_store import HistoryStore
from hooks.component.controllers.hook_store import HookStore
from hooks.component.engine.observe.readiness import Assess
from hooks.component.model.options import Options
from hooks.component.model.status import Key
from hooks.component.monitoring.recorder import Recorder
from hooks.component.render.renderer import Renderer
from hooks.component.sources.resolve import Sources
from hooks.kube import Kube
from hooks.kube.objects import Objects


class Ports(NamedTuple):
    objects: Objects
    """Has the operator's own rights. For dependents and templates, `clusters` gives those of the Component."""
    kube: Kube
    """Records the Events of Blueprints, and knows the ID of the cluster."""
    renderer: Renderer
    sources: Sources
    namespace: str
    """The Namespace of the hooks."""
    clusters: Clusters
    dependencies: Dependencies
    options: Callable[[], Options]
    recorder: Recorder
    cascade: Cascade
    hook_store: HookStore
    history: HistoryStore
    health: Health
    absent: LRUCache[str, set[Key]]
    """For `Rollout.absent`, by the UID of the Component."""
    readiness: Callable[[Assess], Assess] = lambda assess: assess
    """The command `plan` takes all objects for ready."""
    knows_key: Callable[[], bool] = lambda: True
    """The command `plan` makes up the random key if its user may not read it."""

    @property
    def clock(self) -> Kube:
        """The API server's time, so that replicas agree."""
        return self.kube
