"""The metrics that all operators have, for Prometheus.

Label values come from fixed lists. Values of a label beyond `MAX_LABEL_VALUES` are counted as `other`.
"""

from collections.abc import Awaitable, Callable, Sequence
from typing import Any, TypeVar

from prometheus_client import CollectorRegistry, Counter, Histogram, ProcessCollector
from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest

Metric = TypeVar("Metric", Counter, Histogram)
CONTENT_TYPE = CONTENT_TYPE_LATEST
MAX_LABEL_VALUES = 64
"""Distinct values of one label."""

_CALL_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20, 30)


class Metrics:
    """All names begin with `prefix`. An operator adds its own metrics with `counter` and `histogram`."""

    def __init__(self, prefix: str) -> None:
        self.registry = CollectorRegistry()
        self.before_scrape: list[Callable[[], Awaitable[None]]] = []
        """For collectors that must first read their figures from elsewhere."""
        self._prefix = prefix
        self._label_values: dict[str, set[str]] = {}
        self._series: dict[tuple[object, ...], Any] = {}
        ProcessCollector(registry=self.registry)
        pass_labels = ("resource_kind", "previous_phase", "previous_reason", "phase", "reason", "result")
        self._webhooks = self.histogram(
            "hook_duration_seconds", "Duration of webhook calls.", "kind", "hook", "outcome"
        )
        self._steps = self.histogram(
            "reconcile_step_duration_seconds",
            "Duration of reconciliations.",
            *pass_labels,
            buckets=Histogram.DEFAULT_BUCKETS,
        )  # name, labels and buckets are those of the Go operator
        self._transitions = self.counter(
            "phase_transitions", "Reconciliations that changed the phase of an object.", "kind", "from", "to"
        )
        request_labels = ("verb", "resource", "status")
        description = "Duration of Kubernetes requests."
        self._kube = self.histogram("kubernetes_request_duration_seconds", description, *request_labels)

    def counter(self, name: str, text: str, *labels: str) -> Counter:
        return Counter(f"{self._prefix}_{name}", text, labels, registry=self.registry)

    def histogram(self, name: str, text: str, *labels: str, buckets: Sequence[float] = _CALL_BUCKETS) -> Histogram:
        return Histogram(f"{self._prefix}_{name}", text, labels, registry=self.registry, buckets=buckets)

    def record_webhook(self, kind: str, webhook: str, outcome: str, seconds: float) -> None:
        """Records one webhook call."""
        self.series(self._webhooks, kind=kind, hook=webhook, outcome=outcome).observe(seconds)

    def record_pass(self, kind: str, before: tuple[str, str], after: tuple[str, str], ok: bool, seconds: float) -> None:
        """Records one pass; `before` and `after` are phase and reason."""
        start = {"kind": kind, "phase_before": before[0]}
        end = {"phase": after[0], "reason": after[1], "result": "success" if ok else "error"}
        self.series(self._steps, **start, reason_before=before[1], **end).observe(seconds)
        if ok and before[0] != after[0]:
            self.series(self._transitions, **start, phase=after[0]).inc()

    def record_kube_request(self, verb: str, resource: str, status: int, seconds: float) -> None:
        """Records one request to the Kubernetes API; status 0 means that there was no response."""
        self.series(self._kube, verb=verb, resource=resource, code=str(status)).observe(seconds)

    def render(self) -> bytes:
        """Returns all metrics in Prometheus' text format."""
        return generate_latest(self.registry)

    def series(self, metric: Metric, /, **labels: str) -> Metric:
        """Returns the series with these label values, which must be in the order of the metric's labels."""
        found: Metric | None = self._series.get((metric, *labels.values()))
        if found is None:
            values: list[str] = self.limit_labels(**labels)
            key = (metric, *values)
            found = self._series[key] = metric.labels(*values)
        return found

    def limit_labels(self, **labels: str) -> list[str]:
        """Returns the label values, with `other` for those that would exceed `MAX_LABEL_VALUES`."""
        return [value if self._admit_value(name, value) else "other" for name, value in labels.items()]

    def _admit_value(self, name: str, value: str) -> bool:
        values = self._label_values.setdefault(name, set())
        if value not in values and len(values) < MAX_LABEL_VALUES:
            values.add(value)
        return value in values
