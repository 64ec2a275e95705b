"""What a pass uses: the Kubernetes API and the renderer of manifests."""

from __future__ import annotations

from typing import NamedTuple

from hooks.component.render.pool import Renderer
from hooks.kube import Kube
from hooks.kube.objects import Objects


class Ports(NamedTuple):
    objects: Objects
    """Reads and writes objects of any kind."""
    kube: Kube
    """Records Events, and knows the ID of the cluster."""
    renderer: Renderer

    @property
    def clock(self) -> Kube:
        """The API server's time, so that replicas agree."""
        return self.kube
