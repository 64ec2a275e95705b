"""The log and the metrics of a process. `hooks.server` creates them, and each operator adds its own metrics."""

from typing import NamedTuple

from hooks.common.telemetry.log import Log
from hooks.common.telemetry.metrics import Metrics


class Telemetry(NamedTuple):
    log: Log
    metrics: Metrics
