"""What a pass uses: the Kubernetes API and the renderer of manifests."""

from __future__ import annotations

from typing import NamedTuple

from hooks.clock import Clock
from hooks.component.render.renderer import Renderer
from hooks.component.sources.resolve import Sources
from hooks.kube import Kube
from hooks.kube.objects import Objects


class Ports(NamedTuple):
    objects: Objects
    """Reads and writes objects of any kind."""
    kube: Kube
    """Records Events, and knows the ID of the cluster."""
    renderer: Renderer
    sources: Sources
    namespace: str
    """The Namespace of the hooks."""
    timer: Clock
    """This machine's clock, for requests to other clusters."""

    @property
    def clock(self) -> Kube:
        """The API server's time, so that replicas agree."""
        return self.kube
