from __future__ import annotations

from tests.support.system import System


def count_kubernetes_reads(system: System) -> float:
    """Returns how often the hooks have read the Kubernetes API."""
    lines = system.operator.telemetry.metrics.render().decode().splitlines()
    return sum(
        float(line.split()[-1])
        for line in lines
        if "kubernetes_request_duration_seconds_count{" in line and '"GET"' in line
    )
