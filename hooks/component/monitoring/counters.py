"""Counts what this replica does. Names with `SAP_PREFIX` are those of SAP's operator, for its dashboards."""

from typing import Literal

from hooks.common.kube_types.results import KubeFailure
from hooks.common.telemetry.metrics import Metrics
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.status import State

SAP_PREFIX = "operator_runtime"
CONTROLLER = "component"


class Counters:
    def __init__(self, metrics: Metrics) -> None:
        self._metrics, count = metrics, metrics.counter
        passes = count(f"{SAP_PREFIX}_reconcile", "Reconciliations of Components.", "controller")
        self._passes = passes.labels(CONTROLLER)
        self._errors = count(f"{SAP_PREFIX}_reconcile_errors", "Failed reconciliations.", "controller", "type")
        self._requests = count(f"{SAP_PREFIX}_requests", "Requests to all clusters.", "controller", "method")
        self._operations = count(f"{SAP_PREFIX}_operations", "Reads and writes of dependents.", "controller", "action")
        self._events = count("events", "Events and notifications.", "to", "outcome")

    def count_pass(self) -> None:
        self._passes.inc()

    def count_error(self, result: Outcome | KubeFailure) -> None:
        """Counts a failed pass by the status code of the Kubernetes API that has caused it."""
        if isinstance(result, Outcome) and result.state is not State.ERROR:
            return
        code = result.error_code if isinstance(result, Outcome) else result.code
        self._errors.labels(CONTROLLER, str(code or "other")).inc()

    def count_request(self, method: str) -> None:
        self._metrics.series(self._requests, controller=CONTROLLER, method=method).inc()

    def count_operation(self, action: str, count: int = 1) -> None:
        self._metrics.series(self._operations, controller=CONTROLLER, action=action).inc(count)

    def count_event(
        self, to: Literal["component", "dependent", "receiver"], outcome: Literal["sent", "failed", "dropped"]
    ) -> None:
        self._events.labels(to, outcome).inc()
