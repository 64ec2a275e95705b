"""Shows the render workers in the metrics, in `/readyz` and in the log, and remote clients in the metrics."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from hooks.component.clusters.remotes import RemoteClusterCache
from hooks.component.monitoring.counters import CONTROLLER, SAP_PREFIX
from hooks.component.render import sandbox
from hooks.component.render.renderer import Renderer


class RenderMonitor(Collector):
    def __init__(self, renderer: Renderer) -> None:
        self._renderer = renderer

    def view(self) -> dict[str, Any]:
        pool = self._renderer.pool
        return {
            "state": "ok",
            "workers": pool.running,
            "restarts": pool.restarts,
            "refusals": self._renderer.refusals,
            "landlock": sandbox.landlock_version(),
        }

    def collect(self) -> Iterator[Metric]:
        renderer, pool = self._renderer, self._renderer.pool
        yield GaugeMetricFamily("component_render_workers", "Running render processes.", pool.running)
        yield CounterMetricFamily("component_render_restarts", "Render processes that a job stopped.", pool.restarts)
        yield CounterMetricFamily("component_renders", "Renders that the cache did not answer.", renderer.renders)
        yield CounterMetricFamily("component_render_refusals", "Renders that ended in an error.", renderer.refusals)


class RemoteMonitor(Collector):
    def __init__(self, remotes: RemoteClusterCache) -> None:
        self._remotes = remotes

    def collect(self) -> Iterator[Metric]:
        for family, name, value in (
            (CounterMetricFamily, "created", self._remotes.created),
            (GaugeMetricFamily, "active", self._remotes.active),
        ):
            text = f"{name.title()} clients for remote clusters."
            metric = family(f"component_{SAP_PREFIX}_{name}_clients_total", text, labels=["controller"])
            metric.add_metric([CONTROLLER], value)
            yield metric


def sandbox_warning(landlock: int) -> str | None:
    """Returns the line for the log if this version of Landlock cannot confine the workers completely."""
    if landlock >= sandbox.LANDLOCK_WITH_PORTS:
        return None
    missing = "ports" if landlock else "files and ports"
    return (
        f"this kernel has no Landlock for {missing}: only the operator's own checks keep charts and kustomizations "
        "away from them. Use Linux 6.7 or later with Landlock enabled"
    )
