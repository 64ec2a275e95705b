"""What a drill declares."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import NamedTuple

from comparisons.incidents.run import Run


class Drill(NamedTuple):
    play: Callable[[Run], Awaitable[None]]
    min_timeout: int = 0
    """Seconds, for a drill whose result changes if a slow machine lets a healthy rollout reach the timeout."""
    only_ours: bool = False
    """The drill needs something that a Kustomization lacks."""
    has_chart: bool = False
    """The drill publishes a chart, for a HelmRelease and for the Component that `import --flux` makes of it."""
    runs_alone: bool = False
    """The drill disturbs the whole cluster."""

    @property
    def name(self) -> str:
        return self.play.__name__.replace("_", "-")
