"""Log and metrics of a process."""

from __future__ import annotations

from typing import NamedTuple

from hooks.telemetry.log import Log
from hooks.telemetry.metrics import Metrics


class Telemetry(NamedTuple):
    log: Log
    metrics: Metrics
