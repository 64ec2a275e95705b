"""Prometheus collectors for the state of each Component, the render workers, and the clients of remote clusters."""

import asyncio
from collections.abc import Iterator
from math import inf
from typing import Any

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from hooks.common.deadline import own_deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.remotes import RemoteClusterCache
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.keys import record_key
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Phase, State
from hooks.component.monitoring.counters import CONTROLLER, SAP_PREFIX
from hooks.component.render import sandbox
from hooks.component.render.renderer import Renderer
from hooks.kube.interface import ClusterClient

LISTING_TTL = 20.0
"""Seconds for which one list serves all scrapes."""
TIMEOUT = 8.0
"""Seconds for the list. Prometheus waits for 10 by default."""
LABELS = ("controller", "group", "kind", "namespace", "name")


class RenderMonitor(Collector):
    """Reports the render workers in the metrics and in `/readyz`."""

    def __init__(self, renderer: Renderer) -> None:
        self._renderer = renderer

    def view(self) -> dict[str, Any]:
        pool = self._renderer.pool
        counts = {"workers": pool.running, "restarts": pool.restarts, "refusals": self._renderer.refusals}
        return {"state": "ok", **counts, "landlock": sandbox.landlock_version()}

    def collect(self) -> Iterator[Metric]:
        renderer, pool = self._renderer, self._renderer.pool
        yield GaugeMetricFamily("component_render_workers", "Running render processes.", pool.running)
        yield CounterMetricFamily("component_render_restarts", "Render processes that a job terminated.", pool.restarts)
        yield CounterMetricFamily("component_renders", "Renders that missed the cache.", renderer.renders)
        yield CounterMetricFamily("component_render_refusals", "Renders that failed.", renderer.refusals)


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


class StateCollector(Collector):
    """Lists the Components for a scrape, because a replica sees only some passes, and perhaps not the last one."""

    def __init__(self, client: ClusterClient) -> None:
        self._client = client
        self._summaries: list[Raw] | None = None
        self._valid_until = -inf
        self._lock = asyncio.Lock()

    async def refresh(self) -> None:
        """Lists the Components again. After a failure no metrics are reported, because old ones could mislead."""
        now = self._client.transport.time.monotonic
        async with self._lock:
            if now() >= self._valid_until:
                try:
                    with own_deadline(self._client.transport.time, TIMEOUT):
                        self._summaries = await self._client.list(COMPONENT, summary=_summarize)
                except RequestFailed:
                    self._summaries = None
                self._valid_until = now() + LISTING_TTL

    def collect(self) -> Iterator[Metric]:
        listed = _gauge("listing_success", "Whether the Components could be listed for these metrics.")
        listed.add_metric((), self._summaries is not None)
        states = _gauge(f"{SAP_PREFIX}_component_state", "Whether the Component is in this state.", *LABELS, "state")
        dependents = _gauge(f"{SAP_PREFIX}_dependents_total", "Objects in the inventory.", *LABELS)
        unready_help = "Objects that are neither Ready nor Completed."
        unready = _gauge(f"{SAP_PREFIX}_unready_dependents_total", unready_help, *LABELS)
        suspended = _gauge("suspended", "Whether the Component is suspended.", "namespace", "name")
        unconfirmed_help = "Deletions that wait for a confirmation, or data that waits for another Component."
        unconfirmed = _gauge("unconfirmed", unconfirmed_help, "namespace", "name")
        stale_help = "Whether the source is failing, so that the Component continues with its last version."
        stale = _gauge("source_stale", stale_help, "namespace", "name")
        for summary in self._summaries or ():
            labels = (CONTROLLER, COMPONENT.group, COMPONENT.kind, *summary["names"])
            for state in State:
                states.add_metric((*labels, state.value), summary["state"] == state)
            dependents.add_metric(labels, summary["dependents"])
            unready.add_metric(labels, summary["unready"])
            suspended.add_metric(summary["names"], summary["suspended"])
            unconfirmed.add_metric(summary["names"], summary["unconfirmed"])
            stale.add_metric(summary["names"], summary["stale"])
        yield from (listed, states, dependents, unready, suspended, unconfirmed, stale)


def _gauge(name: str, text: str, *labels: str) -> GaugeMetricFamily:
    return GaugeMetricFamily(f"component_{name}", text, labels=labels)


def _summarize(component: Raw) -> Raw:
    meta, status = component["metadata"], component.get("status") or {}
    inventory = status.get("inventory") or ()
    return {
        "names": (meta["namespace"], meta["name"]),
        "state": status.get("state") or State.PENDING,
        "dependents": len(inventory),
        "unconfirmed": len(status.get("unconfirmed") or ()) or _count_held_data(status),
        "unready": sum(item.get("phase") not in (Phase.READY, Phase.COMPLETED) for item in inventory),
        "stale": bool(status.get("staleSource")),
        "suspended": bool((component.get("spec") or {}).get("suspend")) and not meta.get("deletionTimestamp"),
    }


def _count_held_data(status: Raw) -> int:
    """Counts the removed data that a Ready Component keeps for another one. If that is suspended, it has no alert."""
    if status.get("state") != State.READY:
        return 0
    removed = (item for item in status.get("inventory") or () if item.get("phase") == Phase.SCHEDULED_FOR_DELETION)
    held = (item for item in removed if not item.get("keptFor"))
    return sum(may_hold_data(record_key(item)) for item in held)
